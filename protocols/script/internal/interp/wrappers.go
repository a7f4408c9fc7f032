package interp

import (
	"maps"
	"slices"

	"go.starlark.net/starlark"
	"go.starlark.net/syntax"

	"quorumlab/protocols/script/internal/python"
)

// A class can extend a built-in type, as in class Log(list) and class Role(str, Enum).
// Its instances then hold a plain value of that type. Among its ancestors, a
// wrapper stands for the type, with methods that pass each operation on to that value.

var immutableBases = []string{"str", "int", "float", "tuple", "frozenset"}

var mutableBases = []string{"list", "dict", "set", "deque", "defaultdict", "Counter", "OrderedDict"}

func (c *Class) isWrapper() bool {
	return c.wraps != nil && c.bases[0] == objectClass && c.module == "builtins"
}

func (c *Class) wrapsImmutable() bool {
	return slices.Contains(immutableBases, c.wraps.(starlark.Callable).Name())
}

// wrapper returns the class that stands for a built-in type. It charges nothing,
// so that a step costs the same whichever steps ran before it.
func (i *Interpreter) wrapper(base value) *Class {
	t, ok := base.(starlark.Callable)
	if !ok || t.Type() != "type" || !slices.Contains(immutableBases, t.Name()) && !slices.Contains(mutableBases, t.Name()) {
		i.abort("TypeError: a class cannot inherit from %s; keep such a value in a field instead", Repr(base, quotedMax))
	}
	name := t.Name()
	if !i.loading {
		i.fail("a class that inherits from %s must be defined at the top level", name)
	}
	if c := i.wrappers[name]; c != nil {
		return c
	}
	c := newFixedClass("builtins", name, objectClass)
	c.wraps, i.wrappers[name] = base, c
	i.mixedKeys = i.mixedKeys || c.wrapsImmutable()
	empty := i.call(base)
	for _, method := range slices.Sorted(maps.Keys(methodsOf(empty))) {
		c.define(method+" self *args **kwargs", func(i *Interpreter, a arguments) value {
			return i.callWith(i.attribute(Plain(a[0]), method), a[1].(starlark.Tuple), keywords(a[2]))
		})
	}
	c.define("__init__ self *args **kwargs", func(i *Interpreter, a arguments) value {
		if x := a[0].(*Instance); x.frozen {
			i.fail(frozenText)
		} else if !c.wrapsImmutable() {
			x.plain = i.callWith(base, a[1].(starlark.Tuple), keywords(a[2]))
		}
		return starlark.None
	})
	c.forwardOperators()
	if !isNumber(empty) {
		c.forwardContainer()
	}
	if c.set("__hash__", starlark.None); c.wrapsImmutable() {
		c.forward("__hash__ self", func(i *Interpreter, a arguments) value { return i.hashOf(a[0]) })
	}
	return c
}

// wrapperMethod returns a special method of a built-in type that the program
// extends, as in list.__init__(self), or nil.
func (i *Interpreter) wrapperMethod(class value, name string) value {
	if t, ok := class.(starlark.Callable); ok && python.IsSpecial(name) {
		if c := i.wrappers[t.Name()]; c != nil && c.wraps == class {
			return i.bind(c.Member(name), nil, c)
		}
	}
	return nil
}

// keywords converts the argument of a **parameter to the keywords of a call.
func keywords(pairs value) (kwargs []starlark.Tuple) {
	for _, pair := range pairs.(starlark.Tuple) {
		kwargs = append(kwargs, pair.(starlark.Tuple))
	}
	return kwargs
}

// newPlain returns the plain value of a new instance. __init__ fills a mutable one.
func (i *Interpreter) newPlain(c *Class, args starlark.Tuple, kwargs []starlark.Tuple) value {
	if c.wrapsImmutable() {
		return i.callWith(c.wraps, args, kwargs)
	}
	return i.call(c.wraps)
}

// forward defines a method that gets the plain value as self.
func (c *Class) forward(signature string, run func(i *Interpreter, a arguments) value) {
	c.define(signature, func(i *Interpreter, a arguments) value {
		a[0] = Plain(a[0])
		return or(run(i, a), starlark.None)
	})
}

func (c *Class) forwardOperators() {
	c.forward("__repr__ self", func(i *Interpreter, a arguments) value { return starlark.String(i.repr(a[0])) })
	if c.wrapsImmutable() {
		c.forward("__str__ self", func(i *Interpreter, a arguments) value { return starlark.String(i.str(a[0])) })
		c.define("__format__ self spec", func(i *Interpreter, a arguments) value {
			if !truth(a[1]) {
				return starlark.String(i.str(a[0]))
			}
			return starlark.String(i.format(Plain(a[0]), i.text(a[1])))
		})
	}
	c.forward("__eq__ self other", func(i *Interpreter, a arguments) value { return i.compare(syntax.EQL, a[0], Plain(a[1])) })
	for _, op := range []syntax.Token{syntax.LT, syntax.LE, syntax.GT, syntax.GE} {
		c.forward(comparisonNames[op][0]+" self other", func(i *Interpreter, a arguments) value {
			return i.order(op, a[0], Plain(a[1]), 0)
		})
	}
	for _, op := range slices.Sorted(maps.Keys(operatorNames)) {
		name := operatorNames[op] + "__ self other"
		c.forward("__"+name, func(i *Interpreter, a arguments) value { return i.binary(op, a[0], Plain(a[1])) })
		c.forward("__r"+name, func(i *Interpreter, a arguments) value { return i.binary(op, Plain(a[1]), a[0]) })
		if !c.wrapsImmutable() {
			c.define("__i"+name, func(i *Interpreter, a arguments) value {
				if result := i.inPlace(op, Plain(a[0]), Plain(a[1])); !i.identical(result, Plain(a[0])) {
					return result
				}
				return a[0]
			})
		}
	}
	if c.name != "int" && c.name != "float" {
		return
	}
	for _, op := range slices.Sorted(maps.Keys(unaryNames)) {
		c.forward(unaryNames[op]+" self", func(i *Interpreter, a arguments) value { return i.unary(op, a[0]) })
	}
	for _, name := range []string{"bool", "int", "float", "abs"} {
		c.forward("__"+name+"__ self", func(i *Interpreter, a arguments) value { return i.call(i.predeclared[name], a[0]) })
	}
}

func (c *Class) forwardContainer() {
	for _, name := range []string{"len", "iter", "reversed"} {
		c.forward("__"+name+"__ self", func(i *Interpreter, a arguments) value { return i.call(i.predeclared[name], a[0]) })
	}
	c.forward("__contains__ self key", func(i *Interpreter, a arguments) value { return starlark.Bool(i.contains(a[0], a[1])) })
	c.forward("__setitem__ self key value", func(i *Interpreter, a arguments) value { i.setItem(a[0], a[1], a[2]); return nil })
	c.forward("__delitem__ self key", func(i *Interpreter, a arguments) value { i.deleteItem(a[0], a[1]); return nil })
	c.define("__getitem__ self key", func(i *Interpreter, a arguments) value {
		if missing := i.special(a[0], "__missing__"); missing != nil && c.name != "list" && !i.contains(Plain(a[0]), a[1]) {
			return i.callWith(missing, starlark.Tuple{a[1]}, nil)
		}
		return i.item(Plain(a[0]), a[1])
	})
}
