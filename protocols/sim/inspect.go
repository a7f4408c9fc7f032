package sim

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/order"
)

// A Message is one that has been sent and has neither arrived nor been lost.
type Message struct {
	ID            MsgID
	From, To      engine.NodeID
	Body          any
	Cause         EventID // the step that sent it
	Leaves, Lands engine.Time
	State         MessageState
	Scope         string      // which embedded engine it is for
	Until         engine.Time // waiting: when a person's patience with it ends; 0 for never

	Reason engine.CloseReason // of a Closed
}

// A MessageState says where a message is.
type MessageState string

// On its way, held by a rule, or waiting at a node that is paused or driven by hand.
const (
	InFlight MessageState = ""
	IsHeld   MessageState = "held"
	Waiting  MessageState = "waiting"
)

// Retransmitting is the state of a message on a connection whose last transmission was lost, or that is behind such a message.
const Retransmitting MessageState = "retransmitting"

// InFlight lists the messages that are on their way, in the order in which they land; then those that are held; then
// those that wait; then those that await retransmission.
func (w *World) InFlight() []Message {
	var ms []Message
	add := func(it *item, s MessageState) {
		if it.kind == itemDeliver {
			ms = append(ms, Message{it.msg, it.from, w.nodes[it.slot].id, it.body, it.cause, it.leaves, it.lands, s, it.scope, 0, it.reason})
		}
	}
	for _, idx := range w.queue.find(func(it *item) bool { return it.kind == itemDeliver }) {
		add(&w.queue.items[idx], InFlight)
	}
	held := IsHeld
	if w.tape != nil { // the recording ends before they arrive
		held = InFlight
	}
	for i := range w.net.held {
		add(&w.net.held[i], held)
	}
	for i := range w.nodes {
		for j := range w.nodes[i].inbox {
			add(&w.nodes[i].inbox[j], Waiting)
		}
	}
	w.eachBacklog(func(_ int32, b *backlog) {
		for i := range b.items {
			add(&b.items[i], Retransmitting)
		}
	})
	return ms
}

// A Timer is one that is armed.
type Timer struct {
	Body     any
	Scope    string
	Set, Due engine.Time // in virtual time
	Waits    bool        // it is due, and waits for a person
}

// Timers lists a node's armed timers, in the order in which they are due.
func (w *World) Timers(id engine.NodeID) []Timer {
	s := w.slot(id)
	if s < 0 {
		return nil
	}
	armed := w.nodes[s].timers.inOrder()
	ts := make([]Timer, 0, len(armed))
	for _, t := range armed {
		ts = append(ts, Timer{t.body, t.scope, t.set, t.due, t.waits})
	}
	order.Sort(len(ts), func(i, j int) bool { return ts[i].Due < ts[j].Due }, func(i, j int) { ts[i], ts[j] = ts[j], ts[i] })
	return ts
}

// A NodeState is what the kernel knows of a node.
type NodeState struct {
	ID     engine.NodeID
	Role   *engine.Role
	Engine engine.Node // nil while it is down
	Flags  int
	Clock  engine.Time // what its own clock shows
	Inbox  []Message   // what waits while it is paused or driven by hand

	LostDisk     bool // as in engine.Start
	LostRestarts int  // as in engine.Start
	Silent       bool // it is down after a silent crash
}

// Node is the state of a node; false when there is none of that id.
func (w *World) Node(id engine.NodeID) (NodeState, bool) {
	s := w.slot(id)
	if s < 0 {
		return NodeState{}, false
	}
	return w.NodeAt(int(s)), true
}

// NodeAt is the state of the node at a position of Global.IDs.
func (w *World) NodeAt(slot int) NodeState {
	n := &w.nodes[slot]
	st := NodeState{ID: n.id, Role: n.role, Engine: w.global.Nodes[slot], Flags: int(n.flags(w.now)), Clock: n.clock.read(w.now),
		LostDisk: n.lostDisk, LostRestarts: n.lostRestarts, Silent: !n.up && n.silent}
	for i := range n.inbox {
		if it := &n.inbox[i]; it.kind == itemDeliver {
			st.Inbox = append(st.Inbox, Message{it.msg, it.from, n.id, it.body, it.cause, it.leaves, it.lands, Waiting, it.scope, w.patienceEnds(it), it.reason})
		}
	}
	return st
}

// Takes is how long it takes until that much time has gone by on the clock of the node at a position of Global.IDs.
func (w *World) Takes(slot int, d engine.Duration) engine.Duration {
	return w.nodes[slot].clock.stretch(d)
}

// patienceEnds is when something in an inbox comes in by itself; 0 for never.
func (w *World) patienceEnds(it *item) engine.Time {
	for _, part := range w.queue.refs() {
		for _, r := range part {
			if p := &w.queue.items[r.idx]; p.kind == itemPatience && p.slot == it.slot && p.ticket == it.ticket {
				return r.at
			}
		}
	}
	return 0
}

// LastEngine is the engine of the node at a position of Global.IDs as it is, or, while it is down, as it was when it fell.
func (w *World) LastEngine(slot int) engine.Node { return w.nodes[slot].impl }

// LinkState says how a way differs from the rest of the world.
type LinkState string

// The states of a way that is not open.
const (
	LinkCut   LinkState = "cut"
	LinkLossy LinkState = "lossy"
	LinkSlow  LinkState = "slow"
)

// A LinkView is one way that is cut, lossy or slow.
type LinkView struct {
	From, To engine.NodeID
	State    LinkState
	Says     string // how lossy, how slow: "50% lost, 100ms"
}

// Links lists the ways that are cut, lossy or slow, in order.
func (w *World) Links() []LinkView {
	var ls []LinkView
	for _, key := range w.net.alteredLinks() {
		from, to := int32(key>>32), int32(key)
		v := LinkView{From: w.nodes[from].id, To: w.nodes[to].id}
		if w.net.peek(from, to).cut {
			v.State = LinkCut
		} else {
			v.State, v.Says = describeOverrides(w.net.own[key])
		}
		if v.State != "" && !w.nodes[from].removed && !w.nodes[to].removed {
			ls = append(ls, v)
		}
	}
	return ls
}

// Rules are the holds in force.
func (w *World) Rules() []Hold { return slices.Clone(w.net.rules) }

// An InvariantState is one invariant, judged now.
type InvariantState struct {
	Name, Title string
	Err         error  // nil: it holds
	Says        string // the values that make it so

	// Because names the setting under which the invariant is not guaranteed; it is empty if the invariant is.
	Because string
	Event   EventID // that first violated an invariant that is not guaranteed

	// Unchecked says why an invariant without Err can't be said to hold, as in "not checked with acks=0", or is empty.
	Unchecked string
}

// Judge judges all invariants and monitors now.
func (w *World) Judge() []InvariantState {
	var is []InvariantState
	w.global.Stepped = -1
	for i := range w.protocol.Invariants {
		inv := &w.protocol.Invariants[i]
		s := InvariantState{Name: inv.Name, Title: inv.Title, Err: inv.Check(&w.global)}
		if inv.Says != nil && s.Err == nil {
			s.Says = inv.Says(&w.global)
		}
		is = append(is, w.ifApplies(w.withLapse(s, i), inv.Applies))
	}
	for i := range w.protocol.Monitors {
		m := &w.protocol.Monitors[i]
		s := InvariantState{Name: m.Name, Title: m.Title}
		if w.ending != nil && w.ending.Name == m.Name {
			s.Err = engine.Violated("%s", w.ending.Text)
		}
		is = append(is, w.ifApplies(w.withLapse(s, len(w.protocol.Invariants)+i), m.Applies))
	}
	return append(is, w.finalStates()...)
}
