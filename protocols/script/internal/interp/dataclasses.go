package interp

import (
	"slices"
	"strings"

	"go.starlark.net/starlark"
	"go.starlark.net/syntax"
)

// A marker is a value of the library that only stands for itself.
type marker struct {
	opaque
	name string
}

func (m marker) String() string { return m.name }

var missingValue value = marker{name: "MISSING"}

// options holds the keyword arguments of dataclass or field.
type options map[string]value

func (i *Interpreter) options(function string, pairs value, known string) options {
	i.charge(tableUnits)
	o := options{}
	for _, pair := range keywords(pairs) {
		name := i.text(pair[0])
		if !slices.Contains(strings.Fields(known), name) {
			i.typeError("%s() got an unexpected keyword argument %s", function, Repr(pair[0], quotedMax))
		}
		if m, ok := pair[1].(marker); !ok || m != missingValue {
			o[name] = pair[1]
		}
	}
	return o
}

// enabled reads an option that is on by default.
func (o options) enabled(name string) bool { return o[name] == nil || truth(o[name]) }

func init() {
	m := library("dataclasses")
	m.constant("MISSING", missingValue)
	m.constant("KW_ONLY", marker{name: "KW_ONLY"})
	m.constant("InitVar", marker{name: "InitVar"})
	m.define("dataclass cls? **options", func(i *Interpreter, a arguments) value {
		o := i.options("dataclass", a[1], "init repr eq order unsafe_hash frozen match_args kw_only slots weakref_slot")
		if a[0] != nil {
			return i.dataclass(a[0], o)
		}
		return i.function("dataclass cls", func(i *Interpreter, a arguments) value { return i.dataclass(a[0], o) })
	})
	m.define("field **options", func(i *Interpreter, a arguments) value {
		o := i.options("field", a[0], "default default_factory init repr hash compare metadata kw_only")
		if o["default"] != nil && o["default_factory"] != nil {
			i.valueError("cannot specify both default and default_factory")
		}
		f := &recordField{fallback: o["default"], factory: o["default_factory"], meta: o["metadata"],
			init: o.enabled("init"), repr: o.enabled("repr"), compare: o.enabled("compare")}
		if given(o["hash"]) {
			f.hash = o["hash"].Truth()
		}
		if o["kw_only"] != nil {
			f.keywordOnly = o["kw_only"].Truth()
		}
		return f
	})
	m.define("is_dataclass obj", func(i *Interpreter, a arguments) value { return starlark.Bool(dataclassOf(a[0]) != nil) })
	m.define("fields class_or_instance", func(i *Interpreter, a arguments) value {
		c := dataclassOf(a[0])
		if c == nil {
			i.typeError("must be called with a dataclass type or instance")
		}
		var fields starlark.Tuple
		for _, f := range i.storedFields(c) {
			fields = append(fields, f)
		}
		return fields
	})
	m.define("replace obj **changes", func(i *Interpreter, a arguments) value {
		c, changes := i.dataclassInstance(a[0], "replace"), i.update(i.newDict(), a[1])
		for _, f := range c.record.fields {
			name := starlark.String(f.name)
			switch changed := i.get(changes, name) != nil; {
			case changed && !f.init:
				i.valueError("field %s is declared with init=False, it cannot be specified with replace()", f.name)
			case !changed && f.init && !f.initOnly:
				i.put(changes, name, i.attribute(a[0], f.name))
			}
		}
		return i.callWith(c, nil, i.items(changes))
	})
	for _, name := range []string{"asdict", "astuple"} {
		m.define(name+" obj", func(i *Interpreter, a arguments) value {
			i.dataclassInstance(a[0], name)
			return i.withoutDataclasses(a[0], name == "asdict", 0)
		})
	}
}

// dataclassOf returns the dataclass that v is or belongs to, or nil.
func dataclassOf(v value) *Class {
	c, ok := v.(*Class)
	if !ok {
		c = classOf(v)
	}
	if c == nil || c.record == nil || c.record.tuple {
		return nil
	}
	return c
}

func (i *Interpreter) dataclassInstance(v value, function string) *Class {
	if dataclassOf(v) == nil || is[*Class](v) {
		i.typeError("%s() should be called on dataclass instances", function)
	}
	return classOf(v)
}

func (i *Interpreter) storedFields(c *Class) []*recordField {
	i.charge(len(c.record.fields))
	return where(c.record.fields, func(f *recordField) bool { return !f.initOnly })
}

// withoutDataclasses returns a deep copy of v, in which each dataclass is a dict or a tuple.
func (i *Interpreter) withoutDataclasses(v value, named bool, depth int) value {
	i.charge(2)
	i.checkDepth(depth)
	each := func(values []value) []value {
		for n, v := range values {
			values[n] = i.withoutDataclasses(v, named, depth+1)
		}
		return values
	}
	if c := dataclassOf(v); c != nil && !is[*Class](v) {
		fields := i.storedFields(c)
		values := each(i.fieldValues(v, fields))
		if !named {
			return starlark.Tuple(values)
		}
		d := i.newDict()
		for n, f := range fields {
			i.put(d, starlark.String(f.name), values[n])
		}
		return d
	}
	switch x := v.(type) {
	case starlark.Tuple, *starlark.List:
		if c := classOf(x); c != nil {
			return newNamedTuple(c, each(i.elements(x)))
		}
		return like(x, each(i.elements(x)))
	case *starlark.Dict, *mapping:
		out, d := i.emptyLike(x)
		source, _ := asDict(x)
		for _, item := range i.items(source) {
			pair := each(i.elements(item))
			i.put(d, pair[0], pair[1])
		}
		return out
	case *Instance:
		if x.class.wraps != nil && !x.class.wrapsImmutable() {
			i.fail("asdict() and astuple() cannot convert a %s; build the result yourself", x.class.name)
		}
	}
	if _, ok := v.(starlark.String); ok || isNumber(v) {
		return v
	}
	return i.call(i.member("copy", "deepcopy"), v)
}

func (i *Interpreter) fieldValues(x value, fields []*recordField) starlark.Tuple {
	i.charge(1 + len(fields))
	values := make(starlark.Tuple, len(fields))
	for n, f := range fields {
		values[n] = i.attribute(x, f.name)
	}
	return values
}

func (i *Interpreter) dataclass(class value, o options) *Class {
	c := i.changeableClass(class, "dataclass")
	if c.record.isTuple() || c.enum != nil {
		i.fail("%s cannot also be a dataclass; remove @dataclass", c.name)
	}
	i.charge(10 * tableUnits)
	r := &record{frozen: truth(o["frozen"]), fields: i.collectFields(c, truth(o["kw_only"]))}
	if c.record != nil && c.record.frozen != r.frozen {
		if r.frozen {
			i.typeError("cannot inherit frozen dataclass from a non-frozen one")
		}
		i.typeError("cannot inherit non-frozen dataclass from a frozen one")
	}
	c.record, r.names = r, fieldNames(r.fields)
	stored := i.storedFields(c)
	positional := where(r.fields, func(f *recordField) bool { return f.init && !truth(f.keywordOnly) })
	if o.enabled("init") && c.members["__init__"] == nil {
		i.defineInit(c, positional)
	}
	if o.enabled("repr") && c.members["__repr__"] == nil {
		shown := where(stored, func(f *recordField) bool { return f.repr })
		c.define("__repr__ self", func(i *Interpreter, a arguments) value {
			return i.fieldsRepr(a[0], classOf(a[0]).qualified, fieldNames(shown), i.fieldValues(a[0], shown))
		})
	}
	i.defineComparisons(c, stored, o)
	if r.frozen {
		i.forbidChanges(c)
	}
	if o.enabled("match_args") && c.members["__match_args__"] == nil {
		c.set("__match_args__", stringTuple(fieldNames(positional)))
	}
	if truth(o["slots"]) {
		c.set("__slots__", stringTuple(fieldNames(stored)))
		i.setSlots(c, stringTuple(fieldNames(stored)))
	}
	return c
}

// annotationHead returns ClassVar for an annotation such as typing.ClassVar[int].
func annotationHead(text string) string {
	text, _, _ = strings.Cut(text, "[")
	return text[strings.LastIndexByte(text, '.')+1:]
}

// collectFields returns the inherited fields of a dataclass, followed by its own.
func (i *Interpreter) collectFields(c *Class, keywordOnly bool) (fields []*recordField) {
	add := func(f *recordField) {
		i.charge(entryUnits + len(fields))
		if n := slices.IndexFunc(fields, func(g *recordField) bool { return g.name == f.name }); n >= 0 {
			fields[n] = f
		} else if fields = append(fields, f); len(fields) > fieldsMax {
			i.fail("%s has too many fields (limit %d)", c.name, fieldsMax)
		}
	}
	for _, ancestor := range slices.Backward(c.mro[1:]) {
		if ancestor.record != nil {
			for _, f := range ancestor.record.fields {
				add(f)
			}
		}
	}
	for _, a := range c.annotations {
		head := annotationHead(a.text)
		if keywordOnly = keywordOnly || head == "KW_ONLY"; head == "ClassVar" || head == "KW_ONLY" {
			continue
		}
		f := recordField{fallback: c.Member(a.name), init: true, repr: true, compare: true}
		if declared, ok := f.fallback.(*recordField); ok {
			i.charge(len(c.order))
			if f = *declared; f.fallback != nil {
				c.set(a.name, f.fallback)
			} else {
				c.unset(a.name)
			}
		}
		f.name, f.initOnly, f.keywordOnly = a.name, head == "InitVar", or(f.keywordOnly, starlark.Bool(keywordOnly))
		if isUnhashable(f.fallback) && !f.initOnly {
			i.valueError("mutable default %s for field %s is not allowed: use default_factory", i.call(i.predeclared["type"], f.fallback), f.name)
		}
		add(&f)
	}
	for _, name := range c.order {
		if is[*recordField](c.members[name]) {
			i.typeError("'%s' is a field but has no type annotation", name)
		}
	}
	return fields
}

func isUnhashable(v value) bool {
	switch v := v.(type) {
	case nil, starlark.Tuple:
		return false
	case *Instance:
		return v.class.Member("__hash__") == starlark.None
	}
	_, err := v.Hash()
	return err != nil
}

func (i *Interpreter) defineInit(c *Class, positional []*recordField) {
	for n, f := range positional {
		if n > 0 && positional[n-1].optional() && !f.optional() {
			i.typeError("non-default argument '%s' follows default argument", f.name)
		}
	}
	r, name := c.record, c.qualified+".__init__"
	params := append(slices.Clip(positional), where(r.fields, func(f *recordField) bool { return f.init && truth(f.keywordOnly) })...)
	indexes := make([]int, len(r.fields)) // among params
	for n, f := range r.fields {
		indexes[n] = slices.Index(params, f)
	}
	hasPostInit := c.overrides("__post_init__")
	c.define("__init__ self *args **kwargs", func(i *Interpreter, a arguments) value {
		self, values := a[0], i.matchArguments(name, params, a[1].(starlark.Tuple), keywords(a[2]))
		var initOnly []value
		for n, f := range r.fields {
			v := f.fallback
			if k := indexes[n]; k >= 0 && values[k] != nil {
				v = values[k]
			} else if f.factory != nil {
				v = i.callWith(f.factory, nil, nil)
			}
			switch i.charge(1); {
			case v == nil:
			case f.initOnly:
				initOnly = append(initOnly, v)
			case r.frozen:
				i.changeField(self, classOf(self), f.name, v)
			default:
				i.setAttribute(self, f.name, v)
			}
		}
		if hasPostInit {
			i.callSpecial(self, "__post_init__", initOnly...)
		}
		return starlark.None
	})
}

func (i *Interpreter) defineComparisons(c *Class, fields []*recordField, o options) {
	compared := where(fields, func(f *recordField) bool { return f.compare })
	define := func(op syntax.Token) {
		c.define(comparisonNames[op][0]+" self other", func(i *Interpreter, a arguments) value {
			if classOf(a[0]) != classOf(a[1]) {
				return notImplemented
			}
			return i.compare(op, i.fieldValues(a[0], compared), i.fieldValues(a[1], compared))
		})
	}
	if o.enabled("eq") && c.members["__eq__"] == nil {
		define(syntax.EQL)
	}
	for _, op := range []syntax.Token{syntax.LT, syntax.LE, syntax.GT, syntax.GE} {
		switch name := comparisonNames[op][0]; {
		case !truth(o["order"]):
		case !o.enabled("eq"):
			i.valueError("eq must be true if order is true")
		case c.members[name] != nil:
			i.typeError("Cannot overwrite attribute %s in class %s. Consider using functools.total_ordering", name, c.name)
		default:
			define(op)
		}
	}
	hashed := where(fields, func(f *recordField) bool { return truth(or(f.hash, starlark.Bool(f.compare))) })
	switch {
	case given(c.members["__hash__"]):
	case truth(o["unsafe_hash"]), o.enabled("eq") && c.record.frozen:
		c.define("__hash__ self", func(i *Interpreter, a arguments) value { return i.hashOf(i.fieldValues(a[0], hashed)) })
	case o.enabled("eq"):
		c.set("__hash__", starlark.None)
	}
}

func (i *Interpreter) forbidChanges(c *Class) {
	for _, change := range [][2]string{{"__setattr__ self name value", "assign to"}, {"__delattr__ self name", "delete"}} {
		if name, _, _ := strings.Cut(change[0], " "); c.members[name] != nil {
			i.typeError("Cannot overwrite attribute %s in class %s", name, c.name)
		}
		c.define(change[0], func(i *Interpreter, a arguments) value {
			name := i.scanned(a[1])
			if i.charge(len(c.record.fields)); classOf(a[0]) == c || slices.Contains(c.record.names, name) {
				i.fail("FrozenInstanceError: cannot %s field %s; make a changed copy with dataclasses.replace()", change[1], Repr(a[1], quotedMax))
			}
			i.changeField(a[0], classOf(a[0]), name, a[2])
			return starlark.None
		})
	}
}
