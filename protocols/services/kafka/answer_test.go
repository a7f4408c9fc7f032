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
	stagetest.CheckEndings(t, &Protocol, "Acknowledged", count,
		stagetest.Ending{Incidents: "Isolate the leader", Verdict: engine.Broken, Says: "3 acknowledged records were lost. n2 acknowledged m8"},
		stagetest.Ending{Settings: "acks=all", Incidents: "Isolate the leader", Verdict: engine.Degraded, Says: "16 writes are waiting. c1 still waits for n2"},
		stagetest.Ending{Incidents: "Kill the leader", Verdict: engine.Good, Says: "n3 took over after 9.01 s"},
		stagetest.Ending{Incidents: "Kill the followers, then Kill the last leader", Verdict: engine.Degraded, Says: "is offline"},
		stagetest.Ending{Settings: "unclean=true", Incidents: "Kill the followers, then Kill the last leader", Verdict: engine.Broken, Says: "does not have it"},
	)
}
