package rpc

import "quorumlab/protocols/engine"

// streamStats counts the stream messages that a caller has received.
type streamStats struct {
	received int // distinct messages
	twice    int // duplicates
}

// handleMessage handles a stream message. A gap in the numbers means that the stream is broken.
func (c *caller) handleMessage(e Message, now engine.Time, out *engine.Out) {
	x := c.find(e.Call)
	switch {
	case x == nil:
	case e.Number < x.Ask.First:
		c.stream.twice++
	case x.Open&bit(e.Attempt) == 0:
	case e.Number > x.Ask.First:
		c.resumeStream(x, now, out)
	default:
		c.stream.received++
		x.Ask.First++
		out.SetTimer(idle{x.No}, c.Params.Idle)
	}
}

// resumeStream requests the messages that are still missing.
func (c *caller) resumeStream(x *call, now engine.Time, out *engine.Out) {
	out.Note("% resumes the stream from message %.", c.ID, x.Ask.First)
	out.Chapter("The stream resumes")
	c.cancel(x, out)
	c.send(x, now, out)
}
