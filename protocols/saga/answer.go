package saga

import (
	"cmp"
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/internal/cause"
)

// A report builds the answer from an overview.
type report struct {
	*overview
	a    *engine.Answer
	open []*progress // the unfinished orders
}

// answer says who undid an order's steps, or what an unfinished order waits for and what others can see of it meanwhile.
func answer(a *engine.Answer) {
	r := &report{overview: overviewOf(&a.Snapshot), a: a}
	r.open = r.unfinished()
	stalled := slices.IndexFunc(r.open, r.stalled)
	undoing := slices.IndexFunc(r.open, (*progress).doomed)
	rejected := r.stillRejected()
	r.count(stalled >= 0 || len(a.Violations) > 0 && len(r.open) > 0, rejected != nil)

	switch {
	case len(a.Violations)+len(a.Lost)+len(a.Duplicated) > 0:
		r.explainHarm()
	case stalled >= 0:
		r.explainStall(r.open[stalled])
	case r.explainOutage():
	case rejected != nil && !r.overridden(rejected):
		r.explainRejection(rejected)
		a.Verdict = engine.Degraded
		a.Explain("The %, so the next order will be rejected too.", rejected.rejecter().obstacle())
	case undoing >= 0 && r.overridden(r.open[undoing]):
		r.explainOverride(r.open[undoing])
	case undoing >= 0:
		p := r.open[undoing]
		a.Conclude(engine.Degraded, "Compensating", "% can't complete, so its steps are being undone", p.name())
		r.becauseCommitted(p)
		r.becauseTurned(p)
		a.Because(a.Past.Present(), "", "The order waits for %", r.awaited(p).subject())
	default:
		r.explainLastIncident()
		if a.Title != "" && r.books[Shipping].Left == 0 && r.Past.Handled(Truck{}).Last(nil).Happened() {
			a.Verdict = engine.Degraded
			a.Explain("The %, so the next order will be rejected.", Shipping.obstacle())
		}
	}
}

func (r *report) count(stalled, rejecting bool) {
	var completed, compensated, needed int
	var owed, reserved int64
	var unpaid *progress
	for i := range r.desk.Jobs {
		j := &r.desk.Jobs[i]
		if j.Phase == done {
			completed++
			continue
		}
		p := r.progressOf(j.Order)
		for step := Paying; step < Shipping; step++ {
			if d := &p.deeds[step]; d.Amended > 0 {
				compensated, needed = compensated+1, needed+1
			} else if p.doomed() && p.holds(step) && (step == Paying || !p.holds(Shipping)) {
				needed++
			}
		}
		if p.refundDue() || p.undecided() {
			owed, unpaid = owed+p.Price*int64(p.deeds[Paying].held()), p
		}
		if p.holds(Reserving) && !p.holds(Shipping) {
			reserved++
		}
	}
	a := r.a
	a.Count("Orders completed", "%", completed).Noting("of %", len(r.desk.Jobs)).When(stalled || rejecting, engine.Degraded)
	a.Count("Compensations done", "%", compensated).Noting("of %", needed).When(compensated < needed, engine.Degraded)
	if c := a.Count("Owed to customers", "%", dollars(owed)); unpaid != nil {
		c.Noting("charged at %", r.memo(unpaid, memoCommitted, Paying).At).When(stalled || unpaid.doomed(), engine.Degraded)
	}
	held := say.Count(reserved, "chair", "chairs")
	if r.params.Pending { // readers can tell that such a chair may come back
		held = engine.Sprint("% pending", reserved)
	}
	a.Count("Reserved, not sold", "%", held).When(reserved > 0 && (stalled || compensated < needed), engine.Degraded)
	a.CountDuplicated("Executed twice")
}

// patience is how long an order may go without progress before it counts as stalled.
func (r *report) patience() engine.Duration { return max(r.params.Retry, 3*r.params.Again) }

func (r *report) stalled(p *progress) bool {
	return r.stopped(Ordering) && !r.choreographed() || r.stopped(r.awaited(p)) || r.Since(r.memo(p, "", 0)) >= r.patience()
}

// stillRejected returns the order that ended last if it was rejected for a reason that still holds, or else nil.
func (r *report) stillRejected() *progress {
	ended := r.memos.Last(func(m engine.Moment) bool { return m.Text == memoEnded })
	p := r.progressOf(Order{N: uint32(ended.N)})
	switch step := p.rejecter(); {
	case step == Paying && r.books[Paying].owes(p.Customer)+r.params.Price > r.params.Credit, step > Paying && r.books[step].Left == 0:
		return p
	}
	return nil
}

// subject returns a service's name for the middle of a sentence.
func (s Step) subject() string {
	if s == Ordering {
		return "the Order service"
	}
	return s.service()
}

// condition says why a service does not respond.
func (r *report) condition(step Step) string {
	switch m := r.Member(step.at()); {
	case m.Down:
		return "is down"
	case m.Paused:
		return "is paused"
	case r.cutOff(step).Happened():
		return "is cut off from " + r.caller(step).subject()
	}
	return "has not responded"
}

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

// cutOff returns the action that has cut the link between a service and its caller, if one has.
func (r *report) cutOff(step Step) engine.Moment {
	return cause.Cut(r.Past.Actions(), r.caller(step).at(), step.at())
}

// lastFault returns the fault that keeps a service from responding, or else the last one that concerns it since a moment.
func (r *report) lastFault(step Step, since engine.Moment) engine.Moment {
	return cmp.Or(cause.Outage(r.Past.Actions(), step.at()), r.cutOff(step),
		cause.OfEvent(r.Past, since, r.Past.Present(), step.at(), r.caller(step).at()))
}

// explainStall tells what an order waits for. Its committed steps hold no locks, so everyone can see them.
func (r *report) explainStall(p *progress) {
	a, awaited := r.a, r.awaited(p)
	if r.stopped(Ordering) && !r.choreographed() {
		awaited = Ordering
	} else if last := stepOf(r.memo(p, "", 0).Node); r.choreographed() && r.stopped(last) && !r.stopped(awaited) {
		awaited = last // its event is still in its outbox
	}
	switch {
	case p.refundDue():
		a.Conclude(engine.Degraded, "Refund overdue", "% is charged, and its refund waits for %", p.name(), awaited.subject())
		if awaited == Shipping {
			a.Explain("The parcel may have shipped, so nothing can be undone until Shipping responds.")
		}
		a.Explain("A compensation is retried until it succeeds, however long that takes.")
	case awaited == Ordering && r.choreographed() && p.deeds[Paying].Says != 0:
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
		a.Conclude(engine.Degraded, "Waiting", "% can't finish without %", p.name(), awaited.subject())
	}

	if !r.becauseCommitted(p) {
		a.Because(r.memo(p, memoPlaced, 0), "", "The Order service accepts %", p.name())
	}
	a.BecauseOf(r.lastFault(awaited, r.memo(p, memoPlaced, 0)))
	if !r.becauseTurned(p) && r.choreographed() {
		a.Because(r.memo(p, memoCommitted, Shipping), r.pin(p, Shipping), "Shipping reacts to Inventory's event and ships the parcel")
	}
	pin := stepEnd(awaited)
	if p.undecided() || p.refundDue() {
		pin = engine.At(p.Customer)
	}
	a.Because(a.Past.Present(), pin, "% is still open, because % %", p.name(), awaited.subject(), r.condition(awaited))
}

// explainOutage reports whether a customer can't be served although no order has stalled, and if so says why.
func (r *report) explainOutage() bool {
	a := r.a
	for step := Ordering; step <= Shipping; step++ {
		if r.stopped(step) || r.cutOff(step).Happened() {
			a.Conclude(engine.Degraded, "Unavailable", "No new order can complete while % %", step.subject(), r.condition(step))
			a.Because(r.memos.Last(func(m engine.Moment) bool { return m.Text == memoEnded }), "", "The last order ends")
			a.BecauseOf(r.lastFault(step, engine.Moment{}))
			a.Because(a.Past.Present(), stepEnd(step), "Every order needs %, which has no replica", step.subject())
			return true
		}
	}
	for op := range r.Recent(64) {
		called := r.Past.Called(op.ID)
		if op.Acknowledged() || op.Failed() || r.Since(called) < 2*r.patience()+r.params.Reread || r.Member(op.Client).Down {
			continue
		}
		a.Conclude(engine.Degraded, "No response", "% has been waiting for a response since %", op.Client, called.At)
		a.BecauseOf(cause.OfEvent(r.Past, called, r.Past.Present(), op.Client, Ordering.at()))
		a.Because(called, "", "% sends its request", op.Client)
		a.Because(a.Past.Present(), engine.At(op.Client), "% is still retrying", op.Client)
		return true
	}
	return false
}

// explainHarm tells how a step came to be repeated, or an event to be lost. Other harm is left to the general words.
func (r *report) explainHarm() {
	a := r.a
	for _, p := range r.latest(judgedMax) {
		for step := Paying; step <= Shipping; step++ {
			if d := &p.deeds[step]; d.repeated() {
				r.explainRepeat(p, step, d.Amended > 1)
				return
			}
		}
	}
	if !a.Violations.First(engine.Is("carried")).Happened() || !r.params.NoOutbox {
		return
	}
	for _, p := range r.open {
		last := r.memo(p, "", 0)
		crash := r.Past.Actions().From(last).First(func(m engine.Moment) bool { return m.Name == "crash" && m.Node == last.Node })
		if who := stepOf(last.Node); crash.Happened() {
			a.Conclude(engine.Broken, "Stuck", "% is stuck forever, because its next event was lost", p.name())
			a.Explain("The update and its event were two separate writes, and only the update survived the crash.")
			a.Because(last, r.pin(p, who), "% commits its part of %, and keeps the event in memory", who.subject(), p.name())
			a.Because(crash, "", "% crashes before the event is delivered", who.subject())
			a.Because(a.Onset(), stepEnd(r.awaited(p)), "% waits for an event that no service has", r.awaited(p).subject())
			return
		}
	}
}

func (r *report) explainRepeat(p *progress, step Step, compensation bool) {
	a, text, request := r.a, memoCommitted, step.request(compensation)
	if compensation {
		text = memoCompensated
	}
	second := r.memo(p, text, step)
	first := r.memos.First(func(m engine.Moment) bool { return m.N == second.N && m.Node == second.Node && m.Text == text })
	a.Conclude(engine.Broken, "Executed twice", "% executed % twice for %", step.service(), request, p.name())
	a.Explain("Any request may arrive again, so steps and compensations must be idempotent.")
	a.Because(first, r.pin(p, step), "% executes % and commits", step.service(), request)
	a.BecauseOf(r.Past.Actions().Before(second).Last(engine.IsFault))
	a.Because(second, r.pin(p, step), "The same request arrives again, and % repeats it", step.service())
}

// pin returns the place where the stage shows an order at a service.
func (r *report) pin(p *progress, step Step) engine.End {
	if step != Ordering && slices.ContainsFunc(r.latest(r.ordersShown()), func(q *progress) bool { return q.N == p.N }) {
		return stepEnd(step).Row(p.name())
	}
	return stepEnd(step)
}

// becauseCommitted adds one reason for the steps before Shipping that have committed, and reports whether there are any.
func (r *report) becauseCommitted(p *progress) bool {
	var pins []engine.End
	charged, reserved := r.memo(p, memoCommitted, Paying), r.memo(p, memoCommitted, Reserving)
	switch {
	case reserved.Happened():
		pins = []engine.End{r.pin(p, Paying), r.pin(p, Reserving)}
		r.a.Because(reserved, "", "Payment has charged % for %, and Inventory reserves a chair. Each commits immediately", dollars(p.Price), p.name())
	case charged.Happened():
		pins = []engine.End{r.pin(p, Paying)}
		r.a.Because(charged, "", "Payment charges % for % and commits", dollars(p.Price), p.name())
	default:
		return false
	}
	r.a.Why[len(r.a.Why)-1].Pins = pins
	return true
}

// becauseTurned adds the reason for which an order is compensated, and reports whether there is one.
func (r *report) becauseTurned(p *progress) bool {
	a, before := r.a, len(r.a.Why)
	switch step := p.rejecter(); {
	case p.job.Back:
		a.Because(r.memo(p, memoCanceled, 0), "", "% cancels %, so the Order service starts to compensate", p.Customer, p.name())
	case r.memo(p, memoGaveUp, 0).Happened() && r.memo(p, memoOverridden, Ordering).Happened():
		a.Because(r.memo(p, memoGaveUp, 0), "", "The Order service gives up on %. The step may have run, so it is compensated too", p.job.Top.service())
	case r.memo(p, memoGaveUp, 0).Happened():
		a.Because(r.memo(p, memoGaveUp, 0), "", "The Order service gives up on % after %. The step may have run, so it is compensated too",
			p.job.Top.service(), say.Count(r.params.Tries, "attempt", "attempts"))
	case step != 0:
		a.Because(r.memo(p, memoRejected, step), r.pin(p, step), "% rejects %, because the %", step.service(), p.name(), r.obstacleTo(p, step))
	}
	return len(a.Why) > before
}
