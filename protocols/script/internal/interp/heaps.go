package interp

import (
	"go.starlark.net/starlark"
	"go.starlark.net/syntax"
)

// A heap is a list that heapq orders. It moves the elements exactly as CPython
// does, because a program can see the list.
type heap struct {
	i    *Interpreter
	list *starlark.List
}

func (i *Interpreter) heap(v value) heap {
	l, ok := Plain(v).(*starlark.List)
	if !ok {
		i.typeError("a heap must be a list, not '%s'", TypeName(v))
	}
	return heap{i, l}
}

func (h heap) less(a, b int) bool {
	n := h.list.Len()
	less := h.i.ordered(syntax.LT, h.list.Index(a), h.list.Index(b), 0)
	if h.list.Len() != n {
		h.i.fail("RuntimeError: list changed size during iteration")
	}
	return less
}

func (h heap) swap(a, b int) {
	x, y := h.list.Index(a), h.list.Index(b)
	h.i.changed(h.list.SetIndex(a, y))
	h.i.changed(h.list.SetIndex(b, x))
}

func (h heap) rise(n, root int) {
	for ; n > root && h.less(n, (n-1)/2); n = (n - 1) / 2 {
		h.swap(n, (n-1)/2)
	}
}

// sink moves an element down to a leaf, and then back up to its place.
func (h heap) sink(root int) {
	n := root
	for child := 2*n + 1; child < h.list.Len(); n, child = child, 2*child+1 {
		if child+1 < h.list.Len() && !h.less(child, child+1) {
			child++
		}
		h.swap(n, child)
	}
	h.rise(n, root)
}

func (h heap) checkNotEmpty() {
	if h.list.Len() == 0 {
		h.i.fail("IndexError: index out of range")
	}
}

func (h heap) replaceTop(v value) value {
	h.checkNotEmpty()
	top := h.list.Index(0)
	h.i.changed(h.list.SetIndex(0, v))
	h.sink(0)
	return top
}

// The module heapq.
func init() {
	m := library("heapq")
	m.define("heappush heap item", func(i *Interpreter, a arguments) value {
		h := i.heap(a[0])
		i.changed(h.list.Append(a[1]))
		h.rise(h.list.Len()-1, 0)
		return starlark.None
	})
	m.define("heappop heap", func(i *Interpreter, a arguments) value {
		h := i.heap(a[0])
		h.checkNotEmpty()
		last := i.removeAt(h.list, h.list.Len()-1)
		if h.list.Len() == 0 {
			return last
		}
		return h.replaceTop(last)
	})
	m.define("heapreplace heap item", func(i *Interpreter, a arguments) value { return i.heap(a[0]).replaceTop(a[1]) })
	m.define("heappushpop heap item", func(i *Interpreter, a arguments) value {
		if h := i.heap(a[0]); h.list.Len() > 0 && i.ordered(syntax.LT, h.list.Index(0), a[1], 0) {
			return h.replaceTop(a[1])
		}
		return a[1]
	})
	m.define("heapify x", func(i *Interpreter, a arguments) value {
		h := i.heap(a[0])
		for n := h.list.Len()/2 - 1; n >= 0; n-- {
			h.sink(n)
		}
		return starlark.None
	})
	for name, reverse := range map[string]bool{"nsmallest": false, "nlargest": true} {
		m.define(name+" n iterable key?", func(i *Interpreter, a arguments) value {
			return i.firstOf(i.sorted(a[1], a[2], reverse), i.integer(a[0]))
		})
	}
	m.define("merge *iterables key? reverse?", func(i *Interpreter, a arguments) value {
		return i.merge(a[0].(starlark.Tuple), a[1], truth(a[2]))
	})
}

func (i *Interpreter) merge(iterables []value, key value, reverse bool) value {
	type source struct {
		it        *iterator
		head, key value
	}
	sources, before := make([]source, len(iterables)), syntax.LT
	for n, iterable := range iterables {
		sources[n].it = i.iterate(iterable)
	}
	if reverse {
		before = syntax.GT
	}
	return i.lazy("merge", func() (v value) {
		var best *source
		for n := range sources {
			s := &sources[n]
			if s.head == nil {
				if s.head = s.it.next(); s.head == nil {
					continue
				}
				s.key = i.keyOf(key, s.head)
			}
			if best == nil || i.ordered(before, s.key, best.key, 0) {
				best = s
			}
		}
		if best != nil {
			v, best.head = best.head, nil
		}
		return v
	})
}

// bisect returns the index at which x belongs. Its arguments are a, x, lo, hi and key.
func (i *Interpreter) bisect(a arguments, left bool) value {
	low, high := i.size(or(a[2], starlark.False)), i.population(a[0])
	if low < 0 {
		i.valueError("lo must be non-negative")
	} else if given(a[3]) {
		high = i.size(a[3])
	}
	for low < high {
		middle := low + (high-low)/2
		v := i.keyOf(a[4], i.item(a[0], starlark.MakeInt(middle)))
		if left && i.ordered(syntax.LT, v, a[1], 0) || !left && !i.ordered(syntax.LT, a[1], v, 0) {
			low = middle + 1
		} else {
			high = middle
		}
	}
	return starlark.MakeInt(low)
}

// The module bisect.
func init() {
	m := library("bisect")
	for suffix, left := range map[string]bool{"": false, "_right": false, "_left": true} {
		m.define("bisect"+suffix+" a x lo? hi? key?", func(i *Interpreter, a arguments) value { return i.bisect(a, left) })
		m.define("insort"+suffix+" a x lo? hi? key?", func(i *Interpreter, a arguments) value {
			x := a[1]
			a[1] = i.keyOf(a[4], x)
			return i.call(i.attribute(a[0], "insert"), i.bisect(a, left), x)
		})
	}
}
