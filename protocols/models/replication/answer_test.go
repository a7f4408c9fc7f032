package replication

import (
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/stagetest"
)

func TestAnswersAfterSeveralFaults(t *testing.T) {
	stagetest.CheckOutcomes(t, &Protocol, []stagetest.Outcome{
		{Incidents: "crash n1 + pause n3 for=1ms", Verdict: engine.Good,
			Says: "took over after 3.02 s", Blames: "crash n1"},
		{Incidents: "Isolate the leader + pause n2 for=3s", Verdict: engine.Broken,
			Says: "The failover to n3 lost", Blames: "cut n1"},
		{Settings: "mode=sync", Incidents: "pause n2; isolate n3 + heal", Verdict: engine.Degraded,
			Says: "can't complete", Blames: "pause n2"},
		{Settings: "mode=sync", Incidents: "isolate n2; crash c1", Verdict: engine.Degraded, Says: "none has succeeded since", Blames: "isolate n2"},
		{Incidents: "Isolate the leader + crash n1", Verdict: engine.Broken, Says: "The failover to n2 lost 1", Blames: "cut n1 n2"},
		{Incidents: "crash n2; pause m1", Verdict: engine.Good, Says: "keeps serving requests without n2", Blames: "crash n2"},
	})
}

func TestRandomIncidents(t *testing.T) {
	stagetest.PlayRandom(t, &Protocol, 12, func(r *stagetest.Run) {
		r.Expect("Failed requests", stagetest.Count(stagetest.Ops[any](r), stagetest.Failed))
		r.ExpectSlowest("Longest wait", stagetest.Ops[any](r))
		leaders := 0
		for _, m := range r.Members {
			last := r.Past.Statuses().Last(func(x engine.Moment) bool { return x.Node == m.ID })
			if last.Name == "leader" && !m.Down && !m.Paused {
				leaders++
			}
		}
		r.Expect("Leaders", leaders)
		r.CheckOwnCard()
	})
}

func TestOnlyAnAsynchronousFailoverLosesTheLatestWrite(t *testing.T) {
	stagetest.CheckOutcomes(t, &Protocol, []stagetest.Outcome{
		{Incidents: "Kill the leader", Verdict: engine.Broken, Says: "The failover to n2 lost 1 acknowledged write"},
		{Incidents: "Lose a disk", Verdict: engine.Broken, Says: "lost 1 acknowledged write"},
		{Incidents: "crash c1; Kill the leader", Verdict: engine.Degraded, Says: "c1 is down"},
		{Incidents: "Power outage", Verdict: engine.Good},
		{Settings: "mode=semi-sync", Incidents: "Kill the leader", Verdict: engine.Good, Says: "took over"},
		{Settings: "mode=semi-sync", Incidents: "Lose a disk", Verdict: engine.Good, Says: "took over"},
	})
}
