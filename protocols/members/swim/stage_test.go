package swim

import (
	"strings"
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/stagetest"
)

func TestTheStageMarksTheSuspectAndNotItsObservers(t *testing.T) {
	for at, want := range map[engine.Duration]string{5 * engine.Second: "suspect to 9 of 9", 7712 * engine.Millisecond: "dead to 1 of 9"} {
		s := stagetest.File(t, &Protocol, "scenarios/member-dies.txt", at)
		stagetest.Shows(t, s, "n3", "Member "+want)
		for _, m := range s.Members {
			if c := stagetest.Card(t, s, engine.At(m.ID)); !m.Down && (c.StatusShape != engine.Circle || m.Status.Shape != engine.Circle) {
				t.Errorf("at %v, the healthy %v is a %s with a %s status", at, m.ID, c.StatusShape, m.Status.Shape)
			}
		}
	}
}

func TestTheStageKeepsShowingAFalsePositive(t *testing.T) {
	s := stagetest.Text(t, &Protocol, "cluster swim member=8 latency=10ms seed=1\nrun 2s\npause n1 for=8s\nrun 12s")
	if got := stagetest.Print(stagetest.Card(t, s, "@opinions")); strings.Count(got, "[doubt]") != 1 || !strings.Contains(got, "at 7.94 s[doubt]") {
		t.Error(got)
	}
}
