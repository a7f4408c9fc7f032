package bridge

import (
	"bytes"
	"maps"
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/sim"
	"quorumlab/wasm/internal/schema"
)

const (
	interval      = engine.Time(100 * engine.Millisecond) // length of a summary interval
	bulkThreshold = 200                                   // events per second at which the next interval is summarized
	narratedMax   = 3                                     // narrated events that are sent individually per interval
)

// A summarizer reports a run with bulk traffic (engine.Kind.Bulk) to the page as per-interval summaries.
type summarizer interface {
	// events returns the events in (after, to], individually or summarized.
	events(after, to int) []schema.RunEvent
	// reopen retracts a partly reported interval, so that its totals don't depend on how responses were split.
	reopen()
	// whole returns the last event up to k that is not inside a summarized interval's report.
	whole(k int) int
	isBulk(kind int16) bool
	// sums reports whether the interval containing a time is summarized.
	sums(at engine.Time) bool
}

// WithMasses enables summaries of bulk traffic. Modules without bulk messages omit it to stay small.
func (b *Bridge) WithMasses() *Bridge {
	b.bulkOf = newSummarizer
	return b
}

// summarizer returns nil if every event is reported individually.
func (s *session) summarizer() summarizer {
	if s.bulkOf == nil {
		return nil
	}
	return s.bulkOf(s)
}

// retract marks the events after k as not yet reported to the page.
func (s *session) retract(k int) {
	if k >= s.told {
		return
	}
	s.told, s.statuses = k, nil
	if m := s.summarizer(); m != nil {
		s.told = m.whole(k)
	}
}

type bulkSummarizer struct {
	s      *session
	bulk   []*bulkKind          // by number in the type table; nil for a message that is not bulk
	summed map[engine.Time]bool // cache for sums, by interval number
}

// A bulkKind describes one type of bulk message.
type bulkKind struct {
	name    string
	chooses bool          // its intent depends on its content
	intent  engine.Intent // otherwise
}

// A status is a node's status as last reported to the page.
type status struct {
	name  int16
	epoch engine.Time
}

// newSummarizer returns nil for a protocol without bulk messages.
func newSummarizer(s *session) summarizer {
	m, p := bulkSummarizer{s: s, summed: map[engine.Time]bool{}}, s.script.Cluster.Protocol
	for _, x := range p.Messages {
		name := engine.KindOf(x)
		if slices.ContainsFunc(p.Kinds, func(k engine.Kind) bool { return k.Bulk && k.Name == name }) {
			n := s.rec.Head().Table().Index(x)
			m.bulk = append(m.bulk, make([]*bulkKind, max(0, n+1-len(m.bulk)))...)
			kind := &bulkKind{name: name}
			if _, kind.chooses = x.(engine.Intender); !kind.chooses {
				kind.intent = p.IntentOf(x)
			}
			m.bulk[n] = kind
		}
	}
	if m.bulk == nil {
		return nil
	}
	return &m
}

func (m *bulkSummarizer) isBulk(kind int16) bool {
	return kind >= 0 && int(kind) < len(m.bulk) && m.bulk[kind] != nil
}

// sums is true if the second before the interval was busy.
func (m *bulkSummarizer) sums(at engine.Time) bool {
	n := at / interval
	is, known := m.summed[n]
	if !known {
		from := n*interval - 1
		is = m.s.rec.CountAt(from)-m.s.rec.CountAt(from-engine.Time(engine.Second)) >= bulkThreshold
		m.summed[n] = is
	}
	return is
}

func (m *bulkSummarizer) whole(k int) int {
	if k > 0 {
		if at := m.s.rec.Trace().Event(sim.EventID(k)).At; m.sums(at) {
			return int(m.s.rec.CountAt(at/interval*interval - 1))
		}
	}
	return k
}

func (m *bulkSummarizer) reopen() {
	s, trace := m.s, m.s.rec.Trace()
	if s.told == 0 || s.statuses == nil {
		return
	}
	last := trace.Event(sim.EventID(s.told)).At
	if m.sums(last) && trace.Event(sim.EventID(s.told+1)).At/interval == last/interval {
		s.told, s.statuses = m.whole(s.told), maps.Clone(s.before)
	}
}

func (m *bulkSummarizer) events(after, to int) (events []schema.RunEvent) {
	trace, ops := m.s.rec.Trace(), m.turns(sim.EventID(after), sim.EventID(to))
	if m.s.statuses == nil {
		m.s.statuses = map[int32]status{}
	}
	for k := sim.EventID(after) + 1; int(k) <= to; k++ {
		at := trace.Event(k).At
		if !m.sums(at) {
			m.statusChanged(k)
			events = append(events, schema.RunEvent{})
			m.s.event(&events[len(events)-1], k, ops.turns)
			continue
		}
		m.s.before = maps.Clone(m.s.statuses)
		from := k
		for int(k) < to && trace.Event(k+1).At/interval == at/interval {
			k++
		}
		events = m.interval(events, from, k, ops)
	}
	return events
}

// statusChanged records an event's status, and reports whether it differs from the one last reported.
func (m *bulkSummarizer) statusChanged(k sim.EventID) (some bool) {
	trace := m.s.rec.Trace()
	e := trace.Event(k)
	for i := range int(e.NEffects) {
		if x := trace.Effect(e, i); x.Kind == sim.ShownStatus {
			is := status{x.Type, x.Lands}
			some = m.s.statuses[e.Node] != is
			m.s.statuses[e.Node] = is
		}
	}
	return some
}

// interval appends the events from..to, which lie in one interval. It reports individually the non-bulk events, each node's last
// status change and the first few narrated events. The last event carries the totals.
func (m *bulkSummarizer) interval(events []schema.RunEvent, from, to sim.EventID, ops bulkOps) []schema.RunEvent {
	trace := m.s.rec.Trace()
	last := map[int32]sim.EventID{} // by node, the last event that showed a status
	messages := 0
	for k := from; k <= to; k++ {
		e := trace.Event(k)
		for i := range int(e.NEffects) {
			if kind := trace.Effect(e, i).Kind; kind == sim.ShownStatus {
				last[e.Node] = k
			} else if kind == engine.Send || kind == engine.SendUnsynced {
				messages++
			}
		}
	}
	var flows []flow
	told, said := from-1, 0
	for k := from; k <= to; k++ {
		e := trace.Event(k)
		flows = m.sent(flows, e)
		single := m.single(k, e, &ops)
		if last[e.Node] == k && m.statusChanged(k) {
			single = true
		}
		if !single && said < narratedMax && m.says(e) {
			single = true
			said++
		}
		if !single && k < to {
			continue
		}
		var out schema.RunEvent
		if single {
			m.s.event(&out, k, turns{ops.calls, ops.answers, m})
		} else {
			out.T, out.Kind = e.At, "many"
			// An aside does not replace the narration on screen.
			out.Asides = []string{say.Count(messages, "message", "messages") + " sent in this 100 ms interval."}
		}
		if k > told+1 {
			out.Number = k
		}
		if told = k; k == to {
			out.IntervalTotals = m.totals(flows, ops.sums[e.At/interval])
		}
		events = append(events, out)
	}
	return events
}

// single reports whether an event in a summarized interval must be reported individually.
func (m *bulkSummarizer) single(k sim.EventID, e *sim.Event, ops *bulkOps) bool {
	trace := m.s.rec.Trace()
	switch e.Kind {
	case sim.KindStart, sim.KindAction:
		return true
	case sim.KindRecv, sim.KindLost:
		// The page saw this message being sent, so it needs the arrival too.
		if e.Msg != 0 && (!m.isBulk(e.Type) || !m.sums(trace.Event(e.Cause).At)) {
			return true
		}
	}
	for i := range int(e.NEffects) {
		switch x := trace.Effect(e, i); x.Kind {
		case engine.Send, engine.SendUnsynced:
			if !m.isBulk(x.Type) {
				return true
			}
		case sim.ShownFlags, sim.ShownSpan, engine.FateHeld, engine.FateReleased, engine.FateDropped, engine.FateDuplicated, engine.FateDelayed:
			return true
		}
	}
	end := m.s.rec.Head().Ending()
	return ops.calls[k] != nil || ops.answers[k] != nil || end != nil && end.Reason == sim.Violation && end.Event == k
}

// says reports whether an event has narration other than asides.
func (m *bulkSummarizer) says(e *sim.Event) bool {
	for line := range bytes.Lines(m.s.rec.Trace().Bytes(e.Notes, uint32(e.NotesLen))) {
		if line[0] != engine.AsideMark {
			return true
		}
	}
	return false
}

// A flow counts the messages of one kind and intent from one node to another.
type flow struct {
	from       int32
	to         engine.NodeID
	kind       int16
	intent     engine.Intent
	many, lost int
}

// sent adds an event's bulk messages to flows.
func (m *bulkSummarizer) sent(flows []flow, e *sim.Event) []flow {
	trace := m.s.rec.Trace()
next:
	for i := range int(e.NEffects) {
		x := trace.Effect(e, i)
		if x.Kind != engine.Send && x.Kind != engine.SendUnsynced || !m.isBulk(x.Type) {
			continue
		}
		f := flow{from: e.Node, to: x.To, kind: x.Type, intent: m.intent(x), many: 1}
		if x.Fate == sim.LostByChance || x.Fate == sim.WayCut || x.Fate == sim.NoReceiver {
			f.lost = 1
		}
		for j := range flows {
			if g := &flows[j]; g.from == f.from && g.to == f.to && g.kind == f.kind && g.intent == f.intent {
				g.many++
				g.lost += f.lost
				continue next
			}
		}
		flows = append(flows, f)
	}
	return flows
}

// intent returns a sent message's intent. It decodes the message only if the intent depends on its content.
func (m *bulkSummarizer) intent(x *sim.Effect) engine.Intent {
	if kind := m.bulk[x.Type]; !kind.chooses {
		return kind.intent
	}
	return m.s.script.Cluster.Protocol.IntentOf(m.s.value(x.Off, x.Len))
}

func (m *bulkSummarizer) totals(flows []flow, asked []opCounts) *schema.IntervalTotals {
	ids, t := m.s.rec.Head().Global().IDs, &schema.IntervalTotals{Flows: make([]schema.Flow, len(flows))}
	for i, f := range flows {
		t.Flows[i] = schema.Flow{From: ids[f.from].String(), To: f.to.String(), Kind: m.bulk[f.kind].name, Intent: f.intent,
			Many: f.many, Lost: f.lost}
	}
	for _, a := range asked {
		n := a.counts
		t.Asked = append(t.Asked, schema.CallTotals{Client: a.client.String(), Interval: n[0], Made: n[1], Yes: n[2], No: n[3], Unsure: n[4]})
	}
	return t
}

// bulkOps are the calls and returns of operations, either by event or totaled by interval.
type bulkOps struct {
	turns
	sums map[engine.Time][]opCounts
}

// An opCounts covers the operations that a client called in one interval. counts holds the interval's number, then how many were
// called, succeeded, failed, and ended with an unknown outcome.
type opCounts struct {
	client engine.NodeID
	counts [5]int
}

func (m *bulkSummarizer) turns(after, to sim.EventID) bulkOps {
	t := bulkOps{turns{calls: map[sim.EventID][]*sim.Op{}, answers: map[sim.EventID][]*sim.Op{}}, map[engine.Time][]opCounts{}}
	trace, ops := m.s.rec.Trace(), m.s.rec.Head().Ops()
	for i := range ops {
		o := &ops[i]
		// An operation that is queued at its client has not been called yet.
		called, answered := o.Call > after && o.Call <= to && trace.Event(o.Call).Kind != sim.KindAction, o.Return > after && o.Return <= to
		if !called && !answered {
			continue
		}
		single := !m.sums(o.CallAt) || m.isManual(o.Call)
		if called && single {
			t.calls[o.Call] = append(t.calls[o.Call], o)
		} else if called {
			t.add(o, o.CallAt, 1)
		}
		switch {
		case !answered:
		case single:
			t.answers[o.Return] = append(t.answers[o.Return], o)
		case o.Refused():
			t.add(o, o.ReturnAt, 3)
		case o.Unsure():
			t.add(o, o.ReturnAt, 4)
		default:
			t.add(o, o.ReturnAt, 2)
		}
	}
	return t
}

// isManual reports whether event k comes from a command action rather than a load.
func (m *bulkSummarizer) isManual(k sim.EventID) bool {
	trace := m.s.rec.Trace()
	if c := trace.Event(k).Cause; c != 0 {
		e := trace.Event(c)
		return e.Kind == sim.KindAction && bytes.HasPrefix(trace.Bytes(e.Off, e.Len), []byte("command "))
	}
	return false
}

// add increments counter what for an operation's call interval, in the totals of the interval containing at.
func (t *bulkOps) add(o *sim.Op, at engine.Time, what int) {
	sums, called := t.sums[at/interval], int(o.CallAt/interval)
	for i := range sums {
		if s := &sums[i]; s.client == o.Client && s.counts[0] == called {
			s.counts[what]++
			return
		}
	}
	s := opCounts{client: o.Client, counts: [5]int{called}}
	s.counts[what]++
	t.sums[at/interval] = append(sums, s)
}
