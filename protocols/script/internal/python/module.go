// Package python parses a subset of Python and lowers it to a Starlark syntax
// tree.
//
// The package never evaluates anything and does not import the evaluator, so a
// server can use it on untrusted programs. Parsing takes linear time, and the
// depth of the tree is limited.
//
// What Starlark's tree cannot express becomes a call of a helper, whose name
// starts with "$" so that no program can refer to it. The tree also keeps the
// operators ** and **= (both as [syntax.STARSTAR]), which Starlark's compiler
// lacks: it must go through package meter before it is compiled.
//
// For example, Starlark has neither set literals nor the operator is:
//
//	{a, b}    becomes    $set([a, b])
//	x is y    becomes    $is(x, y)
package python

import (
	"fmt"
	"math/big"

	"go.starlark.net/syntax"
)

const (
	// SourceMax is the size limit of a program, in bytes.
	SourceMax = 64 << 10
	// IntBitsMax is the size limit of an integer, in bits.
	IntBitsMax = 1024
)

// The helpers that a lowered tree calls. The evaluator provides them.
//
// A shape describes an assignment target: "." is a single target, "*" a starred
// one, and parentheses enclose a sequence. The shape of a, (b, *c) is "(.(.*))".
const (
	HelperAssert     = "$assert"     // (source[, message]): fails an assertion
	HelperAssign     = "$assign"     // (variable, value): the := operator
	HelperConcat     = "$concat"     // ([iterables]): a list of all their elements
	HelperDelete     = "$delete"     // (container, key): del container[key]
	HelperFormat     = "$format"     // (value, conversion, spec): one field of an f-string
	HelperGenerator  = "$generator"  // (list comprehension): a generator expression
	HelperImport     = "$import"     // (module, member): a member of a module, or the module if member is ""
	HelperIs         = "$is"         // (x, y): x is y
	HelperJoin       = "$join"       // ([strings]): their concatenation
	HelperMerge      = "$merge"      // ([dicts]): a dict of all their items
	HelperSet        = "$set"        // (iterable): a set
	HelperSlice      = "$slice"      // (start, stop, step): the index in x[start:stop:step]
	HelperTuple      = "$tuple"      // (iterable): a tuple
	HelperUnpack     = "$unpack"     // (value, shape): the value as nested tuples of that shape
	HelperUnpackEach = "$unpackEach" // (iterable, shape): the same for each element
	HelperVariable   = "$variable"   // (name[, value]): a box for a variable
	HelperNonlocal   = "$nonlocal"   // ([variables]): marks the boxes of an enclosing scope; it is never called
	HelperUnbind     = "$unbind"     // (variable): empties its box
	HelperKeywords   = "$keywords"   // ([dicts]): like HelperMerge, but no key may occur twice
	HelperAlias      = "$alias"      // (name): the result of a type statement
)

// The helpers of try, raise and with. See [BlockName] for what an outcome is.
const (
	HelperTry     = "$try"     // (block[, outcome being handled]): runs the block, and returns its outcome
	HelperFailed  = "$failed"  // (outcome): whether it is an exception
	HelperCatches = "$catches" // (outcome, types): whether its exception has one of the types
	HelperCaught  = "$caught"  // (outcome): its exception
	HelperProceed = "$proceed" // (outcome): raises its exception, or gives the value to return
	HelperRaise   = "$raise"   // ([exception[, cause]])
	HelperEnter   = "$enter"   // (manager): calls __enter__
	HelperExit    = "$exit"    // (manager, outcome): calls __exit__, and returns the outcome that remains
)

// The helpers of a generator function. All but the first take the generator first.
const (
	HelperResumable = "$resumable" // (closure): a generator
	HelperSuspended = "$suspended" // (): the number of the yield at which it is suspended, or 0
	HelperYield     = "$yield"     // (number, value): suspends it
	HelperYieldFrom = "$yieldFrom" // (number, iterable): suspends it until the iterable ends
	HelperReceive   = "$receive"   // (): ends the suspension; the value of the yield, or the loop's next element
	HelperLoop      = "$loop"      // (number, iterable): starts a for loop
	HelperAdvance   = "$advance"   // (number): whether that loop has another element
)

// The helpers of match. Each returns a tuple of the subject's parts, or None.
const (
	HelperMatchSequence = "$matchSequence" // (subject, length, index of the star or -1)
	HelperMatchMapping  = "$matchMapping"  // (subject, keys, whether there is a **rest)
	HelperMatchClass    = "$matchClass"    // (subject, class, number of positional patterns, attribute names)
)

// Ellipsis is the name that ... is lowered to. The evaluator provides its value.
const Ellipsis = "$ellipsis"

// Error is an error in a program, found while parsing or running it.
type Error struct {
	Line, Column int    // from 1; 0 if unknown
	Text         string // if a program has several errors, each further one is a line "line N: text"
	Calls        string // the call stack, innermost first: at most 10 lines of "name, line N"
	Assertion    bool   // an assert statement failed, and Text is its message
	Exception    any    // the evaluator's, while the error is an exception that the program may still catch
}

func (e *Error) Error() string {
	if e.Line == 0 {
		return e.Text
	}
	return fmt.Sprintf("line %d: %s", e.Line, e.Text)
}

// Module is a parsed program.
type Module struct {
	Doc string
	// File is the lowered top level. A method is a top-level function named
	// "Class.method".
	File      *syntax.File
	Classes   []*Class
	Functions []*Function // top-level functions
	Constants []Constant  // top-level names that are bound exactly once, to a literal

	imports     map[string][]imported
	errors      []*Error          // those that parsing found
	excused     map[string]bool   // the names on lines that could not be parsed
	unavailable map[string]*Error // the names whose imports failed
}

// Class is a class at the top level. Its attributes and methods include those
// that it inherits, after its own.
type Class struct {
	Name, Doc  string
	Line       int
	DataFields []string    // the fields that it declares as a dataclass
	Node       bool        // it is a kind of node; see [DecideNodes]
	Ancestors  []*Class    // those in the module, in the order in which they are searched
	Attributes []Constant  // those with a literal value
	Computed   []Constant  // the other attributes, without a Value
	Methods    []*Function // without static methods, class methods and the setters of properties

	bases     []syntax.Expr
	functions []*Function // every def in its body
	dataclass bool        // it or a base is one
	data      bool        // it has a base such as Enum or Exception
	inherited bool        // it is the base of another class
	annotated bool        // its body has annotations
}

// Function is a top-level function or a method.
type Function struct {
	Name, Doc string // Name does not include the class
	Line      int
	Params    []Param // the positional parameters, including self
	Variadic  bool    // it also has *args, **kwargs or keyword-only parameters
	Generator bool    // it has a yield
	Def       *syntax.DefStmt

	Decorators []string // the last name in each, such as "property" or "setter"
}

// Param is a positional parameter.
type Param struct {
	Name       string
	HasDefault bool
}

// Constant is a name with a literal value, as [Literal] returns it.
type Constant struct {
	Name  string
	Line  int
	Value any
	Expr  syntax.Expr // instead of Value, in [Class.Computed]; nil unless the statement is name = expression
}

// Literal returns the value of a literal in a lowered tree: nil, a bool, an
// int64, a float64, a string, or []any for a list, tuple or set of literals.
func Literal(e syntax.Expr) (value any, ok bool) {
	switch e := e.(type) {
	case *syntax.Literal:
		if _, tooBig := e.Value.(*big.Int); !tooBig {
			return e.Value, true
		}
	case *syntax.Ident:
		switch e.Name {
		case "None":
			return nil, true
		case "True", "False":
			return e.Name == "True", true
		}
	case *syntax.UnaryExpr:
		// The parser folds the sign into every number but a floating-point zero.
		if l, ok := e.X.(*syntax.Literal); ok && e.Op == syntax.MINUS && l.Token == syntax.FLOAT {
			return -l.Value.(float64), true
		}
	case *syntax.ListExpr:
		return literals(e.List)
	case *syntax.TupleExpr:
		return literals(e.List)
	case *syntax.CallExpr:
		if args, ok := HelperArgs(e, HelperSet); ok {
			return Literal(args[0])
		}
	}
	return nil, false
}

func literals(list []syntax.Expr) (any, bool) {
	values := make([]any, len(list))
	for n, e := range list {
		var ok bool
		if values[n], ok = Literal(e); !ok {
			return nil, false
		}
	}
	return values, true
}

// HelperArgs returns the arguments of e if it is a call of the named helper.
func HelperArgs(e syntax.Expr, helper string) ([]syntax.Expr, bool) {
	if call, ok := e.(*syntax.CallExpr); ok && isName(call.Fn, helper) {
		return call.Args, true
	}
	return nil, false
}

func isName(e syntax.Expr, name string) bool {
	id, ok := e.(*syntax.Ident)
	return ok && id.Name == name
}

func errorAt(pos syntax.Position, format string, args ...any) *Error {
	return &Error{Line: int(pos.Line), Column: int(pos.Col), Text: fmt.Sprintf(format, args...)}
}

// fail abandons the current statement, or the whole program if it is in none.
func fail(pos syntax.Position, format string, args ...any) {
	panic(errorAt(pos, format, args...))
}
