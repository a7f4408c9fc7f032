package interp

import (
	"slices"
	"strings"

	"go.starlark.net/starlark"
	"go.starlark.net/syntax"

	"quorumlab/protocols/script/internal/python"
)

// An enumeration holds the members of an enum.
type enumeration struct {
	members []*Instance    // without aliases
	byName  *starlark.Dict // with aliases
}

// A member is what makes an instance one of an enum.
type member struct {
	name  string
	value value
}

var (
	enumClass       = sharedClass("enum", "Enum")
	autoValue value = marker{name: "auto()"}
)

func (e *enumeration) attribute(i *Interpreter, name string) value {
	switch name {
	case "__members__":
		return locked(i.update(i.newDict(), e.byName))
	case "_member_names_", "_member_map_", "_value2member_map_":
		i.fail("%s is not supported; use __members__, or loop over the enum", name)
	}
	return i.get(e.byName, starlark.String(name))
}

func (i *Interpreter) enumMembers(c *Class) starlark.Tuple {
	i.charge(len(c.enum.members))
	members := make(starlark.Tuple, len(c.enum.members))
	for n, m := range c.enum.members {
		members[n] = m
	}
	return members
}

func (i *Interpreter) memberWithValue(c *Class, v value) *Instance {
	for _, m := range c.enum.members {
		if m == v || i.equal(m.member.value, v, 0) {
			return m
		}
	}
	return nil
}

// isMemberName reports whether name = v in the body of an enum defines a member.
func isMemberName(c *Class, name string, v value) bool {
	switch v.(type) {
	case nil, *starlark.Function, *markedFunction, *staticMethod, *classMethod, *property, *libraryMethod:
		return false
	}
	return !python.IsSpecial(name) && !isReserved(name) && !strings.HasPrefix(name, "_"+strings.TrimLeft(c.name, "_")+"__")
}

// isReserved reports whether a name has the form _x_.
func isReserved(name string) bool {
	return len(name) > 2 && name[0] == '_' && name[len(name)-1] == '_' && !python.IsSpecial(name)
}

// completeEnum turns the attributes of an enum into its members.
func completeEnum(i *Interpreter, c *Class) {
	c.enum = &enumeration{byName: i.newDict()}
	for _, name := range []string{"__repr__", "__str__", "__format__"} {
		if _, owner := findMember(c.mro, name); owner.isWrapper() {
			c.set(name, enumClass.members[name])
		}
	}
	var values []value
	for _, name := range slices.Clone(c.order) {
		v := c.members[name]
		if isReserved(name) && name != "_missing_" && name != "_generate_next_value_" {
			i.fail("%s is not supported in an enum; remove it", name)
		} else if !isMemberName(c, name, v) {
			continue
		}
		if m, ok := v.(marker); ok && m == autoValue {
			v = i.nextAuto(c, name, values)
		} else if t, ok := v.(starlark.Tuple); ok && slices.ContainsFunc(i.elements(t), is[marker]) {
			i.fail("auto() must be the whole value of %s.%s; write the number instead", c.name, name)
		}
		i.charge(len(c.order))
		c.unset(name)
		i.put(c.enum.byName, starlark.String(name), i.newMember(c, name, v))
		values = append(values, v)
	}
}

// newMember adds a member, or returns the earlier one of which it is an alias.
func (i *Interpreter) newMember(c *Class, name string, v value) *Instance {
	args, ok := v.(starlark.Tuple)
	if !ok {
		args = starlark.Tuple{v}
	}
	x := i.newInstance(c)
	if c.wraps != nil {
		if !c.wrapsImmutable() {
			i.fail("the enum %s cannot inherit from %s; remove that base and use .value", c.name, c.wraps)
		}
		x.plain = i.newPlain(c, args, nil)
		v = x.plain
	}
	if first := i.memberWithValue(c, v); first != nil {
		return first
	}
	x.member = &member{name, v}
	if init := i.special(x, "__init__"); init != nil {
		i.callWith(init, args, nil)
	}
	if !isUnhashable(x) {
		i.rehash(x)
	}
	c.enum.members = append(c.enum.members, x)
	return x
}

func (i *Interpreter) nextAuto(c *Class, name string, earlier []value) value {
	i.charge(len(earlier))
	if generate := i.bind(c.Member("_generate_next_value_"), nil, c); generate != nil {
		args := starlark.Tuple{starlark.String(name), starlark.MakeInt(1), starlark.MakeInt(len(earlier)), starlark.NewList(slices.Clone(earlier))}
		return i.callWith(generate, args, nil)
	}
	var highest value
	for _, v := range earlier {
		if isNumber(v) && (highest == nil || i.ordered(syntax.GT, v, highest, 0)) {
			highest = v
		}
	}
	return i.binary(syntax.PLUS, or(highest, starlark.False), starlark.MakeInt(1))
}

// callEnum looks up a member by value, or else defines an enum as in Enum("Role", "LEADER FOLLOWER").
func callEnum(i *Interpreter, c *Class, args starlark.Tuple, kwargs []starlark.Tuple) value {
	if c.enum == nil || len(c.enum.members) == 0 {
		return i.callWith(i.function(c.name+" value names start?", func(i *Interpreter, a arguments) value {
			return i.newEnum(c, a[0], a[1], a[2])
		}), args, kwargs)
	}
	if len(args) != 1 || len(kwargs) > 0 {
		i.typeError("%s() takes one argument, the value of a member", c.name)
	}
	if m := i.memberWithValue(c, args[0]); m != nil {
		return m
	}
	if fallback := c.attribute(i, "_missing_"); fallback != nil {
		if m := i.callWith(fallback, args, nil); classOf(m) == c {
			return m
		}
	}
	i.valueError("%s is not a valid %s", Repr(args[0], quotedMax), c.qualified)
	return nil
}

func (i *Interpreter) newEnum(base *Class, name, names, start value) *Class {
	c := i.newClass(i.identifier(name), i.Line(), []value{base})
	if d, ok := names.(*starlark.Dict); ok {
		names = i.call(i.attribute(d, "items"))
	}
	for n, entry := range i.splitNames(names) {
		pair := starlark.Tuple{entry, autoValue}
		if !is[starlark.String](entry) {
			pair = i.unpack(entry, "(..)").(starlark.Tuple)
		} else if n == 0 && start != nil {
			pair[1] = start
		}
		i.charge(entryUnits)
		c.set(i.identifier(pair[0]), pair[1])
	}
	return i.endClass(c)
}

// plainEnum returns IntEnum or StrEnum, whose members print as their values.
func (i *Interpreter) plainEnum(name, base string) *Class {
	w := i.wrapper(i.predeclared[base])
	c := newFixedClass("enum", name, w, enumClass)
	c.set("__str__", w.members["__str__"])
	c.set("__format__", w.members["__format__"])
	return c
}

func init() {
	enumClass.create, enumClass.complete = callEnum, completeEnum
	of := func(self value) *member { return self.(*Instance).member }
	for _, form := range []string{"%s", "_%s_"} {
		const refusal = "the name and value of an enum member cannot be changed"
		enumClass.defineProperty(strings.Replace(form, "%s", "name", 1), refusal, func(self value) value { return starlark.String(of(self).name) })
		enumClass.defineProperty(strings.Replace(form, "%s", "value", 1), refusal, func(self value) value { return of(self).value })
	}
	enumClass.define("__str__ self", func(i *Interpreter, a arguments) value {
		return starlark.String(TypeName(a[0]) + "." + of(a[0]).name)
	})
	enumClass.define("__repr__ self", func(i *Interpreter, a arguments) value {
		return starlark.String("<" + TypeName(a[0]) + "." + of(a[0]).name + ": " + i.repr(of(a[0]).value) + ">")
	})
	enumClass.define("__format__ self spec", func(i *Interpreter, a arguments) value {
		return starlark.String(i.format(starlark.String(i.str(a[0])), i.text(a[1])))
	})
	enumClass.define("__hash__ self", func(i *Interpreter, a arguments) value { return i.hashOf(starlark.String(of(a[0]).name)) })

	m := library("enum")
	m.constant("Enum", enumClass)
	m.provide("IntEnum", func(i *Interpreter) value { return i.plainEnum("IntEnum", "int") })
	m.provide("StrEnum", func(i *Interpreter) value {
		c := i.plainEnum("StrEnum", "str")
		c.set("_generate_next_value_", i.function("_generate_next_value_ name *rest", func(i *Interpreter, a arguments) value {
			return i.call(i.attribute(a[0], "lower"))
		}))
		return c
	})
	m.define("auto", func(*Interpreter, arguments) value { return autoValue })
	m.define("unique enumeration", func(i *Interpreter, a arguments) value {
		c, ok := a[0].(*Class)
		if !ok || c.enum == nil {
			i.typeError("unique applies to an enum")
		}
		for _, item := range i.items(c.enum.byName) {
			if alias, name := i.text(item[0]), of(item[1]).name; alias != name {
				i.valueError("duplicate values found in %s: %s -> %s", c, alias, name)
			}
		}
		return c
	})
}
