package atlas

import (
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/stagetest"
)

func TestAnswer(t *testing.T) {
	count := func(s *engine.Snapshot) (n int) {
		m, _ := engine.Find[*mirror](s.Running, engine.ID('a', 2))
		n = m.store.countSeries("")
		return n
	}
	stagetest.CheckOutcomes(t, &Protocol, []stagetest.Outcome{
		{Incidents: "Break an instance", Verdict: engine.Degraded, Says: "The alert fires 10 s after the fault. By then, 20 requests"},
		{Incidents: "Kill all instances", Verdict: engine.Degraded, Says: "no alert has fired"},
	}, func(r *stagetest.Run) { r.Expect("Time series", count(&r.Snapshot)) })
}
