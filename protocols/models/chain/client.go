package chain

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/kit/lives"
)

// A client has one operation in flight at a time. When it is notified of a head or tail, it resends the operation with the same request ID.
type client struct {
	engine.Config[Params]
	head, tail engine.NodeID
	lastID     int         // ID of the latest request
	op         engine.OpID // the operation in flight, or 0
	command    any         // its command
}

func (c *client) Step(in engine.Input, out *engine.Out) {
	switch e := in.Event.(type) {
	case engine.Start:
		all := c.Of('n')
		c.head, c.tail = all[0], all[len(all)-1]
		c.lastID = lives.Begin(e, out)
		if e.Restart || c.Joining {
			out.Send(c.Of('m')[0], Locate{}) // the chain may have changed since the run began
		}
	case Update, Query:
		c.lastID++
		c.op, c.command = in.Op, e
		c.send(out)
	case Head:
		c.head = e.Server
		c.resend(out)
	case Tail:
		c.tail = e.Server
		c.resend(out)
	case Reply:
		if c.op != 0 && e.Request.N == c.lastID {
			c.end(e, out)
		}
	}
}

func (c *client) send(out *engine.Out) {
	r := Request{c.ID, c.lastID}
	switch e := c.command.(type) {
	case Update:
		out.Send(c.head, UpdateMsg{Record: Record{r, e.Key, e.Value}})
	case Query:
		to := c.tail
		if c.Params.ReadsAnywhere {
			all := c.Of('n')
			to = all[out.Choose(len(all))]
		}
		out.Send(to, QueryMsg{r, e.Key})
	}
}

func (c *client) resend(out *engine.Out) {
	if c.op != 0 {
		out.Note("% receives a chain configuration from the master and resends its request.", c.ID)
		c.send(out)
	}
}

func (c *client) end(e Reply, out *engine.Out) {
	if _, reads := c.command.(Query); reads {
		out.Return(c.op, Value{e.Value})
	} else {
		out.Return(c.op, Done{})
	}
	c.op, c.command = 0, nil
}
