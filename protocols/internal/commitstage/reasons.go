package commitstage

import (
	"cmp"
	"slices"

	"quorumlab/protocols/bank"
	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/cause"
)

func (r *run) lastAction(verb string, id engine.NodeID) engine.Moment {
	return r.Past.Actions().Last(func(m engine.Moment) bool { return m.Name == verb && m.Node == id })
}

// apart returns the fault that keeps a node and the coordinator from communicating, if one does.
func (r *run) apart(id engine.NodeID) engine.Moment {
	actions, n1 := r.Past.Actions(), bank.CoordinatorID()
	return cmp.Or(cause.Outage(actions, id), cause.Cut(actions, n1, id), cause.Outage(actions, n1))
}

// during returns the fault that best explains what happened to a transaction at some nodes, up to a moment.
func (r *run) during(t *tx, until engine.Moment, ids ...engine.NodeID) (fault engine.Moment) {
	n1, until := bank.CoordinatorID(), cmp.Or(until, r.Past.Present())
	for _, id := range ids {
		fault = cmp.Or(fault, cause.Apart(r.Past.Actions().Before(until), n1, id))
	}
	return cmp.Or(fault, cause.OfEvent(r.Past, t.begun, until, append(ids, n1)...))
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

// bypassed reports whether the latest fault cut only links between participants, which a transaction without a failure does not use.
func (r *run) bypassed() bool {
	actions := r.Past.Actions().Before(engine.Moment{Event: r.fault.Event + 1})
	return engine.Is("cut", "partition")(r.fault) && !slices.ContainsFunc(r.Members, func(m engine.Member) bool {
		return cause.Apart(actions, bank.CoordinatorID(), m.ID).Happened()
	})
}

// firstInquiry returns the step in which a participant that is still in doubt first asked for a transaction's outcome.
func (r *run) firstInquiry(t *tx) engine.Moment {
	return r.Past.Statuses().From(t.begun).First(func(m engine.Moment) bool { return m.Name == bank.StatusBlocked && r.doubt(m.Node, t) != nil })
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

func (r *run) becauseVoted(a *engine.Answer, t *tx, voters []engine.NodeID) {
	if len(voters) == 0 {
		return
	}
	text := "% yes on %, so none may abort on its own"
	switch {
	case r.protocol == ThreePhase:
		text = "% yes on %, taking locks"
	case len(voters) == 1:
		text = "% yes on %, so it may not abort on its own"
	}
	a.Because(r.written(t).Last(wrote(bank.Preparing, voters...)), r.atLog(voters[0], t), text, subject(voters, "votes", "vote"), t.name)
}

// becauseDecided describes a step that wrote an outcome.
func (r *run) becauseDecided(a *engine.Answer, t *tx, step engine.Moment) {
	how := r.decision(step).Text
	switch {
	case how != "":
	case step.Node == bank.CoordinatorID():
		how = "decides to " + verb(step) + " " + t.name
	case r.has(step.Node, t, bank.Preparing):
		how = "learns the outcome from another node, and " + verb(step) + "s"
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
	if len(late) > 0 {
		a.Because(sent, r.atLog(n1, t), "% gets no vote from % in time, so it aborts %", n1, who(late), t.name)
	} else if r.abortedFreely(t) {
		a.Because(sent, r.atLog(n1, t), "% has every yes vote, but chooses to abort %", n1, t.name)
	}
}

func (r *run) becauseReleased(a *engine.Answer, t *tx) {
	if m := r.written(t).Last(atParticipant); isOutcome(m) && len(r.doubters(t)) == 0 {
		a.Because(m, r.atLog(m.Node, t), "% is the last participant to % %, which leaves no locks", m.Node, verb(m), t.name)
	}
}
