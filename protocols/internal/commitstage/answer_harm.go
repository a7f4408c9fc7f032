package commitstage

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/kit/bank"
)

const committedTwice = "Committed twice"

// explainHarm reports whether data is lost or wrong. It leaves rare kinds of harm to the page's general words.
func (r *run) explainHarm(a *engine.Answer) bool {
	_, drift, _ := r.totals(false)
	wiped := only(r.participants, func(id engine.NodeID) bool { return r.lastAction("lose", id).Happened() })
	switch first, again := r.repeated(); {
	case r.isSplit(r.focus):
		r.explainSplit(a, r.focus, drift)
	case again != nil:
		a.Conclude(engine.Broken, committedTwice, "% committed twice, so its money moved twice", again.name)
		a.Explain("The coordinator recognizes a client's retry by a record on its disk.")
		a.Because(r.written(first).First(isOutcome), "", "% commits, but its client gets no response", first.name)
		a.Because(again.begun, "", "% has no record of %, so it takes the client's retry for a new transaction", again.begun.Node, again.name)
		a.Because(r.written(again).First(isOutcome), "", "% commits a second time", again.name)
	case drift == 0 && len(a.Lost)+len(a.Violations) == 0:
		return false
	case len(wiped) > 0:
		r.explainLostDisk(a, wiped, drift)
	case drift != 0:
		r.concludeDrift(a, drift)
		a.Explain("Some participant's accounts do not reflect the transactions that committed.")
		if t := r.newest(r.isGuessed); t != nil {
			r.becauseDecided(a, t, r.guess(t))
		}
		a.Because(r.Past.Present(), "", "The balances no longer add up")
	case len(a.Lost) > 0:
		r.explainLostDecision(a)
	case a.Violations.First(engine.Is("promise")).Happened():
		r.explainBrokenPromise(a)
	}
	return true
}

// repeated returns two committed transactions for one transfer: the last before the coordinator lost its disk, and the next.
func (r *run) repeated() (first, again *tx) {
	for _, loss := range r.Past.Actions() {
		if loss.Name != "lose" || loss.Node != bank.CoordinatorID() {
			continue
		}
		i := slices.IndexFunc(r.txs, func(t tx) bool { return t.begun.Event > loss.Event })
		if i < 1 {
			continue
		}
		first, again = &r.txs[i-1], &r.txs[i]
		retry := r.Past.Handled(bank.TransferRequest{}).From(again.begun).First(nil)
		isRetry := first.name == again.name && retry.Event == again.begun.Event
		if isRetry && r.outcome(first) == "committed" && r.outcome(again) == "committed" {
			return first, again
		}
	}
	return nil, nil
}

func (r *run) concludeDrift(a *engine.Answer, drift int64) {
	a.Conclude(engine.Broken, either(drift < 0, "Money lost", "Money created"), "The balances total % % than at the start",
		r.amount(max(drift, -drift)), either(drift < 0, "less", "more"))
}

// explainLostDisk is for participants that have lost their accounts.
func (r *run) explainLostDisk(a *engine.Answer, wiped []engine.NodeID, drift int64) {
	id := wiped[0]
	if drift != 0 {
		r.concludeDrift(a, drift)
		a.Label = "Wrong balances" // whether money is lost or created depends only on the moment
	} else {
		a.Conclude(engine.Broken, "Data lost", "% no record of transfers that had committed", subject(wiped, "has", "have"))
	}
	a.Explain("% lost %. Atomic commit makes the participants agree, but it does not replicate their accounts.",
		who(wiped), either(len(wiped) == 1, "its disk", "their disks"))
	lost := r.lastAction("lose", id)
	commit := func(t *tx) engine.Moment { return r.written(t).Before(lost).Last(wrote(bank.Committing, id)) }
	if t := r.newest(func(t *tx) bool { return commit(t).Happened() }); t != nil {
		a.Because(commit(t), "", "% commits %, and has the only copy of its new balance", id, t.name)
	}
	a.Because(r.Past.Present(), engine.At(id), "% %", id,
		either(r.node(id) == nil, "has no accounts left", "has started over from its initial balances"))
}

// explainLostDecision is for a transaction whose commit only the coordinator knew of, and has forgotten.
func (r *run) explainLostDecision(a *engine.Answer) {
	t := r.newest(func(t *tx) bool { return r.forgottenCommit(t).Happened() && r.outcome(t) == "aborted" })
	if t == nil {
		return
	}
	n1 := bank.CoordinatorID()
	a.Conclude(engine.Broken, "Decision lost", "% committed %, but lost that decision, and it aborted", n1, t.name)
	a.Explain("The transfer was acknowledged, but no money has moved.")
	a.Because(r.forgottenCommit(t), "", "% decides to commit %", n1, t.name)
	r.becauseDecided(a, t, r.written(t).First(wrote(bank.Aborting, t.participants()...)))
}

// explainBrokenPromise is for a participant that has aborted on its own while the coordinator could still commit.
func (r *run) explainBrokenPromise(a *engine.Answer) {
	t := r.newest(r.isGuessed)
	if t == nil {
		return
	}
	guess := r.guess(t)
	a.Conclude(engine.Broken, "Unilateral abort", "% aborted % on its own, although it had voted yes", guess.Node, t.name)
	a.Explain("% had not aborted it, and was free to commit once it had every vote.", bank.CoordinatorID())
	r.becauseVoted(a, t, r.having(t, bank.Preparing))
	r.becauseDecided(a, t, guess)
}

// forgottenCommit returns the step in which the coordinator committed a transaction, if its disk has no record of that.
func (r *run) forgottenCommit(t *tx) engine.Moment {
	if r.has(bank.CoordinatorID(), t, bank.Committing) {
		return engine.Moment{}
	}
	return r.written(t).First(wrote(bank.Committing, bank.CoordinatorID()))
}

// explainSplit is for a transaction that one node has committed and another has aborted.
func (r *run) explainSplit(a *engine.Answer, t *tx, drift int64) {
	n1, committed, aborted, steps := bank.CoordinatorID(), r.having(t, bank.Committing), r.having(t, bank.Aborting), r.written(t)
	if committed[0] == n1 && aborted[0] == n1 {
		a.Conclude(engine.Broken, "Decision reversed", "% committed %, but % then aborted it", who(committed), t.name, who(aborted))
	} else {
		a.Conclude(engine.Broken, "Split decision", "% committed %, but % aborted it", who(committed), t.name, who(aborted))
	}
	if drift != 0 {
		a.Explain("% %.", r.amount(max(drift, -drift)), either(drift < 0, "has vanished", "has appeared from nowhere"))
	}
	commit, abort := steps.First(wrote(bank.Committing, committed...)), steps.First(wrote(bank.Aborting, aborted...))
	switch {
	case r.decision(commit).N == assumed && r.decision(abort).N == assumed:
		a.Explain("Each side took the other's silence for a crash, and decided alone. 2PC would wait.")
	case r.informant(abort) == n1 && len(r.records(n1, t)) == 0 && r.lastAction("restart", n1).Event > t.begun.Event:
		a.Explain("% restarted with no record of %, so it presumed an abort.", n1, t.name)
	case drift == 0:
		a.Explain("Neither outcome can be undone.")
	}
	ready := only(r.having(t, bank.Readying), bank.IsParticipant)
	if len(ready) > 0 && !slices.Equal(ready, t.participants()) {
		a.Because(steps.Last(wrote(bank.Readying, ready...)), engine.At(ready[0]).Row(voteRow(t)), "Only % PreCommit", subject(ready, "logs", "log"))
	} else {
		r.becauseVoted(a, t, r.having(t, bank.Preparing))
	}
	r.becauseDecided(a, t, commit)
	r.becauseDecided(a, t, abort)
}
