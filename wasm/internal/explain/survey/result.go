package survey

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/scenario"
)

// A result is what some steps did at each of the survey's moments.
type result struct {
	steps       []step
	worst       *trial
	runs, alike int     // how many trials there were, and how many were as severe as the worst
	before      *result // of the steps before a repair
	shown       bool    // it has a row
}

// then returns the result's steps, followed by another incident.
func (r *result) then(in *engine.Incident) []step {
	return append(slices.Clone(r.steps), step{incident: in})
}

// pendingRepairs returns the repairs that apply after the result's steps, and that are not among them.
func (r *result) pendingRepairs() []*engine.Incident {
	return slices.DeleteFunc(slices.Clone(r.worst.repairs), func(in *engine.Incident) bool {
		return slices.ContainsFunc(r.steps, func(st step) bool { return st.incident == in })
	})
}

// healthy runs the cluster without an incident, and chooses the moments for the incidents from that run.
func (s *Survey) healthy() *result {
	t := s.start(nil)
	t.run(s.pace.ready)
	s.endsEarly = t.world.Ending() != nil
	t.take.Marks = []scenario.Mark{{Chapter: scenario.Chapter{Title: noIncident}, At: t.world.Position(), First: len(t.take.Actions)}}
	t.observe(s.pace.horizon, engine.Good)
	s.aim(t)
	t.world = nil
	return &result{worst: t, runs: 1, alike: 1}
}

// examine tries some steps at every moment, or returns nil if they do not apply. Only the first trial always runs up to the horizon. It
// shows how long the others need.
func (s *Survey) examine(steps []step) *result {
	moments := s.moments[steps[0].incident]
	first := s.play(steps, moments[0])
	if first == nil {
		return nil
	}
	first.observe(s.pace.horizon, engine.Good)
	steps[len(steps)-1].lasts = max(s.pace.settled, engine.Duration(first.at-first.struck))
	r := &result{steps: steps}
	r.count(first)
	struck := []engine.Time{first.struck}
	for _, m := range moments[1:] {
		if t := s.play(steps, m); t != nil && !slices.Contains(struck, t.struck) { // a phase can make two moments one
			struck = append(struck, t.struck)
			t.observe(steps[len(steps)-1].lasts, first.verdict)
			r.count(t)
		}
	}
	return r
}

// count adds a trial. Of equally severe ones, the worst is the first, unless another took longer to recover.
func (r *result) count(t *trial) {
	t.world = nil
	switch r.runs++; {
	case r.worst == nil || t.severity() > r.worst.severity():
		r.worst, r.alike = t, 1
	case t.severity() == r.worst.severity():
		if r.alike++; t.outage > r.worst.outage {
			r.worst = t
		}
	}
}

// doubts reports whether a result's verdict says nothing about the deployment.
func (s *Survey) doubts(r *result) bool {
	var titles []string
	for _, st := range r.steps {
		titles = append(titles, st.incident.Title)
	}
	return s.script.Deployment.Doubt(titles, r.worst.verdict) != ""
}

// worseThan reports whether a result is more severe than another, or broken more often.
func (r *result) worseThan(other *result) bool {
	a, b := r.worst.severity(), other.worst.severity()
	return a > b || a == b && r.worst.verdict == engine.Broken && r.alike > other.alike
}
