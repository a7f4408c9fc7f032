package host

import (
	"cmp"
	"errors"
	"slices"

	"go.starlark.net/starlark"

	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/script/internal/interp"
	"quorumlab/protocols/script/internal/value"
)

// Size limits, in encoded bytes.
const (
	stateMax   = 256 << 10
	messageMax = 64 << 10
)

// selfKind is the kind of the object that stands for the node that holds it, as in Log(self).
const selfKind = "self"

var (
	// errShared says that two fields refer to the same mutable value, so they can't be encoded separately.
	errShared = errors.New("is shared with another field")
	errDeep   = say.Errorf("is nested more than %d levels deep, or contains itself", value.DepthMax)
	errVars   = errors.New("holds an object or its vars(), and a node can't keep both; keep a copy made with dict(vars(…))")
	errNode   = errors.New("holds a node, which can't be sent; use its id")
)

// An encoder writes values as bytes. Its errors continue a sentence that starts with the name of the value.
type encoder struct {
	m     *machine
	self  *object // the node that the value may refer to; nil if the value leaves it
	b     []byte
	limit int

	// seen numbers the mutable values written so far, so that aliases and cycles survive a copy. If it is nil, they are written out.
	seen map[starlark.Value]int
	// base is the first number of the current field. A reference to an earlier one is errShared.
	base int

	state     bool // it writes fields, in which a view of a dict stays a view
	unordered bool // the outermost value, if it is a dict, may be sorted
	looped    bool // a part of the current field refers to the whole field
}

// field replaces e.b with a field's value. If the program never sees the order of the field's keys, they are sorted, so that a search
// takes all orders for one state.
func (e *encoder) field(v starlark.Value, base int, unordered bool) error {
	e.b, e.base, e.state, e.unordered, e.looped = e.b[:0], base, true, unordered, false
	err := e.value(v, 0)
	if err == nil && unordered && e.looped { // the program can reach the dict by another way
		for part, n := range e.seen {
			if n >= base {
				delete(e.seen, part)
			}
		}
		return e.field(v, base, false)
	}
	if err == nil && e.m.ListsFields() && e.splitsVars() {
		return errVars
	}
	return err
}

// splitsVars reports whether it has written both an object and its __dict__, which would be decoded as two values.
func (e *encoder) splitsVars() bool {
	for v := range e.seen {
		if x, ok := v.(*interp.Instance); ok {
			if _, both := e.seen[x.Vars()]; both {
				return true
			}
		}
	}
	return false
}

func (e *encoder) value(v starlark.Value, depth int) (err error) {
	if depth > value.DepthMax {
		return errDeep
	}
	switch x := v.(type) {
	case starlark.NoneType:
		e.b = append(e.b, byte(value.None))
	case starlark.Bool:
		e.b = value.AppendBool(e.b, bool(x))
	case starlark.Int:
		if n, ok := x.Int64(); ok {
			e.b = value.AppendInt(e.b, n)
		} else {
			e.b = value.AppendText(e.b, value.BigInt, x.String())
		}
	case starlark.Float:
		e.b = value.AppendFloat(e.b, float64(x))
	case starlark.String:
		e.b = value.AppendText(e.b, value.String, string(x))
	case *starlark.List, *starlark.Set, *starlark.Dict:
		err = e.container(v, depth)
	case *object:
		if x != e.self {
			return errNode
		}
		e.b = value.AppendObject(e.b, value.Header{Kind: selfKind, Name: "self"}, 0)
	default:
		if view, ok := v.(interp.View); ok && !e.state {
			return e.value(view.Snapshot(), depth)
		}
		err = e.object(v, depth)
	}
	if err == nil && len(e.b) > e.limit {
		return say.Errorf("is too large (limit %d kB)", e.limit>>10)
	}
	return err
}

func (e *encoder) items(items []starlark.Value, depth int) error {
	for _, item := range items {
		if err := e.value(item, depth+1); err != nil {
			return err
		}
	}
	return nil
}

// refer writes a reference to a mutable value if it has been written before. Otherwise it gives the value its number.
func (e *encoder) refer(v starlark.Value) (written bool, err error) {
	n, ok := e.seen[v]
	switch {
	case ok && n < e.base:
		return true, errShared
	case ok:
		e.b, e.looped = value.AppendHead(e.b, value.Ref, n-e.base), e.looped || n == e.base
	case e.seen != nil:
		e.seen[v] = len(e.seen)
	}
	return ok, nil
}

func (e *encoder) container(v starlark.Value, depth int) error {
	if written, err := e.refer(v); written {
		return err
	}
	switch v := v.(type) {
	case *starlark.List:
		e.b = value.AppendHead(e.b, value.List, v.Len())
		for i := range v.Len() {
			if err := e.value(v.Index(i), depth+1); err != nil {
				return err
			}
		}
	case *starlark.Set:
		e.b = value.AppendHead(e.b, value.Set, v.Len())
		return e.items(slices.SortedStableFunc(v.Elements(), e.order), depth)
	case *starlark.Dict:
		e.b = value.AppendHead(e.b, value.Dict, v.Len())
		return e.pairs(v.Items(), e.unordered && depth == 0, depth)
	}
	return nil
}

func (e *encoder) pairs(pairs []starlark.Tuple, sorted bool, depth int) error {
	if sorted {
		slices.SortStableFunc(pairs, func(a, b starlark.Tuple) int { return e.order(a[0], b[0]) })
	}
	for _, pair := range pairs {
		if err := e.items(pair, depth); err != nil {
			return err
		}
	}
	return nil
}

// object writes a tuple, or a value of a type that Starlark lacks.
func (e *encoder) object(v starlark.Value, depth int) error {
	r, ok := e.m.interp.Reduce(v)
	if tuple, isTuple := v.(starlark.Tuple); !ok && isTuple {
		e.b = value.AppendHead(e.b, value.Tuple, len(tuple))
		return e.items(tuple, depth)
	} else if !ok {
		return say.Errorf("holds a %s, which can't be stored or sent%s", interp.TypeName(v), copyAdvice(v))
	}
	h := value.Header{Shape: r.Shape, Mutable: r.Mutable(v), Extra: r.Extra != nil, Module: r.Module, Kind: r.Kind, Name: r.Name, Fields: r.Fields}
	if h.Mutable {
		if written, err := e.refer(v); written {
			return err
		}
	}
	n := len(r.Parts)
	if h.Extra {
		n++
	}
	e.b = value.AppendObject(e.b, h, n)
	var err error
	switch {
	case r.Shape == value.FrozenSet:
		err = e.items(slices.SortedStableFunc(slices.Values(r.Parts), e.order), depth)
	case r.Shape == value.Mapping && e.unordered && depth == 0 && (r.Name == "defaultdict" || r.Name == "Counter"):
		err = e.pairs(slices.Collect(slices.Chunk(starlark.Tuple(r.Parts), 2)), true, depth)
	default:
		err = e.items(r.Parts, depth)
	}
	if err == nil && h.Extra {
		return e.value(r.Extra, depth+1)
	}
	return err
}

func copyAdvice(v starlark.Value) string {
	if _, ok := v.(starlark.Iterable); ok {
		return "; make a list of it with list(…)"
	}
	return ""
}

// comparedMax is how many objects one comparison of keys looks into. An object that is hashed by identity may be large, or cyclic.
const comparedMax = 16

// order sorts the keys of a set or dict: by type, then by value.
func (e *encoder) order(a, b starlark.Value) int {
	left := comparedMax
	return e.compare(a, b, &left, false)
}

// compare counts down left for each object, and for each tuple inside of one.
func (e *encoder) compare(a, b starlark.Value, left *int, inObject bool) int {
	if c := cmp.Compare(a.Type(), b.Type()); c != 0 {
		return c
	}
	switch x := a.(type) {
	case starlark.String:
		y, _ := b.(starlark.String)
		return cmp.Compare(x, y)
	case starlark.Bool:
		return cmp.Compare(a.String(), b.String())
	case starlark.Int, starlark.Float:
		if _, ok := starlark.AsFloat(b); ok { // a class may be named int
			c, _ := x.(starlark.TotallyOrdered).Cmp(b, 1)
			return c
		}
	}
	x, isTuple := a.(starlark.Tuple)
	y, _ := b.(starlark.Tuple)
	if inObject = inObject || !isTuple; inObject {
		if *left--; *left < 0 {
			return 0
		}
	}
	if !isTuple {
		r, _ := e.m.interp.Reduce(a)
		s, _ := e.m.interp.Reduce(b)
		if c := cmp.Compare(r.Name, s.Name); c != 0 {
			return c
		}
		x, y = r.Parts, s.Parts
	}
	if inObject {
		x, y = x[:min(len(x), comparedMax)], y[:min(len(y), comparedMax)]
	}
	return slices.CompareFunc(x, y, func(a, b starlark.Value) int { return e.compare(a, b, left, inObject) })
}

// encode returns a value that is only compared and printed, such as a result.
func (m *machine) encode(v starlark.Value) (value.Value, error) {
	e := encoder{m: m, limit: messageMax}
	err := e.value(v, 0)
	return value.Value(e.b), err
}

// encodeFields returns the fields of a message, or of a timer of self, with their aliases.
func (m *machine) encodeFields(fields starlark.Tuple, self *object) (value.Value, error) {
	e := encoder{m: m, self: self, limit: messageMax, seen: m.sent}
	defer clear(m.sent)
	err := e.value(fields, 0)
	return value.Value(e.b), err
}
