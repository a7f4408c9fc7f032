package interp

import (
	"slices"

	"go.starlark.net/starlark"
)

func (c *Class) hasInstance(i *Interpreter, x value, _ int) bool {
	switch of := classOf(x); {
	case c.inherits(typedDictClass):
		i.typeError("TypedDict does not support instance and class checks")
	case c == objectClass, of != nil && of.inherits(c):
		return true
	case c.protocol != noProtocol:
		return i.implements(x, c)
	}
	return false
}

func (i *Interpreter) isSubclass(class, parent value, depth int) bool {
	i.charge(1)
	i.checkDepth(depth)
	if parents, ok := parent.(starlark.Tuple); ok {
		return slices.ContainsFunc(parents, func(parent value) bool { return i.isSubclass(class, parent, depth+1) })
	}
	if h, ok := parent.(*hint); ok && h.union {
		return i.isSubclass(class, h.args, depth+1)
	} else if ok {
		i.fail("issubclass() cannot test for %s; use isinstance() on a value", h)
	}
	c, isClass := class.(*Class)
	p, parentIsClass := parent.(*Class)
	switch {
	case class.Type() != "type":
		i.typeError("issubclass() arg 1 must be a class")
	case parent.Type() != "type":
		i.typeError("issubclass() arg 2 must be a class or a tuple of classes")
	case parentIsClass:
		return p == objectClass || isClass && c.inherits(p)
	case isClass && c.record.isTuple():
		class = i.predeclared["tuple"]
	case isClass:
		class = c.wraps
	}
	if t, ok := class.(*libraryType); ok && parent == i.predeclared["dict"] {
		return t.libraryClass == defaultDictClass || t.libraryClass == counterClass || t.libraryClass == orderedDictClass
	}
	return class == parent || class == i.predeclared["bool"] && parent == i.predeclared["int"]
}

func init() {
	functions.define("issubclass class parent", func(i *Interpreter, a arguments) value {
		return starlark.Bool(i.isSubclass(a[0], a[1], 0))
	})
}
