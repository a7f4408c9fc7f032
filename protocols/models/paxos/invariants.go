package paxos

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/order"
	"quorumlab/protocols/engine/say"
)

func invariants() []engine.Invariant {
	return []engine.Invariant{
		{Name: "one value per ballot", Title: "Only one value is accepted per ballot", Check: between(oneValuePerBallot)},
		{Name: "learners agree", Title: "No two servers learn different values", Check: between(learnersAgree), Says: saysLearned},
	}
}

// between checks each server that may have changed against every other.
func between(check func(a, b *server) error) func(g *engine.Global) error {
	return func(g *engine.Global) error {
		for _, a := range engine.Changed[*server](g) {
			for _, b := range engine.Each[*server](g) {
				if err := check(a, b); err != nil {
					return err
				}
			}
		}
		return nil
	}
}

func oneValuePerBallot(a, b *server) error {
	if a.Voted == b.Voted && a.Value != b.Value {
		return engine.Violated("in ballot %d, %v accepted %s but %v accepted %s", a.Voted, a.ID, a.Value, b.ID, b.Value)
	}
	return nil
}

func learnersAgree(a, b *server) error {
	if a.chosen != "" && b.chosen != "" && a.chosen != b.chosen {
		return engine.Violated("%v learned %s, but %v learned %s", a.ID, a.chosen, b.ID, b.chosen)
	}
	return nil
}

func saysLearned(g *engine.Global) string {
	for id, s := range engine.Each[*server](g) {
		if s.chosen != "" {
			return say.Sprintf("%v has learned %s", id, s.chosen)
		}
	}
	return "no server has learned a value"
}

func monitors() []engine.Monitor {
	return []engine.Monitor{{Name: "agreement", Title: "At most one value is chosen", New: func() engine.Observer { return &votes{} }}}
}

// A poll records every acceptor that ever accepted a ballot's value.
type poll struct {
	Ballot int
	Value  string
	From   set
}

// votes is the agreement monitor. It records every accepted proposal, so it sees a value chosen before any server learns it, and
// regardless of what acceptors do later. It always requires a true majority, even with half-quorum.
type votes struct {
	polls  []poll // sorted by ballot
	chosen poll   // the first poll to reach a majority; Ballot is 0 if none has
}

// Observe checks one accepted proposal.
func (v *votes) Observe(at engine.NodeID, fact any) error {
	f, ok := fact.(Voted)
	if !ok {
		return nil
	}
	i, had := slices.BinarySearchFunc(v.polls, f.Ballot, func(p poll, ballot int) int { return p.Ballot - ballot })
	if !had {
		v.polls = order.Insert(v.polls, i, poll{Ballot: f.Ballot, Value: f.Value})
	}
	p := &v.polls[i]
	p.From = p.From.with(at)
	switch {
	case p.From.size() < majority(f.Of):
	case v.chosen.Ballot == 0:
		v.chosen = *p
	case v.chosen.Value != p.Value:
		return engine.Violated("two values were chosen: %s in ballot %d and %s in ballot %d", v.chosen.Value, v.chosen.Ballot, p.Value, p.Ballot)
	}
	return nil
}
