package commitstage

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/cause"
	"quorumlab/protocols/kit/bank"
)

func (r *run) lastAction(verb string, id engine.NodeID) engine.Moment {
	return r.Past.Actions().Last(func(m engine.Moment) bool { return m.Name == verb && m.Node == id })
}

func restarts(id engine.NodeID) func(engine.Moment) bool {
	return func(m engine.Moment) bool { return m.Name == "restart" && m.Node == id }
}

func (r *run) runs(id engine.NodeID) bool { return cause.Runs(r.Snapshot, id) }

// isApart reports whether a node and the coordinator cannot communicate.
func (r *run) isApart(id engine.NodeID) bool {
	n1 := bank.CoordinatorID()
	return !r.runs(id) || !r.runs(n1) || cause.Cut(r.Past.Actions(), n1, id).Happened()
}

// condition says why a node is apart.
func (r *run) condition(id engine.NodeID) string {
	switch m := r.Member(id); {
	case m.Down:
		return "is down"
	case m.Paused:
		return "is paused"
	}
	return "is cut off from " + bank.CoordinatorID().String()
}

// stoppedAt returns the action since which a node has not run. A later one may have stopped it in another way.
func (r *run) stoppedAt(id engine.NodeID) (first engine.Moment) {
	actions := r.Past.Actions()
	for m := cause.Outage(actions, id); m.Happened(); m = cause.Outage(actions.Before(m), id) {
		first = m
	}
	return first
}

// canTalk reports whether some nodes could all communicate at a moment.
func (r *run) canTalk(ids []engine.NodeID, at engine.Moment) bool {
	for _, a := range ids {
		if slices.ContainsFunc(ids, func(b engine.NodeID) bool { return cause.Apart(r.Past.Actions().Before(at), a, b).Happened() }) {
			return false
		}
	}
	return true
}

// firstInquiry returns the step in which one of some participants first asked for a transaction's outcome.
func (r *run) firstInquiry(t *tx, ids []engine.NodeID) engine.Moment {
	steps := r.written(t)
	return r.Past.Statuses().From(t.begun).First(func(m engine.Moment) bool {
		if m.Name != bank.StatusBlocked || !slices.Contains(ids, m.Node) {
			return false
		}
		record := steps.Before(m).Last(at(m.Node))
		return record.Happened() && !isOutcome(record)
	})
}

// allInquired returns the step by which each of some participants had asked for a transaction's outcome.
func (r *run) allInquired(t *tx, ids []engine.NodeID) (last engine.Moment) {
	for i := range ids {
		m := r.firstInquiry(t, ids[i:i+1])
		if !m.Happened() {
			return m
		}
		if m.Event > last.Event {
			last = m
		}
	}
	return last
}

// informant returns the node whose message made a participant write an outcome in a step, or 0 if it decided for itself.
func (r *run) informant(step engine.Moment) engine.NodeID {
	return cause.Subject(r.Past.Remembered("informant").Last(func(m engine.Moment) bool { return m.Event == step.Event }))
}

// decision returns what [Assumed] or [Guessed] recorded in a step.
func (r *run) decision(step engine.Moment) engine.Moment {
	return r.Past.Remembered("decision").Last(func(m engine.Moment) bool { return m.Event == step.Event })
}

// guess returns the first step that decided a transaction against the protocol's rules.
func (r *run) guess(t *tx) engine.Moment {
	return r.written(t).First(func(m engine.Moment) bool { return isOutcome(m) && r.decision(m).N == guessed })
}

// abortedFreely reports whether a 2PC coordinator aborted a transaction in the step that gave it the last yes vote.
func (r *run) abortedFreely(t *tx) bool {
	sent := r.abortSent(t)
	return r.protocol == TwoPhase && len(r.noVoters(t))+len(r.lateVoters(t)) == 0 && slices.ContainsFunc(t.participants(), func(id engine.NodeID) bool {
		received, _ := r.vote(id, t)
		return received.Event == sent.Event
	})
}

// verb returns "commit" or "abort" for a step that wrote an outcome.
func verb(step engine.Moment) string {
	return either(step.N == int64(bank.Committing), "commit", "abort")
}

func (r *run) noVoters(t *tx) []engine.NodeID {
	return only(t.participants(), func(id engine.NodeID) bool {
		received, yes := r.vote(id, t)
		return received.Happened() && !yes
	})
}

// lateVoters returns the participants whose votes the coordinator did not have when it aborted a transaction.
func (r *run) lateVoters(t *tx) []engine.NodeID {
	sent := r.abortSent(t)
	return only(t.participants(), func(id engine.NodeID) bool {
		received, _ := r.vote(id, t)
		return !received.Happened() || received.Event > sent.Event
	})
}

func (r *run) becauseBegun(a *engine.Answer, t *tx) {
	a.Because(t.begun, "", "% begins %", t.begun.Node, t.name)
}

// becauseLast tells how far a transaction has come.
func (r *run) becauseLast(a *engine.Answer, t *tx) {
	r.becauseBegun(a, t)
	r.becauseAborted(a, t)
	r.becauseReleased(a, t)
}

// becauseCrashed describes the crash in which the coordinator abandoned a transaction, unless it came with another fault.
func (r *run) becauseCrashed(a *engine.Answer, t *tx, how string) {
	crash := r.stoppedAt(bank.CoordinatorID())
	another := func(m engine.Moment) bool { return m.At == crash.At && m.Event != crash.Event }
	first := r.Past.Actions().From(t.begun).First(at(crash.Node))
	if crash.Name == "crash" && crash.Event == first.Event && !slices.ContainsFunc(r.Past.Actions(), another) {
		a.Because(crash, "", "% %", crash.Node, how)
	}
}

// votesApart is how far apart votes can be, and still be told as one moment.
const votesApart = 10 * engine.Millisecond

func (r *run) becauseVoted(a *engine.Answer, t *tx, voters []engine.NodeID) {
	if len(voters) == 0 {
		return
	}
	effect := "so none may abort on its own"
	switch {
	case r.protocol == ThreePhase:
		effect = "taking locks"
	case len(voters) == 1:
		effect = "so it may not abort on its own"
	}
	voted := wrote(bank.Preparing, voters...)
	first, last := r.written(t).First(voted), r.written(t).Last(voted)
	if cause.Between(first, last) > votesApart {
		a.Because(last, r.atLog(last.Node, t), "% have voted yes on %, the first at %, %", who(voters), t.name, first.At, effect)
		return
	}
	a.Because(last, r.atLog(voters[0], t), "% yes on %, %", subject(voters, "votes", "vote"), t.name, effect)
}

// becauseDecided describes a step that wrote an outcome.
func (r *run) becauseDecided(a *engine.Answer, t *tx, step engine.Moment) {
	how := r.decision(step).Text
	switch {
	case how != "":
	case step.Node == bank.CoordinatorID():
		how = "decides to " + verb(step) + " " + t.name
	case r.informant(step) != 0:
		how = engine.Sprint("learns the outcome from %, and %", r.informant(step), verb(step)+"s")
	case r.written(t).Before(step).First(wrote(bank.Preparing, step.Node)).Happened():
		how = "has lost the record of its yes vote, and aborts"
	default:
		how = "has not voted yes, so it is free to abort"
	}
	a.Because(step, r.atLog(step.Node, t), "% %", step.Node, how)
}

// becauseAborted says why the coordinator aborted a transaction, if it did.
func (r *run) becauseAborted(a *engine.Answer, t *tx) {
	n1, sent, late := bank.CoordinatorID(), r.abortSent(t), r.lateVoters(t)
	for _, id := range r.noVoters(t) {
		if received, _ := r.vote(id, t); received.Event == sent.Event {
			a.Because(sent, r.atLog(n1, t), "% votes no, so % aborts %", id, n1, t.name)
			return
		}
	}
	if r.Past.Actions().From(t.begun).Before(sent).First(restarts(n1)).Happened() {
		a.Because(sent, r.atLog(n1, t), "% has no record of % after its restart, so it presumes an abort", n1, t.name)
	} else if len(late) > 0 {
		a.Because(sent, r.atLog(n1, t), "% gets no vote from % in time, so it aborts %", n1, anyOf(late), t.name)
	} else if r.abortedFreely(t) {
		a.Because(sent, r.atLog(n1, t), "% has every yes vote, but chooses to abort %", n1, t.name)
	}
}

func (r *run) becauseReleased(a *engine.Answer, t *tx) {
	if m := r.written(t).Last(settles); r.has(m.Node, t, bank.Preparing) && len(r.doubters(t)) == 0 {
		a.Because(m, r.atLog(m.Node, t), "% is the last participant to % %, and releases its locks", m.Node, verb(m), t.name)
	}
}
