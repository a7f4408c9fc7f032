package saga

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/internal/cause"
)

// This file explains the orders that have ended.

// lastIncident returns the last fault, or the command that made a service fail.
func (r *report) lastIncident() engine.Moment {
	fault := r.Past.Actions().Last(engine.IsFault)
	if failing := r.Past.Handled(Fail{}).From(fault).Last(nil); failing.Happened() {
		return failing
	}
	return fault
}

func (r *report) becauseOf(incident engine.Moment) {
	if _, ok := incident.Value.(Fail); ok {
		r.a.Because(incident, "", "% starts to return errors", stepOf(incident.Node).service())
	} else {
		r.a.BecauseOf(incident)
	}
}

// explainLastIncident tells the story of the order that the last incident affected, or else of the last one that ended.
func (r *report) explainLastIncident() {
	a, incident := r.a, r.lastIncident()
	since := r.memos.From(incident)
	memo := since.Last(func(m engine.Moment) bool {
		turned := m.Text == memoRejected || m.Text == memoGaveUp || m.Text == memoCanceled || m.Text == memoDenied || m.Text == memoOverridden
		return turned && r.progressOf(Order{N: uint32(m.N)}).job.Phase.over()
	})
	ended := func(m engine.Moment) bool { return m.Text == memoEnded }
	if !memo.Happened() && incident.Happened() {
		memo = since.First(func(m engine.Moment) bool { return m.Text == memoFailed || m.Text == memoResumed })
		if repair := r.Past.Actions().From(incident).First(engine.IsRepair); !memo.Happened() {
			memo = since.From(repair).First(ended)
		}
	}
	if !memo.Happened() {
		memo, incident = r.memos.Last(ended), engine.Moment{}
	}
	switch p := r.progressOf(Order{N: uint32(memo.N)}); {
	case !p.job.Phase.over():
		if len(r.open) > 0 {
			a.Conclude(engine.Good, "In progress", "% is in progress, and each step commits on its own", r.open[0].name())
		}
	case r.overridden(p):
		r.explainOverride(p)
	case memo.Text == memoDenied:
		a.Conclude(engine.Good, "Not canceled", "% stands, because no service reacts to a cancellation", p.name())
		a.Explain("Without an orchestrator, no service knows every step. A cancellation would need its own event, and a handler in each service.")
		a.Because(r.memo(p, memoCommitted, Shipping), r.pin(p, Shipping), "Shipping ships the parcel for %", p.name())
		a.Because(r.Past.Handled(Cancel{}).Before(memo).Last(nil), "", "% asks to cancel the order", p.Customer)
		a.Because(memo, "", "The Order service has no saga log to run backward, and refuses")
	case p.job.Back:
		r.explainCancellation(p)
	case r.memo(p, memoGaveUp, 0).Happened():
		r.explainGivingUp(p)
	case p.rejecter() != 0:
		r.explainRejection(p)
		if last := r.memos.Last(ended); r.progressOf(Order{N: uint32(last.N)}).job.Phase == done {
			a.Explain("Orders complete again.")
		}
	case p.job.Phase == done:
		r.explainCompletion(p, incident)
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
	release, refund := "The Order service tells Inventory to release the chair", "The Order service tells Payment to refund %"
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
		a.Because(r.memo(p, memoCommitted, Shipping), r.pin(p, Shipping), "Shipping ships the parcel for %", p.name())
		a.Because(r.memo(p, memoTooLate, Shipping), r.pin(p, Reserving), "Shipping can't recall the parcel, so the chair is not restocked")
	} else {
		a.Conclude(engine.Good, "Compensated", "% canceled % before it shipped, and its steps were undone", p.Customer, p.name())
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
	fault := cause.OfEvent(r.Past, r.memo(p, memoPlaced, 0), gaveUp, step.at(), Ordering.at())
	if r.memo(p, memoFailed, step).Happened() {
		fault = r.Past.Handled(Fail{}).Before(gaveUp).Last(func(m engine.Moment) bool { return m.Node == step.at() })
	}
	r.becauseOf(fault)
	r.becauseTurned(p)
	switch {
	case p.job.Phase == done:
		a.Conclude(engine.Good, "Completed", "The Order service gave up on %, but the parcel had shipped", p.name())
		a.Explain("A timeout doesn't mean that a step failed. Shipping can't be undone, so the order completed after all.")
		a.Because(committed, r.pin(p, step), "Shipping ships the parcel")
	case committed.Happened():
		a.Conclude(engine.Good, "Compensated", "% timed out but did %, so the step was undone", step.service(),
			[...]string{Paying: "charge the card", Reserving: "reserve a chair", Shipping: "ship"}[step])
		a.Explain("A timeout doesn't mean that a step failed, so the orchestrator also compensates a step whose outcome is unknown.")
		a.Because(committed, r.pin(p, step), "% executes % for %, but the Order service doesn't hear in time", step.service(),
			step.request(false), p.name())
	case r.memo(p, memoFailed, step).Happened():
		a.Conclude(engine.Good, "Compensated", "% failed on every attempt, so the Order service undid %", step.service(), p.name())
		a.Explain("An error is retried, and only the last attempt starts the compensation.")
		r.becauseCommitted(p)
	default:
		a.Conclude(engine.Good, "Compensated", "The Order service undid % once % responded again", p.name(), step.service())
		a.Because(cause.Repair(r.Past.Actions(), fault), "", "")
	}
	if !committed.Happened() {
		r.explainExposure(p)
	}
	r.becauseEnded(p)
}

// explainCompletion describes an order that needed no compensation. incident is the incident that it went through, if any.
func (r *report) explainCompletion(p *progress, incident engine.Moment) {
	a, placed, ended := r.a, r.memo(p, memoPlaced, 0), r.memo(p, memoEnded, 0)
	took := engine.Duration(ended.At - placed.At)
	failed, resumed, repeated := r.memo(p, memoFailed, 0), r.memo(p, memoResumed, 0), r.memo(p, memoRepeated, 0)
	if repeated.Happened() && repeated.Event < incident.Event && !resumed.Happened() && !failed.Happened() {
		incident = cause.OfEvent(r.Past, placed, repeated, repeated.Node, r.caller(stepOf(repeated.Node)).at())
	}
	r.becauseOf(incident)
	switch {
	case resumed.Happened():
		a.Conclude(engine.Good, "Recovered", "The Order service resumed % from its saga log and completed it", p.name())
		a.Explain("No service held a lock meanwhile, but the order was undecided for %, with its committed steps visible.", took)
		a.Because(resumed, "", "The Order service restarts, and resends the request at which its saga log ends")
	case failed.Happened():
		who := stepOf(failed.Node)
		a.Conclude(engine.Good, "Retried", "% failed, but a retry completed % with nothing to undo", who.service(), p.name())
		a.Explain("Unlike a rejection, an error may be temporary. The order took %.", took)
		a.Because(failed, r.pin(p, who), "% fails once more and changes nothing, so it gets the message again", who.service())
	case repeated.Happened():
		a.Conclude(engine.Good, "Completed", "% saw % more than once, but executed its step only once", stepOf(repeated.Node).service(), p.name())
		a.Explain("A message may be resent or duplicated, so each carries an idempotency key. The order took %.", took)
		r.becauseCommitted(p)
	case incident.Happened() && cause.Repair(r.Past.Actions().Before(placed), incident).Happened():
		a.Conclude(engine.Good, "Completed", "The fault was over before % began, so there was nothing to undo", p.name())
		a.BecauseOf(cause.Repair(r.Past.Actions(), incident))
	case incident.Happened():
		a.Conclude(engine.Good, "Completed", "% completed despite the fault, with nothing to undo", p.name())
		a.Explain("Each message is resent until it is acknowledged. The order took %.", took)
		a.BecauseOf(r.Past.Actions().From(incident).Before(ended).First(engine.IsRepair))
	default:
		a.Conclude(engine.Good, "Completed", "Every step of % committed, so there was nothing to undo", p.name())
	}
	if repeated.Happened() {
		who := stepOf(repeated.Node)
		a.Because(repeated, r.pin(p, who), "% recognizes the idempotency key and does not repeat its step", who.service())
	} else {
		r.becauseCommitted(p)
	}
	if len(a.Why) < 2 {
		a.Because(r.memo(p, memoCommitted, Shipping), r.pin(p, Shipping), "Shipping ships the parcel")
	}
	r.becauseEnded(p)
}

// becauseEnded adds an order's refund, or else its end.
func (r *report) becauseEnded(p *progress) {
	if refunded := r.memo(p, memoCompensated, Paying); refunded.Happened() {
		r.a.Because(refunded, r.pin(p, Paying), "Payment refunds % for %", dollars(p.Price), p.name())
	} else {
		r.a.Because(r.memo(p, memoEnded, 0), "", "The Order service marks % as %", p.name(), p.job.Phase.String())
	}
}
