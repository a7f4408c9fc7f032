package kafka

import (
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/stagetest"
)

func TestAnswer(t *testing.T) {
	count := func(s *engine.Snapshot) (n int) {
		for _, x := range engine.Each[*producer](&s.Global) {
			n += len(x.acked)
		}
		return n
	}
	stagetest.CheckOutcomes(t, &Protocol, []stagetest.Outcome{
		{Incidents: "Isolate the leader", Verdict: engine.Broken, Says: "3 acknowledged records were lost. n2 acknowledged m8"},
		{Settings: "acks=all", Incidents: "Isolate the leader", Verdict: engine.Degraded, Says: "16 writes are waiting. c1 still waits for n2"},
		{Incidents: "Kill the leader", Verdict: engine.Good, Says: "n3 took over after 9.01 s"},
		{Incidents: "Kill the followers; Kill the last leader", Verdict: engine.Degraded, Says: "is offline"},
		{Settings: "unclean=true", Incidents: "Kill the followers; Kill the last leader", Verdict: engine.Broken, Says: "does not have it"},
	}, func(r *stagetest.Run) { r.Expect("Acknowledged", count(&r.Snapshot)) })
}
