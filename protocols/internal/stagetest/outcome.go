package stagetest

import (
	"slices"
	"strconv"
	"strings"
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/sim"
)

// An Outcome is the answer that a sandbox should give after some incidents.
type Outcome struct {
	Settings  string
	Idle      engine.Duration // how long the healthy cluster runs after its warm-up
	Incidents string          // titles, separated by "; "; each plays out before the next
	Verdict   engine.Verdict
	Title     string // or a part of it
}

// CheckOutcomes plays each outcome's incidents, and returns the run of the first.
func CheckOutcomes(t *testing.T, p *engine.Protocol, outcomes []Outcome) (first *sim.Recording) {
	t.Helper()
	for _, o := range outcomes {
		rec := Sandbox(t, p, o.Settings)
		rec.Run(engine.Time(p.Sandbox.Warmup + o.Idle))
		for title := range strings.SplitSeq(o.Incidents, "; ") {
			i := slices.IndexFunc(p.Sandbox.Incidents, func(i engine.Incident) bool { return i.Title == title })
			if i < 0 || !Press(t, rec, p.Sandbox.Incidents[i], p.Sandbox.Settle) {
				t.Errorf("%+v: %s does not apply", o, title)
			}
		}
		if a := Answer(rec); a.Verdict != o.Verdict || !strings.Contains(a.Title, o.Title) {
			t.Errorf("%+v: the answer is %v: %s", o, a.Verdict, a.Title)
		}
		if first == nil {
			first = rec
		}
	}
	return first
}

// CheckCount compares a counter with a count that a test makes from the run's snapshot. The count must not be zero.
func CheckCount(t *testing.T, rec *sim.Recording, name string, count func(s *engine.Snapshot) int) {
	t.Helper()
	a := Answer(rec)
	want := count(&a.Snapshot)
	i := slices.IndexFunc(a.Counters, func(c *engine.Counter) bool { return c.Name == name })
	if i < 0 {
		t.Fatalf("there is no counter %q", name)
	}
	if got := a.Counters[i].Value; want == 0 || got != strconv.Itoa(want) {
		t.Errorf("%s is %s; the test counts %d", name, got, want)
	}
}
