package interp

import (
	"go.starlark.net/resolve"
	"go.starlark.net/starlark"

	"quorumlab/protocols/script/internal/python"
)

// freezeGlobals freezes the globals in the order of their definition. Starlark's
// Freeze has no limits, so it would hang on shared tuples and overflow the stack
// on a closure that refers to itself. A charged walk goes ahead of it.
func (i *Interpreter) freezeGlobals(m *python.Module, globals starlark.StringDict) error {
	seen := map[value]bool{}
	for _, global := range m.File.Module.(*resolve.Module).Globals {
		v := globals[global.First.Name]
		if v == nil {
			continue
		}
		if err := i.measure(global.First.Name, v, seen); err != nil {
			err.(*python.Error).Line = int(global.First.NamePos.Line)
			return err
		}
		v.Freeze()
	}
	for _, c := range i.newClasses { // no global may lead to one
		if err := i.measure(c.key, c, seen); err != nil {
			err.(*python.Error).Line = c.line
			return err
		}
		c.Freeze()
	}
	for _, x := range i.newInstances {
		if !isUnhashable(x) {
			_, _ = x.Hash() // now, so that no step pays for a later one; an error recurs where it matters
		}
	}
	return nil
}

// measure visits what v.Freeze would, in the same order, and names the constants that it finds.
func (i *Interpreter) measure(global string, v value, seen map[value]bool) (err error) {
	defer i.catch(&err, i.mark())
	var visit func(v value, depth int)
	visit = func(v value, depth int) {
		i.charge(1)
		i.checkDepth(depth)
		switch v.(type) {
		case *starlark.List, *starlark.Dict, *starlark.Set, *variable, *Class, Mutable:
			if seen[v] {
				return
			}
			seen[v] = true
		}
		i.constants.add(global, v)
		for _, part := range parts(v) {
			if part != nil {
				visit(part, depth+1)
			}
		}
	}
	visit(v, 0)
	return nil
}

// parts returns the values that v refers to. Some may be nil.
func parts(v value) (out []value) {
	switch v := v.(type) {
	case starlark.Tuple:
		return v
	case *starlark.List, *starlark.Set:
		for element := range starlark.Elements(v.(starlark.Iterable)) {
			out = append(out, element)
		}
	case *starlark.Dict:
		for key, element := range v.Entries() {
			out = append(out, key, element)
		}
	case *starlark.Function:
		for n := range v.NumParams() {
			out = append(out, v.ParamDefault(n))
		}
		for n := range v.NumFreeVars() {
			_, captured := v.FreeVar(n)
			out = append(out, captured)
		}
	case *builtin:
		return []value{v.receiver}
	case *boundMethod:
		return []value{v.fn, v.self}
	case *variable:
		return []value{v.value}
	case interface{ parts() []value }:
		return v.parts()
	case Reducible:
		r := v.Reduce()
		return append(append(out, r.Parts...), r.Extra)
	}
	return out
}
