package rpc

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/kit/lives"
)

// A clientPool represents many independent clients, whose calls run concurrently.
type clientPool struct {
	caller
	started, completed int     // operations started and completed
	pages              []*page // fan-outs in flight
	paged              int     // calls in flight for those pages

	writes table[engine.OpID] // for the audit: the operation of each call that writes
}

// A page is a fan-out operation that needs a response from every service.
type page struct {
	No   int
	Op   engine.OpID
	Left int // responses outstanding
}

func (p *page) number() int { return p.No }

func (c *clientPool) Step(in engine.Input, out *engine.Out) {
	switch e := in.Event.(type) {
	case engine.Start:
		c.lastID = lives.Begin(e, out)
		out.Observe(Started{})
	case Get:
		c.start(in, Ask{Method: get}, out)
	case Charge:
		c.start(in, Ask{Method: charge, Card: e.Card, Price: e.Price}, out)
	case Update:
		c.start(in, Ask{Method: read}, out)
	case Subscribe:
		c.start(in, Ask{Method: subscribe, First: 1, Last: e.Count}, out)
	default:
		c.handle(c, in, out)
	}
}

// start makes the call for a client's operation, or all the calls of a fan-out.
func (c *clientPool) start(in engine.Input, a Ask, out *engine.Out) {
	c.started++
	if c.throttle.rejects(c.Params.Throttle, out) {
		out.Aside("% rejects the call locally (client-side throttling): too many recent calls were rejected.", c.ID)
		c.returnResult(in.Op, statusExhausted.forTransport(c.Params.Transport), out)
		return
	}
	to := c.serviceAt(0)
	var services []engine.NodeID
	if a.Method == read || a.Method == subscribe || c.Params.Shape == fan {
		services = c.Of('n')
		to = services[len(services)-1] // the last service stores the row and the charges
	}
	if a.Method != get || c.Params.Shape != fan {
		x := &call{To: to, Ask: a, Op: in.Op}
		if a.Method == charge && c.Params.Keys != noKeys {
			x.Key = Key{Of: c.ID, Call: c.lastID + 1}
		}
		c.call(x, in.Now, out)
		if a.Method == charge || a.Method == read {
			c.writes.add(Key{Of: c.ID, Call: x.No}, in.Op)
		}
		return
	}
	c.pages = append(c.pages, &page{c.started, in.Op, len(services)})
	c.paged += len(services)
	for _, to := range services {
		c.call(&call{To: to, Ask: a, Page: c.started}, in.Now, out)
	}
}

// ended returns a call's result to the client. A page fails as soon as any of its calls fails.
func (c *clientPool) ended(x *call, as Status, _ engine.Time, out *engine.Out) {
	if _, refused := as.result().(engine.Refusal); refused && x.InDoubt {
		c.completed++
		out.Return(x.Op, Indeterminate{as})
		return
	}
	if x.Page == 0 {
		c.returnResult(x.Op, as, out)
		return
	}
	c.paged--
	at, _ := searchByID(c.pages, x.Page)
	p := c.pages[at]
	if p.Left--; p.Left > 0 && as.asGRPC() == statusOK {
		return
	}
	for i := len(c.calls) - 1; i >= 0 && p.Left > 0; i-- {
		if other := c.calls[i]; other.Page == x.Page {
			c.drop(other, out)
			c.paged--
			p.Left--
		}
	}
	op := p.Op
	c.pages = removeAt(c.pages, at)
	c.returnResult(op, as, out)
}

func (c *clientPool) returnResult(op engine.OpID, as Status, out *engine.Out) {
	c.completed++
	out.Return(op, as.result())
}
