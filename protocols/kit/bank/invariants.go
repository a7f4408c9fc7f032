package bank

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
)

// Money is the invariant that none is made or lost.
func Money() engine.Invariant {
	return engine.Invariant{Name: "money", Title: "Money is never created or destroyed", Check: money, Says: saysMoney}
}

// Atomicity is the invariant that a transaction ends alike everywhere.
func Atomicity() engine.Invariant {
	return engine.Invariant{Name: "atomicity", Title: "No transaction commits at one participant and aborts at another", Check: atomicity, Says: saysAtomicity,
		Counterpart: engine.Counterpart{Counter: "lost-writes"}}
}

// money: what is on all accounts is what was at first, once a transaction that one participant has committed is counted as
// committed at those that are still in doubt about it. It is judged while all participants are up; what a crash has torn
// shows when they are back.
func money(g *engine.Global) error {
	if g.Stepped >= 0 && !IsParticipant(g.IDs[g.Stepped]) {
		return nil
	}
	// Only the difference is reliable: a participant that loses its disk starts over with the default accounts, which shifts both sums.
	switch now, first, up := sums(g); {
	case up && now < first:
		return engine.Violated("the total balance is %d too low", first-now)
	case up && now > first:
		return engine.Violated("the total balance is %d too high", now-first)
	}
	return nil
}

// sums are what is on all accounts, now and at first; up is whether all participants are.
func sums(g *engine.Global) (now, first int64, up bool) {
	for i, id := range g.IDs {
		p, ok := g.Nodes[i].(Participant)
		if !ok {
			if IsParticipant(id) {
				return 0, 0, false
			}
			continue
		}
		k := p.Kept()
		now, first = now+k.Sum(), first+k.Founded
		for j := range k.Doubts {
			if d := &k.Doubts[j]; committedBy(g, d.ID) != 0 {
				now += d.change(id)
			}
		}
	}
	return now, first, true
}

// change is what the transaction does to all accounts of one participant.
func (d *Doubt) change(at engine.NodeID) (n int64) {
	for _, m := range d.Moves {
		if m.Account.Node == at {
			n += m.Amount
		}
	}
	return n
}

// A Settler is a node that knows how transactions have ended: a participant, and a coordinator that remembers all of them.
type Settler interface {
	engine.Node
	Settled() Outcomes
}

// Settled are the outcomes that the participant remembers.
func (k *Keeper) Settled() Outcomes { return k.Known }

// committedBy is a node that has committed a transaction, 0 for none.
func committedBy(g *engine.Global, id ID) engine.NodeID {
	return settledOtherwise(g, Outcome{ID: id})
}

// comparedMax is how many outcomes of a participant, the newest, are compared with those of others after each step. Where
// what is over is forgotten there are never so many; elsewhere they only ever grow.
const comparedMax = 64

// atomicity is AC1 of Bernstein et al.: all that have settled a transaction have settled it alike.
func atomicity(g *engine.Global) error {
	from, to := 0, len(g.Nodes)
	if g.Stepped >= 0 { // as engine.Changed, whose loops cost more than what there is to compare
		from, to = g.Stepped, g.Stepped+1
	}
	for i := from; i < to; i++ {
		n, ok := g.Nodes[i].(Settler)
		if !ok {
			continue
		}
		known := n.Settled()
		known = known[max(0, len(known)-comparedMax):]
		for j, other := range g.Nodes {
			s, ok := other.(Settler)
			if !ok || j == i {
				continue
			}
			if o := known.conflict(s.Settled()); o != nil {
				yes, no := g.IDs[i], g.IDs[j]
				if !o.Committed {
					yes, no = no, yes
				}
				return engine.Violated("%v committed %s, but %v aborted it", yes, o.Tx, no)
			}
		}
	}
	return nil
}

// conflict returns the first outcome that others has the opposite of, or nil. The two lists usually run in step, which saves searching.
func (os Outcomes) conflict(others Outcomes) *Outcome {
	j := 0
	for i := range os {
		had := j < len(others) && others[j].ID == os[i].ID
		if !had {
			j, had = others.Find(os[i].ID)
		}
		if had {
			if others[j].Committed != os[i].Committed {
				return &os[i]
			}
			j++
		}
	}
	return nil
}

// settledOtherwise is a node with another outcome of the same transaction, 0 for none.
func settledOtherwise(g *engine.Global, o Outcome) engine.NodeID {
	for i, n := range g.Nodes {
		if s, ok := n.(Settler); ok {
			known := s.Settled()
			if j, had := known.Find(o.ID); had && known[j].Committed != o.Committed {
				return g.IDs[i]
			}
		}
	}
	return 0
}

// What makes the invariants true now, for shown frames.

func saysMoney(g *engine.Global) string {
	now, _, up := sums(g)
	if !up {
		return "a participant is down"
	}
	for _, p := range engine.Each[Participant](g) {
		if p.Kept().MayMixUnits() {
			return "the totals are unchanged"
		}
	}
	return say.Sprintf("the balances total %d", now)
}

func saysAtomicity(g *engine.Global) string {
	for id, p := range engine.Each[Participant](g) {
		if k := p.Kept(); len(k.Doubts) > 0 {
			d := &k.Doubts[0]
			if by := committedBy(g, d.ID); by != 0 {
				return say.Sprintf("%s: %v has committed and %v is in doubt", d.Tx, by, id)
			}
			return say.Sprintf("%s: %v is in doubt and no node has committed", d.Tx, id)
		}
	}
	return "no participant is in doubt"
}
