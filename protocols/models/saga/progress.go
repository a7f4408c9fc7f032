package saga

import (
	"slices"
	"strconv"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/order"
)

// This file gathers what all services know about an order, for the stage and the answer. No node has this view.

// memoTopic is the topic under which nodes remember what happens to an order. A memo's N is the order's number.
const memoTopic = "order"

// wipedTopic is the topic under which a service remembers that it starts without the records that it had.
const wipedTopic = "wiped"

// The texts of memos.
const (
	memoPlaced      = "placed"
	memoCommitted   = "committed"
	memoRejected    = "rejected"
	memoFailed      = "failed"   // a transient error
	memoRepeated    = "repeated" // a service recognized an idempotency key
	memoCompensated = "compensated"
	memoTooLate     = "too late" // Shipping could not recall the parcel
	memoGaveUp      = "gave up"
	memoCanceled    = "canceled"
	memoDenied      = "denied" // a cancellation
	memoResumed     = "resumed"
	memoEnded       = "ended"
	memoOverridden  = "overridden" // someone decided against the protocol
	memoSkipped     = "skipped"    // a service reported a compensation without doing it
	memoDeclined    = "declined"   // a service rejected the order by choice
)

func remember(out *engine.Out, what string, o Order) { out.Remember(memoTopic, what, int64(o.N)) }

// An overview is the state of all services. A crashed service's is read from its disk.
type overview struct {
	*engine.Snapshot
	params Params
	desk   *desk
	books  [Shipping + 1]*books
	memos  engine.Moments
}

func overviewOf(s *engine.Snapshot) *overview {
	v := &overview{Snapshot: s, params: s.Params.(Params), desk: deskOf(s.Running), memos: s.Past.Remembered(memoTopic)}
	for step := Paying; step <= Shipping; step++ {
		v.books[step] = booksOf(s.Running, step)
	}
	return v
}

func (v *overview) choreographed() bool { return v.params.Style == choreographed }

// progress is one order's state in all services.
type progress struct {
	Order
	job   job                // its Phase is 0 if the order service has lost the order
	deeds [Shipping + 1]deed // the zero value where a service has not seen the order
}

func (v *overview) progressOf(o Order) *progress {
	p := &progress{Order: o}
	if i, ok := slices.BinarySearchFunc(v.desk.Jobs, o.N, func(j job, n uint32) int { return int(j.Order.N) - int(n) }); ok {
		p.job = v.desk.Jobs[i]
		p.Order = p.job.Order
	}
	for step := Paying; step <= Shipping; step++ {
		if i, ok := v.books[step].find(o.N); ok {
			p.deeds[step] = v.books[step].Deeds[i]
			p.Order = p.deeds[step].Order
		}
	}
	return p
}

// latest returns the last n orders that any service knows, oldest first.
func (v *overview) latest(n int) (all []*progress) {
	var known []Order
	for _, j := range tail(v.desk.Jobs, n) {
		known = append(known, j.Order)
	}
	for _, b := range v.books[Paying:] {
		for _, d := range tail(b.Deeds, n) {
			known = append(known, d.Order)
		}
	}
	order.Func(known, func(a, b Order) int { return int(a.N) - int(b.N) })
	for _, o := range tail(slices.Compact(known), n) {
		all = append(all, v.progressOf(o))
	}
	return all
}

// unfinished returns the orders that the order service has not ended, oldest first.
func (v *overview) unfinished() (all []*progress) {
	for i := range v.desk.Jobs {
		if j := &v.desk.Jobs[i]; !j.Phase.over() {
			all = append(all, v.progressOf(j.Order))
		}
	}
	return all
}

func tail[T any](all []T, n int) []T { return all[max(0, len(all)-n):] }

// holds reports whether a step has committed and has not been compensated.
func (p *progress) holds(step Step) bool { return p.deeds[step].held() > 0 }

// rejecter returns the step that was rejected, or 0. A rejection that the orchestrator has ignored does not count.
func (p *progress) rejecter() Step {
	for step := Paying; step <= Shipping; step++ {
		if p.deeds[step].Says == Refused && !p.job.passed(step) {
			return step
		}
	}
	return 0
}

// doomed reports whether the order must be compensated. One that was given up still completes if its parcel has shipped.
func (p *progress) doomed() bool {
	abandoned := p.job.Phase == amending || p.job.Phase == cancelled
	return p.rejecter() != 0 || abandoned && (p.job.Back || !p.holds(Shipping))
}

// refundDue and undecided split the orders for which the customer has paid and has no chair to keep.
func (p *progress) refundDue() bool { return p.holds(Paying) && p.doomed() }
func (p *progress) undecided() bool {
	return p.holds(Paying) && !p.doomed() && !p.holds(Shipping) && p.job.Phase != done
}

// awaited returns the service that must act next on an unfinished order.
func (v *overview) awaited(p *progress) Step {
	switch {
	case !v.choreographed() && p.job.At != 0:
		return stepOf(p.job.At.at())
	case p.rejecter() != 0:
		for step := p.rejecter() - 1; step >= Paying; step-- {
			if p.holds(step) && !v.memo(p, memoSkipped, step).Happened() {
				return step
			}
		}
	default:
		for step := Paying; step <= Shipping; step++ {
			if p.deeds[step].Done == 0 {
				return step
			}
		}
	}
	return Ordering
}

// memo returns an order's last memo with a text, at the service for a step. An empty text and step 0 match any.
func (v *overview) memo(p *progress, text string, step Step) engine.Moment {
	for i := len(v.memos) - 1; i >= 0; i-- {
		switch m := v.memos[i]; {
		case m.N != int64(p.N):
		case (text == "" || m.Text == text) && (step == 0 || m.Node == step.at()):
			return m
		case m.Text == memoPlaced:
			return engine.Moment{}
		}
	}
	return engine.Moment{}
}

// service returns the name of the service that performs a step.
func (s Step) service() string {
	return [...]string{Ordering: "Order service", Paying: "Payment", Reserving: "Inventory", Shipping: "Shipping"}[s]
}

// obstacle says why the service for a step rejects orders.
func (s Step) obstacle() string {
	return [...]string{Paying: "credit is used up", Reserving: "stock is empty", Shipping: "truck is full"}[s]
}

// obstacleTo says why a service rejected one order.
func (v *overview) obstacleTo(p *progress, step Step) string {
	if v.memo(p, memoDeclined, step).Happened() {
		return "service declined"
	}
	return step.obstacle()
}

func dollars(n int64) string {
	if n < 0 {
		return "−" + dollars(-n)
	}
	return "$" + strconv.FormatInt(n, 10)
}
