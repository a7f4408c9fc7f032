package quorum

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/kit/register"
)

// put assigns a version to a value and writes it.
func (c *client) put(in engine.Input, value string, out *engine.Out) {
	if c.Params.Numbers == oneWriter && c.ID.Index() != 1 {
		out.Note("% rejects the write: c1 is the only writer.", c.ID)
		out.Return(in.Op, OneWriter{})
		return
	}
	c.begin(operation{Op: in.Op, Put: true, Copy: Copy{Value: value}})
	out.Observe(Asked{c.open.N, c.open.R, c.open.W})
	switch {
	case c.Params.Numbers == byClock:
		c.assignVersion(max(int(in.Now), c.count+1))
		out.Note("% uses its clock as the version for %: %.", c.ID, register.Text(value), c.count)
		c.write(nil, out)
	case c.Params.Numbers == oneWriter && (c.count > 0 || c.restarts == 0): // a restart loses the counter
		c.assignVersion(c.count + 1)
		out.Note("%, the only writer, assigns the next version, %, to %.", c.ID, c.count, register.Text(value))
		c.write(nil, out)
	default:
		c.startPhase(out)
		if out.Explains() {
			out.Note("Before writing %, % asks % for their versions and waits for %.", register.Text(value), c.ID, names(c.open.Asked), responseCount(c.open.R))
		}
	}
}

// assignVersion sets the version of the put in flight.
func (c *client) assignVersion(count int) {
	c.count = count
	c.open.Copy.Number = Number{count, c.ID, c.restarts}
}

// write starts the write phase, skipping the replicas that are known to have the value.
func (c *client) write(have []response, out *engine.Out) {
	o := c.open
	o.Writing, o.Extended, o.Responses = true, false, have
	c.startPhase(out)
	if out.Explains() {
		out.Note("% sends % to % and waits for %.", c.ID, register.Text(o.Copy.Value), names(o.Asked), responseCount(o.W-len(have)))
	}
}
