package interp

import (
	"slices"

	"go.starlark.net/starlark"

	"quorumlab/protocols/script/internal/python"
)

// An Object is a value of the host that is an instance of a class. An attribute
// is sought among the class's properties, the fields, the class's other members,
// and last with Attr.
type Object interface {
	starlark.HasSetField
	Class() *Class
	// Field returns nil if there is no such field.
	Field(name string) (starlark.Value, error)
	FieldNames() []string
	// DeleteField removes a field that exists.
	DeleteField(name string) error
	ReadOnly() bool
}

// An Instance is an instance of a [Class].
type Instance struct {
	i      *Interpreter
	class  *Class
	fields *starlark.Dict
	plain  value   // the built-in value that it extends, if its class wraps a type
	member *member // if its class is an enum

	frozen bool
	hashed bool
	hash   int64 // valid if hashed
}

// instanceType is the Starlark type of all instances. Starlark takes values whose
// types have the same name for the same Go type, so it cannot be the class's name.
const instanceType = "instance"

func (i *Interpreter) newInstance(c *Class) *Instance {
	return &Instance{i: i, class: c, fields: i.newDict()}
}

// classOf returns the class of an instance, a named tuple or an object of the host, or else nil.
func classOf(v value) *Class {
	switch v := v.(type) {
	case starlark.String, starlark.Int, starlark.Bool, starlark.NoneType, *starlark.List, *starlark.Dict, *starlark.Set:
	case *Instance:
		return v.class
	case starlark.Tuple:
		return classOfTuple(v)
	case Object:
		return v.Class()
	}
	return nil
}

// Plain returns the built-in value that v extends, such as the string of a member of a (str, Enum), or else v.
func Plain(v starlark.Value) starlark.Value {
	if x, ok := v.(*Instance); ok && x.plain != nil {
		return x.plain
	}
	return v
}

// Class returns the class of the instance.
func (x *Instance) Class() *Class { return x.class }

func (x *Instance) Name() string   { return x.class.name }
func (x *Instance) Type() string   { return instanceType }
func (x *Instance) String() string { return Repr(x, quotedMax) }

func (x *Instance) Freeze() {
	if x.frozen {
		return
	}
	if x.frozen = true; x.i.loading {
		x.i.newInstances = append(x.i.newInstances, x)
	}
	for _, part := range x.parts() {
		part.Freeze()
	}
}

func (x *Instance) parts() []value {
	parts := []value{x.fields}
	if x.plain != nil {
		parts = append(parts, x.plain)
	}
	if x.member != nil {
		parts = append(parts, x.member.value)
	}
	return parts
}

func (x *Instance) Truth() (result starlark.Bool) {
	i := x.i
	if result = true; i.thread.CallStackDepth() == 0 { // the host asks, and cannot take an error
		defer i.catch(new(error), i.mark())
	}
	if v := i.callSpecial(x, "__bool__"); is[starlark.Bool](v) {
		return v.Truth()
	} else if v != nil {
		i.typeError("__bool__ should return bool, returned %s", TypeName(v))
	}
	return i.objectLength(x) != 0
}

// Hash returns the hash that was last computed, because Starlark also asks while it
// rebuilds a table, when the program must not run. Starlark compares instances by
// identity; see [Interpreter.storedKey].
func (x *Instance) Hash() (h uint32, err error) {
	if !x.hashed {
		defer x.i.catch(&err, x.i.mark())
		x.i.rehash(x)
	}
	if x.hashesAsPlain() {
		return x.plain.Hash()
	}
	return uint32(x.hash ^ x.hash>>32), nil
}

func (x *Instance) CallInternal(_ *starlark.Thread, args starlark.Tuple, kwargs []starlark.Tuple) (value, error) {
	m := x.i.special(x, "__call__")
	if m == nil {
		x.i.typeError("'%s' object is not callable", x.class.name)
	}
	return x.i.callWith(m, args, kwargs), nil
}

func isCallable(v value) bool {
	if x, ok := v.(*Instance); ok {
		return x.class.overrides("__call__")
	}
	return is[starlark.Callable](v)
}

// Method returns a member of x's class, bound to x. Call it only while the program is running.
func (i *Interpreter) Method(x Object, name string) starlark.Value {
	return or(i.bind(x.Class().Member(name), x, x.Class()), starlark.None)
}

// optionalAttribute is like lookUp, but also returns nil if a property or __getattr__ raises AttributeError.
func (i *Interpreter) optionalAttribute(x value, name string) (v value) {
	if classOf(x) == nil {
		if v = i.lookUp(x, name); v != nil {
			return v
		} else if _, has := pythonHas(x, name); has {
			i.abort("a '%s' object cannot be tested for %s; use isinstance()", TypeName(x), cut(name, quotedMax))
		}
		return nil
	}
	i.rescue("AttributeError", func() { v = i.lookUp(x, name) })
	if _, has := pythonHas(Plain(x), name); v == nil && has && !python.IsSpecial(name) {
		return i.optionalAttribute(Plain(x), name)
	}
	return v
}

// property returns the property of that name, unless it is a cached one, or nil.
func (c *Class) property(name string) *property {
	if slices.ContainsFunc(c.mro, func(c *Class) bool { return c.properties }) {
		if p, ok := c.Member(name).(*property); ok && !p.cached {
			return p
		}
	}
	return nil
}

// field returns a field of an instance or of an object of the host, or nil.
func (i *Interpreter) field(x value, name string) value {
	switch x := x.(type) {
	case *Instance:
		if x.fields.Len() >= crowded || len(name) >= crowded {
			return i.get(x.fields, starlark.String(name))
		}
		if v, found, _ := x.fields.Get(starlark.String(name)); found {
			return v
		}
	case Object:
		v, err := x.Field(name)
		i.check(err)
		return v
	}
	return nil
}

// objectAttribute returns x.name for an x of class c, or nil.
func (i *Interpreter) objectAttribute(x value, c *Class, name string) value {
	i.chargeLookup(c, name)
	if p := c.property(name); p != nil {
		return i.bind(p, x, c)
	}
	if v := i.field(x, name); v != nil {
		return v
	}
	if m := c.Member(name); m != nil {
		return i.bind(m, x, c)
	}
	switch {
	case name == "__class__":
		return c
	case name == "__doc__", name == "__module__":
		return c.attribute(i, name)
	case name == "__dict__":
		return i.fieldsOf(x)
	case c.enum != nil:
		if m := c.enum.attribute(i, name); m != nil {
			return m
		}
	}
	var v value
	switch x := x.(type) {
	case starlark.Tuple:
		if d := tupleMethods[name]; d != nil {
			v = &builtin{definition: d, i: i, receiver: x}
		}
	case *Instance:
		if x.plain != nil {
			v = i.lookUp(x.plain, name)
		}
	case Object:
		var err error
		v, err = x.Attr(name)
		i.check(err)
	}
	if v == nil {
		return i.callSpecial(x, "__getattr__", starlark.String(name))
	}
	return v
}

// fieldsOf returns x.__dict__, or nil if x has none.
func (i *Interpreter) fieldsOf(x value) value {
	switch x := x.(type) {
	case *Instance:
		if isException(x.class) {
			i.abort("the __dict__ of an exception is not supported; read its attributes by name")
		}
		if x.class.slots == nil && x.class != objectClass {
			return x.fields
		}
	case Object:
		d := i.newDict()
		for _, name := range x.FieldNames() {
			i.put(d, starlark.String(name), i.field(x, name))
		}
		return locked(d)
	}
	return nil
}

// attributeNames returns the names that a misspelled attribute of x may have meant.
func (i *Interpreter) attributeNames(x value, c *Class) []string {
	names := c.memberNames()
	switch x := x.(type) {
	case *Instance:
		for _, key := range i.elements(x.fields) {
			if name, ok := key.(starlark.String); ok {
				names = append(names, string(name))
			}
		}
	case Object:
		names = append(names, x.AttrNames()...)
	}
	i.charge(16 * len(names))
	return names
}

// changeAttribute runs x.name = v for an x of class c, or del x.name if v is nil.
func (i *Interpreter) changeAttribute(x value, c *Class, name string, v value) {
	i.chargeLookup(c, name)
	switch {
	case v != nil && c.overrides("__setattr__"):
		i.callSpecial(x, "__setattr__", starlark.String(name), v)
	case v == nil && c.overrides("__delattr__"):
		i.callSpecial(x, "__delattr__", starlark.String(name))
	default:
		i.changeField(x, c, name, v)
	}
}

// changeField is changeAttribute without __setattr__ and __delattr__.
func (i *Interpreter) changeField(x value, c *Class, name string, v value) {
	if p := c.property(name); p != nil {
		i.changeProperty(p, x, c, v)
		return
	}
	if name == "__dict__" {
		i.fail("__dict__ cannot be assigned or deleted; set each field with setattr()")
	} else if name == "__class__" {
		i.fail("__class__ cannot be assigned or deleted; keep the role in a field")
	}
	if is[starlark.Tuple](x) || c == objectClass || c.slots != nil && !c.slots[name] || v == nil && i.field(x, name) == nil {
		i.fail("AttributeError: '%s' object has no attribute %s", c.name, Repr(starlark.String(name), quotedMax))
	}
	switch x := x.(type) {
	case *Instance:
		if v == nil {
			i.remove(x.fields, starlark.String(name))
		} else {
			i.put(x.fields, starlark.String(name), v)
		}
	case Object:
		if v == nil {
			i.check(x.DeleteField(name))
		} else {
			i.check(x.SetField(name, v))
		}
	}
}

// setObjectAttribute is changeAttribute for any x. It reports false if x is neither a class nor has one.
func (i *Interpreter) setObjectAttribute(x value, name string, v value) bool {
	if c := classOf(x); c != nil {
		i.changeAttribute(x, c, name, v)
		return true
	}
	c, ok := x.(*Class)
	if ok {
		i.setMember(c, name, v)
	}
	return ok
}

// missingAttribute fails because x.name does not exist, if x is a class or has one.
func (i *Interpreter) missingAttribute(x value, name string) {
	quoted := Repr(starlark.String(name), quotedMax)
	if c := classOf(x); c != nil {
		i.fail("AttributeError: '%s' object has no attribute %s%s", c.name, quoted, python.Suggestion(name, i.attributeNames(x, c)))
	}
	if c, ok := x.(*Class); ok {
		i.fail("AttributeError: type object '%s' has no attribute %s%s", c.name, quoted, python.Suggestion(name, i.attributeNames(nil, c)))
	}
}

// The built-in functions on instances, and the methods of object.
func init() {
	for _, name := range []string{"delattr", python.HelperDelattr} {
		functions.define(name+" object name", func(i *Interpreter, a arguments) value {
			if !i.setObjectAttribute(a[0], i.scanned(a[1]), nil) {
				i.fail("AttributeError: '%s' object has no attribute %s", TypeName(a[0]), Repr(a[1], quotedMax))
			}
			return starlark.None
		})
	}
	functions.define("vars object?", func(i *Interpreter, a arguments) value {
		if a[0] == nil {
			i.fail("vars() without an argument is not supported; name the variables that you need")
		}
		fields := i.lookUp(a[0], "__dict__")
		if basic, _ := pythonHas(a[0], "__dict__"); fields == nil && !basic && classOf(a[0]) == nil {
			i.fail("vars() of a '%s' object is not supported; read its attributes by name", TypeName(a[0]))
		} else if fields == nil {
			i.typeError("vars() argument must have __dict__ attribute")
		}
		return fields
	})
	objectClass.define("__init__ self *args **kwargs", func(i *Interpreter, a arguments) value {
		if truth(a[1]) || truth(a[2]) {
			i.typeError("object.__init__() takes exactly one argument (the instance to initialize)")
		}
		return starlark.None
	})
	objectClass.define("__init_subclass__ cls", func(*Interpreter, arguments) value { return starlark.None })
	for _, signature := range []string{"__setattr__ self name value", "__delattr__ self name"} {
		objectClass.define(signature, func(i *Interpreter, a arguments) value {
			c := classOf(a[0])
			if c == nil {
				i.typeError("cannot change the attributes of a '%s' object", TypeName(a[0]))
			}
			i.changeField(a[0], c, i.scanned(a[1]), a[2])
			return starlark.None
		})
	}
	objectClass.define("__eq__ self other", func(i *Interpreter, a arguments) value {
		if i.identical(a[0], a[1]) {
			return starlark.True
		}
		return notImplemented
	})
	objectClass.define("__hash__ self", func(i *Interpreter, a arguments) value { return starlark.MakeInt64(fnv(TypeName(a[0]))) })
	objectClass.define("__repr__ self", func(i *Interpreter, a arguments) value { return starlark.String(Repr(a[0], 4*quotedMax)) })
	objectClass.define("__str__ self", func(i *Interpreter, a arguments) value { return starlark.String(i.repr(a[0])) })
}
