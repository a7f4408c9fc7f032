// Package value holds Python values as bytes. Messages, commands and node state are kept in this form, so the simulator can copy, hash
// and print them without an interpreter. Values with the same bytes behave the same; for Python's equality, compare [Value.Key].
package value

import (
	"encoding/binary"
	"math"
)

// A Value is the encoding of one Python value: a Tag, followed by what the tag says.
type Value string

// A Tag is the first byte of a value.
type Tag byte

// The tags. From BigInt on, a count follows: of bytes for BigInt and String, and of elements for the containers.
const (
	None Tag = iota
	False
	True
	Int    // a zigzag varint
	Float  // 8 bytes
	BigInt // decimal digits
	String
	Tuple
	List
	Set    // in sorted order
	Dict   // keys and values alternate; the count is of pairs
	Ref    // in place of a count, the number of an earlier value that has an identity
	Object // a value of any other type; a Head precedes the count of its parts
)

// DepthMax is how deeply values may be nested.
const DepthMax = 64

// AppendHead appends a tag and its count.
func AppendHead(b []byte, t Tag, n int) []byte {
	return binary.AppendUvarint(append(b, byte(t)), uint64(n))
}

// AppendText appends a String or a BigInt.
func AppendText(b []byte, t Tag, s string) []byte { return append(AppendHead(b, t, len(s)), s...) }

// AppendInt appends an Int.
func AppendInt(b []byte, n int64) []byte { return binary.AppendVarint(append(b, byte(Int)), n) }

// AppendBool appends True or False.
func AppendBool(b []byte, v bool) []byte {
	if v {
		return append(b, byte(True))
	}
	return append(b, byte(False))
}

// AppendFloat appends a Float. All NaNs are written alike, because their bits differ between processors.
func AppendFloat(b []byte, f float64) []byte {
	bits := math.Float64bits(f)
	if math.IsNaN(f) {
		bits = 0x7ff8 << 48
	}
	return binary.LittleEndian.AppendUint64(append(b, byte(Float)), bits)
}

// Of encodes nil, a bool, an int64, a float64, a string, or a []any of these as a list.
func Of(literal any) Value {
	switch x := literal.(type) {
	case bool:
		return Value(AppendBool(nil, x))
	case int64:
		return Value(AppendInt(nil, x))
	case float64:
		return Value(AppendFloat(nil, x))
	case string:
		return Value(AppendText(nil, String, x))
	case []any:
		items := make([]Value, len(x))
		for i := range x {
			items[i] = Of(x[i])
		}
		return Container(List, items)
	}
	return Value([]byte{byte(None)})
}

// Container returns a tuple, list, set or dict of items.
func Container(t Tag, items []Value) Value {
	n := len(items)
	if t == Dict {
		n /= 2
	}
	b := AppendHead(nil, t, n)
	for _, item := range items {
		b = append(b, item...)
	}
	return Value(b)
}

// Tag returns the value's tag. The empty Value is None.
func (v Value) Tag() Tag {
	if v == "" {
		return None
	}
	return Tag(v[0])
}

// Text returns the content of a string.
func (v Value) Text() (s string, ok bool) {
	if v.Tag() != String {
		return "", false
	}
	r := Reader{Rest: v}
	return r.Next().Text, true
}

// Int returns the value of an integer that fits in 64 bits.
func (v Value) Int() (n int64, ok bool) {
	if v.Tag() != Int {
		return 0, false
	}
	r := Reader{Rest: v}
	return r.Next().Int, true
}

// Items returns the elements of a container or the parts of an object, or nil for another value. If v may hold a Ref, call
// [Value.Expand] first.
func (v Value) Items() []Value {
	if t := v.Tag(); t < Tuple || t == Ref {
		return nil
	}
	r := Reader{Rest: v}
	items := make([]Value, r.Next().parts())
	for i := range items {
		items[i] = r.Value()
	}
	return items
}

// A Token is a scalar, or the start of a container.
type Token struct {
	Tag   Tag
	Int   int64 // also the count of a container, or the number of a Ref
	Float float64
	Text  string // also the Head of an object
}

// Items is the number of values that follow a container's token.
func (t Token) Items() int {
	switch t.Tag {
	case Tuple, List, Set, Object:
		return int(t.Int)
	case Dict:
		return 2 * int(t.Int)
	}
	return 0
}

// parts is Items without an object's extra value.
func (t Token) parts() int {
	if t.Tag == Object && Head(t.Text).HasExtra() {
		return t.Items() - 1
	}
	return t.Items()
}

// hasIdentity reports whether a Ref can refer to the value.
func (t Token) hasIdentity() bool {
	return t.Tag >= List && t.Tag <= Dict || t.Tag == Object && Head(t.Text).Mutable()
}

// A Reader reads values that this package wrote. It does not validate them.
type Reader struct{ Rest Value }

// Next reads one token.
func (r *Reader) Next() Token {
	t := Token{Tag: Tag(r.take(1)[0])}
	switch t.Tag {
	case None, False, True:
	case Int:
		u := r.uvarint()
		t.Int = int64(u>>1) ^ -int64(u&1)
	case Float:
		t.Float = math.Float64frombits(binary.LittleEndian.Uint64([]byte(r.take(8))))
	case BigInt, String:
		t.Text = r.take(int(r.uvarint()))
	case Object:
		t.Text = r.take(int(r.uvarint()))
		t.Int = int64(r.uvarint())
	default:
		t.Int = int64(r.uvarint())
	}
	return t
}

// Value reads one whole value.
func (r *Reader) Value() Value {
	from := r.Rest
	for left := 1; left > 0; left-- {
		left += r.Next().Items()
	}
	return from[:len(from)-len(r.Rest)]
}

func (r *Reader) take(n int) string {
	s := r.Rest[:n]
	r.Rest = r.Rest[n:]
	return string(s)
}

func (r *Reader) uvarint() (n uint64) {
	for shift := 0; ; shift += 7 {
		c := r.take(1)[0]
		if n |= uint64(c&127) << shift; c < 128 {
			return n
		}
	}
}
