package commitstage

import (
	"cmp"
	"slices"

	"quorumlab/protocols/bank"
	"quorumlab/protocols/engine"
)

// Why a transaction aborted.
const (
	needsAll = "A commit needs a yes vote from every participant."
	mayAbort = "The coordinator may abort even if every participant voted yes."
)

// Answer says whether the participants agree, and whether any of them is blocked.
func (p Protocol) Answer(a *engine.Answer) {
	r := p.read(&a.Snapshot)
	if r.focus != nil && r.coordinator.ID != 0 {
		r.conclude(a, r.focus)
	}
	r.count(a)
}

func (r *run) conclude(a *engine.Answer, t *tx) {
	waiting := only(r.doubters(t), r.isUp)
	asked := slices.ContainsFunc(waiting, func(id engine.NodeID) bool { return r.doubt(id, t).Asked })
	voting := !r.coordinator.Down && !r.coordinator.Paused && r.open(t) != nil && r.open(t).Voting
	absent := only(r.participants, func(id engine.NodeID) bool { return r.Member(id).Down || r.Member(id).Paused })
	last := r.lastDecided()
	if len(absent) == 0 { // a cut link makes a participant absent, until an abort has shown the consequence
		absent = only(r.participants, func(id engine.NodeID) bool {
			return r.apart(id).Happened() && !(r.keepsAborting() && r.abortSent(last).Event > r.apart(id).Event)
		})
	}
	switch _, drift, _ := r.totals(); {
	case r.isSplit(t):
		r.explainSplit(a, t, drift)
	case drift != 0:
		a.Conclude(engine.Broken, "Money lost", "The balances total % % than at the start", r.amount(max(drift, -drift)), either(drift < 0, "less", "more"))
		a.Explain("Some participant's accounts do not reflect the transactions that committed.")
		a.Label = either(drift < 0, a.Label, "Money created")
		a.BecauseOf(r.fault)
		if guess := r.guess(t); guess.Happened() {
			r.becauseDecided(a, t, guess)
		}
		a.Because(r.Past.Present(), "", "The balances no longer add up")
	case len(a.Lost)+len(a.Violations) > 0: // the page has general words for these
	case len(waiting) > 0 && (r.coordinator.Down || asked && !voting):
		r.explainDoubt(a, t, waiting, asked)
	case r.coordinator.Down:
		r.explainWithoutCoordinator(a, t)
	case r.coordinator.Paused:
		r.explainPause(a, t)
	case len(absent) > 0 || r.keepsAborting():
		r.explainAborts(a, absent, last)
	case r.starved().Happened():
		a.Conclude(engine.Degraded, "Unavailable", "% gets no response to its request", r.starved().Node)
		a.Explain("It has been retrying since %.", r.starved().At)
		a.BecauseOf(cmp.Or(r.apart(r.starved().Node), r.fault))
		a.Because(r.starved(), "", "% sends a request", r.starved().Node)
		a.Because(r.Past.Present(), engine.At(r.starved().Node), "It is still retrying")
	case last == nil:
		a.Conclude(engine.Good, "In progress", "% is not decided yet", t.name)
		a.Explain("No node has logged an outcome.")
	case r.interrupted() >= 0 && r.outcome(&r.txs[r.interrupted()]) != "":
		r.explainRecovery(a, &r.txs[r.interrupted()])
	default:
		r.explainOutcome(a, last)
	}
}

// lastDecided returns the newest transaction that has an outcome.
func (r *run) lastDecided() *tx {
	if decided := r.decided(1); len(decided) > 0 {
		return decided[0]
	}
	return nil
}

// decided returns up to n of the recent transactions that have an outcome, newest first.
func (r *run) decided(n int) (txs []*tx) {
	const recent = 8
	for i := len(r.txs) - 1; i >= max(0, len(r.txs)-recent) && len(txs) < n; i-- {
		if r.outcome(&r.txs[i]) != "" {
			txs = append(txs, &r.txs[i])
		}
	}
	return txs
}

// keepsAborting reports whether the latest transaction aborted, and either the network is still impaired, or the one before it aborted
// too and nothing has been repaired since.
func (r *run) keepsAborting() bool {
	txs := r.decided(2)
	if len(txs) == 0 || r.outcome(txs[0]) != "aborted" {
		return false
	}
	repaired := r.Past.Actions().From(txs[0].begun).First(engine.IsRepair).Happened()
	return r.Impaired || len(txs) == 2 && r.outcome(txs[1]) == "aborted" && !repaired
}

// starved returns the call of a recent operation that a running client is still retrying.
func (r *run) starved() engine.Moment {
	for op := range r.Recent(64) {
		if r.Member(op.Client).Outside && r.isUp(op.Client) && r.hasRetried(op) {
			return r.Past.Called(op.ID)
		}
	}
	return engine.Moment{}
}

// explainDoubt is for running participants that wait for a decision.
func (r *run) explainDoubt(a *engine.Answer, t *tx, waiting []engine.NodeID, asked bool) {
	n1, first := bank.CoordinatorID(), waiting[0]
	locks := r.locks()
	informed := only(slices.Concat(r.having(t, bank.Committing), r.having(t, bank.Aborting)), bank.IsParticipant)
	allInDoubt := len(r.doubters(t)) == len(t.participants())
	switch {
	case !asked || r.protocol == ThreePhase:
		a.Conclude(engine.Degraded, "In doubt", "% not know yet whether % commits", subject(waiting, "does", "do"), t.name)
	case r.coordinator.Down && allInDoubt && r.has(n1, t, bank.Committing):
		a.Conclude(engine.Degraded, "Blocked", "% has committed %, but no participant can know that", n1, t.name)
		a.Explain("An abort would contradict its log.")
	case r.coordinator.Down && allInDoubt:
		a.Conclude(engine.Degraded, "Blocked", "Nobody can decide until the coordinator is back")
	case len(informed) > 0:
		a.Conclude(engine.Degraded, "Blocked", "% rather than guess, although % has %", subject(waiting, "waits", "wait"), t.name, r.outcome(t))
	default:
		a.Conclude(engine.Degraded, "Blocked", "% voted yes on %, and must wait for the decision", who(waiting), t.name)
	}
	a.Explain("Nothing is lost, but % %.", locks, either(locks == 1, "account stays locked", "accounts stay locked"))
	r.becauseVoted(a, t, waiting)
	if crash := r.lastAction("crash", n1); r.coordinator.Down && allInDoubt && crash.Happened() {
		a.Because(crash, engine.At(n1), "% %", n1, either(r.has(n1, t, bank.Committing),
			"logs a commit record, but crashes before any participant learns of it", "crashes before it logs a decision"))
	} else {
		fault := cmp.Or(r.apart(first), r.during(t, r.Past.Present(), first))
		if a.BecauseOf(fault); r.coordinator.Down && fault.Event != crash.Event {
			a.Explain("% is down too, so no new transaction can begin.", n1)
		}
	}
	if !asked {
		a.Because(r.Past.Present(), engine.At(first), "% has not heard the outcome, and keeps its locks", first)
		return
	}
	inquiry, asker := r.firstInquiry(t), waiting[len(waiting)/2]
	switch {
	case r.protocol == ThreePhase:
		a.Because(inquiry, "", "% times out, and asks the other nodes for their state", inquiry.Node)
		a.Because(r.Past.Present(), engine.At(first), "The termination protocol has not reached a decision")
		return
	case len(waiting) == 1 || !r.canTalk(waiting, inquiry):
		a.Because(inquiry, "", "% times out and asks the other nodes, but gets no answer", inquiry.Node)
	default:
		a.Because(inquiry, engine.At(asker), "% time out and ask each other, but % in doubt", who(waiting), either(len(waiting) == 2, "both are", "all are"))
	}
	a.Because(r.Past.Present(), engine.At(first), "% can't tell if % committed or aborted, so % must wait", who(waiting), n1, either(len(waiting) == 1, "it", "they"))
}

// explainWithoutCoordinator is for a crashed coordinator that no running participant is waiting for.
func (r *run) explainWithoutCoordinator(a *engine.Answer, t *tx) {
	n1 := bank.CoordinatorID()
	crash := r.lastAction("crash", n1)
	settles := func(m engine.Moment) bool { return atParticipant(m) && isOutcome(m) }
	// The focus may be an earlier transaction, about which a crashed participant is still in doubt.
	if newest := &r.txs[len(r.txs)-1]; r.written(newest).From(crash).First(settles).Happened() {
		t = newest
	}
	steps := r.written(t)
	first, last := steps.From(crash).First(settles), steps.Last(settles)
	verdict, label := engine.Good, "Not blocked"
	if r.isNeeded(crash) {
		verdict, label = engine.Degraded, "Coordinator down"
	}
	if !crash.Happened() || !first.Happened() {
		a.Conclude(engine.Degraded, "Coordinator down", "No new transaction can commit until the coordinator is back")
		a.Explain("No running participant is in doubt.")
		if a.Because(last, r.atLog(last.Node, t), "% finishes %", last.Node, t.name); !last.Happened() {
			a.Because(t.begun, "", "% begins %, which no running participant has prepared", t.begun.Node, t.name)
		}
		a.BecauseOf(crash)
		a.Because(r.Past.Present(), engine.At(n1), "% is still down", n1)
		return
	}
	deciders := either(r.locks() == 0, "The participants", "The running participants")
	a.Conclude(verdict, label, "% % % without % and released their locks", deciders, r.outcome(t), t.name, n1)
	how := r.decision(first)
	if how.N == guessed {
		a.Conclude(engine.Degraded, "Unsafe guess", "% % % on a guess, without %", deciders, r.outcome(t), t.name, n1)
		a.Explain("They agree only by luck: a node that they could not reach might have decided otherwise.")
	} else {
		a.Explain("They were in doubt for %.", r.heldFor(t))
	}
	if how.N == assumed {
		a.Explain("Deciding is safe only if every silent node really has crashed.")
	}
	if verdict == engine.Degraded {
		a.Explain("New transfers still need a coordinator.")
	}
	r.becauseVoted(a, t, r.having(t, bank.Preparing))
	switch ready := only(r.having(t, bank.Readying), bank.IsParticipant); {
	case r.protocol == TwoPhase || r.has(n1, t, bank.Committing):
		a.BecauseOf(crash)
	case len(ready) > 0:
		a.Because(crash, "", "% sends PreCommit, and crashes before it commits", n1)
	default:
		a.Because(crash, "", "% crashes before any participant has PreCommit, so it cannot have committed", n1)
	}
	r.becauseDecided(a, t, first)
	if last.Event != first.Event {
		r.becauseReleased(a, t)
	}
}

// explainPause is for a paused coordinator, unless a participant has asked for its decision.
func (r *run) explainPause(a *engine.Answer, t *tx) {
	n1 := bank.CoordinatorID()
	a.Conclude(engine.Degraded, "Coordinator paused", "No new transaction can commit while the coordinator is paused")
	a.Because(t.begun, "", "% begins %", t.begun.Node, t.name)
	a.BecauseOf(r.lastAction("pause", n1))
	if len(r.doubters(t)) > 0 {
		r.becauseVoted(a, t, r.doubters(t))
	} else {
		r.becauseReleased(a, t)
	}
	a.Because(r.Past.Present(), engine.At(n1), "% is still paused", n1)
}

// isNeeded reports whether a client, or a command given since a moment, is waiting for the coordinator.
func (r *run) isNeeded(since engine.Moment) bool {
	for op := range r.Recent(64) {
		_, transfer := op.In.(bank.Transfer)
		if _, begin := op.In.(bank.Begin); transfer || begin && op.Out == nil && op.Call > since.Event {
			return true
		}
	}
	return false
}

// explainAborts is for transactions that abort one after another, or will because participants are absent.
func (r *run) explainAborts(a *engine.Answer, absent []engine.NodeID, last *tx) {
	switch {
	case len(absent) > 0:
		a.Conclude(engine.Degraded, "Unavailable", "Transactions that need % cannot commit", who(absent))
	case len(r.noVoters(last)) > 0:
		a.Conclude(engine.Degraded, "Aborting", "Transactions abort because % no", subject(r.noVoters(last), "votes", "vote"))
	case r.abortedFreely(last):
		a.Conclude(engine.Degraded, "Aborting", "The coordinator chose to abort %", last.name)
	default:
		a.Conclude(engine.Degraded, "Aborting", "Transactions abort because votes do not arrive in time")
	}
	a.Explain("%", either(len(absent) == 0 && r.abortedFreely(last), mayAbort, needsAll))
	if t := r.focus; len(absent) > 0 && r.doubt(absent[0], t) != nil {
		a.Because(r.written(t).Last(wrote(bank.Preparing, absent[0])), r.atLog(absent[0], t), "% logs a prepared record for % and votes yes", absent[0], t.name)
		if outcome := r.outcome(t); outcome != "" {
			a.Explain("% %, which % will learn when it is back.", t.name, outcome, absent[0])
		}
	}
	if len(absent) == 0 {
		late := r.lateVoters(last)
		a.BecauseOf(r.during(last, r.abortSent(last), late...))
		r.becauseAborted(a, last)
		if r.becauseReleased(a, last); len(a.Why) < 3 {
			a.Because(last.begun, "", "% begins %", last.begun.Node, last.name)
		}
		return
	}
	fault := r.apart(absent[0])
	a.BecauseOf(fault)
	if last != nil && r.abortSent(last).Event > fault.Event {
		r.becauseAborted(a, last)
	}
	if len(a.Why) < 2 {
		a.Because(r.focus.begun, "", "% begins %, the latest transaction", r.focus.begun.Node, r.focus.name)
	}
	a.Because(r.Past.Present(), engine.At(absent[0]), "% still cannot get a vote from %", bank.CoordinatorID(), absent[0])
}

// explainRecovery is for a transaction that a fault interrupted, and that has ended.
func (r *run) explainRecovery(a *engine.Answer, t *tx) {
	n1, outcome := bank.CoordinatorID(), r.outcome(t)
	if len(r.doubters(t)) > 0 || r.guess(t).Happened() {
		r.explainOutcome(a, t)
		return
	}
	if outcome == "committed" && r.bypassed() {
		r.explainOutcome(a, t)
		a.Explain("It needed only the coordinator's links, which the fault did not cut.")
		return
	}
	a.Conclude(engine.Good, "Recovered", "% % at every participant, and its locks are released", t.name, outcome)
	if held := r.heldFor(t); held > 0 {
		a.Explain("Nothing was lost, but accounts were locked for %.", held)
	} else {
		a.Explain("Nothing was lost.")
	}
	a.BecauseOf(r.fault)
	released, repair := r.written(t).Last(atParticipant), r.Past.Actions().From(r.fault).Last(engine.IsRepair)
	restart := r.lastAction("restart", n1)
	crash := r.lastAction("crash", n1)
	interrupted := crash.Event > t.begun.Event && restart.Event > crash.Event && restart.Event < released.Event
	switch {
	case interrupted && r.protocol == TwoPhase && r.has(n1, t, bank.Committing) && t.id.By == n1:
		a.Because(restart, r.atLog(n1, t), "% restarts, finds its commit record for %, and resends Commit", n1, t.name)
	case interrupted && r.protocol == TwoPhase && outcome == "aborted":
		a.Because(restart, r.atLog(n1, t), "% restarts with no commit record for %, so it presumes an abort", n1, t.name)
	default:
		a.BecauseOf(repair)
		if outcome == "aborted" && crash.Event < t.begun.Event {
			r.becauseAborted(a, t)
		}
	}
	r.becauseReleased(a, t)
	if next := r.lastDecided(); next != nil && next != t && r.outcome(next) == "committed" && len(a.Why) < 4 {
		a.Because(r.written(next).First(isOutcome), r.atLog(n1, next), "New transactions commit again, such as %", next.name)
	}
	if len(a.Why) < 3 {
		r.becauseVoted(a, t, r.having(t, bank.Preparing))
	}
}

// explainOutcome is for a transaction that took its normal course.
func (r *run) explainOutcome(a *engine.Answer, t *tx) {
	n1, outcome := bank.CoordinatorID(), r.outcome(t)
	if len(r.doubters(t)) > 0 {
		a.Conclude(engine.Good, "In progress", "% %, and the participants are learning that", t.name, outcome)
	} else {
		a.Conclude(engine.Good, "Atomic", "% % at every participant", t.name, outcome)
	}
	a.Because(t.begun, "", "% begins %", t.begun.Node, t.name)
	switch guess := r.guess(t); {
	case guess.Happened():
		a.Explain("% guessed the outcome, so the nodes can agree only by luck.", guess.Node)
		r.becauseDecided(a, t, guess)
	case outcome == "aborted":
		a.Explain("%", either(r.abortedFreely(t), mayAbort, needsAll))
		r.becauseAborted(a, t)
	default:
		a.Explain("Every participant had voted yes.")
		r.becauseVoted(a, t, t.participants())
		a.Because(r.written(t).First(wrote(bank.Committing, n1)), r.atLog(n1, t), "% decides to commit", n1)
	}
	r.becauseReleased(a, t)
}

// explainSplit is for a transaction that one node has committed and another has aborted.
func (r *run) explainSplit(a *engine.Answer, t *tx, drift int64) {
	committed, aborted, steps := r.having(t, bank.Committing), r.having(t, bank.Aborting), r.written(t)
	if n1 := bank.CoordinatorID(); committed[0] == n1 && aborted[0] == n1 {
		a.Conclude(engine.Broken, "Decision reversed", "% committed %, but % then aborted it", who(committed), t.name, who(aborted))
	} else {
		a.Conclude(engine.Broken, "Split decision", "% committed %, but % aborted it", who(committed), t.name, who(aborted))
	}
	if drift != 0 {
		a.Explain("% %.", r.amount(max(drift, -drift)), either(drift < 0, "has vanished", "has appeared from nowhere"))
	}
	commit, abort := steps.First(wrote(bank.Committing, committed...)), steps.First(wrote(bank.Aborting, aborted...))
	if r.decision(commit).N == assumed && r.decision(abort).N == assumed {
		a.Explain("Each side took the other's silence for a crash, and decided alone. 2PC would wait.")
	} else if drift == 0 {
		a.Explain("Neither outcome can be undone.")
	}
	if ready := only(r.having(t, bank.Readying), bank.IsParticipant); len(ready) > 0 && len(ready) < len(t.participants()) {
		a.Because(steps.Last(wrote(bank.Readying, ready...)), engine.At(ready[0]).Row(voteRow(t)), "PreCommit reaches only %", who(ready))
	} else {
		r.becauseVoted(a, t, r.having(t, bank.Preparing))
	}
	second := slices.MaxFunc([]engine.Moment{commit, abort}, func(a, b engine.Moment) int { return cmp.Compare(a.Event, b.Event) })
	fault := r.during(t, second, bank.CoordinatorID(), abort.Node, commit.Node)
	if r.decision(abort).N == guessed { // a later fault would not have mattered if the decision had arrived
		fault = cmp.Or(r.Past.Actions().From(commit).Before(fault).First(engine.Is("delay", "drop", "hold")), fault)
	}
	a.BecauseOf(fault)
	r.becauseDecided(a, t, commit)
	r.becauseDecided(a, t, abort)
}
