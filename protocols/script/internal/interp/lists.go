package interp

import (
	"slices"

	"go.starlark.net/starlark"
	"go.starlark.net/syntax"
)

// The methods of lists and tuples.
func init() {
	method := func(signature string, run func(i *Interpreter, l *starlark.List, a arguments)) {
		listMethods.define(signature, func(i *Interpreter, a arguments) value {
			run(i, a[0].(*starlark.List), a)
			return starlark.None
		})
	}
	method("append self object", func(i *Interpreter, l *starlark.List, a arguments) { i.changed(l.Append(a[1])) })
	method("extend self iterable", func(i *Interpreter, l *starlark.List, a arguments) { i.extendFrom(l, a[1]) })
	method("clear self", func(i *Interpreter, l *starlark.List, a arguments) { i.replace(l, nil) })
	method("insert self index object", func(i *Interpreter, l *starlark.List, a arguments) {
		at, _, after := i.bounds(&slice{start: i.integer(a[1])}, l.Len())
		i.charge(after / 4)
		i.changed(l.Append(a[2]))
		for n := at + after; n > at; n-- {
			i.changed(l.SetIndex(n, l.Index(n-1)))
		}
		i.changed(l.SetIndex(at, a[2]))
	})
	method("remove self value", func(i *Interpreter, l *starlark.List, a arguments) {
		n := i.find(l, a[1], 0, l.Len())
		if n < 0 {
			i.valueError("list.remove(x): x not in list")
		}
		i.removeAt(l, n)
	})
	method("reverse self", func(i *Interpreter, l *starlark.List, a arguments) {
		elements := i.elements(l)
		slices.Reverse(elements)
		i.replace(l, elements)
	})
	method("sort self key? reverse?", func(i *Interpreter, l *starlark.List, a arguments) {
		i.replace(l, i.sorted(l, a[1], truth(a[2])))
	})
	listMethods.define("copy self", func(i *Interpreter, a arguments) value { return starlark.NewList(i.elements(a[0])) })
	listMethods.define("pop self index?", func(i *Interpreter, a arguments) value {
		l := a[0].(*starlark.List)
		n := i.size(or(a[1], starlark.MakeInt(-1)))
		if n < 0 {
			n += l.Len()
		}
		if l.Len() == 0 {
			i.fail("IndexError: pop from empty list")
		} else if n < 0 || n >= l.Len() {
			i.fail("IndexError: pop index out of range")
		}
		return i.removeAt(l, n)
	})
	for _, methods := range []definitions{listMethods, tupleMethods} {
		methods.define("count self value", func(i *Interpreter, a arguments) value {
			sequence, found := a[0].(starlark.Indexable), 0
			for n := range sequence.Len() {
				if i.equal(sequence.Index(n), a[1], 1) {
					found++
				}
			}
			return starlark.MakeInt(found)
		})
		methods.define("index self value start? stop?", func(i *Interpreter, a arguments) value {
			sequence := a[0].(starlark.Indexable)
			first, _, n := i.bounds(&slice{start: a[2], stop: a[3]}, sequence.Len())
			found := i.find(sequence, a[1], first, first+n)
			if found < 0 {
				i.valueError("%s is not in %s", Repr(a[1], quotedMax), sequence.Type())
			}
			return starlark.MakeInt(found)
		})
	}
}

func (i *Interpreter) extendFrom(l *starlark.List, iterable value) {
	if !is[*iterator](iterable) {
		i.extend(l, i.elements(iterable))
		return
	}
	for _, v := range i.each(iterable) {
		i.charge(3)
		i.extend(l, []value{v})
	}
}

func (i *Interpreter) extend(l *starlark.List, values []value) {
	i.charge(3 * len(values)) // a growing list is copied several times
	for _, v := range values {
		i.changed(l.Append(v))
	}
}

// replace replaces the contents of a list.
func (i *Interpreter) replace(l *starlark.List, values []value) {
	i.charge(l.Len()/4 + 3*max(0, len(values)-l.Len()))
	i.changed(l.Clear())
	for _, v := range values {
		i.changed(l.Append(v))
	}
}

func (i *Interpreter) removeAt(l *starlark.List, n int) value {
	i.charge(2 + (l.Len()-n)/16)
	pop, _ := l.Attr("pop") // Starlark has no other way to shorten a list
	v, err := pop.(*starlark.Builtin).CallInternal(&i.thread, starlark.Tuple{starlark.MakeInt(n)}, nil)
	i.changed(err)
	return v
}

// sorted sorts stably, also in reverse.
func (i *Interpreter) sorted(iterable, key value, reverse bool) []value {
	type entry struct{ key, element value }
	elements := i.elements(iterable)
	i.charge(2 * len(elements))
	entries := make([]entry, len(elements))
	for n, v := range elements {
		entries[n] = entry{i.keyOf(key, v), v}
	}
	slices.SortStableFunc(entries, func(a, b entry) int {
		if reverse {
			a, b = b, a
		}
		// The sort only asks whether a result is negative, so one comparison is enough.
		if i.ordered(syntax.LT, a.key, b.key, 0) {
			return -1
		}
		return 0
	})
	for n, e := range entries {
		elements[n] = e.element
	}
	return elements
}

// keyOf applies the optional key function of sorted, min or max.
func (i *Interpreter) keyOf(key, v value) value {
	if given(key) {
		return i.call(key, v)
	}
	return v
}
