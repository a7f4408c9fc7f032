package interp

import (
	"slices"
	"strconv"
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

// overrides reports whether the class has a member other than that of object.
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

// newClass starts a class of the program, or fills in the host's class of that name and line.
func (i *Interpreter) newClass(qualified string, line int, bases []value) *Class {
	i.charge(classUnits + len(qualified))
	c, ok := i.predeclared[qualified].(*Class)
	if !ok || !c.node || c.line != line {
		c = &Class{}
	}
	name := qualified[strings.LastIndexByte(qualified, '.')+1:]
	*c = Class{name: name, qualified: qualified, module: python.ModuleName, line: line, node: c.node, open: true}
	var classes []*Class
	for _, base := range bases {
		b := i.baseClass(base)
		if i.charge(python.BasesMax * len(b.mro)); slices.Contains(classes, b) {
			i.typeError("duplicate base class %s", b.name)
		}
		if b.inherits(genericClass) { // Generic[T] may come first
			classes = slices.DeleteFunc(classes, func(earlier *Class) bool { return earlier == genericClass })
		}
		classes = append(classes, b)
	}
	if classes == nil {
		classes = []*Class{objectClass}
	}
	if len(classes) <= python.BasesMax && !c.extend(classes) {
		i.typeError("Cannot create a consistent method resolution order (MRO) for the bases of %s; list each class before its own bases", name)
	}
	if len(classes) > python.BasesMax || len(c.mro) > python.BasesMax {
		i.fail("class %s inherits from too many classes (limit %d)", name, python.BasesMax)
	}
	if c.basesConflict() {
		i.fail("the bases of %s cannot be combined; keep one of them, and put the other in a field", name)
	}
	if c.key = name + localSuffix; i.loading {
		if c.key = name; i.classByKey(name) != nil {
			c.key = name + "#" + strconv.Itoa(len(i.classes))
		}
		i.classes[c.key], i.newClasses = c, append(i.newClasses, c)
	}
	return c
}

// basesConflict reports whether the ancestors disagree on what an instance is.
func (c *Class) basesConflict() bool {
	kinds := 0
	if c.wraps != nil && !c.inherits(enumClass) {
		kinds++
	}
	for _, a := range c.mro[1:] {
		if a.create != nil && !slices.ContainsFunc(a.bases, func(b *Class) bool { return b.create != nil }) {
			kinds++
		}
		if a.wraps != nil && a.wraps != c.wraps || a.record != nil && c.inherits(namedTupleClass) && (a.record != c.record || !a.record.tuple) {
			return true
		}
	}
	return kinds > 1 || c.node && (kinds > 0 || c.inherits(namespaceClass))
}

func (i *Interpreter) classByKey(key string) *Class {
	if c := i.classes[key]; c != nil {
		return c
	}
	return sharedClasses[key]
}

func (i *Interpreter) baseClass(base value) *Class {
	if h, ok := base.(*hint); ok && h.origin != nil { // list[int]
		base = h.origin
	}
	c, ok := base.(*Class)
	switch {
	case !ok:
		return i.wrapper(base)
	case c.open:
		i.fail("class %s cannot be used before its body has ended", c.name)
	case c.enum != nil && len(c.enum.members) > 0:
		i.typeError("<enum '%s'> has members, so it cannot be extended", c.name)
	}
	return c
}

// endClass completes a class after its body has run.
func (i *Interpreter) endClass(c *Class) *Class {
	if c.members["__eq__"] != nil && c.members["__hash__"] == nil {
		c.set("__hash__", starlark.None)
	}
	if slots := c.members["__slots__"]; is[starlark.String](slots) {
		i.setSlots(c, []value{slots})
	} else if slots != nil {
		i.setSlots(c, i.elements(slots))
	}
	for _, name := range c.order {
		if p, ok := c.members[name].(*property); ok && p.name == "" {
			named := *p
			named.name, c.members[name] = name, &named
		}
	}
	if slices.Contains(c.bases, protocolClass) {
		c.protocol = staticProtocol
	}
	if c.checked {
		i.findAbstract(c)
	}
	if c.complete != nil {
		c.complete(i, c)
	}
	if c.open = false; c.node {
		i.checkNode(c)
	}
	if hook, _ := findMember(c.mro[1:], "__init_subclass__"); hook != nil {
		if m, ok := hook.(*classMethod); ok {
			hook = m.fn
		}
		i.callWith(i.bind(hook, c, c), nil, nil)
	}
	return c
}

func (i *Interpreter) checkNode(c *Class) {
	if c.abstract != nil {
		i.refuseAbstract(c)
	}
	for _, name := range []string{"__bool__", "__len__"} {
		if c.overrides(name) {
			i.fail("%s is a kind of node, which cannot have %s; give the method an ordinary name and call it", c.name, name)
		}
	}
}

// setSlots limits the fields of instances, unless those of a base may have any.
func (i *Interpreter) setSlots(c *Class, names []value) {
	slots := map[string]bool{}
	for _, name := range names {
		i.charge(entryUnits)
		slots[i.scanned(name)] = true
	}
	for _, base := range c.bases {
		if base.slots == nil && base.module == python.ModuleName {
			return
		}
		i.charge(entryUnits * len(base.slots))
		for name := range base.slots {
			slots[name] = true
		}
	}
	if !slots["__dict__"] {
		c.slots = slots
	}
}

func (i *Interpreter) findAbstract(c *Class) {
	for _, owner := range c.mro {
		i.charge(len(owner.order) * len(c.mro))
		for _, name := range owner.order {
			if m, first := findMember(c.mro, name); first == owner && isAbstract(m) {
				c.abstract = append(c.abstract, name)
			}
		}
	}
	slices.Sort(c.abstract)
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

func (c *Class) hasInstance(i *Interpreter, x value, _ int) bool {
	switch of := classOf(x); {
	case c.inherits(typedDictClass):
		i.typeError("TypedDict does not support instance and class checks")
	case c == objectClass, of != nil && of.inherits(c):
		return true
	case c.protocol != noProtocol:
		return i.implements(x, c)
	}
	return false
}

func (i *Interpreter) isSubclass(class, parent value, depth int) bool {
	i.charge(1)
	i.checkDepth(depth)
	if parents, ok := parent.(starlark.Tuple); ok {
		return slices.ContainsFunc(parents, func(parent value) bool { return i.isSubclass(class, parent, depth+1) })
	}
	if h, ok := parent.(*hint); ok && h.union {
		return i.isSubclass(class, h.args, depth+1)
	} else if ok {
		i.fail("issubclass() cannot test for %s; use isinstance() on a value", h)
	}
	c, isClass := class.(*Class)
	p, parentIsClass := parent.(*Class)
	switch {
	case class.Type() != "type":
		i.typeError("issubclass() arg 1 must be a class")
	case parent.Type() != "type":
		i.typeError("issubclass() arg 2 must be a class or a tuple of classes")
	case parentIsClass:
		return p == objectClass || isClass && c.inherits(p)
	case isClass && c.record.isTuple():
		class = i.predeclared["tuple"]
	case isClass:
		class = c.wraps
	}
	if t, ok := class.(*libraryType); ok && parent == i.predeclared["dict"] {
		return t.libraryClass == defaultDictClass || t.libraryClass == counterClass || t.libraryClass == orderedDictClass
	}
	return class == parent || class == i.predeclared["bool"] && parent == i.predeclared["int"]
}

// The helpers of a class statement.
func init() {
	functions.define(python.HelperClass+" *parts", func(i *Interpreter, a arguments) value {
		parts := a[0].(starlark.Tuple)
		c := i.newClass(i.text(parts[0]), i.size(parts[1]), i.elements(parts[2]))
		for pair := range slices.Chunk(i.elements(parts[3]), 2) {
			c.annotations = append(c.annotations, annotation{i.text(pair[0]), i.text(pair[1])})
		}
		if given(parts[4]) {
			c.set("__doc__", parts[4])
		}
		if metaclass := parts[5]; metaclass == abcMeta {
			c.checked = true
		} else if given(metaclass) {
			i.fail("the only metaclass is ABCMeta; use a base class or a decorator")
		}
		return c
	})
	functions.define(python.HelperMember+" class name value", func(i *Interpreter, a arguments) value {
		c, name := a[0].(*Class), i.text(a[1])
		if i.charge(entryUnits); c.inherits(enumClass) && isMemberName(c, name, c.members[name]) {
			i.typeError("'%s' already defined as %s", name, Repr(c.members[name], quotedMax))
		}
		c.set(name, a[2])
		return starlark.None
	})
	functions.define(python.HelperEndClass+" class", func(i *Interpreter, a arguments) value { return i.endClass(a[0].(*Class)) })
	functions.define("issubclass class parent", func(i *Interpreter, a arguments) value {
		return starlark.Bool(i.isSubclass(a[0], a[1], 0))
	})
}
