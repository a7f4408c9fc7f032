// Package cost says what a run has cost by some moment, so that two runs can be held against each other, whatever their
// protocols: messages, bytes, how long customers waited, how long something was locked, how long others could see what was
// not settled yet, and how long nobody led. All of it is read off the trace; what a protocol's nodes lock and show, and that they
// lead, its spans say (engine.Span.Costs).
package cost

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/order"
	"quorumlab/protocols/sim"
)

// Costs are those of a run up to a moment.
type Costs struct {
	Messages int // sent, clients' included
	Bytes    int64

	Asked, Answered, Refused int             // operations opened; answered with a yes or a no; with a no
	Median, Longest          engine.Duration // until an answer came; what is still open has waited until now

	Locked, Exposed Time
	Leaderless      Time // nobody led, from the start on
}

// A Time is how long something was so of some node. None: the protocol has no such thing.
type Time struct {
	None    bool
	Longest engine.Duration // without a break
}

// Of are the costs of a run after event k, when it is now. The run has to be one that is watched (sim.Options.Explain), or it
// has no spans.
func Of(w *sim.World, trace *sim.Trace, k sim.EventID, now engine.Time) Costs {
	c := Costs{Locked: Time{None: true}, Exposed: Time{None: true}, Leaderless: Time{None: true}}
	m := meter{costs: &c, since: map[place]engine.Time{}}
	for _, s := range w.Protocol().Spans {
		if t := m.of(s.Costs); t != nil {
			t.None = false
		}
		m.kinds = append(m.kinds, s.Costs)
	}
	for i := sim.EventID(1); i <= k && int(i) <= trace.Len(); i++ {
		m.event(trace, trace.Event(i))
	}
	if !m.led() {
		m.somebody(now)
	}
	for p, since := range m.since { // order: the longest is the same in any
		m.end(p, since, now)
	}
	c.waits(w.Ops(), k, now)
	return c
}

// waits counts operations.
func (c *Costs) waits(ops []sim.Op, k sim.EventID, now engine.Time) {
	var took []engine.Duration
	for i := range ops {
		o := &ops[i]
		if o.Call > k {
			continue
		}
		c.Asked++
		end := now
		if !o.Open() && o.Return <= k {
			end = o.ReturnAt
			if !o.Unsure() {
				c.Answered++
			}
			if o.Refused() {
				c.Refused++
			}
		}
		took = append(took, engine.Duration(end-o.CallAt))
	}
	if len(took) > 0 {
		order.Sort(len(took), func(i, j int) bool { return took[i] < took[j] }, func(i, j int) { took[i], took[j] = took[j], took[i] })
		c.Median, c.Longest = took[(len(took)-1)/2], took[len(took)-1]
	}
}

// A place is a span of a node.
type place struct {
	node int32
	span int16
}

// A meter reads a trace.
type meter struct {
	costs *Costs
	kinds []engine.Cost
	since map[place]engine.Time // spans that are on
	alone engine.Time           // since when nobody leads, while that is so
}

// of is where a kind of cost is counted; nil for none.
func (m *meter) of(c engine.Cost) *Time {
	switch c {
	case engine.Locks:
		return &m.costs.Locked
	case engine.Exposes:
		return &m.costs.Exposed
	case engine.Leads:
		return &m.costs.Leaderless
	}
	return nil
}

// led tells whether somebody leads.
func (m *meter) led() bool {
	for p := range m.since { // order: the answer is the same in any
		if m.kinds[p.span] == engine.Leads {
			return true
		}
	}
	return false
}

// somebody ends a time in which nobody led.
func (m *meter) somebody(now engine.Time) {
	m.costs.Leaderless.Longest = max(m.costs.Leaderless.Longest, engine.Duration(now-m.alone))
}

func (m *meter) begin(p place, now engine.Time) {
	if m.kinds[p.span] == engine.Leads && !m.led() {
		m.somebody(now)
	}
	m.since[p] = now
}

func (m *meter) end(p place, since, now engine.Time) {
	delete(m.since, p)
	switch kind := m.kinds[p.span]; {
	case kind != engine.Leads:
		if t := m.of(kind); t != nil {
			t.Longest = max(t.Longest, engine.Duration(now-since))
		}
	case !m.led():
		m.alone = now
	}
}

// fell ends what a node does: it leads no more.
func (m *meter) fell(node int32, now engine.Time) {
	for i, kind := range m.kinds {
		p := place{node, int16(i)}
		if since, on := m.since[p]; on && kind == engine.Leads {
			m.end(p, since, now)
		}
	}
}

// event takes one event. What a node has locked or shown outlives its crash: its disk has it. When the node starts again it says
// what still is so.
func (m *meter) event(trace *sim.Trace, e *sim.Event) {
	var said [engine.SpansMax]bool
	for f := range trace.EffectsOf(e) {
		switch f.Kind {
		case engine.Send, engine.SendUnsynced:
			m.costs.Messages++
			m.costs.Bytes += int64(f.Len)
		case sim.ShownFlags:
			if f.Type&(sim.FlagCrashed|sim.FlagRemoved|sim.FlagEnded) != 0 {
				m.fell(e.Node, e.At)
			}
		case sim.ShownSpan:
			p := place{e.Node, f.Type}
			said[f.Type] = true
			since, on := m.since[p]
			if f.Lands == sim.SpanOver && on {
				m.end(p, since, e.At)
			} else if f.Lands != sim.SpanOver && !on {
				m.begin(p, e.At)
			}
		}
	}
	if e.Kind != sim.KindStart {
		return
	}
	for i := range m.kinds {
		p := place{e.Node, int16(i)}
		if since, on := m.since[p]; on && !said[i] {
			m.end(p, since, e.At)
		}
	}
}
