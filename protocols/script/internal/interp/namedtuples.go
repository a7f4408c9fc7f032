package interp

import (
	"slices"
	"strings"

	"go.starlark.net/starlark"
)

// A named tuple is a starlark.Tuple, because Starlark's dicts and sets would not
// take any other type for equal to one. Its class is in the slice's spare
// capacity, right after the last element. So nothing may append to a tuple in place.
type tupleTag struct {
	opaque
	class *Class
}

func newNamedTuple(c *Class, elements []value) starlark.Tuple {
	t := make(starlark.Tuple, len(elements)+1)
	t[copy(t, elements)] = tupleTag{class: c}
	return t[:len(elements)]
}

func classOfTuple(t starlark.Tuple) *Class {
	if n := len(t); cap(t) > n {
		if tag, ok := t[:n+1][n].(tupleTag); ok && len(tag.class.record.fields) == n {
			return tag.class
		}
	}
	return nil
}

// tupleSpecials are the special methods that a named tuple cannot override,
// because Starlark and the other operations treat it as any tuple.
var tupleSpecials = strings.Fields(`__init__ __eq__ __ne__ __hash__ __bool__ __len__ __iter__ __reversed__ __contains__
	__getitem__ __setitem__ __delitem__ __call__`)

var namedTupleClass = sharedClass("typing", "NamedTuple")

func init() {
	namedTupleClass.create = func(i *Interpreter, c *Class, args starlark.Tuple, kwargs []starlark.Tuple) value {
		if c == namedTupleClass {
			return i.callWith(i.function("NamedTuple typename fields", namedTupleOfPairs), args, kwargs)
		}
		values := i.matchArguments(c.name+".__new__", c.record.fields, args, kwargs)
		for n, f := range c.record.fields {
			values[n] = or(values[n], f.fallback)
		}
		i.charge(len(values))
		return newNamedTuple(c, values)
	}
	namedTupleClass.complete = func(i *Interpreter, c *Class) {
		for _, name := range tupleSpecials {
			if c.overrides(name) {
				i.fail("the named tuple %s cannot have %s; make it a @dataclass(frozen=True)", c.name, name)
			}
		}
		if c.record == nil {
			i.defineNamedTuple(c)
		}
	}
	library("typing").constant("NamedTuple", namedTupleClass)
	library("collections").define("namedtuple typename field_names defaults?", func(i *Interpreter, a arguments) value {
		var defaults []value
		if given(a[2]) {
			defaults = i.elements(a[2])
		}
		return i.newNamedTupleClass(a[0], i.splitNames(a[1]), defaults)
	})

	namedTupleClass.define("_asdict self", func(i *Interpreter, a arguments) value {
		d := i.newDict()
		for n, f := range classOf(a[0]).record.fields {
			i.put(d, starlark.String(f.name), a[0].(starlark.Tuple)[n])
		}
		return d
	})
	namedTupleClass.define("_replace self **changes", func(i *Interpreter, a arguments) value {
		c, values := classOf(a[0]), i.elements(a[0])
		for _, pair := range keywords(a[1]) {
			i.charge(len(values))
			n := slices.Index(c.record.names, i.text(pair[0]))
			if n < 0 {
				i.valueError("Got unexpected field names: [%s]", Repr(pair[0], quotedMax))
			}
			values[n] = pair[1]
		}
		return newNamedTuple(c, values)
	})
}

func namedTupleOfPairs(i *Interpreter, a arguments) value {
	var names []value
	for _, pair := range i.elements(a[1]) {
		names = append(names, i.unpack(pair, "(..)").(starlark.Tuple)[0])
	}
	return i.newNamedTupleClass(a[0], names, nil)
}

func (i *Interpreter) newNamedTupleClass(name value, fields, defaults []value) *Class {
	c := i.newClass(i.identifier(name), i.Line(), []value{namedTupleClass})
	if len(defaults) > len(fields) {
		i.typeError("Got more default values than field names")
	}
	for n, field := range fields {
		i.charge(entryUnits)
		c.annotations = append(c.annotations, annotation{name: i.identifier(field)})
		if k := n - len(fields) + len(defaults); k >= 0 {
			c.set(c.annotations[n].name, defaults[k])
		}
	}
	return i.endClass(c)
}

// defineNamedTuple turns the annotations of a class into fields.
func (i *Interpreter) defineNamedTuple(c *Class) {
	if len(c.annotations) > fieldsMax {
		i.fail("%s has too many fields (limit %d)", c.name, fieldsMax)
	}
	r, defaults := &record{tuple: true}, i.newDict()
	for n, a := range c.annotations {
		i.charge(2*tableUnits + n)
		f := &recordField{name: a.name, fallback: c.members[a.name]}
		switch {
		case strings.HasPrefix(f.name, "_"):
			i.valueError("Field names cannot start with an underscore: '%s'", f.name)
		case slices.Contains(r.names, f.name):
			i.valueError("Encountered duplicate field name: '%s'", f.name)
		case f.optional():
			i.put(defaults, starlark.String(f.name), f.fallback)
		case defaults.Len() > 0:
			i.typeError("Non-default namedtuple field %s cannot follow default field %s", f.name, r.fields[n-1].name)
		}
		r.fields, r.names = append(r.fields, f), append(r.names, f.name)
		c.defineProperty(f.name, "can't set attribute; make a changed copy with _replace("+f.name+"=...)",
			func(self value) value { return self.(starlark.Tuple)[n] })
	}
	c.record = r
	c.set("_fields", stringTuple(r.names))
	c.set("__match_args__", c.members["_fields"])
	c.set("_field_defaults", defaults)
	c.set("_make", &classMethod{wrapped{fn: i.function("_make cls iterable", func(i *Interpreter, a arguments) value {
		values := i.elements(a[1])
		if len(values) != len(r.fields) {
			i.typeError("Expected %d arguments, got %d", len(r.fields), len(values))
		}
		return i.callWith(a[0], values, nil)
	})}})
}
