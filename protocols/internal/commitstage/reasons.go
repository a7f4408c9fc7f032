package commitstage

import (
	"cmp"
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/cause"
	"quorumlab/protocols/kit/bank"
)

func (r *run) lastAction(verb string, id engine.NodeID) engine.Moment {
	return r.Past.Actions().Last(func(m engine.Moment) bool { return m.Name == verb && m.Node == id })
}

func (r *run) lastFault(id engine.NodeID) engine.Moment {
	return r.Past.Actions().Last(func(m engine.Moment) bool { return m.Node == id && engine.IsFault(m) })
}

func restarts(id engine.NodeID) func(engine.Moment) bool {
	return func(m engine.Moment) bool { return m.Name == "restart" && m.Node == id }
}

func (r *run) runs(id engine.NodeID) bool { return r.Links.Passes(id, id) }

// isApart reports whether a node and the coordinator cannot exchange messages.
func (r *run) isApart(id engine.NodeID) bool { return !r.Connected(bank.CoordinatorID(), id) }

// needed returns the participants whose accounts a transaction has touched, even if they have been removed since.
func (r *run) needed() []engine.NodeID {
	return only(r.IDs, func(id engine.NodeID) bool {
		return slices.ContainsFunc(r.touched, func(a bank.Account) bool { return a.Node == id })
	})
}

// condition says why a node does not run.
func (r *run) condition(id engine.NodeID) string {
	switch m := r.Member(id); {
	case m.ID == 0:
		return "has been removed"
	case m.Down:
		return "is down"
	case m.Paused:
		return "is paused"
	}
	return "awaits a manual step"
}

// explainApart says why a participant and the running coordinator cannot exchange messages.
func (r *run) explainApart(a *engine.Answer, id engine.NodeID) {
	switch n1 := bank.CoordinatorID(); {
	case !r.runs(id):
		a.Explain("% %.", id, r.condition(id))
	case r.Links.Passes(n1, id):
		a.Explain("Messages from % do not reach %.", id, n1).Citing(r.claimApart(id)...)
	case r.Links.Passes(id, n1):
		a.Explain("Messages from % do not reach %.", n1, id).Citing(r.claimApart(id)...)
	default:
		a.Explain("% is cut off from %.", id, n1).Citing(r.claimApart(id)...)
	}
}

// informant returns the node whose message made a participant write an outcome in a step, or 0 if it decided for itself.
func (r *run) informant(step engine.Moment) engine.NodeID {
	return cause.Subject(inStep(r.Past.Remembered("informant"), step))
}

// decision returns what [Assumed] or [Guessed] recorded in a step.
func (r *run) decision(step engine.Moment) engine.Moment {
	return inStep(r.Past.Remembered("decision"), step)
}

// guess returns the first step that decided a transaction against the protocol's rules.
func (r *run) guess(t *tx) engine.Moment {
	return r.written(t).First(func(m engine.Moment) bool { return isOutcome(m) && r.decision(m).N == guessed })
}

// abortedFreely reports whether the coordinator aborted a transaction although it had a yes vote from every participant.
func (r *run) abortedFreely(t *tx) bool {
	return r.aborted(t).Happened() && r.veto(t) == 0 && len(r.lateVoters(t)) == 0
}

// verb returns "commit" or "abort" for a step that wrote an outcome.
func verb(step engine.Moment) string {
	return either(step.N == int64(bank.Committing), "commit", "abort")
}

// veto returns the participant whose no vote made the coordinator abort a transaction, or 0.
func (r *run) veto(t *tx) engine.NodeID {
	if m := inStep(r.Past.Handled(bank.Vote{}), r.aborted(t)); m.Happened() && !m.Value.(bank.Vote).Yes {
		return m.Peer
	}
	return 0
}

// voters returns the participants that have voted yes on a transaction.
func (r *run) voters(t *tx) []engine.NodeID {
	return only(t.participants(), func(id engine.NodeID) bool { return r.doubtBegan(id, t).Happened() })
}

func (r *run) votersBefore(t *tx, step engine.Moment) []engine.NodeID {
	return only(r.voters(t), func(id engine.NodeID) bool { return r.doubtBegan(id, t).Event < step.Event })
}

// lateVoters returns the participants whose votes the coordinator did not have when it aborted a transaction.
func (r *run) lateVoters(t *tx) []engine.NodeID {
	sent := r.aborted(t)
	return only(t.participants(), func(id engine.NodeID) bool {
		received, _ := r.vote(id, t)
		return !received.Happened() || received.Event > sent.Event
	})
}

func (r *run) becauseBegun(a *engine.Answer, t *tx) {
	a.Because(t.begun, "", "% begins %", t.begun.Node, t.name)
}

// becauseLast adds the latest that the absence of a node has left to tell: a request without a response, or else the action that stopped
// the node, or else how far the last transaction came.
func (r *run) becauseLast(a *engine.Answer, absent engine.NodeID) {
	t, stop := &r.txs[len(r.txs)-1], r.lastFault(absent)
	switch c, end := r.starved(), r.endOf(t); {
	case c != nil:
		a.Because(c.sends[0], "", "% sends a request, and gets no response", c.Client).Citing(r.claimStarved(c)...)
	case stop.Happened() && !r.runs(absent):
		a.BecauseOf(stop)
	case end.Happened() && r.isFinished(t):
		a.Because(end, "", "% is the last transaction to finish", t.name)
	default:
		r.becauseBegun(a, t)
	}
}

// becauseCrashed describes the crash in which the coordinator left a transaction undecided, unless it came with another action.
func (r *run) becauseCrashed(a *engine.Answer, t *tx, how string) {
	n1 := bank.CoordinatorID()
	crash := r.Past.Actions().From(t.begun).First(at(n1))
	another := func(m engine.Moment) bool { return m.At == crash.At && m.Event != crash.Event }
	if crash.Name == "crash" && r.coordinator.Down && !r.decided(t).Happened() && !slices.ContainsFunc(r.Past.Actions(), another) {
		a.Because(crash, "", "% %", n1, how).Citing(claimCommit(n1, t, crash).Not())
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
	if cause.Between(first, last) > votesApart { // whatever held up a Prepare may be over by the last vote
		a.Because(first, r.atLog(first.Node, t), "% vote yes on %, the last at %, %", who(voters), t.name, last.At, effect)
		return
	}
	a.Because(last, r.atLog(voters[0], t), "% yes on %, %", subject(voters, "votes", "vote"), t.name, effect)
}

// becauseOutrun adds the coordinator's own commit, if that came before a participant decided without it.
func (r *run) becauseOutrun(a *engine.Answer, t *tx, step engine.Moment) {
	if commit := r.written(t).Before(step).First(wrote(bank.Committing, bank.CoordinatorID())); commit.Happened() {
		r.becauseDecided(a, t, commit)
	}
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
	a.Because(step, r.atLog(step.Node, t), "% %", step.Node, how).Citing(append(r.claimMissingAcks(t, step), claimStep(t, step))...)
}

// polled returns the step in which a node began the round that it ends by deciding: a participant's inquiry, or the coordinator's PreCommit.
func (r *run) polled(t *tx, decides engine.Moment) engine.Moment {
	return cmp.Or(r.inquiries(t, decides.Node).Before(decides).Last(nil), r.written(t).First(wrote(bank.Readying, decides.Node)))
}

// unheard reports whether a node that decided in a step had handled no message from a peer since it began that round, and claims that.
func (r *run) unheard(t *tx, decides engine.Moment, peer engine.NodeID) (engine.Claim, bool) {
	since := r.polled(t, decides)
	heard := r.Past.Heard(decides.Node, peer, engine.Moment{Event: decides.Event + 1})
	return engine.Claim{Kind: engine.ClaimsSilent, Node: decides.Node, Peer: peer, Since: since, At: decides}, heard.Event <= since.Event
}

// becauseAborted says why the coordinator aborted a transaction, if it did.
func (r *run) becauseAborted(a *engine.Answer, t *tx) {
	n1, step := bank.CoordinatorID(), r.aborted(t)
	switch pin := r.atLog(n1, t); {
	case r.veto(t) != 0:
		a.Because(step, pin, "% votes no, so % aborts %", r.veto(t), n1, t.name)
	case r.timedOut(t):
		a.Because(step, pin, "% gets no vote from % in time, so it aborts %", n1, anyOf(r.lateVoters(t)), t.name).Citing(r.claimLateVotes(t)...)
	case step.Happened():
		a.Because(step, pin, "% has every yes vote, but chooses to abort %", n1, t.name)
	case r.outcome(t) == "aborted" && t.id.By == n1 && !r.has(n1, t, bank.Aborting):
		a.Because(r.abortSent(t), pin, "% has no record of % after its restart, so it presumes an abort", n1, t.name)
	}
}

func (r *run) becauseReleased(a *engine.Answer, t *tx) {
	if m := r.written(t).Last(settles); r.has(m.Node, t, bank.Preparing) && len(r.doubters(t)) == 0 {
		does := either(len(r.settlers(t)) == len(t.participants()), "is the last participant to "+verb(m), verb(m)+"s")
		a.Because(m, r.atLog(m.Node, t), "% % %, and releases its locks", m.Node, does, t.name).Citing(claimStep(t, m))
	}
}

// settlers returns the participants that have written a transaction's outcome. One that never got its Prepare has not.
func (r *run) settlers(t *tx) []engine.NodeID {
	steps := r.written(t)
	return only(t.participants(), func(id engine.NodeID) bool { return isOutcome(steps.Last(at(id))) })
}

// everywhere follows a finished transaction's outcome.
func (r *run) everywhere(t *tx) string {
	return either(len(r.settlers(t)) == len(t.participants()), " at every participant", "")
}

// claimFinished claims a transaction's outcome, also at each participant that has written it.
func (r *run) claimFinished(t *tx) []engine.Claim {
	return append(r.claimEach(t, r.settlers(t)), r.claimOutcome(t))
}
