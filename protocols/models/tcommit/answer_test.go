package tcommit

import (
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/stagetest"
)

func TestAnswers(t *testing.T) {
	for i, want := range []string{
		"good: After RM 1 aborts, no RM can commit; 0 committed, 1 aborted",
		"good: After RM 1 commits, no RM can abort; 1 committed, 0 aborted",
	} {
		rec, in := stagetest.Sandbox(t, &Protocol, ""), Protocol.Sandbox.Incidents[i]
		rec.Run(engine.Time(10 * engine.Minute))
		stagetest.Press(t, rec, in, Protocol.Sandbox.Settle)
		a := stagetest.Answer(rec)
		if got := engine.Sprint("%: %; % committed, % aborted", a.Verdict.String(), a.Title, a.Counters[1].Value, a.Counters[2].Value); got != want {
			t.Errorf("%s: got %q, want %q", in.Title, got, want)
		}
	}
}

func TestAnswersAfterFaults(t *testing.T) {
	stagetest.CheckOutcomes(t, &Protocol, []stagetest.Outcome{
		{Incidents: "crash s1", Verdict: engine.Degraded, Says: "No RM can take a step", Blames: "crash s1"},
		{Incidents: "pause s1; resume s1", Verdict: engine.Good, Says: "No RM has decided"},
		{Incidents: "Abort at an RM; crash s1; restart s1", Verdict: engine.Degraded, Says: "RM 1 had decided, but s1 forgot that"},
	})
}
