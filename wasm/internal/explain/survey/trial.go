package survey

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/scenario"
	"quorumlab/protocols/sim"
	"quorumlab/wasm/internal/explain/effort"
	"quorumlab/wasm/internal/explain/rerun"
	"quorumlab/wasm/internal/explain/story"
)

const (
	// lookCost is how many events take as long as starting a run or reading its answer, apart from its operations.
	lookCost = 50
	// lateEventsMax bounds the events that a trial computes beyond the time in which its outcome is expected.
	lateEventsMax = 30_000
	// waitEventsMax bounds the events for which a trial waits until an incident applies.
	waitEventsMax = 5_000
)

// A step is an incident, and how long it plays out before the next one.
type step struct {
	incident *engine.Incident
	lasts    engine.Duration
}

// A trial is one run of some incidents.
type trial struct {
	survey *Survey
	world  *sim.World
	meter  effort.Meter
	take   scenario.Take // Until is where the outcome has played out
	struck engine.Time   // the time of the last incident, or else the end of the warm-up
	extra  bool          // it has an extra load

	look                     // at that end
	outage   engine.Duration // if the cluster has recovered: how long after the last incident it was last seen degraded
	symptom  string          // its answer then
	relapses bool            // it has recovered, but not for good
	watched  engine.Duration // how long after the last incident the trial went on
	cut      bool            // a limit has ended it early
}

// A look is a run's state at one time.
type look struct {
	at           engine.Time
	verdict      engine.Verdict
	label, title string
	harmed, lost bool               // the checks have found harm; it includes lost writes
	waives       bool               // the settings give up a guarantee
	repairs      []*engine.Incident // that apply
}

// severity orders looks by their verdicts. Of broken ones, those with lost writes are worse.
func (l *look) severity() int {
	if l.lost {
		return int(engine.Broken) + 1
	}
	return int(l.verdict)
}

// start begins a trial with the sandbox's workload and any extra load. It returns nil if those do not apply.
func (s *Survey) start(extra sim.Action) *trial {
	w, err := rerun.NewWorld(s.script, true)
	if err != nil {
		return nil
	}
	s.spend(lookCost)
	t := &trial{survey: s, world: w, take: scenario.Take{Name: scenario.Main}, struck: s.pace.ready, extra: extra != nil}
	for _, a := range s.opening {
		if w.RunTo(a.At); t.apply(a.Action) != nil && w.Ending() == nil {
			return nil
		}
	}
	if extra != nil && t.apply(extra) != nil {
		return nil
	}
	return t
}

func (t *trial) apply(a sim.Action) error {
	at := t.world.Position()
	err := t.world.Apply(a)
	if err == nil {
		t.take.Actions = append(t.take.Actions, sim.Placed{At: at, Action: a})
	}
	return err
}

// next simulates one event, and reports whether there was one by a time.
func (t *trial) next(until engine.Time) bool {
	happened := t.world.Next(until)
	if happened {
		t.survey.spend(t.meter.Event(t.world))
	}
	return happened
}

func (t *trial) run(until engine.Time) {
	for t.next(until) {
	}
	t.world.Run(until)
}

// strike applies an incident as soon as it applies, and reports whether it has.
func (t *trial) strike(in *engine.Incident) bool {
	w := t.world
	limit, last := w.Now()+engine.Time(t.survey.pace.settled), w.Count()+waitEventsMax
	for len(scenario.IncidentLines(w, in)) == 0 {
		if in.Repairs || w.Count() > last && in.When == nil || !t.next(limit) {
			return false
		}
		t.survey.spend(1)
	}
	actions, chapter, err := t.survey.script.ResolveIncident(w, in)
	if err != nil || w.Ending() != nil {
		return false
	}
	mark := scenario.Mark{Chapter: chapter, At: w.Position(), First: len(t.take.Actions)}
	for _, a := range actions {
		if w.Ending() != nil { // an earlier one has violated an invariant
			break
		}
		if t.apply(a) != nil {
			return false
		}
		mark.Count++
	}
	t.take.Marks, t.struck = append(t.take.Marks, mark), w.Now()
	return true
}

// play runs some steps from a moment on, up to the last incident. It returns nil if one of them does not apply.
func (s *Survey) play(steps []step, m moment) *trial {
	t := s.start(m.extra)
	if t == nil {
		return nil
	}
	t.run(m.at)
	for i := range steps {
		if !t.strike(steps[i].incident) {
			return nil
		}
		if i+1 < len(steps) {
			t.run(t.struck + engine.Time(steps[i].lasts))
		}
	}
	return t
}

// observe runs on after the last incident, and chooses the trial's end. It goes on for at least some time, and then up to the horizon
// while the verdict is worse than expected. A broken run ends at once.
func (t *trial) observe(least engine.Duration, expected engine.Verdict) {
	p, w := &t.survey.pace, t.world
	var looks []look
	last := sim.EventID(0)
	for t.watched = p.settle; ; t.watched = min(p.horizon, t.watched+max(p.settle/2, t.watched/p.settle/8*p.settle)) {
		t.run(t.struck + engine.Time(t.watched))
		if e := w.Ending(); e != nil && e.Reason != sim.Violation && len(looks) > 0 {
			t.cut, t.watched = true, engine.Duration(looks[len(looks)-1].at-t.struck)
			break
		}
		l := t.examine()
		looks = append(looks, l)
		if t.watched <= p.settled {
			last = w.Count() + lateEventsMax
		}
		if l.verdict == engine.Broken || w.Ending() != nil || w.Idle() || t.watched >= p.horizon || w.Count() > last ||
			t.watched >= least && l.verdict <= expected {
			break
		}
	}
	t.choose(looks)
}

// choose ends the trial at the first look that has its lasting outcome. A cluster that keeps relapsing has not recovered.
func (t *trial) choose(looks []look) {
	end := len(looks) - 1
	for i := end - 1; i > 0 && i >= len(looks)/2; i-- {
		if looks[i].verdict > looks[end].verdict && recovered(looks[:i]) {
			end, t.relapses = i, true
		}
	}
	for i := end - 1; i >= 0 && looks[i].verdict == looks[end].verdict; i-- {
		if looks[i].label == looks[end].label && looks[i].harmed == looks[end].harmed {
			end = i
		}
	}
	for _, l := range looks[:end] {
		if l.verdict > looks[end].verdict {
			t.outage, t.symptom = engine.Duration(l.at-t.struck), l.title
		}
	}
	t.look, t.take.Until = looks[end], looks[end].at
	if e := t.world.Ending(); e != nil && !t.cut && end == len(looks)-1 {
		t.take.Ending = e
	}
}

// recovered reports whether the verdict has ever improved.
func recovered(looks []look) bool {
	for i := 1; i < len(looks); i++ {
		if looks[i].verdict < looks[i-1].verdict {
			return true
		}
	}
	return false
}

// examine looks at the run as if it ended now.
func (t *trial) examine() look {
	w := t.world
	f := story.ExamineEnd(w, w.Now())
	for t.survey.spend(lookCost + len(w.Ops())/8); !f.Check(slice); {
		t.survey.spend(slice)
	}
	l := look{at: t.struck + engine.Time(t.watched), verdict: f.Verdict(), label: f.Answer.Label, title: f.Trouble(), harmed: f.Harmed()}
	l.waives = slices.ContainsFunc(f.Waivers, t.survey.concerns)
	l.lost = f.Worst() != nil && f.Worst().Kind == sim.LostWrites
	if l.harmed && (l.title == "" || f.Answer.Verdict != l.verdict) { // the engine has no words for it
		l.title = "an invariant is violated"
		if worst := f.Worst(); worst != nil {
			l.title = story.HarmTitle(worst)
		}
	}
	for _, i := range story.Repairs(w) {
		l.repairs = append(l.repairs, &t.survey.box.Incidents[i])
	}
	return l
}
