package saga

import (
	"cmp"
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/internal/callers"
	"quorumlab/protocols/internal/cause"
)

// This file explains the orders that have ended.

// delaysSought is how many orders, the newest, are examined for a delay.
const delaysSought = 32

// notable returns the newest order that has ended and has not taken the normal course, or else the one that ended last.
func (r *report) notable() *progress {
	turns := []string{memoRejected, memoGaveUp, memoCanceled, memoDenied, memoOverridden, memoResumed, memoFailed}
	turn := r.memos.Last(func(m engine.Moment) bool {
		return slices.Contains(turns, m.Text) && r.progressOf(Order{N: uint32(m.N)}).job.Phase.over()
	})
	if r.Past.Actions().First(engine.IsRepair).Happened() {
		for _, p := range slices.Backward(r.latest(delaysSought)) {
			if int64(p.N) > turn.N && r.wasDelayed(p) {
				return p
			}
		}
	}
	if turn.Happened() {
		return r.progressOf(Order{N: uint32(turn.N)})
	}
	return r.lastEnded()
}

// wasDelayed reports whether an order that has ended stood still for a retry interval, until a repair let its messages through.
func (r *report) wasDelayed(p *progress) bool {
	actions, n1 := r.Past.Actions(), Ordering.at()
	called, returned := r.Past.Called(p.job.Op), r.Past.Returned(p.job.Op)
	own := func(m engine.Moment) bool { return m.N == int64(p.N) && m.Text != memoRepeated }
	return slices.ContainsFunc(actions.From(called).Before(cmp.Or(returned, r.memo(p, memoEnded, 0))), func(repair engine.Moment) bool {
		before := actions.Before(repair)
		obstructed := cause.Cut(before, p.Customer, n1).Happened()
		for step := Ordering; step <= Shipping; step++ {
			obstructed = obstructed || cause.Apart(before, r.caller(step).at(), step.at()).Happened()
		}
		from, to := cmp.Or(r.memos.Before(repair).Last(own), called), cmp.Or(r.memos.From(repair).First(own), returned)
		return engine.IsRepair(repair) && obstructed && cause.Between(from, to) >= r.params.Again
	})
}

// explainEnded is for services that can complete orders. It tells the story of the most notable one.
func (r *report) explainEnded() {
	a, p, customers := r.a, r.notable(), r.OfRole("customer")
	switch denied := r.memo(p, memoDenied, 0); {
	case !p.job.Phase.over():
		if len(r.open) > 0 {
			a.Conclude(engine.Good, "In progress", "% is in progress, and each step commits on its own", r.open[0].name())
		}
	case callers.AllStopped(a) && !p.job.Kept:
		a.Conclude(engine.Good, "Customer stopped", "No customer is sending requests, so no new order is placed")
		a.Explain("The services are available, and an order needs no customer once they have accepted it.")
		if cause.Runs(r.Snapshot, customers[0]) {
			a.Label = "Customer idle"
			a.Explain("% has sent nothing since it restarted.", customers[0])
		}
		r.becauseBegun(r.lastEnded())
		r.becauseEnded(r.lastEnded())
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
	case p.rejecter() != 0:
		r.explainRejection(p)
		if r.lastEnded().job.Phase == done {
			a.Explain("Orders complete again.")
		}
	case p.job.Phase == done:
		r.explainCompletion(p)
	}
}

func (r *report) explainRejection(p *progress) {
	a, step := r.a, p.rejecter()
	r.becauseCommitted(p)
	r.becauseTurned(p)
	if step == Paying {
		a.Conclude(engine.Good, "Rejected", "Payment rejected %, so there was nothing to undo", p.name())
		a.Because(r.memo(p, memoPlaced, 0), "", "The Order service accepts %", p.name())
		a.Because(r.memo(p, memoEnded, 0), "", "The Order service cancels the order")
		return
	}
	release, refund := "Inventory releases the chair, at the Order service's request", "Payment refunds %, at the Order service's request"
	a.Conclude(engine.Good, "Compensated", "% rejected %, so the Order service undid the earlier steps", step.service(), p.name())
	if r.choreographed() {
		release, refund = "Inventory reacts to Shipping's event by releasing the chair", "Payment reacts to Inventory's event by refunding %"
		a.Conclude(engine.Good, "Compensated", "% rejected %, so each earlier service undid its own step", step.service(), p.name())
	}
	a.Because(r.memo(p, memoCompensated, Reserving), r.pin(p, Reserving), "%", release)
	a.Because(r.memo(p, memoCompensated, Paying), r.pin(p, Paying), refund, dollars(p.Price))
	r.explainExposure(p)
}

// explainExposure says for how long a compensated order's charge was visible.
func (r *report) explainExposure(p *progress) {
	charged, refunded := r.memo(p, memoCommitted, Paying), r.memo(p, memoCompensated, Paying)
	if !charged.Happened() || !refunded.Happened() {
		return
	}
	r.a.Explain("A compensation is a new transaction, not a rollback: % was out % for %. A saga has no isolation, so other transactions could see that.", p.Customer,
		dollars(p.Price), engine.Duration(refunded.At-charged.At))
	if n := r.books[Reserving].Misled; n > 0 {
		r.a.Explain("% found no chair in stock.", say.Count(n, "dirty read", "dirty reads"))
	}
}

func (r *report) explainCancellation(p *progress) {
	a := r.a
	if p.job.Kept {
		a.Conclude(engine.Degraded, "Partly undone", "% was refunded, but its parcel could not be recalled", p.name())
		a.Explain("Shipping is the pivot transaction: once it commits, no compensation brings the chair back. % has both the chair and the money.",
			p.Customer)
		r.becauseShipped(p)
		a.Because(r.memo(p, memoTooLate, Shipping), r.pin(p, Reserving), "Shipping can't recall the parcel, so the chair is not restocked")
	} else {
		a.Conclude(engine.Good, "Canceled", "% canceled % before it shipped, and its steps were undone", p.Customer, p.name())
		r.becauseCommitted(p)
		r.explainExposure(p)
	}
	r.becauseTurned(p)
	r.becauseEnded(p)
}

// explainGivingUp describes an order whose step ran out of attempts.
func (r *report) explainGivingUp(p *progress) {
	a, step, gaveUp := r.a, p.job.Top, r.memo(p, memoGaveUp, 0)
	committed := r.memo(p, memoCommitted, step)
	failed := r.memos.Before(gaveUp).Last(func(m engine.Moment) bool { return m.N == gaveUp.N && m.Node == step.at() })
	r.becauseTurned(p)
	switch {
	case p.job.Phase == done:
		a.Conclude(engine.Good, "Shipped anyway", "The Order service gave up on %, but Shipping shipped its parcel", p.name())
		a.Explain("A timeout doesn't mean that a step failed. Shipping can't be undone, so the order completed after all.")
		r.becauseShipped(p)
	case committed.Happened():
		a.Conclude(engine.Good, "Late step undone", "% timed out but did %, so the step was undone", step.service(),
			[...]string{Paying: "charge the card", Reserving: "reserve a chair", Shipping: "ship"}[step])
		a.Explain("A timeout doesn't mean that a step failed, so the orchestrator also compensates a step whose outcome is unknown.")
		a.Because(committed, r.pin(p, step), "% executes % for %, but the Order service doesn't hear in time", step.service(),
			step.request(false), p.name())
	case failed.Text == memoFailed:
		a.Conclude(engine.Good, "Out of attempts", "% returned errors, so the Order service gave up and undid %", step.service(), p.name())
		a.Explain("An error is retried, and only the last attempt starts the compensation.")
		a.Because(failed, r.pin(p, step), "% returns an error for %, and changes nothing", step.service(), p.name())
	default:
		a.Conclude(engine.Good, "Timed out", "The Order service gave up on %, and canceled %", step.service(), p.name())
		a.Explain("The order stayed open until % had confirmed that its own step never ran.", step.service())
	}
	if !committed.Happened() {
		r.becauseBegun(p)
		r.explainExposure(p)
	}
	r.becauseEnded(p)
}

// explainCompletion describes an order that needed no compensation.
func (r *report) explainCompletion(p *progress) {
	a, placed := r.a, r.memo(p, memoPlaced, 0)
	called, ended := r.Past.Called(p.job.Op), r.memo(p, memoEnded, 0)
	took := cause.Between(cmp.Or(called, placed), cmp.Or(r.Past.Returned(p.job.Op), ended)) // as the customer sees it
	failed, resumed, repeated := r.memo(p, memoFailed, 0), r.memo(p, memoResumed, 0), r.memo(p, memoRepeated, 0)
	switch {
	case resumed.Happened():
		a.Conclude(engine.Good, "Recovered", "The Order service resumed % from its saga log and completed it", p.name())
		a.Explain("No service held a lock meanwhile, but the order was open for %, with any committed steps visible.",
			cause.Between(placed, ended))
		a.Because(resumed, "", "The Order service reads its saga log, and resends the request at which it ends")
	case failed.Happened():
		who := stepOf(failed.Node)
		a.Conclude(engine.Good, "Retried", "% failed, but a retry completed % with nothing to undo", who.service(), p.name())
		a.Explain("Unlike a rejection, an error may be temporary. The order took %.", took)
		a.Because(failed, r.pin(p, who), "% fails and changes nothing, so it gets the message again", who.service())
	case r.wasDelayed(p):
		a.Conclude(engine.Good, "Delayed", "% completed with nothing to undo, but took %", p.name(), took)
		a.Explain("Each message is resent until it gets a response.")
		a.Because(called, "", "% places an order", p.Customer)
	case repeated.Happened():
		a.Conclude(engine.Good, "Completed", "% saw % more than once, but executed its step only once", stepOf(repeated.Node).service(), p.name())
		a.Explain("A message may be resent or duplicated, so each carries an idempotency key. The order took %.", took)
	default:
		a.Conclude(engine.Good, "Completed", "Every step of % committed, so there was nothing to undo", p.name())
		a.Explain("Each service committed its own step at once, and none held a lock for another.")
		r.becauseShipped(p)
	}
	r.becauseCommitted(p)
	if who := stepOf(repeated.Node); repeated.Happened() {
		a.Because(repeated, r.pin(p, who), "% recognizes the idempotency key and does not repeat its step", who.service())
	}
	r.becauseEnded(p)
}

func (r *report) becauseShipped(p *progress) {
	r.a.Because(r.memo(p, memoCommitted, Shipping), r.pin(p, Shipping), "Shipping ships the parcel for %", p.name())
}

// becauseEnded adds an order's refund, or else its end.
func (r *report) becauseEnded(p *progress) {
	if refunded := r.memo(p, memoCompensated, Paying); refunded.Happened() {
		r.a.Because(refunded, r.pin(p, Paying), "Payment refunds % for %", dollars(p.Price), p.name())
	} else {
		r.a.Because(r.memo(p, memoEnded, 0), "", "The Order service marks % as %", p.name(), p.job.Phase.String())
	}
}
