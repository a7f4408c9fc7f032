package commitstage

import (
	"cmp"
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/cause"
	"quorumlab/protocols/kit/bank"
)

// explainRecovery reports whether the trace shows a disturbance that is over, and if so tells the one that ended last.
func (r *run) explainRecovery(a *engine.Answer) bool {
	var told *tx
	var explain func(*engine.Answer, *tx)
	for _, kind := range [...]struct { // of several that one transaction shows, the first says most
		shows   func(*tx) bool
		explain func(*engine.Answer, *tx)
	}{
		{r.isGuessed, r.explainOutcome},
		{r.isTerminated, r.explainTerminated},
		{r.learnedLate, r.explainHeldUp},
		{r.timedOut, r.explainTimeout},
		{r.wasHeldUp, r.explainHeldUp},
	} {
		t := r.newest(func(t *tx) bool { return kind.shows(t) && r.isFinished(t) })
		if t != nil && (told == nil || r.endOf(t).Event > r.endOf(told).Event) {
			told, explain = t, kind.explain
		}
	}
	if c := r.retried(); c != nil && (told == nil || c.sends[0].Event > r.endOf(told).Event) {
		r.explainRetry(a, c)
		return true
	}
	if told == nil {
		return false
	}
	explain(a, told)
	if others := r.timedOutAround(told); len(others) > 1 {
		a.Explain("Other transfers aborted for lack of a vote, most recently %.", others[len(others)-1].name)
	} else if len(others) == 1 {
		a.Explain("Another transfer, %, aborted without a vote from %.", others[0].name, anyOf(r.lateVoters(others[0]))).Citing(r.claimLateVotes(others[0])...)
	}
	return true
}

// timedOutAround returns the transactions in an unbroken series before and after one that timed out for lack of the same participant,
// oldest first. That is one whose vote it missed, or else the one that was in doubt longest.
func (r *run) timedOutAround(t *tx) (others []*tx) {
	absent := []engine.NodeID{longest(r.waits(r.written(t))).voted.Node}
	if r.timedOut(t) {
		absent = r.lateVoters(t)
	}
	alike := func(o *tx) bool {
		return r.timedOut(o) && slices.ContainsFunc(r.lateVoters(o), func(id engine.NodeID) bool { return slices.Contains(absent, id) })
	}
	at := slices.IndexFunc(r.txs, func(o tx) bool { return o.id == t.id })
	for i := at - 1; i >= max(0, at-recent) && r.timedOut(t) && alike(&r.txs[i]); i-- {
		others = slices.Insert(others, 0, &r.txs[i])
	}
	for i := at + 1; i < len(r.txs) && alike(&r.txs[i]); i++ {
		others = append(others, &r.txs[i])
	}
	return others
}

// endOf returns the step in which a transaction finished.
func (r *run) endOf(t *tx) engine.Moment {
	end := r.aborted(t)
	for _, w := range r.waits(r.written(t)) {
		if w.ended.Event > end.Event {
			end = w.ended
		}
	}
	return end
}

func (r *run) isGuessed(t *tx) bool { return r.guess(t).Happened() }

// termination returns the step in which a backup coordinator decided a transaction.
func (r *run) termination(t *tx) engine.Moment {
	return r.written(t).First(func(m engine.Moment) bool { return settles(m) && r.decision(m).N == assumed })
}

func (r *run) isTerminated(t *tx) bool { return r.termination(t).Happened() }

// decided returns the step in which the coordinator decided a transaction, if it did.
func (r *run) decided(t *tx) engine.Moment {
	return cmp.Or(r.aborted(t), r.written(t).First(wrote(bank.Committing, bank.CoordinatorID())))
}

// slack returns how long a message of a transaction can take without having been held up: four times as long as its fastest Prepare.
func (r *run) slack(t *tx) engine.Duration {
	return 4 * max(votesApart, cause.Between(t.begun, r.written(t).First(atParticipant)))
}

// learnedLate reports whether a participant stayed in doubt long after the coordinator had decided.
func (r *run) learnedLate(t *tx) bool {
	decided := r.decided(t)
	return decided.Happened() && slices.ContainsFunc(r.waits(r.written(t)), func(w wait) bool {
		return settles(w.ended) && min(w.length(), cause.Between(decided, w.ended)) > r.slack(t)
	})
}

// wasHeldUp reports whether a participant had to ask for the outcome, or was in doubt for longer than the protocol's rounds can take.
func (r *run) wasHeldUp(t *tx) bool {
	messages, w := engine.Duration(2+2*r.protocol), longest(r.waits(r.written(t)))
	asked := r.inquiries(t, t.participants()...).First(func(m engine.Moment) bool { // a node that restarts asks at once
		return !r.Past.Actions().First(func(o engine.Moment) bool { return o.At == m.At && restarts(m.Node)(o) }).Happened()
	})
	return settles(w.ended) && (asked.Happened() || w.length() > messages*r.slack(t))
}

// timedOut reports whether the coordinator aborted a transaction for lack of a vote.
func (r *run) timedOut(t *tx) bool {
	return r.aborted(t).Happened() && len(r.lateVoters(t)) > 0 && r.veto(t) == 0
}

func (r *run) explainTerminated(a *engine.Answer, t *tx) {
	step := r.termination(t)
	a.Conclude(engine.Good, "Terminated", "% % % without %, as the backup coordinator", step.Node, r.outcome(t), t.name, bank.CoordinatorID()).
		Citing(claimStep(t, step))
	r.explainLocked(a, t)
	r.becauseVoted(a, t, r.votersBefore(t, step))
	r.becauseOutrun(a, t, step)
	r.becauseDecided(a, t, step)
	r.becauseResumed(a, t)
}

func (r *run) explainLocked(a *engine.Answer, t *tx) {
	a.Explain("Nothing was lost, but % kept accounts locked for up to %.", t.name, r.heldFor(t))
}

// explainHeldUp is for a transaction whose decision came late to some participant.
func (r *run) explainHeldUp(a *engine.Answer, t *tx) {
	n1, w, decided := bank.CoordinatorID(), longest(r.waits(r.written(t))), r.decided(t)
	a.Conclude(engine.Good, "Unblocked", "% %%, and its locks are released", t.name, r.outcome(t), r.everywhere(t)).Citing(r.claimFinished(t)...)
	r.explainLocked(a, t)
	r.explainRelease(a, t, w)
	r.becauseVoted(a, t, r.voters(t))
	restart := r.Past.Actions().From(t.begun).Before(w.ended).Last(restarts(n1))
	recovers := restart.Happened() && t.id.By == n1 && r.informant(w.ended) == n1 && !r.has(n1, t, bank.Readying)
	resent := r.commitsSent(t, n1, 0).From(restart).First(nil)
	switch {
	case recovers && !decided.Happened():
		a.Because(restart, r.atLog(n1, t), "% restarts with no commit record for %, so it presumes an abort", n1, t.name)
	case recovers && decided.Event < restart.Event && resent.Happened() && resent.At == restart.At:
		a.Because(restart, r.atLog(n1, t), "% restarts, finds its commit record for %, and resends Commit", n1, t.name).
			Citing(engine.Claim{Kind: engine.ClaimsResent, Node: n1, Item: "Commit", Since: decided, At: resent})
	case r.aborted(t).Happened():
		r.becauseAborted(a, t)
	case decided.Happened() && decided.Event < w.ended.Event:
		r.becauseDecided(a, t, decided)
	}
	if by := r.informant(w.ended); by != 0 {
		a.Because(w.ended, r.atLog(w.ended.Node, t), "% learns from % that % %, and releases its locks after %", w.ended.Node, by, t.name,
			r.outcome(t), w.length()).Citing(claimStep(t, w.ended))
	}
	r.becauseResumed(a, t)
}

// explainRelease says which message ended a wait, and why that came no sooner.
func (r *run) explainRelease(a *engine.Answer, t *tx, w wait) {
	id, by := w.ended.Node, r.informant(w.ended)
	if by == 0 {
		return
	}
	sent := engine.Moment{Event: r.Past.Heard(id, by, engine.Moment{Event: w.ended.Event + 1}).N}
	commits, responds := r.commitsSent(t, by, id), r.Past.Heard(by, id, engine.Moment{Event: sent.Event + 1}).Event == sent.Event
	switch decided := r.decided(t); {
	case sent.Event == decided.Event && cause.Between(decided, w.ended) > r.slack(t):
		a.Explain("The wait ended when % handled the decision that % had sent at %.", id, by, decided.At)
	case sent.Event == decided.Event:
		a.Explain("The wait ended once % had decided.", by)
	case inStep(commits, sent).Happened() && commits[0].Event < sent.Event && !responds:
		a.Explain("The wait ended when a Commit that % had resent got through to %.", by, id).
			Citing(engine.Claim{Kind: engine.ClaimsResent, Node: by, Peer: id, Item: "Commit", Since: commits[0], At: inStep(commits, sent)})
	case len(r.inquiries(t, id).Before(sent)) > 0:
		a.Explain("% had asked for the outcome, and the wait ended when % told it.", id, by)
	}
}

// commitsSent returns the Commit messages of a transaction that one node sent to another, or to any if that is 0.
func (r *run) commitsSent(t *tx, from, to engine.NodeID) (sent engine.Moments) {
	for _, m := range r.Past.Sent(bank.Commit{}).From(t.begun) {
		if m.Node == from && (to == 0 || m.Peer == to) && m.Value.(bank.Commit).ID == t.id {
			sent = append(sent, m)
		}
	}
	return sent
}

func (r *run) explainTimeout(a *engine.Answer, t *tx) {
	a.Conclude(engine.Good, either(r.resumed(t) != nil, "Recovered", "Aborted"), "% aborted, because % had no vote from % in time", t.name,
		bank.CoordinatorID(), anyOf(r.lateVoters(t))).Citing(append(r.claimLateVotes(t), r.claimOutcome(t))...)
	a.Explain("% % changed no balance, and holds no locks.", needsAll, t.name)
	r.becauseBegun(a, t)
	r.becauseAborted(a, t)
	r.becauseResumed(a, t)
}

// resumed returns the first committed transaction that began after one, or nil.
func (r *run) resumed(t *tx) *tx {
	for i := range r.txs {
		if next := &r.txs[i]; next.begun.Event > t.begun.Event && r.outcome(next) == "committed" {
			return next
		}
	}
	return nil
}

func (r *run) becauseResumed(a *engine.Answer, t *tx) {
	if next := r.resumed(t); next != nil {
		step := r.written(next).First(isOutcome)
		a.Because(step, r.atLog(step.Node, next), "% is the next transaction that commits", next.name).Citing(claimCommit(0, next, step))
	}
}

// retried returns the latest transfer that got its response only after a retry, or nil.
func (r *run) retried() *call {
	for op := range r.Recent(recent) {
		if _, transfer := op.In.(bank.Transfer); transfer && op.Out != nil {
			if c := r.callOf(op); len(c.sends) > 1 {
				return &c
			}
		}
	}
	return nil
}

func (r *run) explainRetry(a *engine.Answer, c *call) {
	b, _ := bank.BeginOf(c.ID, c.In)
	sent, retry, returned := c.sends[0], c.sends.Last(nil), r.Past.Returned(c.ID)
	outcome := either(c.Acknowledged(), "committed", "aborted")
	claim := engine.Claim{Kind: engine.ClaimsCommitted, Op: c.ID, At: returned, Denied: !c.Acknowledged()}
	a.Conclude(engine.Good, "Delayed", "% %, but % waited % for the response", b.Tx, outcome, c.Client, cause.Between(sent, returned)).Citing(claim)
	a.Explain("It sent the request % times.", len(c.sends))
	a.Because(sent, "", "% sends its request for %", c.Client, b.Tx)
	a.Because(retry, "", "% has no response yet, and retries", c.Client).Citing(r.claimRetried(c, retry, retry)...)
	a.Because(returned, engine.At(c.Client), "% learns that % %", c.Client, b.Tx, outcome).Citing(claim)
}
