package tickets

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/kit/lives"
)

const diskLastID = "asked" // disk key for the latest request ID

// again is the client's retry timer.
type again struct{}

type client struct {
	engine.Config[Params]
	lastID  int         // ID of the latest request
	op      engine.OpID // the pending Buy, or 0
	tickets []int       // tickets received
}

func (c *client) Step(in engine.Input, out *engine.Out) {
	switch e := in.Event.(type) {
	case engine.Start:
		c.lastID = lives.Resume(e, diskLastID, out)
	case Buy:
		c.lastID++
		c.op = in.Op
		out.Persist(diskLastID, &c.lastID)
		out.Note("% asks % for a ticket, with request ID %.", c.ID, c.office(), lives.Count(c.lastID))
		c.sendRequest(out)
	case again:
		out.Note("% times out and retries request %.", c.ID, lives.Count(c.lastID))
		out.Chapter("% retries", c.ID)
		c.sendRequest(out)
	case Ticket:
		if !c.isPending(e.Number) {
			out.Aside("% ignores a duplicate response to request %.", c.ID, lives.Count(e.Number))
			return
		}
		out.Note("% gets ticket %.", c.ID, e.Ticket)
		c.tickets = append(c.tickets, e.Ticket)
		c.done(Bought{e.Ticket}, out)
	case SoldOut:
		if c.isPending(e.Number) {
			out.Note("% learns that the tickets are sold out.", c.ID)
			c.done(Nothing{}, out)
		}
	}
}

func (c *client) office() engine.NodeID { return c.Of('n')[0] }

func (c *client) sendRequest(out *engine.Out) {
	out.Send(c.office(), Request{c.lastID})
	out.SetTimer(again{}, c.Params.Retry)
}

func (c *client) isPending(number int) bool { return c.op != 0 && number == c.lastID }

func (c *client) done(result any, out *engine.Out) {
	out.CancelTimer(again{})
	out.Return(c.op, result)
	c.op = 0
}

// View draws the client with its tickets.
func (c *client) View(v *engine.View) {
	v.Status("idle")
	if c.op != 0 {
		v.Status("waiting")
	}
	if n := len(c.tickets); n > 0 {
		v.Tally("tickets: %", n)
	}
	v.Field("tickets", c.tickets)
}
