package gotest

import (
	"cmp"
	"context"
	"flag"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"runtime"
	"slices"
	"strings"
	"sync"
	"testing"

	"quorumlab/protocols/enginetest/testinput"
	"quorumlab/protocols/gotest/internal/checkout"
	"quorumlab/protocols/outcome"
)

var seeds = flag.Int("seeds", 4, "how many seeds the correct fixture, and the recordings of each bug, are tried with")

const fixture = "testdata/course"

// seedsMax bounds the search for a bug. Any edit changes the runs, so it is far more than the rarest bug needs.
const seedsMax = 300

// binaries has a function for each lab of the fixture, which builds it the first time.
var binaries = map[string]func() (string, error){}

func TestMain(m *testing.M) {
	if runtime.GOOS != "linux" && runtime.GOOS != "darwin" {
		fmt.Println("virtual time needs Linux or macOS")
		return
	}
	if dir := os.Getenv(parentVariable); dir != "" {
		runAsParent(dir)
		return
	}
	os.Unsetenv("BUG")
	os.Unsetenv("VERBOSE")
	for _, lab := range []string{"raft", "daemons"} {
		temp, remove, err := makeTemp()
		if err != nil {
			panic(err)
		}
		defer remove()
		binaries[lab] = sync.OnceValues(func() (string, error) { return checkout.Build(context.Background(), labDir(lab), temp) })
	}
	m.Run()
}

func labDir(lab string) string { return filepath.Join(fixture, "src", lab) }

// binary returns a lab's test binary. Other builds wait for the raft lab's, so that the seeded library is compiled only once.
func binary(t *testing.T, lab string) string {
	t.Helper()
	testinput.Files(t, fixture)
	_, err := binaries["raft"]()
	must(t, err)
	path, err := binaries[lab]()
	must(t, err)
	return path
}

// newTester returns what Test has before it searches a lab of the fixture. The first seed defaults to 1.
func newTester(t *testing.T, lab string, o Options, env ...string) *tester {
	t.Helper()
	o.Dir, o.Seed, o.Parallel = labDir(lab), cmp.Or(o.Seed, 1), cmp.Or(o.Parallel, 1)
	must(t, o.complete())
	tr := &tester{Options: o, temp: t.TempDir(), binary: binary(t, lab), env: slices.Concat(os.Environ(), env)}
	must(t, tr.list(t.Context()))
	return tr
}

func searchLab(t *testing.T, lab string, o Options, env ...string) *Result {
	t.Helper()
	r, err := newTester(t, lab, o, env...).search(t.Context())
	must(t, err)
	return r
}

// failedRun returns the run with which a search failed.
func failedRun(t *testing.T, r *Result) *Run {
	t.Helper()
	i := slices.IndexFunc(r.Tests, func(test TestResult) bool { return test.Outcome == outcome.Failed })
	if i < 0 || r.Outcome != outcome.Failed {
		t.Fatalf("want a failure, got %s", describe(r))
	}
	return r.Tests[i].Run
}

func wantPass(t *testing.T, r *Result) {
	t.Helper()
	if r.Outcome != outcome.Passed || len(r.Unchecked) > 0 {
		t.Fatalf("want a pass, got %s", describe(r))
	}
}

func describe(r *Result) string {
	text := fmt.Sprintf("%s, unchecked %q, notes %q", r.Outcome, r.Unchecked, r.Notes)
	for _, test := range r.Tests {
		text += fmt.Sprintf("\n%s: %s after %d seeds", test.Name, test.Outcome, test.Passed)
		if test.Run != nil {
			text += fmt.Sprintf("; seed %d: %s %+v", test.Run.Seed, test.Run.Symptom, test.Run.Finding)
		}
	}
	return text
}

// A tree has files' texts by their paths, with slashes.
type tree map[string]string

func readTree(t *testing.T, dir string) tree {
	t.Helper()
	files := tree{}
	must(t, fs.WalkDir(os.DirFS(dir), ".", func(name string, entry fs.DirEntry, err error) error {
		if err != nil || entry.IsDir() {
			return err
		}
		text, err := os.ReadFile(filepath.Join(dir, name))
		files[name] = string(text)
		return err
	}))
	return files
}

// replace edits the Go files, with pairs of a regular expression and its replacement. Each must match somewhere.
func (files tree) replace(t *testing.T, pairs ...string) tree {
	t.Helper()
	for pair := range slices.Chunk(pairs, 2) {
		expression, found := regexp.MustCompile(pair[0]), false
		for name, text := range files {
			if strings.HasSuffix(name, ".go") && expression.MatchString(text) {
				files[name], found = expression.ReplaceAllString(text, pair[1]), true
			}
		}
		if !found {
			t.Fatalf("the fixture has no %s", pair[0])
		}
	}
	return files
}

// write saves the files in a new folder, and returns that.
func (files tree) write(t *testing.T, folder string) string {
	t.Helper()
	binary(t, "raft")
	dir := filepath.Join(t.TempDir(), folder)
	for name, text := range files {
		path := filepath.Join(dir, name)
		must(t, os.MkdirAll(filepath.Dir(path), 0o777))
		must(t, os.WriteFile(path, []byte(text), 0o666))
	}
	return dir
}

// lineWith returns the place of the only line in the fixture's Raft that ends with a text, as in "raft.go:12".
func lineWith(t *testing.T, end string) string {
	t.Helper()
	var places []string
	for name, text := range readTree(t, labDir("raft")) {
		for i, line := range strings.Split(text, "\n") {
			if strings.HasSuffix(line, end) {
				places = append(places, fmt.Sprintf("%s:%d", name, i+1))
			}
		}
	}
	if len(places) != 1 {
		t.Fatalf("want one line that ends with %q, got %v", end, places)
	}
	return places[0]
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func wantMatch(t *testing.T, what, text string, expressions ...string) {
	t.Helper()
	for _, expression := range expressions {
		if !regexp.MustCompile(expression).MatchString(text) {
			t.Errorf("%s does not match %s:\n%s", what, expression, text)
		}
	}
}

// buildTester is like newTester for another checkout, which it builds.
func buildTester(t *testing.T, o Options, env ...string) *tester {
	t.Helper()
	must(t, o.complete())
	tr := &tester{Options: o, temp: t.TempDir(), env: slices.Concat(os.Environ(), env)}
	var err error
	tr.binary, err = checkout.Build(t.Context(), o.Dir, tr.temp)
	must(t, err)
	must(t, tr.list(t.Context()))
	return tr
}
