package bridge

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/sim"
	"quorumlab/wasm/internal/story"
)

// score writes the clients' totals.
func (d *doc) score(s story.Score) {
	d.key("score")
	d.open('{')
	d.kint("sent", int64(s.Sent))
	d.kint("acknowledged", int64(s.Acknowledged))
	d.kint("failed", int64(s.Failed))
	if s.Acknowledged > 0 {
		d.kint("p99", int64(s.P99))
	}
	d.close('}')
}

// counters writes a protocol's own counters, if it has any.
func (d *doc) counters(a *engine.Answer) {
	if a == nil {
		return
	}
	each(d, "counters", a.Counters, (*doc).counter)
}

func (d *doc) counter(c *engine.Counter) {
	d.kstr("name", c.Name)
	d.kstr("value", c.Value)
	d.kopt("note", c.Note)
	d.kverdict(c.Verdict)
	d.ksince(c.Start)
}

// ksince writes the start of a running clock, if there is one.
func (d *doc) ksince(start engine.Moment) {
	if start.Happened() {
		d.kint("since", int64(start.At))
	}
}

// harm writes the harm counters, each with its first case and the event at which that operation returned.
func (d *doc) harm(w *sim.World, counts []sim.HarmCount) {
	d.klist("harm", func() {
		for _, c := range counts {
			if c.Kind > sim.StaleReads && len(c.Found) == 0 {
				continue
			}
			d.open('{')
			d.kstr("name", c.Kind.String())
			d.kstr("title", c.Kind.Title())
			if c.Unmeasured == "" {
				d.kint("count", int64(len(c.Found)))
			}
			if len(c.Found) > 0 {
				d.kstr("says", c.Found[0].Text)
				d.kopt("items", story.Items(&c, w.Ops()))
				if op := c.Found[0].Op; op > 0 {
					d.kint("event", int64(w.Ops()[op-1].Return))
				}
			}
			d.close('}')
		}
	})
}
