package interp

import (
	"slices"
	"strconv"

	"go.starlark.net/starlark"

	"quorumlab/protocols/script/internal/python"
)

// A record lists the fields of a dataclass or a named tuple.
type record struct {
	fields        []*recordField
	names         []string // of the fields
	tuple, frozen bool
}

// A recordField is also the result of dataclasses.field and an element of dataclasses.fields.
type recordField struct {
	opaque
	name                    string
	fallback, factory, meta value // nil if absent
	init, repr, compare     bool
	hash                    value // nil to follow compare
	keywordOnly             value // nil to follow the class
	initOnly                bool  // an InitVar
}

func (f *recordField) Type() string   { return "Field" }
func (f *recordField) String() string { return "Field(name='" + f.name + "')" }
func (f *recordField) parts() []value { return []value{f.fallback, f.factory, f.meta} }
func (f *recordField) optional() bool { return f.fallback != nil || f.factory != nil }

func (f *recordField) Freeze() {
	for _, part := range f.parts() {
		if part != nil {
			part.Freeze()
		}
	}
}

func (f *recordField) attribute(i *Interpreter, name string) value {
	switch name {
	case "name":
		return starlark.String(f.name)
	case "default":
		return or(f.fallback, missingValue)
	case "default_factory":
		return or(f.factory, missingValue)
	case "init":
		return starlark.Bool(f.init)
	case "repr":
		return starlark.Bool(f.repr)
	case "compare":
		return starlark.Bool(f.compare)
	case "metadata":
		return or(f.meta, i.newDict())
	}
	return nil
}

func (r *record) isTuple() bool { return r != nil && r.tuple }

func fieldNames(fields []*recordField) []string {
	names := make([]string, len(fields))
	for n, f := range fields {
		names[n] = f.name
	}
	return names
}

// where returns the fields that pass a test.
func where(fields []*recordField, keep func(*recordField) bool) []*recordField {
	return slices.DeleteFunc(slices.Clone(fields), func(f *recordField) bool { return !keep(f) })
}

func stringTuple(texts []string) starlark.Tuple {
	out := make(starlark.Tuple, len(texts))
	for n, text := range texts {
		out[n] = starlark.String(text)
	}
	return out
}

// fieldsMax limits the fields of a record.
const fieldsMax = 255

// matchArguments returns the argument of a constructor for each parameter, or nil
// where it has a default. Keyword-only parameters come last.
func (i *Interpreter) matchArguments(function string, params []*recordField, args starlark.Tuple, kwargs []starlark.Tuple) []value {
	i.charge(len(params) + len(params)*len(kwargs)/4)
	var positional, required int
	for _, f := range params {
		if !truth(f.keywordOnly) {
			if positional++; !f.optional() {
				required++
			}
		}
	}
	if len(args) > positional { // Python counts self
		takes := plural(positional+1, "positional argument")
		if required < positional {
			takes = "from " + strconv.Itoa(required+1) + " to " + takes
		}
		i.typeError("%s() %s", function, tooMany(takes, strconv.Itoa(len(args)+1)))
	}
	values := make([]value, len(params))
	copy(values, args)
	for _, pair := range kwargs {
		name := i.text(pair[0])
		n := slices.IndexFunc(params, func(f *recordField) bool { return f.name == name })
		if n < 0 {
			i.typeError("%s() got an unexpected keyword argument %s", function, Repr(pair[0], quotedMax))
		} else if values[n] != nil {
			i.typeError("%s() got multiple values for argument '%s'", function, name)
		}
		values[n] = pair[1]
	}
	var absent []string
	for n, f := range params {
		if values[n] != nil || f.optional() {
			continue
		} else if n < positional {
			absent = append(absent, f.name)
		} else if absent == nil {
			i.typeError("%s() missing 1 required keyword-only argument: '%s'", function, f.name)
		}
	}
	if absent != nil {
		i.typeError("%s() %s", function, missing(absent))
	}
	return values
}

// splitNames returns the names in an iterable, or in a string that separates them by commas or spaces.
func (i *Interpreter) splitNames(names value) []value {
	if is[starlark.String](names) {
		spaced := i.call(i.attribute(names, "replace"), starlark.String(","), starlark.String(" "))
		names = i.call(i.attribute(spaced, "split"))
	}
	return i.elements(names)
}

// identifier returns an argument that must be usable as a name.
func (i *Interpreter) identifier(v value) string {
	name := i.scanned(v)
	if !python.IsIdentifier(name) {
		i.valueError("Type names and field names must be valid identifiers: %s", Repr(v, quotedMax))
	}
	return name
}
