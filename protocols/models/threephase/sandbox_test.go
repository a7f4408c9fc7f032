package threephase

import (
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/stagetest"
)

func TestAnswers(t *testing.T) {
	for i, want := range []string{
		"degraded: The participants aborted t2 without n1 and released their locks; 0 locks, $300",
		"degraded: The participants committed t2 without n1 and released their locks; 0 locks, $300",
		"broken: n2 committed t2, but n3 and n4 aborted it; 0 locks, $280",
		"broken: n1 committed t2, but n2, n3 and n4 aborted it; 0 locks, $300",
	} {
		rec, in := stagetest.Sandbox(t, &Protocol, ""), Protocol.Sandbox.Incidents[i]
		stagetest.Press(t, rec, in, Protocol.Sandbox.Settle)
		a := stagetest.Answer(rec)
		if got := engine.Sprint("%: %; % locks, %", a.Verdict.String(), a.Title, a.Counters[2].Value, a.Counters[4].Value); got != want {
			t.Errorf("%s: got %q, want %q", in.Title, got, want)
		}
	}
}

func TestTheStageShowsBothSidesOfASplitDecision(t *testing.T) {
	s := stagetest.File(t, &Protocol, "scenarios/network-parts.txt", -1)
	stagetest.Shows(t, s, "n4", "t1 vote Yes aborted")
	stagetest.Shows(t, s, "n2", "alice $20", "log, t1 prepared[committed] precommit[committed] commit[lost]")
	stagetest.Shows(t, s, "n3", "bob $100", "log, t1 prepared[committed] abort[lost]")
}
