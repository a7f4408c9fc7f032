// Package host runs a program's classes as nodes of the simulator. It provides self and the functions that handlers call, and turns
// invariants, goals and class Spec into the simulator's checks.
//
// The simulator copies and hashes nodes, which it can't do with an interpreter's objects. So between steps a node is only bytes: its
// fields, encoded by package value. For a step it borrows a machine, which is an interpreter that has run the program's top level
// and keeps nothing between calls. For example, the message "add" arrives for this handler:
//
//	def on_add(self, sender, n):
//	    self.total += n
//	    send(sender, "sum", self.total)
//
// self decodes total when the handler first reads it, and send becomes an effect in the step's [engine.Out]. After the handler, the
// fields are encoded into a new state. If total is in the class's list durable, it is written to the simulated disk too. If the
// handler fails, the node keeps its old state, and the error names the line.
package host

import (
	"sync"

	"go.starlark.net/starlark"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/script/internal/interp"
	"quorumlab/protocols/script/internal/program"
	"quorumlab/protocols/script/internal/record"
	"quorumlab/protocols/script/internal/value"
)

// Costs in units of the budget, besides those of the interpreter. What the run keeps in memory costs more than what a step discards,
// so that engine.RunBudget also bounds the memory of a run.
const (
	bytesPerUnit     = 8
	keptBytesPerUnit = 2
	effectCost       = 200 // a message, timer, fact or printed line
	callCost         = 50  // a step, or the evaluation of an invariant or a goal
)

// paramSetsMax is the number of sets of parameters for which machines are kept.
const paramSetsMax = 16

// A runtime evaluates one program. It is safe for concurrent use, which a search needs.
type runtime struct {
	*program.Program

	mu    sync.Mutex
	idle  map[record.Params][]*machine
	specs map[specCall]specResult
}

// New returns the runtime for a program.
func New(p *program.Program) program.Runtime {
	return &runtime{Program: p, idle: map[record.Params][]*machine{}, specs: map[specCall]specResult{}}
}

// A machine is a program whose top level has run with one set of parameters. Its globals are frozen, so it keeps nothing from one
// call to the next, and any machine gives the same results.
type machine struct {
	*runtime
	params  record.Params
	interp  *interp.Interpreter
	encoder encoder                // for fields
	sent    map[starlark.Value]int // encoder.seen for a message
	heads   map[value.Head]interp.Reduction
	tracer  *tracer // nil unless the machine was loaded to trace one step
	cache   invariantCache
	lists   listCache

	classes   []*interp.Class // parallel to Roles
	specClass *interp.Class

	// What is running now.
	module     int            // of the function that was called
	step       *step          // in a handler
	global     *engine.Global // in an invariant or a goal
	inspecting bool           // global does not change until release
	views      []*object      // of its nodes, while inspecting
	units      int64          // spent by finished calls
	overhead   int            // units for encoding and decoding, which count against the run but not against the step
}

// acquire returns a machine for the caller's exclusive use. It panics if the program's top level fails.
func (r *runtime) acquire(params record.Params) *machine {
	r.mu.Lock()
	idle := r.idle[params]
	if len(idle) == 0 {
		r.mu.Unlock()
		return r.load(params, nil)
	}
	defer r.mu.Unlock()
	r.idle[params] = idle[:len(idle)-1]
	return idle[len(idle)-1]
}

func (m *machine) release() {
	clear(m.views)
	m.views, m.inspecting = m.views[:0], false
	m.step, m.global, m.units, m.overhead = nil, nil, 0, 0
	m.mu.Lock()
	defer m.mu.Unlock()
	if len(m.idle) > paramSetsMax {
		clear(m.idle)
	}
	m.idle[m.params] = append(m.idle[m.params], m)
}

func (r *runtime) load(params record.Params, t *tracer) *machine {
	m := &machine{runtime: r, params: params, tracer: t, lists: listCache{},
		sent: map[starlark.Value]int{}, heads: map[value.Head]interp.Reduction{}}
	m.encoder = encoder{m: m, limit: stateMax, seen: map[starlark.Value]int{}}
	options := interp.Options{Host: m.functions(), Overrides: starlark.StringDict{}, Draw: m.draw}
	for _, c := range r.Roles {
		constants := starlark.StringDict{}
		for name, v := range c.Constants {
			constants[name] = literal(v)
		}
		m.classes = append(m.classes, interp.NodeClass(c.Name, c.Line, constants))
		options.Host[c.Name] = m.classes[c.Index]
	}
	values := params.Values.Items()
	for i, name := range params.Names() {
		options.Overrides[name] = literal(values[i])
	}
	if t != nil {
		options.OnLine = t.line
	}
	var err error
	if m.interp, err = interp.Load(r.Modules[0], options); err == nil && len(r.Modules) > 1 {
		err = m.interp.Add(r.Modules[1])
	}
	if err != nil {
		panic(program.Located(err))
	}
	if r.Spec != nil {
		var ok bool
		if m.specClass, ok = m.interp.GlobalsOf(r.Spec.Module)[r.Spec.Name].(*interp.Class); !ok {
			panic(program.ErrorAt(r.Spec.Line, "the decorator of Spec must return the class"))
		}
	}
	return m
}

// call calls a function of a module with a fresh step budget, less the units that are reserved.
func (m *machine) call(module int, reserved int, fn starlark.Value, args ...starlark.Value) (starlark.Value, error) {
	m.module = module
	m.interp.Reset()
	if err := m.interp.Charge(reserved); err != nil {
		return nil, err
	}
	v, err := m.interp.Call(fn, args...)
	m.units += m.interp.Spent()
	return v, err
}

func (m *machine) callFunction(f program.Function, args ...starlark.Value) (starlark.Value, error) {
	return m.call(f.Module, 0, m.interp.GlobalsOf(f.Module)[f.Name], args...)
}

// spend adds the work since acquire to one counter of a budget. If that uses up the budget of a run, it panics with an error on the
// line of the function that was called.
func (m *machine) spend(b *engine.Budget, counter *int64, name string, line int) {
	units := m.units + int64(m.overhead) + callCost
	if *counter += units; *counter > engine.RunBudget && !b.Search {
		panic(program.ErrorAt(line, "the run has used its budget of %d million units of work, %d of them in this call of %s. "+
			"Shorten the run, keep less state, or send fewer messages", engine.RunBudget/1_000_000, units, name))
	}
}
