package payments

import (
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/stagetest"
)

func TestAnswer(t *testing.T) {
	count := func(s *engine.Snapshot) (n int) {
		for _, x := range engine.Each[*provider](&s.Global) {
			n += x.replays
		}
		return n
	}
	stagetest.CheckOutcomes(t, &Protocol, []stagetest.Outcome{
		{Incidents: "Lose responses", Verdict: engine.Broken, Says: "5 orders were charged more than once"},
		{Settings: "generate-keys=true", Incidents: "Lose responses", Verdict: engine.Degraded, Says: "but responses are still missing"},
		{Settings: "generate-keys=true", Incidents: "Lose responses; Repair everything", Verdict: engine.Good, Says: "No order is charged twice"},
	}, func(r *stagetest.Run) { r.Expect("Results replayed", count(&r.Snapshot)) })
}
