// Package causality computes the happened-before relation of a run, with Lamport clocks and vector clocks. It works from the trace,
// so protocols need no support for it.
//
// Event a happened before event b if a came earlier on the same node, if a sent the message that b received, or if a chain of such
// steps leads from a to b. Two events are concurrent if neither happened before the other (Lamport, Time, Clocks, and the Ordering
// of Events in a Distributed System, 1978, "The Partial Ordering").
//
// If a happened before b, a has the smaller Lamport timestamp, but the converse does not hold. Vector clocks have one counter per
// node and also detect concurrency: see [Order.Before].
package causality

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/sim"
)

// An Order is the happened-before relation over a prefix of a run. It covers only node events: see isNodeEvent.
type Order struct {
	indexes []int32 // by event ID, a 1-based index into steps; 0 if it is not a node event
	steps   []step
	clocks  []uint32 // the vector clocks of all steps, concatenated
	nodes   int
	last    []int32 // by node, the index of its latest step
}

// A step is a node event.
type step struct {
	event   sim.EventID
	node    int32
	before  int32 // index of the node's previous step; 0 if none
	sent    int32 // index of the step that sent the received message; 0 if none
	lamport uint32
}

// Of returns the order of a run's events up to event k.
func Of(trace *sim.Trace, k sim.EventID) *Order {
	o := &Order{}
	o.To(trace, k)
	return o
}

// To extends the order to event k of the same run, which may have grown.
func (o *Order) To(trace *sim.Trace, k sim.EventID) {
	k = min(k, sim.EventID(trace.Len()))
	if nodes := nodeCount(trace, sim.EventID(len(o.indexes)), k); nodes > o.nodes || o.indexes == nil { // new nodes widen every clock, so start over
		*o = Order{nodes: max(nodes, o.nodes), indexes: make([]int32, 1, k+1)}
		o.last = make([]int32, o.nodes)
	}
	for i := sim.EventID(len(o.indexes)); i <= k; i++ {
		index, e := int32(0), trace.Event(i)
		if isNodeEvent(trace, e) {
			s := step{event: i, node: e.Node, before: o.last[e.Node]}
			if e.Kind == sim.KindRecv {
				s.sent = o.indexes[e.Cause]
			}
			o.add(s)
			index = int32(len(o.steps))
			o.last[e.Node] = index
		}
		o.indexes = append(o.indexes, index)
	}
}

// nodeCount returns the number of node slots that the events in a range need.
func nodeCount(trace *sim.Trace, from, to sim.EventID) (nodes int) {
	for i := max(1, from); i <= to; i++ {
		nodes = max(nodes, int(trace.Event(i).Node)+1)
	}
	return nodes
}

// isNodeEvent reports whether an event advances its node's clock. Receiving a message or a command does, and so does a timer with a
// visible effect. Idle ticks, silent starts, crashes and undelivered messages don't.
func isNodeEvent(trace *sim.Trace, e *sim.Event) bool {
	switch e.Kind {
	case sim.KindRecv, sim.KindCommand, sim.KindReturn:
		return true
	case sim.KindStart:
		return hasEffect(trace, e, engine.Send, engine.SendUnsynced, engine.Invoke)
	case sim.KindTimer:
		return hasEffect(trace, e, engine.Send, engine.SendUnsynced, engine.Invoke, engine.Return, engine.Observe,
			engine.Persist, engine.Append, engine.Truncate, engine.DropFirst)
	}
	return false
}

// hasEffect reports whether an event has an effect of one of the given kinds.
func hasEffect(trace *sim.Trace, e *sim.Event, kinds ...engine.EffectKind) bool {
	for i := range int(e.NEffects) {
		if slices.Contains(kinds, trace.Effect(e, i).Kind) {
			return true
		}
	}
	return false
}

// add appends a step. Its clocks merge those of the node's previous step and of the sender, then tick.
func (o *Order) add(s step) {
	o.clocks = append(o.clocks, make([]uint32, o.nodes)...)
	own := o.at(int32(len(o.steps) + 1))
	for _, p := range [...]int32{s.before, s.sent} {
		if p == 0 {
			continue
		}
		s.lamport = max(s.lamport, o.steps[p-1].lamport)
		for i, n := range o.at(p) {
			own[i] = max(own[i], n)
		}
	}
	s.lamport++
	own[s.node]++
	o.steps = append(o.steps, s)
}

func (o *Order) at(index int32) []uint32 {
	n := int(index) * o.nodes
	return o.clocks[n-o.nodes : n : n]
}

func (o *Order) index(k sim.EventID) int32 {
	if int(k) >= len(o.indexes) {
		return 0
	}
	return o.indexes[k]
}

// Nodes returns the length of a vector clock.
func (o *Order) Nodes() int { return o.nodes }

// Has reports whether event k is a node event, and therefore has clocks.
func (o *Order) Has(k sim.EventID) bool { return o.index(k) != 0 }

// Lamport returns the Lamport timestamp of event k, starting at 1, or 0 if it has none.
func (o *Order) Lamport(k sim.EventID) int {
	if p := o.index(k); p != 0 {
		return int(o.steps[p-1].lamport)
	}
	return 0
}

// Vector returns the vector clock of event k, indexed by sim.Event.Node, or nil if it has none. Each entry counts that node's
// events that happened before k, including k itself. The caller must not modify it.
func (o *Order) Vector(k sim.EventID) []uint32 {
	if p := o.index(k); p != 0 {
		return o.at(p)
	}
	return nil
}

// Before reports whether event a happened before event b, using only their vector clocks.
func (o *Order) Before(a, b sim.EventID) bool {
	p, q := o.index(a), o.index(b)
	return p != 0 && q != 0 && p != q && o.includes(q, p)
}

// includes reports whether step p happened before step q or is q.
func (o *Order) includes(q, p int32) bool {
	n := o.steps[p-1].node
	return o.at(q)[n] >= o.at(p)[n]
}

// Way returns a causal path from event a to event b: a, the send and receive of each message in between, and b. It returns nil if a
// did not happen before b.
func (o *Order) Way(a, b sim.EventID) []sim.EventID {
	if !o.Before(a, b) {
		return nil
	}
	from, way := o.index(a), []sim.EventID{b}
	for p := o.index(b); o.steps[p-1].node != o.steps[from-1].node; {
		s := &o.steps[p-1]
		if s.sent == 0 || !o.includes(s.sent, from) {
			p = s.before
			continue
		}
		way = append(way, s.event, o.steps[s.sent-1].event)
		p = s.sent
	}
	way = append(way, a)
	slices.Reverse(way)
	return slices.Compact(way)
}
