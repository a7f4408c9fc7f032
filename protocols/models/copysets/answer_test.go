package copysets

import (
	"slices"
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/stagetest"
)

func TestAnswersAfterSeveralFaults(t *testing.T) {
	stagetest.CheckOutcomes(t, &Protocol, []stagetest.Outcome{
		{Incidents: "crash n2; Destroy 3 machines; isolate m1", Verdict: engine.Broken,
			Says: "Losing n1, n4 and n7 destroyed", Blames: "lose n"},
		{Incidents: "pause n2", Verdict: engine.Good, Says: "survives the failure of n2", Blames: "pause n2"},
	})
}

func TestRandomIncidents(t *testing.T) {
	stagetest.PlayRandom(t, &Protocol, 12, func(r *stagetest.Run) {
		replicas := make([]int, r.Params.(Params).Chunks+1)
		for id, m := range engine.Each[*machine](r.Running) {
			last := r.Past.Actions().Last(func(x engine.Moment) bool { return x.Name == "heal" || x.Name == "isolate" && x.Node == id })
			if last.Name == "isolate" {
				continue
			}
			for _, chunk := range m.chunks {
				replicas[chunk]++
			}
		}
		r.Expect("Fewest replicas", slices.Min(replicas[1:]))
		if !r.Member(engine.ID('m', 1)).Down { // the sandbox's only operations are the master's simulated outages
			r.CheckOwnCard()
		}
	})
}
