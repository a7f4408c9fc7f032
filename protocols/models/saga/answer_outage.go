package saga

import (
	"cmp"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/cause"
)

// This file explains why orders cannot go on.

// caller returns the service whose message makes another one act on a new order.
func (r *report) caller(step Step) Step {
	switch {
	case !r.choreographed():
		return Ordering
	case step == Ordering:
		return Shipping
	}
	return step - 1
}

// sender returns the service that has the message which an order's awaited service needs.
func (r *report) sender(p *progress, awaited Step) Step {
	if r.choreographed() && p.rejecter() != 0 {
		return awaited + 1
	}
	return r.caller(awaited)
}

func (r *report) isCut(a, b engine.NodeID) bool { return cause.Cut(r.Past.Actions(), a, b).Happened() }

// isIsolated reports whether a service's links to all others are cut.
func (r *report) isIsolated(step Step) bool {
	for other := Ordering; other <= Shipping; other++ {
		if other != step && !r.isCut(step.at(), other.at()) {
			return false
		}
	}
	return true
}

// obstruction returns the service that keeps a message from getting from one to the other, or 0 if it gets through. Of two that
// are stopped, it is the one that stopped first.
func (r *report) obstruction(from, to Step) Step {
	since := func(step Step) int64 { return cause.Outage(r.Past.Actions(), step.at()).Event }
	switch {
	case r.stopped(to) && (!r.stopped(from) || since(to) < since(from)):
		return to
	case r.stopped(from) || r.isIsolated(from):
		return from
	case r.isCut(from.at(), to.at()):
		return to
	}
	return 0
}

// condition says why a service does not respond to a peer.
func (r *report) condition(step, peer Step) string {
	switch m := r.Member(step.at()); {
	case m.Down:
		return "is down"
	case m.Paused:
		return "is paused"
	case r.isIsolated(step):
		return "is cut off from every other service"
	case r.isCut(peer.at(), step.at()):
		return "is cut off from " + peer.subject()
	}
	return "has not responded"
}

// explainStall tells what an order waits for. Its committed steps hold no locks, so everyone can see them.
func (r *report) explainStall(p *progress) {
	a, awaited := r.a, r.awaited(p)
	sender, missing := r.sender(p, awaited), awaited
	if step := r.obstruction(sender, awaited); step != 0 {
		missing = step
	}
	switch {
	case p.refundDue():
		a.Conclude(engine.Degraded, "Refund overdue", "% is charged, and its refund waits for %", p.name(), missing.subject())
		if awaited == Shipping {
			a.Explain("The parcel may have shipped, so nothing can be undone until Shipping responds.")
		}
		a.Explain("A compensation is retried until it succeeds, however long that takes.")
	case awaited == Ordering && r.choreographed():
		a.Conclude(engine.Degraded, "Unconfirmed", "The services finished % on their own, but % has not heard", p.name(), p.Customer)
		a.Explain("There is no orchestrator to wait for and no lock to hold. Only the confirmation and new orders need the Order service.")
	case p.undecided():
		a.Conclude(engine.Degraded, "Undecided", "Nothing is locked, but % has paid % for an undecided order", p.Customer, dollars(p.Price))
		seen := "the charge"
		if p.holds(Reserving) && !r.params.Pending {
			seen += " and the missing chair"
		}
		a.Explain("Each step committed at once, so other transactions can go ahead. In return, a saga gives up isolation: "+
			"they see %, although % may still be undone.", seen, p.name())
	default:
		a.Conclude(engine.Degraded, "Waiting", "% can't finish without %", p.name(), missing.subject())
		a.Explain("No service holds a lock, but % has no response.", p.Customer)
	}
	r.mentionOthers(missing)
	r.becauseBegun(p)
	if !r.becauseTurned(p) {
		r.becauseShipped(p)
	}
	pin := stepEnd(missing)
	if p.undecided() || p.refundDue() {
		pin = engine.At(p.Customer)
	}
	a.Because(a.Past.Present(), pin, "% is still open, because % %", p.name(), missing.subject(), r.condition(missing, sender))
}

// mentionOthers names the services that are stopped or isolated, besides the one that the answer is about.
func (r *report) mentionOthers(missing Step) {
	for other := Ordering; other <= Shipping; other++ {
		switch {
		case other == missing:
		case r.stopped(other) && r.stopped(missing):
			r.a.Explain("% is not running either.", other.title())
		case r.stopped(other) || r.isIsolated(other):
			r.a.Explain("Also, % %.", other.subject(), r.condition(other, missing))
		}
	}
}

// explainFullTruck is for a truck that is full, although the order that ended last did not fail because of that.
func (r *report) explainFullTruck() {
	a, filled := r.a, r.Past.Handled(Truck{}).Last(nil)
	a.Conclude(engine.Degraded, "Truck full", "No new order can complete while the %", Shipping.obstacle())
	a.Explain("Shipping rejects each order that reaches it, and the earlier steps are then undone.")
	rejected := r.memos.From(filled).Last(func(m engine.Moment) bool { return m.Text == memoRejected && m.Node == Shipping.at() })
	p := r.lastEnded()
	if rejected.Happened() {
		p = r.progressOf(Order{N: uint32(rejected.N)})
		r.becauseTurned(p)
	}
	r.becauseEnded(p)
	a.Because(a.Past.Present(), stepEnd(Shipping), "Shipping has no room for another parcel")
}

// explainOutage reports whether a customer can't be served although no order has stalled, and if so says why.
func (r *report) explainOutage() bool {
	a := r.a
	for step := Ordering; step <= Shipping; step++ {
		missing := r.obstruction(r.caller(step), step)
		if missing == 0 {
			continue
		}
		condition := r.condition(missing, r.caller(step))
		if r.stopped(missing) {
			a.Conclude(engine.Degraded, "Unavailable", "No new order can complete while % %", missing.subject(), condition)
			a.Explain("Every order needs %, which has no replica.", missing.subject())
		} else {
			a.Conclude(engine.Degraded, "Cut off", "No new order can complete while % is cut off", missing.subject())
			a.Explain("It is running, but every order needs a link that is cut.")
		}
		r.mentionOthers(missing)
		r.becauseEnded(r.lastEnded())
		r.becauseWaiting(r.overdue(0))
		a.Because(a.Past.Present(), stepEnd(missing), "% %", missing.title(), condition)
		return true
	}
	for _, id := range r.OfRole("customer") {
		if cause.Runs(r.Snapshot, id) && r.isCut(id, Ordering.at()) {
			a.Conclude(engine.Degraded, "Customer cut off", "% cannot reach the Order service", id)
			a.Explain("The services can reach each other, so an order that they have accepted still finishes.")
			r.becauseEnded(r.lastEnded())
			r.becauseWaiting(r.overdue(0))
			a.Because(a.Past.Present(), engine.At(id), "No response can reach %", id)
			return true
		}
	}
	limit := 2*r.patience() + r.params.Reread
	called := r.overdue(limit)
	own := func(m engine.Moment) bool { return r.progressOf(Order{N: uint32(m.N)}).Customer == called.Node }
	if !called.Happened() || r.Since(cmp.Or(r.memos.From(called).Last(own), called)) < limit { // a slow order is no lost response
		return false
	}
	a.Conclude(engine.Degraded, "No response", "% has been waiting for a response since %", called.Node, called.At)
	r.becauseWaiting(called)
	a.Because(a.Past.Present(), engine.At(called.Node), "% is still retrying", called.Node)
	return true
}

// overdue returns the call of an operation that a running customer has had open for some time.
func (r *report) overdue(after engine.Duration) engine.Moment {
	for op := range r.Recent(judgedMax) {
		called, open := r.Past.Called(op.ID), !op.Acknowledged() && !op.Failed()
		if open && r.Since(called) >= after && r.Member(op.Client).Outside && !cause.Abandoned(r.Snapshot, op) {
			return called
		}
	}
	return engine.Moment{}
}

func (r *report) becauseWaiting(called engine.Moment) {
	r.a.Because(called, "", "% sends a request, which gets no response", called.Node)
}
