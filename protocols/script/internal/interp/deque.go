package interp

import (
	"slices"

	"go.starlark.net/starlark"
	"go.starlark.net/syntax"
)

// A deque is a collections.deque: a ring of n elements that starts at head.
type deque struct {
	opaque
	ring    []value
	head, n int
	maxlen  int // negative if there is none
	changes int // other than assignments of an element
	frozen  bool
}

var dequeClass = &libraryClass{module: "collections", name: "deque", methods: definitions{}}

func (q *deque) class() *libraryClass       { return dequeClass }
func (q *deque) Type() string               { return "deque" }
func (q *deque) Len() int                   { return q.n }
func (q *deque) Truth() starlark.Bool       { return q.n > 0 }
func (q *deque) Hash() (uint32, error)      { return 0, errUnhashable }
func (q *deque) Index(n int) value          { return *q.at(n) }
func (q *deque) Iterate() starlark.Iterator { return q.snapshot().Iterate() }

func (q *deque) at(n int) *value { return &q.ring[(q.head+n)%len(q.ring)] }

func (q *deque) snapshot() starlark.Tuple {
	out := make(starlark.Tuple, q.n)
	for n := range out {
		out[n] = q.Index(n)
	}
	return out
}

func (q *deque) Freeze() {
	if !q.frozen {
		q.frozen = true
		q.snapshot().Freeze()
	}
}

func (q *deque) limit() value {
	if q.maxlen < 0 {
		return starlark.None
	}
	return starlark.MakeInt(q.maxlen)
}

func (q *deque) attribute(_ *Interpreter, name string) value {
	if name == "maxlen" {
		return q.limit()
	}
	return nil
}

func (q *deque) print(p *printer, depth int) {
	p.write("deque(")
	if p.container(q, "[", "]", depth); q.maxlen >= 0 {
		p.write(", maxlen=" + q.limit().String())
	}
	p.write(")")
}

func (q *deque) Reduce() Reduction {
	return Reduction{Kind: "deque", Name: "deque", Shape: shapeSequence, Parts: q.snapshot(), Extra: q.limit()}
}

func (q *deque) fill(i *Interpreter, r Reduction) {
	if q.ring, q.n = r.Parts, len(r.Parts); given(r.Extra) {
		q.maxlen = i.size(r.Extra)
	}
}

func (i *Interpreter) newDeque(iterable, maxlen value) *deque {
	i.charge(entryUnits)
	q := &deque{maxlen: -1}
	if given(maxlen) {
		if q.maxlen = i.size(maxlen); q.maxlen < 0 {
			i.valueError("maxlen must be non-negative")
		}
	}
	return i.pushAll(q, or(iterable, starlark.Tuple(nil)), false)
}

// writable returns q, and fails if it is frozen.
func (i *Interpreter) writable(q *deque) *deque {
	if q.frozen {
		i.fail(frozenText)
	}
	return q
}

func (i *Interpreter) push(q *deque, v value, left bool) {
	i.charge(2)
	i.writable(q).changes++
	if q.n == len(q.ring) {
		q.ring, q.head = append(q.snapshot(), make([]value, q.n+2)...), 0
	}
	if q.n++; left {
		q.head = (q.head + len(q.ring) - 1) % len(q.ring)
		*q.at(0) = v
	} else {
		*q.at(q.n - 1) = v
	}
	if q.maxlen >= 0 && q.n > q.maxlen {
		i.take(q, !left)
	}
}

func (i *Interpreter) pushAll(q *deque, iterable value, left bool) *deque {
	for _, v := range i.each(iterable) {
		i.charge(2) // a growing ring is copied several times
		i.push(q, v, left)
	}
	return q
}

func (i *Interpreter) take(q *deque, left bool) (v value) {
	if i.writable(q).n == 0 {
		i.fail("IndexError: pop from an empty deque")
	}
	q.changes++
	if q.n--; left {
		v, *q.at(0) = q.Index(0), nil
		q.head = (q.head + 1) % len(q.ring)
	} else {
		v, *q.at(q.n) = q.Index(q.n), nil
	}
	return v
}

// rearrange replaces the elements of q with the result of an edit.
func (i *Interpreter) rearrange(q *deque, edit func(elements []value) []value) {
	i.writable(q).changes++
	q.ring = edit(i.elements(q))
	q.head, q.n = 0, len(q.ring)
}

func (i *Interpreter) dequePosition(q *deque, index value) int {
	if is[*slice](index) {
		i.typeError("sequence index must be integer, not 'slice'; make the deque a list with list() first")
	}
	return i.position(q, index, q.n, "")
}

func (i *Interpreter) deleteFromDeque(q *deque, n int) {
	i.rearrange(q, func(elements []value) []value { return slices.Delete(elements, n, n+1) })
}

func (i *Interpreter) iterateDeque(q *deque, reverse bool) *iterator {
	n, changes := 0, q.changes
	return i.lazy("iterator", func() value {
		if q.changes != changes {
			i.fail("RuntimeError: deque mutated during iteration; loop over a copy made with list()")
		}
		if n++; n > q.n {
			return nil
		} else if reverse {
			return q.Index(q.n - n)
		}
		return q.Index(n - 1)
	})
}

// combineDeque evaluates q op y. It returns nil if Python has no such operation.
func (i *Interpreter) combineDeque(op syntax.Token, q *deque, y value) value {
	switch {
	case op == syntax.PLUS && is[*deque](y):
		return i.pushAll(i.newDeque(q, q.limit()), y, false)
	case op == syntax.STAR:
		return i.newDeque(i.repeat(starlark.Tuple(i.elements(q)), y), q.limit())
	}
	return nil
}

func init() {
	rebuilders["deque"] = func(*Interpreter, Reduction) value { return &deque{maxlen: -1} }
	dequeClass.construct("iterable? maxlen?", func(i *Interpreter, a arguments) value { return i.newDeque(a[0], a[1]) })
	method := func(signature string, run func(i *Interpreter, q *deque, a arguments)) {
		dequeClass.methods.define(signature, func(i *Interpreter, a arguments) value {
			run(i, a[0].(*deque), a)
			return starlark.None
		})
	}
	for suffix, left := range map[string]bool{"": false, "left": true} {
		method("append"+suffix+" self x", func(i *Interpreter, q *deque, a arguments) { i.push(q, a[1], left) })
		method("extend"+suffix+" self iterable", func(i *Interpreter, q *deque, a arguments) { i.pushAll(q, a[1], left) })
		dequeClass.methods.define("pop"+suffix+" self", func(i *Interpreter, a arguments) value { return i.take(a[0].(*deque), left) })
	}
	dequeClass.methods.define("copy self", func(i *Interpreter, a arguments) value { return i.newDeque(a[0], a[0].(*deque).limit()) })
	dequeClass.methods.define("count self value", func(i *Interpreter, a arguments) value {
		return tupleMethods["count"].run(i, arguments{starlark.Tuple(i.elements(a[0])), a[1]})
	})
	dequeClass.methods.define("index self value start? stop?", func(i *Interpreter, a arguments) value {
		return tupleMethods["index"].run(i, a)
	})
	method("clear self", func(i *Interpreter, q *deque, _ arguments) { i.rearrange(q, func([]value) []value { return nil }) })
	method("reverse self", func(i *Interpreter, q *deque, _ arguments) {
		i.rearrange(q, func(elements []value) []value { slices.Reverse(elements); return elements })
	})
	method("remove self value", func(i *Interpreter, q *deque, a arguments) {
		n := i.find(q, a[1], 0, q.n)
		if n < 0 || n >= q.n {
			i.valueError("%s is not in deque", Repr(a[1], quotedMax))
		}
		i.deleteFromDeque(q, n)
	})
	method("insert self index x", func(i *Interpreter, q *deque, a arguments) {
		if q.n == q.maxlen {
			i.fail("IndexError: deque already at its maximum size")
		}
		at, _, _ := i.bounds(&slice{start: i.integer(a[1])}, q.n)
		i.rearrange(q, func(elements []value) []value { return slices.Insert(elements, at, a[2]) })
	})
	method("rotate self n?", func(i *Interpreter, q *deque, a arguments) {
		if by := i.integer(or(a[1], starlark.True)); q.n > 1 {
			right := i.size(by.Mod(starlark.MakeInt(q.n)))
			for left := right > q.n/2; right%q.n != 0; {
				if i.push(q, i.take(q, left), !left); left {
					right++
				} else {
					right--
				}
			}
		}
	})
}
