package interp

import (
	"slices"
	"strings"

	"go.starlark.net/starlark"
)

// A slice is the index in x[start:stop:step].
type slice struct {
	opaque
	start, stop, step value
}

func (s *slice) Type() string          { return "slice" }
func (s *slice) Hash() (uint32, error) { return 0, errUnhashable }
func (s *slice) parts() starlark.Tuple { return starlark.Tuple{s.start, s.stop, s.step} }

func (s *slice) print(p *printer, depth int) { p.container(s.parts(), "slice(", ")", depth) }

func (s *slice) attribute(_ *Interpreter, name string) value { return rangeAttribute(name, s.parts()) }

// rangeAttribute returns the start, the stop or the step of a slice or a range.
func rangeAttribute(name string, parts starlark.Tuple) value {
	if n := slices.Index([]string{"start", "stop", "step"}, name); n >= 0 {
		return parts[n]
	}
	return nil
}

// bounds returns the first index, the step and the number of elements that s
// selects from a sequence of the given length.
func (i *Interpreter) bounds(s *slice, length int) (first, step, n int) {
	if step = 1; given(s.step) {
		if step = i.size(s.step); step == 0 {
			i.valueError("slice step cannot be zero")
		}
	}
	low, high := 0, length
	first, stop := low, high
	if step < 0 {
		low, high = -1, length-1
		first, stop = high, low
	}
	bound := func(v value, fallback int) int {
		if !given(v) {
			return fallback
		}
		index := i.size(v)
		if index < 0 {
			index += length
		}
		return max(low, min(index, high))
	}
	first, stop = bound(s.start, first), bound(s.stop, stop)
	return first, step, int(count(int64(first), int64(stop), int64(step)))
}

// position checks an index into a sequence, and makes it non-negative.
func (i *Interpreter) position(sequence, index value, length int, use string) int {
	n, ok := asInt(index)
	if !ok {
		i.typeError("%s indices must be integers or slices, not %s", sequence.Type(), TypeName(index))
	}
	small, fits := n.Int64()
	if small < 0 {
		small += int64(length)
	}
	if !fits || small < 0 || small >= int64(length) {
		if is[*integerRange](sequence) {
			use = " object"
		}
		i.fail("IndexError: %s%s index out of range", sequence.Type(), use)
	}
	return int(small)
}

// item evaluates x[key].
func (i *Interpreter) item(x, key value) value {
	switch c := x.(type) {
	case *starlark.Dict:
		v := i.get(c, key)
		if v == nil {
			i.keyError(key)
		}
		return v
	case starlark.String:
		return i.substring(c, key)
	case *mapping:
		return i.mappingItem(c, key)
	case *deque:
		return c.Index(i.dequePosition(c, key))
	case starlark.Indexable:
		s, ok := key.(*slice)
		if !ok {
			return c.Index(i.position(x, key, c.Len(), ""))
		}
		first, step, n := i.bounds(s, c.Len())
		if r, ok := x.(*integerRange); ok {
			stride := starlark.MakeInt64(r.step).Mul(starlark.MakeInt(step))
			start := r.Index(first).(starlark.Int)
			return i.newRange(start, start.Add(stride.Mul(starlark.MakeInt(n))), stride)
		}
		i.charge(n)
		out := make([]value, n)
		for k := range out {
			out[k] = c.Index(first + k*step)
		}
		return like(x, out)
	}
	if v := i.objectItem(x, key); v != nil {
		return v
	}
	if generic := i.subscriptType(x, key); generic != nil {
		return generic
	}
	if is[*view](x) {
		i.typeError("'%s' object is not subscriptable; make it a list with list() first", TypeName(x))
	}
	i.typeError("'%s' object is not subscriptable", TypeName(x))
	return nil
}

// substring indexes or slices a string by characters.
func (i *Interpreter) substring(s starlark.String, key value) value {
	length := i.length(string(s))
	first, step, n := 0, 1, 1
	if sl, ok := key.(*slice); ok {
		first, step, n = i.bounds(sl, length)
	} else {
		first = i.position(s, key, length, "")
	}
	if length == len(s) && step == 1 {
		return s[first : first+n]
	}
	i.charge(length)
	characters := []rune(string(s))
	var out strings.Builder
	for k := range n {
		out.WriteRune(characters[first+k*step])
	}
	return starlark.String(out.String())
}

// setItem runs x[key] = v.
func (i *Interpreter) setItem(x, key, v value) {
	switch c := x.(type) {
	case *starlark.Dict:
		i.put(c, key, v)
	case *mapping:
		i.put(c.dict, key, v)
	case *deque:
		*i.writable(c).at(i.dequePosition(c, key)) = v
	case *starlark.List:
		if s, ok := key.(*slice); ok {
			i.setSlice(c, s, i.elements(v))
		} else {
			i.changed(c.SetIndex(i.position(x, key, c.Len(), " assignment"), v))
		}
	default:
		if i.callSpecial(x, "__setitem__", key, v) == nil {
			i.typeError("'%s' object does not support item assignment", TypeName(x))
		}
	}
}

func (i *Interpreter) setSlice(l *starlark.List, s *slice, values []value) {
	first, step, n := i.bounds(s, l.Len())
	if step == 1 && n != len(values) {
		i.replace(l, slices.Replace(i.elements(l), first, first+n, values...))
		return
	}
	if n != len(values) {
		i.valueError("attempt to assign sequence of size %d to extended slice of size %d", len(values), n)
	}
	for k, v := range values {
		i.changed(l.SetIndex(first+k*step, v))
	}
}

// deleteItem runs del x[key].
func (i *Interpreter) deleteItem(x, key value) {
	switch c := x.(type) {
	case *starlark.Dict:
		if i.remove(c, key) == nil {
			i.keyError(key)
		}
	case *mapping:
		if i.remove(c.dict, key) == nil && c.kind != counterClass {
			i.keyError(key)
		}
	case *deque:
		i.deleteFromDeque(c, i.dequePosition(c, key))
	case *starlark.List:
		s, ok := key.(*slice)
		if !ok {
			i.removeAt(c, i.position(x, key, c.Len(), " assignment"))
			return
		}
		first, step, n := i.bounds(s, c.Len())
		elements := i.elements(c)
		for k := range n {
			elements[first+k*step] = nil
		}
		i.replace(c, slices.DeleteFunc(elements, func(v value) bool { return v == nil }))
	default:
		if i.callSpecial(x, "__delitem__", key) == nil {
			i.typeError("'%s' object doesn't support item deletion", TypeName(x))
		}
	}
}
