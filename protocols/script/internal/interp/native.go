package interp

import (
	"strings"

	"go.starlark.net/starlark"
)

// A nativeClass is a class of the library that is written in Go, such as deque.
type nativeClass struct {
	module, name string
	methods      definitions
	constructor  *definition
}

// A native is an instance of a nativeClass.
type native interface {
	value
	class() *nativeClass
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

// construct adds the class to its module, with the parameters and the function
// that make an instance.
func (c *nativeClass) construct(params string, run func(i *Interpreter, a arguments) value) {
	table := definitions{}
	table.define(c.name+" "+params, run)
	c.constructor = table[c.name]
	library(c.module).provide(c.name, func(i *Interpreter) value { return &nativeType{nativeClass: c, i: i} })
}

func (i *Interpreter) classValue(c *nativeClass) value {
	return or(i.member(c.module, c.name), namedType{name: c.name})
}

// A nativeType is a nativeClass as the program sees it.
type nativeType struct {
	opaque
	*nativeClass
	i *Interpreter
}

func (t *nativeType) Name() string          { return t.name }
func (t *nativeType) Type() string          { return "type" }
func (t *nativeType) String() string        { return "<class '" + t.module + "." + t.name + "'>" }
func (t *nativeType) Hash() (uint32, error) { return uint32(fnv(t.name)), nil }

func (t *nativeType) CallInternal(thread *starlark.Thread, args starlark.Tuple, kwargs []starlark.Tuple) (value, error) {
	return (&builtin{definition: t.constructor, i: t.i}).CallInternal(thread, args, kwargs)
}

func (t *nativeType) hasInstance(_ *Interpreter, x value, _ int) bool {
	instance, ok := x.(native)
	return ok && instance.class() == t.nativeClass
}

func (t *nativeType) attribute(i *Interpreter, name string) value {
	if name == "__name__" {
		return starlark.String(t.name)
	}
	return nil
}

func (t *nativeType) Reduce() Reduction {
	return Reduction{Kind: "library", Name: t.module + "." + t.name, Shape: shapeNamed}
}

func init() {
	rebuilders["library"] = func(i *Interpreter, r Reduction) value {
		dot := strings.LastIndexByte(r.Name, '.')
		return i.member(r.Name[:dot], r.Name[dot+1:])
	}
}
