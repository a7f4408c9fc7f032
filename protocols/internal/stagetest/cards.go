package stagetest

import (
	"slices"
	"strconv"
	"strings"
	"testing"

	"quorumlab/protocols/engine"
)

// An Ending is the answer that a sandbox should give once some incidents have settled.
type Ending struct {
	Settings  string
	Incidents string // their titles, joined by ", then "
	Verdict   engine.Verdict
	Says      string // part of the title or the detail
}

// CheckEndings plays each ending. It also compares a counter with what count derives from the same snapshot in another way.
func CheckEndings(t *testing.T, p *engine.Protocol, counter string, count func(*engine.Snapshot) int, endings ...Ending) {
	t.Helper()
	for _, e := range endings {
		rec := Sandbox(t, p, e.Settings)
		for title := range strings.SplitSeq(e.Incidents, ", then ") {
			i := slices.IndexFunc(p.Sandbox.Incidents, func(in engine.Incident) bool { return in.Title == title })
			if i < 0 || !Press(t, rec, p.Sandbox.Incidents[i], p.Sandbox.Settle) {
				t.Fatalf("%+v: %s does not apply", e, title)
			}
		}
		a := Answer(rec)
		if text := a.Title + ". " + a.Detail; a.Verdict != e.Verdict || !strings.Contains(text, e.Says) {
			t.Errorf("%+v: got %v: %s", e, a.Verdict, text)
		}
		i := slices.IndexFunc(a.Counters, func(c *engine.Counter) bool { return c.Name == counter })
		if i < 0 {
			t.Fatalf("there is no counter %q", counter)
		}
		if got, want := strings.TrimPrefix(a.Counters[i].Value, "$"), strconv.Itoa(count(&a.Snapshot)); got != want {
			t.Errorf("%+v: %s is %s, but the nodes count %s", e, counter, got, want)
		}
	}
}
