package raftsmall

import (
	"slices"

	"quorumlab/protocols/engine"
)

// roundChecks find the damage that a player can do without ending the run.
func roundChecks() []engine.RoundCheck {
	return []engine.RoundCheck{
		{Name: "election safety", Title: "At most one leader per term", New: oneLeaderEver},
		{Name: "log matching", Title: "Logs that share an entry are identical up to that entry",
			New: func() func(*engine.Global) error { return between(samePredecessors) }},
		{Name: "durability", Title: "A committed entry never changes, and every later leader has it", New: commitsStay},
	}
}

// oneLeaderEver also counts a leader that has since crashed or stepped down.
func oneLeaderEver() func(*engine.Global) error {
	leaders := map[int]engine.NodeID{}
	return func(g *engine.Global) error {
		for id, s := range engine.Each[*server](g) {
			if s.status != leader {
				continue
			}
			if first, led := leaders[s.Term]; led && first != id {
				return engine.Violated("%v and %v both led term %d", first, id, s.Term)
			}
			leaders[s.Term] = id
		}
		return nil
	}
}

// samePredecessors is log matching, also for an entry that a player stored at the wrong index. A round writes each value once.
func samePredecessors(a, b *server) error {
	for i, e := range a.log {
		if j := slices.Index(b.log, e); j >= 0 && a.sum(i) != b.sum(j) {
			return engine.Violated("%v and %v both stored %s, but their logs differed before it", a.ID, b.ID, e.label())
		}
	}
	return logMatching(a, b)
}

// commitsStay checks that no server drops an entry that it has committed.
func commitsStay() func(*engine.Global) error {
	committed := map[engine.NodeID][]Entry{}
	return func(g *engine.Global) error {
		for id, s := range engine.Each[*server](g) {
			for i, e := range committed[id] {
				if i >= s.last() || s.log[i] != e {
					return engine.Violated("%v committed %s, and later removed it from its log", id, e.label())
				}
			}
			if n := min(s.commit, s.last()); n > len(committed[id]) {
				committed[id] = slices.Clone(s.log[:n])
			}
		}
		return nil
	}
}
