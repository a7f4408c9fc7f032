package etcd

import (
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/stagetest"
)

func TestAnswers(t *testing.T) {
	rec := stagetest.CheckOutcomes(t, &Protocol, []stagetest.Outcome{
		{Incidents: "Kill an instance", Verdict: engine.Good, Title: "i1's key was removed 8.99 s after the crash"},
		{Incidents: "Break a watch", Verdict: engine.Good, Title: "c1 still listed i2 for 11.6 s"},
		{Incidents: "Kill a majority", Verdict: engine.Degraded, Title: "no quorum, so callers use their cached lists"},
	})
	stagetest.CheckCount(t, rec, "Failed calls", func(s *engine.Snapshot) int {
		return s.History.Totals(0).Failed
	})
}
