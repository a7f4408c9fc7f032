package main

import (
	"errors"
	"os/exec"
	"regexp"
	"slices"
	"strings"
	"testing"
)

var verdictLine = regexp.MustCompile(`(?m)^(PASSED|FAILED) in \w+:`)

// runFixture runs the first half of a fixture's tests. It returns the output before the verdict, and the verdict without its time.
func runFixture(t *testing.T, o options) (log, verdict string) {
	t.Helper()
	o.goCommand = "go"
	var out strings.Builder
	err := run(o, fixtureTable(), &out)
	at := verdictLine.FindStringIndex(out.String())
	if at == nil {
		t.Fatalf("no verdict: %v\n%s", err, &out)
	}
	log, verdict = out.String()[:at[0]], verdictLine.ReplaceAllString(out.String()[at[0]:], "$1:")
	if failed := strings.HasPrefix(verdict, "FAILED"); failed != errors.Is(err, errFailed) || !failed && err != nil {
		t.Errorf("got the error %v with the verdict\n%s", err, verdict)
	}
	return log, verdict
}

func expectText(t *testing.T, got, want string) {
	t.Helper()
	if got != want {
		t.Errorf("got\n%s\nwant\n%s", got, want)
	}
}

func expectParts(t *testing.T, log string, parts ...string) {
	t.Helper()
	for _, want := range parts {
		if !strings.Contains(log, want) {
			t.Errorf("the output lacks %q:\n%s", want, log)
		}
	}
}

func TestAFailureIsReportedAfterTheOtherJobsWithACommandThatRepeatsIt(t *testing.T) {
	root := newFixture(t)
	write(t, root, map[string]string{"more/more_test.go": testFile("TestMore:a,b(1),b")})
	t.Setenv("FAIL", "TestMore/b(1)")
	log, verdict := runFixture(t, options{root: root, after: "tools"})
	const command = `go test ./more -run '^TestMore$/^b\(1\)$'`
	expectText(t, verdict, "FAILED: 2 tests passed, 1 failed, 0 skipped.\nTo run again what failed:\n  "+command+"\n")
	expectParts(t, log, "--- FAIL: TestMore/b(1)", "failed on purpose", "\nFAIL\tscratch/more", "\nok  \tscratch/web/pages", "\nmake tools")
	if strings.Contains(log, "=== RUN") || strings.Contains(log, "--- PASS") || strings.Contains(log, "selected by") {
		t.Errorf("the output is verbose:\n%s", log)
	}

	repeated := ran(t, func() error {
		rerun := exec.Command("sh", "-c", command+" -vet=off")
		if rerun.Dir = root; rerun.Run() == nil {
			return errors.New("the command passed")
		}
		return nil
	})
	if !slices.Equal(repeated, []string{"TestMore/b(1)"}) {
		t.Errorf("the command ran %q", repeated)
	}
}

func TestACompileErrorACrashAndAFailedTargetFailTheRun(t *testing.T) {
	root := newFixture(t)
	write(t, root, map[string]string{"broken/a_test.go": testFile("TestA") + "var _ = undeclared", "Makefile": "late side:\n\t@false\n"})
	t.Setenv("CRASH", "TestHome")
	log, verdict := runFixture(t, options{root: root, beside: "side", after: "late"})
	expectParts(t, log, "undefined: undeclared", "panic: crashed on purpose")
	expectParts(t, verdict, "FAILED: ", "\n  go test ./broken\n", "\n  go test ./web/pages -run '^TestHome$'\n", "\n  make side\n", "\n  make late\n")
}

func TestMissingPrerequisitesAreListedAlsoFromCachedResults(t *testing.T) {
	root := newFixture(t)
	write(t, root, map[string]string{
		"more/more_test.go": testFile("TestNeedsTool", "TestNeedsToolToo", "TestSlow"),
		"Makefile":          "lint:\n\t@echo 'missing prerequisite: lint needs a linter' >&2\n",
	})
	const want = "PASSED: 2 tests passed, 0 failed, 3 skipped.\nSkipped for a missing prerequisite:\n" +
		"  lint needs a linter\n  tests in more: no tool\n" +
		"`make test-all` runs the remaining tests, and `make test-plan` lists them.\n"
	_, verdict := runFixture(t, options{root: root, before: "lint"})
	expectText(t, verdict, want)

	log, verdict := runFixture(t, options{root: root, before: "lint"})
	expectParts(t, log, "scratch/more\t(cached)")
	expectText(t, verdict, want)
}
