package interp

import (
	"strings"

	"go.starlark.net/starlark"

	"quorumlab/protocols/script/internal/python"
)

// A thrown is an exception on its way up the stack, and the outcome of a block that
// it ends. Only an error that has one can be caught.
type thrown struct {
	opaque
	err    *python.Error
	class  *Class
	depth  int  // of the stack where it was raised
	raised bool // by the program, so the error's text lacks the message

	value   *Instance // nil until the program asks for it; it is then made from these:
	args    starlark.Tuple
	context value // the exception that was being handled, or nil
}

// throwUnits is the cost of catching an exception, not counting the stack's frames.
const throwUnits = 100

// newThrown returns a built-in exception on the current line. text is its report if nothing catches it.
func (i *Interpreter) newThrown(kind string, args starlark.Tuple, text string) *thrown {
	return i.catchable(locate(&python.Error{Text: text}, i.thread.CallStack()), exceptionClasses[kind], args)
}

func (i *Interpreter) catchable(e *python.Error, c *Class, args starlark.Tuple) *thrown {
	t := &thrown{err: e, class: c, args: args, depth: i.thread.CallStackDepth()}
	if e.Exception = t; i.handling != nil {
		t.context = i.exceptionOf(i.handling)
	}
	return t
}

// splitKind returns the built-in exception that a text starts with, and the rest.
func splitKind(text string) (kind, message string, ok bool) {
	kind, message, _ = strings.Cut(text, ": ")
	return kind, message, exceptionClasses[kind] != nil
}

// is reports whether the exception is an instance of a built-in one.
func (t *thrown) is(kind string) bool { return t.class.inherits(exceptionClasses[kind]) }

// attempt runs f, and returns the exception that ends it, if any. Every other
// panic goes on: an error that is no exception, and whatever the host panics with.
func (i *Interpreter) attempt(f func()) (t *thrown) {
	m := i.mark()
	func() {
		defer func() {
			r := recover()
			if e, ok := r.(*python.Error); ok && e.Exception != nil {
				t = e.Exception.(*thrown)
			} else if r != nil {
				panic(r)
			}
		}()
		f()
	}()
	if t != nil {
		i.unwind(m)
		i.charge(throwUnits + 4*t.depth)
	}
	return t
}

// rescue runs f, and reports whether a built-in exception of the given kind ended it.
func (i *Interpreter) rescue(kind string, f func()) bool {
	t := i.attempt(f)
	if t != nil && !t.is(kind) {
		panic(t.err)
	}
	return t != nil
}
