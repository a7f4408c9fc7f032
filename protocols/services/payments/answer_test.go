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
	stagetest.CheckEndings(t, &Protocol, "Results replayed", count,
		stagetest.Ending{Incidents: "Lose responses", Verdict: engine.Broken, Says: "5 orders were charged more than once"},
		stagetest.Ending{Settings: "generate-keys=true", Incidents: "Lose responses", Verdict: engine.Degraded, Says: "but responses are still missing"},
		stagetest.Ending{Settings: "generate-keys=true", Incidents: "Lose responses, then Repair everything", Verdict: engine.Good, Says: "No order is charged twice"},
	)
}
