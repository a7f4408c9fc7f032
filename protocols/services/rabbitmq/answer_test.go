package rabbitmq

import (
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/stagetest"
)

func TestAnswer(t *testing.T) {
	count := func(s *engine.Snapshot) (n int) {
		for _, x := range engine.Each[*publisher](&s.Global) {
			n += len(x.confirmed)
		}
		return n
	}
	stagetest.CheckOutcomes(t, &Protocol, []stagetest.Outcome{
		{Incidents: "Reboot the broker", Verdict: engine.Broken, Says: "5 confirmed messages were lost when n1 crashed"},
		{Settings: "persistent=true", Incidents: "Reboot the broker", Verdict: engine.Good, Says: "Every confirmed message"},
		{Settings: "persistent=true", Incidents: "Publish a burst", Verdict: engine.Broken, Says: "lost when the queue overflowed"},
		{Settings: "ack=auto", Incidents: "Kill a consumer", Verdict: engine.Broken, Says: "acked before it was processed"},
		{Incidents: "Send poison", Verdict: engine.Degraded, Says: "bad has failed 4 times"},
	}, func(r *stagetest.Run) { r.Expect("Confirmed", count(&r.Snapshot)) })
}
