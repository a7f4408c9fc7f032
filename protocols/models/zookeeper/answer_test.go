package zookeeper

import (
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/discoverytest"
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

func TestAnswersAfterSeveralFaults(t *testing.T) {
	stagetest.CheckOutcomes(t, &Protocol, []stagetest.Outcome{
		{Incidents: "pause i3 for=3s + crash c2; pause i1 for=100ms", Verdict: engine.Good,
			Says: "every instance stayed listed. c2 is stopped", Blames: "pause i3"},
	})
}

func TestRandomIncidents(t *testing.T) {
	stagetest.PlayRandom(t, &Protocol, 6, func(r *stagetest.Run) {
		discoverytest.Check(r)
	})
}

func TestAnswersAboutDisks(t *testing.T) {
	stagetest.CheckOutcomes(t, &Protocol, []stagetest.Outcome{
		{Incidents: "Lose a disk", Verdict: engine.Good, Title: "became the leader"},
		{Incidents: "Power outage", Verdict: engine.Good, Title: "became the leader"},
		{Settings: "server=1", Incidents: "Lose a disk", Verdict: engine.Broken, Title: "lost with n1's disk", Blames: "lose n1"},
	})
}
