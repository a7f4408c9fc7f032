package quorum

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/kit/lives"
	"quorumlab/protocols/kit/register"
)

// A client has one operation in flight at a time, and coordinates its own quorums.
type client struct {
	engine.Config[Params]
	restarts int        // restart count; persisted
	count    int        // the highest version counter issued
	asked    int        // operations started in this incarnation
	open     *operation // nil when idle
	found    *Copy      // the last get's result, kept for asynchronous read repair
	gets     int        // completed gets
	got      string     // the value that the last get returned
}

// patience is the timer for a quorum timeout.
type patience struct{}

func (c *client) Step(in engine.Input, out *engine.Out) {
	switch e := in.Event.(type) {
	case engine.Start:
		c.restarts = lives.Restarts(e, out)
	case register.Put:
		c.put(in, e.Value, out)
	case register.Get:
		c.begin(operation{Op: in.Op})
		out.Observe(Asked{c.open.N, c.open.R, c.open.W})
		c.startPhase(out)
		if out.Explains() {
			out.Note("% sends a read to % and waits for %.", c.ID, names(c.open.Asked), responseCount(c.open.R))
		}
	case Version:
		c.version(in.From, e, out)
	case Written:
		if c.awaits(e.Req, true, out) {
			c.open.addResponse(response{From: in.From})
			c.checkWriteQuorum(out)
		}
	case patience:
		c.timeout(out)
	}
}

// begin starts an operation with the current quorum sizes.
func (c *client) begin(o operation) {
	c.asked++
	o.N, o.R, o.W = c.Params.N, c.Params.R, c.Params.W
	c.open, c.found = &o, nil
}

// chapter marks a turning point in the client's first operation. Later operations would repeat it.
func (c *client) chapter(title string, out *engine.Out) {
	if c.asked == 1 {
		out.Chapter("%", title)
	}
}

// request returns the ID of the current operation.
func (c *client) request() Request { return Request{c.restarts, c.asked} }

// awaits reports whether a response belongs to the current phase of the current operation.
func (c *client) awaits(r Request, writing bool, out *engine.Out) bool {
	if c.open != nil && c.open.Writing == writing && (r == c.request() || c.Params.CountsOldAnswers) {
		return true
	}
	out.Aside("% ignores a late response.", c.ID)
	return false
}

// version handles a replica's response to a Read.
func (c *client) version(from engine.NodeID, m Version, out *engine.Out) {
	if c.found != nil && m.Req == c.request() {
		c.repair(response{from, m.Copy}, out)
		return
	}
	if !c.awaits(m.Req, false, out) {
		return
	}
	o := c.open
	o.addResponse(response{from, m.Copy})
	switch {
	case len(o.Responses) < o.R:
	case o.Put:
		c.assignVersion(max(o.newest().Number.Count, c.count) + 1)
		if out.Explains() {
			out.Note("% has a read quorum (%). It assigns the next version, %, to %.", c.ID, o.from(), c.count, register.Text(o.Copy.Value))
		}
		c.write(nil, out)
	default:
		c.finishRead(out)
	}
}

// finishRead completes a get that has a read quorum. With repair=before, it first writes the newest value back to W replicas.
func (c *client) finishRead(out *engine.Out) {
	o := c.open
	o.Copy = o.newest()
	if out.Explains() {
		if o.Copy.Number == (Number{}) {
			out.Note("% has a read quorum (%) and finds no value.", c.ID, o.from())
		} else {
			out.Note("% has a read quorum (%). The newest value is %.", c.ID, o.from(), register.Text(o.Copy.Value))
		}
	}
	var have []response
	for _, h := range o.Responses {
		if h.Copy.Number == o.Copy.Number {
			have = append(have, response{From: h.From})
		}
	}
	switch {
	case c.Params.Repair == before && len(have) < o.W:
		c.chapter("Write-back", out)
		out.Note("% writes the value back before returning: it has seen it on only % of the % replicas required.", c.ID, len(have), o.W)
		c.write(have, out)
	case c.Params.Repair == after:
		found, responses := o.Copy, o.Responses
		c.complete(out)
		c.found = &found
		for _, h := range responses {
			c.repair(h, out)
		}
	default:
		c.complete(out)
	}
}

// repair sends the last get's result to a replica that responded with an older version.
func (c *client) repair(h response, out *engine.Out) {
	if h.Copy.Number.compare(c.found.Number) < 0 {
		c.chapter("Read repair", out)
		out.Note("% performs read repair: it sends the newest value to %, which is stale.", c.ID, h.From)
		out.Send(h.From, Write{c.request(), *c.found})
	}
}

// checkWriteQuorum completes the operation once W replicas have acknowledged the write.
func (c *client) checkWriteQuorum(out *engine.Out) {
	if o := c.open; len(o.Responses) >= o.W {
		if out.Explains() {
			out.Note("% has a write quorum (%) for %, so the operation completes.", c.ID, o.from(), register.Text(o.Copy.Value))
		}
		c.complete(out)
	}
}

// complete returns the operation's result.
func (c *client) complete(out *engine.Out) {
	o := c.open
	c.rememberQuorum(out)
	switch {
	case o.Put:
		out.Observe(Acknowledged{o.N, o.W, o.Copy})
		c.close(register.Done{}, out)
	default:
		out.Observe(Answered{o.Copy})
		c.gets, c.got = c.gets+1, o.Copy.Value
		c.close(register.Value{Value: o.Copy.Value}, out)
	}
}

// timeout handles a quorum timeout. With sloppy quorums, it tries the fallback replicas once per phase before it gives up.
func (c *client) timeout(out *engine.Out) {
	o := c.open
	if o == nil {
		return
	}
	if fallbacks := c.fallbacks(); c.Params.Standins && !o.Extended && len(fallbacks) > 0 {
		o.Extended = true
		c.chapter("Sloppy quorum", out)
		out.Note("% has only % of % after %. It tries a sloppy quorum with %.", c.ID, len(o.Responses), responseCount(o.quorumSize()), c.Params.Patience, names(fallbacks))
		c.send(fallbacks, out)
		return
	}
	c.chapter("No quorum", out)
	out.Note("% times out: it has only % of % after %.", c.ID, len(o.Responses), responseCount(o.quorumSize()), c.Params.Patience)
	c.close(TimedOut{}, out)
}

func (c *client) close(result any, out *engine.Out) {
	out.Return(c.open.Op, result)
	out.CancelTimer(patience{})
	c.open = nil
}

// Got returns the result of the last get, if there was one.
func (c *client) Got() (value string, any bool) { return c.got, c.gets > 0 }
