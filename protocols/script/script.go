// Package script runs protocols that are written in a subset of Python. web/docs/users/python.md is the language reference.
//
// A text holds a program, a line ====, and a scenario. To run one, give the scenario parser a lookup function that knows the language:
//
//	s, err := scenario.Parse(text, script.Lookup(nil))
//
// Under internal/, python parses the program, and program reads the protocol's roles and messages from its syntax tree. In a run,
// host makes a node of each instance of a class, interp evaluates its handlers, and meter charges their work to a budget.
//
// The program's protocol, s.Cluster.Protocol, works wherever a Go engine does: in runs, searches and enginetest.Run. A process that
// must not evaluate programs uses package declare instead.
package script

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/script/internal/host"
	"quorumlab/protocols/script/internal/program"
)

// Language returns the protocol that stands for the language. It has no roles, and is only good for compiling programs.
func Language() *engine.Protocol { return program.Language(host.New) }

// Lookup extends a function that finds protocols by name, so that scenario.Parse also accepts programs. others may be nil.
func Lookup(others func(name string) *engine.Protocol) func(name string) *engine.Protocol {
	return program.Lookup(Language(), others)
}

// Compile returns the protocol that a program declares. Errors are of type *engine.ProgramError.
func Compile(source string) (*engine.Protocol, error) { return program.Declare(source, host.New) }
