package interp

import (
	"go.starlark.net/starlark"
	"go.starlark.net/syntax"
)

// The built-in functions that construct and inspect values.
func init() {
	functions.define("list iterable?", func(i *Interpreter, a arguments) value {
		return starlark.NewList(i.elements(or(a[0], starlark.Tuple(nil))))
	})
	functions.define("tuple iterable?", func(i *Interpreter, a arguments) value {
		return starlark.Tuple(i.elements(or(a[0], starlark.Tuple(nil))))
	})
	functions.define("set iterable?", func(i *Interpreter, a arguments) value { return i.newSet(a[0]) })
	functions.define("dict iterable? **items", func(i *Interpreter, a arguments) value {
		return i.update(i.update(i.newDict(), a[0]), a[1])
	})
	functions.define("range start stop? step?", func(i *Interpreter, a arguments) value {
		if a[1] == nil {
			a[0], a[1] = starlark.MakeInt(0), a[0]
		}
		return i.newRange(a[0], a[1], or(a[2], starlark.MakeInt(1)))
	})
	functions.define("slice start stop? step?", func(i *Interpreter, a arguments) value {
		if a[1] == nil {
			a[0], a[1] = starlark.None, a[0]
		}
		return &slice{start: a[0], stop: a[1], step: or(a[2], starlark.None)}
	})
	functions.define("str object?", func(i *Interpreter, a arguments) value {
		return starlark.String(i.str(or(a[0], starlark.String(""))))
	})
	functions.define("repr object", func(i *Interpreter, a arguments) value { return i.convert(a[0], "r") })
	functions.define("ascii object", func(i *Interpreter, a arguments) value { return i.convert(a[0], "a") })
	functions.define("format value spec?", func(i *Interpreter, a arguments) value {
		return starlark.String(i.format(a[0], i.text(or(a[1], starlark.String("")))))
	})
	functions.define("len object", func(i *Interpreter, a arguments) value {
		if s, ok := a[0].(starlark.String); ok {
			return starlark.MakeInt(i.length(string(s)))
		}
		n := starlark.Len(a[0])
		if n < 0 {
			n = i.objectLength(a[0])
		}
		if n < 0 {
			i.typeError("object of type '%s' has no len()", TypeName(a[0]))
		}
		return starlark.MakeInt(n)
	})
	functions.define("hash object", func(i *Interpreter, a arguments) value { return i.hashOf(a[0]) })
	functions.define("callable object", func(i *Interpreter, a arguments) value {
		return starlark.Bool(isCallable(a[0]))
	})
	functions.define("type object bases? members?", func(i *Interpreter, a arguments) value {
		if a[1] != nil || a[2] != nil {
			i.fail("type() cannot create a class; write a class statement")
		}
		if c := classOf(a[0]); c != nil {
			return c
		}
		if x, ok := a[0].(native); ok {
			return i.classValue(x.class())
		}
		name := TypeName(a[0])
		if t := i.predeclared[name]; t != nil {
			if _, ok := nameOfType(t); ok {
				return t
			}
		}
		return namedType{name: name}
	})
	functions.define("isinstance object class", func(i *Interpreter, a arguments) value {
		return starlark.Bool(i.isInstance(a[0], a[1], 0))
	})
	functions.define("hasattr object name", func(i *Interpreter, a arguments) value {
		return starlark.Bool(i.optionalAttribute(a[0], i.scanned(a[1])) != nil)
	})
	functions.define("getattr object name default?", func(i *Interpreter, a arguments) value {
		if a[2] == nil {
			return i.attribute(a[0], i.scanned(a[1]))
		}
		return or(i.optionalAttribute(a[0], i.scanned(a[1])), a[2])
	})
	functions.define("setattr object name value", func(i *Interpreter, a arguments) value {
		i.setAttribute(a[0], i.scanned(a[1]), a[2])
		return starlark.None
	})
}

func (i *Interpreter) isInstance(x, class value, depth int) bool {
	i.charge(1)
	i.checkDepth(depth)
	if classes, ok := class.(starlark.Tuple); ok {
		for _, class := range classes {
			if i.isInstance(x, class, depth+1) {
				return true
			}
		}
		return false
	}
	if class, ok := class.(classifier); ok {
		return class.hasInstance(i, x, depth)
	}
	name, ok := nameOfType(class)
	if !ok {
		i.typeError("isinstance() arg 2 must be a type or a tuple of types")
	}
	return isInstance(x, name)
}

// The built-in functions that consume iterables.
func init() {
	for name, decisive := range map[string]bool{"any": true, "all": false} {
		functions.define(name+" iterable", func(i *Interpreter, a arguments) value {
			it := i.iterate(a[0])
			for v := it.next(); v != nil; v = it.next() {
				if truth(v) == decisive {
					return starlark.Bool(decisive)
				}
			}
			return starlark.Bool(!decisive)
		})
	}
	for name, better := range map[string]syntax.Token{"min": syntax.LT, "max": syntax.GT} {
		functions.define(name+" *values key? default?", func(i *Interpreter, a arguments) value {
			if values := a[0].(starlark.Tuple); len(values) == 1 {
				a[0] = values[0]
			} else if len(values) == 0 {
				i.typeError("%s expected at least 1 argument, got 0", name)
			}
			var best, bestKey value
			it := i.iterate(a[0])
			for v := it.next(); v != nil; v = it.next() {
				if key := i.keyOf(a[1], v); best == nil || i.ordered(better, key, bestKey, 0) {
					best, bestKey = v, key
				}
			}
			if best == nil && a[2] == nil {
				i.valueError("%s() arg is an empty sequence", name)
			}
			return or(best, a[2])
		})
	}
	functions.define("sum iterable start?", func(i *Interpreter, a arguments) value {
		sum, it := or(a[1], starlark.MakeInt(0)), i.iterate(a[0])
		if is[starlark.String](sum) {
			i.typeError("sum() can't sum strings [use ''.join(seq) instead]")
		}
		for v := it.next(); v != nil; v = it.next() {
			sum = i.binary(syntax.PLUS, sum, v)
		}
		return sum
	})
	functions.define("sorted iterable key? reverse?", func(i *Interpreter, a arguments) value {
		return starlark.NewList(i.sorted(a[0], a[1], truth(a[2])))
	})
	functions.define("next iterator default?", func(i *Interpreter, a arguments) value {
		if is[*endless](a[0]) {
			a[0] = i.iterate(a[0])
		}
		it := i.asIterator(a[0])
		if it == nil {
			i.typeError("'%s' object is not an iterator", TypeName(a[0]))
		}
		if it.generator != nil && a[1] == nil {
			return i.send(it, starlark.None, nil)
		}
		v := or(it.next(), a[1])
		if v == nil {
			i.stopIteration(starlark.None)
		}
		return v
	})
}

// The built-in functions that return iterators.
func init() {
	functions.define("iter iterable sentinel?", func(i *Interpreter, a arguments) value {
		if a[1] != nil {
			return i.lazy("callable_iterator", func() value {
				if v := i.call(a[0]); !i.equal(v, a[1], 1) {
					return v
				}
				return nil
			})
		} else if is[*endless](a[0]) {
			return a[0]
		} else if it := i.callSpecial(a[0], "__iter__"); it != nil {
			return it
		}
		return i.iterate(a[0])
	})
	functions.define("enumerate iterable start?", func(i *Interpreter, a arguments) value {
		it, one := i.iterate(a[0]), starlark.MakeInt(1)
		index := i.integer(or(a[1], starlark.False)).Sub(one)
		return i.lazy("enumerate", func() value {
			v := it.next()
			if v == nil {
				return nil
			}
			i.charge(2)
			index = i.bounded(index.Add(one))
			return starlark.Tuple{index, v}
		})
	})
	functions.define("zip *iterables strict?", func(i *Interpreter, a arguments) value {
		next := i.zip(a[0].(starlark.Tuple), truth(a[1]))
		return i.lazy("zip", func() value {
			if row := next(); row != nil {
				return row
			}
			return nil
		})
	})
	functions.define("map function *iterables", func(i *Interpreter, a arguments) value {
		iterables := a[1].(starlark.Tuple)
		if len(iterables) == 0 {
			i.typeError("map() must have at least two arguments")
		}
		function, next := a[0], i.zip(iterables, false)
		return i.lazy("map", func() value {
			if row := next(); row != nil {
				return i.call(function, row...)
			}
			return nil
		})
	})
	functions.define("filter function iterable", func(i *Interpreter, a arguments) value {
		function, it := a[0], i.iterate(a[1])
		return i.lazy("filter", func() value {
			for {
				if v := it.next(); v == nil || truth(i.keyOf(function, v)) {
					return v
				}
			}
		})
	})
	functions.define("reversed sequence", func(i *Interpreter, a arguments) value {
		if result := i.objectReversed(a[0]); result != nil {
			return result
		}
		switch x := a[0].(type) {
		case starlark.String:
			a[0] = starlark.Tuple(i.elements(x))
		case *starlark.Dict, *mapping:
			return i.iterateView(view{kind: keysClass, of: x}, true)
		case *view:
			return i.iterateView(*x, true)
		case *deque:
			return i.iterateDeque(x, true)
		}
		sequence, ok := a[0].(starlark.Indexable)
		if !ok {
			i.typeError("'%s' object is not reversible", TypeName(a[0]))
		}
		n := sequence.Len()
		return i.lazy("reversed", func() value {
			if n--; n < 0 || n >= sequence.Len() {
				return nil
			}
			return sequence.Index(n)
		})
	})
}

// zip returns a function that returns one element of each iterable, or nil when
// one of them ends.
func (i *Interpreter) zip(iterables []value, strict bool) func() starlark.Tuple {
	iterators := make([]*iterator, len(iterables))
	for n, iterable := range iterables {
		iterators[n] = i.iterate(iterable)
	}
	return func() starlark.Tuple {
		i.charge(2 + len(iterators))
		row := make(starlark.Tuple, 0, len(iterators))
		for _, it := range iterators {
			if v := it.next(); v != nil {
				row = append(row, v)
			} else if !strict {
				return nil
			}
		}
		if len(row) == 0 {
			return nil
		}
		if len(row) < len(iterators) {
			i.valueError("zip() arguments have different lengths")
		}
		return row
	}
}
