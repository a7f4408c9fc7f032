package label

import (
	"cmp"
	"iter"
	"math"
	"math/bits"
	"strconv"
)

// A gobReader formats gob values from the type definitions in their stream. Package encoding/gob, which documents the
// format, can only decode into Go types that are known in advance.
type gobReader struct {
	cursor
	types map[int64]*gobType
}

// The IDs of the predefined types.
const (
	gobBool = iota + 1
	gobInt
	gobUint
	gobFloat
	gobBytes
	gobString
	gobComplex
	gobInterface
)

// The kinds of defined types. The three after gobMap encode themselves as bytes.
const (
	gobArray = iota
	gobSlice
	gobStruct
	gobMap
	gobKinds = gobMap + 4
)

type gobType struct {
	kind      int
	name      string
	key, elem int64
	fields    []gobField
}

type gobField struct {
	name string
	id   int64
}

func (r *gobReader) uint() uint64 {
	n := r.bigEndian(1)
	if n >= 0x80 {
		return r.bigEndian(0x100 - n)
	}
	return n
}

func (r *gobReader) int() int64 {
	n := r.uint()
	return int64(n>>1) ^ -int64(n&1)
}

func (r *gobReader) float() float64 { return math.Float64frombits(bits.ReverseBytes64(r.uint())) }

func (r *gobReader) bytes() []byte { return r.take(r.uint()) }

// length skips a count of the bytes that follow, and fails early if they have not all arrived.
func (r *gobReader) length() {
	if n := r.uint(); n > uint64(len(r.data)) {
		r.take(n)
	}
}

// fields yields the index of each field that was sent, of a struct with count fields. The caller reads its value.
func (r *gobReader) fields(count int) iter.Seq[int] {
	return func(yield func(int) bool) {
		for i, delta := -1, r.uint(); delta > 0; delta = r.uint() {
			if r.failed = delta >= uint64(count-i); r.failed {
				return
			}
			if i += int(delta); !yield(i) {
				return
			}
		}
	}
}

// typeID reads any type definitions, and then the type of the value that follows.
func (r *gobReader) typeID() int64 {
	id := r.int()
	for ; id < 0; id = r.int() {
		r.types[-id] = r.definition()
		r.length()
	}
	return id
}

func (r *gobReader) definition() *gobType {
	t := &gobType{}
	for t.kind = range r.fields(gobKinds) {
		for i := range r.fields(3) {
			switch {
			case i == 0:
				t.name = r.nameAndID().name
			case t.kind == gobStruct:
				for n := r.uint(); n > 0 && !r.failed; n-- {
					t.fields = append(t.fields, r.nameAndID())
				}
			case t.kind == gobMap && i == 1:
				t.key = r.int()
			case t.kind == gobArray && i == 2:
				r.int() // each value repeats the length
			default:
				t.elem = r.int()
			}
		}
	}
	return t
}

func (r *gobReader) nameAndID() (f gobField) {
	for i := range r.fields(2) {
		if i == 0 {
			f.name = redact(r.bytes())
		} else {
			f.id = r.int()
		}
	}
	return f
}

// outermost reads a value that stands alone or in an interface.
func (r *gobReader) outermost(id int64, depth int) string {
	if t := r.types[id]; (t == nil || t.kind != gobStruct) && r.uint() != 0 {
		r.failed = true
	}
	return r.value(id, depth)
}

func (r *gobReader) value(id int64, depth int) string {
	if r.failed = r.failed || depth > depthMax; r.failed {
		return ""
	}
	switch id {
	case gobBool:
		return strconv.FormatBool(r.uint() != 0)
	case gobInt:
		return strconv.FormatInt(r.int(), 10)
	case gobUint:
		return strconv.FormatUint(r.uint(), 10)
	case gobFloat:
		return strconv.FormatFloat(r.float(), 'g', -1, 64)
	case gobBytes, gobString:
		return quote(r.bytes())
	case gobComplex:
		return strconv.FormatComplex(complex(r.float(), r.float()), 'g', -1, 128)
	case gobInterface:
		if name := r.bytes(); len(name) == 0 {
			return "nil"
		}
		id = r.typeID()
		r.length()
		return r.outermost(id, depth+1)
	}
	switch t := r.types[id]; {
	case t == nil:
		r.failed = true
		return ""
	case t.kind == gobStruct:
		return r.structure(t, depth)
	case t.kind <= gobMap:
		return r.collection(t, depth)
	}
	return quote(r.bytes())
}

// structure also shows the zeros and false values that gob leaves out, since Granted=false is worth reading.
func (r *gobReader) structure(t *gobType, depth int) string {
	values := make([]string, min(len(t.fields), detailMax))
	for i := range r.fields(len(t.fields)) {
		if value := r.value(t.fields[i].id, depth+1); i < len(values) {
			values[i] = value
		}
	}
	var fields list
	for i, value := range values {
		switch t.fields[i].id {
		case gobBool:
			value = cmp.Or(value, "false")
		case gobInt, gobUint, gobFloat:
			value = cmp.Or(value, "0")
		}
		if value != "" {
			fields.add(t.fields[i].name + "=" + value)
		}
	}
	return "{" + fields.String() + "}"
}

func (r *gobReader) collection(t *gobType, depth int) string {
	var elements list
	for n := r.uint(); n > 0 && !r.failed; n-- {
		var key string
		if t.kind == gobMap {
			key = r.value(t.key, depth+1) + "="
		}
		elements.add(key + r.value(t.elem, depth+1))
	}
	if t.kind == gobMap && (t.name == "Header" || t.name == "MD") { // forwarded HTTP headers or gRPC metadata
		return "[…]"
	}
	return "[" + elements.String() + "]"
}
