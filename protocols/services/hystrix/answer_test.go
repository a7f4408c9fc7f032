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
	stagetest.CheckEndings(t, &Protocol, "Fallbacks served", count,
		stagetest.Ending{Incidents: "Hang the dependency", Verdict: engine.Degraded, Says: "opens after 5 s, and calls then get the fallback"},
		stagetest.Ending{Settings: "fallback=none", Incidents: "Hang the dependency", Verdict: engine.Degraded, Says: "92 calls got an error"},
		stagetest.Ending{Incidents: "Fail 30% of calls", Verdict: engine.Degraded, Says: "The circuit is closed"},
		stagetest.Ending{Incidents: "Hang the dependency, then Repair everything", Verdict: engine.Good, Says: "until a probe succeeded"},
	)
}
