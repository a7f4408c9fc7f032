package commitstage

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/callers"
	"quorumlab/protocols/internal/cause"
	"quorumlab/protocols/kit/bank"
)

// explainOutage reports whether a participant is blocked or transfers cannot commit, and if so says why.
func (r *run) explainOutage(a *engine.Answer) bool {
	n1, absent := bank.CoordinatorID(), only(r.participants, r.isApart)
	blocked := r.newest(func(t *tx) bool { return len(r.waiting(t)) > 0 })
	clients := only(r.OfRole("client"), r.runs)
	stranded := only(clients, r.isApart)
	allStranded := len(stranded) > 0 && len(stranded) == len(clients) // no transfer even begins, so none misses a vote
	switch starved := r.starved(); {
	case blocked != nil:
		r.explainDoubt(a, blocked)
	case !r.runs(n1) || r.isCutOff():
		r.explainWithoutCoordinator(a)
	case len(absent) > 0 && !allStranded:
		r.explainAbsence(a, absent)
	case len(stranded) > 0:
		a.Conclude(engine.Degraded, "Client cut off", "% cannot reach the coordinator", who(stranded))
		a.Explain("No running participant is blocked, but every transfer has to go through %.", n1)
		r.mentionStopped(a, r.focus)
		r.mentionAbsent(a, r.focus)
		r.becauseStarved(a, starved)
		if !starved.Happened() {
			r.becauseLast(a, r.focus)
			a.Because(r.Past.Present(), engine.At(stranded[0]), "% is still cut off from %", stranded[0], n1)
		}
	case r.keepsAborting() && !callers.AllStopped(a):
		r.explainAborts(a, r.newest(r.isFinished))
	case starved.Happened():
		a.Conclude(engine.Degraded, "No response", "% gets no response to its request", starved.Node)
		a.Explain("It has been retrying since %.", starved.At)
		r.becauseStarved(a, starved)
	default:
		return false
	}
	return true
}

// isCutOff reports whether the coordinator's links to all of several participants are cut.
func (r *run) isCutOff() bool {
	linked := func(id engine.NodeID) bool { return !cause.Cut(r.Past.Actions(), bank.CoordinatorID(), id).Happened() }
	return len(r.participants) > 1 && !slices.ContainsFunc(r.participants, linked)
}

// isStuck reports whether a participant is in doubt about a transaction, and the decision is overdue or cannot reach it.
func (r *run) isStuck(id engine.NodeID, t *tx) bool {
	d, open := r.doubt(id, t), r.open(t)
	return d != nil && (r.isApart(id) || d.Asked && (open == nil || !open.Voting))
}

// waiting returns the running participants that are stuck in a transaction.
func (r *run) waiting(t *tx) []engine.NodeID {
	return only(t.participants(), func(id engine.NodeID) bool { return r.runs(id) && r.isStuck(id, t) })
}

// keepsAborting reports whether the latest transaction aborted, and either the network is still impaired, or the one before it aborted
// too and nothing has been repaired since.
func (r *run) keepsAborting() bool {
	last := r.newest(r.isFinished)
	if last == nil || r.outcome(last) != "aborted" {
		return false
	}
	before := r.newest(func(t *tx) bool { return t != last && r.isFinished(t) })
	repaired := r.Past.Actions().From(last.begun).First(engine.IsRepair).Happened()
	return !repaired && (r.Impaired || before != nil && r.outcome(before) == "aborted")
}

// starved returns the call of a recent operation that a running client is still retrying.
func (r *run) starved() engine.Moment {
	for op := range r.Recent(recent) {
		if r.Member(op.Client).Outside && r.hasRetried(op) && !cause.Abandoned(r.Snapshot, op) {
			return r.Past.Called(op.ID)
		}
	}
	return engine.Moment{}
}

func (r *run) becauseStarved(a *engine.Answer, call engine.Moment) {
	if call.Happened() {
		a.Because(call, "", "% sends a request", call.Node)
		a.Because(r.Past.Present(), engine.At(call.Node), "% is still retrying, and has had no response for %", call.Node, r.Since(call))
	}
}

// explainDoubt is for running participants that wait for a decision.
func (r *run) explainDoubt(a *engine.Answer, t *tx) {
	n1, waiting := bank.CoordinatorID(), r.waiting(t)
	first, inquiry := waiting[0], r.firstInquiry(t, waiting)
	informed := r.written(t).First(settles).Happened() && r.outcome(t) != ""
	allInDoubt := len(r.doubters(t)) == len(t.participants())
	restarted := func(id engine.NodeID) bool { return r.lastAction("restart", id).Event > r.doubtBegan(id, t).Event }
	terminating := r.protocol == ThreePhase && len(only(waiting, restarted)) < len(waiting)
	switch {
	case !inquiry.Happened() || terminating:
		a.Conclude(engine.Degraded, "In doubt", "% not know yet whether % commits", subject(waiting, "does", "do"), t.name)
	case informed:
		a.Conclude(engine.Degraded, "Blocked", "% rather than guess, although % has %", subject(waiting, "waits", "wait"), t.name, r.outcome(t))
	case r.has(n1, t, bank.Committing):
		a.Conclude(engine.Degraded, "Blocked", "% has committed %, but no participant can know that", n1, t.name)
		a.Explain("An abort would contradict its log.")
	case !r.runs(n1) && allInDoubt:
		a.Conclude(engine.Degraded, "Blocked", "Nobody can decide until the coordinator is back")
	default:
		a.Conclude(engine.Degraded, "Blocked", "% voted yes on %, and must wait for the decision", who(waiting), t.name)
	}
	if !r.runs(n1) {
		a.Explain("% %.", n1, r.condition(n1))
	} else if cut := only(waiting, r.isApart); len(cut) > 0 {
		a.Explain("% cut off from %.", subject(cut, "is", "are"), n1)
	}
	locks := r.locks(r.isStuck)
	a.Explain("Nothing is lost, but % %.", locks, either(locks == 1, "account stays locked", "accounts stay locked"))
	r.becauseVoted(a, t, waiting)
	switch decided := r.written(t).First(wrote(bank.Committing, n1)); {
	case r.has(n1, t, bank.Committing):
		a.Because(decided, r.atLog(n1, t), "% logs a commit record for %, but its Commit does not reach %", n1, t.name, anyOf(waiting))
	case r.abortSent(t).Happened():
		r.becauseAborted(a, t)
	case !informed && !decided.Happened():
		r.becauseCrashed(a, t, "crashes before it logs a decision")
	}
	switch {
	case !inquiry.Happened():
		a.Because(r.Past.Present(), engine.At(first), "% has not heard the outcome, and keeps its locks", first)
	case terminating:
		a.Because(inquiry, "", "% asks the other nodes for their state", inquiry.Node)
		a.Because(r.Past.Present(), engine.At(first), "The termination protocol has not reached a decision")
	case r.protocol == ThreePhase:
		a.Because(inquiry, "", "% asks for the outcome, but reaches no node that knows it", inquiry.Node)
		a.Because(r.Past.Present(), engine.At(first), "% has restarted, so it may have missed a decision and must wait", first)
	default:
		if all := r.allInquired(t, waiting); len(waiting) > 1 && all.Happened() && r.canTalk(waiting, all) {
			a.Because(all, engine.At(waiting[len(waiting)/2]), "% ask each other for the outcome, but % in doubt",
				who(waiting), either(len(waiting) == 2, "both are", "all are"))
		} else {
			a.Because(inquiry, "", "% asks for the outcome, but reaches no node that knows it", inquiry.Node)
		}
		a.Because(r.Past.Present(), engine.At(first), "% can't tell if % committed or aborted, so % must wait",
			who(waiting), n1, either(len(waiting) == 1, "it", "they"))
	}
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
		if firstFault := cause.Apart(r.Past.Actions(), n1, other); firstFault.Event == cause.Cut(r.Past.Actions(), n1, other).Event {
			a.Explain("% is cut off from %.", other, n1)
		} else {
			a.Explain("% %.", other, r.condition(other))
		}
	}
	if t := r.newest(func(t *tx) bool { return r.doubt(id, t) != nil }); t != nil {
		a.Because(r.doubtBegan(id, t), r.atLog(id, t), "% logs a prepared record for % and votes yes", id, t.name)
		if outcome := r.outcome(t); outcome != "" {
			a.Explain("% %, but % keeps its locks until it is back and learns that.", t.name, outcome, id)
		}
	}
	since := cause.Apart(r.Past.Actions(), n1, id)
	missed := r.newest(func(t *tx) bool { return r.abortSent(t).Event > since.Event && slices.Contains(r.lateVoters(t), id) })
	if missed != nil {
		r.becauseBegun(a, missed)
		r.becauseAborted(a, missed)
	} else if len(a.Why) == 0 {
		r.becauseLast(a, r.focus)
	}
	a.Because(r.Past.Present(), engine.At(id), "% cannot get a vote from %", n1, anyOf(absent))
}

// explainAborts is for transactions that abort one after another, although every node is within reach.
func (r *run) explainAborts(a *engine.Answer, last *tx) {
	switch {
	case len(r.noVoters(last)) > 0:
		a.Conclude(engine.Degraded, "Voted down", "Transactions abort because % no", subject(r.noVoters(last), "votes", "vote"))
	case r.abortedFreely(last):
		a.Conclude(engine.Degraded, "Aborting", "The coordinator chose to abort %", last.name)
	default:
		a.Conclude(engine.Degraded, "Aborting", "Transactions abort because votes do not arrive in time")
	}
	a.Explain("%", either(r.abortedFreely(last), mayAbort, needsAll))
	r.becauseBegun(a, last)
	r.becauseAborted(a, last)
	r.becauseReleased(a, last)
}
