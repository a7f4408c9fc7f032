package paxosspec

import (
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/stagetest"
)

func TestALaterBallotProposesTheChosenValue(t *testing.T) {
	rec := stagetest.Sandbox(t, &Protocol, "")
	stagetest.Press(t, rec, Protocol.Sandbox.Incidents[0], Protocol.Sandbox.Settle)
	a := stagetest.Answer(rec)
	if a.Verdict != engine.Good || a.Title != "Ballot 1 had to propose v1 again, which ballot 0 chose" || a.Counters[0].Value != "v1" {
		t.Errorf("%v, %q, chosen %s", a.Verdict, a.Title, a.Counters[0].Value)
	}
}

func TestTheStageShowsEachBallotsPromisesAndVotes(t *testing.T) {
	s := stagetest.Text(t, &Protocol, `cluster paxos-spec phase1a=1h phase1b=1h phase2a=1h phase2b=1h
fire s1 phase1a 0
fire s1 phase1b 0 acc=1
fire s1 phase1b 0 acc=2
fire s1 phase2a 0 val=2
fire s1 phase2b 0 acc=1
fire s1 phase1a 1
fire s1 phase1b 1 acc=1
`)
	stagetest.Shows(t, s, "@Acceptor 1", "promised 1[outlined]", "v2 in ballot 0[committed]")
	stagetest.Shows(t, s, "s1", "ballot 0 proposes v2 voted v2 had no vote[committed] promised had no vote[outlined] [missing] 1 of 3 votes",
		"ballot 1 started promised had v2 (ballot 0)[outlined] [missing] [missing] 1 of 3 promises")
}
