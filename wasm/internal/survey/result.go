package survey

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/scenario"
	"quorumlab/protocols/sim"
)

// A result is what some steps did at each of the survey's moments.
type result struct {
	steps       []step
	worst       *trial // the first with the worst verdict
	runs, alike int    // how many trials there were, and how many had that verdict
	shown       bool   // it has a row
}

// then returns the result's steps, followed by another incident.
func (r *result) then(in *engine.Incident) []step {
	return append(slices.Clone(r.steps), step{incident: in})
}

// healthy runs the cluster without an incident, and chooses the moments for the incidents from that run.
func (s *Survey) healthy() *result {
	t := s.start(s.script, s.pace.ready)
	t.take.Marks = []scenario.Mark{{Chapter: scenario.Chapter{Title: noIncident}, At: t.world.Position(), First: len(t.take.Actions)}}
	t.observe(s.pace.horizon, engine.Good)
	s.moments = []engine.Time{s.pace.ready}
	if !slices.ContainsFunc(s.box.Incidents, func(in engine.Incident) bool { return in.Missed != nil }) {
		s.moments = append(s.moments, aim(t.world.Ops(), &s.pace)...)
	}
	t.world = nil
	return &result{worst: t, runs: 1, alike: 1}
}

// aim returns moments at which a fault is most likely to do harm, each in another operation: when it has just been acknowledged, and at
// several points while it is in flight.
func aim(ops []sim.Op, p *pace) (moments []engine.Time) {
	eighths := []engine.Time{8, 5, 3, 7} // of the operation's latency
	from := p.ready
	for i := range ops {
		o := &ops[i]
		if len(moments) < len(eighths) && o.CallAt > from && o.CallAt < p.ready+engine.Time(p.horizon) && !o.Open() {
			moments = append(moments, o.CallAt+(o.ReturnAt-o.CallAt)*eighths[len(moments)]/8)
			from = o.CallAt
		}
	}
	return moments
}

// examine tries some steps at every moment, or returns nil if they do not apply. Only the first trial always runs up to the horizon. It
// shows how long the others need.
func (s *Survey) examine(steps []step) *result {
	first := s.play(s.script, steps, s.moments[0])
	if first == nil {
		return nil
	}
	first.observe(s.pace.horizon, engine.Good)
	steps[len(steps)-1].lasts = max(s.pace.settled, engine.Duration(first.at-first.struck))
	r := &result{steps: steps}
	r.count(first)
	s.repeat(r, s.script, s.moments[1:], first.verdict)
	return r
}

// repeat adds trials of a result's steps at more moments.
func (s *Survey) repeat(r *result, script *scenario.Script, moments []engine.Time, expected engine.Verdict) {
	var struck []engine.Time
	if r.worst != nil {
		struck = append(struck, r.worst.struck)
	}
	for _, moment := range moments {
		if t := s.play(script, r.steps, moment); t != nil && !slices.Contains(struck, t.struck) { // a phase can make two moments one
			struck = append(struck, t.struck)
			t.observe(r.steps[len(r.steps)-1].lasts, expected)
			r.count(t)
		}
	}
}

func (r *result) count(t *trial) {
	t.world = nil
	switch r.runs++; {
	case r.worst == nil || t.verdict > r.worst.verdict:
		r.worst, r.alike = t, 1
	case t.verdict == r.worst.verdict:
		r.alike++
	}
}
