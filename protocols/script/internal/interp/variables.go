package interp

import (
	"strings"

	"go.starlark.net/starlark"

	"quorumlab/protocols/script/internal/python"
)

// A variable is a box; see python.HelperVariable.
type variable struct {
	opaque
	i              *Interpreter
	name           string
	value          value // nil while it is unbound
	global, frozen bool
}

func (v *variable) Attr(string) (value, error) {
	switch {
	case v.value != nil:
		return v.value, nil
	case !v.global:
		v.i.fail("UnboundLocalError: "+unboundLocal, v.name)
	case v.i.predeclared[v.name] == nil:
		v.i.fail("NameError: name '%s' is not defined", v.name)
	}
	return v.i.predeclared[v.name], nil
}

func (v *variable) AttrNames() []string { return nil }

func (v *variable) SetField(_ string, x value) error {
	v.set(x)
	return nil
}

func (v *variable) set(x value) {
	if v.frozen {
		v.i.fail(frozenText)
	}
	v.value = x
}

func (v *variable) Freeze() {
	if !v.frozen {
		if v.frozen = true; v.value != nil {
			v.value.Freeze()
		}
	}
}

// unbox replaces the boxes among globals by their values, and removes the lowering's own variables.
func unbox(globals starlark.StringDict) {
	for name, v := range globals {
		if box, ok := v.(*variable); ok {
			globals[name] = box.value
		}
		if globals[name] == nil || strings.Contains(name, "$") {
			delete(globals, name)
		}
	}
}

func init() {
	functions.define(python.HelperVariable+" name value?", func(i *Interpreter, a arguments) value {
		return &variable{i: i, name: i.text(a[0]), value: a[1], global: i.thread.DebugFrame(1).Callable().Name() == topLevelName}
	})
	functions.define(python.HelperAssign+" variable value", func(i *Interpreter, a arguments) value {
		v, ok := a[0].(*variable)
		if !ok {
			i.fail(":= cannot assign the loop variable of a comprehension; choose another name")
		}
		v.set(a[1])
		return a[1]
	})
	functions.define(python.HelperUnbind+" variable", func(i *Interpreter, a arguments) value {
		a[0].(*variable).set(nil)
		return starlark.None
	})
}
