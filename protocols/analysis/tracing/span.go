package tracing

import (
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/sim"
)

// Never is the time of something that has not happened by the end of the run.
const Never engine.Time = -1

// A Span is a client operation, or a node's work on one message.
type Span struct {
	Name     string        // the command in scenario syntax, or the message kind
	From, To engine.NodeID // caller and callee; for an operation, both are the client
	Subject  string        // the message's subject; "" if it has none
	Event    sim.EventID   // the event that issued the command or sent the message

	Asked    engine.Time // when the command was issued or the message was sent
	Begin    engine.Time // when To received it; Never if it did not arrive
	End      engine.Time // when To responded, or else its last activity; Never if it did not arrive
	Answered engine.Time // when From received the first response; Never if none arrived
	Replied  bool        // To sent a response, which may have been lost

	Within []*Span // child spans, in the order they were started
	Cause  *Span   // the real parent if context was not propagated; otherwise nil

	parent *Span // nil for an operation, background work, or a span that lost its context
	id     uint64
	asks   bool // it is a request, so a response may come much later
}

// Traces are a run's traces as a tracer would record them.
type Traces struct {
	// Roots are the root spans: the operations in call order, then the spans that lost their context in send order.
	Roots []*Span

	asked map[sim.MsgID]*Span
	now   engine.Time
}

// Read returns the traces of a run so far. The run must have been recorded with sim.Options.Explain.
func Read(w *sim.World, carry Carry) (*Traces, error) {
	r := newReader(w, carry)
	for k := sim.EventID(1); k <= w.Count(); k++ {
		if err := r.event(k); err != nil {
			return nil, err
		}
	}
	ops := w.Ops()
	for i, s := range r.ops {
		if o := &ops[i]; !o.Open() {
			s.End, s.Answered, s.Replied = o.ReturnAt, o.ReturnAt, true
		}
	}
	return &Traces{append(r.ops, r.lost...), r.asked, w.Now()}, nil
}

// Last returns the time of the last activity in a span or its descendants.
func (s *Span) Last() engine.Time {
	last := max(s.Asked, s.End, s.Answered)
	for _, c := range s.Within {
		last = max(last, c.Last())
	}
	return last
}

// Operation reports whether the span is a client operation rather than a message.
func (s *Span) Operation() bool { return s.id&0xffff == 0 }

// Kind returns the span's name without arguments.
func (s *Span) Kind() string {
	kind, _, _ := strings.Cut(s.Name, " ")
	return kind
}
