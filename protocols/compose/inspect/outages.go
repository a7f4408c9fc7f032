package inspect

import (
	"slices"

	"quorumlab/protocols/compose/internal/plan"
)

// An outage is the crash of a server that has not restarted yet.
type outage struct {
	crash *entry
	shown bool // the crash is a step
}

// serverCrashed begins an outage, and shows it if it leaves an open call without a server.
func (f *follower) serverCrashed(e *entry, shown bool) {
	f.outages[e.machine] = &outage{e, shown}
	for _, c := range f.made {
		// A call whose caller has crashed never ends.
		if (c.end == 0 || c.end > e.event) && f.handling[c.seat.Machine] > 0 && f.isDown(c.seat.Part) {
			f.showOutages(c)
		}
	}
}

// isDown reports whether all of a part's servers are down. Until then, a crash is a step only if a call fails.
func (f *follower) isDown(part *plan.Part) bool {
	return !slices.ContainsFunc(part.Servers, func(m *plan.Machine) bool { return f.outages[m] == nil })
}

// showOutages adds a step for each server of a call's part that is down, at the time of its crash.
func (f *follower) showOutages(c *call) {
	for _, m := range c.seat.Part.Servers {
		o := f.outages[m]
		if o == nil || o.shown {
			continue
		}
		o.shown = true
		if o.crash.event > c.start {
			f.add(o.crash, Fault, "crashes during %v's call", c.seat.Machine.ID)
		} else {
			f.add(o.crash, Fault, "crashes, and is still down when %v calls %s", c.seat.Machine.ID, c.seat.Part.Name)
		}
	}
}
