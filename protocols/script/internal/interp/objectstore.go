package interp

import (
	"strings"

	"go.starlark.net/starlark"
)

func reduceNamedTuple(t starlark.Tuple, c *Class) Reduction {
	return Reduction{Kind: "namedtuple", Name: c.key, Shape: shapeNamedTuple, Fields: c.record.names, Parts: t}
}

const (
	memberKind = "member"
	// localSuffix ends the key of a class that a handler created, which no other step has.
	localSuffix = "#local"
)

// Reduce implements [Reducible].
func (c *Class) Reduce() Reduction { return Reduction{Kind: "class", Name: c.key, Shape: shapeNamed} }

// Reduce implements [Reducible].
func (x *Instance) Reduce() Reduction {
	r := Reduction{Kind: "instance", Name: x.class.key, Shape: shapeRecord}
	switch {
	case x.member != nil:
		r.Kind, r.Shape, r.Fields, r.Parts = memberKind, shapeMember, []string{x.member.name}, []value{x.member.value}
		if x.plain != nil {
			r.Shape = shapeMixedMember
		}
	case x.plain != nil:
		r.Shape, r.Parts, r.Extra = shapeWrapper, []value{x.plain}, x.fields
	case isException(x.class):
		args, _, _ := x.fields.Get(starlark.String("args"))
		r.Shape, r.Extra = shapeCall, x.fields
		r.Parts, _ = args.(starlark.Tuple)
	default:
		r.Fields, r.Parts = make([]string, 0, x.fields.Len()), make([]value, 0, x.fields.Len())
		for key, v := range x.fields.Entries() {
			name, ok := key.(starlark.String)
			if !ok {
				name = starlark.String(Repr(key, quotedMax))
			}
			r.Fields, r.Parts = append(r.Fields, string(name)), append(r.Parts, v)
		}
	}
	return r
}

// Vars returns the dict that vars(x) gives the program, if Reduce lists its entries instead, or else nil.
func (x *Instance) Vars() starlark.Value {
	if x.member != nil || x.plain != nil || isException(x.class) {
		return nil
	}
	return x.fields
}

func (x *Instance) fill(i *Interpreter, r Reduction) {
	switch {
	case x.class.wraps != nil:
		x.plain = (&copier{i: i, done: map[value]value{}}).copy(r.Parts[0], 0) // copy.copy passes the original's
		fallthrough
	case r.Extra != nil:
		i.update(x.fields, r.Extra)
	default:
		for n, name := range r.Fields {
			i.changed(x.fields.SetKey(starlark.String(name), r.Parts[n]))
		}
	}
}

func init() {
	class := func(i *Interpreter, r Reduction) *Class {
		c := i.classByKey(r.Name)
		if c == nil {
			i.fail("a %s cannot be stored, sent or copied, because its class is defined in a handler; define the class at the top level",
				strings.TrimSuffix(r.Name, localSuffix))
		}
		return c
	}
	rebuilders["class"] = func(i *Interpreter, r Reduction) value { return class(i, r) }
	rebuilders["instance"] = func(i *Interpreter, r Reduction) value {
		return &Instance{i: i, class: class(i, r), fields: new(starlark.Dict)}
	}
	rebuilders["namedtuple"] = func(i *Interpreter, r Reduction) value { return newNamedTuple(class(i, r), r.Parts) }
	rebuilders[memberKind] = func(i *Interpreter, r Reduction) value {
		m, _, _ := class(i, r).enum.byName.Get(starlark.String(r.Fields[0]))
		return m
	}
}
