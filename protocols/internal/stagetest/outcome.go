package stagetest

import (
	"slices"
	"strings"
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/sim"
)

// An Outcome is the answer that a sandbox should give after some incidents.
type Outcome struct {
	Settings  string
	Idle      engine.Duration // how long the healthy cluster runs after its warm-up
	Incidents string          // titles or action lines; "; " lets one play out before the next, and " + " gives it only 500 ms
	Verdict   engine.Verdict
	Title     string // or a part of it
	Says      string // a part of the title and the detail, joined by ". "
	Blames    string // the beginning of an action that the card names: it is a step, or the verdict or its label needs it
}

// CheckOutcomes plays each outcome's incidents, passes each run to the checks, and returns the run of the first.
func CheckOutcomes(t *testing.T, p *engine.Protocol, outcomes []Outcome, checks ...func(*Run)) (first *sim.Recording) {
	t.Helper()
	for _, o := range outcomes {
		rec := Sandbox(t, p, o.Settings)
		rec.Run(engine.Time(p.Sandbox.Warmup + o.Idle))
		for group := range strings.SplitSeq(o.Incidents, "; ") {
			titles := strings.Split(group, " + ")
			for i, title := range titles {
				then := 500 * engine.Millisecond
				if i == len(titles)-1 {
					then = p.Sandbox.Settle
				}
				if !Press(t, rec, incidentOf(p, title), then) {
					t.Errorf("%+v: %s does not apply", o, title)
				}
			}
		}
		r := &Run{Answer: Answer(rec), Recording: rec, Settled: true, t: t, setup: o.Settings}
		if text := r.Title + ". " + r.Detail; r.Verdict != o.Verdict || !strings.Contains(r.Title, o.Title) || !strings.Contains(text, o.Says) {
			t.Errorf("%+v: the answer is %v: %s", o, r.Verdict, text)
		}
		if o.Blames != "" && !r.Names(o.Blames) {
			r.Errorf("no step is %s, and the label is the same without it", o.Blames)
		}
		for _, check := range checks {
			check(r)
		}
		if first == nil {
			first = rec
		}
	}
	return first
}

// Names reports whether the end card names the actions that begin with a text. It does if one of the engine's steps is such an action,
// and if the verdict or its label is different without them, because the page's reruns then add the step.
func (r *Run) Names(action string) bool {
	if slices.ContainsFunc(r.Why, func(why engine.Reason) bool { return strings.HasPrefix(r.action(why.Moment), action) }) {
		return true
	}
	rec, err := sim.Record(r.Recording.Head().Protocol(), r.Recording.Options())
	if err != nil {
		r.t.Fatal(err)
	}
	for _, a := range r.Recording.Actions() {
		for rec.StepTo(a.At) {
		}
		if !strings.HasPrefix(sim.Line(a.Action), action) {
			_ = rec.Act(a.Action) // the repair of a fault that is left out no longer applies
		}
	}
	rec.Run(r.Recording.Head().Now())
	without := Answer(rec)
	return without.Verdict != r.Verdict || without.Label != r.Label
}

// incidentOf returns the incident with a title, or else one whose action is that text.
func incidentOf(p *engine.Protocol, title string) engine.Incident {
	if i := slices.IndexFunc(p.Sandbox.Incidents, func(i engine.Incident) bool { return i.Title == title }); i >= 0 {
		return p.Sandbox.Incidents[i]
	}
	return engine.Incident{Title: title, Lines: func(*engine.Snapshot) []string { return []string{title} }}
}

// CheckCount compares a counter with a count that a test makes from the run's snapshot. The count must not be zero.
func CheckCount(t *testing.T, rec *sim.Recording, name string, count func(s *engine.Snapshot) int) {
	t.Helper()
	r := &Run{Answer: Answer(rec), Recording: rec, t: t}
	want := count(&r.Snapshot)
	if r.Expect(name, want); want == 0 {
		t.Errorf("the test counts 0 for %s", name)
	}
}
