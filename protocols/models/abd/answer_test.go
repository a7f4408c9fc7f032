package abd

import (
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/stagetest"
)

func TestAnswersAfterSeveralFaults(t *testing.T) {
	stagetest.CheckOutcomes(t, &Protocol, []stagetest.Outcome{
		{Incidents: "pause n3", Verdict: engine.Degraded, Says: "A client is still waiting", Blames: "pause n3"},
		{Incidents: "isolate n3; pause n1 for=1s + heal", Verdict: engine.Degraded,
			Says: "A client is still waiting", Blames: "isolate n3"},
	})
}

func TestRandomIncidents(t *testing.T) {
	stagetest.PlayRandom(t, &Protocol, 12, func(r *stagetest.Run) {
		r.ExpectSlowest("Longest wait", stagetest.Ops[any](r))
		r.CheckOwnCard()
	})
}
