package consul

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
)

// lostWrites finds acknowledged lock acquisitions that are not in the current leader's log. Without a leader, they are only
// unavailable. So is a missing registration, which anti-entropy restores.
func lostWrites(g *engine.Global, ops []engine.Op) (lost []engine.Harm) {
	leader := currentLeader(g)
	if leader == nil {
		return nil
	}
	logged := map[change]bool{}
	for _, e := range leader.raft.Committed() {
		if e.Value != "" {
			c := parseChange(e.Value)
			logged[change{Do: c.Do, Node: c.Node, Check: c.Check, Key: c.Key}] = true
		}
	}
	for i := range ops {
		o := &ops[i]
		if e, is := o.In.(Lock); is && o.Acknowledged() && !logged[change{Do: acquire, Node: o.Client, Key: e.Key}] {
			lost = append(lost, engine.Harm{Op: o.ID, Text: say.Sprintf("%v's acquisition of the lock named %s was acknowledged but has been lost", o.Client, engine.Quote(e.Key))})
		}
	}
	return lost
}

// currentLeader returns the leader that has applied all earlier terms and whose term a majority is still in, or nil.
func currentLeader(g *engine.Global) *server {
	for _, n := range engine.Each[*server](g) {
		if !n.ready {
			continue
		}
		inTerm := 0
		for _, m := range engine.Each[*server](g) {
			if m.raft.Term == n.raft.Term {
				inTerm++
			}
		}
		if 2*inTerm > len(n.Of('n')) {
			return n
		}
	}
	return nil
}
