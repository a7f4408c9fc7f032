package bank

import (
	"slices"

	"quorumlab/protocols/engine"
)

// Read asks a participant what is on an account.
type Read struct {
	Account Account `help:"account to read, such as n2.alice" required:"true"`
}

// Retry lets a client ask again: a timer.
type Retry struct{}

// Kind is its name in a line.
func (Retry) Kind() string { return "retry" }

// Patient are the parameters of a protocol that say how long a client waits for an answer before it asks again.
type Patient interface{ Patience() engine.Duration }

// ClientRole is the role of clients: letter c, 0 to 9 of them, 1 by default.
func ClientRole[P Patient]() engine.Role {
	return engine.Role{
		Name: "client", Letter: 'c', Min: 0, Default: 1, Max: 9,
		Help:       "reads account balances and starts transfers",
		Commands:   []any{Read{}, Transfer{}},
		New:        engine.New(func(c engine.Config[P]) engine.Node { return &client[P]{Config: c} }),
		Sequential: true, Outside: true,
	}
}

// A client has one read or transfer open at a time, and asks again until it is answered.
type client[P Patient] struct {
	engine.Config[P]
	question
}

// A question is the read or transfer that is open.
type question struct {
	op      engine.OpID // 0 for none
	account Account
	request TransferRequest // its Op is 0 for a read
}

// Step is one input.
func (c *client[P]) Step(in engine.Input, out *engine.Out) {
	c.step(&c.Birth, c.Params.Patience(), in, out)
}

// View draws a client.
func (c *client[P]) View(v *engine.View) { c.view(v) }

func (c *question) step(b *engine.Birth, patience engine.Duration, in engine.Input, out *engine.Out) {
	switch e := in.Event.(type) {
	case Read:
		if !IsParticipant(e.Account.Node) || !slices.Contains(b.Members, e.Account.Node) {
			out.Note("% cannot read %: % is not a participant.", b.ID, e.Account.String(), e.Account.Node)
			out.Return(in.Op, Refused{e.Account.Node.String() + " is not a participant"})
			return
		}
		c.op, c.account = in.Op, e.Account
		out.Note("% asks % for the balance of %.", b.ID, e.Account.Node, e.Account.Name)
		c.ask(patience, out)
	case Transfer:
		c.transfer(b, in.Op, e, patience, out)
	case TransferReply:
		c.transferred(b.ID, e, out)
	case ReadReply:
		c.answered(b.ID, in.From, e, out)
	case Retry:
		if c.op != 0 {
			out.Aside("% gets no response from % and retries.", b.ID, c.server())
			c.ask(patience, out)
		}
	}
}

// server is the node that must respond.
func (c *question) server() engine.NodeID {
	if c.request.Op != 0 {
		return CoordinatorID()
	}
	return c.account.Node
}

func (c *question) ask(patience engine.Duration, out *engine.Out) {
	if c.request.Op != 0 {
		out.Send(c.server(), c.request)
	} else {
		out.Send(c.server(), ReadRequest{c.op, c.account.Name})
	}
	out.SetTimer(Retry{}, patience)
}

func (c *question) answered(id, from engine.NodeID, e ReadReply, out *engine.Out) {
	if e.Op != c.op {
		out.Aside("% ignores a late response from %.", id, from)
		return
	}
	out.CancelTimer(Retry{})
	if e.None {
		out.Note("% learns that % has no account named %.", id, from, c.account.Name)
		out.Return(c.op, Refused{"there is no account " + c.account.String()})
	} else {
		out.Note("% gets the balance of %: %.", id, c.account.Name, e.Amount)
		out.Return(c.op, Balance{c.account, e.Amount})
	}
	*c = question{}
}

func (c *question) view(v *engine.View) {
	if c.op == 0 {
		v.Status(statusIdle)
		return
	}
	v.Status(statusWaiting)
	if c.request.Op != 0 {
		v.Field(c.request.Tx, MovesInWords(c.request.Moves))
		return
	}
	v.Field("reading", c.account.String())
}
