package raftsmall

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/audit"
)

// lostWrites finds acknowledged proposals that are not in the most up-to-date log (§5.4.1), on a running server or on a disk. Nothing is
// retried or read here, so there are no duplicates or stale reads to count.
func lostWrites(g *engine.Global, ops []engine.Op) []engine.Harm {
	var best []Entry
	bestTerm := 0
	for i, n := range g.Nodes {
		var log []Entry
		if s, ok := n.(*server); ok {
			log = s.log
		} else if disk := g.Disk(i); disk != nil {
			log = engine.Records[Entry](disk, diskLog)
		}
		if len(log) == 0 {
			continue
		}
		if term := log[len(log)-1].Term; term > bestTerm || term == bestTerm && len(log) > len(best) {
			best, bestTerm = log, term
		}
	}
	copies := map[string]int{}
	for i := range best {
		copies[best[i].Value]++
	}
	return audit.LostMessages(ops, func(o *engine.Op) (string, bool) {
		p, ok := o.In.(Propose)
		return p.Value, ok
	}, func(value string) int { return copies[value] })
}
