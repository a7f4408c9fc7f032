package gotest

import "time"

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
