package sim

import (
	"cmp"
	"reflect"
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/canon"
	"quorumlab/protocols/engine/say"
)

// A node is the kernel's side of one participant.
type node struct {
	id    engine.NodeID
	role  *engine.Role
	impl  engine.Node
	codec *canon.Codec // nil: its state is not plain data
	rand  engine.Rand
	sent  uint32 // messages so far, over all its lives

	up, paused, manual, removed bool
	joining                     bool
	mayEnd                      bool // impl is an engine.Ender; in WebAssembly that assertion is too slow for every step
	region                      int8 // its number, from 1; 0 for none
	patience                    engine.Duration
	picks                       []int  // what its next choices come to
	inbox                       []item // what waits while it is paused or driven by hand
	tickets                     uint32 // given to what waits, each time that patience with it begins

	rulings []engine.Ruling // for its next decisions; never changed in place

	timers timers
	clock  clock
	speed  speed

	disk    *engine.Disk
	pending []write         // not durable yet, oldest first
	durable engine.Time     // when all that was written so far is
	before  engine.Time     // when all that was written before its last step is
	earlier []stateSnapshot // while something is not: states before that, the last one that is firm first

	overwritten int // records of its logs that it has given up for others

	restarts     int  // so far
	lostRestarts int  // restarts when it last lost its disk or page cache
	lostDisk     bool // it has lost them at some time
	silent       bool // its last crash took the machine with it, so it refuses no connection

	exited uint32 // sent, when its last process exited

	fell     engine.Time     // when it last crashed
	downtime engine.Duration // how long it was down before that

	serving engine.OpID   // Sequential: the operation that is under way
	open    engine.OpID   // the command that it was given last and that is open
	invoked engine.OpID   // the operation that it has opened by itself
	waiting []engine.OpID // Sequential: operations that wait for their turn

	sessionsEnded int // by a response; see engine.Versioned

	shown  shown
	looked int // how many actions there had been at its last step
}

// shown is what the trace last said of the node.
type shown struct {
	status int16
	flags  int16
	epoch  int64
	tally  string
	from   engine.Time // when its disk has what its status speaks of; 0 for at once
	spans  [engine.SpansMax]shownSpan
}

// A shownSpan is one span of a node: until is by its own clock, 0 where it does not know, and what that clock was then.
type shownSpan struct {
	holds bool
	until engine.Time
	clock clock
}

func (w *World) addNode(r *engine.Role, id engine.NodeID, joining bool) {
	n := node{id: id, role: r, up: true, joining: joining, rand: w.streamOf(id),
		disk: engine.NewDisk(w.table), shown: shown{status: -1}, clock: clock{rate: trueRate}}
	slot := int32(len(w.nodes))
	w.slots[id] = slot
	if l := w.fast[id.Letter()&127]; id.Index() == len(l)+1 {
		w.fast[id.Letter()&127] = append(l, slot)
	}
	w.nodes = append(w.nodes, n)
	w.global.IDs = append(w.global.IDs, id)
	w.global.Nodes = append(w.global.Nodes, nil)
	w.net.grow(len(w.nodes))
}

// streamOf is the start of a node's own stream.
func (w *World) streamOf(id engine.NodeID) engine.Rand {
	return engine.Stream(w.chance, streamNode, uint64(id), 0)
}

// shareMembers caps the list of members, so that nodes may keep it.
func (w *World) shareMembers() {
	w.global.IDs = w.global.IDs[:len(w.global.IDs):len(w.global.IDs)]
	w.global.Nodes = slices.Clip(w.global.Nodes)
}

// birth makes the node's engine anew.
func (w *World) birth(slot int32) {
	n := &w.nodes[slot]
	n.impl = n.role.New(w.birthOf(n))
	_, n.mayEnd = n.impl.(engine.Ender)
	if _, ok := n.impl.(engine.Stateful); !ok {
		if t := reflect.TypeOf(n.impl); t.Kind() == reflect.Pointer {
			n.codec, _ = w.table.Codec(t.Elem()) // a node that is not plain is rewound by replay
		}
	}
	w.global.Nodes[slot] = n.impl
}

func (w *World) birthOf(n *node) engine.Birth {
	members := w.global.IDs
	var places []string
	if len(w.regions.names) > 0 {
		for _, id := range members {
			places = append(places, w.RegionOf(id))
		}
	}
	var added []engine.NodeID
	for i := range w.nodes {
		if w.nodes[i].joining {
			added = append(added, w.nodes[i].id)
		}
	}
	return engine.Birth{ID: n.id, Members: members, Params: w.params, Seed: w.options.Seed, Joining: n.joining,
		Region: w.regions.name(n.region), Regions: places, Added: added}
}

// slot is a node's position, -1 for none.
func (w *World) slot(id engine.NodeID) int32 {
	if l := w.fast[id.Letter()&127]; id.Index() >= 1 && id.Index() <= len(l) {
		return l[id.Index()-1]
	}
	if s, ok := w.slots[id]; ok {
		return s
	}
	return -1
}

// lookup is the node with that id, for an action.
func (w *World) lookup(id engine.NodeID) (int32, *node, error) {
	s := w.slot(id)
	if s < 0 || w.nodes[s].removed {
		return -1, nil, w.unknown(id)
	}
	return s, &w.nodes[s], nil
}

func (w *World) unknown(id engine.NodeID) error {
	return say.Errorf("unknown node %v; the cluster has %s", id, w.names())
}

func (w *World) names() string {
	var b []byte
	for i := range w.nodes {
		if len(b) > 60 {
			return string(append(b, " …"...))
		}
		if !w.nodes[i].removed {
			if len(b) > 0 {
				b = append(b, ' ')
			}
			b = w.nodes[i].id.AppendText(b)
		}
	}
	return string(b)
}

func (w *World) setTimer(slot int32, e *engine.Effect, sum uint64, cause EventID, base uint32) engine.Time {
	name := timerName{e.Body, e.Key}
	w.cancelTimer(slot, name, sum)
	n := &w.nodes[slot]
	after := n.clock.stretch(e.After.Draw(&n.rand))
	if e.Work {
		after = n.speed.stretch(after)
	}
	due := w.now + engine.Time(after)
	idx := w.queue.push(due, &item{kind: itemTimer, typ: e.Type, slot: slot, cause: cause, off: base + e.Off, n: e.Len,
		body: e.Body, scope: e.Key, sum: sum})
	t := n.timers.add(name, sum)
	t.typ, t.idx, t.cause, t.set, t.due, t.work, t.off, t.n = e.Type, idx, cause, w.now, due, e.Work, base+e.Off, e.Len
	return due
}

func (w *World) cancelTimer(slot int32, name timerName, sum uint64) {
	n := &w.nodes[slot]
	i := n.timers.find(name, sum)
	if i < 0 {
		return
	}
	t := &n.timers.list[i]
	if t.waits {
		n.inbox = slices.DeleteFunc(n.inbox, func(it item) bool {
			return it.kind == itemTimer && it.timer() == name
		})
	} else {
		w.queue.kill(t.idx)
		w.queue.sweep()
	}
	n.timers.remove(i)
}

// own is the operation that Return(0) closes.
func (n *node) own() engine.OpID { return cmp.Or(n.invoked, n.open) }

// ended tells whether its process has ended by itself.
func (n *node) ended() bool {
	if !n.mayEnd {
		return false
	}
	e, ok := n.impl.(engine.Ender)
	return ok && n.up && e.Ended()
}

// fallen tells whether it has crashed, and may come back.
func (n *node) fallen() bool { return !n.up && !n.removed }

func (n *node) flags(now engine.Time) int16 {
	var f int16
	for _, flag := range [...]struct {
		bit int16
		on  bool
	}{{FlagCrashed, n.fallen()}, {FlagPaused, n.paused}, {FlagSkewed, n.clock.skewed()},
		{FlagUnsynced, n.durable > now}, {FlagManual, n.manual}, {FlagRemoved, n.removed}, {FlagEnded, n.ended()}, {FlagSlow, n.speed.slow()}} {
		if flag.on {
			f |= flag.bit
		}
	}
	return f
}
