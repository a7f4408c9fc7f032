package commitstage

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/kit/bank"
)

// count fills the scoreboard, once the verdict is known.
func (r *run) count(a *engine.Answer) {
	doubters, voted, stuck := 0, engine.Moment{}, false
	for _, id := range r.participants {
		doubts := r.keeper(id).Doubts
		doubters += min(1, len(doubts))
		for _, d := range doubts {
			if m := r.doubtBegan(id, r.tx(d.ID)); !voted.Happened() || m.Happened() && m.Event < voted.Event {
				voted = m
			}
			stuck = stuck || r.isStuck(id, r.tx(d.ID))
		}
	}
	committed, requested, held := r.committed(), r.requested(), longest(r.waits(r.Past.Remembered("record")))
	a.Count("In doubt", "%", doubters).Noting("of % %", len(r.participants), either(len(r.participants) == 1, "participant", "participants")).
		When(stuck, engine.Degraded)
	if stuck || r.Since(voted) > held.length() {
		a.CountSince("Time in doubt", voted).Noting("and counting").When(stuck, engine.Degraded)
	} else {
		a.Count("Time in doubt", "%", held.length()).Noting("at most%", r.attribution(held))
	}
	a.Count("Locks held", "%", r.locks(nil)).When(stuck, engine.Degraded)
	transactions := engine.Sprint("% %", requested, either(requested == 1, "transaction", "transactions"))
	switch {
	case r.focus != nil && r.isSplit(r.focus):
		a.Count("Committed", "%", committed-1).Noting("of %; 1 split", transactions).When(true, engine.Broken)
	case a.Label == committedTwice:
		a.Count("Committed", "%", committed-1).Noting("of %; 1 twice", transactions).When(true, engine.Broken)
	case requested == 0:
		a.Count("Committed", "%", committed)
	default:
		a.Count("Committed", "%", committed).Noting("of %", transactions).When(a.Verdict == engine.Degraded && !stuck, engine.Degraded)
	}
	r.countMoney(a)
}

// attribution names the transaction of a wait that was out of the ordinary. The card may be about another one.
func (r *run) attribution(w wait) string {
	var id bank.ID
	if id.ParseLiteral(w.voted.Text) == nil {
		if t := r.tx(id); t != nil && (r.wasHeldUp(t) || r.learnedLate(t)) {
			return ", for " + t.name
		}
	}
	return ""
}

// locks returns the number of accounts that are locked by the doubts that match, even at crashed participants. A nil match accepts any.
func (r *run) locks(match func(engine.NodeID, *tx) bool) (n int) {
	for _, id := range r.participants {
		for _, d := range r.keeper(id).Doubts {
			if match == nil || match(id, r.tx(d.ID)) {
				n += locksAt(d.Moves, id)
			}
		}
	}
	return n
}

// locksAt returns the number of accounts that a transaction locks at some participants.
func locksAt(moves []bank.Move, ids ...engine.NodeID) (n int) {
	for _, m := range moves {
		if slices.Contains(ids, m.Account.Node) {
			n++
		}
	}
	return n
}

// committed returns the number of transactions that a participant has committed, or that the coordinator's disk says are committed. A
// crash may undo the coordinator's step.
func (r *run) committed() int {
	done := map[string]bool{}
	for _, m := range r.Past.Remembered("record") {
		if atParticipant(m) && m.N == int64(bank.Committing) {
			done[m.Text] = true
		}
	}
	for i := max(0, len(r.txs)-recent); i < len(r.txs); i++ {
		if t := &r.txs[i]; !done[t.id.String()] && r.has(bank.CoordinatorID(), t, bank.Committing) {
			done[t.id.String()] = true
		}
	}
	return len(done)
}

func (r *run) countMoney(a *engine.Answer) {
	total, drift, pending := r.totals(false)
	c := a.Count("Total balance", "%", r.amount(total)).When(drift != 0, engine.Broken)
	switch {
	case !r.money && r.hasAllAccounts(): // a sum of chairs and dollars means nothing
		c.Value = either(drift == 0, "unchanged", "changed")
	case drift != 0:
		c.Noting("% %", r.amount(max(drift, -drift)), either(drift < 0, "missing", "too much")+either(pending, " once applied", ""))
	case pending:
		c.Noting("once applied")
	case !r.hasAllAccounts():
		c.Value = "–"
	case r.Past.Actions().Last(engine.Is("add")).Happened():
		c.Noting("with the added accounts")
	case r.hidden() > 0:
		c.Noting("with % in other accounts", r.amount(r.hidden()))
	case len(a.Lost) == 0: // lost transfers may cancel out
		c.Noting("unchanged")
	}
}

// hidden returns the sum of the balances that the stage leaves out.
func (r *run) hidden() (sum int64) {
	for _, id := range r.participants {
		for _, h := range r.keeper(id).Accounts {
			if !slices.Contains(r.accounts(id), h.Name) {
				sum += h.Amount
			}
		}
		sum -= r.surplus(id)
	}
	return sum
}

// surplus returns how much more a participant started with after the loss of its disk than at first, in accounts that it never had.
func (r *run) surplus(id engine.NodeID) int64 {
	first := r.Past.Remembered("founded").First(at(id))
	if !first.Happened() || r.node(id) == nil {
		return 0
	}
	return r.keeper(id).Founded - first.N
}

// hasAllAccounts is false while a participant has not started, has lost its disk, or has been removed.
func (r *run) hasAllAccounts() bool {
	return !slices.ContainsFunc(r.IDs, func(id engine.NodeID) bool { return bank.IsParticipant(id) && r.node(id) == nil })
}

// totals returns the sum of all balances, even those that the stage leaves out, and by how much it has changed. As in the invariant,
// a transaction that some participant has committed also counts at those that are in doubt; pending says that there is one. A split
// transaction may still go either way there, so it counts only if ifCommitted is set.
func (r *run) totals(ifCommitted bool) (total, drift int64, pending bool) {
	for _, id := range r.participants {
		k := r.keeper(id)
		total, drift = total+k.Sum()-r.surplus(id), drift+k.Sum()-k.Founded
		for _, d := range k.Doubts {
			t := r.tx(d.ID)
			if len(only(r.having(t, bank.Committing), bank.IsParticipant)) == 0 || r.isSplit(t) && !ifCommitted {
				continue
			}
			for _, m := range d.Moves {
				if m.Account.Node == id {
					total, drift, pending = total+m.Amount, drift+m.Amount, true
				}
			}
		}
	}
	if !r.hasAllAccounts() {
		return total, 0, false
	}
	return total, drift, pending
}
