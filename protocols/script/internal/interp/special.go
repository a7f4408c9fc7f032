package interp

import (
	"slices"
	"strings"

	"go.starlark.net/starlark"
	"go.starlark.net/syntax"
)

// This file calls the special methods of classes for the operations that they
// define. Each function returns nil, or reports false, if none applies.

type notImplementedType struct{ opaque }

func (notImplementedType) Type() string   { return "NotImplementedType" }
func (notImplementedType) String() string { return "NotImplemented" }

var notImplemented value = notImplementedType{}

// special returns a special method of x, bound to it. Those of object don't count.
func (i *Interpreter) special(x value, name string) value {
	c := classOf(x)
	if c == nil {
		return nil
	}
	i.charge(len(c.mro) / 4)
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

// isMoreSpecific reports whether the class of y is a proper subclass of that of x.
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
	if result = i.tryOperator(x, names[0], y); result == nil {
		result = i.tryOperator(y, names[1], x)
	}
	i.nesting -= depth
	return result
}

// unequal evaluates x != y.
func (i *Interpreter) unequal(x, y value) bool {
	if result := i.objectCompare(syntax.NEQ, x, y, 0); result != nil {
		return truth(result)
	}
	return !i.equal(x, y, 0)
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

// objectText calls __repr__, __str__ or __format__.
func (i *Interpreter) objectText(x value, name string, args ...value) (text string, ok bool) {
	result := i.callSpecial(x, name, args...)
	if result == nil {
		return "", false
	}
	s, ok := Plain(result).(starlark.String)
	if !ok {
		i.typeError("%s returned non-string (type %s)", name, TypeName(result))
	}
	i.chargeBytes(len(s))
	return string(s), true
}

// object prints a value that has a class. Without an interpreter, it calls no methods.
func (p *printer) object(x value, c *Class, depth int) {
	if i := p.i; i != nil {
		i.nesting += depth
		text, ok := i.objectText(x, "__repr__")
		if i.nesting -= depth; ok {
			p.text(text)
			return
		}
	}
	instance, _ := x.(*Instance)
	switch {
	case is[Object](x):
		p.write(x.String())
	case c.record.isTuple():
		p.fields(c.name, c.record.names(), x.(starlark.Tuple), depth)
	case instance.member != nil:
		p.write("<" + c.name + "." + instance.member.name + ": ")
		p.print(instance.member.value, depth+1)
		p.write(">")
	case instance.plain != nil:
		p.print(instance.plain, depth+1)
	case c.record != nil && p.i == nil && instance.fields.Len() <= p.limit:
		r := instance.Reduce()
		p.fields(c.qualified, r.Fields, r.Parts, depth)
	default:
		p.write("<" + c.fullName() + " object>")
	}
}

// text writes the result of a __repr__.
func (p *printer) text(s string) {
	p.charge(len(s) / 2)
	if !p.ascii {
		p.write(s)
		return
	}
	for _, r := range s {
		if r < 0x80 {
			p.write(string(r))
		} else {
			escaped := printer{limit: p.limit, ascii: true}
			escaped.quote(string(r))
			p.write(strings.Trim(string(escaped.out), "'"))
		}
	}
}

// fields prints Name(a=1, b=2).
func (p *printer) fields(class string, names []string, values []value, depth int) {
	p.charge(len(class) / 2)
	p.write(class + "(")
	for n := 0; n < len(names) && !p.full(); n++ {
		if n > 0 {
			p.write(", ")
		}
		p.charge(len(names[n]) / 2)
		p.write(names[n] + "=")
		p.print(values[n], depth+1)
	}
	p.write(")")
}

// fieldsRepr returns Name(a=1, b=2), or "..." if x is being printed already.
func (i *Interpreter) fieldsRepr(x value, class string, names []string, values []value) value {
	if instance, ok := x.(*Instance); ok {
		if slices.Contains(i.printing, instance) {
			return starlark.String("...")
		}
		i.printing = append(i.printing, instance)
		defer func() { i.printing = i.printing[:len(i.printing)-1] }()
	}
	p := printer{i: i, limit: StepBudget * bytesPerUnit}
	p.fields(class, names, values, 0)
	return starlark.String(p.out)
}

// rehash computes the hash of an instance that is about to be used as a key.
// Instances that equal only themselves have no address to go by, so they share one.
func (i *Interpreter) rehash(x *Instance) {
	if x.member != nil && x.hashed {
		return
	}
	h := fnv(x.class.name)
	if m := i.special(x, "__hash__"); m == starlark.None {
		advice := "define __hash__ as well as __eq__"
		if x.class.record != nil {
			advice = "declare it with @dataclass(frozen=True)"
		} else if x.plain != nil {
			advice = "use a tuple as a dict key or set element"
		}
		i.typeError("unhashable type: '%s'; %s", x.class.name, advice)
	} else if m != nil {
		n, ok := asInt(i.callWith(m, nil, nil))
		if !ok {
			i.typeError("__hash__ method should return an integer")
		}
		if h, ok = n.Int64(); !ok || h == -1 {
			h = i.hash(n)
		}
	}
	x.hash, x.hashed = h, true
}

// hashOf computes hash(x) for any value.
func (i *Interpreter) hashOf(x value) value {
	i.chargeKey(x, 0)
	return i.bounded(starlark.MakeInt64(i.hash(x)))
}

// total_ordering derives the missing comparisons from one that a class has, and ==.
func init() {
	library("functools").define("total_ordering cls", func(i *Interpreter, a arguments) value {
		c := i.changeableClass(a[0], "total_ordering")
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
				holds, strict := truth(result), root[3] == 't'
				if name[2] != root[2] {
					holds, strict = !holds, !strict
				}
				switch {
				case strict == (name[3] == 't'):
					return starlark.Bool(holds)
				case strict:
					return starlark.Bool(holds || i.equal(a[0], a[1], 0))
				}
				return starlark.Bool(holds && i.unequal(a[0], a[1]))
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
