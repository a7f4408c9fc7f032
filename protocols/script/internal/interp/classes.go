package interp

import (
	"slices"
	"strings"

	"go.starlark.net/starlark"

	"quorumlab/protocols/script/internal/python"
)

// A Class is a class of the program, or one of the library that programs inherit from.
type Class struct {
	name, qualified, module string
	key                     string // its name in stored values
	line                    int
	bases                   []*Class
	mro                     []*Class // the order in which members are searched, starting with the class itself
	members                 map[string]value
	order                   []string // the names of the members, as defined
	annotations             []annotation
	node                    bool // only the simulator creates its instances
	open                    bool // its body is running
	frozen                  bool
	properties              bool // one of its own members is a property

	// Subclasses inherit these.
	create   func(i *Interpreter, c *Class, args starlark.Tuple, kwargs []starlark.Tuple) value // replaces a call of the class
	complete func(i *Interpreter, c *Class)                                                     // runs after the body of a subclass
	checked  bool                                                                               // its abstract methods prevent instances
	wraps    value                                                                              // the built-in type that it extends
	record   *record                                                                            // of a dataclass or a named tuple

	abstract []string        // the abstract methods that it does not override, sorted
	slots    map[string]bool // the only fields that an instance may have; nil for any
	enum     *enumeration
	protocol protocolKind
}

// An annotation is a line name: text in a class body.
type annotation struct{ name, text string }

const classUnits = 100

// NodeClass returns a class whose instances are the host's objects. The host
// predeclares it, and the class statement on the given line fills it in. Until
// then it has the given attributes, which another module may need earlier.
func NodeClass(name string, line int, attributes starlark.StringDict) *Class {
	c := &Class{name: name, qualified: name, key: name, module: python.ModuleName, line: line, node: true}
	c.mro = []*Class{c, objectClass}
	for _, name := range attributes.Keys() {
		c.set(name, attributes[name])
	}
	c.frozen = true
	return c
}

// sharedClasses holds the classes that all interpreters share, by name.
var sharedClasses = map[string]*Class{"object": objectClass}

// sharedClass returns a class that all interpreters share. It is for use during initialization.
func sharedClass(module, name string, bases ...*Class) *Class {
	if bases == nil {
		bases = []*Class{objectClass}
	}
	sharedClasses[name] = newFixedClass(module, name, bases...)
	return sharedClasses[name]
}

func newFixedClass(module, name string, bases ...*Class) *Class {
	c := &Class{name: name, qualified: name, key: name, module: module, frozen: true}
	c.extend(bases)
	return c
}

var objectClass = newFixedClass("builtins", "object")

// extend sets the bases of a class, and reports whether they can be ordered.
func (c *Class) extend(bases []*Class) bool {
	orders := make([][]*Class, len(bases))
	for n, base := range bases {
		orders[n] = base.mro
	}
	ancestors, ok := python.Linearize(orders)
	c.bases, c.mro = bases, append([]*Class{c}, ancestors...)
	for _, a := range slices.Backward(ancestors) {
		if a.create != nil {
			c.create = a.create
		}
		if a.complete != nil {
			c.complete = a.complete
		}
		if a.record != nil {
			c.record = a.record
		}
		c.wraps, c.checked = or(a.wraps, c.wraps), c.checked || a.checked
	}
	return ok
}

// Name returns the name of the class.
func (c *Class) Name() string          { return c.name }
func (c *Class) Type() string          { return "type" }
func (c *Class) Truth() starlark.Bool  { return true }
func (c *Class) Hash() (uint32, error) { return uint32(fnv(c.name)), nil }

func (c *Class) String() string {
	if c.enum != nil {
		return "<enum '" + c.name + "'>"
	}
	return "<class '" + c.fullName() + "'>"
}

func (c *Class) fullName() string {
	if c.module == "builtins" {
		return c.qualified
	}
	return c.module + "." + c.qualified
}

func (c *Class) Freeze() {
	if c.frozen {
		return
	}
	c.frozen = true
	for _, part := range c.parts() {
		if part != nil {
			part.Freeze()
		}
	}
}

func (c *Class) parts() (out []value) {
	for _, name := range c.order {
		out = append(out, c.members[name])
	}
	if c.enum != nil {
		out = append(out, c.enum.byName)
	}
	if c.record != nil {
		for _, f := range c.record.fields {
			out = append(out, f)
		}
	}
	return out
}

// Member returns what the class or its first ancestor defines under a name, or nil.
func (c *Class) Member(name string) starlark.Value {
	m, _ := findMember(c.mro, name)
	return m
}

func findMember(mro []*Class, name string) (member value, owner *Class) {
	for _, c := range mro {
		if m := c.members[name]; m != nil {
			return m, c
		}
	}
	return nil, nil
}

func (i *Interpreter) chargeLookup(c *Class, name string) {
	i.charge(len(c.mro) * (1 + len(name)/64) / 4)
}

// overrides reports whether the class has a member that replaces the one in object.
func (c *Class) overrides(name string) bool {
	m, _ := findMember(c.mro[:len(c.mro)-1], name)
	return m != nil
}

func (c *Class) inherits(ancestor *Class) bool { return slices.Contains(c.mro, ancestor) }

func (c *Class) set(name string, v value) {
	if c.members == nil {
		c.members = map[string]value{}
	}
	if c.members[name] == nil {
		c.order = append(c.order, name)
	}
	c.members[name], c.properties = v, c.properties || is[*property](v)
}

func (c *Class) unset(name string) {
	delete(c.members, name)
	c.order = slices.DeleteFunc(c.order, func(other string) bool { return other == name })
}

// define adds a method that is written in Go, as [definitions.define] does. Its first parameter is self.
func (c *Class) define(signature string, run func(i *Interpreter, a arguments) value) {
	name, _, _ := strings.Cut(signature, " ")
	table := definitions{}
	table.define(signature, func(i *Interpreter, a arguments) value {
		if of := classOf(a[0]); (of == nil || !of.inherits(c)) && len(c.mro) > 1 {
			i.typeError("%s.%s() does not apply to a '%s' object", c.name, name, TypeName(a[0]))
		}
		return run(i, a)
	})
	table[name].method = true
	c.set(name, &libraryMethod{definition: table[name]})
}

// interpreterKey is the thread-local key of the interpreter, for values that belong to none.
const interpreterKey = "interpreter"

func interpreterOf(thread *starlark.Thread) *Interpreter {
	return thread.Local(interpreterKey).(*Interpreter)
}

// CallInternal creates an instance.
func (c *Class) CallInternal(thread *starlark.Thread, args starlark.Tuple, kwargs []starlark.Tuple) (value, error) {
	i := interpreterOf(thread)
	switch {
	case c.node:
		i.fail("%[1]s is a kind of node, and only the simulator creates nodes; for their IDs use nodes(%[1]s)", c.name)
	case c.open:
		i.fail("class %s cannot be used before its body has ended", c.name)
	case c.abstract != nil:
		i.refuseAbstract(c)
	case c.create != nil:
		return c.create(i, c, args, kwargs), nil
	case c.protocol != noProtocol:
		i.typeError("Protocols cannot be instantiated")
	}
	x := i.newInstance(c)
	if c.wraps != nil {
		x.plain = i.newPlain(c, args, kwargs)
	}
	i.initialize(x, args, kwargs)
	return x, nil
}

func (i *Interpreter) refuseAbstract(c *Class) {
	noun := "method"
	if len(c.abstract) > 1 {
		noun += "s"
	}
	i.typeError("Can't instantiate abstract class %s with abstract %s %s", c.name, noun, cut(strings.Join(c.abstract, ", "), 4*quotedMax))
}

// initialize calls __init__.
func (i *Interpreter) initialize(x *Instance, args starlark.Tuple, kwargs []starlark.Tuple) {
	if init := i.special(x, "__init__"); init == nil && len(args)+len(kwargs) > 0 {
		i.typeError("%s() takes no arguments", x.class.name)
	} else if init != nil {
		if result := i.callWith(init, args, kwargs); result != starlark.None {
			i.typeError("__init__() should return None, not '%s'", TypeName(result))
		}
	}
}

// attribute returns c.name.
func (c *Class) attribute(i *Interpreter, name string) value {
	if c.enum != nil {
		if m := c.enum.attribute(i, name); m != nil {
			return m
		}
	}
	switch name {
	case "__name__":
		return starlark.String(c.name)
	case "__qualname__":
		return starlark.String(c.qualified)
	case "__module__":
		return starlark.String(c.module)
	case "__annotations__", "__dataclass_fields__", "__subclasses__":
		i.fail("%s is not supported; use dataclasses.fields(), or keep a list of your own", name)
	case "mro":
		if c.Member(name) == nil {
			return i.function(name, func(i *Interpreter, _ arguments) value { return starlark.NewList(i.classTuple(c.mro)) })
		}
	case "__doc__":
		return or(c.members[name], starlark.None)
	case "__bases__":
		return i.classTuple(c.bases)
	case "__mro__":
		return i.classTuple(c.mro)
	case "__dict__":
		d := i.newDict()
		for _, name := range c.order {
			i.put(d, starlark.String(name), c.members[name])
		}
		return locked(d)
	}
	i.chargeLookup(c, name)
	return i.bind(c.Member(name), nil, c)
}

// locked prevents changes to a copy of a table, which would not reach the
// original. Unlike Freeze, it leaves the values alone.
func locked(d *starlark.Dict) *starlark.Dict {
	d.Iterate() // never done
	return d
}

func (i *Interpreter) classTuple(classes []*Class) starlark.Tuple {
	i.charge(len(classes))
	out := make(starlark.Tuple, len(classes))
	for n, c := range classes {
		if out[n] = c; c.isWrapper() {
			out[n] = c.wraps
		}
	}
	return out
}

// memberNames returns the names that a misspelled attribute may have meant.
func (c *Class) memberNames() (names []string) {
	for _, owner := range c.mro[:len(c.mro)-1] {
		names = append(names, owner.order...)
	}
	if c.enum != nil {
		for _, m := range c.enum.members {
			names = append(names, m.member.name)
		}
	}
	return names
}

// setMember runs c.name = v, or del c.name if v is nil.
func (i *Interpreter) setMember(c *Class, name string, v value) {
	i.charge(entryUnits)
	switch {
	case c.enum != nil && c.enum.attribute(i, name) != nil:
		i.fail("AttributeError: cannot reassign member '%s'", name)
	case c.frozen:
		i.fail("%s.%s cannot be changed: class attributes are constants, because nodes share no memory; keep the value in a field of the node",
			c.name, cut(name, quotedMax))
	case !python.MayDefine(name), c.record.isTuple() && slices.Contains(tupleSpecials, name), c.node && (name == "__bool__" || name == "__len__"):
		i.fail("%s is not supported here, and would never be used; give it an ordinary name and call it", cut(name, quotedMax))
	case v != nil:
		c.set(name, v)
	case c.members[name] == nil:
		i.fail("AttributeError: type object '%s' has no attribute %s", c.name, Repr(starlark.String(name), quotedMax))
	default:
		i.charge(len(c.order))
		c.unset(name)
	}
}
