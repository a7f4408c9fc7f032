// Package testkit is what the tests of the web front end and the screenshot command share: building and serving the
// site, running TypeScript under Node, and driving a page.
package testkit

import (
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"sync"
	"testing"

	"quorumlab/protocols/enginetest/prereq"
	"quorumlab/protocols/enginetest/testinput"
	"quorumlab/server/servertest/programtest"
)

// A Suite is a test package whose tests share one build of the program. The package must have these two functions:
//
//	func TestMain(m *testing.M)          { suite.Main(m) }
//	func TestPrerequisites(t *testing.T) { suite.Require(t) }
type Suite struct {
	// Needs are the prerequisites of all the package's tests, besides the site.
	Needs []prereq.Check
	// Setup starts what the tests share.
	Setup func(*Fixture) error

	recorded sync.Once
}

// A Fixture lasts as long as a suite's tests.
type Fixture struct {
	Dir     string // a temporary folder
	Program string // the path of the quorumlab binary

	mu       sync.Mutex
	cleanups []func()
}

// Cleanup registers a function to call after the last test. The last one registered is called first.
func (f *Fixture) Cleanup(cleanup func()) {
	f.mu.Lock()
	defer f.mu.Unlock()
	f.cleanups = append(f.cleanups, cleanup)
}

func (f *Fixture) cleanUp() {
	for _, cleanup := range slices.Backward(f.cleanups) {
		cleanup()
	}
}

// Main builds the program, calls Setup, runs the tests and exits. If a prerequisite is missing, it runs only
// TestPrerequisites, whichever tests were selected, and that test skips or fails for all of them.
func (s *Suite) Main(m *testing.M) {
	code, err := s.run(m)
	if err != nil {
		fmt.Fprintln(os.Stderr, "setting up the tests:", err)
		os.Exit(1)
	}
	os.Exit(code)
}

func (s *Suite) run(m *testing.M) (int, error) {
	flag.Parse()
	if flag.Lookup("test.list").Value.String() != "" {
		return m.Run(), nil
	}
	if err := prereq.First(s.checks()...); err != nil {
		if flag.Lookup("test.bench").Value.String() != "" {
			return 0, err // a benchmark is run for its result
		}
		for name, value := range map[string]string{"test.run": "^TestPrerequisites$", "test.skip": ""} {
			if err := flag.Set(name, value); err != nil {
				return 0, err
			}
		}
		return m.Run(), nil
	}
	dir, err := os.MkdirTemp("", "quorumlab-test-")
	if err != nil {
		return 0, err
	}
	defer os.RemoveAll(dir)
	f := &Fixture{Dir: dir, Program: filepath.Join(dir, "quorumlab")}
	if err := programtest.Build(f.Program); err != nil {
		return 0, err
	}
	defer f.cleanUp()
	if err := s.Setup(f); err != nil {
		return 0, err
	}
	return m.Run(), nil
}

func (s *Suite) checks() []prereq.Check { return append([]prereq.Check{prereq.Site}, s.Needs...) }

// Require checks the suite's prerequisites, and tells Go's test cache about them and about the program's sources. The
// go command records nothing that Main reads, so whatever opens a page calls this.
func (s *Suite) Require(t testing.TB) {
	t.Helper()
	prereq.Require(t, s.checks()...)
	s.recorded.Do(func() { testinput.Packages(t, "quorumlab/server/cmd/quorumlab") })
}
