package interp

import (
	"slices"
	"strings"

	"go.starlark.net/starlark"
)

// A hint is a type that exists for annotations, such as list[int], Optional[str],
// Sequence or a TypeVar. Annotations are not evaluated, but aliases are.
type hint struct {
	opaque
	i       *Interpreter
	name    string
	origin  value          // the class that it stands for, if any
	args    starlark.Tuple // in brackets; for a union, its members
	union   bool
	matches func(i *Interpreter, x value) bool // of an abstract class
}

func (h *hint) Name() string          { return h.name }
func (h *hint) Type() string          { return "GenericAlias" }
func (h *hint) String() string        { return Repr(h, quotedMax) }
func (h *hint) Hash() (uint32, error) { return uint32(fnv(h.name)), nil }

func (h *hint) print(p *printer, depth int) {
	open, separator, end := "[", ", ", "]"
	if h.name == "" {
		open, separator, end = "", " | ", ""
	}
	p.write(h.name)
	for _, arg := range h.args {
		if p.write(open); p.full() {
			return
		}
		if open = separator; arg.Type() == "type" {
			p.write(className(arg))
		} else if is[ellipsis](arg) {
			p.write("...")
		} else {
			p.print(arg, depth+1)
		}
	}
	if len(h.args) > 0 {
		p.write(end)
	}
}

func className(class value) string {
	return strings.TrimSuffix(strings.TrimPrefix(class.String(), "<class '"), "'>")
}

func (h *hint) CallInternal(thread *starlark.Thread, args starlark.Tuple, kwargs []starlark.Tuple) (value, error) {
	if h.origin == nil {
		h.i.typeError("Cannot instantiate %s", h)
	}
	return starlark.Call(thread, h.origin, args, kwargs)
}

func (h *hint) hasInstance(i *Interpreter, x value, depth int) bool {
	switch {
	case h.union:
		return slices.ContainsFunc(h.args, func(member value) bool {
			return member == starlark.None && x == starlark.None || member != starlark.None && i.isInstance(x, member, depth+1)
		})
	case h.args != nil:
		i.typeError("isinstance() argument 2 cannot be a parameterized generic")
	case h.origin != nil:
		return i.isInstance(x, h.origin, depth+1)
	case h.matches == nil:
		i.typeError("%s cannot be used with isinstance()", h)
	}
	return h.matches(i, x)
}

// subscriptType evaluates x[key] for a generic type. It returns nil if x is none.
func (i *Interpreter) subscriptType(x, key value) value {
	args, ok := key.(starlark.Tuple)
	if !ok {
		args = starlark.Tuple{key}
	}
	i.charge(entryUnits + len(args))
	switch t := x.(type) {
	case *hint:
		if t.name == "typing.Optional" && t.args == nil {
			return &hint{i: i, name: "typing.Union", union: true, args: starlark.Tuple{key, starlark.None}}
		}
		return &hint{i: i, name: t.name, origin: t.origin, args: args, union: t.name == "typing.Union"}
	case *builtin:
		if !t.isType() || !slices.Contains([]string{"list", "tuple", "dict", "set", "frozenset", "type"}, t.name) {
			return nil
		}
	case *libraryType:
	default:
		return nil
	}
	return &hint{i: i, name: className(x), origin: x, args: args}
}

func (i *Interpreter) equalHints(x, y *hint, depth int) bool {
	if x.union && y.union {
		within := func(x, y *hint) bool {
			return !slices.ContainsFunc(x.args, func(member value) bool {
				return !slices.ContainsFunc(y.args, func(other value) bool { return i.equal(member, other, depth+1) })
			})
		}
		return within(x, y) && within(y, x)
	}
	return x == y || x.args != nil && x.name == y.name && i.equal(x.args, y.args, depth+1)
}

func isTypeLike(v value) bool { return is[*hint](v) || v.Type() == "type" }

// unite evaluates x | y for types. It returns nil for other values.
func (i *Interpreter) unite(x, y value) value {
	if !(isTypeLike(x) && (isTypeLike(y) || y == starlark.None) || x == starlark.None && isTypeLike(y)) {
		return nil
	}
	union := &hint{i: i, union: true}
	for _, operand := range []value{x, y} {
		if h, ok := operand.(*hint); ok && h.union {
			union.args = append(union.args, i.elements(h.args)...)
		} else {
			union.args = append(union.args, operand)
		}
	}
	return union
}

// An ellipsis is the value of ..., as in tuple[int, ...].
type ellipsis struct{ opaque }

func (ellipsis) Type() string   { return "ellipsis" }
func (ellipsis) String() string { return "Ellipsis" }
func (ellipsis) Reduce() Reduction {
	return Reduction{Kind: "ellipsis", Name: "Ellipsis", Shape: shapeNamed}
}

// predeclaredType returns a built-in type such as tuple.
func (i *Interpreter) predeclaredType(name string) value { return i.predeclared[name] }

// abstractClasses has the tests of the classes of collections.abc.
func abstractClasses() map[string]func(i *Interpreter, x value) bool {
	// like accepts the instances of built-in types and of classes of the library,
	// and the objects that have all the methods.
	like := func(classes string, methods ...string) func(*Interpreter, value) bool {
		return func(i *Interpreter, x value) bool {
			for name := range strings.FieldsSeq(classes) {
				if class := or(i.predeclaredType(name), i.member("collections", name)); class != nil && i.isInstance(x, class, 0) || class == nil && x.Type() == name {
					return true
				}
			}
			return methods != nil && !slices.ContainsFunc(methods, func(name string) bool { return i.special(x, name) == nil })
		}
	}
	const sequences, sets = "str tuple list range deque", "set frozenset dict_keys dict_items"
	const collections = sequences + " " + sets + " dict dict_values"
	isIterator := func(i *Interpreter, x value) bool {
		return is[*iterator](x) || is[*endless](x) || like("", "__iter__", "__next__")(i, x)
	}
	return map[string]func(*Interpreter, value) bool{
		"Sequence": like(sequences), "MutableSequence": like("list deque"),
		"Mapping": like("dict"), "MutableMapping": like("dict"),
		"Set": like(sets), "MutableSet": like("set"),
		"KeysView": like("dict_keys"), "ValuesView": like("dict_values"), "ItemsView": like("dict_items"),
		"Sized": like(collections, "__len__"), "Container": like(collections, "__contains__"),
		"Collection": like(collections, "__len__", "__iter__", "__contains__"),
		"Reversible": like(sequences+" dict dict_keys dict_values dict_items", "__reversed__"),
		"Generator":  like("generator"), "Iterator": isIterator,
		"Iterable": func(i *Interpreter, x value) bool { return isIterator(i, x) || like(collections, "__iter__")(i, x) },
		"Callable": func(_ *Interpreter, x value) bool { return isCallable(x) },
		"Hashable": func(_ *Interpreter, x value) bool {
			if c := classOf(x); c != nil {
				return c.Member("__hash__") != starlark.None
			} else if is[starlark.Tuple](x) {
				return true
			}
			_, err := x.Hash()
			return err == nil
		},
	}
}

// The modules typing and collections.abc.
func init() {
	typing, abc := library("typing"), library("collections.abc")
	rebuilders["ellipsis"] = func(*Interpreter, Reduction) value { return ellipsis{} }
	library("collections").constant("abc", abc)
	add := func(m *module, name string, matches func(*Interpreter, value) bool) {
		m.provide(name, func(i *Interpreter) value { return &hint{i: i, name: m.name + "." + name, matches: matches} })
	}
	for name, matches := range abstractClasses() {
		if add(abc, name, matches); name == "Set" {
			name = "AbstractSet"
		}
		add(typing, name, matches)
	}
	for name := range strings.FieldsSeq(`Annotated Any AnyStr ClassVar Concatenate Final Literal LiteralString Never NoReturn
		NotRequired Optional Required Self TypeAlias TypeGuard Union Unpack`) {
		add(typing, name, nil)
	}
	for name, class := range map[string]string{
		"List": "list", "Tuple": "tuple", "Dict": "dict", "Set": "set", "FrozenSet": "frozenset", "Type": "type", "Text": "str",
		"Deque": "deque", "DefaultDict": "defaultdict", "OrderedDict": "OrderedDict", "Counter": "Counter",
	} {
		typing.provide(name, func(i *Interpreter) value {
			return &hint{i: i, name: "typing." + name, origin: or(i.member("collections", class), i.predeclaredType(class))}
		})
	}
	typing.constant("TYPE_CHECKING", starlark.False)
	typing.define("cast typ val", func(_ *Interpreter, a arguments) value { return a[1] })
	typing.define("assert_type val typ", func(_ *Interpreter, a arguments) value { return a[0] })
	typing.define("assert_never arg", func(i *Interpreter, a arguments) value {
		i.fail("AssertionError: Expected code to be unreachable, but got: %s", Repr(a[0], quotedMax))
		return nil
	})
	for _, name := range []string{"final", "override", "overload", "no_type_check"} {
		typing.define(name+" f", func(_ *Interpreter, a arguments) value { return a[0] })
	}
	for _, name := range []string{"TypeVar", "ParamSpec"} {
		typing.define(name+" name *constraints **options", func(i *Interpreter, a arguments) value {
			return &hint{i: i, name: "~" + cut(i.text(a[0]), quotedMax)}
		})
	}
	typing.define("NewType name tp", func(i *Interpreter, a arguments) value {
		return &hint{i: i, name: cut(i.text(a[0]), quotedMax), origin: i.member("typing", "final")} // it returns its argument
	})
}
