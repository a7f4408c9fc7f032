package commitstage

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/kit/bank"
)

// Outcome says how the transactions of a short run ended at the participants, and what the balances total.
func (p Protocol) Outcome(s *engine.Snapshot) string {
	r := p.read(s)
	total, drift, pending := r.totals(true)
	text := ""
	for i := range r.txs {
		if t := &r.txs[i]; drift == 0 || t == r.focus {
			text += either(text == "", "", ", and ") + r.ending(t)
		}
	}
	switch {
	case drift == 0:
		return engine.Sprint("%. The balances % total %.", text, either(pending, "will still", "still"), r.amount(total))
	case pending:
		return engine.Sprint("%. If % commits too, the balances will total %, not %.",
			text, either(len(r.doubters(r.focus)) == 1, who(r.doubters(r.focus)), "everyone in doubt"), r.amount(total), r.amount(total-drift))
	}
	return engine.Sprint("%. The balances now total %, not %.", text, r.amount(total), r.amount(total-drift))
}

// ending says what the participants did with a transaction.
func (r *run) ending(t *tx) string {
	committed, aborted := only(r.having(t, bank.Committing), bank.IsParticipant), only(r.having(t, bank.Aborting), bank.IsParticipant)
	unaware := only(t.participants(), func(id engine.NodeID) bool { return len(r.records(id, t)) == 0 })
	switch doubters := r.doubters(t); {
	case len(committed) > 0 && len(aborted) > 0:
		return engine.Sprint("% committed %, but % aborted it", who(committed), t.name, who(aborted))
	case len(committed) > 0 && len(unaware) > 0:
		return engine.Sprint("% committed %, but % had not prepared it", who(committed), t.name, who(unaware))
	case len(doubters) > 0:
		return engine.Sprint("% still in doubt about %", subject(doubters, "is", "are"), t.name)
	case slices.Equal(committed, t.participants()):
		return t.name + " committed at every participant" + either(r.abortSent(t).Happened(), ", although n1 sent Abort", "")
	}
	return t.name + " aborted at every participant" + either(r.has(bank.CoordinatorID(), t, bank.Committing), ", although n1 had logged a commit", "")
}
