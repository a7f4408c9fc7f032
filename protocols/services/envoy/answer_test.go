package envoy

import (
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/stagetest"
)

func TestAnswer(t *testing.T) {
	count := func(s *engine.Snapshot) (n int) {
		for _, x := range engine.Each[*visitors](&s.Global) {
			n += x.failed
		}
		return n
	}
	stagetest.CheckOutcomes(t, &Protocol, []stagetest.Outcome{
		{Incidents: "Break three hosts", Verdict: engine.Degraded, Says: "n17 returns 5xx, but stays in rotation"},
		{Settings: "max-ejection=50%", Incidents: "Break three hosts", Verdict: engine.Good, Says: "All 3 broken hosts are out of rotation"},
	}, func(r *stagetest.Run) { r.Expect("Failed requests", count(&r.Snapshot)) })
}
