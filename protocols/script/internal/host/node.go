package host

import (
	"go.starlark.net/starlark"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/script/internal/program"
	"quorumlab/protocols/script/internal/record"
)

// A node is one instance of a class.
type node struct {
	*runtime
	class   *program.Class
	id      engine.NodeID
	members membership
	params  record.Params

	state   state
	timers  timerTable
	started bool // its first step has succeeded
	first   bool // its last step was the start of the run
}

// A membership lists the IDs of each role.
type membership [][]engine.NodeID

// list returns the IDs of a class, except one.
func (ms membership) list(c *program.Class, except engine.NodeID) *starlark.List {
	ids := make([]starlark.Value, 0, len(ms[c.Index]))
	for _, id := range ms[c.Index] {
		if id != except {
			ids = append(ids, starlark.String(id.String()))
		}
	}
	return starlark.NewList(ids)
}

// Node implements [program.Runtime].
func (r *runtime) Node(c *program.Class, b engine.Birth) engine.Node {
	counts := map[byte]int{}
	for _, id := range b.Members {
		counts[id.Letter()]++
	}
	members := make(membership, len(r.Roles))
	for _, id := range b.Members {
		role := r.Protocol.RoleOf(id, counts)
		for i := range members {
			if role == &r.Protocol.Roles[i] {
				members[i] = append(members[i], id)
			}
		}
	}
	return &node{runtime: r, class: c, id: b.ID, members: members, params: b.Params.(record.Params)}
}

// Clone implements [engine.Stateful].
func (n *node) Clone() engine.Node {
	c := *n
	return &c
}

// AppendState implements [engine.Stateful].
func (n *node) AppendState(b []byte) []byte { return n.timers.appendTo(n.state.appendTo(b)) }

// Configure applies a set action.
func (n *node) Configure(params any) { n.params = params.(record.Params) }

// A step is one input that a node is handling.
type step struct {
	self    *object
	in      engine.Input
	out     *engine.Out
	name    string // of the last handler that was called
	line    int    // and its line
	printed bool
	result  string // what done or refuse was given, for the narration

	timers     timerTable
	ownsTimers bool // timers is a copy of the node's
}

// Step implements [engine.Node]. It panics with an *engine.ProgramError if the program fails, and leaves the state as it was.
func (n *node) Step(in engine.Input, out *engine.Out) {
	if c, ok := in.Event.(record.Command); ok && n.Spec != nil {
		n.trySpec(c)
	}
	m := n.acquire(n.params)
	defer m.release()
	n.stepOn(m, in, out)
}

func (n *node) stepOn(m *machine, in engine.Input, out *engine.Out) {
	s := &step{self: &object{m: m, class: n.class, node: n, state: n.state}, in: in, out: out, name: n.class.Name, line: n.class.Line,
		timers: n.timers}
	m.step = s
	var onDisk saved
	switch e := in.Event.(type) {
	case engine.Start:
		onDisk = m.boot(e.Disk)
	case record.Message:
		m.handle(program.OnMessage, e.Body, starlark.String(in.From.String()))
	case record.Timer:
		m.replaceTimer(e.Body, false)
		m.handle(program.OnTimer, e.Body)
	case record.Command:
		m.handle(program.OnCommand, e.Body)
	}
	after, err := s.self.save(s.line)
	if err != nil {
		panic(err)
	}
	if !n.started || !after.equal(n.state) {
		if len(n.class.Durable) > 0 {
			if onDisk == nil {
				onDisk = m.durable(n.state)
			}
			m.persist(onDisk, m.durable(after))
		}
		m.runHooks(after)
	}
	m.spend(out.Budget(), &out.Budget().Steps, s.name, s.line)
	if out.Explains() {
		s.narrate(n.state, after)
	}
	start, isStart := in.Event.(engine.Start)
	n.state, n.timers, n.started, n.first = after, s.timers, true, isStart && !start.Restart
}

// handle calls the handler for a message, timer or command.
func (m *machine) handle(prefix string, b record.Body, sender ...starlark.Value) {
	m.overhead += len(b.Values) / bytesPerUnit
	self := m.step.self
	h := self.class.Handler(prefix + b.Kind())
	if h == nil {
		return
	}
	fields, err := m.fieldsOf(self, self.class, h, b)
	if err != nil {
		panic(program.Located(err))
	}
	m.callMethod(h.Name, arguments(h, append(append(make(starlark.Tuple, 0, 2+len(fields)), self), sender...), fields))
}

// callMethod calls a method of the stepping node, if it has one of that name.
func (m *machine) callMethod(name string, c call) {
	s := m.step
	method := s.self.class.Methods[name]
	if method != nil {
		s.name, s.line = name, method.Line
	} else if name != "__init__" || !s.self.class.GeneratedInit {
		return
	}
	m.tracer.enter(s)
	if _, err := s.self.call(name, 0, c); err != nil {
		s.out.Budget().Steps += m.units // a search goes on to the step's other outcomes
		e := program.Located(err)
		if e.Line == 1 && e.Calls == "" { // no line of the program was running
			e.Line = s.line
		}
		panic(e)
	}
}

// boot runs __init__, restores the durable fields and runs start. It returns what was on the disk.
func (m *machine) boot(disk *engine.Disk) saved {
	self := call{args: starlark.Tuple{m.step.self}}
	m.callMethod("__init__", self)
	onDisk := m.restore(disk)
	m.callMethod("start", self)
	return onDisk
}

// runHooks calls the after_step functions.
func (m *machine) runHooks(after state) {
	if len(m.Hooks) == 0 {
		return
	}
	s := m.step
	self := s.self
	m.tracer.stop()
	s.self = &object{m: m, class: self.class, node: self.node, state: after, readOnly: true}
	for _, hook := range m.Hooks {
		if _, err := m.callFunction(hook, s.self); isAssertion(err) {
			s.out.ObserveUnsynced(m.failed(program.Located(err)))
		} else if err != nil {
			panic(program.Located(err))
		}
	}
	s.self = self
}
