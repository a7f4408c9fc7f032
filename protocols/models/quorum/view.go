package quorum

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/kit/register"
)

// View shows a replica's value and version.
func (r *replica) View(v *engine.View) {
	v.Tier(1)
	v.Epoch(int64(r.copy.Number.Count))
	if r.spare() {
		v.Status("spare")
	} else {
		v.Status("ready")
	}
	v.Field("value", register.Text(r.copy.Value))
	v.Field("version", r.copy.Number.String())
	row := v.Row("copies")
	row.Cell(register.Text(r.copy.Value), int64(r.copy.Number.Count), engine.Unmarked)
	row.Cell(r.copy.Number.String(), int64(r.copy.Number.Count), engine.Unmarked)
}

// View shows a client and its progress toward a quorum.
func (c *client) View(v *engine.View) {
	switch o := c.open; {
	case o == nil:
		v.Status("idle")
	case o.Writing:
		v.Status("writing")
	default:
		v.Status("reading")
	}
	if o := c.open; o != nil && len(c.Of('c')) < 4 { // with more clients, there is no room for a second line
		v.Tally("% of %", len(o.Responses), responseCount(o.quorumSize()))
	}
	v.Field("operations", c.asked)
	if c.gets > 0 {
		v.Field("last value", register.Text(c.got))
	}
}
