package saga

import (
	"cmp"
	"slices"
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/cause"
)

// This file explains why orders cannot go on.

// explainStall tells what an order waits for. Its committed steps hold no locks, so everyone can see them.
func (r *report) explainStall(p *progress) {
	a, awaited, present := r.a, r.awaited(p), r.Past.Present()
	o := r.obstruction(r.sender(p, awaited), awaited)
	missing, attempts := awaited, r.attempts(p, awaited, engine.Moment{Event: present.Event + 1})
	if o.service != 0 && !r.runs(o.service.at()) {
		missing = o.service
	}
	switch charged := r.facts(p, memoCommitted, Paying); {
	case p.refundDue():
		a.Conclude(engine.Degraded, "Refund overdue", "% is charged, and its refund waits for %", p.name(), missing.subject()).Citing(charged...)
		if awaited == Shipping {
			a.Explain("The Order service undoes nothing until it learns from Shipping whether the parcel has shipped.")
		}
		if len(attempts) > 1 && r.runs(attempts[0].Node) {
			a.Explain("% has resent %, and never gives up on it.", stepOf(attempts[0].Node).title(), engine.KindOf(attempts[0].Value)).Citing(resent(attempts))
		}
		if a.Detail == "" {
			a.Explain("A saga has no rollback: only a compensation can undo the charge.")
		}
	case awaited == Ordering && r.choreographed():
		a.Conclude(engine.Degraded, "Unconfirmed", "The services finished % on their own, but it is not confirmed", p.name()).
			Citing(r.unacknowledged(p.job.Op))
		a.Explain("There is no orchestrator to wait for. Only the confirmation and new orders need the Order service.")
	case p.undecided():
		format, seen := "Nothing is locked, but % has paid % for an undecided order", "the charge"
		if p.holds(Reserving) && r.params.Pending {
			format = "The chair is pending, and % has paid % for an undecided order"
		} else if p.holds(Reserving) {
			seen += " and the missing chair"
		}
		a.Conclude(engine.Degraded, "Undecided", format, p.Customer, dollars(p.Price)).Citing(charged...)
		a.Explain("The charge committed at once, so other transactions can go ahead.").Citing(charged...)
		a.Explain("In return, a saga gives up isolation: they see %, although % may still be undone.", seen, p.name())
	default:
		a.Conclude(engine.Degraded, "Waiting", "% is still waiting for %", p.name(), missing.subject())
		a.Explain("The order stays open, but holds no database lock that would block other orders.")
	}
	r.becauseBegun(p)
	if !r.becauseTurned(p) {
		r.becauseShipped(p)
	} else if p.deeds[Paying].Amended > 0 {
		r.becauseEnded(p)
	}
	pin := stepEnd(missing)
	if p.undecided() || p.refundDue() {
		pin = engine.At(p.Customer)
	}
	switch claim, silent := r.silence(attempts.First(nil), present); {
	case o.service != 0:
		a.Because(present, pin, "% is still open, and %", p.name(), o.clause).Citing(o.claims...)
	case silent && !r.choreographed():
		a.Because(present, pin, "% is still open: the Order service has no response to its % request", p.name(), engine.KindOf(attempts[0].Value)).Citing(claim)
	default:
		a.Because(present, pin, "% is still open, and waits for %", p.name(), awaited.subject())
	}
}

func (r *report) unacknowledged(op engine.OpID) engine.Claim {
	return engine.Claim{Kind: engine.ClaimsAcknowledged, At: r.Past.Present(), Op: op}.Not()
}

// explainFullTruck is for a truck that is full, although the order that ended last did not fail because of that.
func (r *report) explainFullTruck() {
	a, filled := r.a, r.Past.Handled(Truck{}).Last(nil)
	a.Conclude(engine.Degraded, "Truck full", "No new order can complete while the %", Shipping.obstacle())
	a.Explain("Shipping rejects each new order that it gets, and the earlier steps are then undone.")
	rejected := r.memos.From(filled).Last(func(m engine.Moment) bool { return m.Text == memoRejected && m.Node == Shipping.at() })
	p := r.lastEnded()
	if rejected.Happened() {
		p = r.orderOf(rejected)
		r.becauseRejected(p, Shipping)
	}
	r.becauseEnded(p)
	a.Because(a.Past.Present(), stepEnd(Shipping), "Shipping has no room for another parcel")
}

// stillTimingOut returns the order that ended last if it ran out of attempts and the next is likely to be, or else nil.
func (r *report) stillTimingOut() *progress {
	p := r.lastEnded()
	t := r.timeoutOf(p)
	if !t.gaveUp.Happened() || p.job.Phase != cancelled || p.job.Back || r.overridden(p) {
		return nil
	}
	if slices.ContainsFunc(r.open, func(q *progress) bool { return q.N > p.N && q.job.passed(t.step) }) {
		return nil
	}
	// Compensations may get through while the step's own requests don't.
	undelivered := slices.ContainsFunc(r.Running.InFlight(), func(e engine.Envelope) bool { return e.Body == Request{Order: p.Order, Step: t.step} })
	previous := r.progressOf(Order{N: p.N - 1})
	recurs := (r.Impaired || len(t.errors) > 0) && previous.job.Phase == cancelled && r.timeoutOf(previous).step == t.step
	next := r.progressOf(Order{N: p.N + 1})
	failsAgain := r.memo(next, memoFailed, t.step).Happened()
	if failsAgain && len(t.errors) == 0 && next.doomed() { // its compensation is a newer story, with another cause
		return nil
	}
	if !r.anySlowSince(t) && !undelivered && !recurs && !failsAgain && !r.failing(t.step) {
		return nil
	}
	return p
}

// anySlowSince reports whether a service has responded since a timeout, but never within the time that all attempts had.
func (r *report) anySlowSince(t timeout) bool {
	allowed, timely := cause.Between(t.attempts.First(nil), t.gaveUp), map[engine.NodeID]bool{}
	responses := r.Past.Handled(Reply{}).From(t.gaveUp)
	for _, m := range responses {
		timely[m.Peer] = timely[m.Peer] || r.roundTrip(m) < allowed
	}
	return slices.ContainsFunc(responses, func(m engine.Moment) bool { return !timely[m.Peer] })
}

func (r *report) explainTimeouts(p *progress) {
	step := p.job.Top
	label, ended := "Timing out", "timed out"
	if len(r.timeoutOf(p).errors) > 0 {
		label, ended = "Failing", "failed"
	}
	r.a.Conclude(engine.Degraded, label, "% % at %, and no order has completed since", p.name(), ended, step.service()).Citing(r.outcome(p))
	r.a.Explain("An order is canceled unless each service reports success for its step before the attempts run out.")
	r.becauseBegun(p)
	r.becauseTurned(p)
	r.becauseEnded(p)
}

// explainOutage reports whether a customer can't be served although no order has stalled, and if so says why.
func (r *report) explainOutage() bool {
	a, customers := r.a, r.OfRole("customer")
	// While no request reaches the Order service, no order misses another one.
	reaches := func(id engine.NodeID) bool { return r.Links.Passes(id, Ordering.at()) }
	if r.absence(Ordering).service == 0 && !slices.ContainsFunc(customers, reaches) && slices.ContainsFunc(customers, r.explainUnserved) {
		return true
	}
	for step := Ordering; step <= Shipping; step++ {
		o := r.obstruction(r.caller(step), step)
		if o.service == 0 {
			continue
		}
		if r.runs(o.service.at()) {
			clause, _, _ := strings.Cut(o.clause, " from every")
			a.Conclude(engine.Degraded, "Cut off", "No new order can complete while %", clause).Citing(o.claims...)
			a.Explain("% is running, but every order needs a link that delivers nothing.", o.service.title())
		} else {
			a.Conclude(engine.Degraded, "Unavailable", "No new order can complete while %", o.clause)
			a.Explain("Every order needs %, which has no replica.", o.service.subject())
			a.BecauseOf(r.Past.Actions().Last(func(m engine.Moment) bool { return m.Node == o.service.at() && engine.IsFault(m) }))
		}
		r.becauseWaiting(customers...)
		a.Because(a.Past.Present(), stepEnd(o.service), "%", strings.ToUpper(o.clause[:1])+o.clause[1:]).Citing(o.claims...)
		return true
	}
	return slices.ContainsFunc(customers, r.explainUnserved)
}

// explainUnserved reports whether a running customer is cut off or has waited too long, and if so says that.
func (r *report) explainUnserved(id engine.NodeID) bool {
	a, n1, present := r.a, Ordering.at(), r.Past.Present()
	if !r.runs(id) || !r.isActive(id) && slices.ContainsFunc(r.OfRole("customer"), r.isActive) {
		return false
	}
	if !r.Connected(id, n1) {
		if claim := r.unreachable(id, n1); r.Links.Passes(id, n1) {
			a.Conclude(engine.Degraded, "Customer cut off", "The Order service cannot reach %", id).Citing(claim)
		} else {
			a.Conclude(engine.Degraded, "Customer cut off", "% cannot reach the Order service", id).Citing(claim)
		}
		a.Explain("An order that has been accepted needs no customer, but its outcome and new orders need this link.")
		r.becauseWaiting(id)
		a.Because(present, engine.At(id), "% is still cut off from the Order service", id).Citing(r.unreachable(id, n1))
		return true
	}
	sent := r.openRequest(id)
	if len(sent) == 0 {
		return false
	}
	// A slow order is no lost response, and one lost message costs only a retry.
	moved := r.memos.From(sent[0]).Last(func(m engine.Moment) bool { return advances(m) && r.orderOf(m).Customer == id })
	if r.Since(cmp.Or(moved, sent[0])) < r.patience()+r.params.Retry/2+r.params.Reread {
		return false
	}
	a.Conclude(engine.Degraded, "No response", "% has been waiting for a response since %", id, sent[0].At)
	a.Explain("A customer sends one request at a time, so it places no new order meanwhile.")
	r.becauseWaiting(id)
	if len(sent) > 1 {
		a.Because(present, engine.At(id), "% has resent the request, and is still waiting", id).Citing(resent(sent))
	} else {
		a.Because(present, engine.At(id), "% is still waiting", id)
	}
	return true
}

// openRequest returns the sendings of the request for which a customer is waiting.
func (r *report) openRequest(id engine.NodeID) engine.Moments {
	c, up := engine.Find[*customer](r.Running, id)
	if !up || c.wish == nothing {
		return nil
	}
	_, request := c.request()
	return r.sendings(c.op, request)
}

// isActive reports whether a customer runs and sends requests. A closed-loop load ends when a crash takes its request.
func (r *report) isActive(id engine.NodeID) bool {
	if !r.runs(id) {
		return false
	}
	if len(r.openRequest(id)) > 0 {
		return true
	}
	for op := range r.Recent(judgedMax) {
		if op.Client == id {
			return op.Out != nil
		}
	}
	return false
}

// becauseWaiting adds the open request of the first running customer that has one. If there is no other step, it adds the end of the last
// order.
func (r *report) becauseWaiting(customers ...engine.NodeID) {
	for _, id := range customers {
		sent := r.openRequest(id).First(nil)
		if !sent.Happened() || !r.runs(id) {
			continue
		}
		if claim, silent := r.silence(sent, r.Past.Present()); silent {
			r.a.Because(sent, "", "% sends %, and has had no response since", id, engine.KindOf(sent.Value)).Citing(claim)
		} else {
			r.a.Because(sent, "", "% sends %, and that request is still open", id, engine.KindOf(sent.Value))
		}
		return
	}
	if len(r.a.Why) == 0 {
		r.becauseMarked(r.lastEnded())
	}
}
