// Package evidence describes how far each engine can be trusted: what it was modeled on, and how it compared with recorded runs of the
// real program. The site and the command line both present what this package returns.
//
// An engine counts as checked against a real server if it has a recorded run. The other levels are declared in
// basis.go, which may cite only what the engine's doc.go cites.
//
// A summary such as "3 of 5 expectations agree" counts expect and run until lines, and applies only to the unchanged
// scenario. A scenario that exists only in real/NAME.yaml runs as PROTOCOL/NAME, but only /evidence/PROTOCOL lists it.
package evidence

import (
	"errors"
	"fmt"
	"io/fs"
	"slices"
	"strings"
	"sync"

	"quorumlab/protocols/analysis/conformance"
)

// A Level is a kind of evidence. The levels are ordered from strongest to weakest.
type Level int

// The levels. Server is never declared: it follows from an engine's records.
const (
	Library       Level = iota // the engine runs the real library
	Server                     // scenarios were also run on the real program
	Source                     // the model follows the real program's source code
	Paper                      // the model follows a paper or a formal specification
	Documentation              // the model follows manuals and articles
	Unclassified               // a user's own engine
)

// An Engine is the evidence for one engine. Its files are read on first use. A nil Engine has no evidence.
type Engine struct {
	basis Basis
	files func() (contents, error)
}

type contents struct {
	cases      []Case
	impossible []Incident
}

// An Incident is an incident of a sandbox that no real server can undergo.
type Incident struct{ Title, Reason string }

// New returns the evidence for the engine with this basis, whose folder holds scenarios/ and real/.
func New(basis Basis, folder fs.FS) *Engine {
	return &Engine{basis, sync.OnceValues(func() (contents, error) { return read(folder) })}
}

// read returns the readable records even if others are not.
func read(folder fs.FS) (contents, error) {
	var (
		found    contents
		problems []error
	)
	for _, name := range conformance.Names(folder) {
		c, err := ReadCase(folder, name)
		if c != nil {
			found.cases = append(found.cases, *c)
		}
		problems = append(problems, err)
	}
	text, err := fs.ReadFile(folder, "real/impossible.txt")
	if !errors.Is(err, fs.ErrNotExist) {
		problems = append(problems, err)
	}
	for line := range strings.Lines(string(text)) {
		if title, reason, ok := strings.Cut(strings.TrimSpace(line), ": "); ok && !strings.HasPrefix(title, "#") {
			found.impossible = append(found.impossible, Incident{title, reason})
		}
	}
	return found, errors.Join(problems...)
}

func (e *Engine) contents() contents {
	if e == nil {
		return contents{}
	}
	found, _ := e.files() // Err reports it
	return found
}

// Err reports the files that could not be read. The other methods leave them out.
func (e *Engine) Err() error {
	if e == nil {
		return nil
	}
	_, err := e.files()
	return err
}

// Basis returns what the engine was built from.
func (e *Engine) Basis() Basis {
	if e == nil {
		return Basis{Level: Unclassified}
	}
	return e.basis
}

// Level returns the strongest evidence for the engine.
func (e *Engine) Level() Level {
	if e.Checked() && !e.basis.Aside {
		return min(Server, e.basis.Level)
	}
	return e.Basis().Level
}

// Checked reports whether any scenario was run on the real program.
func (e *Engine) Checked() bool { return len(e.Cases()) > 0 }

// Cases returns the recorded scenarios, in alphabetical order.
func (e *Engine) Cases() []Case { return e.contents().cases }

// Case returns the recorded scenario with this name, such as "comes-back", or nil.
func (e *Engine) Case(name string) *Case {
	cases := e.Cases()
	if i := slices.IndexFunc(cases, func(c Case) bool { return c.Name == name }); i >= 0 {
		return &cases[i]
	}
	return nil
}

// Impossible returns the sandbox's incidents that no real server can undergo.
func (e *Engine) Impossible() []Incident { return e.contents().impossible }

// Programs names the real programs of all records: "RabbitMQ 4.2.5".
func (e *Engine) Programs() string {
	var programs []string
	for _, c := range e.Cases() {
		if !slices.Contains(programs, c.Program) {
			programs = append(programs, c.Program)
		}
	}
	return strings.Join(programs, " and ")
}

// Totals adds up the tallies of all records.
func (e *Engine) Totals() Tallies {
	var all conformance.Record
	for _, c := range e.Cases() {
		all.Branches = append(all.Branches, c.Branches...)
	}
	return tallies(&all)
}

// A Case is a scenario with the results of its real runs.
type Case struct {
	*conformance.Record
	Name string // without the protocol: "comes-back"
	Text string // the scenario that was run
}

// ReadCase reads one recorded scenario from an engine's folder. It returns nil if there is no such record, or if the record holds
// only a scenario that has not been run yet.
func ReadCase(folder fs.FS, name string) (*Case, error) {
	if !slices.Contains(conformance.Names(folder), name) {
		return nil, nil
	}
	record, err := conformance.Read(folder, name)
	if err != nil || record.Runs == 0 {
		return nil, err
	}
	text, err := record.Text(folder, name)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", conformance.File(name), err)
	}
	return &Case{record, name, text}, nil
}

// Covers reports whether the real runs were runs of exactly this scenario. A nil Case covers nothing.
func (c *Case) Covers(text string) bool { return c != nil && c.Text == text }
