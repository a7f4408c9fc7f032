package host

import (
	"errors"
	"slices"

	"go.starlark.net/starlark"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/script/internal/interp"
	"quorumlab/protocols/script/internal/program"
	"quorumlab/protocols/script/internal/python"
	"quorumlab/protocols/script/internal/record"
	"quorumlab/protocols/script/internal/value"
)

// Limits of an invariantCache. Beyond them it starts again.
const (
	cachedBytesMax = 16 << 20
	readsMax       = 64
)

// An invariantCache remembers verdicts by the values of the fields that checks have read. A search meets the same values in many
// states, because most states differ only in other fields or in the messages in flight, and so does a run.
type invariantCache struct {
	reads    []string // the names of those fields
	verdicts map[string]verdict
	bytes    int
	key      []byte
}

type verdict struct {
	err   error
	units int64 // what it cost
}

// noteRead records that a check has read a field. Earlier keys lack that field, so their verdicts are dropped.
func (m *machine) noteRead(name string) {
	if c := &m.cache; m.global != nil && len(c.reads) <= readsMax && !slices.Contains(c.reads, name) {
		c.reads, c.verdicts, c.bytes = append(c.reads, name), nil, 0
	}
}

// noteReadAll records that a check has listed a node's fields, which ends the caching.
func (m *machine) noteReadAll() {
	if m.global != nil {
		m.cache.reads, m.cache.verdicts = make([]string, readsMax+1), nil
	}
}

// setKey computes the key for an invariant in a state. It reports false if the state can't be cached.
func (c *invariantCache) setKey(f program.Function, g *engine.Global) bool {
	c.key = value.AppendInt(c.key[:0], int64(f.Line))
	for _, x := range g.Nodes {
		n, up := x.(*node)
		if c.key = value.AppendBool(c.key, up); !up {
			continue
		}
		if n.state.shared() {
			return false
		}
		c.key = append(c.key, byte(n.class.Index))
		for _, ids := range n.members {
			c.key = append(c.key, byte(len(ids)))
		}
		for _, name := range c.reads {
			data := n.state.get(name)
			c.key = append(value.AppendBool(c.key, data != ""), data...)
		}
	}
	return len(c.reads) <= readsMax
}

func (c *invariantCache) put(v verdict) {
	if c.bytes += len(c.key) + 64; c.verdicts == nil || c.bytes > cachedBytesMax {
		c.verdicts, c.bytes = map[string]verdict{}, 0
	}
	c.verdicts[string(c.key)] = v
}

// inspect returns a machine that reads the nodes of g. It returns nil while some have yet to start, or if all are down.
func (r *runtime) inspect(g *engine.Global) *machine {
	var last *node
	for _, x := range g.Nodes {
		if n, up := x.(*node); up && !n.started {
			return nil
		} else if up {
			last = n
		}
	}
	if last == nil || last.booting(g) {
		return nil
	}
	m := r.acquire(last.params)
	m.global, m.inspecting = g, true
	return m
}

// view returns a node as a check sees it. An invariant or a goal gets the same object each time, so it decodes each field only once.
func (m *machine) view(n *node) *object {
	if i := slices.IndexFunc(m.views, func(o *object) bool { return o.node == n }); i >= 0 {
		return m.views[i]
	}
	o := &object{m: m, class: n.class, node: n, state: n.state, readOnly: true}
	if m.inspecting {
		m.views = append(m.views, o)
	}
	return o
}

// booting reports whether the simulator is still starting the cluster, one node after another.
func (n *node) booting(g *engine.Global) bool {
	return n.first && g.Stepped >= 0 && g.Stepped < len(g.Nodes)-1 && g.Nodes[g.Stepped] == engine.Node(n)
}

// Invariant implements [program.Runtime]. An invariant is violated if it fails an assert or returns False.
func (r *runtime) Invariant(f program.Function) func(*engine.Global) error {
	return func(g *engine.Global) error {
		m := r.inspect(g)
		if m == nil {
			return nil
		}
		defer m.release()
		cacheable := m.cache.setKey(f, g)
		v, ok := m.cache.verdicts[string(m.cache.key)]
		if !ok || !cacheable {
			reads := len(m.cache.reads)
			v.err = m.checkInvariant(f)
			if v.units = m.units + int64(m.overhead); cacheable && reads == len(m.cache.reads) {
				m.cache.put(v)
			}
		} else if g.Budget != nil && g.Budget.Search {
			return v.err
		}
		if m.units, m.overhead = v.units, 0; g.Budget != nil { // a run must end at the same event, whatever is cached
			m.spend(g.Budget, &g.Budget.Invariants, f.Name, f.Line)
		}
		return v.err
	}
}

func (m *machine) checkInvariant(f program.Function) error {
	v, err := m.callFunction(f)
	switch {
	case isAssertion(err):
		return m.failed(program.Located(err)).Err()
	case err != nil:
		panic(program.Located(err))
	case v != starlark.None && !bool(v.Truth()):
		return m.failed(program.ErrorAt(f.Line, "%s returned %s", f.Name, interp.Repr(v, changeMax))).Err()
	}
	return nil
}

// failed describes a check of the running module that did not hold.
func (m *machine) failed(e *engine.ProgramError) record.Failed {
	return record.Failed{Why: value.Shorten(e.Text, printMax), Line: m.shownLine(e.Line)}
}

// shownLine returns a line, or 0 if it is in a lab's checks.
func (m *machine) shownLine(line int) int {
	if m.InChecks(line) {
		return 0
	}
	return line
}

func isAssertion(err error) bool {
	e, ok := errors.AsType[*python.Error](err)
	return ok && e.Assertion
}

// Goal implements [program.Runtime]. A goal's value is the integer that it returns, or else 1 for a true value and 0 for a false one.
func (r *runtime) Goal(f program.Function) func(*engine.Global, any) int64 {
	return func(g *engine.Global, _ any) int64 {
		m := r.inspect(g)
		if m == nil {
			return 0
		}
		defer m.release()
		v, err := m.callFunction(f)
		if err != nil {
			panic(program.Located(err))
		}
		if g.Budget != nil {
			m.spend(g.Budget, &g.Budget.Goals, f.Name, f.Line)
		}
		if i, ok := v.(starlark.Int); ok {
			if n, fits := i.Int64(); fits {
				return n
			}
		}
		if v.Truth() {
			return 1
		}
		return 0
	}
}
