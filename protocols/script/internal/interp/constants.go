package interp

import (
	"strconv"

	"go.starlark.net/starlark"
)

const constantKind = "constant"

// A constantTable names the functions and mutable objects that the globals hold. They are frozen, so they are stored by name, and
// self.x is MISSING stays true from one handler to the next.
type constantTable struct {
	names  map[value]starlark.String
	values map[starlark.String]value
	counts map[string]int // by global
}

func newConstantTable() constantTable {
	return constantTable{map[value]starlark.String{}, map[starlark.String]value{}, map[string]int{}}
}

// add records a value that can be reached from the named global. Without a name, it does nothing.
func (t constantTable) add(global string, v value) {
	if global == "" || !is[Mutable](v) && !is[*starlark.Function](v) || t.names[v] != "" {
		return
	}
	t.counts[global]++
	name := starlark.String(global + " " + strconv.Itoa(t.counts[global]))
	t.names[v], t.values[name] = name, v
}

// refer turns the reduction of v into a reference, if v is in the table. An object keeps its parts, by which it is printed and compared.
func (t constantTable) refer(v value, r Reduction) Reduction {
	if name := t.names[v]; name != "" {
		r.Kind, r.Extra = constantKind, name
	}
	return r
}

func init() {
	rebuilders[constantKind] = func(i *Interpreter, r Reduction) value {
		v := i.constants.values[r.Extra.(starlark.String)]
		if v == nil {
			i.fail("a stored %s was a global, which the program no longer has with these parameters", r.Name)
		}
		return v
	}
}
