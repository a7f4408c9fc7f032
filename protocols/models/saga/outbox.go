package saga

import (
	"slices"

	"quorumlab/protocols/engine"
)

// A choreographed saga: each service acts on an event, writes down what it has done together with the event that says so, and
// a relay publishes what has been written, again and again until it is acknowledged.

// react does what an event asks for, and notes the event that follows from it.
func (s *service) react(from engine.NodeID, e Event, out *engine.Out) {
	if s.fails > 0 {
		s.fail(e.Order, out)
		return // the event comes again
	}
	amends := e.What.asksAmends()
	d, says := s.do(e.Order, stepOf(s.ID), amends, out)
	if d.Order.N != 0 {
		s.note(Event{e.Order, eventOf(stepOf(s.ID), amends, says)}, out)
		s.write(d, e.Order, out)
	}
	out.Send(from, Ack{e.Order.N, e.What})
}

// note puts an event into the outbox.
func (s *service) note(e Event, out *engine.Out) {
	s.Outbox = append(s.Outbox, e)
	out.SetTimer(relay{}, s.Params.Relay)
}

// acked writes down that an event has been heard.
func (s *service) acked(e Ack, out *engine.Out) {
	if heard, ok := s.Outbox.take(s.ID, e, out); ok {
		s.write(deed{}, heard.Order, out)
	}
}

// An outbox has the events that are written down and not acknowledged yet, the oldest first.
type outbox []Event

// publish sends them, and will again after a while.
func (o outbox) publish(from engine.NodeID, again engine.Duration, out *engine.Out) {
	if len(o) == 0 {
		return
	}
	for _, e := range o {
		out.Send(e.What.reader(), e)
	}
	out.Aside("% publishes its pending events.", from)
	out.SetTimer(relay{}, again)
}

// waits says what is found in it after a crash.
func (o outbox) waits(at engine.NodeID, out *engine.Out) {
	out.Note("% restarts and finds % for % in its outbox, ready to publish.", at, o[0].What.String(), o[0].Order.name())
}

// take takes out the event that is acknowledged; false where that was done before.
func (o *outbox) take(at engine.NodeID, a Ack, out *engine.Out) (Event, bool) {
	i := slices.IndexFunc(*o, func(e Event) bool { return e.Order.N == a.N && e.What == a.What })
	if i < 0 {
		out.Aside("% ignores a duplicate Ack.", at)
		return Event{}, false
	}
	e := (*o)[i]
	*o = slices.Delete(slices.Clone(*o), i, i+1)
	out.Aside("% removes % for % from its pending events.", at, e.What.String(), e.Order.name())
	if len(*o) == 0 {
		out.CancelTimer(relay{})
	}
	return e, true
}
