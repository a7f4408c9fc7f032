package program

import (
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"quorumlab/protocols/gotest"
	"quorumlab/protocols/outcome"
	"quorumlab/server/internal/coursework/grading"
)

func passedTest(name string, seeds int) gotest.TestResult {
	return gotest.TestResult{Name: name, Outcome: outcome.Passed, Passed: seeds}
}

func unsafeTest(name, place string, seed uint64) gotest.TestResult {
	return gotest.TestResult{Name: name, Outcome: outcome.Failed, Run: &gotest.Run{
		Seed: seed, CoursePassed: true, Symptom: "It passed.", Output: "output of " + name + "\n", Recording: "recording of " + name,
		Finding: &gotest.Finding{Kind: "vote not saved", Text: "s1 votes", Place: place, Why: []string{"1s first", "2s second"},
			Hint: "Save it.", Rule: "Figure 2.", Lesson: "elections"},
	}}
}

func failedTest(name string) gotest.TestResult {
	return gotest.TestResult{Name: name, Outcome: outcome.Failed, Run: &gotest.Run{Seed: 7, Symptom: "No leader in " + name + "."}}
}

func slowTest(name string) gotest.TestResult {
	return gotest.TestResult{Name: name, Outcome: outcome.NotChecked, Run: &gotest.Run{Seed: 7, Symptom: "It did not finish.",
		Finding: &gotest.Finding{Kind: "CPU limit reached", Text: "it was stopped", Detail: "a\nb", Hint: "Raise the limit."}}}
}

func reportOf(f gotestFlags, tests ...gotest.TestResult) *gotestReport {
	result := &gotest.Result{Outcome: outcome.Passed, FirstSeed: 7, Tests: tests, CPUSeconds: 1.5, VirtualSeconds: 200}
	for _, t := range tests {
		result.Outcome = outcome.Worse(result.Outcome, t.Outcome)
	}
	return New().newGotestReport(&f, result)
}

func pageOf(recording string) ([]byte, error) { return []byte("page with the " + recording), nil }

func TestACoursesFailureShowsTheWrongStepThenTheSymptomThenItsFiles(t *testing.T) {
	t.Chdir(t.TempDir())
	f := gotestFlags{Options: gotest.Options{Dir: "Al's labs/raft", CPULimit: 90 * time.Second}, out: "runs", verbose: true}
	r := reportOf(f, passedTest("TestA", 1), unsafeTest("TestB", "raft.go:1", 7), gotest.TestResult{Name: "TestC", Outcome: outcome.NotChecked})
	if err := r.save(pageOf); err != nil {
		t.Fatal(err)
	}
	want := `Output of TestB, seed 7:
output of TestB

FAILED: TestB, seed 7

Vote not saved: s1 votes.
  1. 1s first
  2. 2s second

What to change: Save it.
Rule: Figure 2.
Lesson: "Leader election: how Raft replaces a leader by majority vote". Run ` + "`quorumlab serve`" + `, then open http://localhost:8080/lessons/elections

WARNING: It passed.

open:   runs/TestB-7.html
saved:  runs/TestB-7.txt
output: runs/TestB-7.log
repeat: quorumlab gotest 'Al'\''s labs/raft' -run '^TestB$' -seed 7 -cpu-limit 1m30s

FAILED: 3 tests, with seed 7: 1 failed, 1 passed so far, 1 not reached. To go on after a failure, add -all.
`
	if got := r.text(); got != want {
		t.Errorf("got:\n%s\nwant:\n%s", got, want)
	}
	for extension, want := range map[string]string{"html": "page with the recording of TestB", "txt": "recording of TestB", "log": "output of TestB\n"} {
		if got, err := os.ReadFile("runs/TestB-7." + extension); string(got) != want {
			t.Errorf("%s: got %q, %v", extension, got, err)
		}
	}
}

func TestACoursesSummarySaysWhatWasAndWasNotChecked(t *testing.T) {
	all := gotestFlags{Options: gotest.Options{Dir: ".", All: true}}
	unread := reportOf(all, passedTest("TestA", 5))
	unread.Outcome, unread.Unchecked = outcome.NotChecked, []string{"The log could not be read."}
	for name, c := range map[string]struct {
		report *gotestReport
		parts  []string // in order
		absent string
	}{
		"a pass": {reportOf(all, passedTest("TestA", 5), passedTest("TestB", 5)),
			[]string{"PASSED: 2 tests, with seeds 7 to 11.\n", "1.50s of CPU time for 3m20s of virtual time", "`go test -race`"}, "TestA"},
		"unchecked rules": {unread,
			[]string{"NOT CHECKED: the course's tests all passed (1 test, with seeds 7 to 11)", "\nThe log could not be read.\n"}, "PASSED"},
		"a CPU limit": {reportOf(all, slowTest("TestA"), passedTest("TestB", 2)),
			[]string{"NOT CHECKED: TestA, seed 7\n", "    a\n    b\n", "no verdict", "NOT CHECKED: 2 tests, with seeds 7 to 8: 1 not checked, 1 passed.\n"},
			"What to change"},
		"repeated findings": {reportOf(all, slowTest("TestA"), unsafeTest("TestB", "raft.go:1", 7), failedTest("TestC"),
			unsafeTest("TestD", "raft.go:2", 7), unsafeTest("TestE", "raft.go:1", 8), failedTest("TestF")),
			[]string{"FAILED: TestB", "The same finding in:\n  TestE, seed 8. It passed.\n\nFAILED: TestC, seed 7\n\nNo leader in TestC.\n",
				"Also failed:\n  TestF, seed 7. No leader in TestF.\n\nFAILED: TestD", "NOT CHECKED: TestA", "5 failed, 1 not checked.\n"},
			"FAILED: TestE"},
		"habits": {reportOf(gotestFlags{timeout: "1m", verbose: true}, passedTest("TestA", 5)),
			[]string{"-timeout has no effect", "To see the output"}, "Output of"},
	} {
		text := c.report.text()
		rest, found := text, true
		for _, part := range c.parts {
			if _, rest, found = strings.Cut(rest, part); !found {
				t.Errorf("%s: %q is missing or misplaced:\n%s", name, part, text)
			}
		}
		if strings.Contains(text, c.absent) {
			t.Errorf("%s: unexpected %q:\n%s", name, c.absent, text)
		}
	}
}

func TestSavedRunsOfACourseAreKeptApartAndDoNotPileUp(t *testing.T) {
	t.Setenv("HOME", t.TempDir())
	t.Setenv("XDG_CACHE_HOME", t.TempDir())
	save := func(dir string, tests ...gotest.TestResult) *gotestReport {
		t.Helper()
		r := reportOf(gotestFlags{Options: gotest.Options{Dir: dir}}, tests...)
		if err := r.save(pageOf); err != nil {
			t.Fatal(err)
		}
		return r
	}
	count := func(dir string) int {
		entries, _ := os.ReadDir(dir)
		return len(entries)
	}
	other := save("other/raft", unsafeTest("TestA", "", 1)).Tests[0].Page
	var tests []gotest.TestResult
	for i := range savedFilesMax {
		tests = append(tests, unsafeTest(fmt.Sprint("Test", i), "", 1))
	}
	mine := filepath.Dir(save("mine/raft", tests...).Tests[0].Page)
	if got := count(mine); got != 2*len(tests)+1 {
		t.Errorf("one report with one finding left %d files", got)
	}
	entries, _ := os.ReadDir(mine)
	for _, entry := range entries { // a file's time is too coarse to order two reports so close together
		if err := os.Chtimes(filepath.Join(mine, entry.Name()), time.Time{}, time.Now().Add(-time.Minute)); err != nil {
			t.Fatal(err)
		}
	}
	last := save("mine/raft", unsafeTest("TestA", "", 1)).Tests[0].Page
	if got := count(mine); got != savedFilesMax || last == other || !exists(last) || !exists(other) {
		t.Errorf("got %d files, and the pages %s and %s", got, last, other)
	}
	for i := range cacheMax {
		save(fmt.Sprint(i, "/raft"), failedTest("TestA"))
	}
	if got := count(filepath.Dir(mine)); got != cacheMax {
		t.Errorf("got %d folders", got)
	}
}

func TestACoursesRunIsSavedEvenWithoutItsPage(t *testing.T) {
	r := reportOf(gotestFlags{out: t.TempDir()}, unsafeTest("TestA", "", 1))
	noSite := errors.New("no site")
	err := r.save(func(string) ([]byte, error) { return nil, noSite })
	if text := r.text(); !errors.Is(err, noSite) || strings.Contains(text, "open:") || !strings.Contains(text, "saved:") {
		t.Errorf("got %v:\n%s", err, text)
	}
}

type courseResults struct {
	Score  int
	Output string
	Tests  []grading.GradescopeTest
}

func readCourseResults(t *testing.T, path string) (results courseResults) {
	t.Helper()
	data, err := os.ReadFile(path)
	if err := errors.Join(err, json.Unmarshal(data, &results)); err != nil {
		t.Fatal(err)
	}
	return results
}

func TestACoursesTestEarnsAPointOnlyIfItPassesWithoutAFinding(t *testing.T) {
	f := gotestFlags{format: "text", gradescopeFlags: gradescopeFlags{gradescope: filepath.Join(t.TempDir(), "results.json")}}
	if err := f.complete([]string{"/autograder/raft"}); err != nil || !f.All || f.Seed != 1 {
		t.Fatalf("got %+v, %v", f, err)
	}
	r := reportOf(f, passedTest("TestA", 2), unsafeTest("TestB", "", 8), failedTest("TestC"), slowTest("TestD"))
	r.Unchecked = []string{"The log could not be read."}
	if err := r.writeGradescope(); err != nil {
		t.Fatal(err)
	}
	results := readCourseResults(t, f.gradescope)
	var got []string
	for i, test := range results.Tests {
		got = append(got, fmt.Sprintf("%s %d/%d %q %s", test.Name, test.Score, test.MaxScore, test.Status, test.Visibility))
		want := []string{"seeds 7 to 8", "quorumlab gotest . -run '^TestB$' -seed 8", "No leader in TestC.", "Not checked: "}[i]
		if !strings.Contains(test.Output, want) {
			t.Errorf("%s: want %q in %q", test.Name, want, test.Output)
		}
	}
	want := []string{`TestA (rules not checked) 1/1 "passed" after_due_date`, `TestB 0/1 "failed" after_due_date`, `TestC 0/1 "failed" after_due_date`,
		`TestD (not checked) 0/1 "" after_due_date`}
	if !slices.Equal(got, want) || results.Score != 1 || !strings.Contains(results.Output, r.Unchecked[0]) {
		t.Errorf("got %d points, %q, %q", results.Score, got, results.Output)
	}
}
