package snapshot

import (
	"math"

	"quorumlab/protocols/engine"
)

// recorded returns each process's local snapshot, or nil until all are complete.
func recorded(g *engine.Global, snapshot int) map[engine.NodeID]*localSnapshot {
	locals := map[engine.NodeID]*localSnapshot{}
	for id, p := range engine.Each[*process](g) {
		own := p.local(snapshot)
		if own == nil || !own.complete() {
			return nil
		}
		locals[id] = own
	}
	if len(locals) < len(g.IDs) {
		return nil // a process is down
	}
	return locals
}

// eachRecorded checks the snapshots that the last step may have completed.
func eachRecorded(g *engine.Global, check func(snapshot int, locals map[engine.NodeID]*localSnapshot) error) error {
	for _, p := range engine.Changed[*process](g) {
		for i := range p.locals {
			if locals := recorded(g, p.locals[i].Snapshot); locals != nil {
				if err := check(p.locals[i].Snapshot, locals); err != nil {
					return err
				}
			}
		}
	}
	return nil
}

// sums returns the money that a snapshot records in balances and in flight.
func sums(locals map[engine.NodeID]*localSnapshot) (balances, inFlight int) {
	for _, p := range locals { // order: a sum
		balances += p.Money
		inFlight += p.inFlight()
	}
	return balances, inFlight
}

func totalKept(g *engine.Global) error {
	err := eachRecorded(g, func(snapshot int, locals map[engine.NodeID]*localSnapshot) error {
		balances, inFlight := sums(locals)
		if all := initialBalance * len(locals); balances+inFlight != all {
			return engine.Violated("snapshot %d adds up to %s, but the system holds %s", snapshot, dollars(balances+inFlight), dollars(all))
		}
		return nil
	})
	total, fewest, most := notedTotal(g)
	if all := initialBalance * len(g.IDs); err == nil && fewest > 0 && fewest == most && total != all {
		return engine.Unguaranteed{Because: "the note command, which sends no markers",
			Text: "the recorded balances add up to " + dollars(total) + ", but the system holds " + dollars(all)}
	}
	return err
}

// notedTotal returns the sum of the balances that the note command recorded last, and the fewest and most times that a process has
// run it. The balances form a snapshot once every process has run it equally often.
func notedTotal(g *engine.Global) (total, fewest, most int) {
	fewest = math.MaxInt
	for _, id := range g.IDs {
		p, up := engine.Find[*process](g, id)
		if !up {
			return 0, 0, 0
		}
		total, fewest, most = total+p.noted, min(fewest, p.notes), max(most, p.notes)
	}
	return total, fewest, most
}

func totalSays(g *engine.Global) string {
	locals := recorded(g, latest(g))
	if _, fewest, most := notedTotal(g); locals == nil && fewest < most {
		return "not checked until every process has recorded its balance equally often"
	} else if locals == nil {
		return ""
	}
	balances, inFlight := sums(locals)
	return dollars(balances) + " in balances, " + dollars(inFlight) + " in flight"
}

// consistentCut checks equations 1 to 4 in section 3.1 of the paper.
func consistentCut(g *engine.Global) error {
	return eachRecorded(g, func(snapshot int, locals map[engine.NodeID]*localSnapshot) error {
		for _, to := range g.IDs {
			for _, c := range locals[to].Channels {
				sent, received := locals[c.From].Sent[to], locals[to].Received[c.From]
				if received+c.Transfers != sent {
					return engine.Violated("the transfers from %v to %v do not add up in snapshot %d: %d sent, %d received and %d in flight",
						c.From, to, snapshot, sent, received, c.Transfers)
				}
			}
		}
		return nil
	})
}
