package stack

import (
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/stagetest"
)

func TestAnswer(t *testing.T) {
	count := func(s *engine.Snapshot) (n int) {
		for _, x := range engine.Each[*visitors](&s.Global) {
			n += x.confirmed.count()
		}
		return n
	}
	stagetest.CheckOutcomes(t, &Protocol, []stagetest.Outcome{
		{Incidents: "Kill the primary", Verdict: engine.Broken, Says: "2 confirmed orders were lost in the failover"},
		{Settings: "copies=sync", Incidents: "Kill the primary", Verdict: engine.Degraded, Says: "s2 waits for a replica"},
		{Incidents: "Kill an app server", Verdict: engine.Good, Says: "works without a1"},
	}, func(r *stagetest.Run) { r.Expect("Orders confirmed", count(&r.Snapshot)) })
}

func TestAnswersAfterSeveralFaults(t *testing.T) {
	stagetest.CheckOutcomes(t, &Protocol, []stagetest.Outcome{
		{Settings: "app=1", Incidents: "crash b1 + crash k1", Verdict: engine.Degraded, Says: "of requests fail", Blames: "crash b1"},
		{Incidents: "crash k1", Verdict: engine.Good, Says: "No request failed"},
		{Incidents: "crash c1", Verdict: engine.Good, Says: "Every client has stopped"},
		{Incidents: "crash c1 + crash b1", Verdict: engine.Degraded, Says: "the shop can't take new ones", Blames: "crash b1"},
		{Incidents: "cut q1 s1", Verdict: engine.Degraded, Says: "The queue can't reach the primary", Blames: "cut q1 s1"},
		{Incidents: "isolate s2", Verdict: engine.Broken, Says: "s1 still takes itself for the primary"},
		{Incidents: "crash s2", Verdict: engine.Good, Says: "The shop is serving"},
	})
}

func TestRandomIncidents(t *testing.T) {
	stagetest.PlayRandom(t, &Protocol, 6, func(r *stagetest.Run) {
		r.Expect("Orders confirmed", stagetest.Count(stagetest.Ops[Order](r), stagetest.Succeeded))
		r.Expect("Failed requests", stagetest.Count(stagetest.Ops[any](r), stagetest.Failed))
		r.CheckOwnCard()
	})
}
