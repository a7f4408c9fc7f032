package interp

import (
	"slices"

	"go.starlark.net/starlark"

	"quorumlab/protocols/script/internal/python"
)

// The small base classes of the modules abc, typing and types.
var (
	abcClass             = sharedClass("abc", "ABC")
	abcMeta        value = marker{name: "<class 'abc.ABCMeta'>"}
	genericClass         = sharedClass("typing", "Generic")
	protocolClass        = sharedClass("typing", "Protocol", genericClass)
	typedDictClass       = sharedClass("typing", "TypedDict")
	namespaceClass       = sharedClass("types", "SimpleNamespace")
)

type protocolKind uint8

const (
	noProtocol protocolKind = iota
	staticProtocol
	runtimeProtocol // isinstance accepts it
)

func init() {
	abcClass.checked = true
	library("abc").constant("ABC", abcClass)
	library("abc").constant("ABCMeta", abcMeta)
	library("abc").define("abstractmethod function", func(i *Interpreter, a arguments) value {
		return &markedFunction{wrapped{fn: a[0], abstract: true}, functionName(a[0])}
	})

	protocolClass.checked = true
	typedDictClass.create = func(i *Interpreter, c *Class, args starlark.Tuple, kwargs []starlark.Tuple) value {
		if c == typedDictClass && len(args) > 0 {
			return i.endClass(i.newClass(i.identifier(args[0]), i.Line(), []value{c}))
		}
		return i.callWith(i.predeclared["dict"], args, kwargs)
	}
	typing := library("typing")
	for _, c := range []*Class{genericClass, protocolClass, typedDictClass} {
		typing.constant(c.name, c)
	}
	typing.define("runtime_checkable cls", func(i *Interpreter, a arguments) value {
		c := i.changeableClass(a[0], "runtime_checkable")
		if c.protocol == noProtocol {
			i.typeError("@runtime_checkable can be only applied to protocol classes")
		}
		c.protocol = runtimeProtocol
		return c
	})
}

// implements reports whether x has the attributes that a protocol declares.
func (i *Interpreter) implements(x value, protocol *Class) bool {
	if protocol.protocol != runtimeProtocol {
		i.typeError("Instance and class checks can only be used with @runtime_checkable protocols")
	}
	for _, c := range protocol.mro {
		if c.protocol == noProtocol {
			continue
		}
		names := slices.Clone(c.order)
		for _, a := range c.annotations {
			names = append(names, a.name)
		}
		i.charge(len(names))
		for _, name := range names {
			if python.IsSpecial(name) && name != "__doc__" && classOf(x) == nil {
				i.fail("isinstance() cannot test a '%s' object for %s; test for its type", TypeName(x), name)
			} else if name != "__doc__" && i.optionalAttribute(x, name) == nil {
				return false
			}
		}
	}
	return true
}

func init() {
	library("types").constant("SimpleNamespace", namespaceClass)
	fields := func(i *Interpreter, self value) *starlark.Dict {
		x, ok := self.(*Instance)
		if !ok {
			i.abort("TypeError: a node cannot be a SimpleNamespace")
		}
		return x.fields
	}
	namespaceClass.define("__init__ self **fields", func(i *Interpreter, a arguments) value {
		i.update(fields(i, a[0]), a[1])
		return starlark.None
	})
	namespaceClass.define("__repr__ self", func(i *Interpreter, a arguments) value {
		i.charge(fields(i, a[0]).Len())
		name, r := TypeName(a[0]), a[0].(*Instance).Reduce()
		if classOf(a[0]) == namespaceClass {
			name = "namespace"
		}
		return i.fieldsRepr(a[0], name, r.Fields, r.Parts)
	})
	namespaceClass.define("__eq__ self other", func(i *Interpreter, a arguments) value {
		if !namespaceClass.hasInstance(i, a[1], 0) {
			return notImplemented
		}
		return starlark.Bool(i.equal(fields(i, a[0]), fields(i, a[1]), 0))
	})
	namespaceClass.set("__hash__", starlark.None)
}
