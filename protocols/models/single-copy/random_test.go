package singlecopy

import (
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/stagetest"
)

func TestAnswersAfterSeveralFaults(t *testing.T) {
	stagetest.CheckOutcomes(t, &Protocol, []stagetest.Outcome{
		{Incidents: "crash c2 + pause n1 for=2s + restart c2", Verdict: engine.Good,
			Says: "The copy survives, but", Blames: "resume n1"},
		{Incidents: "pause c1 for=1s", Verdict: engine.Good, Says: "No read has missed"},
	})
}

func TestRandomIncidents(t *testing.T) {
	stagetest.PlayRandom(t, &Protocol, 12, func(r *stagetest.Run) {
		r.ExpectSlowest("Longest wait", stagetest.Ops[any](r))
		r.Expect("Operations served", stagetest.Count(stagetest.Ops[any](r), stagetest.Succeeded))
		r.CheckOwnCard()
	})
}
