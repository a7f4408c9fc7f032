package sharding

import (
	"strings"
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

func TestAnswerReportsOnlyASkewedSum(t *testing.T) {
	for file, want := range map[string]string{"sum-sees-90": "returned 90, but the keys add up to 100", "sum-at-a-moment": ""} {
		s := stagetest.File(t, &Protocol, "scenarios/"+file+".txt", -1)
		if got := engine.AnswerOf(&Protocol, &s.Snapshot).Title; !strings.HasSuffix(got, want) || want == "" && got != "" {
			t.Errorf("%s: got %q, want %q", file, got, want)
		}
	}
}
