package interp

import (
	"slices"
	"strconv"
	"strings"

	"go.starlark.net/starlark"

	"quorumlab/protocols/script/internal/python"
)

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

// setSlots limits the fields of instances, unless a base class allows any field.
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
}
