package commitstage

import (
	"cmp"
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/kit/bank"
)

// explainOutage reports whether a participant is blocked or transfers cannot commit, and if so says why.
func (r *run) explainOutage(a *engine.Answer) bool {
	absent, clients := only(r.needed(), r.isApart), only(r.clients(), r.runs)
	blocked := r.newest(func(t *tx) bool { return len(r.waiting(t)) > 0 })
	stranded := only(clients, r.isApart)
	allStranded := len(stranded) > 0 && len(stranded) == len(clients) // no transfer even begins, so none misses a vote
	voting := slices.ContainsFunc(r.progress.Open, func(o Open) bool { return o.Voting })
	switch starved := r.starved(); {
	case blocked != nil:
		r.explainDoubt(a, blocked)
	case !r.runs(bank.CoordinatorID()) || r.isCutOff():
		r.explainWithoutCoordinator(a)
	case len(absent) > 0 && !allStranded:
		r.explainAbsence(a, absent)
	case len(stranded) > 0:
		r.explainStranded(a, stranded, starved)
	case r.keepsAborting() && (starved == nil || voting):
		r.explainAborts(a, r.newest(r.isFinished))
	case starved != nil:
		a.Conclude(engine.Degraded, "No response", "% gets no response to its request", starved.Client).Citing(r.claimStarved(starved)...)
		a.Explain("It has sent the request % times.", len(starved.sends))
		r.becauseStarved(a, starved)
	default:
		return false
	}
	return true
}

// explainStranded is for running clients that cannot exchange messages with the coordinator.
func (r *run) explainStranded(a *engine.Answer, stranded []engine.NodeID, starved *call) {
	n1, apart := bank.CoordinatorID(), r.claimApart(stranded...)
	if deaf := only(stranded, func(id engine.NodeID) bool { return r.Links.Passes(id, n1) }); len(deaf) > 0 {
		a.Conclude(engine.Degraded, "Client cut off", "The coordinator's responses cannot reach %", anyOf(deaf)).Citing(apart...)
	} else {
		a.Conclude(engine.Degraded, "Client cut off", "% cannot reach the coordinator", who(stranded)).Citing(apart...)
	}
	a.Explain("No running participant is blocked, but every transfer has to go through %.", n1)
	r.mentionStopped(a, r.focus)
	if starved != nil {
		r.becauseStarved(a, starved)
		return
	}
	r.becauseLast(a, stranded[0])
	a.Because(r.Past.Present(), engine.At(stranded[0]), "% is still cut off from %", stranded[0], n1).Citing(apart[0])
}

// isCutOff reports whether the coordinator is apart from all of several participants, and not just because they are stopped.
func (r *run) isCutOff() bool {
	needed := r.needed()
	return len(only(needed, r.isApart)) == len(needed) && len(only(needed, r.runs)) > 1
}

// isStuck reports whether a participant is in doubt about a transaction, and the decision is overdue or cannot reach it.
func (r *run) isStuck(id engine.NodeID, t *tx) bool {
	d, open := r.doubt(id, t), r.open(t)
	return d != nil && (!r.Links.Passes(bank.CoordinatorID(), id) || d.Asked && (open == nil || !open.Voting))
}

// waiting returns the running participants that are stuck in a transaction.
func (r *run) waiting(t *tx) []engine.NodeID {
	return only(t.participants(), func(id engine.NodeID) bool { return r.runs(id) && r.isStuck(id, t) })
}

// keepsAborting reports whether more transfers are to come or the network is impaired, and the latest transaction aborted. One no vote
// is part of the normal course, but two in a row are not.
func (r *run) keepsAborting() bool {
	last := r.newest(r.isFinished)
	if last == nil || !r.aborted(last).Happened() || r.resumed(last) != nil || r.clientsStopped() {
		return false
	}
	if r.timedOut(last) {
		return r.Loaded || r.Impaired
	}
	before := r.finishedBefore(last)
	return r.Impaired || before != nil && r.aborted(before).Happened() && !r.timedOut(before)
}

func (r *run) finishedBefore(t *tx) *tx {
	return r.newest(func(o *tx) bool { return o.begun.Event < t.begun.Event && r.isFinished(o) })
}

func (r *run) claimStarved(c *call) []engine.Claim {
	return r.claimRetried(c, c.sends.Last(nil), r.Past.Present())
}

func (r *run) becauseStarved(a *engine.Answer, c *call) {
	a.Because(c.sends[0], "", "% sends a request", c.Client)
	a.Because(r.Past.Present(), engine.At(c.Client), "% is still retrying, and has had no response for %", c.Client, r.Since(c.sends[0])).
		Citing(r.claimStarved(c)...)
}

// explainDoubt is for running participants that wait for a decision.
func (r *run) explainDoubt(a *engine.Answer, t *tx) {
	n1, waiting := bank.CoordinatorID(), r.waiting(t)
	inquiry, unaware := r.inquiries(t, waiting...).First(nil), r.claimUnaware(t, waiting...)
	informed := r.written(t).First(settles).Happened() && r.outcome(t) != ""
	restarted := func(id engine.NodeID) bool { return r.lastAction("restart", id).Event > r.doubtBegan(id, t).Event }
	terminating := r.protocol == ThreePhase && len(only(waiting, restarted)) < len(waiting)
	switch {
	case !inquiry.Happened() || terminating:
		a.Conclude(engine.Degraded, "In doubt", "% not know yet whether % commits", subject(waiting, "does", "do"), t.name).Citing(unaware...)
	case informed:
		a.Conclude(engine.Degraded, "Blocked", "% rather than guess, although % has %", subject(waiting, "waits", "wait"), t.name, r.outcome(t)).
			Citing(append(unaware, r.claimOutcome(t))...)
	case r.has(n1, t, bank.Committing):
		a.Conclude(engine.Degraded, "Blocked", "% has committed %, but no participant can know that", n1, t.name).
			Citing(append(r.claimUnaware(t, t.participants()...), claimCommit(n1, t, r.Past.Present()))...)
		a.Explain("An abort would contradict its log.")
	case !r.runs(n1) && len(r.doubters(t)) == len(t.participants()) && r.protocol == TwoPhase:
		a.Conclude(engine.Degraded, "Blocked", "Nobody can decide until the coordinator is back")
	default:
		a.Conclude(engine.Degraded, "Blocked", "% voted yes on %, and must wait for the decision", who(waiting), t.name)
	}
	cut := only(waiting, r.isApart)
	switch {
	case !r.runs(n1):
		a.Explain("% %.", n1, r.condition(n1))
	case len(cut) == 1:
		r.explainApart(a, cut[0])
	case len(cut) > 1:
		a.Explain("% are cut off from %.", who(cut), n1).Citing(r.claimApart(cut...)...)
	}
	locks := r.locks(r.isStuck)
	a.Explain("Nothing is lost, but % %.", locks, either(locks == 1, "account stays locked", "accounts stay locked"))
	r.becauseVoted(a, t, waiting)
	switch {
	case r.has(n1, t, bank.Committing):
		r.becauseUntold(a, t, waiting)
	case r.aborted(t).Happened():
		r.becauseAborted(a, t)
	case !informed:
		r.becauseCrashed(a, t, "crashes before it logs a decision")
	}
	r.becauseAsked(a, t, waiting, terminating)
}

// becauseUntold adds the coordinator's commit, of which some participants have not heard.
func (r *run) becauseUntold(a *engine.Answer, t *tx, waiting []engine.NodeID) {
	n1, decided := bank.CoordinatorID(), r.decided(t)
	claims := []engine.Claim{claimStep(t, decided)}
	for _, id := range waiting {
		claims = append(claims, r.claimUntold(t, id))
	}
	a.Because(decided, r.atLog(n1, t), "% logs a commit record for %, but % not get its Commit", n1, t.name, subject(waiting, "does", "do")).Citing(claims...)
}

// becauseAsked adds what some participants in doubt have done to learn the outcome, and where that leaves them.
func (r *run) becauseAsked(a *engine.Answer, t *tx, waiting []engine.NodeID, terminating bool) {
	first, now, inquiry, unaware := waiting[0], r.Past.Present(), r.inquiries(t, waiting...).First(nil), r.claimUnaware(t, waiting...)
	if all := r.askedEachOther(t, waiting); terminating {
		a.Because(inquiry, "", "% asks the other nodes for their state", inquiry.Node)
	} else if len(waiting) > 1 && all.Happened() {
		a.Because(all, engine.At(waiting[len(waiting)/2]), "% ask each other for the outcome, but % in doubt",
			who(waiting), either(len(waiting) == 2, "both are", "all are")).Citing(unaware...)
	} else {
		askers := only(waiting, func(id engine.NodeID) bool { return len(r.inquiries(t, id)) > 0 })
		a.Because(inquiry, "", "% for the outcome, but % not learn it", subject(askers, "asks", "ask"), either(len(askers) == 1, "does", "do")).Citing(unaware...)
	}
	switch {
	case !inquiry.Happened():
		a.Because(now, engine.At(first), "% has not heard the outcome, and keeps its locks", first).Citing(append(unaware, r.claimUntold(t, first))...)
	case terminating:
		a.Because(now, engine.At(first), "The termination protocol has not given % a decision", first).Citing(unaware...)
	case r.protocol == ThreePhase:
		a.Because(now, engine.At(first), "% has restarted, so it may have missed a decision and must wait", first)
	default:
		a.Because(now, engine.At(first), "% can't tell if % committed or aborted, so % must wait",
			who(waiting), bank.CoordinatorID(), either(len(waiting) == 1, "it", "they")).Citing(unaware...)
	}
}

// claimUntold claims that a participant has had no Commit from the coordinator since it voted.
func (r *run) claimUntold(t *tx, id engine.NodeID) engine.Claim {
	other := func(body any) bool { return body.(bank.Commit).ID != t.id }
	return r.claimSilence(id, bank.CoordinatorID(), bank.Commit{}, r.doubtBegan(id, t), r.Past.Present(), other)
}

// explainAbsence is for participants that a running coordinator cannot reach.
func (r *run) explainAbsence(a *engine.Answer, absent []engine.NodeID) {
	n1, id := bank.CoordinatorID(), absent[0]
	a.Conclude(engine.Degraded, "Unavailable", "Transactions that need % cannot commit", anyOf(absent))
	if len(absent) > 1 { // each absence is a cause of its own
		a.Label = engine.Sprint("% unavailable", len(absent))
	}
	a.Explain("%", needsAll)
	for _, other := range absent[:min(len(absent), 3)] {
		r.explainApart(a, other)
	}
	first, missed := r.missed(id)
	if first != nil && !r.runs(id) && r.aborted(first).Event < r.Past.Actions().Last(at(id)).Event {
		missed = first // its votes were missing before it stopped
	}
	if t := r.newest(func(t *tx) bool { return r.doubt(id, t) != nil }); t != nil && !r.runs(id) {
		if missed == nil || r.newest(func(o *tx) bool { return o.begun.Event > t.begun.Event && o.begun.Event < first.begun.Event }) == nil {
			a.Because(r.doubtBegan(id, t), r.atLog(id, t), "% logs a prepared record for % and votes yes", id, t.name)
		}
		a.Explain("% keeps its locks for % until it is back and learns the outcome.", id, t.name).Citing(r.claimUnaware(t, id)...)
	}
	if missed != nil {
		r.becauseBegun(a, missed)
		r.becauseAborted(a, missed)
	} else if len(a.Why) == 0 {
		r.becauseLast(a, id)
	}
	a.Because(r.Past.Present(), engine.At(id), "% cannot get a vote from %", n1, anyOf(absent)).Citing(r.claimApart(absent...)...)
}

// missed returns the first and the last of the latest transactions that have all timed out without a participant's vote, or nil. A restart
// of the coordinator ends such a series.
func (r *run) missed(id engine.NodeID) (first, last *tx) {
	for i := len(r.txs) - 1; i >= max(0, len(r.txs)-recent); i-- {
		t := &r.txs[i]
		if !r.decided(t).Happened() || !slices.Contains(t.participants(), id) {
			continue
		}
		if !r.timedOut(t) || !slices.Contains(r.lateVoters(t), id) || last != nil && t.id.Life != last.id.Life {
			break
		}
		first, last = t, cmp.Or(last, t)
	}
	return first, last
}

// explainAborts is for transactions that abort one after another, although every node is within reach.
func (r *run) explainAborts(a *engine.Answer, last *tx) {
	switch before := r.finishedBefore(last); {
	case r.veto(last) != 0:
		a.Conclude(engine.Degraded, "Voted down", "% aborted, because % voted no", last.name, r.veto(last))
	case r.abortedFreely(last):
		a.Conclude(engine.Degraded, "Aborting", "The coordinator chose to abort %", last.name)
	case before != nil && r.timedOut(before):
		a.Conclude(engine.Degraded, "Aborting", "Transactions abort because votes do not arrive in time").
			Citing(append(r.claimLateVotes(before), r.claimLateVotes(last)...)...)
	default:
		a.Conclude(engine.Degraded, "Aborting", "% aborted, because % had no vote from % in time", last.name, bank.CoordinatorID(), anyOf(r.lateVoters(last))).
			Citing(r.claimLateVotes(last)...)
	}
	a.Explain("%", either(r.abortedFreely(last), mayAbort, needsAll))
	r.becauseBegun(a, last)
	r.becauseAborted(a, last)
	r.becauseReleased(a, last)
}
