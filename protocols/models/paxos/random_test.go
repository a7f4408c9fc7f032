package paxos

import (
	"slices"
	"strings"
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/stagetest"
)

// The agreement monitor keeps its own history of acceptances, with which the cards must agree.
func TestRandomIncidents(t *testing.T) {
	stagetest.PlayRandom(t, stagetest.WithMoreFaults(&Protocol), 60, stagetest.OnEndCard(func(r *stagetest.Run) {
		chosen := r.Recording.Head().Observers()[0].(*votes).chosen
		if chosen.Ballot == 0 {
			r.Expect("Chosen", "nothing")
		} else if r.Expect("Chosen", chosen.Value); !strings.HasPrefix(r.Title, "The value "+chosen.Value) {
			r.Errorf("%s is chosen", chosen.Value)
		}
		var cutOff []engine.NodeID // the proposers without a majority
		for id, n := range engine.Each[*server](r.Running) {
			if len(n.ops) > 0 && len(r.Reachable(id)) < majority(n.acceptors) {
				cutOff = append(cutOff, id)
			}
		}
		blocked := r.Label == "Blocked" || r.Label == "Can't learn"
		switch named := func(id engine.NodeID) bool { return strings.Contains(r.Title, id.String()) }; {
		case r.Verdict == engine.Broken, r.Verdict == engine.Good && len(cutOff) > 0, blocked && !slices.ContainsFunc(cutOff, named):
			r.Errorf("the proposers without a majority are %v", cutOff)
		}
	}))
}
