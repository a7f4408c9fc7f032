package swim

import (
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/stagetest"
)

func TestAnswers(t *testing.T) {
	rec := stagetest.CheckOutcomes(t, &Protocol, []stagetest.Outcome{
		{Incidents: "Pause a member", Verdict: engine.Degraded, Title: "n1 was alive, but n7 declared it dead"},
		{Settings: "suspicion-mult=8", Incidents: "Pause a member", Verdict: engine.Good, Title: "refuted it before"},
		{Idle: 37 * engine.Second, Incidents: "Pause a member", Verdict: engine.Degraded, Title: "n1 was alive, but"},
		{Incidents: "Kill a member", Verdict: engine.Good, Title: "n1 was dead 6.05 s after the crash"},
		{Incidents: "Isolate a member", Verdict: engine.Degraded, Title: "dead to 7 of 7"},
		{Incidents: "Isolate a member; Heal the network", Verdict: engine.Degraded, Title: "dead to 7 of 7"},
		{Incidents: "Kill a member; Restart members", Verdict: engine.Good, Title: "back in every"},
		{Incidents: "Cut one link", Verdict: engine.Good, Title: "through others"},
	})
	stagetest.CheckCount(t, rec, "False positives", func(s *engine.Snapshot) (n int) {
		for id, m := range engine.Each[*Member](s.Running) {
			n += m.find(id).Incarnation - 1 // each refuted one death
		}
		return n
	})
}
