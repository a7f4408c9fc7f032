package value

import (
	"encoding/binary"
	"slices"
)

// A Shape says how an Object's parts are laid out, how it is printed and what it equals.
type Shape byte

// The shapes.
const (
	Named       Shape = iota // a class or a function, printed as its name
	Record                   // Entry(term=1): a part for each field
	NamedTuple               // a Record that equals the tuple of its parts
	Member                   // Phase.IDLE: the one field is the member's name, and the one part its value
	MixedMember              // a Member that equals its value, as in (str, Enum) and IntEnum
	Call                     // ValueError('x')
	Wrapper                  // an instance of a subclass of a built-in type: it is printed as its one part, and equals it
	Sequence                 // deque([1, 2])
	Mapping                  // Counter({'a': 1}): keys and values alternate; it equals the dict
	FrozenSet                // frozenset({1, 2}); it equals the set
)

// container returns the built-in container that holds the same parts, or None.
func (s Shape) container() Tag {
	return [...]Tag{NamedTuple: Tuple, Sequence: List, Mapping: Dict, FrozenSet: Set}[s]
}

// A Head says what an Object is: its shape and flags, the module of its class, and then as strings its kind, its name and its fields.
type Head string

// The flags that share a Head's first byte with the shape.
const (
	mutableFlag = 0x40
	extraFlag   = 0x80
)

// A Header is the contents of a Head.
type Header struct {
	Shape      Shape
	Mutable    bool // the object has an identity
	Extra      bool // after its parts comes a value that is neither printed nor compared
	Module     int
	Kind, Name string
	Fields     []string
}

// AppendObject appends the start of an object. n values must follow, including the extra one.
func AppendObject(b []byte, h Header, n int) []byte {
	var room [96]byte
	head := append(room[:0], byte(h.Shape), byte(h.Module))
	if h.Mutable {
		head[0] |= mutableFlag
	}
	if h.Extra {
		head[0] |= extraFlag
	}
	head = AppendText(AppendText(head, String, h.Kind), String, h.Name)
	for _, f := range h.Fields {
		head = AppendText(head, String, f)
	}
	return binary.AppendUvarint(append(AppendHead(b, Object, len(head)), head...), uint64(n))
}

// Shape returns the object's shape.
func (h Head) Shape() Shape { return Shape(h[0] &^ (mutableFlag | extraFlag)) }

// Mutable is [Header.Mutable].
func (h Head) Mutable() bool { return h[0]&mutableFlag != 0 }

// HasExtra is [Header.Extra].
func (h Head) HasExtra() bool { return h[0]&extraFlag != 0 }

// Module returns the module that defines the object's class.
func (h Head) Module() int { return int(h[1]) }

// Names returns the object's kind, the name of its class, and the names of its parts.
func (h Head) Names() (kind, name string, fields []string) {
	r := Reader{Rest: Value(h[2:])}
	kind, name = r.Next().Text, r.Next().Text
	for r.Rest != "" {
		fields = append(fields, r.Next().Text)
	}
	return kind, name, slices.Clip(fields)
}

// Head returns the head of an object.
func (v Value) Head() (h Head, ok bool) {
	if v.Tag() != Object {
		return "", false
	}
	r := Reader{Rest: v}
	return Head(r.Next().Text), true
}

// Fields returns the names of the Items of a record or a named tuple, or nil for another value.
func (v Value) Fields() (fields []string) {
	if h, ok := v.Head(); ok && (h.Shape() == Record || h.Shape() == NamedTuple) {
		_, _, fields = h.Names()
	}
	return fields
}

// Member returns the name and the value of a member of an enum.
func (v Value) Member() (name string, value Value, ok bool) {
	h, ok := v.Head()
	if !ok || h.Shape() != Member && h.Shape() != MixedMember {
		return "", "", false
	}
	_, _, fields := h.Names()
	return fields[0], v.Items()[0], true
}

// Like returns the built-in container with the same Items as an object, such as List for a deque. For all other values it is Tag.
func (v Value) Like() Tag {
	if h, ok := v.Head(); ok && h.Shape().container() != None {
		return h.Shape().container()
	}
	return v.Tag()
}
