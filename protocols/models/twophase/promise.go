package twophase

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/kit/bank"
)

// promise: nobody aborts by itself after its yes (Bernstein et al., 7.3: once it has voted yes a participant may not decide
// alone). As long as the coordinator has not aborted a transaction, and no participant has that had not voted yes, nobody who
// voted yes has.
func promise(g *engine.Global) error {
	for id, p := range engine.Changed[*participant](g) {
		if len(p.Log) == 0 {
			continue
		}
		r := p.Log[len(p.Log)-1] // earlier ones were judged when they were the last
		if r.Kind != bank.Aborting || !p.votedYes(r.ID) {
			continue
		}
		for cid, c := range engine.Each[*coordinator](g) {
			if _, open := c.find(r.ID); open && !abortedBefore(g, r.ID) {
				return engine.Violated("%v aborted %s unilaterally, although %v has not aborted it", id, r.Tx, cid)
			}
		}
	}
	return nil
}

// givingUp waives the promise, so that a run with that bug goes on to show what it does to the money.
func givingUp(p Params) string {
	if p.GivesUp {
		return "gives-up=true"
	}
	return ""
}

func (p *participant) votedYes(id bank.ID) bool {
	return slices.ContainsFunc(p.Log, func(r bank.Record) bool { return r.Kind == bank.Preparing && r.ID == id })
}

// abortedBefore tells whether a participant has aborted the transaction without having voted yes, as it may. One that is
// down may have, and so may one whose checkpoint has the abort: that does not say how it voted.
func abortedBefore(g *engine.Global, id bank.ID) bool {
	for i := range g.Nodes {
		p, up := g.Nodes[i].(*participant)
		if !up && bank.IsParticipant(g.IDs[i]) {
			return true
		}
		if !up || p.votedYes(id) {
			continue
		}
		if k, settled := p.Known.Find(id); settled && !p.Known[k].Committed {
			return true
		}
	}
	return false
}

func saysPromise(g *engine.Global) string {
	for id, p := range engine.Each[*participant](g) {
		if len(p.Doubts) > 0 {
			return say.Sprintf("%v voted yes on %s and is waiting for the decision", id, p.Doubts[0].Tx)
		}
	}
	return "no participant is in doubt"
}
