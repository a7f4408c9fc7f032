package interp

import (
	"slices"
	"strings"

	"go.starlark.net/starlark"
	"go.starlark.net/syntax"
)

// A caller is a function that the library made from some values, such as a partial.
type caller struct {
	opaque
	i     *Interpreter
	kind  *libraryClass
	parts starlark.Tuple
}

func (c *caller) class() *libraryClass { return c.kind }
func (c *caller) Name() string         { return c.kind.name }
func (c *caller) Type() string         { return c.kind.name }
func (c *caller) String() string       { return "<" + c.kind.module + "." + c.kind.name + " object>" }
func (c *caller) Freeze()              { c.parts.Freeze() }

func (c *caller) Reduce() Reduction {
	return Reduction{Kind: c.kind.name, Name: c.kind.name, Shape: shapeCall, Parts: c.parts}
}

func (c *caller) CallInternal(_ *starlark.Thread, args starlark.Tuple, kwargs []starlark.Tuple) (value, error) {
	c.i.charge(len(c.parts) + len(args) + len(kwargs))
	c.i.checkDepth(c.i.thread.CallStackDepth() / stackFramesPerLevel) // callers can call each other without a function between them
	return c.kind.call(c.i, c.parts, args, kwargs), nil
}

// stackFramesPerLevel scales Starlark's stack so that callsMax nested calls stay within depthMax.
const stackFramesPerLevel = 16

// defineCaller adds a class of callers. Its parts are the arguments for params.
func (m *module) defineCaller(name, params string, call func(i *Interpreter, parts, args starlark.Tuple, kwargs []starlark.Tuple) value) {
	class := &libraryClass{module: m.name, name: name, methods: definitions{}, call: call}
	class.construct(params, func(i *Interpreter, a arguments) value {
		i.charge(entryUnits)
		return &caller{i: i, kind: class, parts: slices.Clone(a[:len(class.constructor.params)])}
	})
	rebuilders[name] = func(i *Interpreter, r Reduction) value { return &caller{i: i, kind: class, parts: r.Parts} }
}

// callOverriding calls fn with the keywords of a **parameter, and more that override them.
func (i *Interpreter) callOverriding(fn value, args starlark.Tuple, pairs value, more []starlark.Tuple) value {
	if starlark.Len(pairs) > 0 {
		d := i.update(i.newDict(), pairs)
		for _, pair := range more {
			i.put(d, pair[0], pair[1])
		}
		more = i.items(d)
	}
	return i.callWith(fn, args, more)
}

func (i *Interpreter) onlyArgument(args starlark.Tuple, kwargs []starlark.Tuple) value {
	if len(args) != 1 || len(kwargs) > 0 {
		i.typeError("expected 1 argument, got %d", len(args)+len(kwargs))
	}
	return args[0]
}

// A sortKey is a value wrapped by cmp_to_key.
type sortKey struct {
	opaque
	compare, value value
}

var sortKeyClass = &libraryClass{name: "KeyWrapper", methods: definitions{}}

func (k *sortKey) class() *libraryClass  { return sortKeyClass }
func (k *sortKey) Type() string          { return sortKeyClass.name }
func (k *sortKey) Hash() (uint32, error) { return 0, errUnhashable }

// The module functools.
func init() {
	m := library("functools")
	m.defineCaller("partial", "func *args **keywords", func(i *Interpreter, parts, args starlark.Tuple, kwargs []starlark.Tuple) value {
		return i.callOverriding(parts[0], append(i.elements(parts[1]), args...), parts[2], kwargs)
	})
	m.defineCaller("cmp_to_key", "mycmp", func(i *Interpreter, parts, args starlark.Tuple, kwargs []starlark.Tuple) value {
		return &sortKey{compare: parts[0], value: i.onlyArgument(args, kwargs)}
	})
	m.define("reduce function iterable initial?", func(i *Interpreter, a arguments) value {
		it, result := i.iterate(a[1]), a[2]
		if result == nil {
			if result = it.next(); result == nil {
				i.typeError("reduce() of empty iterable with no initial value")
			}
		}
		for v := it.next(); v != nil; v = it.next() {
			result = i.call(a[0], result, v)
		}
		return result
	})
}

// The module operator.
func init() {
	m := library("operator")
	for name, get := range map[string]func(i *Interpreter, x, key value) value{
		"itemgetter": func(i *Interpreter, x, key value) value { return i.item(x, key) },
		"attrgetter": func(i *Interpreter, x, path value) value {
			for name := range strings.SplitSeq(i.scanned(path), ".") {
				i.charge(1)
				x = i.attribute(x, name)
			}
			return x
		},
	} {
		m.defineCaller(name, "first *others", func(i *Interpreter, parts, args starlark.Tuple, kwargs []starlark.Tuple) value {
			x := i.onlyArgument(args, kwargs)
			results := starlark.Tuple{get(i, x, parts[0])}
			for _, key := range i.elements(parts[1]) {
				results = append(results, get(i, x, key))
			}
			if len(results) == 1 {
				return results[0]
			}
			return results
		})
	}
	m.defineCaller("methodcaller", "name *args **keywords", func(i *Interpreter, parts, args starlark.Tuple, kwargs []starlark.Tuple) value {
		return i.callOverriding(i.attribute(i.onlyArgument(args, kwargs), i.scanned(parts[0])), i.elements(parts[1]), parts[2], nil)
	})
	for name, op := range map[string]syntax.Token{
		"add": syntax.PLUS, "sub": syntax.MINUS, "mul": syntax.STAR, "truediv": syntax.SLASH, "floordiv": syntax.SLASHSLASH,
		"mod": syntax.PERCENT, "pow": syntax.STARSTAR, "and_": syntax.AMP, "or_": syntax.PIPE, "xor": syntax.CIRCUMFLEX,
	} {
		m.define(name+" a b", func(i *Interpreter, a arguments) value { return i.binary(op, a[0], a[1]) })
	}
	for name, op := range map[string]syntax.Token{"lt": syntax.LT, "le": syntax.LE, "gt": syntax.GT, "ge": syntax.GE, "eq": syntax.EQL, "ne": syntax.NEQ} {
		m.define(name+" a b", func(i *Interpreter, a arguments) value { return i.compare(op, a[0], a[1]) })
	}
	for name, want := range map[string]bool{"is_": true, "is_not": false} {
		m.define(name+" a b", func(i *Interpreter, a arguments) value { return starlark.Bool(i.identical(a[0], a[1]) == want) })
	}
	m.define("contains a b", func(i *Interpreter, a arguments) value { return starlark.Bool(i.contains(a[0], a[1])) })
	m.define("getitem a b", func(i *Interpreter, a arguments) value { return i.item(a[0], a[1]) })
	m.define("neg a", func(i *Interpreter, a arguments) value { return i.unary(syntax.MINUS, a[0]) })
	m.define("not_ a", func(_ *Interpreter, a arguments) value { return starlark.Bool(!truth(a[0])) })
	m.define("truth a", func(_ *Interpreter, a arguments) value { return starlark.Bool(truth(a[0])) })
}
