package rpc

import (
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/stagetest"
)

func TestAnswer(t *testing.T) {
	count := func(s *engine.Snapshot) (n int) {
		eachCaller(&s.Global, 0, func(c *caller) { n += c.late })
		return n
	}
	stagetest.CheckOutcomes(t, &Protocol, []stagetest.Outcome{
		{Incidents: "Pause the backend", Verdict: engine.Degraded, Says: "The fault ended 9 s ago, but retries keep n1 overloaded"},
		{Settings: "max-tokens=10", Incidents: "Pause the backend", Verdict: engine.Good, Says: "Calls succeed again"},
	}, func(r *stagetest.Run) { r.Expect("Late responses", count(&r.Snapshot)) })
}
