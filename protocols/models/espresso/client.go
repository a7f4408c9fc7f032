package espresso

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/kit/lives"
)

// A client runs one operation at a time and retries it with the same request ID, up to triesMax attempts.
type client struct {
	engine.Config[Params]
	count   int         // the latest request's number
	op      engine.OpID // the pending operation, or 0
	command any         // the pending command
	tries   int

	acked        []int // request numbers of its acknowledged writes
	seen         []SCN // the newest change that it has read, by partition
	nonMonotonic int   // non-monotonic reads
}

type retry struct{}

const (
	retryAfter = 500 * engine.Millisecond
	triesMax   = 10
)

func (c *client) Step(in engine.Input, out *engine.Out) {
	switch e := in.Event.(type) {
	case engine.Start:
		c.seen = make([]SCN, c.Params.Partitions)
		c.count = lives.Begin(e, out)
	case Put, Get:
		c.count++
		c.op, c.command, c.tries = in.Op, e, 0
		c.ask(out)
	case retry:
		if c.tries == triesMax {
			out.Note("% gives up after % attempts with no response. The outcome is unknown.", c.ID, triesMax)
			c.end(TimedOut{}, out)
			return
		}
		out.Aside("%'s request times out, so it retries.", c.ID)
		c.ask(out)
	case DoneMsg:
		if c.awaits(e.Write) {
			out.Observe(received(e))
			c.acked = append(c.acked, c.count)
			c.end(Done{}, out)
		}
	case ValueMsg:
		if c.awaits(e.Write) {
			c.read(e, out)
		}
	}
}

func (c *client) awaits(w Write) bool { return c.op != 0 && w.N == c.count }

func (c *client) ask(out *engine.Out) {
	c.tries++
	w, router := Write{c.ID, c.count}, c.Of('o')[0]
	switch e := c.command.(type) {
	case Put:
		out.Send(router, PutMsg{w, e.Key, e.Value, c.tries > 1})
	case Get:
		out.Send(router, GetMsg{w, e.Key, e.From == "slave", c.tries > 1})
	}
	out.SetTimer(retry{}, retryAfter)
}

func (c *client) read(e ValueMsg, out *engine.Out) {
	key := c.command.(Get).Key
	seen := &c.seen[c.Params.partition(key)-1]
	if seen.after(e.UpTo) {
		c.nonMonotonic++
		out.Note("% reads %, although it has already seen a later change. The read is not monotonic.", c.ID, readText(key, e.Value))
	} else if e.At.after(*seen) {
		*seen = e.At
	}
	c.end(Value{e.Value}, out)
}

func (c *client) end(result any, out *engine.Out) {
	out.CancelTimer(retry{})
	out.Return(c.op, result)
	c.op, c.command = 0, nil
}
