package saga

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/internal/cause"
)

// This file explains the orders that have ended.

// delaysSought is how many orders, the newest, are examined for a delay.
const delaysSought = 16

// notable returns the newest order that has ended and has not taken the normal course, or else the one that ended last.
func (r *report) notable() *progress {
	turns := []string{memoRejected, memoGaveUp, memoCanceled, memoDenied, memoOverridden, memoResumed, memoFailed}
	turn := r.memos.Last(func(m engine.Moment) bool {
		return slices.Contains(turns, m.Text) && r.orderOf(m).job.Phase.over()
	})
	for _, p := range slices.Backward(r.latest(delaysSought)) {
		if int64(p.N) > turn.N && p.job.Phase == done && r.wasDelayed(r.courseOf(p)) {
			return p
		}
	}
	if turn.Happened() {
		return r.orderOf(turn)
	}
	return r.lastEnded()
}

// wasDelayed reports whether an order made no progress for as long as a service waits before it resends a message.
func (r *report) wasDelayed(c course) bool {
	wait, _ := c.longestWait()
	if r.choreographed() {
		wait -= r.params.Relay
	}
	return wait >= r.params.Again
}

// explainEnded is for services that can complete orders. It tells the story of the most notable one.
func (r *report) explainEnded() {
	a, p, customers := r.a, r.notable(), r.OfRole("customer")
	switch denied := r.memo(p, memoDenied, 0); {
	case !p.job.Phase.over():
		if len(r.open) > 0 {
			a.Conclude(engine.Good, "In progress", "% is still in progress", r.open[0].name())
		}
	case !slices.ContainsFunc(customers, r.isActive) && !p.job.Kept:
		a.Conclude(engine.Good, "Customer stopped", "No customer is sending requests, so no new order is placed")
		a.Explain("The services are running, and an order needs no customer once they have accepted it.")
		if len(customers) > 0 && r.runs(customers[0]) && r.History.Totals(customers[0]).Open > 0 {
			a.Label = "Customer idle"
			a.Explain("% lost its last request in a crash, and has sent none since.", customers[0])
		}
		r.becauseBegun(r.lastEnded())
		r.becauseMarked(r.lastEnded())
	case r.overridden(p):
		r.explainOverride(p)
	case denied.Happened():
		a.Conclude(engine.Good, "Not canceled", "% stands, because no service reacts to a cancellation", p.name())
		a.Explain("Without an orchestrator, no service knows every step. A cancellation would need its own event, and a handler in each service.")
		r.becauseShipped(p)
		a.Because(r.Past.Handled(Cancel{}).Before(denied).Last(nil), "", "% asks to cancel the order", p.Customer)
		a.Because(denied, "", "The Order service has no saga log to run backward, and refuses")
	case p.job.Back:
		r.explainCancellation(p)
	case r.memo(p, memoGaveUp, 0).Happened():
		r.explainGivingUp(p)
		r.mentionRecovery(p)
	case p.rejecter() != 0:
		r.explainRejection(p)
		r.mentionRecovery(p)
	case p.job.Phase == done:
		r.explainCompletion(p)
	}
}

// mentionRecovery says so if the order that ended last has completed, and came after one that did not.
func (r *report) mentionRecovery(p *progress) {
	if last := r.lastEnded(); p.job.Phase != done && last.job.Phase == done {
		r.a.Explain("Since then, % has completed.", last.name()).Citing(r.outcome(last))
	}
}

func (r *report) explainRejection(p *progress) {
	a, step := r.a, p.rejecter()
	r.becauseCommitted(p)
	r.becauseTurned(p)
	if step == Paying {
		a.Conclude(engine.Good, "Rejected", "Payment rejected %, so there was nothing to undo", p.name()).Citing(r.outcome(p))
		r.becausePlaced(p)
		r.becauseMarked(p)
		return
	}
	release, refund := "Inventory releases the chair, at the Order service's request", "Payment refunds %, at the Order service's request"
	a.Conclude(engine.Good, "Compensated", "% rejected %, so the Order service undid the earlier steps", step.service(), p.name())
	if r.choreographed() {
		release, refund = "Inventory reacts to Shipping's event by releasing the chair", "Payment reacts to Inventory's event by refunding %"
		a.Conclude(engine.Good, "Compensated", "% rejected %, so each earlier service undid its own step", step.service(), p.name())
	}
	released, refunded := r.memo(p, memoCompensated, Reserving), r.memo(p, memoCompensated, Paying)
	a.Because(released, r.pin(p, Reserving), "%", release).Citing(recorded(released))
	a.Because(refunded, r.pin(p, Paying), refund, dollars(p.Price)).Citing(recorded(refunded))
	r.explainExposure(p)
}

// explainExposure says for how long a compensated order's charge was visible.
func (r *report) explainExposure(p *progress) {
	charged, refunded := r.memo(p, memoCommitted, Paying), r.memo(p, memoCompensated, Paying)
	if !charged.Happened() || !refunded.Happened() {
		return
	}
	r.a.Explain("A compensation is a new transaction, not a rollback: % was out % for %. A saga has no isolation, so other transactions could see that.", p.Customer,
		dollars(p.Price), cause.Between(charged, refunded)).Citing(recorded(charged), recorded(refunded))
	if n := r.books[Reserving].Misled; n > 0 {
		r.a.Explain("% found no chair in stock.", say.Count(n, "dirty read", "dirty reads"))
	}
}

func (r *report) explainCancellation(p *progress) {
	a := r.a
	if p.job.Kept {
		a.Conclude(engine.Degraded, "Partly undone", "% was refunded, but its parcel could not be recalled", p.name()).
			Citing(r.facts(p, memoCompensated, Paying)...)
		a.Explain("Shipping is the pivot transaction: once it commits, no compensation brings the chair back. % has both the chair and the money.",
			p.Customer).Citing(r.facts(p, memoCommitted, Shipping)...)
		r.becauseShipped(p)
		tooLate := r.memos.From(r.memo(p, memoCanceled, 0)).First(func(m engine.Moment) bool { return m.Text == memoTooLate && m.N == int64(p.N) })
		a.Because(tooLate, r.pin(p, Reserving), "Shipping can't recall the parcel, so the chair is not restocked")
	} else {
		a.Conclude(engine.Good, "Canceled", "% canceled % before it shipped, and its steps were undone", p.Customer, p.name()).Citing(r.outcome(p))
		r.becauseCommitted(p)
		r.explainExposure(p)
	}
	r.becauseTurned(p)
	r.becauseEnded(p)
}

// explainGivingUp describes an order whose step ran out of attempts.
func (r *report) explainGivingUp(p *progress) {
	a, t := r.a, r.timeoutOf(p)
	who, committed := t.step.service(), r.memo(p, memoCommitted, t.step)
	switch {
	case p.job.Phase == done:
		a.Conclude(engine.Good, "Shipped anyway", "The Order service gave up on %, but Shipping shipped its parcel", p.name()).Citing(recorded(committed))
		a.Explain("A timeout doesn't mean that a step failed. Shipping can't be undone, so the order completed after all.").Citing(r.outcome(p))
		r.becauseShipped(p)
	case committed.Happened():
		a.Conclude(engine.Good, "Late step undone", "% timed out but did %, so the step was undone", who,
			[...]string{Paying: "charge the card", Reserving: "reserve a chair", Shipping: "ship"}[t.step]).Citing(r.facts(p, memoCompensated, t.step)...)
		a.Explain("A timeout doesn't mean that a step failed, so the orchestrator also compensates a step whose outcome is unknown.")
		a.Because(committed, r.pin(p, t.step), "% executes % for % and commits", who, t.step.request(false), p.name()).Citing(recorded(committed))
	case len(t.errors) >= len(t.attempts):
		a.Conclude(engine.Good, "Out of attempts", "% returned an error for every attempt, so % was canceled", who, p.name()).Citing(r.outcome(p))
		a.Explain("Unlike a rejection, an error starts the compensation only when no attempt is left.")
		failed := r.memos.Before(t.gaveUp).Last(func(m engine.Moment) bool { return m.N == t.gaveUp.N && m.Text == memoFailed })
		a.Because(failed, r.pin(p, t.step), "% returns an error for %, and changes nothing", who, p.name())
	default:
		a.Conclude(engine.Good, "Timed out", "The Order service gave up on %, and canceled %", who, p.name()).Citing(r.outcome(p))
		a.Explain("The order stayed open until % had confirmed that it had nothing to undo.", who)
	}
	r.becauseGaveUp(t)
	if committed.Happened() { // that may be long after the trouble began
		a.Because(t.attempts.First(nil), "", "The Order service sends % for %", t.step.request(false), p.name())
	} else {
		r.becauseBegun(p)
		r.explainExposure(p)
	}
	r.becauseEnded(p)
}

// explainCompletion describes an order that needed no compensation.
func (r *report) explainCompletion(p *progress) {
	a, c, completed := r.a, r.courseOf(p), r.outcome(p)
	failed, resumed, repeated := r.memo(p, memoFailed, 0), r.memo(p, memoResumed, 0), r.memo(p, memoRepeated, 0)
	var retries engine.Moments
	if failed.Happened() {
		if committed := r.memo(p, memoCommitted, stepOf(failed.Node)); committed.Event > failed.Event {
			retries = r.attempts(p, stepOf(failed.Node), committed)
		}
	}
	switch {
	case resumed.Happened():
		a.Conclude(engine.Good, "Recovered", "The Order service resumed % from its saga log and completed it", p.name()).Citing(completed)
		a.Explain("The order took %. It held no database lock meanwhile, so others could see each step that had taken effect.", c.took())
		again := r.Past.Sent(Request{}).From(resumed).First(func(m engine.Moment) bool { return m.Value.(Request).Order.N == p.N })
		a.Because(resumed, "", "The Order service finds % unfinished in its saga log, and resends it", engine.KindOf(again.Value)).
			Citing(resent(r.attempts(p, stepOf(again.Peer), engine.Moment{Event: resumed.Event + 1})))
	case len(retries) > 1:
		who := stepOf(failed.Node)
		a.Conclude(engine.Good, "Retried", "% failed, but a retry completed % with nothing to undo", who.service(), p.name()).Citing(completed, resent(retries))
		a.Explain("Unlike a rejection, an error may be temporary. The order took %.", c.took())
		errors := matching(r.memos, func(m engine.Moment) bool { return m.N == failed.N && m.Node == failed.Node && m.Text == memoFailed })
		a.Because(failed, r.pin(p, who), "% has run into % for %, and changed nothing", who.service(), say.Count(len(errors), "error", "errors"), p.name())
	case r.wasDelayed(c):
		a.Conclude(engine.Good, "Delayed", "% completed with nothing to undo, but took %", p.name(), c.took()).Citing(completed)
		if wait, until := c.longestWait(); until.Node == p.Customer {
			a.Explain("% learned the outcome only % after the order had ended.", p.Customer, wait)
			r.becauseMarked(p)
		} else {
			a.Explain("An order can wait between two steps, because it holds no database lock.")
			a.Because(until, "", "% moves on at %, after % without progress", p.name(), stepOf(until.Node).subject(), wait)
		}
	default:
		r.explainSuccess(p, repeated)
		return
	}
	a.Because(c[0], "", "% orders a chair", p.Customer)
	if end := c.end(); end.Node == p.Customer {
		a.Because(end, "", "% learns that % has completed", p.Customer, p.name()).Citing(engine.Claim{Kind: engine.ClaimsAcknowledged, At: end, Op: p.job.Op})
	} else {
		r.becauseMarked(p)
	}
}

// explainSuccess describes an order that nothing held up. repeated is where a service recognized a duplicate, if any did.
func (r *report) explainSuccess(p *progress, repeated engine.Moment) {
	a, steps := r.a, r.facts(p, memoCommitted, Paying, Reserving, Shipping)
	if who := stepOf(repeated.Node); repeated.Happened() {
		a.Conclude(engine.Good, "Completed", "% saw % more than once, but executed its step only once", who.service(), p.name()).Citing(steps...)
		a.Explain("A message may arrive more than once, so each carries an idempotency key.")
		a.Because(repeated, r.pin(p, who), "% recognizes the idempotency key and does not repeat its step", who.service())
	} else {
		a.Conclude(engine.Good, "Completed", "Every step of % committed, so there was nothing to undo", p.name()).Citing(steps...)
		a.Explain("Each service committed its own step at once, and none held a database lock for another.").Citing(steps...)
		r.becauseShipped(p)
	}
	r.becauseCommitted(p)
	r.becauseMarked(p)
}

func (r *report) becauseShipped(p *progress) {
	shipped := r.memo(p, memoCommitted, Shipping)
	r.a.Because(shipped, r.pin(p, Shipping), "Shipping ships the parcel for %", p.name()).Citing(recorded(shipped))
}

// becauseEnded adds an order's refund, or else its end.
func (r *report) becauseEnded(p *progress) {
	if refunded := r.memo(p, memoCompensated, Paying); refunded.Happened() {
		r.a.Because(refunded, r.pin(p, Paying), "Payment refunds % for %", dollars(p.Price), p.name()).Citing(recorded(refunded))
	} else {
		r.becauseMarked(p)
	}
}

// becauseMarked adds an order's end, unless a cancellation has opened it again.
func (r *report) becauseMarked(p *progress) {
	if p.job.Phase.over() {
		r.a.Because(r.memo(p, memoEnded, 0), "", "The Order service marks % as %", p.name(), p.job.Phase.String()).Citing(r.outcome(p))
	}
}
