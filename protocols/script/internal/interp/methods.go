package interp

import (
	"slices"
	"strings"

	"go.starlark.net/starlark"
)

// bind returns what a member of class c becomes when it is read from self, or
// from the class itself if self is nil.
func (i *Interpreter) bind(member, self value, c *Class) value {
	switch m := member.(type) {
	case *starlark.Function, *markedFunction:
		if self != nil {
			return &boundMethod{fn: m, self: self}
		}
	case *libraryMethod:
		return &builtin{definition: m.definition, i: i, receiver: self}
	case *builtin: // as in __str__ = str.__str__
		if self != nil && m.receiver == nil && (m.method || m.owner != "") {
			return &boundMethod{fn: m, self: self}
		}
	case *staticMethod:
		return m.fn
	case *classMethod:
		return &boundMethod{fn: m.fn, self: c}
	case *property:
		if self != nil {
			return i.readProperty(m, self, c)
		}
	}
	return member
}

// callWith calls a method on behalf of an operation. Such calls can nest without
// entering a function of the program, so they have a limit of their own.
func (i *Interpreter) callWith(fn value, args starlark.Tuple, kwargs []starlark.Tuple) value {
	i.charge(3 + len(args) + len(kwargs))
	if i.nesting++; i.nesting > 2*callsMax {
		i.abort("RecursionError: this value is nested too deeply, or contains itself")
	}
	result, err := starlark.Call(&i.thread, fn, args, kwargs)
	i.nesting--
	i.check(err)
	return result
}

// A libraryMethod is a member of a class that is written in Go.
type libraryMethod struct {
	opaque
	definition *definition
}

// A wrapped function is the part that the values below have in common.
type wrapped struct {
	opaque
	fn       value
	abstract bool
}

func (w *wrapped) Freeze()        { w.fn.Freeze() }
func (w *wrapped) parts() []value { return []value{w.fn} }

type (
	staticMethod struct{ wrapped }
	classMethod  struct{ wrapped }
)

// A markedFunction is the result of abstractmethod or functools.wraps.
type markedFunction struct {
	wrapped
	name string
}

func (f *markedFunction) Name() string   { return f.name }
func (f *markedFunction) Type() string   { return "function" }
func (f *markedFunction) String() string { return "<function " + f.name + ">" }

func (f *markedFunction) CallInternal(thread *starlark.Thread, args starlark.Tuple, kwargs []starlark.Tuple) (value, error) {
	return interpreterOf(thread).callWith(f.fn, args, kwargs), nil
}

func isAbstract(member value) bool {
	switch m := member.(type) {
	case *markedFunction:
		return m.abstract
	case *staticMethod:
		return m.abstract
	case *classMethod:
		return m.abstract
	case *property:
		return m.abstract
	}
	return false
}

// functionName returns fn.__qualname__, or "" if fn is no function.
func functionName(fn value) string {
	switch fn := fn.(type) {
	case *starlark.Function, *markedFunction, *boundMethod, *builtin:
		name := strings.TrimSuffix(fn.(starlark.Callable).Name(), "$")
		if name == "lambda" {
			return "<lambda>"
		}
		return name
	}
	return ""
}

// functionAttribute returns an attribute of a function, or nil.
func functionAttribute(fn value, attribute string) value {
	if attribute != "__name__" && attribute != "__qualname__" {
		return nil
	}
	name := functionName(fn)
	if name == "" {
		return nil
	} else if attribute == "__name__" {
		name = name[strings.LastIndexByte(name, '.')+1:]
	}
	return starlark.String(name)
}

// A property is the result of property or functools.cached_property.
type property struct {
	opaque
	name             string
	accessors        [3]value // getter, setter and deleter; nil if absent
	cached, abstract bool
	refusal          string // why it cannot be changed, if the usual words don't fit
}

var accessorNames = []string{"getter", "setter", "deleter"}

func (p *property) Type() string   { return "property" }
func (p *property) String() string { return "<property object>" }
func (p *property) parts() []value { return p.accessors[:] }

func (p *property) Freeze() {
	for _, fn := range p.accessors {
		if fn != nil {
			fn.Freeze()
		}
	}
}

func (p *property) attribute(i *Interpreter, name string) value {
	if n := slices.Index([]string{"fget", "fset", "fdel"}, name); n >= 0 {
		return or(p.accessors[n], starlark.None)
	}
	n := slices.Index(accessorNames, name)
	if n < 0 || p.cached {
		return nil
	}
	method := i.function(name+" self function", func(i *Interpreter, a arguments) value {
		changed := *p
		changed.accessors[n] = a[1]
		return &changed
	})
	method.receiver = p
	return method
}

// function returns a function that is written in Go, with a signature as for [definitions.define].
func (i *Interpreter) function(signature string, run func(i *Interpreter, a arguments) value) *builtin {
	i.charge(tableUnits)
	table := definitions{}
	table.define(signature, run)
	name, _, _ := strings.Cut(signature, " ")
	return &builtin{definition: table[name], i: i}
}

// defineProperty adds a read-only property that is written in Go.
func (c *Class) defineProperty(name, refusal string, get func(self value) value) {
	c.define(name+" self", func(_ *Interpreter, a arguments) value { return get(a[0]) })
	c.set(name, &property{name: name, accessors: [3]value{c.members[name]}, refusal: refusal})
}

func (i *Interpreter) readProperty(p *property, self value, c *Class) value {
	getter := p.accessors[0]
	if m, ok := getter.(*libraryMethod); ok {
		return m.definition.run(i, arguments{self})
	} else if !given(getter) {
		i.fail("AttributeError: property '%s' of '%s' object has no getter", p.name, c.name)
	}
	v := i.callWith(getter, starlark.Tuple{self}, nil)
	if p.cached && !isReadOnly(self) {
		i.changeField(self, c, p.name, v)
	}
	return v
}

// isReadOnly reports whether the fields of x cannot be changed.
func isReadOnly(x value) bool {
	switch x := x.(type) {
	case *Instance:
		return x.frozen
	case Object:
		return x.ReadOnly()
	}
	return false
}

// changeProperty calls the setter, or the deleter if v is nil.
func (i *Interpreter) changeProperty(p *property, self value, c *Class, v value) {
	n, args := 1, starlark.Tuple{self, v}
	if v == nil {
		n, args = 2, args[:1]
	}
	if p.refusal != "" {
		i.fail("AttributeError: %s", p.refusal)
	} else if !given(p.accessors[n]) {
		i.fail("AttributeError: property '%s' of '%s' object has no %s", p.name, c.name, accessorNames[n])
	}
	i.callWith(p.accessors[n], args, nil)
}

// A super is the result of super().
type super struct {
	opaque
	self  value    // nil in a class method
	class *Class   // of self
	rest  []*Class // the ancestors to search
}

func (s *super) Type() string   { return "super" }
func (s *super) parts() []value { return []value{s.self} }

func (s *super) Freeze() {
	if s.self != nil {
		s.self.Freeze()
	}
}

func (s *super) attribute(i *Interpreter, name string) value {
	m, _ := findMember(s.rest, name)
	if name == "__init_subclass__" && !is[*classMethod](m) {
		return i.bind(m, s.class, s.class)
	}
	return i.bind(m, s.self, s.class)
}

func init() {
	functions.define("super class? object?", func(i *Interpreter, a arguments) value {
		if a[1] == nil {
			i.fail("RuntimeError: super() works only in a method")
		}
		s := &super{self: a[1], class: classOf(a[1])}
		if c, ok := a[1].(*Class); ok {
			s.self, s.class = nil, c
		}
		start, _ := a[0].(*Class)
		if s.class == nil || !s.class.inherits(start) {
			i.typeError("super(type, obj): obj must be an instance or subtype of type")
		}
		i.charge(2 + len(s.class.mro))
		s.rest = s.class.mro[slices.Index(s.class.mro, start)+1:]
		return s
	})
	functions.define("staticmethod function", func(i *Interpreter, a arguments) value {
		return &staticMethod{wrapped{fn: a[0], abstract: isAbstract(a[0])}}
	})
	functions.define("classmethod function", func(i *Interpreter, a arguments) value {
		if functionName(a[0]) == "" || is[*boundMethod](a[0]) {
			i.fail("@classmethod applies only to a function; remove the decorator below it")
		}
		return &classMethod{wrapped{fn: a[0], abstract: isAbstract(a[0])}}
	})
	functions.define("property fget? fset? fdel? doc?", func(i *Interpreter, a arguments) value {
		i.charge(entryUnits)
		return &property{accessors: [3]value(a[:3]), abstract: isAbstract(a[0])}
	})
	library("functools").define("cached_property function", func(i *Interpreter, a arguments) value {
		i.charge(entryUnits)
		return &property{accessors: [3]value{a[0]}, cached: true}
	})
	library("functools").define("wraps wrapped", func(i *Interpreter, a arguments) value {
		name := functionName(a[0])
		return i.function("wraps wrapper", func(i *Interpreter, a arguments) value {
			return &markedFunction{wrapped{fn: a[0]}, name}
		})
	})
}
