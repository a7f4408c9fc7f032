package sim

import (
	"math"

	"quorumlab/protocols/engine"
)

// Snapshot returns the state from which a protocol gives its answer and chooses the targets of its incidents. Like a goal, it sees
// each node's durable state. harms is the result of [World.Harms] or [World.AllHarms], or nil.
// The snapshot is valid until the next step.
//
// In a recording, its clocks are those of the last event, even if the head's time has moved on. So a scene depends only on its event, and
// not on how far the run has been computed.
func (w *World) Snapshot(harms []HarmCount) *engine.Snapshot {
	return w.snapshot(harms, w.durableState, w.eventTime())
}

// FinalSnapshot is like [World.Snapshot], for a run that is over at a time. Its clocks are read then, so a wait lasts until the end of
// the run, however long ago the last event was. A run that has ended by itself is over at its last event.
func (w *World) FinalSnapshot(harms []HarmCount, end engine.Time) *engine.Snapshot {
	if w.ending != nil {
		return w.Snapshot(harms)
	}
	return w.snapshot(harms, w.durableState, max(end, w.eventTime()))
}

// eventTime returns the time of the last event, if the world knows it.
func (w *World) eventTime() engine.Time {
	if w.trace != nil && w.count > 0 {
		return w.trace.Event(w.count).At
	}
	return w.now
}

// StageSnapshot is like [World.Snapshot], but has each node's state in memory, which may be ahead of its disk. The
// narration describes that state, so the stage is drawn from it.
func (w *World) StageSnapshot(harms []HarmCount) *engine.Snapshot {
	return w.snapshot(harms, func(n *node) engine.Node { return n.impl }, w.eventTime())
}

func (w *World) snapshot(harms []HarmCount, stateOf func(*node) engine.Node, now engine.Time) *engine.Snapshot {
	s := &engine.Snapshot{Global: engine.Global{IDs: w.global.IDs, Nodes: make([]engine.Node, len(w.nodes)), Stepped: -1},
		Running: w.evidence(), Now: now, Params: w.params, History: &opHistory{ops: w.OpsSoFar()}, Past: &past{w, w.Past(), now},
		Links: w}
	for i := range w.nodes {
		n := &w.nodes[i]
		if n.removed {
			continue
		}
		flags := n.flags(w.now)
		m := engine.Member{ID: n.id, Role: n.role.Name, Outside: n.role.Outside, Clock: n.clock.read(now),
			Down: !n.up || flags&FlagEnded != 0, Paused: n.paused, Slow: flags&FlagSlow != 0}
		m.Wiped = !n.up && n.lostDisk && n.disk.Empty()
		if n.impl != nil {
			s.Nodes[i] = stateOf(n)
			m.Status, m.Epoch = w.statusOf(n, s.Nodes[i])
		}
		s.Members = append(s.Members, m)
	}
	for _, l := range w.Links() {
		s.Impaired = s.Impaired || !w.Usual(l)
	}
	for i := range w.loads {
		endless := w.loads[i].load.Count == 0 && w.loads[i].load.Until == 0
		s.Loaded = s.Loaded || endless
	}
	for _, h := range harms {
		*[...]*[]engine.Harm{&s.Lost, &s.Duplicated, &s.Stale, &s.FailedButApplied, &s.Waiting}[h.Kind] = h.Found
	}
	for _, l := range w.Lapses() {
		s.Violations = append(s.Violations, engine.Moment{Event: int64(l.Event), At: l.At, Name: l.Name, Text: l.Text})
	}
	if e := w.ending; e != nil && e.Reason == Violation {
		s.Violations = append(s.Violations, engine.Moment{Event: int64(e.Event), At: now, Name: e.Name, Text: e.Text})
	}
	return s
}

// OpsSoFar is [World.Ops] without the commands that were queued after the last event. Queuing is not an event, so only this list is the
// same after an event however far the run has been computed.
func (w *World) OpsSoFar() []Op {
	n := len(w.ops)
	for n > 0 && w.ops[n-1].Call > w.count {
		n--
	}
	return w.ops[:n]
}

// statusOf returns a node's status and epoch in one of its states, unless its present status is marked AtOnce.
func (w *World) statusOf(n *node, state engine.Node) (engine.Status, int64) {
	p := engine.Look(n.impl, true)
	if state != n.impl && !w.atOnce(p.Status) {
		p = engine.Look(state, true)
	}
	for _, s := range w.protocol.Statuses {
		if s.Name == p.Status {
			return s, p.Epoch
		}
	}
	return engine.Status{}, p.Epoch
}

// An opHistory implements [engine.History].
type opHistory struct {
	ops    []Op
	totals map[engine.NodeID]*engine.Totals // counted on first use
}

func (h *opHistory) Count() int { return len(h.ops) }

func (h *opHistory) Op(id engine.OpID) engine.Op {
	if id < 1 || int(id) > len(h.ops) {
		return engine.Op{}
	}
	o := &h.ops[id-1]
	if o.Open() || o.Unsure() {
		return engine.Op{ID: id, Client: o.Client, In: o.In, Call: int64(o.Call), Return: math.MaxInt64, Unsure: o.Unsure()}
	}
	return engine.Op{ID: id, Client: o.Client, In: o.In, Out: o.Out, Call: int64(o.Call), Return: int64(o.Return)}
}

func (h *opHistory) Totals(client engine.NodeID) engine.Totals {
	if h.totals == nil {
		h.count()
	}
	if t := h.totals[client]; t != nil {
		return *t
	}
	return engine.Totals{}
}

func (h *opHistory) count() {
	all := new(engine.Totals)
	h.totals = map[engine.NodeID]*engine.Totals{0: all}
	var own *engine.Totals
	for i := range h.ops {
		o := &h.ops[i]
		if i == 0 || o.Client != h.ops[i-1].Client {
			if own = h.totals[o.Client]; own == nil {
				own = new(engine.Totals)
				h.totals[o.Client] = own
			}
		}
		o.countIn(own)
		o.countIn(all)
	}
}

func (o *Op) countIn(t *engine.Totals) {
	t.Sent++
	switch {
	case o.Open():
		t.Open++
	case o.Succeeded():
		t.Acknowledged++
	default:
		t.Failed++
	}
}
