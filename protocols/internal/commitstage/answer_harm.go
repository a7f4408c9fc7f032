package commitstage

import (
	"cmp"
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/kit/bank"
)

const committedTwice = "Committed twice"

// explainHarm reports whether data is lost or wrong. It leaves rare kinds of harm to the page's general words.
func (r *run) explainHarm(a *engine.Answer) bool {
	_, drift, _ := r.totals(false)
	wiped := only(r.needed(), func(id engine.NodeID) bool {
		return r.Past.Remembered("record").Before(r.Past.Actions().Last(erases(id))).First(wrote(bank.Preparing, id)).Happened()
	})
	forgotten := r.newest(func(t *tx) bool { return r.forgottenCommit(t).Happened() && len(r.having(t, bank.Aborting)) > 0 })
	switch first, again := r.repeated(); {
	case r.isSplit(r.focus):
		r.explainSplit(a, r.focus, drift)
	case again != nil:
		r.explainRepeat(a, first, again)
	case drift == 0 && len(a.Lost)+len(a.Violations) == 0:
		return false
	case len(a.Lost) > 0 && drift == 0 && forgotten != nil:
		r.explainLostDecision(a, forgotten)
	case len(wiped) > 0 && (drift != 0 || len(a.Lost) > 0):
		r.explainLostDisk(a, wiped, drift)
	case drift != 0:
		r.concludeDrift(a, drift)
		a.Explain("A transfer only moves money, so the total must never change.")
		if t := r.newest(r.isGuessed); t != nil {
			r.becauseDecided(a, t, r.guess(t))
		}
		a.Because(r.Past.Present(), "", "The balances no longer add up")
	case len(a.Lost) == 0 && a.Violations.First(engine.Is("promise")).Happened():
		r.explainBrokenPromise(a)
	}
	return true
}

// repeated returns two transactions for one request, of which the first committed. The second committed too, or its abort was the
// client's response.
func (r *run) repeated() (first, again *tx) {
	earlier := map[engine.OpID]*tx{}
	for i := range r.txs {
		t := &r.txs[i]
		op := r.request(t)
		if first := earlier[op]; op != 0 && first != nil && r.outcome(first) == "committed" {
			if told := r.History.Op(op); r.outcome(t) == "committed" || told.Refused() {
				return first, t
			}
			continue
		}
		earlier[op] = t
	}
	return nil, nil
}

// explainRepeat is for a request that the coordinator ran again, because it had lost its record of the first time.
func (r *run) explainRepeat(a *engine.Answer, first, again *tx) {
	c, commit := r.callOf(r.History.Op(r.request(first))), r.written(first).First(isOutcome)
	if r.outcome(again) == "committed" {
		a.Conclude(engine.Broken, committedTwice, "% committed twice, so its money moved twice", again.name).Citing(r.claimOutcome(first), r.claimOutcome(again))
		second := r.written(again).First(isOutcome)
		a.Because(second, "", "% commits a second time", again.name).Citing(claimStep(again, second))
	} else {
		a.Conclude(engine.Broken, "Wrong response", "% committed, but %'s response says that it aborted", first.name, c.Client).Citing(r.claimOutcome(first))
		a.Because(r.Past.Returned(c.ID), engine.At(c.Client), "% learns that this second transaction aborted", c.Client)
	}
	a.Explain("The coordinator recognizes a client's retry only by a record on its disk.")
	a.Because(commit, "", "% commits %", commit.Node, first.name).Citing(claimStep(first, commit))
	a.Because(again.begun, "", "% has no record of %, so it takes another copy of the request for a new transaction", again.begun.Node, again.name)
}

func (r *run) concludeDrift(a *engine.Answer, drift int64) {
	a.Conclude(engine.Broken, either(drift < 0, "Money lost", "Money created"), "The balances total % % than at the start",
		r.amount(max(drift, -drift)), either(drift < 0, "less", "more"))
}

// explainLostDisk is for participants that have lost their accounts.
func (r *run) explainLostDisk(a *engine.Answer, wiped []engine.NodeID, drift int64) {
	id := wiped[0]
	if len(a.Lost) == 0 {
		r.concludeDrift(a, drift)
		a.Label = "Data lost" // whether the total is too high, too low or right depends only on the moment
	} else {
		a.Conclude(engine.Broken, "Data lost", "The accounts of % are gone, with transfers that had committed", who(wiped)).
			Citing(engine.Claim{Kind: engine.ClaimsCommitted, Op: a.Lost[0].Op, At: r.Past.Present()})
	}
	removed := only(wiped, func(id engine.NodeID) bool { return r.Member(id).ID == 0 })
	if erased := only(wiped, func(id engine.NodeID) bool { return !slices.Contains(removed, id) }); len(erased) > 0 {
		a.Explain("% lost %.", who(erased), either(len(erased) == 1, "its disk", "their disks"))
	}
	if len(removed) > 0 {
		a.Explain("% been removed.", subject(removed, "has", "have"))
	}
	a.Explain("Atomic commit makes the participants agree, but it does not replicate their accounts.")
	lost := r.Past.Actions().Last(erases(id))
	commit := func(t *tx) engine.Moment { return r.written(t).Before(lost).Last(wrote(bank.Committing, id)) }
	if t := r.newest(func(t *tx) bool { return commit(t).Happened() }); t != nil {
		a.Because(commit(t), "", "% commits %, and has the only copy of its new balance", id, t.name).Citing(claimStep(t, commit(t)))
	} else if t := r.newest(func(t *tx) bool { return r.doubtBegan(id, t).Happened() && t.begun.Event < lost.Event }); t != nil {
		r.becauseVoted(a, t, []engine.NodeID{id})
	}
	a.Because(r.Past.Present(), engine.At(id), "% %", id,
		either(r.node(id) == nil, "has no accounts left", "is running again, but without what it had stored"))
}

// explainLostDecision is for a transaction whose commit only the coordinator knew of, and has forgotten.
func (r *run) explainLostDecision(a *engine.Answer, t *tx) {
	n1, commit := bank.CoordinatorID(), r.forgottenCommit(t)
	a.Conclude(engine.Broken, "Decision lost", "% committed %, but lost that decision, and it aborted", n1, t.name).
		Citing(append(r.claimUnaware(t, t.participants()...), claimStep(t, commit))...)
	if op := cmp.Or(r.request(t), a.Lost[0].Op); r.Past.Returned(op).Happened() {
		a.Explain("The transfer was acknowledged, but no money has moved.").Citing(engine.Claim{Kind: engine.ClaimsAcknowledged, Op: op, At: r.Past.Present()})
	}
	a.Because(commit, "", "% decides to commit %", n1, t.name).Citing(claimStep(t, commit))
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
	r.becauseVoted(a, t, r.voters(t))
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
	commit, abort := steps.First(wrote(bank.Committing, committed...)), steps.First(wrote(bank.Aborting, aborted...))
	if committed[0] == n1 && aborted[0] == n1 {
		a.Conclude(engine.Broken, "Decision reversed", "% committed %, but % then aborted it", who(committed), t.name, who(aborted)).Citing(claimStep(t, commit))
	} else {
		a.Conclude(engine.Broken, "Split decision", "% committed %, but % aborted it", who(committed), t.name, who(aborted)).
			Citing(r.claimEach(t, slices.Concat(committed, aborted))...)
	}
	if drift != 0 {
		a.Explain("% %.", r.amount(max(drift, -drift)), either(drift < 0, "has vanished", "has appeared from nowhere"))
	}
	ofAborter, aborterSilent := r.unheard(t, commit, abort.Node)
	ofCommitter, committerSilent := r.unheard(t, abort, commit.Node)
	switch alone := r.decision(commit).N == assumed && r.decision(abort).N == assumed; {
	case alone && aborterSilent && committerSilent:
		a.Explain("Each side took the other's silence for a crash, and decided alone. 2PC would wait.").Citing(ofAborter, ofCommitter)
	case alone:
		a.Explain("Each side decided alone after a timeout. 2PC would wait.")
	case r.informant(abort) == n1 && len(r.records(n1, t)) == 0 && r.lastAction("restart", n1).Event > t.begun.Event:
		a.Explain("% restarted with no record of %, so it presumed an abort.", n1, t.name)
	case drift == 0:
		a.Explain("Neither outcome can be undone.")
	}
	ready := only(r.having(t, bank.Readying), bank.IsParticipant)
	if len(ready) > 0 && !slices.Equal(ready, t.participants()) {
		a.Because(steps.Last(wrote(bank.Readying, ready...)), engine.At(ready[0]).Row(voteRow(t)), "Only % PreCommit", subject(ready, "logs", "log"))
	} else {
		r.becauseVoted(a, t, r.voters(t))
	}
	r.becauseDecided(a, t, commit)
	r.becauseDecided(a, t, abort)
}
