// Package interp runs programs in a subset of Python on Starlark's virtual
// machine, with Python's semantics and within a budget.
//
// Starlark provides control flow, variables and the data types. This package
// provides the operators, built-in functions and methods, and each of them
// charges the budget before it does its work. Results, errors and charges are
// the same on every platform.
//
// Inside the package an error is a panic with a *python.Error, which every
// exported method recovers. A try statement recovers only those that are Python's
// exceptions; see [Interpreter.fail].
//
// For example, Starlark's own operator never sees "ab" * n. Package meter has
// rewritten the expression as $*["ab"][n], which calls this package. That charges
// for the length of the result first, so a huge n ends in an error instead of
// exhausting memory.
package interp

import (
	"fmt"
	"maps"

	"go.starlark.net/starlark"
	"go.starlark.net/syntax"

	"quorumlab/protocols/script/internal/meter"
	"quorumlab/protocols/script/internal/python"
)

// StepBudget is the number of units available after each [Interpreter.Reset]. A
// unit is roughly a syntax node, an element or 8 bytes of a string.
const StepBudget = 1_000_000

const (
	callsMax     = 100 // nested calls
	depthMax     = 64  // nesting of a value that is compared, printed or frozen
	bytesPerUnit = 8
)

type value = starlark.Value

// Options configures [Load].
type Options struct {
	// Host holds the names that the host predeclares, including print and the
	// program's classes.
	Host starlark.StringDict
	// Overrides replaces the values of the module's constants of these names.
	Overrides starlark.StringDict
	// OnLine, if not nil, is called before each line runs, including each elif and
	// each return to the head of a loop. It does not change the units spent.
	OnLine func(line int)
	// Draw returns a random number below n, where 2 <= n <= 2**53. It is the source
	// of the module random, except for streams that the program seeds.
	Draw func(n uint64) (uint64, error)
}

// Interpreter is a loaded program. Only one goroutine may use it at a time.
type Interpreter struct {
	thread      starlark.Thread
	predeclared starlark.StringDict
	host        starlark.StringDict
	units       []*unit
	constants   constantTable
	factories   map[place]value
	steps       []meter.Step
	onLine      func(line int)
	spent       int64
	operands    []value // the left operands of the operations under way
	stopping    bool    // loops are ending early; see meter.OpStop
	nesting     int     // iterators that are waiting for other iterators
	calls       []int   // for each stack depth with a function, how many calls are nested there
	tallies     map[value]*tally
	keyIndexes  map[value]*keyIndex

	handling  *thrown // the exception whose except or finally block is running
	reporting bool    // __str__ of an uncaught exception is running

	withoutBoolKeys  starlark.Sequence // a table in which no twin need be sought; only saves time
	writes, removals int               // in any dict or set, so that a loop notices changes

	loading      bool              // a module's top level is running
	classes      map[string]*Class // those that a top level created, by key
	newClasses   []*Class          // defined by the module that is being loaded
	newInstances []*Instance       // its constants
	wrappers     map[string]*Class // by the name of the built-in type
	mixedKeys    bool              // an instance may equal a key of a built-in type
	looseKeys    bool              // a loose key has been hashed; only saves time
	equatable    int               // how many instances with an __eq__ have been hashed
	printing     []*Instance       // those whose fields are being printed

	members map[memberKey]value // the library members that the program has used
	draw    func(n uint64) (uint64, error)
	random  randomStream // of the functions of the module random
}

// A unit is one module of a program.
type unit struct {
	file      *syntax.File        // metered
	variables starlark.StringDict // the globals, including those that the program can't name
	globals   starlark.StringDict
	seeding   seeding
}

// Load parses a program, runs its top level within one [StepBudget] and freezes
// its globals. An error is a *python.Error.
func Load(source string, o Options) (*Interpreter, error) {
	i := &Interpreter{predeclared: starlark.StringDict{}, host: o.Host, onLine: o.OnLine}
	i.members, i.draw = map[memberKey]value{}, o.Draw
	i.constants, i.factories = newConstantTable(), map[place]value{}
	for name, d := range functions {
		i.predeclared[name] = &builtin{i: i, definition: d}
	}
	i.predeclared["None"], i.predeclared["True"], i.predeclared["False"] = starlark.None, starlark.True, starlark.False
	i.predeclared["__name__"] = starlark.String(python.ModuleName)
	i.predeclared["object"], i.predeclared["NotImplemented"] = objectClass, notImplemented
	i.classes, i.wrappers = map[string]*Class{}, map[string]*Class{}
	i.thread.SetLocal(interpreterKey, i)
	i.predeclared[python.Ellipsis] = ellipsis{}
	i.declareOperations()
	i.declareExceptions()
	maps.Copy(i.predeclared, o.Host)
	if err := i.load(source, o.Overrides); err != nil {
		return nil, err
	}
	return i, nil
}

// Add loads another module as [Load] does. It has its own globals, but the
// modules can use each other's objects and functions, and share one budget. Its
// line numbers must start after the earlier modules' last line.
func (i *Interpreter) Add(source string) error {
	i.Reset()
	return i.load(source, nil)
}

// Extend predeclares more of the host's names for the modules that are added
// from now on, and replaces [Options.Draw].
func (i *Interpreter) Extend(draw func(n uint64) (uint64, error), host starlark.StringDict) {
	maps.Copy(i.host, host)
	maps.Copy(i.predeclared, host)
	i.draw = draw
}

func (i *Interpreter) load(source string, overrides starlark.StringDict) error {
	m, err := python.Parse(source)
	if m == nil { // otherwise Resolve reports its errors too
		return err
	}
	if err := m.Resolve(i.host.Has); err != nil {
		return err
	}
	u := &unit{seeding: findSeeding(m)}
	i.override(m, overrides)
	i.units = append(i.units, u)
	return i.run(m, u)
}

// override makes the statements that define constants read predeclared values.
func (i *Interpreter) override(m *python.Module, overrides starlark.StringDict) {
	replaced := map[string]value{}
	for _, c := range m.Constants {
		replaced[c.Name] = overrides[c.Name]
	}
	for _, stmt := range m.File.Stmts {
		if a, ok := stmt.(*syntax.AssignStmt); ok {
			if id, ok := a.LHS.(*syntax.Ident); ok && replaced[id.Name] != nil {
				name := "$override." + id.Name
				i.predeclared[name] = replaced[id.Name]
				a.RHS = &syntax.Ident{NamePos: id.NamePos, Name: name}
			}
		}
	}
}

func (i *Interpreter) run(m *python.Module, u *unit) (err error) {
	defer i.catch(&err, i.mark())
	i.loading, i.newClasses, i.newInstances = true, nil, nil
	defer func() { i.loading = false }()
	u.file, i.steps = meter.Apply(m.File, i.steps...)
	// Resolve has checked the names. One may still be read before its first
	// assignment, as in x += 1 at the top level, which is an error when it runs.
	program, err := starlark.FileProgram(u.file, func(string) bool { return true })
	i.check(err)
	u.variables, err = program.Init(&i.thread, i.predeclared)
	i.check(err)
	u.globals = maps.Clone(u.variables)
	unbox(u.globals)
	return i.freezeGlobals(m, u.globals)
}

// Globals returns the first module's frozen globals. A method is under "Class.method".
func (i *Interpreter) Globals() starlark.StringDict { return i.GlobalsOf(0) }

// GlobalsOf returns the frozen globals of a module.
func (i *Interpreter) GlobalsOf(module int) starlark.StringDict { return i.units[module].globals }

// Reset starts a fresh [StepBudget].
func (i *Interpreter) Reset() {
	i.spent, i.tallies, i.keyIndexes, i.random = 0, nil, nil, randomStream{}
}

// Observe replaces [Options.OnLine].
func (i *Interpreter) Observe(onLine func(line int)) { i.onLine = onLine }

// Spent returns the units spent since the last Reset.
func (i *Interpreter) Spent() int64 { return i.spent }

// Charge spends units on behalf of a host function.
func (i *Interpreter) Charge(units int) (err error) {
	defer i.catch(&err, i.mark())
	i.charge(max(units, 0))
	return nil
}

// Call calls a function. An error is a *python.Error on the innermost line of
// the program. An error from the host keeps its text, and also its line if it is
// or wraps a *python.Error that has one.
func (i *Interpreter) Call(fn starlark.Value, args ...starlark.Value) (result starlark.Value, err error) {
	defer i.catch(&err, i.mark())
	return i.call(fn, args...), nil
}

// Line returns the line that is running, or 0 if the program is not running.
func (i *Interpreter) Line() int {
	for depth := range i.thread.CallStackDepth() {
		if line := i.thread.DebugFrame(depth).Position().Line; line > 0 {
			return int(line)
		}
	}
	return 0
}

// Bind returns the method fn bound to self.
func (i *Interpreter) Bind(fn, self starlark.Value) starlark.Value {
	return &boundMethod{fn: fn, self: self}
}

// Elements returns the elements of any iterable in a new slice, and charges for them.
func (i *Interpreter) Elements(v starlark.Value) (elements []starlark.Value, err error) {
	defer i.catch(&err, i.mark())
	return i.elements(v), nil
}

// Str returns Python's str(v), and charges for it.
func (i *Interpreter) Str(v starlark.Value) (s string, err error) {
	defer i.catch(&err, i.mark())
	return i.str(v), nil
}

// TypeName returns Python's name for the type of v.
func TypeName(v starlark.Value) string {
	if _, ok := v.(starlark.String); ok {
		return "str"
	}
	if x, ok := v.(*Instance); ok {
		return x.class.name
	}
	return v.Type()
}

func (i *Interpreter) charge(units int) {
	if int64(units) > StepBudget-i.spent {
		i.exhausted()
	}
	i.spent += int64(units)
}

func (i *Interpreter) exhausted() {
	i.spent = StepBudget
	i.fail("this step exceeded its budget of 1,000,000 operations; look for an endless loop or a very large value")
}

func (i *Interpreter) chargeBytes(n int) { i.charge(n / bytesPerUnit) }

// product multiplies two sizes. A result too large for any budget is clamped.
func product(a, b int) int {
	const tooLarge = 1 << 30
	if b > 0 && a > tooLarge/b {
		return tooLarge
	}
	return a * b
}

func (i *Interpreter) call(fn value, args ...value) value {
	i.charge(3)
	result, err := starlark.Call(&i.thread, fn, args, nil)
	i.check(err)
	return result
}

// step runs meter.OpStep.
func (i *Interpreter) step(index value) value {
	n, _ := index.(starlark.Int).Int64()
	s := &i.steps[n]
	if s.Line != 0 && i.onLine != nil {
		i.onLine(s.Line)
	}
	if s.Entry {
		i.enterFunction(s.Block)
	}
	i.charge(s.Units)
	return starlark.True
}

// enterFunction limits nested calls. Starlark's stack also has frames for
// built-in functions and bound methods, which don't count.
func (i *Interpreter) enterFunction(block bool) {
	top := i.thread.CallStackDepth()
	for len(i.calls) <= top {
		i.calls = append(i.calls, 0)
	}
	if i.calls[top] = 1; block {
		i.calls[top] = 0
	}
	for up := 1; up < top; up++ {
		if fn, ok := i.thread.DebugFrame(up).Callable().(*starlark.Function); ok {
			if fn.Name() != topLevelName {
				i.calls[top] += i.calls[top-up]
			}
			break
		}
	}
	if i.calls[top] > callsMax {
		text := fmt.Sprintf("RecursionError: more than %d nested calls; check the base case, or use a loop", callsMax)
		panic(locate(&python.Error{Text: text}, i.thread.CallStack()[:top-1])) // on the line of the call
	}
}
