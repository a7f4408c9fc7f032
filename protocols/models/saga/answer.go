package saga

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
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
	case r.books[Shipping].Left == 0 && r.Past.Handled(Truck{}).Last(nil).Happened():
		r.explainFullTruck()
	default:
		r.explainEnded()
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
	orders := a.Count("Orders completed", "%", completed).When(stalled || rejecting, engine.Degraded)
	if r.diskLoss(Ordering).Happened() {
		orders.Noting("on record")
	} else if len(r.desk.Jobs) > 0 {
		orders.Noting("of %", len(r.desk.Jobs))
	}
	compensations := a.Count("Compensations done", "%", compensated).When(compensated < needed, engine.Degraded)
	if needed > 0 {
		compensations.Noting("of %", needed)
	}
	if c := a.Count("Owed to customers", "%", dollars(owed)); unpaid != nil {
		c.Noting("charged at %", r.memo(unpaid, memoCommitted, Paying).At).When(stalled || unpaid.doomed(), engine.Degraded)
	} else if r.diskLoss(Ordering).Happened() || r.diskLoss(Paying).Happened() { // a charge may have outlived its record
		c.Noting("on record")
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
	awaited := r.awaited(p)
	return r.obstruction(r.sender(p, awaited), awaited) != 0 || r.Since(r.memo(p, "", 0)) >= r.patience()
}

func isEnd(m engine.Moment) bool { return m.Text == memoEnded }

// lastEnded returns the order that ended last. Its Phase is 0 if there is none.
func (r *report) lastEnded() *progress { return r.progressOf(Order{N: uint32(r.memos.Last(isEnd).N)}) }

// stillRejected returns the order that ended last if it was rejected for a reason that still holds, or else nil.
func (r *report) stillRejected() *progress {
	p := r.lastEnded()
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

// title is like subject, for the beginning of a sentence.
func (s Step) title() string {
	if s == Ordering {
		return "The Order service"
	}
	return s.service()
}

// pin returns the place where the stage shows an order at a service.
func (r *report) pin(p *progress, step Step) engine.End {
	if step != Ordering && slices.ContainsFunc(r.latest(r.ordersShown()), func(q *progress) bool { return q.N == p.N }) {
		return stepEnd(step).Row(p.name())
	}
	return stepEnd(step)
}

// becauseBegun adds how far an order came before Shipping.
func (r *report) becauseBegun(p *progress) {
	if !r.becauseCommitted(p) {
		r.a.Because(r.memo(p, memoPlaced, 0), "", "The Order service accepts %", p.name())
	}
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
