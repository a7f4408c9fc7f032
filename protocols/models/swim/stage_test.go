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

func TestTheStageSetsTheTruthAboveWhatTheOthersConcluded(t *testing.T) {
	const warm = "cluster swim member=8 latency=10ms seed=1\nrun 2s\n"
	s := stagetest.Text(t, &Protocol, warm+"pause n1 for=8s\nrun 12s")
	stagetest.Shows(t, s, "@detector", "Is n1 dead?",
		"n1 really paused at 2.94 s[outlined] paused at 3.94 s[outlined] paused at 7.94 s[outlined] running at 10 s[committed]",
		"Others conclude no ack n7, 3 helpers[doubt] suspect says n7[caution] dead says n7[undone] refuted incarnation 2[committed]")
	stagetest.Shows(t, s, "n7", "Member called n1 dead alive")
	for actions, want := range map[string]string{
		"run 12s":                      "No member has been suspected",
		"pause n1 for=8s\nrun 3s":      "n1 must refute before the timeout",
		"pause n1 for=3s\nrun 12s":     "n1 refuted the suspicion after",
		"isolate n1\nrun 12s":          "Is n1 dead?\nn1 really cut from",
		"crash n1\nrun 12s":            "n1 was down rightly declared dead",
		"cut n1 n2 both=true\nrun 12s": "through a helper",
	} {
		got := stagetest.Print(stagetest.Card(t, stagetest.Text(t, &Protocol, warm+actions), "@detector"))
		if !strings.Contains(got, want) {
			t.Errorf("after %q, the card lacks %q:\n%s", actions, want, got)
		}
	}
}

func TestTheStageFollowsASecondDeathAfterARestart(t *testing.T) {
	s := stagetest.Text(t, &Protocol, "cluster swim member=4 latency=10ms seed=1\ncrash n1\nrun 45s\nrestart n1\nrun 5s\npause n1\nrun 12s")
	if got := stagetest.Print(stagetest.Card(t, s, "@detector")); !strings.Contains(got, "n1 really paused") {
		t.Error(got)
	}
}
