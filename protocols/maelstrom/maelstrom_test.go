package maelstrom

import (
	"os"
	"path/filepath"
	"reflect"
	"strings"
	"testing"
	"time"

	"quorumlab/protocols/maelstrom/internal/trace"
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

func TestTheVerdictIsTheFirstFailureOrElseTheFirstLackOfOne(t *testing.T) {
	const failure, warning, unchecked = trace.Failure, trace.Warning, trace.NotChecked
	for _, c := range []struct {
		found  []trace.Severity
		strict bool
		want   []string // the decisive finding, or "", and then the others
	}{
		{nil, true, []string{""}},
		{[]trace.Severity{warning}, false, []string{"", "a"}},
		{[]trace.Severity{warning, warning}, true, []string{"a", "b"}},
		{[]trace.Severity{failure, failure, warning}, true, []string{"a", "b", "c"}},
		{[]trace.Severity{warning, unchecked}, false, []string{"b", "a"}},
		{[]trace.Severity{warning, unchecked}, true, []string{"a"}},
	} {
		var findings []trace.Finding
		for i, severity := range c.found {
			findings = append(findings, trace.Finding{Severity: severity, Kind: "abc"[i : i+1]})
		}
		decisive, others := decide(findings, c.strict)
		got := []string{""}
		if decisive != nil {
			got[0] = decisive.Kind
		}
		for _, f := range others {
			got = append(got, f.Kind)
		}
		if !reflect.DeepEqual(got, c.want) {
			t.Errorf("%v, strict=%v: got %q, want %q", c.found, c.strict, got, c.want)
		}
	}
}
