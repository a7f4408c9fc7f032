package interp

import (
	"go.starlark.net/starlark"

	stored "quorumlab/protocols/script/internal/value"
)

// A Reducible is a value of a type that Starlark lacks, and that can be stored in a field, sent and copied. Like Python's __reduce__, it
// describes itself by other values, from which any interpreter of the same program can rebuild it.
type Reducible interface {
	starlark.Value
	// Reduce runs none of the program and charges nothing. The caller does not change the result's slices.
	Reduce() Reduction
}

// A Mutable is a Reducible with an identity: its aliases are kept, and it may contain itself. It must be a pointer.
type Mutable interface {
	Reducible
	// fill gives a value that was rebuilt empty its Parts and Extra. It may keep r.Parts, but not change r.Fields.
	fill(i *Interpreter, r Reduction)
}

// A Reduction is a value taken apart.
type Reduction struct {
	Kind   string // its key in rebuilders, without spaces
	Name   string // of its class, as Python prints it, without spaces
	Module int    // the module that defines the class; 0 for a built-in one
	Shape  stored.Shape
	Fields []string // the names of the parts, if the shape has them
	Parts  []starlark.Value
	Extra  starlark.Value // what is neither printed nor compared, such as maxlen or default_factory; may be nil
}

// The shapes; see [stored.Shape].
const (
	shapeNamed       = stored.Named
	shapeRecord      = stored.Record
	shapeNamedTuple  = stored.NamedTuple
	shapeMember      = stored.Member
	shapeMixedMember = stored.MixedMember
	shapeCall        = stored.Call
	shapeWrapper     = stored.Wrapper
	shapeSequence    = stored.Sequence
	shapeMapping     = stored.Mapping
	shapeFrozenSet   = stored.FrozenSet
)

// rebuilders has the inverse of Reduce for each kind. The file that defines a type adds its kind in init. For a [Mutable], the function
// gets no Parts and no Extra, and returns an empty value. It calls neither __init__ nor __post_init__.
var rebuilders = map[string]func(i *Interpreter, r Reduction) value{}

// Reduce takes v apart, if it is a [Reducible], a function or a method.
func (i *Interpreter) Reduce(v starlark.Value) (Reduction, bool) {
	switch x := v.(type) {
	case *starlark.Function:
		if i.constants.names[v] != "" {
			return i.constants.refer(v, Reduction{Name: x.Name()}), true
		}
		return reduceFunction(x), true
	case *starlark.Builtin: // of the host
		return Reduction{Kind: "builtin", Name: x.Name(), Parts: []value{starlark.String("")}}, i.predeclared[x.Name()] == v
	case starlark.Tuple:
		if c := classOfTuple(x); c != nil {
			return reduceNamedTuple(x, c), true
		}
	case Mutable:
		if member, ok := x.(*Instance); ok && member.member != nil {
			return x.Reduce(), true
		}
		return i.constants.refer(v, x.Reduce()), true
	case Reducible:
		return x.Reduce(), true
	}
	return Reduction{}, false
}

// Mutable reports whether v, which r is the reduction of, is rebuilt empty and then filled.
func (r *Reduction) Mutable(v starlark.Value) bool {
	return is[Mutable](v) && r.Kind != constantKind && r.Kind != memberKind
}

// Rebuild returns a new value from a reduction. If the original was a [Mutable], the new value is empty until [Interpreter.Fill].
func (i *Interpreter) Rebuild(r Reduction) (v starlark.Value, err error) {
	defer i.catch(&err, i.mark())
	return rebuilders[r.Kind](i, r), nil
}

// Fill completes a value that Rebuild returned empty. Its parts may refer to it.
func (i *Interpreter) Fill(v Mutable, r Reduction) (err error) {
	defer i.catch(&err, i.mark())
	v.fill(i, r)
	return nil
}
