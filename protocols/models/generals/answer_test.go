package generals

import (
	"maps"
	"slices"
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/stagetest"
)

func TestAnswersAfterSeveralFaults(t *testing.T) {
	stagetest.CheckOutcomes(t, &Protocol, []stagetest.Outcome{
		{Incidents: "pause n1 for=1ms + pause n1 for=1ms + crash n2", Verdict: engine.Broken,
			Says: "n1 attacked alone, because n2 crashed", Blames: "crash n2"},
	})
}

func TestRandomIncidents(t *testing.T) {
	stagetest.PlayRandom(t, &Protocol, 20, func(r *stagetest.Run) {
		attackers := map[engine.Time]int{}
		for _, m := range r.Past.Statuses() {
			if m.Name == "attacked" {
				attackers[m.At]++
			}
		}
		counts := slices.Collect(maps.Values(attackers))
		r.Expect("Lone attacks", stagetest.Count(counts, func(n int) bool { return n == 1 }))
		r.Expect("Joint attacks", stagetest.Count(counts, func(n int) bool { return n == 2 }))
		if len(r.Violations) > 0 && !slices.Contains(counts, 1) {
			r.Errorf("the invariant accuses a run without a lone attack")
		}
		r.CheckOwnCard()
	})
}
