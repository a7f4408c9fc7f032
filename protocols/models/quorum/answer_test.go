package quorum

import (
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/stagetest"
)

func TestAnswersAfterSeveralFaults(t *testing.T) {
	stagetest.CheckOutcomes(t, &Protocol, []stagetest.Outcome{
		{Incidents: "Cut off the writer + crash n1; restart n1", Verdict: engine.Degraded,
			Says: "can't reach a quorum", Blames: "cut c1"},
		{Incidents: "crash c2; restart c2", Verdict: engine.Good, Says: "the slowest took 103 ms"},
		{Incidents: "Cut a write path + crash n3", Verdict: engine.Broken, Says: "reads were stale", Blames: "cut c1 n1"},
	})
}

func TestRandomIncidents(t *testing.T) {
	stagetest.PlayRandom(t, &Protocol, 12, func(r *stagetest.Run) {
		r.Expect("Failed requests", stagetest.Count(stagetest.Ops[any](r), stagetest.Failed))
		r.CheckOwnCard()
	})
}
