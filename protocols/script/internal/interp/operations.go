package interp

import (
	"go.starlark.net/starlark"
	"go.starlark.net/syntax"

	"quorumlab/protocols/script/internal/meter"
	"quorumlab/protocols/script/internal/python"
)

// opaque provides the methods of a value that has no contents to freeze.
type opaque struct{}

func (opaque) String() string        { return "<object>" }
func (opaque) Type() string          { return "object" }
func (opaque) Freeze()               {}
func (opaque) Truth() starlark.Bool  { return true }
func (opaque) Hash() (uint32, error) { return 0, nil }

// An operation is a function that a metered program applies by indexing it.
type operation struct {
	opaque
	apply func(x value) value
}

func (o *operation) Get(x value) (value, bool, error) { return o.apply(x), true, nil }

// curry returns the first half of an operation [x][y]: it pushes x, which second pops.
func (i *Interpreter) curry(second value) value {
	return &operation{apply: func(x value) value {
		i.operands = append(i.operands, x)
		return second
	}}
}

func (i *Interpreter) pop() value {
	last := len(i.operands) - 1
	x := i.operands[last]
	i.operands[last], i.operands = nil, i.operands[:last]
	return x
}

// subject is the second half of meter.OpItem and meter.OpAttribute.
type subject struct {
	opaque
	i *Interpreter
}

func (s *subject) Get(key value) (value, bool, error) { return s.i.item(s.i.pop(), key), true, nil }

func (s *subject) SetKey(key, v value) error {
	s.i.setItem(s.i.pop(), key, v)
	return nil
}

func (s *subject) Attr(name string) (value, error) { return s.i.attribute(s.i.pop(), name), nil }

func (s *subject) AttrNames() []string { return nil }

func (s *subject) SetField(name string, v value) error {
	s.i.setAttribute(s.i.pop(), name, v)
	return nil
}

// declareOperations predeclares the operations of package meter.
func (i *Interpreter) declareOperations() {
	unary := func(name string, apply func(x value) value) { i.predeclared[name] = &operation{apply: apply} }
	binary := func(name string, apply func(y value) value) { i.predeclared[name] = i.curry(&operation{apply: apply}) }
	for _, op := range []syntax.Token{
		syntax.PLUS, syntax.MINUS, syntax.STAR, syntax.SLASH, syntax.SLASHSLASH, syntax.PERCENT,
		syntax.STARSTAR, syntax.AMP, syntax.PIPE, syntax.CIRCUMFLEX, syntax.LTLT, syntax.GTGT,
	} {
		binary(meter.Binary(op), func(y value) value { return i.binary(op, i.pop(), y) })
		binary(meter.InPlace(op), func(y value) value { return i.inPlace(op, i.pop(), y) })
	}
	for _, op := range []syntax.Token{syntax.LT, syntax.LE, syntax.GT, syntax.GE, syntax.EQL, syntax.NEQ} {
		binary(meter.Binary(op), func(y value) value { return i.compare(op, i.pop(), y) })
	}
	binary(meter.Binary(syntax.IN), func(y value) value { return starlark.Bool(i.contains(y, i.pop())) })
	binary(meter.Binary(syntax.NOT_IN), func(y value) value { return starlark.Bool(!i.contains(y, i.pop())) })
	for _, op := range []syntax.Token{syntax.PLUS, syntax.MINUS, syntax.TILDE} {
		unary(meter.Unary(op), func(x value) value { return i.unary(op, x) })
	}
	unary(meter.OpStep, i.step)
	unary(meter.OpIterate, func(x value) value { return i.iterate(x) })
	unary(meter.OpDict, func(pairs value) value { return i.update(i.newDict(), pairs) })
	unary(meter.OpLazy, i.generatorExpression)
	unary(meter.OpStop, func(x value) value { i.stopping = true; return x })
	unary(meter.OpResume, func(x value) value { i.stopping = false; return x })
	access := i.curry(&subject{i: i})
	i.predeclared[meter.OpItem], i.predeclared[meter.OpAttribute] = access, access
}

// The helpers of package python.
func init() {
	functions.define(python.HelperAssert+" source message?", func(i *Interpreter, a arguments) value {
		var args starlark.Tuple
		if a[1] != nil {
			args = starlark.Tuple{a[1]}
		}
		e := i.newThrown("AssertionError", args, cut(i.str(or(a[1], a[0])), messageMax)).err
		e.Assertion = true
		panic(e)
	})
	functions.define(python.HelperAlias+" name", func(i *Interpreter, a arguments) value { return namedType{name: i.text(a[0])} })
	functions.define(python.HelperConcat+" parts", func(i *Interpreter, a arguments) value {
		var all []value
		for _, part := range i.elements(a[0]) {
			all = append(all, i.elements(part)...)
		}
		i.charge(len(all))
		return starlark.NewList(all)
	})
	functions.define(python.HelperDelete+" container key", func(i *Interpreter, a arguments) value {
		i.deleteItem(a[0], a[1])
		return starlark.None
	})
	functions.define(python.HelperFormat+" value conversion spec", func(i *Interpreter, a arguments) value {
		return starlark.String(i.format(i.convert(a[0], i.text(a[1])), i.text(a[2])))
	})
	functions.define(python.HelperIs+" x y", func(i *Interpreter, a arguments) value {
		return starlark.Bool(i.identical(a[0], a[1]))
	})
	functions.define(python.HelperJoin+" parts", func(i *Interpreter, a arguments) value { return i.join("", a[0]) })
	functions.define(python.HelperMerge+" dicts", func(i *Interpreter, a arguments) value {
		merged := i.newDict()
		for _, d := range i.elements(a[0]) {
			if !isDict(Plain(d)) {
				i.typeError("'%s' object is not a mapping", TypeName(d))
			}
			i.update(merged, d)
		}
		return merged
	})
	functions.define(python.HelperKeywords+" dicts", func(i *Interpreter, a arguments) value {
		merged := i.newDict()
		for _, d := range i.elements(a[0]) {
			if !isDict(d) {
				i.typeError("argument after ** must be a mapping, not %s", TypeName(d))
			}
			if merged.Len() > 0 {
				for _, key := range i.elements(d) {
					if i.get(merged, key) != nil {
						i.typeError("got multiple values for keyword argument %s", Repr(key, quotedMax))
					}
				}
			}
			i.update(merged, d)
		}
		return merged
	})
	functions.define(python.HelperSet+" iterable", func(i *Interpreter, a arguments) value { return i.newSet(a[0]) })
	functions.define(python.HelperSlice+" start stop step", func(i *Interpreter, a arguments) value {
		return &slice{start: a[0], stop: a[1], step: a[2]}
	})
	functions.define(python.HelperTuple+" iterable", func(i *Interpreter, a arguments) value {
		return starlark.Tuple(i.elements(a[0]))
	})
	functions.define(python.HelperUnpack+" value shape", func(i *Interpreter, a arguments) value {
		return i.unpack(a[0], i.text(a[1]))
	})
	functions.define(python.HelperUnpackEach+" iterable shape", func(i *Interpreter, a arguments) value {
		source, shape := i.iterate(a[0]), i.text(a[1])
		return i.lazy("iterator", func() value {
			if v := source.next(); v != nil {
				return i.unpack(v, shape)
			}
			return nil
		})
	})
}

func is[T value](v value) bool {
	_, ok := v.(T)
	return ok
}
