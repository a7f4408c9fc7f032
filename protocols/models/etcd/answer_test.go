package etcd

import (
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/discoverytest"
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

func TestAnswersAfterSeveralFaults(t *testing.T) {
	stagetest.CheckOutcomes(t, &Protocol, []stagetest.Outcome{
		{Settings: "server=5", Incidents: "Kill the leader + crash n1", Verdict: engine.Good,
			Says: "n2 became the leader after 1.57 s", Blames: "crash n3"},
		{Incidents: "Kill an instance; pause i2 for=100ms", Verdict: engine.Good,
			Says: "i1's key was removed"},
	})
}

func TestRandomIncidents(t *testing.T) {
	stagetest.PlayRandom(t, &Protocol, 6, func(r *stagetest.Run) {
		discoverytest.Check(r)
	})
}

func TestAFailoverBeginsAtTheFirstOfSeveralOutages(t *testing.T) {
	stagetest.CheckOutcomes(t, &Protocol, []stagetest.Outcome{
		{Settings: "election-timeout=1s", Incidents: "Power outage + Power outage", Verdict: engine.Good, Title: "became the leader"},
	}, discoverytest.Check)
}

func TestAnswersAboutDisks(t *testing.T) {
	stagetest.CheckOutcomes(t, &Protocol, []stagetest.Outcome{
		{Incidents: "Lose a disk", Verdict: engine.Good, Title: "became the leader"},
		{Incidents: "Power outage", Verdict: engine.Good, Title: "became the leader"},
		{Settings: "server=1", Incidents: "Lose a disk", Verdict: engine.Broken, Title: "lost with n1's disk", Blames: "lose n1"},
	})
}
