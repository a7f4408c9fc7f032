package raftsmall

import (
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
)

// invariants are the safety properties of Figure 3 that can be seen at one moment, each between two servers. What takes a
// memory of what was, monitors judge.
func invariants() []engine.Invariant {
	return []engine.Invariant{
		{Name: "election safety", Title: "At most one leader per term", Check: between(electionSafety), Says: saysLeaders},
		{Name: "log matching", Title: "Logs that share an entry's index and term are identical up to that entry",
			Check: between(logMatching), Says: saysLogs},
		{Name: "leader completeness", Title: "A leader's log contains every entry committed in earlier terms",
			Check: between(leaderCompleteness), Says: saysCommitted},
		{Name: "state machine safety", Title: "No two servers apply different entries at the same index",
			Check: between(stateMachineSafety), Says: saysApplied},
	}
}

// between checks each server that may have changed against every other, both ways round. That is done at every event: with
// the iterators of engine it would take half of the time of a run in a browser, where they are not inlined.
func between(check func(a, b *server) error) func(g *engine.Global) error {
	return func(g *engine.Global) error {
		changed := g.Nodes
		if g.Stepped >= 0 {
			changed = changed[g.Stepped : g.Stepped+1]
		}
		for _, n := range changed {
			a, ok := n.(*server)
			if !ok {
				continue
			}
			for _, n := range g.Nodes {
				b, ok := n.(*server)
				if !ok || a == b {
					continue
				}
				if err := check(a, b); err != nil {
					return err
				}
				if err := check(b, a); err != nil {
					return err
				}
			}
		}
		return nil
	}
}

// sum is a hash of the log up to an index.
func (s *server) sum(index int) uint64 {
	if index == 0 {
		return 0
	}
	return s.sums[index-1]
}

// hash extends the hash of the log before the entry.
func (e *Entry) hash(h uint64) uint64 {
	h = engine.Mix(h + uint64(e.Term)<<32 + uint64(len(e.Value)) + 1)
	h = engine.Mix(h ^ (uint64(e.Config.Old)<<32 | uint64(e.Config.New)))
	for i := range len(e.Value) {
		h = engine.Mix(h ^ uint64(e.Value[i]))
	}
	return h
}

func electionSafety(a, b *server) error {
	if a.status == leader && b.status == leader && a.Term == b.Term {
		return engine.Violated("%v and %v are both leaders of term %d", min(a.ID, b.ID), max(a.ID, b.ID), a.Term)
	}
	return nil
}

// logMatching compares two logs up to the last index at which the terms are the same.
func logMatching(a, b *server) error {
	k := min(a.last(), b.last())
	for k > 0 && a.term(k) != b.term(k) {
		k--
	}
	if a.sum(k) != b.sum(k) {
		return engine.Violated("%v and %v both have entry %d with term %d, but their logs differ at or before that index", a.ID, b.ID, k, a.term(k))
	}
	return nil
}

// leaderCompleteness: what a server knows to be committed was committed in its term or before. A leader of that term or a
// later one has it.
func leaderCompleteness(a, b *server) error {
	if a.status != leader || a.Term < b.Term {
		return nil
	}
	if c := b.commit; c > a.last() || a.sum(c) != b.sum(c) {
		return engine.Violated("%v is leader of term %d, but its log does not match the entries up to %d that %v has committed", a.ID, a.Term, c, b.ID)
	}
	return nil
}

func stateMachineSafety(a, b *server) error {
	if k := min(a.commit, b.commit); a.sum(k) != b.sum(k) {
		return engine.Violated("%v and %v applied different entries at or before index %d", a.ID, b.ID, k)
	}
	return nil
}

// What makes the invariants true now, for shown frames.

func saysLeaders(g *engine.Global) string {
	var parts []string
	for id, s := range engine.Each[*server](g) {
		if s.status == leader {
			parts = append(parts, say.Sprintf("term %d: %v", s.Term, id))
		}
	}
	if parts == nil {
		return "no leader"
	}
	return strings.Join(parts, ", ")
}

func saysLogs(g *engine.Global) string {
	var parts []string
	for id, s := range engine.Each[*server](g) {
		parts = append(parts, say.Sprintf("%v: %d", id, s.last()))
	}
	if parts == nil {
		return ""
	}
	return "last index " + strings.Join(parts, ", ")
}

func saysCommitted(g *engine.Global) string {
	most := 0
	for _, s := range engine.Each[*server](g) {
		most = max(most, s.commit)
	}
	for id, s := range engine.Each[*server](g) {
		if s.status == leader {
			return say.Sprintf("commit index %d, leader %v's last index %d", most, id, s.last())
		}
	}
	return say.Sprintf("commit index %d, no leader", most)
}

func saysApplied(g *engine.Global) string {
	least, most, some := 0, 0, false
	for _, s := range engine.Each[*server](g) {
		if !some {
			least, most, some = s.commit, s.commit, true
		}
		least, most = min(least, s.commit), max(most, s.commit)
	}
	if least == most {
		return say.Sprintf("applied index %d", most)
	}
	return say.Sprintf("applied indexes from %d to %d", least, most)
}
