package survey

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/scenario"
	"quorumlab/protocols/sim"
	"quorumlab/wasm/internal/phrase"
)

const (
	examinedMax = 300 // operations in which exposures looks
	reachMax    = 200 // events of one operation that it follows
)

// aim chooses the moments at which each fault is tried, from a run without any. A single moment can be lucky.
func (s *Survey) aim(healthy *sim.World) {
	moments := []engine.Time{s.pace.ready}
	var exposed map[*engine.Incident]engine.Time
	if !slices.ContainsFunc(s.box.Incidents, func(in engine.Incident) bool { return in.Missed != nil }) {
		ops := slices.DeleteFunc(slices.Clone(healthy.Ops()), func(o sim.Op) bool { return o.CallAt <= s.pace.ready || o.Open() })
		moments = append(moments, inFlight(ops)...)
		exposed = s.match(s.exposures(healthy, ops[:min(len(ops), examinedMax)]))
	}
	s.moments = map[*engine.Incident][]engine.Time{}
	for i := range s.box.Incidents {
		in := &s.box.Incidents[i]
		s.moments[in] = moments
		if at, ok := exposed[in]; ok && len(moments) > 1 {
			s.moments[in] = append(slices.Clone(moments[:len(moments)-1]), at)
		}
	}
}

// inFlight returns moments in successive operations: when one has just been acknowledged, and at several points before that.
func inFlight(ops []sim.Op) (moments []engine.Time) {
	eighths := []engine.Time{8, 5, 3, 7} // of the operation's latency
	for i := 0; i < len(ops) && len(moments) < len(eighths); i++ {
		if o := &ops[i]; i == 0 || o.CallAt > ops[i-1].CallAt {
			moments = append(moments, o.CallAt+(o.ReturnAt-o.CallAt)*eighths[len(moments)]/8)
		}
	}
	return moments
}

// An exposure is a node's acknowledgment of an operation that has reached fewer nodes than usual, such as a write that is not yet on
// its way to the followers.
type exposure struct {
	node engine.NodeID
	at   engine.Time
}

// exposures returns, for each kind of operation, the acknowledgments of those that reached the fewest nodes.
func (s *Survey) exposures(w *sim.World, ops []sim.Op) (all []exposure) {
	trace := w.Trace()
	reached, least, most := make([]int, len(ops)), map[string]int{}, map[string]int{}
	for i := range ops {
		if o := &ops[i]; o.Succeeded() && o.Return-o.Call < reachMax {
			kind, n := engine.KindOf(o.In), reach(trace, o)
			if least[kind] == 0 || n < least[kind] {
				least[kind] = n
			}
			reached[i], most[kind] = n, max(most[kind], n)
			s.spend(1)
		}
	}
	for i, n := range reached {
		if kind := engine.KindOf(ops[i].In); n > 0 && n == least[kind] && n < most[kind] {
			if k := trace.Event(ops[i].Return).Cause; k > ops[i].Call && trace.Event(k).Node >= 0 {
				all = append(all, exposure{w.Global().IDs[trace.Event(k).Node], trace.Event(k).At})
			}
		}
	}
	return all
}

// reach counts the nodes at which an operation has caused an event by the time of its response.
func reach(trace *sim.Trace, o *sim.Op) int {
	caused, nodes := map[sim.EventID]bool{o.Call: true}, []int32{trace.Event(o.Call).Node}
	for k := o.Call + 1; int(k) <= trace.Len() && trace.Event(k).At <= o.ReturnAt; k++ {
		if e := trace.Event(k); caused[e.Cause] {
			if caused[k] = true; !slices.Contains(nodes, e.Node) {
				nodes = append(nodes, e.Node)
			}
		}
	}
	return len(nodes)
}

// match returns, for each incident, the first exposure at which it would hit the exposed node first.
func (s *Survey) match(exposures []exposure) map[*engine.Incident]engine.Time {
	first := map[*engine.Incident]engine.Time{}
	t := s.start(s.script, 0)
	for _, e := range exposures {
		if e.at < t.world.Now() {
			continue
		}
		t.run(e.at)
		for i := range s.box.Incidents {
			in := &s.box.Incidents[i]
			if _, found := first[in]; found {
				continue
			}
			if lines := scenario.IncidentLines(t.world, in); len(lines) > 0 && slices.Index(phrase.NodesIn(lines[0]), e.node.String()) == 0 {
				first[in] = e.at
			}
			s.spend(1)
		}
	}
	return first
}
