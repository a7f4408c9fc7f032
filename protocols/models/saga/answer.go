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
	rejected, timedOut := r.stillRejected(), r.stillTimingOut()
	r.count(stalled >= 0 || len(a.Violations) > 0 && len(r.open) > 0, rejected != nil || timedOut != nil)

	switch {
	case len(a.Violations)+len(a.Lost)+len(a.Duplicated) > 0:
		r.explainHarm()
	case stalled >= 0:
		r.explainStall(r.open[stalled])
	case r.explainOutage():
	case timedOut != nil:
		r.explainTimeouts(timedOut)
	case rejected != nil && !r.overridden(rejected):
		r.explainRejection(rejected)
		a.Verdict = engine.Degraded
		a.Explain("The %, so the next order will be rejected too.", rejected.rejecter().obstacle())
	case undoing >= 0 && r.overridden(r.open[undoing]):
		r.explainOverride(r.open[undoing])
	case undoing >= 0:
		p := r.open[undoing]
		a.Conclude(engine.Degraded, "Compensating", "% is being canceled, so any step that took effect must be undone", p.name())
		r.becauseBegun(p)
		r.becauseTurned(p)
		a.Because(a.Past.Present(), "", "The order waits for %", r.awaited(p).subject())
	case r.books[Shipping].Left == 0 && r.Past.Handled(Truck{}).Last(nil).Happened():
		r.explainFullTruck()
	default:
		r.explainEnded()
	}
}

// patience is how long an order may go without progress before it counts as stalled.
func (r *report) patience() engine.Duration { return max(r.params.Retry, 3*r.params.Again) }

func (r *report) stalled(p *progress) bool {
	awaited := r.awaited(p)
	return r.obstruction(r.sender(p, awaited), awaited).service != 0 || r.Since(r.milestones(p).Last(nil)) >= r.patience()
}

func isEnd(m engine.Moment) bool { return m.Text == memoEnded }

// orderOf returns the order that a memo is about.
func (r *report) orderOf(memo engine.Moment) *progress { return r.progressOf(Order{N: uint32(memo.N)}) }

// lastEnded returns the order that ended last. Its Phase is 0 if there is none.
func (r *report) lastEnded() *progress { return r.orderOf(r.memos.Last(isEnd)) }

// stillRejected returns the order that ended last if it was rejected for a reason that still holds, or else nil.
func (r *report) stillRejected() *progress {
	p := r.lastEnded()
	switch step := p.rejecter(); {
	case r.memo(p, memoGaveUp, 0).Happened() || p.job.Back: // the rejection is not what ended it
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
		r.becausePlaced(p)
	}
}

func (r *report) becausePlaced(p *progress) {
	placed := r.memo(p, memoPlaced, 0)
	r.a.Because(placed, "", "The Order service accepts %", p.name()).Citing(recorded(placed))
}

// becauseCommitted adds one reason for the steps before Shipping that have committed, and reports whether there are any.
func (r *report) becauseCommitted(p *progress) bool {
	var pins []engine.End
	charged, reserved := r.memo(p, memoCommitted, Paying), r.memo(p, memoCommitted, Reserving)
	switch {
	case reserved.Happened():
		pins = []engine.End{r.pin(p, Paying), r.pin(p, Reserving)}
		r.a.Because(reserved, "", "Payment has charged % for %, and Inventory reserves a chair. Each commits immediately", dollars(p.Price), p.name()).
			Citing(r.facts(p, memoCommitted, Paying, Reserving)...)
	case charged.Happened():
		pins = []engine.End{r.pin(p, Paying)}
		r.a.Because(charged, "", "Payment charges % for % and commits", dollars(p.Price), p.name()).Citing(recorded(charged))
	default:
		return false
	}
	r.a.Why[len(r.a.Why)-1].Pins = pins
	return true
}

// becauseTurned adds the reason for which an order is compensated, and reports whether there is one.
func (r *report) becauseTurned(p *progress) bool {
	a, before := r.a, len(r.a.Why)
	switch t := r.timeoutOf(p); {
	case p.job.Back:
		a.Because(r.memo(p, memoCanceled, 0), "", "% cancels %, so the Order service starts to compensate", p.Customer, p.name())
	case t.gaveUp.Happened():
		r.becauseGaveUp(t)
	case p.rejecter() != 0:
		r.becauseRejected(p, p.rejecter())
	}
	return len(a.Why) > before
}

// becauseGaveUp tells errors from silence, which the Order service's own reason for the cancellation does not.
func (r *report) becauseGaveUp(t timeout) {
	var claims []engine.Claim
	if len(t.attempts) > 1 {
		claims = append(claims, resent(t.attempts))
	}
	responses, lesson := "", ", and compensates a step that may have run"
	if claim, silent := r.silence(t.attempts.First(nil), t.gaveUp); silent {
		responses, claims = " with no response", append(claims, claim)
	} else if len(t.errors) > 0 {
		responses, lesson = " and "+say.Count(len(t.errors), "error", "errors"), ", and starts to compensate"
	}
	r.a.Because(t.gaveUp, "", "The Order service gives up on % after %", t.step.service(),
		say.Count(len(t.attempts), "attempt", "attempts")+responses+lesson).Citing(claims...)
}

func (r *report) becauseRejected(p *progress, step Step) {
	m := r.memo(p, memoRejected, step)
	r.a.Because(m, r.pin(p, step), "% rejects %, because the %", step.service(), p.name(), r.obstacleTo(p, step)).Citing(recorded(m))
}
