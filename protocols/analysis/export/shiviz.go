package export

import "quorumlab/protocols/sim"

// shivizHeader is what ShiViz reads from the first two lines of an uploaded file: the regular expression that parses an event, and
// the delimiter between executions, of which there is none.
const shivizHeader = `(?<time>\S+) (?<host>\S+) (?<clock>\{[^}]*\}) (?<event>.*)` + "\n\n"

// A vectorClock has an entry for each host that it has heard of, sorted by slot. It is sparse because a run can have thousands of nodes.
type vectorClock []clockEntry

type clockEntry struct{ slot, count int32 }

// merged returns the entrywise maximum of two clocks.
func merged(a, b vectorClock) vectorClock {
	c := make(vectorClock, 0, max(len(a), len(b)))
	for len(a) > 0 && len(b) > 0 {
		if b[0].slot < a[0].slot || b[0].slot == a[0].slot && b[0].count > a[0].count {
			a, b = b, a
		}
		if b[0].slot == a[0].slot {
			b = b[1:]
		}
		c, a = append(c, a[0]), a[1:]
	}
	return append(append(c, a...), b...)
}

// writeShiViz writes one line per event. ShiViz requires each host's own entry to start at 1 and rise by 1, so the clocks count
// only the logged events, and a message that was sent before the range carries no clock.
func writeShiViz(r *run) {
	r.put(shivizHeader)
	hosts := make([]struct {
		name, key string
		count     int32
		clock     vectorClock
	}, len(r.world.Global().IDs)+1) // by slot+1
	senders := make([]vectorClock, r.Of) // by event
	for k := r.first; r.fits(k, len(r.out)); k++ {
		e := r.event(k)
		if e.idle && (k < r.last || len(r.out) > len(shivizHeader)) { // ShiViz rejects an empty log
			continue
		}
		h := &hosts[e.Node+1]
		if h.count++; h.count == 1 {
			h.name = r.slotName(e.Node)
			h.key = quoted(h.name) + ":"
		}
		h.clock = merged(h.clock, vectorClock{{e.Node, h.count}})
		if e.Kind == sim.KindRecv && e.Cause >= r.first {
			h.clock = merged(h.clock, senders[e.Cause-r.first])
		}
		if len(e.sends) > 0 {
			senders[k-r.first] = h.clock
		}

		r.put(e.At.String(), " ", h.name, " ")
		separator := "{"
		for _, c := range h.clock {
			r.put(separator, hosts[c.slot+1].key, decimal(int64(c.count)))
			separator = ","
		}
		r.put("} ", e.name)
		for _, f := range r.fields(e) {
			if f.value != "" {
				r.put(" | ", f.name, ": ", f.value)
			}
		}
		r.put("\n")
	}
}
