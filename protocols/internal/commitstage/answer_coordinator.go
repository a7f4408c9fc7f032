package commitstage

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/kit/bank"
)

// explainWithoutCoordinator is for a coordinator that is stopped or cut off, and that no running participant is waiting for.
func (r *run) explainWithoutCoordinator(a *engine.Answer) {
	n1, t, gone := bank.CoordinatorID(), &r.txs[len(r.txs)-1], r.lastWord()
	unaided := func(t *tx) engine.Moment {
		return r.written(t).From(gone).First(func(m engine.Moment) bool {
			return settles(m) && r.informant(m) != n1 && r.Past.Heard(m.Node, n1, engine.Moment{Event: m.Event + 1}).Event != m.Event
		})
	}
	if decided := r.newest(func(t *tx) bool { return len(r.releasedUnaided(t, gone)) > 0 }); decided != nil {
		r.explainTermination(a, decided, unaided(decided), gone)
		return
	}
	r.concludeWithoutCoordinator(a)
	// The coordinator has not run since the last action on it, if it does not run now.
	last, stop, decided := r.written(t).Last(settles), r.Past.Actions().Last(at(n1)), r.decided(t)
	inDoubt := slices.ContainsFunc(r.participants, func(id engine.NodeID) bool { return r.runs(id) && len(r.keeper(id).Doubts) > 0 })
	if !r.runs(n1) && !inDoubt && r.informant(last) == n1 && decided.Happened() && last.Event > stop.Event {
		message := either(verb(last) == "commit", "Commit", "Abort")
		a.Explain("% had already sent % for %, so no running participant is in doubt.", n1, message, t.name)
		if verb(decided) == "commit" {
			a.Because(decided, r.atLog(n1, t), "% logs a commit record for %, and sends Commit", n1, t.name).Citing(claimStep(t, decided))
		}
		a.Because(last, r.atLog(last.Node, t), "%'s % still arrives, and % %s %", n1, message, last.Node, verb(last), t.name).Citing(claimStep(t, last))
	} else {
		if !inDoubt && slices.ContainsFunc(r.participants, r.runs) {
			a.Explain("No running participant is in doubt.")
		}
		r.becauseLast(a, n1)
	}
	r.mentionStopped(a, r.focus)
	r.becauseIrreplaceable(a)
}

// explainNeverBegun is for a coordinator that stopped before the first transaction.
func (r *run) explainNeverBegun(a *engine.Answer) {
	r.concludeWithoutCoordinator(a)
	a.Explain("No transaction has begun, so no participant is in doubt.")
	a.BecauseOf(r.lastFault(bank.CoordinatorID()))
	r.becauseIrreplaceable(a)
}

func (r *run) becauseIrreplaceable(a *engine.Answer) {
	n1 := bank.CoordinatorID()
	a.Because(r.Past.Present(), engine.At(n1), "% is unavailable, and no other node can take its place", n1).Citing(r.claimApart(r.needed()...)...)
}

// releasedUnaided returns the participants whose doubt about a transaction has ended since a moment, without a word from the coordinator.
func (r *run) releasedUnaided(t *tx, since engine.Moment) []engine.NodeID {
	waits := r.waits(r.written(t))
	return only(t.participants(), func(id engine.NodeID) bool {
		return slices.ContainsFunc(waits, func(w wait) bool {
			return w.ended.Node == id && settles(w.ended) && w.ended.Event > since.Event && r.informant(w.ended) != bank.CoordinatorID()
		})
	})
}

// concludeWithoutCoordinator says why no participant can exchange messages with the coordinator.
func (r *run) concludeWithoutCoordinator(a *engine.Answer) {
	label, state := "Coordinator cut off", "is cut off"
	if n1 := bank.CoordinatorID(); !r.runs(n1) {
		label, state = either(!r.isUp(n1), "Coordinator down", "Coordinator paused"), r.condition(n1)
	}
	a.Conclude(engine.Degraded, label, "No new transaction can commit % the coordinator %", either(r.coordinator.ID == 0, "now that", "while"), state).
		Citing(r.claimApart(r.needed()...)...)
}

// lastWord returns the coordinator's last step whose message a participant has handled. It has only an Event.
func (r *run) lastWord() (last engine.Moment) {
	for _, id := range r.participants {
		last.Event = max(last.Event, r.Past.Heard(id, bank.CoordinatorID(), engine.Moment{Event: r.Past.Present().Event + 1}).N)
	}
	return last
}

// mentionStopped names the participants that are in doubt about a transaction, but down or paused.
func (r *run) mentionStopped(a *engine.Answer, t *tx) {
	if stopped := only(r.doubters(t), func(id engine.NodeID) bool { return !r.runs(id) }); len(stopped) > 0 {
		a.Explain("% not running, and still in doubt about %.", subject(stopped, "is", "are"), t.name)
	}
}

// explainTermination is for a transaction whose outcome a participant reached, in a step, while the coordinator was gone.
func (r *run) explainTermination(a *engine.Answer, t *tx, step, gone engine.Moment) {
	n1, how := bank.CoordinatorID(), r.decision(step)
	released := r.releasedUnaided(t, gone)
	deciders, their := who(released), either(len(released) == 1, "its", "their")
	if len(released) > 1 && len(released) == len(t.participants()) {
		deciders = "The participants"
	} else if len(released) > 1 && slices.Equal(released, only(t.participants(), r.runs)) {
		deciders = "The running participants"
	}
	switch {
	case how.N == guessed:
		a.Conclude(engine.Degraded, "Unsafe guess", "% % % on a guess, without %", deciders, r.outcome(t), t.name, n1).Citing(r.claimFinished(t)...)
		a.Explain("The nodes agree only by luck: another might have decided otherwise.")
	case r.informant(step) != 0:
		a.Conclude(engine.Good, "Not blocked", "% learned from % that % %", step.Node, r.informant(step), t.name, r.outcome(t)).
			Citing(claimStep(t, step))
		a.Explain("A participant that knows the outcome can pass it on. % kept accounts locked for up to %.", t.name, r.heldFor(t))
	default:
		a.Conclude(engine.Good, "Not blocked", "% % % without % and released % locks", deciders, r.outcome(t), t.name, n1, their).
			Citing(r.claimFinished(t)...)
		if held := r.heldFor(t); held > 0 {
			a.Explain("% kept accounts locked for up to %.", t.name, held)
		}
	}
	r.mentionStopped(a, t)
	if silence, silent := r.unheard(t, step, n1); how.N == assumed && silent {
		a.Explain("Deciding is safe only if every silent node, such as %, really has crashed.", n1).Citing(silence)
	}
	if r.isNeeded(gone) {
		a.Verdict, a.Label = engine.Degraded, either(how.N == guessed, a.Label, "No coordinator")
		a.Explain("New transfers still need %.", n1)
	}
	r.becauseVoted(a, t, r.votersBefore(t, step))
	if r.protocol == ThreePhase && !r.written(t).First(wrote(bank.Committing, n1)).Happened() {
		sent := r.written(t).First(wrote(bank.Readying, n1)).Happened()
		r.becauseCrashed(a, t, either(sent, "sends PreCommit, and crashes before it commits", "crashes before it sends PreCommit, so it cannot have committed"))
	}
	r.becauseOutrun(a, t, step)
	r.becauseDecided(a, t, step)
	if r.isNeeded(gone) {
		r.becauseIrreplaceable(a)
	} else if r.written(t).Last(settles).Event != step.Event {
		r.becauseReleased(a, t)
	}
}

// isNeeded reports whether a client, or a command given since a moment, is waiting for the coordinator.
func (r *run) isNeeded(since engine.Moment) bool {
	for op := range r.Recent(recent) {
		_, transfer := op.In.(bank.Transfer)
		if _, begin := op.In.(bank.Begin); transfer || begin && op.Out == nil && op.Call > since.Event {
			return true
		}
	}
	return false
}
