package s3

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/kit/lives"
)

// A client runs one operation at a time. After a timeout it retries at the next front end with the same request ID, and then stays with the one
// that responded.
type client struct {
	engine.Config[Params]
	count     int         // the latest request's number
	op        engine.OpID // the pending operation, or 0
	command   any
	front     int // the front end being tried, from 0
	tries     int
	failovers int    // offset from its default front end to the one that it tries first
	coding    coding // of the pending operation
}

type retry struct{}

const (
	retryAfter = engine.Second
	triesMax   = 5
)

func (c *client) Step(in engine.Input, out *engine.Out) {
	switch e := in.Event.(type) {
	case engine.Start:
		c.count = lives.Begin(e, out)
	case Put:
		c.begin(in.Op, e, e.At, out)
	case Get:
		c.begin(in.Op, e, e.At, out)
	case List:
		c.begin(in.Op, e, e.At, out)
	case Delete:
		c.begin(in.Op, e, e.At, out)
	case retry:
		c.again(out)
	case Reply:
		if c.op != 0 && e.Req.N == c.count {
			if get, reads := c.command.(Get); reads && few(e.Req) {
				c.narrateRead(get.Key, in.From, e.Result, out)
			}
			c.stickTo(in.From)
			c.end(e.Result, out)
		}
	}
}

func (c *client) begin(op engine.OpID, what any, at engine.NodeID, out *engine.Out) {
	c.front = c.ID.Index() - 1 + c.failovers
	if at != 0 {
		if at.Letter() != 'f' || at.Index() > len(c.Of('f')) {
			out.Return(op, NoFront{})
			return
		}
		c.front = at.Index() - 1
	}
	c.count++
	c.op, c.command, c.tries = op, what, 0
	c.coding = coding{data: c.Params.Data, parity: c.Params.Parity}
	c.ask(out)
}

func (c *client) ask(out *engine.Out) {
	fronts := c.Of('f')
	c.tries++
	out.Send(fronts[c.front%len(fronts)], Ask{Request{c.ID, c.count}, c.command, c.coding})
	out.SetTimer(retry{}, retryAfter)
}

// stickTo remembers the front end that responded to a retry.
func (c *client) stickTo(with engine.NodeID) {
	if fronts := len(c.Of('f')); c.tries > 1 {
		c.failovers = (with.Index() - 1 + fronts - (c.ID.Index()-1)%fronts) % fronts
	}
}

func (c *client) again(out *engine.Out) {
	if c.tries == triesMax {
		out.Note("% gives up after % attempts with no response.", c.ID, triesMax)
		c.end(TimedOut{}, out)
		return
	}
	out.Note("%'s request times out after %, so it retries at the next front end.", c.ID, retryAfter)
	c.front++
	c.ask(out)
}

func (c *client) narrateRead(key string, from engine.NodeID, result any, out *engine.Out) {
	switch result.(type) {
	case Object:
		out.Note("% gets the object % from %.", c.ID, key, from)
	case NoSuchKey:
		out.Note("% gets a 404 for % from %.", c.ID, key, from)
	}
}

func (c *client) end(result any, out *engine.Out) {
	out.CancelTimer(retry{})
	out.Return(c.op, result)
	c.op, c.command = 0, nil
}
