package gotest

import (
	"strconv"
	"time"

	"quorumlab/protocols/internal/shell"
)

// The defaults of [Options].
const (
	DefaultSeeds    = 10
	DefaultCPULimit = time.Minute
)

// Options say which tests to run, and how. Only Dir is required.
type Options struct {
	Dir string // the folder of the package, such as src/raft
	Run string // a regular expression that selects tests, as for go test -run

	// Each test runs with Seeds consecutive seeds. Without a Seed, the first is chosen at random, and Seeds defaults to DefaultSeeds.
	// With one, it defaults to 1.
	Seed  uint64
	Seeds int

	All      bool          // the other tests go on after one has failed
	NoChecks bool          // the course's tests alone decide, and the rules of Raft are not checked
	CPULimit time.Duration // of one test with one seed, in whole seconds
	Parallel int           // how many runs at once; the default is one per core

	// Progress, if not nil, gets a short line whenever the work advances. Calls do not overlap.
	Progress func(status string)
}

// Repeat returns the arguments of quorumlab gotest that make one run again, quoted for a shell.
func (o Options) Repeat(test string, seed uint64) string {
	words := []string{o.Dir, "-run", "^" + test + "$", "-seed", strconv.FormatUint(seed, 10)}
	if o.NoChecks {
		words = append(words, "-no-checks")
	}
	if o.CPULimit != 0 {
		words = append(words, "-cpu-limit", o.CPULimit.String())
	}
	return shell.Line(words...)
}
