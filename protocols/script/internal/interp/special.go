package interp

import (
	"slices"

	"go.starlark.net/starlark"
	"go.starlark.net/syntax"
)

// This file calls the special methods of classes for the operations that they
// define. Each function returns nil, or reports false, if none applies.

type notImplementedType struct{ opaque }

func (notImplementedType) Type() string   { return "NotImplementedType" }
func (notImplementedType) String() string { return "NotImplemented" }

var notImplemented value = notImplementedType{}

// special returns a special method of x, bound to it. Methods of object don't count.
func (i *Interpreter) special(x value, name string) value {
	c := classOf(x)
	if c == nil {
		return nil
	}
	i.chargeLookup(c, name)
	m, _ := findMember(c.mro[:len(c.mro)-1], name)
	return i.bind(m, x, c)
}

func (i *Interpreter) callSpecial(x value, name string, args ...value) value {
	if m := i.special(x, name); m != nil {
		return i.callWith(m, slices.Clone(args), nil) // a copy, so that callers allocate nothing if there is no method
	}
	return nil
}

// tryOperator calls x.name(y), and returns nil for NotImplemented.
func (i *Interpreter) tryOperator(x value, name string, y value) value {
	if result := i.callSpecial(x, name, y); !is[notImplementedType](result) {
		return result
	}
	return nil
}

var operatorNames = map[syntax.Token]string{
	syntax.PLUS: "add", syntax.MINUS: "sub", syntax.STAR: "mul", syntax.SLASH: "truediv", syntax.SLASHSLASH: "floordiv",
	syntax.PERCENT: "mod", syntax.STARSTAR: "pow", syntax.AMP: "and", syntax.PIPE: "or", syntax.CIRCUMFLEX: "xor",
	syntax.LTLT: "lshift", syntax.GTGT: "rshift",
}

var unaryNames = map[syntax.Token]string{syntax.MINUS: "__neg__", syntax.PLUS: "__pos__", syntax.TILDE: "__invert__"}

// comparisonNames has the method of each comparison, and the one for swapped operands.
var comparisonNames = map[syntax.Token][2]string{
	syntax.EQL: {"__eq__", "__eq__"}, syntax.NEQ: {"__ne__", "__ne__"},
	syntax.LT: {"__lt__", "__gt__"}, syntax.LE: {"__le__", "__ge__"},
	syntax.GT: {"__gt__", "__lt__"}, syntax.GE: {"__ge__", "__le__"},
}

func hasClass(x, y value) bool { return classOf(x) != nil || classOf(y) != nil }

// isMoreSpecific reports whether y's class is a proper subclass of x's.
func isMoreSpecific(y, x value) bool {
	c, d := classOf(x), classOf(y)
	return c != nil && d != nil && c != d && d.inherits(c)
}

func (i *Interpreter) objectBinary(op syntax.Token, x, y value) value {
	if !hasClass(x, y) || op == syntax.PERCENT && is[starlark.String](x) {
		return nil
	}
	name, reflected := "__"+operatorNames[op]+"__", "__r"+operatorNames[op]+"__"
	if isMoreSpecific(y, x) && classOf(y).members[reflected] != nil {
		if result := i.tryOperator(y, reflected, x); result != nil {
			return result
		}
	}
	if result := i.tryOperator(x, name, y); result != nil || classOf(x) == classOf(y) {
		return result
	}
	return i.tryOperator(y, reflected, x)
}

func (i *Interpreter) objectInPlace(op syntax.Token, x, y value) value {
	if classOf(x) == nil {
		return nil
	}
	return i.tryOperator(x, "__i"+operatorNames[op]+"__", y)
}

// objectCompare evaluates a comparison at a depth inside the values that are being compared.
func (i *Interpreter) objectCompare(op syntax.Token, x, y value, depth int) (result value) {
	if !hasClass(x, y) {
		return nil
	}
	if same, ok := x.(*Instance); ok && depth > 0 && op == syntax.EQL && same == y {
		return starlark.True // containers test for identity first
	}
	names := comparisonNames[op]
	if isMoreSpecific(y, x) {
		x, y, names[0], names[1] = y, x, names[1], names[0]
	}
	i.nesting += depth
	if result = i.tryOperator(x, names[0], y); result == nil && !inheritsComparison(x, y) {
		result = i.tryOperator(y, names[1], x)
	}
	i.nesting -= depth
	return result
}

// inheritsComparison reports whether x is a named tuple, which can compare itself with y as any tuple does.
func inheritsComparison(x, y value) bool {
	return is[starlark.Tuple](x) && is[starlark.Tuple](y) && classOf(x) != nil
}

// objectLength returns len(x), or -1 if x has no __len__.
func (i *Interpreter) objectLength(x value) int {
	if c, ok := x.(*Class); ok && c.enum != nil {
		return len(c.enum.members)
	}
	result := i.callSpecial(x, "__len__")
	if result == nil {
		return -1
	}
	n := i.size(result)
	if n < 0 {
		i.valueError("__len__() should return >= 0")
	}
	return n
}

func (i *Interpreter) objectItem(x, key value) value {
	c, ok := x.(*Class)
	switch {
	case !ok:
		return i.callSpecial(x, "__getitem__", key)
	case c.enum != nil:
		return i.item(c.enum.byName, key)
	case !c.inherits(genericClass) && c.wraps == nil && !c.record.isTuple():
		i.typeError("type '%s' is not subscriptable", c.name)
	}
	return c // only a type checker reads the parameters
}

func (i *Interpreter) objectContains(container, x value) value {
	if c, ok := container.(*Class); ok && c.enum != nil {
		member, ok := x.(*Instance)
		if !ok || member.member == nil {
			i.typeError("unsupported operand type(s) for 'in': '%s' and 'EnumType'", TypeName(x))
		}
		return starlark.Bool(member.class == c)
	}
	return i.callSpecial(container, "__contains__", x)
}

func isIterableObject(x value) bool {
	if c := classOf(x); c != nil {
		return c.overrides("__iter__") || c.overrides("__getitem__")
	}
	c, ok := x.(*Class)
	return ok && c.enum != nil
}

func (i *Interpreter) objectIterator(x value) *iterator {
	if !isIterableObject(x) {
		return nil
	}
	if c, ok := x.(*Class); ok {
		return i.iterate(i.enumMembers(c))
	}
	result := i.callSpecial(x, "__iter__")
	if result == nil {
		n := -1
		return i.lazy("iterator", func() (v value) {
			n++
			i.rescue("IndexError", func() { v = i.item(x, starlark.MakeInt(n)) })
			return v
		})
	}
	it := i.asIterator(result)
	if it == nil {
		i.typeError("iter() returned non-iterator of type '%s'", TypeName(result))
	}
	return it
}

// asIterator returns x if it is an iterator, or one that calls its __next__, or nil.
func (i *Interpreter) asIterator(x value) *iterator {
	if it, ok := x.(*iterator); ok {
		return it
	}
	next := i.special(x, "__next__")
	if next == nil {
		return nil
	}
	return i.lazy("iterator", func() (v value) {
		i.rescue("StopIteration", func() { v = i.callWith(next, nil, nil) })
		return v
	})
}

// pairsOf returns what dict(x) reads: the items if x has the method keys, or else its elements.
func (i *Interpreter) pairsOf(x value) starlark.Tuple {
	keys := i.optionalAttribute(x, "keys")
	if keys == nil {
		return i.elements(x)
	}
	pairs := i.elements(i.callWith(keys, nil, nil))
	for n, key := range pairs {
		i.charge(2)
		pairs[n] = starlark.Tuple{key, i.item(x, key)}
	}
	return pairs
}

// objectReversed returns reversed(x).
func (i *Interpreter) objectReversed(x value) value {
	if result := i.callSpecial(x, "__reversed__"); result != nil || !isIterableObject(x) || is[starlark.Tuple](x) {
		return result
	}
	if c, ok := x.(*Class); ok {
		x = i.enumMembers(c)
	} else if !classOf(x).overrides("__getitem__") {
		return nil
	}
	n := i.size(i.call(i.predeclared["len"], x))
	return i.lazy("reversed", func() value {
		if n--; n < 0 {
			return nil
		}
		return i.item(x, starlark.MakeInt(n))
	})
}

// total_ordering derives the missing comparisons from one that a class has, and ==.
func init() {
	library("functools").define("total_ordering cls", func(i *Interpreter, a arguments) value {
		c := i.changeableClass(a[0], "total_ordering")
		if c.record.isTuple() { // it inherits them all
			return c
		}
		all := []string{"__lt__", "__le__", "__gt__", "__ge__"}
		n := slices.IndexFunc(all, c.overrides)
		if n < 0 {
			i.valueError("must define at least one ordering operation: < > <= >=")
		}
		root := all[n]
		for _, name := range slices.DeleteFunc(all, c.overrides) {
			i.charge(tableUnits)
			c.define(name+" self other", func(i *Interpreter, a arguments) value {
				result := i.tryOperator(a[0], root, a[1])
				if result == nil {
					return notImplemented
				}
				// The opposite of < is >=, so the other direction also flips strictness.
				strict := root[3] == 't'
				if name[2] != root[2] {
					result, strict = starlark.Bool(!truth(result)), !strict
				}
				switch {
				case strict == (name[3] == 't'), strict == truth(result):
					return result
				case strict:
					return i.compare(syntax.EQL, a[0], a[1])
				}
				return i.compare(syntax.NEQ, a[0], a[1])
			})
		}
		return c
	})
}

// changeableClass returns the argument of a decorator that adds methods to a class.
func (i *Interpreter) changeableClass(v value, decorator string) *Class {
	c, ok := v.(*Class)
	if !ok {
		i.typeError("%s applies to a class, not to a '%s' object", decorator, TypeName(v))
	} else if c.frozen {
		i.fail("class %s is a constant; write @%s above its definition", c.name, decorator)
	}
	return c
}
