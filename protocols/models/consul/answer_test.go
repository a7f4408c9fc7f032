package consul

import (
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/discoverytest"
	"quorumlab/protocols/internal/stagetest"
)

func TestAnswers(t *testing.T) {
	rec := stagetest.CheckOutcomes(t, &Protocol, []stagetest.Outcome{
		{Incidents: "Kill a node", Verdict: engine.Good, Title: "The other nodes noticed by probing i1"},
		{Incidents: "Hang a service", Verdict: engine.Good, Title: "i1's own agent noticed"},
		{Settings: "serf=false", Incidents: "Kill a node", Verdict: engine.Degraded, Title: "No server has noticed"},
	})
	stagetest.CheckCount(t, rec, "Failed calls", func(s *engine.Snapshot) int {
		return s.History.Totals(0).Failed
	})
}

func TestAnswersAfterSeveralFaults(t *testing.T) {
	stagetest.CheckOutcomes(t, &Protocol, []stagetest.Outcome{
		{Settings: "serf=false", Incidents: "isolate i2", Verdict: engine.Degraded,
			Says: "c1 lists i2, but can't reach it", Blames: "isolate i2"},
	})
}

func TestRandomIncidents(t *testing.T) {
	stagetest.PlayRandom(t, &Protocol, 4, func(r *stagetest.Run) {
		discoverytest.Check(r)
	})
}
