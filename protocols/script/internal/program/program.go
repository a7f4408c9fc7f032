// Package program reads a protocol's declaration from the syntax tree of a Python program. It evaluates nothing and does not import the
// evaluator, so a server can use it on programs from strangers.
//
// A protocol must list its roles, messages, timers and commands before it runs, so that a scenario can be checked against them. Here
// they come from names and signatures:
//
//	class Client:                         a role
//	    count = 2                         with two nodes by default
//	    def do_claim(self, name="ada"):   the command claim, with the field name
//	    def on_owner(self, sender, who):  the message owner
//	    def timer_give_up(self):          the timer give_up
//
// [Declare] returns the [engine.Protocol] that says so. Its nodes, invariants and goals come from a [Runtime], which package host
// implements.
package program

import (
	"errors"
	"slices"
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/scenario"
	"quorumlab/protocols/script/internal/python"
	"quorumlab/protocols/script/internal/record"
)

// ModuleBreak is the line that starts a second module, such as a lab's checks. The modules share their classes, but not
// their other globals, so neither can redefine what the other uses.
const ModuleBreak = scenario.ProgramEnd + " checks"

// Limits of a declaration. They keep parsing a scenario fast, whatever the program is.
const (
	classesMax  = 8
	methodsMax  = 100 // of one class
	fieldsMax   = 20  // of one handler
	paramsMax   = 50
	checksMax   = 32 // invariants, and goals
	nodesMax    = 25 // of one class
	statusesMax = 48
)

// A Program is what the syntax tree declares.
type Program struct {
	Modules []string // their sources; the second starts with empty lines, so that line numbers are those of the whole text
	Roles   []*Class
	Spec    *Class // nil if there is none
	Params  record.Params
	Hooks   []Function // named after_step

	Protocol *engine.Protocol

	ownLines     int             // of the first module
	inProperties []int           // the lines on which a property of a node calls nodes
	fixed        []string        // the constants that the declaration depends on
	unordered    map[string]bool // see Unordered
	listsFields  bool            // see ListsFields

	trees []*python.Module
	check *python.Class
}

// A Function is a top-level function.
type Function struct {
	Name         string
	Module, Line int
}

// A Runtime evaluates a program.
type Runtime interface {
	Node(c *Class, b engine.Birth) engine.Node
	Invariant(f Function) func(*engine.Global) error
	Goal(f Function) func(*engine.Global, any) int64
	Model() *engine.Model
	Stage(s *engine.Scene)
}

// A generating runtime can also run the code that generates a lab's scenarios: see [engine.Program].
type generating interface {
	Generator(source string) (func(string, engine.Generated) error, error)
}

// Language returns the protocol that stands for the language. newRuntime is called for each program that it compiles.
func Language(newRuntime func(*Program) Runtime) *engine.Protocol {
	compile := func(source string) (*engine.Protocol, error) { return Declare(source, newRuntime) }
	return &engine.Protocol{Name: scenario.Scripted, Title: defaultTitle, Program: &engine.Program{Compile: compile}}
}

// Declare returns the protocol that source declares. Errors are of type *engine.ProgramError.
func Declare(source string, newRuntime func(*Program) Runtime) (*engine.Protocol, error) {
	source = strings.TrimSuffix(source, "\n") + "\n"
	p := &Program{Modules: modules(source), Protocol: Language(newRuntime)}
	p.Protocol.Program.Source, p.ownLines = source, strings.Count(p.Modules[0], "\n")
	for _, step := range []func() error{p.parse, p.readClasses, p.checkListed, p.readParams, p.resolve, p.settleHandlers, p.scan, p.scanOrder,
		func() error { return p.attach(newRuntime(p)) }, p.readCheck, p.Protocol.Validate} {
		if err := step(); err != nil {
			return nil, Located(err)
		}
	}
	p.trees, p.check = nil, nil
	return p.Protocol, nil
}

func (p *Program) attach(r Runtime) error {
	if g, ok := r.(generating); ok {
		p.Protocol.Program.Generator = g.Generator
	}
	return p.declare(r)
}

func modules(source string) []string {
	first, second, found := strings.Cut(source, "\n"+ModuleBreak+"\n")
	if !found {
		return []string{source}
	}
	return []string{first + "\n", strings.Repeat("\n", strings.Count(first, "\n")+2) + second}
}

// InChecks reports whether a line is in the second module.
func (p *Program) InChecks(line int) bool { return len(p.Modules) > 1 && line > p.ownLines }

// replaced reports whether a module's Spec, Check, invariants and hook are ignored, because a lab's checks take their place.
func (p *Program) replaced(module int) bool { return module == 0 && len(p.Modules) > 1 }

func (p *Program) parse() error {
	for _, source := range p.Modules {
		tree, err := python.Parse(source)
		if err != nil && tree != nil { // add the undefined names
			return tree.Resolve(func(name string) bool {
				declares := func(m *python.Module) bool {
					return slices.ContainsFunc(m.Classes, func(c *python.Class) bool { return c.Name == name })
				}
				return slices.Contains(HostFunctions(), name) || declares(tree) || slices.ContainsFunc(p.trees, declares)
			})
		} else if err != nil {
			return err
		}
		p.trees = append(p.trees, tree)
	}
	return nil
}

// HostFunctions returns the names of the functions that the simulator gives to a program.
func HostFunctions() []string {
	return []string{"send", "set_timer", "cancel_timer", "done", "refuse", "choose", "now", "print", "nodes", "agree"}
}

// resolve reports undefined names before anything runs.
func (p *Program) resolve() error {
	names := HostFunctions()
	for _, c := range p.Roles {
		names = append(names, c.Name)
	}
	for _, tree := range p.trees {
		if err := tree.Resolve(func(name string) bool { return slices.Contains(names, name) }); err != nil {
			return err
		}
	}
	return nil
}

// Located converts an error of the language to the simulator's type. An error without a place is put on line 1.
func Located(err error) *engine.ProgramError {
	if e, ok := errors.AsType[*python.Error](err); ok {
		return &engine.ProgramError{Line: max(e.Line, 1), Column: e.Column, Text: e.Text, Calls: e.Calls}
	}
	if e, ok := errors.AsType[*engine.ProgramError](err); ok {
		return e
	}
	return &engine.ProgramError{Line: 1, Text: err.Error()}
}

// ErrorAt returns an error on a line of the program.
func ErrorAt(line int, format string, args ...any) *engine.ProgramError {
	return &engine.ProgramError{Line: line, Text: say.Sprintf(format, args...)}
}

// Lookup returns a function that finds the language under its name, and passes other names on to others, which may be nil.
// If others has a Go protocol with the language's name, that one is found instead.
func Lookup(language *engine.Protocol, others func(string) *engine.Protocol) func(string) *engine.Protocol {
	return func(name string) *engine.Protocol {
		var p *engine.Protocol
		if others != nil {
			p = others(name)
		}
		if name == scenario.Scripted && (p == nil || p.Name != name || p.Program != nil) {
			return language
		}
		return p
	}
}
