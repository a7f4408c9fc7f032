package interp

import (
	"go.starlark.net/starlark"

	"quorumlab/protocols/script/internal/python"
)

// A module is a part of the library, and the value that import binds. Package
// python lists the same modules and members, to check imports before a run.
type module struct {
	opaque
	name    string
	members map[string]func(i *Interpreter) value
}

var modules = map[string]*module{}

// library returns the module of that name, which it adds if necessary. It is for
// use during initialization.
func library(name string) *module {
	if modules[name] == nil {
		modules[name] = &module{name: name, members: map[string]func(*Interpreter) value{}}
	}
	return modules[name]
}

func (m *module) Type() string   { return "module" }
func (m *module) String() string { return "<module '" + m.name + "'>" }

func (m *module) attribute(i *Interpreter, name string) value { return i.member(m.name, name) }

// provide adds a member that each interpreter creates when it first needs it.
func (m *module) provide(name string, create func(i *Interpreter) value) { m.members[name] = create }

// constant adds a member that all interpreters share, so it must be immutable.
func (m *module) constant(name string, v value) {
	m.provide(name, func(*Interpreter) value { return v })
}

// define adds a function, as [definitions.define] does.
func (m *module) define(signature string, run func(i *Interpreter, a arguments) value) {
	table := definitions{}
	table.define(signature, run)
	for name, d := range table {
		d.module = m.name
		m.provide(name, func(i *Interpreter) value { return &builtin{definition: d, i: i} })
	}
}

type memberKey struct{ module, name string }

// member returns a member of a module, or nil if there is none. It charges
// nothing, so that a step costs the same whichever steps ran before it.
func (i *Interpreter) member(module, name string) value {
	key := memberKey{module, name}
	if i.members[key] == nil {
		m := modules[module]
		if m == nil || m.members[name] == nil {
			return nil
		}
		spent := i.spent
		i.spent = 0
		i.members[key] = m.members[name](i)
		i.spent = spent
	}
	return i.members[key]
}

func init() {
	functions.define(python.HelperImport+" module member", func(i *Interpreter, a arguments) value {
		m, name := modules[i.text(a[0])], i.text(a[1])
		if m == nil {
			i.fail("ModuleNotFoundError: No module named %s", Repr(a[0], quotedMax))
		} else if name == "" {
			return m
		} else if m.members[name] == nil {
			i.fail("ImportError: cannot import name %s from %s", Repr(a[1], quotedMax), Repr(a[0], quotedMax))
		}
		return i.member(m.name, name)
	})
	for _, feature := range python.Members("__future__") {
		library("__future__").constant(feature, starlark.None)
	}
}
