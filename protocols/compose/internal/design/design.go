// Package design reads the declarations of a system: its parts, and the services and visitors that use them. It knows the grammar, and
// nothing about engines. Package plan checks what the names refer to.
//
// Indentation makes the tree. A handler and each line inside it are a [Statement], whose [Verb] says which of its fields are set:
//
//	service api instances=2        a Service
//	  on read                      Verb On, Target "read", and a Body of two statements
//	    call cache get key=$key    Verb Call, Target "cache", Command "get key=$key"
//	    missing                    Verb Missing, with a Body and an Else
//	      call db get key=$key
//	    else
//	      work 1ms
//
// A command stays a list of words, since only its engine can say what they mean. Statements keep their lines and words their
// columns, so that later errors can point into the text, and package edit can change single lines of it.
package design

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
)

// The limits of a design.
const (
	MaxComponents = 24 // parts, services and visitors together
	MaxStatements = 400
	MaxDepth      = 12
	MaxName       = 20
)

// A Design is what the declarations say. Its line numbers count from 1 at the first line after the system line.
type Design struct {
	Parts    []*Part
	Services []*Service // including visitors
	Lines    int        // the last line that declares something
}

// A Part is a cluster of an engine: `part log kafka broker=3`.
type Part struct {
	Line     int
	Name     string
	Engine   engine.Word
	Settings []engine.Word
}

// A Service is a group of machines that run handlers. Visitors are a service outside the system, where requests start.
type Service struct {
	Line, LastLine int
	Name           string
	Visitors       bool
	Options        Options
	Handlers       []*Statement // with the verb On or Every
}

// Options are the settings on a service line.
type Options struct {
	Instances int    `min:"1" max:"16" help:"machines that run the service"`
	Behind    string `help:"the proxy that balances requests across the instances; without one, callers take them in turn"`
	Threads   int    `min:"1" max:"100000" help:"requests that an instance handles at once"`
	Queue     int    `min:"0" max:"100000" help:"requests that wait for a thread; further ones are rejected"`
	Pool      int    `min:"1" max:"100" help:"connections to each part whose clients run one command at a time"`
	Price     int    `min:"0" max:"1000000" help:"cost of one instance, in no particular unit"`
}

// DefaultOptions are those of a service whose line gives none.
func DefaultOptions() Options {
	return Options{Instances: 1, Threads: 200, Queue: 100, Pool: 10, Price: 30}
}

// A Verb is a statement's first word.
type Verb string

// The verbs. On and Every start handlers.
const (
	On           Verb = "on"
	Every        Verb = "every"
	Work         Verb = "work"
	Wait         Verb = "wait"
	Call         Verb = "call"
	Ask          Verb = "ask"
	Fail         Verb = "fail"
	Parallel     Verb = "parallel"
	Retry        Verb = "retry"
	Timeout      Verb = "timeout"
	Guard        Verb = "guard"
	Try          Verb = "try"
	Missing      Verb = "missing"
	Above        Verb = "above"
	Each         Verb = "each"
	SingleFlight Verb = "single-flight"
	Transaction  Verb = "transaction"
)

// Verbs lists the verbs of the statements inside a handler.
func Verbs() []Verb {
	return []Verb{Work, Wait, Call, Ask, Fail, Parallel, Retry, Timeout, Guard, Try, Missing, Above, Each, SingleFlight, Transaction}
}

// HasBody reports whether statements follow inside one with this verb.
func (v Verb) HasBody() bool { return v != Work && v != Wait && v != Call && v != Ask && v != Fail }

// HasElse reports whether an else block may follow the body.
func (v Verb) HasElse() bool { return v == Try || v == Missing || v == Above }

// A Statement is a handler, or one step of it.
type Statement struct {
	Line, LastLine int
	Verb           Verb

	Target  engine.Word   // On: a route or a part. Call, Guard, Transaction: a part. Ask: a service
	Route   engine.Word   // Ask: the route. On: what reads= names, if given
	Command []engine.Word // Call
	As      string        // Call, Ask: the variable that keeps the result. Each: the one that keeps the value
	Time    engine.Dist   // Every, Work, Wait, Timeout
	N       int           // Retry: attempts. Above: the threshold. Each: the most values
	Reason  string        // Fail: why it rejects the request, if given
	Policy  RetryPolicy

	Others   []engine.Word // Transaction: the parts after Target, which make it a two-phase commit
	Recovery bool          // Transaction: the coordinator logs its decision, and resolves in-doubt transactions

	Body, Else []*Statement
}

// A RetryPolicy is the settings on a retry line.
type RetryPolicy struct {
	Attempts   int               `arg:"true" min:"1" max:"1000" help:"attempts in all, including the first"`
	Pause      engine.Dist       `help:"time between attempts"`
	Backoff    engine.Duration   `min:"0ms" max:"1h" help:"adds a random pause of up to this, doubling with each retry"`
	MaxBackoff engine.Duration   `min:"1ms" max:"1h" help:"where the doubling stops"`
	Budget     engine.PerMillion `max:"100%" help:"retries allowed per first attempt, on each instance; 0% is no budget"`
}

// ErrorAt makes the error for a word of a line. A zero word stands for the whole line.
func ErrorAt(line int, at engine.Word, format string, args ...any) error {
	return &engine.ProgramError{Line: line, Column: at.Column, Text: say.Sprintf(format, args...)}
}
