package interp

import (
	"errors"
	"strings"

	"go.starlark.net/starlark"
	"go.starlark.net/syntax"
)

// A libraryClass is a class of the library that is written in Go, such as deque.
type libraryClass struct {
	module, name string
	methods      definitions
	statics      definitions // the functions that are attributes of the class
	constructor  *definition
	call         func(i *Interpreter, parts, args starlark.Tuple, kwargs []starlark.Tuple) value // of a [caller]
}

// A native is an instance of a libraryClass.
type native interface {
	value
	class() *libraryClass
}

// An attributed value has attributes other than the methods of its type.
type attributed interface {
	// attribute returns nil if there is no such attribute.
	attribute(i *Interpreter, name string) value
}

// A classifier can be the second argument of isinstance.
type classifier interface {
	hasInstance(i *Interpreter, x value, depth int) bool
}

// A printable value has its own repr.
type printable interface {
	print(p *printer, depth int)
}

var errUnhashable = errors.New("unhashable")

// construct adds the class to its module, with the parameters and the function
// that make an instance.
func (c *libraryClass) construct(params string, run func(i *Interpreter, a arguments) value) {
	table := definitions{}
	table.define(c.name+" "+params, run)
	c.constructor = table[c.name]
	library(c.module).provide(c.name, func(i *Interpreter) value { return &libraryType{libraryClass: c, i: i} })
}

func (i *Interpreter) classValue(c *libraryClass) value {
	if c == frozenSetClass {
		return i.predeclaredType(c.name)
	}
	return or(i.member(c.module, c.name), namedType{name: c.name})
}

// A libraryType is a libraryClass as the program sees it.
type libraryType struct {
	opaque
	*libraryClass
	i *Interpreter
}

func (t *libraryType) Name() string          { return t.name }
func (t *libraryType) Type() string          { return "type" }
func (t *libraryType) String() string        { return "<class '" + t.module + "." + t.name + "'>" }
func (t *libraryType) Hash() (uint32, error) { return uint32(fnv(t.name)), nil }

func (t *libraryType) CallInternal(thread *starlark.Thread, args starlark.Tuple, kwargs []starlark.Tuple) (value, error) {
	return (&builtin{definition: t.constructor, i: t.i}).CallInternal(thread, args, kwargs)
}

func (t *libraryType) hasInstance(_ *Interpreter, x value, _ int) bool {
	instance, ok := Plain(x).(native)
	return ok && instance.class() == t.libraryClass
}

func (t *libraryType) attribute(i *Interpreter, name string) value {
	if name == "__name__" {
		return starlark.String(t.name)
	}
	if d := t.statics[name]; d != nil {
		return &builtin{definition: d, i: i}
	}
	return nil
}

func (t *libraryType) Reduce() Reduction {
	return Reduction{Kind: "library", Name: t.module + "." + t.name, Shape: shapeNamed}
}

func init() {
	rebuilders["library"] = func(i *Interpreter, r Reduction) value {
		dot := strings.LastIndexByte(r.Name, '.')
		return i.member(r.Name[:dot], r.Name[dot+1:])
	}
}

// compareNatives evaluates ==, <, <=, > or >= where an operand is a native. ok is
// false if the library does not define the comparison.
func (i *Interpreter) compareNatives(op syntax.Token, x, y value, depth int) (result, ok bool) {
	switch {
	case isSetLike(x) && isSetLike(y):
		return i.compareSets(op, x, y), true
	case op == syntax.EQL && isDict(x) && isDict(y):
		return i.equalMappings(x, y, depth), true
	case isA(x, counterClass) && isA(y, counterClass):
		return i.compareCounters(op, x.(*mapping), y.(*mapping), depth), true
	case is[*deque](x) && is[*deque](y):
		if op == syntax.EQL && x == y {
			return true, true
		}
		x, y = starlark.Tuple(i.elements(x)), starlark.Tuple(i.elements(y))
	case is[*slice](x) && is[*slice](y):
		x, y = x.(*slice).parts(), y.(*slice).parts()
	case op == syntax.EQL && is[*hint](x) && is[*hint](y):
		return i.equalHints(x.(*hint), y.(*hint), depth), true
	case is[*sortKey](x) && is[*sortKey](y):
		x, y = i.call(x.(*sortKey).compare, x.(*sortKey).value, y.(*sortKey).value), starlark.MakeInt(0)
	default:
		return false, false
	}
	if op == syntax.EQL {
		return i.equal(x, y, depth+1), true
	}
	return i.ordered(op, x, y, depth+1), true
}

// combineNatives evaluates the operators that the library defines. It returns nil
// for any other.
func (i *Interpreter) combineNatives(op syntax.Token, x, y value) value {
	if q, ok := x.(*deque); ok {
		return i.combineDeque(op, q, y)
	} else if q, ok := y.(*deque); ok && op == syntax.STAR {
		return i.combineDeque(op, q, x)
	}
	if isDict(x) && isDict(y) {
		return i.combineMappings(op, x, y)
	}
	if result := i.combineSets(op, x, y); result != nil || op != syntax.PIPE {
		return result
	}
	return i.unite(x, y)
}
