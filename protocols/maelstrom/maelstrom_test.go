package maelstrom

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"quorumlab/protocols/internal/trace"
	"quorumlab/protocols/outcome"
)

func TestAFailureIsShortenedButASeedAloneIsNot(t *testing.T) {
	t.Parallel()
	o := challenges()["3c"]
	o.Bin, o.Args = exampleModule(t), []string{"broadcast", "no-retry"}
	short := mustTest(t, o)
	o.Seed = 1
	whole := mustTest(t, o)
	if short.Verdict != "failed" || whole.Verdict != "failed" || short.Messages > whole.Messages/5 || whole.Seeds != 1 {
		t.Errorf("got %d messages: %s\nand %d: %s", short.Messages, describeResult(short), whole.Messages, describeResult(whole))
	}
}

func TestAHighRateFailsInAShortRunFirst(t *testing.T) {
	t.Parallel()
	o := challenges()["2"]
	o.Bin, o.Args = exampleModule(t), []string{"unique-ids", "no-node-id"}
	if r := mustTest(t, o); r.Verdict != "failed" || r.Seeds != 0 {
		t.Errorf("after %d runs of full length: %s", r.Seeds, describeResult(r))
	}
}

func TestAGoPackageRunsTwentySeedsInVirtualTime(t *testing.T) {
	t.Parallel()
	r := mustTest(t, Options{Workload: "echo", Bin: "example", Args: []string{"echo"}, NodeCount: 1, TimeLimit: time.Second})
	if r.Verdict != "passed" || r.Time != "virtual" || r.Seeds != 20 || len(r.Notes) > 0 {
		t.Errorf("%d seeds: %s", r.Seeds, describeResult(r))
	}
}

func TestAGoBinaryRunsOnceInRealTimeAndSuggestsItsFolder(t *testing.T) {
	t.Parallel()
	r := mustTest(t, Options{Workload: "echo", Bin: exampleProgram(t), Args: []string{"echo"}, TimeLimit: time.Second / 10})
	if r.Verdict != "passed" || r.Time != "real" || r.Seeds != 1 || !strings.Contains(strings.Join(r.Notes, ""), "package's folder") {
		t.Errorf("%d seeds: %s", r.Seeds, describeResult(r))
	}
}

func TestAPackageThatDoesNotCompileForWASIRunsInRealTimeAndSaysWhy(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	if err := os.CopyFS(dir, os.DirFS("example")); err != nil {
		t.Fatal(err)
	}
	for name, text := range map[string]string{"go.mod": "module node\ngo 1.27\n", "broken_wasip1.go": "package main\nvar _ = missing\n"} {
		if err := os.WriteFile(filepath.Join(dir, name), []byte(text), 0o666); err != nil {
			t.Fatal(err)
		}
	}
	o := Options{Workload: "echo", Bin: dir, Args: []string{"echo"}, NodeCount: 1, TimeLimit: time.Second / 10}
	if r := mustTest(t, o); r.Verdict != "passed" || r.Time != "real" || !strings.Contains(strings.Join(r.Notes, ""), "not compile for WASI") {
		t.Error(describeResult(r))
	}
	o.Time = "virtual"
	if _, err := Test(t.Context(), o); err == nil || !strings.Contains(err.Error(), "undefined: missing") {
		t.Errorf("got %v, want the compiler's error", err)
	}
}

func TestARunWithoutRequestsIsNotChecked(t *testing.T) {
	t.Parallel()
	r := mustTest(t, Options{Workload: "echo", Bin: exampleModule(t), Args: []string{"echo"}, NodeCount: 1, Rate: -1, Seeds: 2})
	if r.Verdict != "not checked" || r.Operations != 0 {
		t.Error(describeResult(r))
	}
}

func TestAFaultThatNeverHappensIsNotCheckedExceptByMaelstrom(t *testing.T) {
	t.Parallel()
	o := example(t, "1", 10)
	o.Nemesis, o.Seeds = []string{"partition"}, 2 // it has one node
	r := mustTest(t, o)
	if r.Outcome != outcome.NotChecked || r.Finding.Kind != "fault never injected" || !r.MaelstromPasses {
		t.Error(describeResult(r))
	}
	o.Maelstrom = true
	if r := mustTest(t, o); r.Outcome != outcome.Passed || r.MaelstromPasses || !strings.Contains(r.Repeat, " --maelstrom") {
		t.Error(describeResult(r))
	}
}

func TestAPassingSeedMakesUpOnlyForOneThatExercisedNothing(t *testing.T) {
	for kind, want := range map[string]outcome.Kind{
		"nothing to check": outcome.Passed, "fault never injected": outcome.Passed,
		"unanswered final read": outcome.NotChecked, "too many concurrent operations": outcome.NotChecked,
	} {
		var s summary
		for _, decisive := range []*trace.Finding{nil, {Severity: trace.NotChecked, Kind: kind}, nil} {
			s.add(&attempt{Run: &trace.Run{}, decisive: decisive})
		}
		if got := s.shown.outcome(); got != want {
			t.Errorf("with a seed that has %q, the test has %s, want %s", kind, got, want)
		}
	}
}
