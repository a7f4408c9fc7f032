package main

import (
	"errors"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

// ran returns, sorted, the fixture's tests and subtests that run while a function does. The new value of RAN also keeps the
// go command from reusing a result.
func ran(t *testing.T, during func() error) []string {
	t.Helper()
	log := filepath.Join(t.TempDir(), "ran")
	write(t, filepath.Dir(log), map[string]string{"ran": ""})
	t.Setenv("RAN", log)
	if err := during(); err != nil {
		t.Fatal(err)
	}
	names, err := os.ReadFile(log)
	if err != nil {
		t.Fatal(err)
	}
	return slices.Sorted(strings.FieldsSeq(string(names)))
}

func TestTheTwoHalvesRunEveryTestExactlyOnce(t *testing.T) {
	root := newFixture(t)
	git(t, root, "init", "--quiet")
	// The table knows none of these: a test, a fuzz test and a package that were added after it was written.
	commit(t, root, map[string]string{
		"web/pages/later_test.go": testFile("TestLater:raft,other") + `func FuzzLater(f *testing.F) { f.Add(1); f.Fuzz(func(t *testing.T, _ int) { ran.Run(t, "") }) }`,
		"later/later_test.go":     testFile("TestLaterPackage"),
	})
	write(t, root, map[string]string{"protocols/raft/scenarios/b.txt": "", "web/src/room/new.ts": ""})

	all := ran(t, func() error { _, err := output(root, "go", "test", "-vet=off", "./..."); return err })
	first := ran(t, func() error { return run(options{root: root, goCommand: "go"}, fixtureTable(), io.Discard) })
	rest := ran(t, func() error { return run(options{root: root, goCommand: "go", rest: true}, fixtureTable(), io.Discard) })

	want := []string{"TestDraw/lesson/elections/a", "TestDraw/lesson/interview/split", "TestDraw/raft/a", "TestDraw/raft/b_c",
		"TestHome", "TestLaterPackage", "TestRaft", "TestRoom", "TestSmall"}
	if !slices.Equal(first, want) {
		t.Errorf("the first half ran %q, want %q", first, want)
	}
	if both := slices.Sorted(slices.Values(slices.Concat(first, rest))); !slices.Equal(both, all) {
		t.Errorf("the halves ran\n%q\nand go test ./... ran\n%q", both, all)
	}
}

func TestNoTestRunsInADryRunOrAfterAFailedSetupOrWithAStaleTable(t *testing.T) {
	root := newFixture(t)
	write(t, root, map[string]string{"Makefile": "tools:\n\t@false\n"})
	stale := fixtureTable()
	stale.sampleLessons = []string{"gone"}
	var out strings.Builder
	tests := ran(t, func() error {
		for _, o := range []options{{root: root, goCommand: "go", rest: true}, {root: root, goCommand: "go", before: "tools"}} {
			var out strings.Builder
			err := run(o, fixtureTable(), &out)
			if !errors.Is(err, errFailed) || !strings.HasSuffix(out.String(), "no tests ran.\nTo run again what failed:\n  make tools\n") {
				t.Errorf("failed setup: got %v\n%s", err, &out)
			}
		}
		if err := run(options{root: root, goCommand: "go"}, stale, io.Discard); err == nil || !strings.Contains(err.Error(), "table.go is out of date") {
			t.Errorf("stale table: got %v", err)
		}
		return run(options{root: root, goCommand: "go", dryRun: true}, fixtureTable(), &out)
	})
	if len(tests) > 0 || !strings.Contains(out.String(), "'-run=^(TestHome)$' ./web/pages\n") {
		t.Errorf("%q ran, and the dry run printed\n%s", tests, &out)
	}
	if !strings.Contains(strings.Join(strings.Fields(out.String()), " "), "rooms 2 tests selected by web/src/room") {
		t.Errorf("the dry run does not list the suites that are left out:\n%s", &out)
	}
}

func TestJobsDoNotBreakEachOthersLines(t *testing.T) {
	var out strings.Builder
	each := func(line string) { out.WriteString(line) }
	a, b := &lineWriter{each: each}, &lineWriter{each: each}
	io.WriteString(a, "a1\nok  ")
	io.WriteString(b, "b1\nb2\n")
	io.WriteString(a, "a2\n")
	if want := "a1\nb1\nb2\nok  a2\n"; out.String() != want {
		t.Errorf("got %q, want %q", &out, want)
	}
}
