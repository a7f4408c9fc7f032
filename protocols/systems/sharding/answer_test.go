package sharding

import (
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/stagetest"
)

func TestAnswers(t *testing.T) {
	rec := stagetest.CheckOutcomes(t, &Protocol, []stagetest.Outcome{
		{Incidents: "Add a shard", Verdict: engine.Good, Title: "30 of 73 keys moved, all of them to n4"},
		{Settings: "by=mod", Incidents: "Add a shard", Verdict: engine.Good, Title: "to 4 different shards"},
		{Incidents: "Kill a shard", Verdict: engine.Degraded, Title: "14 of 70 keys are unavailable"},
	})
	stagetest.CheckCount(t, rec, "Keys moved", func(s *engine.Snapshot) int {
		return len(s.Past.Sent(Migrate{}))
	})
}
