package bank

import (
	"math"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
)

// Audit counts lost transactions, and aborted ones that a participant has committed. Records hold absolute balances and reads wait for
// locks, so nothing can be duplicated or stale.
func Audit() engine.Audit {
	return engine.Audit{
		Lost:             func(g *engine.Global, ops []engine.Op) []engine.Harm { return reconcile(g, ops).lost },
		FailedButApplied: func(g *engine.Global, ops []engine.Op) []engine.Harm { return reconcile(g, ops).applied },
		Keep: func(n engine.Node) any {
			if p, ok := n.(Participant); ok {
				return p.Kept().self.wiped
			}
			return nil
		},
	}
}

// A reconciliation names the transactions that explain the participants' totals.
type reconciliation struct {
	lost, applied []engine.Harm
	reported      map[engine.OpID]bool
}

// reconcile counts every transaction that was acknowledged before one of its participants restarted without a disk. For the later ones
// it compares each participant's total with the acknowledged transactions, because participants forget outcomes. A pending or in-doubt
// transaction may have committed or aborted. A remaining gap is attributed to the newest transaction of exactly that size, or else to
// the newest committed ones that fit it. That part of the count is a lower bound, because losses can cancel out.
func reconcile(g *engine.Global, all []engine.Op) *reconciliation {
	r := &reconciliation{reported: map[engine.OpID]bool{}}
	var ops []engine.Op
	for slot, id := range g.IDs {
		if !IsParticipant(id) {
			continue
		}
		books, since := booksOf(g, id), booksBegan(g, slot)
		ops = ops[:0]
		for i := range all {
			if all[i].Return >= since {
				ops = append(ops, all[i])
			} else if _, touches := changeAt(id, &all[i]); touches && all[i].Acknowledged() {
				r.report(id, &all[i])
			}
		}
		gap := books.gap(id, ops)
		if gap == 0 || r.explainByOne(id, books, gap, ops) {
			continue
		}
		for i := len(ops) - 1; i >= 0; i-- {
			change, _ := changeAt(id, &ops[i])
			if ops[i].Acknowledged() && (0 < change && change <= gap || gap <= change && change < 0) {
				gap -= change
				r.report(id, &ops[i])
			}
		}
	}
	return r
}

// booksBegan returns when a participant last restarted without its disk, in the order of [engine.Op.Return]. It is 0 if it never did,
// and the greatest int64 while it has no disk.
func booksBegan(g *engine.Global, slot int) (began int64) {
	p, up := g.Nodes[slot].(Participant)
	if !up && (g.Disk(slot) == nil || g.Disk(slot).Empty()) {
		return math.MaxInt64
	}
	restarted := int64(0)
	for _, process := range g.Past {
		if process.ID == g.IDs[slot] {
			if process.Kept == true {
				began = restarted
			}
			restarted = process.Restarted
		}
	}
	if up && p.Kept().self.wiped {
		return restarted
	}
	return began
}

// explainByOne reports the transaction whose outcome at this participant, if it was the opposite of its client's, accounts for the gap.
func (r *reconciliation) explainByOne(id engine.NodeID, books *Books, gap int64, ops []engine.Op) bool {
	for i := len(ops) - 1; i >= 0; i-- {
		change, _ := changeAt(id, &ops[i])
		_, aborted := ops[i].Out.(Aborted)
		// A participant that has committed nothing, as after the loss of its disk, has not committed this.
		if ops[i].Acknowledged() && change == gap || aborted && change == -gap && books.hasCommitted() {
			r.report(id, &ops[i])
			return true
		}
	}
	return false
}

func (b *Books) hasCommitted() bool {
	return b.Sum() != b.Founded || b.Known.Has(true, func(string) bool { return true })
}

func (r *reconciliation) report(id engine.NodeID, o *engine.Op) {
	switch {
	case r.reported[o.ID]:
	case o.Acknowledged():
		r.lost = append(r.lost, engine.Harm{Op: o.ID, Text: say.Sprintf("%s was committed, but is missing from %v's accounts", engine.Print(o.In), id)})
	default:
		r.applied = append(r.applied, engine.Harm{Op: o.ID, Text: say.Sprintf("%s was aborted, but %v has committed it", engine.Print(o.In), id)})
	}
	r.reported[o.ID] = true
}

// gap returns the smallest amount by which the balances fall short of what the operations imply. It is negative if they are too high.
func (b *Books) gap(id engine.NodeID, ops []engine.Op) int64 {
	least := b.Founded - b.Sum()
	most := least
	for i := range b.Doubts {
		change := b.Doubts[i].change(id)
		least, most = least-max(change, 0), most-min(change, 0)
	}
	for i := range ops {
		if change, _ := changeAt(id, &ops[i]); ops[i].Out == nil {
			least, most = least+min(change, 0), most+max(change, 0)
		} else if ops[i].Acknowledged() {
			least, most = least+change, most+change
		}
	}
	return max(least, min(most, 0))
}

// changeAt returns an operation's net effect on a participant's total, and whether it touches any of the participant's accounts.
func changeAt(id engine.NodeID, o *engine.Op) (change int64, touches bool) {
	if b, ok := BeginOf(o.ID, o.In); ok {
		for _, m := range b.Changes() {
			if m.Account.Node == id {
				change, touches = change+m.Amount, true
			}
		}
	}
	return change, touches
}
