package commitstage

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/cause"
	"quorumlab/protocols/kit/bank"
)

// explainRecovery reports whether the trace shows a disturbance that is over, and if so tells the one that ended last.
func (r *run) explainRecovery(a *engine.Answer) bool {
	if !r.fault.Happened() {
		return false
	}
	var told *tx
	var explain func(*engine.Answer, *tx)
	for _, kind := range [...]struct { // of several that one transaction shows, the first says most
		shows   func(*tx) bool
		explain func(*engine.Answer, *tx)
	}{
		{r.isGuessed, r.explainOutcome},
		{r.isTerminated, r.explainTerminated},
		{r.wasHeldUp, r.explainHeldUp},
		{r.timedOut, r.explainTimeout},
		{r.wasAskedAbout, r.explainHeldUp},
	} {
		t := r.newest(func(t *tx) bool { return kind.shows(t) && r.isFinished(t) })
		if t != nil && (told == nil || r.endOf(t) > r.endOf(told)) {
			told, explain = t, kind.explain
		}
	}
	if told == nil {
		return r.explainRetry(a)
	}
	explain(a, told)
	other := r.newest(func(t *tx) bool { return t != told && r.timedOut(t) })
	if r.newest(func(t *tx) bool { return t != told && t != other && r.timedOut(t) }) != nil {
		a.Explain("Other transfers aborted for lack of a vote, most recently %.", other.name)
	} else if other != nil {
		a.Explain("Another transfer, %, aborted without a vote from %.", other.name, anyOf(r.lateVoters(other)))
	}
	return true
}

// endOf returns the event at which a transaction finished.
func (r *run) endOf(t *tx) int64 { return max(r.abortSent(t).Event, r.written(t).Last(settles).Event) }

func (r *run) isGuessed(t *tx) bool { return r.guess(t).Happened() }

// termination returns the step in which a backup coordinator decided a transaction.
func (r *run) termination(t *tx) engine.Moment {
	return r.written(t).First(func(m engine.Moment) bool { return settles(m) && r.decision(m).N == assumed })
}

func (r *run) isTerminated(t *tx) bool { return r.termination(t).Happened() }

// wasHeldUp reports whether a participant was in doubt about a transaction when a repair let it reach the coordinator again.
func (r *run) wasHeldUp(t *tx) bool {
	actions, steps := r.Past.Actions(), r.written(t)
	return slices.ContainsFunc(t.participants(), func(id engine.NodeID) bool {
		voted, ended := steps.First(wrote(bank.Preparing, id)), steps.Last(at(id))
		return voted.Happened() && slices.ContainsFunc(actions.From(voted).Before(ended), func(m engine.Moment) bool {
			return engine.IsRepair(m) && cause.Apart(actions.Before(m), bank.CoordinatorID(), id).Happened()
		})
	})
}

// timedOut reports whether the coordinator aborted a transaction for lack of a vote.
func (r *run) timedOut(t *tx) bool {
	return r.abortSent(t).Happened() && len(r.lateVoters(t)) > 0 && len(r.noVoters(t)) == 0
}

func (r *run) wasAskedAbout(t *tx) bool { return r.firstInquiry(t, t.participants()).Happened() }

func (r *run) explainTerminated(a *engine.Answer, t *tx) {
	step := r.termination(t)
	a.Conclude(engine.Good, "Terminated", "% % % without %, as the backup coordinator", step.Node, r.outcome(t), t.name, bank.CoordinatorID())
	a.Explain("Nothing was lost, but accounts were locked for up to %.", r.heldFor(t))
	r.becauseVoted(a, t, r.having(t, bank.Preparing))
	r.becauseDecided(a, t, step)
	r.becauseResumed(a, t)
}

// explainHeldUp is for a transaction whose decision came late to some participant.
func (r *run) explainHeldUp(a *engine.Answer, t *tx) {
	n1, steps := bank.CoordinatorID(), r.written(t)
	a.Conclude(engine.Good, "Unblocked", "% % at every participant, and its locks are released", t.name, r.outcome(t))
	a.Explain("Nothing was lost, but accounts were locked for up to %.", r.heldFor(t))
	r.becauseVoted(a, t, r.having(t, bank.Preparing))
	last, decided := steps.Last(settles), steps.First(wrote(bank.Committing, n1))
	restart := r.Past.Actions().From(t.begun).Before(last).Last(restarts(n1))
	recovers := restart.Happened() && t.id.By == n1 && r.informant(last) == n1 && !r.has(n1, t, bank.Readying)
	switch {
	case recovers && r.has(n1, t, bank.Committing):
		a.Because(restart, r.atLog(n1, t), "% restarts, finds its commit record for %, and resends Commit", n1, t.name)
	case recovers:
		a.Because(restart, r.atLog(n1, t), "% restarts with no commit record for %, so it presumes an abort", n1, t.name)
	case decided.Happened():
		r.becauseDecided(a, t, decided)
	default:
		r.becauseAborted(a, t)
	}
	r.becauseReleased(a, t)
	r.becauseResumed(a, t)
}

func (r *run) explainTimeout(a *engine.Answer, t *tx) {
	a.Conclude(engine.Good, "Recovered", "% aborted, because % had no vote from % in time", t.name, bank.CoordinatorID(), anyOf(r.lateVoters(t)))
	a.Explain("% % changed no balance, and holds no locks.", needsAll, t.name)
	r.becauseBegun(a, t)
	r.becauseAborted(a, t)
	r.becauseResumed(a, t)
}

// becauseResumed adds the first commit after a transaction has ended everywhere.
func (r *run) becauseResumed(a *engine.Answer, t *tx) {
	ended := r.endOf(t)
	for i := range r.txs {
		if next := &r.txs[i]; next.begun.Event > ended && r.outcome(next) == "committed" {
			a.Because(r.written(next).First(isOutcome), r.atLog(bank.CoordinatorID(), next), "New transactions commit again, starting with %", next.name)
			return
		}
	}
}

// explainRetry reports whether a client had to retry a transfer before it got the outcome, and if so tells that.
func (r *run) explainRetry(a *engine.Answer) bool {
	for op := range r.Recent(recent) {
		called, returned := r.Past.Called(op.ID), r.Past.Returned(op.ID)
		retry := r.Past.Handled(bank.Retry{}).From(called).Before(returned).First(at(op.Client))
		if _, transfer := op.In.(bank.Transfer); !transfer || !retry.Happened() {
			continue
		}
		b, _ := bank.BeginOf(op.ID, op.In)
		outcome := either(op.Acknowledged(), "committed", "aborted")
		a.Conclude(engine.Good, "Delayed", "% %, but % waited % for the response", b.Tx, outcome, op.Client, cause.Between(called, returned))
		a.Explain("Nothing was lost, and no participant was blocked.")
		a.Because(called, "", "% sends its request for %", op.Client, b.Tx)
		a.Because(retry, "", "% has no response yet, and retries", op.Client)
		a.Because(returned, engine.At(op.Client), "% learns that % %", op.Client, b.Tx, outcome)
		return true
	}
	return false
}
