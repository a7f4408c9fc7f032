package eureka

import (
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/discoverytest"
	"quorumlab/protocols/internal/stagetest"
)

func TestAnswers(t *testing.T) {
	rec := stagetest.CheckOutcomes(t, &Protocol, []stagetest.Outcome{
		{Incidents: "Kill two instances", Verdict: engine.Degraded, Title: "evicts nothing, not even i1"},
		{Settings: "self-preservation=false", Incidents: "Kill two instances", Verdict: engine.Good, Title: "4 min 11 s after the crash"},
		{Settings: "registry-fetch=5s", Incidents: "Cut off the caller", Verdict: engine.Degraded, Title: "c1 gets no updates"},
	})
	stagetest.CheckCount(t, rec, "Stale entries", func(s *engine.Snapshot) int {
		return len(s.Select(func(m engine.Member) bool { return m.Down }))
	})
}

func TestAnswersAfterSeveralFaults(t *testing.T) {
	stagetest.CheckOutcomes(t, &Protocol, []stagetest.Outcome{
		{Incidents: "isolate n1; pause i1 for=1s", Verdict: engine.Good, Says: "n1 misses renewals", Blames: "isolate n1"},
	})
}

func TestRandomIncidents(t *testing.T) {
	stagetest.PlayRandom(t, &Protocol, 4, func(r *stagetest.Run) {
		discoverytest.Check(r)
	})
}
