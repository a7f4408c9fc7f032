package zookeeper

import (
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/stagetest"
)

func TestAnswers(t *testing.T) {
	rec := stagetest.CheckOutcomes(t, &Protocol, []stagetest.Outcome{
		{Incidents: "Kill an instance", Verdict: engine.Good, Title: "i1's znode was removed 8.49 s after the crash"},
		{Incidents: "Pause an instance", Verdict: engine.Good, Title: "listed again"},
		{Incidents: "Kill a majority", Verdict: engine.Degraded, Title: "no quorum"},
		{Incidents: "Kill a majority; Repair everything", Verdict: engine.Good, Title: "became the leader"},
	})
	stagetest.CheckCount(t, rec, "Failed calls", func(s *engine.Snapshot) int {
		return s.History.Totals(0).Failed
	})
}
