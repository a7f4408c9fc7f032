package commitstage

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/cause"
	"quorumlab/protocols/kit/bank"
)

// explainWithoutCoordinator is for a coordinator that is down, paused or cut off, and that no running participant is waiting for.
func (r *run) explainWithoutCoordinator(a *engine.Answer) {
	n1, t := bank.CoordinatorID(), &r.txs[len(r.txs)-1]
	gone, state, label := r.stoppedAt(n1), r.condition(n1), either(r.coordinator.Down, "Coordinator down", "Coordinator paused")
	if r.runs(n1) {
		gone, state, label = cause.Cut(r.Past.Actions(), n1, r.participants[0]), "is cut off", "Coordinator cut off"
	}
	settled := func(t *tx) engine.Moments { return r.written(t).From(gone) }
	unaided := func(m engine.Moment) bool { return settles(m) && r.informant(m) != n1 }
	if decided := r.newest(func(t *tx) bool { return settled(t).First(unaided).Happened() }); decided != nil {
		r.explainTermination(a, decided, settled(decided).First(unaided), gone)
		return
	}
	a.Conclude(engine.Degraded, label, "No new transaction can commit while the coordinator %", state)
	if last := settled(t).Last(settles); last.Happened() && !r.runs(n1) {
		message := either(verb(last) == "commit", "Commit", "Abort")
		a.Explain("% had already sent % for %, so no running participant is in doubt.", n1, message, t.name)
		a.Because(r.written(t).First(wrote(bank.Committing, n1)), r.atLog(n1, t), "% logs a commit record for %, and sends Commit", n1, t.name)
		r.becauseAborted(a, t)
		a.Because(last, r.atLog(last.Node, t), "%'s % still arrives, and % %s %", n1, message, last.Node, verb(last), t.name)
	} else {
		if slices.ContainsFunc(r.participants, r.runs) {
			a.Explain("No running participant is in doubt.")
		}
		r.becauseLast(a, t)
	}
	r.mentionStopped(a, r.focus)
	r.mentionAbsent(a, r.focus)
	a.Because(r.Past.Present(), engine.At(n1), "% %, and no other node can take its place", n1, state)
}

// mentionStopped names the participants that are in doubt about a transaction, but down or paused.
func (r *run) mentionStopped(a *engine.Answer, t *tx) {
	if stopped := only(r.doubters(t), func(id engine.NodeID) bool { return !r.runs(id) }); len(stopped) > 0 {
		a.Explain("% not running, and still in doubt about %.", subject(stopped, "is", "are"), t.name)
	}
}

// mentionAbsent names the participants that the coordinator would miss even if it were back, except those that mentionStopped names.
func (r *run) mentionAbsent(a *engine.Answer, t *tx) {
	absent := only(r.participants, func(id engine.NodeID) bool {
		if !r.runs(id) {
			return r.doubt(id, t) == nil
		}
		return !r.isCutOff() && cause.Cut(r.Past.Actions(), bank.CoordinatorID(), id).Happened()
	})
	if len(absent) > 0 {
		a.Explain("% unavailable too.", subject(absent, "is", "are"))
	}
}

// explainTermination is for a transaction whose outcome a participant reached, in a step, while the coordinator was gone.
func (r *run) explainTermination(a *engine.Answer, t *tx, step, gone engine.Moment) {
	n1, how := bank.CoordinatorID(), r.decision(step)
	allUp := len(only(t.participants(), r.isUp)) == len(t.participants())
	deciders := either(allUp && r.isFinished(t), "The participants", "The running participants")
	partly := r.written(t).First(func(m engine.Moment) bool { return settles(m) && r.informant(m) == n1 }).Happened()
	if partly {
		deciders = "Some participants"
	}
	switch {
	case how.N == guessed:
		a.Conclude(engine.Degraded, "Unsafe guess", "% % % on a guess, without %", deciders, r.outcome(t), t.name, n1)
		a.Explain("They agree only by luck: a node that they could not reach might have decided otherwise.")
	case r.informant(step) != 0:
		a.Conclude(engine.Good, "Not blocked", "% learned from % that % %", step.Node, r.informant(step), t.name, r.outcome(t))
		a.Explain("A participant that knows the outcome can pass it on. The longest doubt lasted %.", r.heldFor(t))
	default:
		a.Conclude(engine.Good, "Not blocked", "% % % without % and released their locks", deciders, r.outcome(t), t.name, n1)
		if held := r.heldFor(t); held > 0 {
			a.Explain("They were in doubt for up to %.", held)
		}
	}
	r.mentionStopped(a, t)
	if how.N == assumed {
		a.Explain("Deciding is safe only if every silent node really has crashed.")
	}
	if r.isNeeded(gone) {
		a.Verdict, a.Label = engine.Degraded, either(how.N == guessed, a.Label, "No coordinator")
		a.Explain("New transfers still need %, which %.", n1, either(r.runs(n1), "is cut off", r.condition(n1)))
		r.mentionAbsent(a, t)
	}
	r.becauseVoted(a, t, r.having(t, bank.Preparing))
	if r.protocol == ThreePhase && !r.written(t).First(wrote(bank.Committing, n1)).Happened() {
		sent := r.written(t).First(wrote(bank.Readying, n1)).Happened()
		r.becauseCrashed(a, t, either(sent, "sends PreCommit, and crashes before it commits", "crashes before it sends PreCommit, so it cannot have committed"))
	}
	r.becauseDecided(a, t, step)
	if r.written(t).Last(settles).Event != step.Event {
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
