package eventsourcing

import (
	"slices"

	"quorumlab/protocols/engine"
)

// A subscriber is the store's record of a projection.
type subscriber struct {
	ID      engine.NodeID
	Build   int
	Next    int  // the first unacknowledged version
	Sent    int  // the next version to send
	Dropped bool // it must resubscribe
	Stalled bool // new events are waiting for it, so traffic to the others must not postpone the resend
}

// The store's timers.
type (
	push   struct{} // deliver new events
	resend struct{} // redeliver unacknowledged events
)

// maxUnacked limits the events in flight to one projection.
const maxUnacked = 20

func (s *store) subscriber(id engine.NodeID) *subscriber {
	i := slices.IndexFunc(s.subscribers, func(r subscriber) bool { return r.ID == id })
	if i < 0 {
		return nil
	}
	return &s.subscribers[i]
}

func (s *store) subscribe(from engine.NodeID, e Subscribe, out *engine.Out) {
	r := s.subscriber(from)
	if r == nil {
		s.subscribers = append(s.subscribers, subscriber{ID: from})
		r = &s.subscribers[len(s.subscribers)-1]
	}
	if e.Build < r.Build {
		return
	}
	before, next := s.startingPoint(e.From, e.Whole)
	*r = subscriber{ID: from, Build: e.Build, Next: next, Sent: next}
	out.Send(from, Subscribed{e.Build, before, len(s.events) - 1})
	s.deliver(out)
}

func (s *store) onAck(from engine.NodeID, e Ack, out *engine.Out) {
	if r := s.subscriber(from); r != nil && e.Build == r.Build && e.Next > r.Next {
		r.Next, r.Sent, r.Stalled = e.Next, max(e.Next, r.Sent), false
		s.deliver(out)
	}
}

// markStalled notes which projections can't be sent a new event.
func (s *store) markStalled() {
	for i := range s.subscribers {
		r := &s.subscribers[i]
		r.Stalled = r.Dropped || r.Sent >= r.Next+maxUnacked
	}
}

// deliver sends each projection its unsent events, up to maxUnacked.
func (s *store) deliver(out *engine.Out) {
	waits, stalled := false, slices.ContainsFunc(s.subscribers, func(r subscriber) bool { return r.Stalled })
	for i := range s.subscribers {
		r := &s.subscribers[i]
		if r.Dropped {
			waits = true
			continue
		}
		for ; r.Sent < min(len(s.events), r.Next+maxUnacked); r.Sent++ {
			out.Send(r.ID, EventAppeared{r.Sent, s.events[r.Sent], len(s.events) - 1})
			if !stalled {
				out.SetTimer(resend{}, s.Params.Retry)
			}
		}
		waits = waits || r.Next < len(s.events)
	}
	if !waits {
		out.CancelTimer(resend{})
	}
}

// redeliver resends all unacknowledged events.
func (s *store) redeliver(out *engine.Out) {
	for i := range s.subscribers {
		r := &s.subscribers[i]
		r.Sent, r.Stalled = r.Next, false
		if r.Dropped {
			out.Send(r.ID, SubscriptionDropped{})
			out.SetTimer(resend{}, s.Params.Retry)
		}
	}
	s.deliver(out)
}
