package multileader

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/kit/lives"
	"quorumlab/protocols/kit/version"
)

// maxAttempts is how many times a client sends a request before it gives up.
const maxAttempts = 5

// A client has one operation in flight at a time, and always uses the same leader.
type client struct {
	engine.Config[Params]
	no       int // ID of the latest request
	open     bool
	op       engine.OpID
	command  any
	attempts int // attempts so far
	wrote    []change
}

// A change is an acknowledged write to a register.
type change struct {
	Key  string
	Name version.Dot
	Op   engine.OpID
}

func (c *client) Step(in engine.Input, out *engine.Out) {
	switch e := in.Event.(type) {
	case engine.Start:
		c.no = lives.Begin(e, out)
	case Answer:
		if !c.open || e.No != c.no {
			out.Aside("% ignores a duplicate or late response.", c.ID)
			return
		}
		switch c.command.(type) {
		case Put, Delete:
			c.wrote = append(c.wrote, change{key(c.command), e.Change, c.op})
		}
		out.NoteOne(e.Change.N == 0, "% receives the result: %.", c.ID, engine.TextOf(e.Result))
		c.end(e.Result, out)
	case retry:
		if c.attempts == maxAttempts {
			out.Note("% gives up after its last retry. The outcome of the request is unknown.", c.ID)
			c.end(TimedOut{}, out)
			return
		}
		out.Note("% gets no response from % and retries.", c.ID, c.leader())
		c.send(out)
	default:
		c.no, c.open, c.op, c.command, c.attempts = c.no+1, true, in.Op, e, 0
		c.send(out)
	}
}

// leader returns the client's local leader.
func (c *client) leader() engine.NodeID {
	all := c.Of('n')
	return all[(c.ID.Index()-1)%len(all)]
}

func (c *client) send(out *engine.Out) {
	c.attempts++
	out.Send(c.leader(), Ask{c.no, c.command})
	if c.Params.Retry > 0 {
		out.SetTimer(retry{}, c.Params.Retry)
	}
}

func (c *client) end(result any, out *engine.Out) {
	out.CancelTimer(retry{})
	out.Return(c.op, result)
	c.open, c.op, c.command = false, 0, nil
}
