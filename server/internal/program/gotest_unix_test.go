//go:build linux || darwin

package program

import (
	"encoding/json"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"quorumlab/protocols/enginetest/prereq"
	"quorumlab/protocols/enginetest/testinput"
)

const exampleCourse = "../../../protocols/gotest/testdata/course"

func TestAnUnsafeRaftIsExplainedSavedAndRepeated(t *testing.T) {
	prereq.Require(t, prereq.Site)
	testinput.Files(t, exampleCourse)
	t.Setenv("BUG", "unsaved-vote")
	command := func(args ...string) (code int, stdout, stderr string) {
		var out, errs strings.Builder // without run's deadline, since the first build is slow
		code = withStreams(strings.NewReader(""), &out, &errs).Run(t.Context(), append([]string{"gotest"}, args...))
		return code, out.String(), errs.String()
	}
	out := filepath.Join(t.TempDir(), "new")
	code, text, stderr := command("-count=2", exampleCourse+"/src/raft/raft_test.go", "-run", "Election", "-seed", "3", "-out", out)
	_, repeat, _ := strings.Cut(text, "repeat: quorumlab gotest")
	repeat, _, _ = strings.Cut(repeat, "\n")
	if code != 1 || !strings.HasPrefix(text, "FAILED: TestElectionA, seed 3\n\nVote not saved: ") || !strings.Contains(text, "\nWARNING: ") {
		t.Fatalf("got %d, %q, %q", code, text, stderr)
	}
	if page, err := os.ReadFile(filepath.Join(out, "TestElectionA-3.html")); !strings.HasSuffix(strings.TrimSpace(string(page)), "</html>") {
		t.Errorf("no page was saved: %v", err)
	}

	results := filepath.Join(t.TempDir(), "results.json")
	flags := []string{"-format", "json", "-out", t.TempDir(), "-gradescope", results}
	code, encoded, stderr := command(append(flags, strings.Fields(strings.ReplaceAll(repeat, "'", ""))...)...)
	var report gotestReport
	if err := json.Unmarshal([]byte(encoded), &report); err != nil || code != 0 || len(report.Tests) != 1 {
		t.Fatalf("got %d, %v, %s, %s", code, err, encoded, stderr)
	}
	first, _ := os.ReadFile(filepath.Join(out, "TestElectionA-3.txt"))
	if second, _ := os.ReadFile(report.Tests[0].Recording); len(first) == 0 || string(first) != string(second) {
		t.Errorf("%s gave another run", repeat)
	}
	if got := readCourseResults(t, results); len(got.Tests) != 1 || !strings.Contains(got.Tests[0].Output, report.Tests[0].Run.Finding.Hint) {
		t.Errorf("got %+v", got)
	}
}

func TestASubmissionThatDoesNotBuildGetsTheCompilersMessage(t *testing.T) {
	dir := t.TempDir()
	writeLessonFile(t, dir, "go.mod", "module lab\n")
	writeLessonFile(t, dir, "raft_test.go", "package raft\n\nfunc {\n")
	results := filepath.Join(t.TempDir(), "results.json")
	code, stdout, stderr := run(t, "gotest", dir, "-gradescope", results)
	if got := readCourseResults(t, results); code != 2 || stdout != "" || got.Score != 0 || !strings.Contains(got.Output, "raft_test.go:3") {
		t.Errorf("got %d, %q, %q, %+v", code, stdout, stderr, got)
	}
}

func TestBadArgumentsOfGotestAreRefusedWithAFix(t *testing.T) {
	for args, want := range map[string]string{
		"-race":                         "run `go test -race` too",
		"./...":                         "only one package runs at a time; name its folder",
		"help child":                    "once for help, and once for child",
		". 3A":                          "use -run 3A",
		". –run 3A":                     "type -run",
		"nowhere":                       "there is no folder nowhere",
		"help -failfast -timeout 1m":    "help has no Go tests",
		"-run (":                        "-run: error parsing regexp",
		"-count 0":                      "expected a whole number from 1",
		"-cpu-limit 60":                 "such as 90s or 5m",
		"-format html":                  "expected text or json",
		"-visibility hidden":            "--visibility needs --gradescope",
		"-gradescope r -visibility now": "expected one of visible, ",
	} {
		code, stdout, stderr := run(t, append([]string{"gotest"}, strings.Fields(args)...)...)
		if code != 2 || stdout != "" || !strings.Contains(stderr, want) {
			t.Errorf("%s: got %d, %q, %q; want 2 and %q", args, code, stdout, stderr, want)
		}
	}
}
