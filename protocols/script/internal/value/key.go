package value

import (
	"cmp"
	"math"
	"slices"
	"strconv"
)

// Key returns bytes that are the same for two values if they are equal in Python: 1, 1.0 and True, dicts in any order, a named tuple and
// its tuple, a member of a (str, Enum) and its string. Other objects are equal if their classes and their parts are; no __eq__ is called.
func (v Value) Key() Value {
	if t := v.Tag(); t == None || t == Int || t == BigInt || t == String {
		return v
	}
	r := Reader{Rest: v.Expand()}
	return Value(r.appendKey(make([]byte, 0, len(v))))
}

// Equal reports whether two values have the same Key.
func Equal(a, b Value) bool { return a == b || a.Key() == b.Key() }

func (r *Reader) appendKey(b []byte) []byte {
	from := r.Rest
	switch t := r.Next(); {
	case t.Tag == False || t.Tag == True:
		return AppendInt(b, int64(t.Tag-False))
	case t.Tag == Float && t.Float == math.Trunc(t.Float) && !math.IsInf(t.Float, 0):
		if t.Float >= -1<<63 && t.Float < 1<<63 {
			return AppendInt(b, int64(t.Float))
		}
		return AppendText(b, BigInt, strconv.FormatFloat(t.Float, 'f', 0, 64))
	case t.Tag < Tuple:
		return append(b, from[:len(from)-len(r.Rest)]...)
	case t.Tag != Object:
		return r.appendKeys(AppendHead(b, t.Tag, t.Items()), t.Tag, t.Items())
	default:
		h := Head(t.Text)
		if b = r.appendObjectKey(b, h, t.parts()); !h.HasExtra() {
			return b
		}
		extra := r.Value()
		if _, name, _ := h.Names(); name == "object" { // nothing else tells two sentinels apart
			b = append(b, extra...)
		}
		return b
	}
}

// appendKeys appends the keys of a container's n items.
func (r *Reader) appendKeys(b []byte, t Tag, n int) []byte {
	if t != Set && t != Dict {
		for range n {
			b = r.appendKey(b)
		}
		return b
	}
	var entries []string
	for ; n > 0; n-- {
		entry := r.appendKey(nil)
		if t == Dict {
			entry, n = r.appendKey(entry), n-1
		}
		entries = append(entries, string(entry))
	}
	return appendSorted(b, entries)
}

func (r *Reader) appendObjectKey(b []byte, h Head, n int) []byte {
	switch shape := h.Shape(); shape {
	case MixedMember, Wrapper:
		return r.appendKey(b)
	case NamedTuple, Mapping, FrozenSet:
		return r.appendKeys(AppendHead(b, shape.container(), n), shape.container(), n)
	}
	_, name, fields := h.Names()
	b = AppendObject(b, Header{Shape: h.Shape(), Name: name}, n)
	if len(fields) != n {
		return r.appendKeys(b, List, n)
	}
	entries := make([]string, n)
	for i, f := range fields {
		entries[i] = string(r.appendKey(AppendText(nil, String, f)))
	}
	return appendSorted(b, entries)
}

func appendSorted(b []byte, entries []string) []byte {
	slices.SortFunc(entries, cmp.Compare)
	for _, entry := range entries {
		b = append(b, entry...)
	}
	return b
}
