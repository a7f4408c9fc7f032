package multipaxos

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/audit"
)

// dataAudit has no duplicates or stale reads to count, because nothing is retried or read here.
func dataAudit() engine.Audit {
	return engine.Audit{
		Lost: func(g *engine.Global, ops []engine.Op) []engine.Harm {
			return audit.LostMessages(ops, proposedValue, recoverable(g))
		},
		FailedButApplied: func(g *engine.Global, ops []engine.Op) []engine.Harm {
			return audit.FailedEffects(ops, proposedValue, chosen(g))
		},
	}
}

func proposedValue(o *engine.Op) (string, bool) {
	p, ok := o.In.(Propose)
	return p.Value, ok
}

// chosen counts the slots in which some running server has learned a value.
func chosen(g *engine.Global) func(value string) int {
	slots, learned := map[string]int{}, map[int]bool{}
	for _, s := range engine.Each[*server](g) {
		for i, x := range s.log {
			if x.chosen && !learned[i] {
				learned[i] = true
				slots[x.value]++
			}
		}
	}
	return func(value string) int { return slots[value] }
}

// recoverable counts the slots in which a new leader would recover a value with every server's promise, taking the highest-ballot
// value in each.
func recoverable(g *engine.Global) func(value string) int {
	var merged server
	merge := func(number int, x slot) {
		if best := merged.at(number); x.ballot > best.ballot || x.ballot == best.ballot && x.chosen {
			*best = x
		}
	}
	for i, n := range g.Nodes {
		if s, ok := n.(*server); ok {
			for j, x := range s.log {
				merge(j+1, x)
			}
		} else if disk := g.Disk(i); disk != nil {
			for _, v := range engine.Records[Vote](disk, diskVotes) {
				merge(v.Slot, slot{ballot: v.Ballot, value: v.Value})
			}
		}
	}
	copies := map[string]int{}
	for i := range merged.log {
		copies[merged.log[i].value]++
	}
	return func(value string) int { return copies[value] }
}
