package hystrix

import (
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/stagetest"
)

func TestAnswer(t *testing.T) {
	count := func(s *engine.Snapshot) (n int) {
		for _, x := range engine.Each[*caller](&s.Global) {
			n += x.events[FallbackSuccess]
		}
		return n
	}
	stagetest.CheckOutcomes(t, &Protocol, []stagetest.Outcome{
		{Incidents: "Hang the dependency", Verdict: engine.Degraded, Says: "opens after 5 s, and calls then get the fallback"},
		{Settings: "fallback=none", Incidents: "Hang the dependency", Verdict: engine.Degraded, Says: "92 calls got an error"},
		{Incidents: "Fail 30% of calls", Verdict: engine.Degraded, Says: "The circuit is closed"},
		{Incidents: "Hang the dependency; Repair everything", Verdict: engine.Good, Says: "until a probe succeeded"},
	}, func(r *stagetest.Run) { r.Expect("Fallbacks served", count(&r.Snapshot)) })
}
