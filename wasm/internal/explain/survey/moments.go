package survey

import (
	"slices"
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/scenario"
	"quorumlab/protocols/sim"
	"quorumlab/wasm/internal/explain/phrase"
)

const (
	examinedMax = 300 // operations in which exposures looks
	reachMax    = 200 // events of one operation that it follows
)

// A moment is a time at which to try an incident.
type moment struct {
	at    engine.Time
	extra sim.Action // a load besides the sandbox's, or nil
}

// aim chooses the moments at which each fault is tried, from a run without any. A single moment can be lucky.
func (s *Survey) aim(healthy *trial) {
	moments := []moment{{at: s.pace.ready}}
	var exposed map[*engine.Incident]moment
	if !slices.ContainsFunc(s.box.Incidents, func(in engine.Incident) bool { return in.Missed != nil }) {
		moments = append(moments, inFlight(s.completed(healthy.world))...)
		if exposed = s.match(healthy.world, nil); len(exposed) == 0 && healthy.verdict == engine.Good && healthy.waives {
			exposed = s.matchIrregular()
		}
	}
	s.moments = map[*engine.Incident][]moment{}
	for i := range s.box.Incidents {
		in := &s.box.Incidents[i]
		s.moments[in] = moments
		if m, ok := exposed[in]; ok && len(moments) > 1 {
			s.moments[in] = append(slices.Clone(moments[:len(moments)-1]), m)
		}
	}
}

// completed returns the first operations after the warm-up that have a response.
func (s *Survey) completed(w *sim.World) []sim.Op {
	ops := slices.DeleteFunc(slices.Clone(w.Ops()), func(o sim.Op) bool { return o.CallAt <= s.pace.ready || o.Open() })
	return ops[:min(len(ops), examinedMax)]
}

// matchIrregular is like match, with a copy of the sandbox's load at random intervals. A regular load can stay in step with the
// replication, so that no request ever falls into its gaps.
func (s *Survey) matchIrregular() map[*engine.Incident]moment {
	for _, a := range s.opening {
		load, ok := a.Action.(sim.Load)
		if !ok || load.Every.IsZero() || load.Count > 0 {
			continue
		}
		load.Every = engine.Between(0, 2*load.Every.Median())
		words, _ := engine.Words(strings.ReplaceAll(sim.Line(load), "%", "x%")) // its values must differ from the original's
		extra, err := s.script.ParseAction(words)
		if err != nil {
			continue
		}
		if t := s.start(extra); t != nil {
			t.run(s.pace.ready)
			if t.observe(s.pace.horizon, engine.Good); t.verdict == engine.Good && t.outage == 0 {
				return s.match(t.world, extra)
			}
		}
		break
	}
	return nil
}

// inFlight returns moments in successive operations: when one has just been acknowledged, and at several points before that.
func inFlight(ops []sim.Op) (moments []moment) {
	eighths := []engine.Time{8, 5, 3, 7} // of the operation's latency
	for i := 0; i < len(ops) && len(moments) < len(eighths); i++ {
		if o := &ops[i]; i == 0 || o.CallAt > ops[i-1].CallAt {
			moments = append(moments, moment{at: o.CallAt + (o.ReturnAt-o.CallAt)*eighths[len(moments)]/8})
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
func (s *Survey) exposures(w *sim.World) (all []exposure) {
	trace, ops := w.Trace(), s.completed(w)
	reached, least, most := make([]int, len(ops)), map[string]int{}, map[string]int{}
	for i := range ops {
		if o := &ops[i]; o.Succeeded() && o.Return-o.Call < reachMax {
			kind, n := engine.KindOf(o.In), reach(trace, o)
			if n > 0 && (least[kind] == 0 || n < least[kind]) {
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

// reach counts the nodes at which an operation has caused an event by the time of its response. It returns 0 if the trace does not link
// the two, as when the operation has joined another one's batch.
func reach(trace *sim.Trace, o *sim.Op) int {
	caused, nodes := map[sim.EventID]bool{o.Call: true}, []int32{trace.Event(o.Call).Node}
	for k := o.Call + 1; int(k) <= trace.Len() && trace.Event(k).At <= o.ReturnAt; k++ {
		if e := trace.Event(k); caused[e.Cause] {
			if caused[k] = true; !slices.Contains(nodes, e.Node) {
				nodes = append(nodes, e.Node)
			}
		}
	}
	if !caused[o.Return] {
		return 0
	}
	return len(nodes)
}

// match returns, for each incident, the first exposure in a healthy run at which it would hit the exposed node first.
func (s *Survey) match(healthy *sim.World, extra sim.Action) map[*engine.Incident]moment {
	first := map[*engine.Incident]moment{}
	t := s.start(extra)
	for _, e := range s.exposures(healthy) {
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
				first[in] = moment{e.at, extra}
			}
			s.spend(1)
		}
	}
	return first
}
