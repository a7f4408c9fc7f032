package chain

import (
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/stagetest"
)

func TestAnswersAfterSeveralFaults(t *testing.T) {
	stagetest.CheckOutcomes(t, &Protocol, []stagetest.Outcome{
		{Incidents: "Kill the tail + crash m1", Verdict: engine.Degraded, Says: "n3 is down", Blames: "crash n3"},
		{Settings: "check=2s", Incidents: "Kill the head + pause c2 for=1s", Verdict: engine.Good,
			Says: "n2 became the head after", Blames: "crash n1"},
	})
}

func TestRandomIncidents(t *testing.T) {
	stagetest.PlayRandom(t, &Protocol, 12, func(r *stagetest.Run) {
		r.ExpectSlowest("Longest wait", stagetest.Ops[any](r))
		r.CheckOwnCard()
	})
}
