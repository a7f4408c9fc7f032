package snapshot

import "quorumlab/protocols/engine"

type whichForm struct {
	Process engine.NodeID `arg:"true" optional:"true"`
}

func goals() []engine.Goal {
	return []engine.Goal{
		engine.When("taken", "whether every process has finished recording the latest snapshot", func(g *engine.Global, _ struct{}) bool {
			return recorded(g, latest(g)) != nil
		}).Said("the latest snapshot is complete / the latest snapshot is not complete").Labeled("the snapshot is complete"),
		engine.Measure("recorded", "how many processes have finished recording the latest snapshot; 0 or 1 for a given process", func(g *engine.Global, f whichForm) (count int64) {
			last := latest(g)
			for id, p := range engine.Each[*process](g) {
				if own := p.local(last); own != nil && own.complete() && (f.Process == 0 || f.Process == id) {
					count++
				}
			}
			return count
		}).Said("local snapshots completed[ by {process}]").Labeled("completed local snapshots"),
		engine.Measure("states", "the sum of the balances in the latest snapshot", func(g *engine.Global, _ struct{}) int64 {
			balances, _ := sums(started(g))
			return int64(balances)
		}).Said("dollars in recorded balances").Labeled("recorded balances"),
		engine.Measure("channels", "how much money the latest snapshot records as in flight", func(g *engine.Global, _ struct{}) int64 {
			_, inFlight := sums(started(g))
			return int64(inFlight)
		}).Said("dollars recorded in flight").Labeled("money recorded in flight"),
		engine.Measure("total", "the total of the latest snapshot: balances plus money in flight", func(g *engine.Global, _ struct{}) int64 {
			balances, inFlight := sums(started(g))
			return int64(balances + inFlight)
		}).Said("dollars in the latest snapshot").Labeled("snapshot total"),
		engine.Measure("noted", "the sum of the balances recorded by the note command, which uses no markers", func(g *engine.Global, _ struct{}) (sum int64) {
			for _, p := range engine.Each[*process](g) {
				sum += int64(max(0, p.noted))
			}
			return sum
		}).Said("dollars recorded without markers").Labeled("total recorded without markers"),
	}
}

// latest returns the number of the latest snapshot, or 0 if there is none.
func latest(g *engine.Global) (last int) {
	for _, p := range engine.Each[*process](g) {
		last = max(last, p.last)
	}
	return last
}

// started returns the local snapshots of the latest snapshot, complete or not.
func started(g *engine.Global) map[engine.NodeID]*localSnapshot {
	locals, last := map[engine.NodeID]*localSnapshot{}, latest(g)
	for id, p := range engine.Each[*process](g) {
		if own := p.local(last); own != nil {
			locals[id] = own
		}
	}
	return locals
}
