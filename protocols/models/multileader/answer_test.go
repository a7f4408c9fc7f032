package multileader

import (
	"slices"
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/stagetest"
)

func TestAnswersAfterSeveralFaults(t *testing.T) {
	stagetest.CheckOutcomes(t, &Protocol, []stagetest.Outcome{
		{Incidents: "Write concurrently; Set a clock ahead; Write concurrently", Verdict: engine.Broken,
			Says: "blue replaced the acknowledged red"},
		{Incidents: "Set a clock ahead + crash c1", Verdict: engine.Broken,
			Says: "red replaced the acknowledged blue", Blames: "skew n1"},
		{Incidents: "Isolate a leader; pause n2 for=1s", Verdict: engine.Degraded,
			Says: "can't reach every leader", Blames: "cut n1 n2"},
	})
}

func TestRandomIncidents(t *testing.T) {
	stagetest.PlayRandom(t, &Protocol, 20, func(r *stagetest.Run) {
		r.Expect("Failed requests", stagetest.Count(stagetest.Ops[any](r), stagetest.Failed))
		converged := true
		first, _ := engine.Find[*leader](&r.Global, engine.ID('n', 1))
		for _, n := range engine.Each[*leader](&r.Global) {
			for _, o := range slices.Concat(first.objects, n.objects) {
				converged = converged && first.object(o.Key).text() == n.object(o.Key).text()
			}
		}
		if !converged && r.Counter("Unreplicated keys").Value == "0" {
			r.Errorf("the leaders' data differs")
		}
		r.CheckOwnCard()
	})
}
