package interp

import (
	"fmt"
	"iter"
	"slices"
	"strings"
	"unicode/utf8"

	"go.starlark.net/starlark"
	"go.starlark.net/syntax"
)

// An iterator is both what a for loop runs on and the result of iter, zip, map
// and the like. It reads a sequence by index, so that the loop's body may change
// a list as in Python, or else calls advance.
type iterator struct {
	opaque
	i        *Interpreter
	kind     string
	sequence starlark.Indexable
	index    int
	table    *starlark.Set // the set of which sequence is a copy
	removals int           // the interpreter's, when the copy was made
	advance  func() value  // returns nil at the end
	frozen   bool

	generator *generator // if it is one
}

func (it *iterator) Type() string               { return it.kind }
func (it *iterator) String() string             { return "<" + it.kind + " object>" }
func (it *iterator) Freeze()                    { it.frozen = true }
func (it *iterator) Iterate() starlark.Iterator { return it }
func (it *iterator) Done()                      {}

func (it *iterator) Next(p *value) bool {
	if it.i.stopping {
		return false
	}
	*p = it.next()
	return *p != nil
}

// next returns the next element, or nil at the end.
func (it *iterator) next() (v value) {
	i := it.i
	i.charge(1)
	switch {
	case it.frozen, it.advance != nil:
		it.enter()
		v = it.advance()
		i.nesting--
	case it.sequence == nil:
	case it.table != nil && it.table.Len() != it.sequence.Len():
		i.fail("RuntimeError: Set changed size during iteration; loop over a copy made with list()")
	case it.index < it.sequence.Len():
		v = it.sequence.Index(it.index)
		if it.index++; it.table != nil && it.removals != i.removals && !i.has(it.table, v) {
			i.fail("RuntimeError: Set changed during iteration; loop over a copy made with list()")
		}
	}
	if v == nil {
		it.sequence, it.advance = nil, nil
	}
	return v
}

// enter starts to compute an element. The caller decrements nesting afterward.
func (it *iterator) enter() {
	i := it.i
	if it.frozen {
		i.fail("a global %s cannot be consumed, because globals are constants; make it a list with list()", it.kind)
	}
	if i.nesting++; i.nesting > 2*callsMax {
		i.fail("RecursionError: more than %d nested iterators; make one a list with list()", 2*callsMax)
	}
}

const iteratorUnits = 4

func (i *Interpreter) lazy(kind string, advance func() value) *iterator {
	i.charge(iteratorUnits)
	return &iterator{i: i, kind: kind, advance: advance}
}

func (i *Interpreter) iterate(x value) *iterator {
	if it, ok := x.(*iterator); ok {
		return it
	}
	switch c := x.(type) {
	case *starlark.Dict, *mapping:
		return i.iterateView(view{kind: keysClass, of: x}, false)
	case *view:
		return i.iterateView(*c, false)
	case *deque:
		return i.iterateDeque(c, false)
	case *endless:
		return i.lazy(c.Type(), func() value { return c.step(i) })
	}
	it := i.lazy("iterator", nil)
	switch x := x.(type) {
	case starlark.String:
		it.advance = func() (character value) {
			if _, n := utf8.DecodeRuneInString(string(x)); n > 0 {
				character, x = x[:n], x[n:]
			}
			return character
		}
	case starlark.Indexable:
		it.sequence = x
	case *starlark.Set:
		it.sequence, it.table, it.removals = starlark.Tuple(i.elements(x)), x, i.removals
	case starlark.Sequence:
		it.sequence = starlark.Tuple(i.elements(x))
	default:
		if it = i.objectIterator(x); it == nil {
			i.typeError("'%s' object is not iterable", TypeName(x))
		}
	}
	return it
}

// elements returns the elements of an iterable in a new slice.
func (i *Interpreter) elements(x value) []value {
	switch x := x.(type) {
	case starlark.String:
	case *view:
		if i.charge(x.Len()); x.kind == itemsClass {
			i.charge(3 * x.Len())
		}
		return x.snapshot()
	case starlark.Indexable:
		i.charge(x.Len())
		out := make([]value, x.Len())
		for n := range out {
			out[n] = x.Index(n)
		}
		return out
	case starlark.Sequence:
		i.charge(x.Len())
		out := make([]value, x.Len())
		it := x.Iterate()
		defer it.Done()
		for n := range out {
			it.Next(&out[n])
		}
		return out
	}
	var out []value
	it := i.iterate(x)
	for v := it.next(); v != nil; v = it.next() {
		i.charge(3) // a growing slice is copied several times
		out = append(out, v)
	}
	return out
}

// each is like elements, but computes an iterator's elements one by one, so that
// each sees what the caller did with the earlier ones.
func (i *Interpreter) each(x value) iter.Seq2[int, value] {
	it, ok := x.(*iterator)
	if !ok {
		return slices.All(i.elements(x))
	}
	return func(yield func(int, value) bool) {
		for n := 0; ; n++ {
			if v := it.next(); v == nil || !yield(n, v) {
				return
			}
		}
	}
}

func isIterable(x value) bool {
	return is[starlark.Indexable](x) || is[starlark.Sequence](x) || is[*iterator](x) || is[*endless](x) || isIterableObject(x)
}

// unpack returns v as nested tuples of the given shape, which package python describes.
func (i *Interpreter) unpack(v value, shape string) value {
	if len(shape) == 1 {
		return v
	}
	i.chargeBytes(len(shape))
	inner := shape[1 : len(shape)-1]
	if t, ok := v.(starlark.Tuple); ok && len(t) == len(inner) && strings.Count(inner, ".") == len(inner) {
		return v
	}
	if !isIterable(v) {
		i.typeError("cannot unpack non-iterable %s object", TypeName(v))
	}
	shapes, star := splitShape(inner)
	var values []value
	if is[*iterator](v) && star < 0 { // it may be endless
		for _, element := range i.each(v) {
			if values = append(values, element); len(values) > len(shapes) {
				break
			}
		}
	} else {
		values = i.elements(v)
	}
	switch extra := len(values) - len(shapes); {
	case star >= 0 && extra < -1:
		i.valueError("not enough values to unpack (expected at least %d, got %d)", len(shapes)-1, len(values))
	case star >= 0:
		end := star + extra + 1
		middle := starlark.NewList(values[star:end:end])
		values = append(append(values[:star:star], middle), values[end:]...)
	case extra < 0:
		i.valueError("not enough values to unpack (expected %d, got %d)", len(shapes), len(values))
	case extra > 0:
		i.valueError("too many values to unpack (expected %d)", len(shapes))
	}
	for n, shape := range shapes {
		values[n] = i.unpack(values[n], shape)
	}
	return starlark.Tuple(values)
}

// splitShape returns the shapes in a sequence and the index of the starred one, or -1.
func splitShape(sequence string) (shapes []string, star int) {
	star = -1
	start, depth := 0, 0
	for n := range len(sequence) {
		switch c := sequence[n]; {
		case c == '(':
			depth++
		case c == ')':
			depth--
		case c == '*' && depth == 0:
			star = len(shapes)
		}
		if depth == 0 {
			shapes, start = append(shapes, sequence[start:n+1]), n+1
		}
	}
	return shapes, star
}

// An integerRange is the result of range().
type integerRange struct {
	opaque
	start, stop, step int64
}

// rangeMax bounds the arguments of range(), so that no sum of them overflows.
const rangeMax = 1 << 61

func (r *integerRange) Type() string         { return "range" }
func (r *integerRange) Truth() starlark.Bool { return r.Len() > 0 }
func (r *integerRange) Index(n int) value    { return starlark.MakeInt64(r.start + int64(n)*r.step) }
func (r *integerRange) Len() int             { return int(count(r.start, r.stop, r.step)) }

func (r *integerRange) String() string {
	if r.step == 1 {
		return fmt.Sprintf("range(%d, %d)", r.start, r.stop)
	}
	return fmt.Sprintf("range(%d, %d, %d)", r.start, r.stop, r.step)
}

// key returns what two ranges share if they have the same elements.
func (r *integerRange) key() (k [3]int64) {
	k = [3]int64{count(r.start, r.stop, r.step), r.start, r.step}
	clear(k[1+min(k[0], 2):])
	return k
}

func (r *integerRange) Hash() (uint32, error) { return uint32(fnv(fmt.Sprint(r.key()))), nil }

// CompareSameType is how Starlark's tables compare keys, so op is == or !=.
func (r *integerRange) CompareSameType(op syntax.Token, y value, _ int) (bool, error) {
	other, ok := y.(*integerRange)
	return (ok && r.key() == other.key()) == (op == syntax.EQL), nil
}

func (r *integerRange) parts() starlark.Tuple {
	return starlark.Tuple{starlark.MakeInt64(r.start), starlark.MakeInt64(r.stop), starlark.MakeInt64(r.step)}
}

func (r *integerRange) attribute(_ *Interpreter, name string) value {
	return rangeAttribute(name, r.parts())
}

func (r *integerRange) Reduce() Reduction {
	return Reduction{Kind: "range", Name: "range", Shape: shapeCall, Parts: r.parts()}
}

func init() {
	rebuilders["range"] = func(i *Interpreter, r Reduction) value { return i.newRange(r.Parts[0], r.Parts[1], r.Parts[2]) }
}

// count returns the number of steps from start up to, but not including, stop.
func count(start, stop, step int64) int64 {
	if step < 0 {
		start, stop, step = stop, start, -step
	}
	return max(0, (stop-start+step-1)/step)
}

func (r *integerRange) has(n int64) bool {
	inside := r.start <= n && n < r.stop && r.step > 0 || r.stop < n && n <= r.start && r.step < 0
	return inside && (n-r.start)%r.step == 0
}

func (i *Interpreter) newRange(start, stop, step value) *integerRange {
	bound := func(v value) int64 {
		n, ok := i.integer(v).Int64()
		if !ok || n > rangeMax || n < -rangeMax {
			i.abort("OverflowError: the arguments of range() must be between -2**61 and 2**61")
		}
		return n
	}
	r := &integerRange{start: bound(start), stop: bound(stop), step: bound(step)}
	if r.step == 0 {
		i.valueError("range() arg 3 must not be zero")
	}
	return r
}
