package engine

import "quorumlab/protocols/engine/say"

// A Program is the source code of a protocol that a user wrote. Every scenario for such a protocol starts with it, so links, rooms
// and counterexamples carry the code.
type Program struct {
	// Source ends with a newline. It is empty in the protocol that stands for the language itself, which has no roles.
	Source string
	// Scenario is run if a text has a program and nothing else.
	Scenario string
	// Compile returns the protocol that another program in the same language declares. Its errors are of type *ProgramError.
	Compile func(source string) (*Protocol, error)
	// Generator compiles code that writes scenarios for this program, line by line, and returns a function that calls the named one of
	// its functions to write one. Errors from either are of type *ProgramError, with a line of source. It is nil if this process can't run
	// programs.
	Generator func(source string) (func(name string, run Generated) error, error)
}

// Generated is a run whose scenario is written while it runs.
type Generated interface {
	// Do carries out one more line of the scenario. The first is the cluster line, and another one starts a new run.
	Do(line string) error
	// Explain sets the sentence that a failed expectation is reported with.
	Explain(text string)
	// Now returns the time of the run.
	Now() Time
	// Advance lets a millisecond pass, and reports whether anything happened in it.
	Advance() (bool, error)
	// Goal returns the current value of a goal, which is written as on an expect line.
	Goal(text string) (int64, error)
	// Global returns the nodes, or nil before the cluster line.
	Global() *Global
	// Draw returns a random number below n, which depends only on the run's seed and the earlier draws.
	Draw(n uint64) uint64
}

// A ProgramError is an error in a user's program. A node or an invariant panics with one to end the run.
type ProgramError struct {
	Line, Column int    // from 1; Column is 0 if the whole line is at fault
	Text         string // Compile puts each further error on a separate line: "line N: text"
	Calls        string // the program's call stack, one call per line
}

func (e *ProgramError) Error() string { return say.Sprintf("line %d: %s", e.Line, e.Text) }

// RunBudget is the most work that a program may do in one run, in the units of its language. It applies to each counter of a Budget.
const RunBudget = 100_000_000

// A Budget counts the work that a program has done in a run or a search. The counters are separate because a replay repeats the
// steps without checking invariants, and must end at the same event.
type Budget struct {
	Steps, Invariants, Goals int64

	// Search says that the counters belong to the model checker, which enforces a larger limit itself.
	Search bool
}

// Total is the sum of the counters.
func (b *Budget) Total() int64 { return b.Steps + b.Invariants + b.Goals }

// Budget returns the counters of the run or search that the step belongs to.
func (o *Out) Budget() *Budget { return &o.budget }

// A SourceLine is a line of a program that a step executed.
type SourceLine struct {
	Line   int
	Effect string // what it did: "total: 3 → 4"; "" if nothing that lasts
}

// A Tracer is a node that runs a program.
type Tracer interface {
	// TraceStep is Step, and returns the lines that it executed, in order. If the step fails, they end at the error.
	TraceStep(in Input, out *Out) []SourceLine
}
