package board

import (
	"slices"
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/stagetest"
)

func TestAnswersAfterSeveralFaults(t *testing.T) {
	stagetest.CheckOutcomes(t, &Protocol, []stagetest.Outcome{
		{Incidents: "isolate c1", Verdict: engine.Degraded, Says: "c1 can't post", Blames: "isolate c1"},
	})
}

func TestRandomIncidents(t *testing.T) {
	stagetest.PlayRandom(t, &Protocol, 12, func(r *stagetest.Run) {
		r.ExpectSlowest("Longest wait", stagetest.Ops[any](r))
		posts, inverted := allPosts(&r.Global), 0
		for i := range posts {
			if slices.ContainsFunc(posts[i+1:], func(later Entry) bool { return posts[i].follows(&later) }) {
				inverted++
			}
		}
		r.Expect("Out of causal order", inverted)
		r.CheckOwnCard()
	})
}
