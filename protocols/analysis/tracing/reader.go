package tracing

import (
	"cmp"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/sim"
)

// A reader scans a run and attributes each event to a span.
type reader struct {
	world    *sim.World
	trace    *sim.Trace
	carry    Carry
	ops      []*Span
	lost     []*Span             // spans that lost their context
	calls    map[call]*Span      // operations, by their first event
	asked    map[sim.MsgID]*Span // by request message
	answers  map[sim.MsgID]*Span // by response message
	waiting  map[link][]*Span    // received requests that may still need a response, oldest first
	timers   []map[timer]*Span   // by node, the span of each pending timer; nil for a background timer
	subjects []subjectIndex      // by node
}

// A link leads from a caller to its callee.
type link struct{ from, to engine.NodeID }

// A call is the event in which a client began an operation.
type call struct {
	event  sim.EventID
	client engine.NodeID
}

// A timer is identified by its type and encoded value.
type timer struct {
	kind int16
	body string
}

// An activeSpan is the span that a node is working on, and whether its context was lost.
type activeSpan struct {
	on   *Span
	lost bool
}

func newReader(w *sim.World, carry Carry) *reader {
	ops := w.Ops()
	r := &reader{world: w, trace: cmp.Or(w.Past(), w.Trace()), carry: carry, ops: make([]*Span, len(ops)), calls: map[call]*Span{}, asked: map[sim.MsgID]*Span{},
		answers: map[sim.MsgID]*Span{}, waiting: map[link][]*Span{}}
	for i := range ops {
		o := &ops[i]
		r.ops[i] = &Span{Name: engine.Print(o.In), From: o.Client, To: o.Client, Event: o.Call, Asked: o.CallAt, Begin: Never, End: Never, Answered: Never,
			id: spanID(o.Call, 0)}
		r.calls[call{o.Call, o.Client}] = r.ops[i]
	}
	return r
}

// event attributes one event to a span and records the messages and timers that it creates.
func (r *reader) event(k sim.EventID) error {
	e := r.trace.Event(k)
	if e.Node < 0 {
		return nil
	}
	for int(e.Node) >= len(r.timers) {
		r.timers = append(r.timers, map[timer]*Span{})
		r.subjects = append(r.subjects, subjectIndex{about: map[string]*Span{}})
	}
	at := r.work(e)
	if at.on != nil && e.NotesLen > 0 {
		r.subjects[e.Node].record(at.on, r.trace.Bytes(e.Notes, uint32(e.NotesLen)))
	}
	for i := range int(e.NEffects) {
		f := r.trace.Effect(e, i)
		switch f.Kind {
		case engine.Invoke:
			at = activeSpan{on: r.calls[call{k, r.world.Global().IDs[e.Node]}]}
			at.on.touch(e.At)
		case engine.SetTimer:
			t := r.timer(f.Type, f.Off, f.Len)
			if was, runs := r.timers[e.Node][t]; !runs || was != nil {
				r.timers[e.Node][t] = at.on
			}
		case engine.CancelTimer:
			delete(r.timers[e.Node], r.timer(f.Type, f.Off, f.Len))
		case engine.Send, engine.SendUnsynced:
			if err := r.send(at, e.Node, f, k, i); err != nil {
				return say.Errorf("tracing: event %d: %w", k, err)
			}
		}
	}
	return nil
}

// work returns the span that an event belongs to.
func (r *reader) work(e *sim.Event) (at activeSpan) {
	switch e.Kind {
	case sim.KindStart:
		clear(r.timers[e.Node])
	case sim.KindCommand:
		at.on = r.ops[e.Op-1]
	case sim.KindTimer:
		t := r.timer(e.Type, e.Off, e.Len)
		at = activeSpan{r.timers[e.Node][t], r.carry == Headers}
		delete(r.timers[e.Node], t)
	case sim.KindRecv:
		if s := r.asked[e.Msg]; s != nil {
			if s.Begin == Never && s.asks {
				w := link{s.From, s.To}
				r.waiting[w] = append(r.waiting[w], s)
			}
			if s.Subject != "" {
				r.subjects[e.Node].about[s.Subject] = s
			}
			s.touch(e.At)
			at.on = s
		} else if a := r.answers[e.Msg]; a != nil {
			if a.Answered == Never {
				a.Answered = e.At
			}
			if at.on = a.parent; at.on == nil {
				at.on = a.Cause
			}
		}
	}
	if o := r.returned(e, at.on); o != nil {
		at.on = o
	}
	if !at.lost {
		at.on.touch(e.At)
	}
	return at
}

// returned finds one of the node's own operations that the event completes, unless s already belongs to a completed one. For
// example, a node that enters the critical section because another left it is working on its own request.
func (r *reader) returned(e *sim.Event, s *Span) (first *Span) {
	for s != nil && (s.parent != nil || s.Cause != nil) {
		if s.parent == nil {
			s = s.Cause
		} else {
			s = s.parent
		}
	}
	for i := range int(e.NEffects) {
		f := r.trace.Effect(e, i)
		if f.Kind != engine.Return || f.Msg == 0 || int(f.Msg) > len(r.ops) {
			continue
		}
		o := r.ops[f.Msg-1]
		if o == s {
			return nil
		}
		if first == nil && o.To == r.world.Global().IDs[e.Node] {
			first = o
		}
	}
	return first
}

// touch records activity on a span.
func (s *Span) touch(at engine.Time) {
	if s == nil {
		return
	}
	if s.Begin == Never {
		s.Begin = at
	}
	if !s.Replied {
		s.End = at
	}
}

func (r *reader) timer(kind int16, off, n uint32) timer {
	return timer{kind, string(r.trace.Bytes(off, n))}
}

// send records a response, or starts a span for a request. The message is effect i of event k.
func (r *reader) send(at activeSpan, node int32, f *sim.Effect, k sim.EventID, i int) error {
	m, _, err := r.world.Table().Load(r.trace.Bytes(f.Off, f.Len))
	if err != nil {
		return err
	}
	from, asks, s := r.world.Global().IDs[node], false, at.on
	switch r.world.Protocol().IntentOf(m) {
	case engine.Ask, engine.Order, engine.Data:
		asks = true
	case engine.Beat:
		at = activeSpan{} // even if an operation set the timer: heartbeats serve all clients
		s = nil
	case engine.Yes, engine.No, engine.Ack:
		if a := r.answered(s, link{f.To, from}); a != nil {
			if !a.Replied {
				a.Replied, a.End = true, f.Leaves
			}
			r.answers[f.Msg] = a
			return nil
		}
	}
	c := &Span{Name: engine.KindOf(m), From: from, To: f.To, Event: k, Asked: f.Leaves, Begin: Never, End: Never, Answered: Never, asks: asks, id: spanID(k, i+1)}
	if x, ok := m.(engine.Subjecter); ok {
		c.Subject = x.Subject()
		s = r.subjects[node].on(c.Subject, s)
	}
	r.asked[f.Msg] = c
	r.put(c, at, s)
	return nil
}

// put attaches a span to the parent whose context was propagated. truth is its real cause.
func (r *reader) put(c *Span, at activeSpan, truth *Span) {
	switch {
	case r.carry == Subject:
		c.parent = truth
	case !at.lost:
		c.parent = at.on
	}
	if c.parent != nil {
		c.parent.Within = append(c.parent.Within, c)
	}
	if truth != c.parent {
		if c.Cause = truth; c.parent == nil {
			r.lost = append(r.lost, c)
		}
	}
}

// answered returns the span of a response sent while working on s, or nil if there was no request.
func (r *reader) answered(s *Span, w link) *Span {
	asked := s != nil && s.From == w.from && s.To == w.to
	if asked && !s.Replied {
		return s
	}
	waits := r.waiting[w]
	for len(waits) > 0 && waits[0].Replied {
		waits = waits[1:]
	}
	r.waiting[w] = waits
	if len(waits) > 0 {
		return waits[0]
	}
	if asked {
		return s // a repeated response
	}
	return nil
}
