package saga

import (
	"cmp"
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/cause"
)

// This file finds an order's events. Each duration and count of attempts in the answer is defined here, and so are its claims.

func matching(all engine.Moments, match func(engine.Moment) bool) (found engine.Moments) {
	for _, m := range all {
		if match(m) {
			found = append(found, m)
		}
	}
	return found
}

// requestOf returns the customer's operation for which an order was placed, even if the Order service has lost the order.
func (r *report) requestOf(p *progress) engine.OpID {
	handled := r.Past.Handled(PlaceOrder{}).From(r.memo(p, memoPlaced, 0)).First(nil)
	request, _ := handled.Value.(PlaceOrder)
	return request.Op
}

// sendings returns the steps in which a customer sent a message for an operation.
func (r *report) sendings(op engine.OpID, message any) engine.Moments {
	return matching(r.Past.Sent(message).From(r.Past.Called(op)), func(m engine.Moment) bool { return m.Value == message })
}

// attempts returns the sendings of the last request or event that a service was sent for an order before a moment.
func (r *report) attempts(p *progress, to Step, before engine.Moment) engine.Moments {
	var sample any = Request{}
	if r.choreographed() {
		sample = Event{}
	}
	sent := matching(r.Past.Sent(sample).From(r.memo(p, memoPlaced, 0)).Before(before), func(m engine.Moment) bool {
		request, _ := m.Value.(Request)
		event, _ := m.Value.(Event)
		return m.Peer == to.at() && (request.Order.N == p.N || event.Order.N == p.N)
	})
	last := sent.Last(nil)
	return matching(sent, func(m engine.Moment) bool { return m.Value == last.Value })
}

// A timeout is how the orchestrator came to give up on a step.
type timeout struct {
	step     Step
	gaveUp   engine.Moment // the zero value if it never did
	attempts engine.Moments
	errors   engine.Moments // the responses that it got
}

func (r *report) timeoutOf(p *progress) timeout {
	t := timeout{gaveUp: r.memo(p, memoGaveUp, 0)}
	if !t.gaveUp.Happened() {
		return t
	}
	t.step = p.job.Top
	if p.job.Back { // the cancellation of an order that shipped anyway
		t.step = Shipping
	}
	// The Order service counts from its last restart.
	resumed := r.milestones(p).Before(t.gaveUp).Last(func(m engine.Moment) bool { return m.Text == memoResumed })
	t.attempts = r.attempts(p, t.step, t.gaveUp).From(resumed)
	t.errors = matching(r.Past.Handled(Reply{}).From(t.attempts.First(nil)).Before(t.gaveUp), func(m engine.Moment) bool {
		return m.Value == Reply{N: p.N, Step: t.step, Says: Failed}
	})
	return t
}

// roundTrip returns the time from the sending of a request to a step in which the orchestrator handled the response to it.
func (r *report) roundTrip(response engine.Moment) engine.Duration {
	heardAt := func(node, peer engine.NodeID, event int64) int64 {
		return r.Past.Heard(node, peer, engine.Moment{Event: event + 1}).N
	}
	responded := heardAt(response.Node, response.Peer, response.Event)
	asked := heardAt(response.Peer, response.Node, responded)
	return cause.Between(r.Past.Sent(Request{}).From(engine.Moment{Event: asked}).First(nil), response)
}

// advances reports whether a memo moves its order on. An error or a repeated response does not.
func advances(m engine.Moment) bool {
	return m.Text != memoFailed && m.Text != memoRepeated && m.Text != memoTooLate
}

// milestones returns the memos that moved an order on.
func (r *report) milestones(p *progress) engine.Moments {
	return matching(r.memos.From(r.memo(p, memoPlaced, 0)), func(m engine.Moment) bool { return m.N == int64(p.N) && advances(m) })
}

// A course is the progress of a completed order: the customer's request, the milestones, and the response if that has arrived.
type course engine.Moments

func (r *report) courseOf(p *progress) course {
	placed := cmp.Or(r.sendings(p.job.Op, PlaceOrder{p.job.Op}).First(nil), r.memo(p, memoPlaced, 0))
	c := slices.Concat(engine.Moments{placed}, r.milestones(p))
	if returned := r.Past.Returned(p.job.Op); returned.Event > c.Last(nil).Event {
		c = append(c, returned)
	}
	return course(c)
}

func (c course) end() engine.Moment { return c[len(c)-1] }

func (c course) took() engine.Duration { return cause.Between(c[0], c.end()) }

// longestWait returns the longest time without progress, and the event that ended it.
func (c course) longestWait() (wait engine.Duration, until engine.Moment) {
	for i := 1; i < len(c); i++ {
		if d := cause.Between(c[i-1], c[i]); d > wait {
			wait, until = d, c[i]
		}
	}
	return wait, until
}

// recorded claims that a node has committed what its memo says. Index is the order's number.
func recorded(memo engine.Moment) engine.Claim {
	return engine.Claim{Kind: engine.ClaimsCommitted, At: memo, Node: memo.Node, Item: memo.Text, Index: memo.N}
}

// facts claims those of an order's memos with a text, at some services, that have happened.
func (r *report) facts(p *progress, text string, steps ...Step) (claims []engine.Claim) {
	for _, step := range steps {
		if m := r.memo(p, text, step); m.Happened() {
			claims = append(claims, recorded(m))
		}
	}
	return claims
}

// outcome claims the phase in which an order has ended.
func (r *report) outcome(p *progress) engine.Claim {
	c := recorded(r.memo(p, memoEnded, 0))
	c.Item = p.job.Phase.String()
	return c
}

// resent claims that the last of some sendings of a message repeats the first.
func resent(sendings engine.Moments) engine.Claim {
	first := sendings.First(nil)
	return engine.Claim{Kind: engine.ClaimsResent, Since: first, At: sendings.Last(nil), Node: first.Node, Peer: first.Peer, Item: engine.KindOf(first.Value)}
}

// silence reports whether a message's sender has heard nothing from its receiver up to a moment, and claims that.
func (r *report) silence(sent, until engine.Moment) (engine.Claim, bool) {
	heard := r.Past.Heard(sent.Node, sent.Peer, engine.Moment{Event: until.Event + 1})
	return engine.Claim{Kind: engine.ClaimsSilent, Since: sent, At: until, Node: sent.Node, Peer: sent.Peer}, sent.Happened() && heard.Event <= sent.Event
}

// unreachable claims that two nodes can't exchange messages now.
func (r *report) unreachable(a, b engine.NodeID) engine.Claim {
	return engine.Claim{Kind: engine.ClaimsUnreachable, At: r.Past.Present(), Node: a, Peer: b}
}
