package cli

import (
	"bytes"
	"context"
	"encoding/json"
	"io"
	"os"
	"path"
	"regexp"
	"strings"
	"testing"

	"quorumlab/protocols/all"
	"quorumlab/protocols/scenario"
)

// runText runs a scenario from standard input.
func runText(t *testing.T, text string, args ...string) (code int, stdout, stderr string) {
	t.Helper()
	return runWith(t, text, append([]string{"run", "-"}, args...)...)
}

const (
	contention = "cluster mutex nodes=3 seed=1\ncommand n1 acquire\nrun until=inside limit=1s\nexpect inside n1\nrun 1s\n"
	broken     = "cluster mutex nodes=3 no-replies=true seed=1\ncommand n1 acquire\ncommand n2 acquire\nrun 1s\n"
	endless    = "cluster mutex nodes=3 limit=5\ncommand n1 acquire\nrun 1s\n"
)

func TestRunExitCodeReportsWhetherExpectationsHold(t *testing.T) {
	for name, c := range map[string]struct {
		text string
		code int
		says string // on standard error
	}{
		"as expected":           {contention, 0, ""},
		"an expectation fails":  {"cluster mutex nodes=3\nexpect inside n1\n", 1, "line 2: expect inside n1"},
		"a goal is not reached": {"cluster mutex nodes=3\nrun until=inside limit=1s\n", 1, "line 2: run until=inside limit=1s"},
		"an invariant breaks":   {broken, 1, ": mutual-exclusion is violated"},
		"an expected violation": {broken + "expect violated mutual-exclusion\n", 0, ""},
		"a limit ends it":       {endless, 1, "line 3: Run ended: it reached the limit of 5 events"},
		"an expected limit":     {endless + "expect ended events\n", 0, ""},
		"no scenario":           {"hello\n", 2, "line 1"},
		"empty input":           {"", 2, "cluster raft nodes=5"},
		"no such protocol":      {"cluster rft\n", 2, "line 1"},
		"an invalid action":     {"cluster mutex nodes=3\ncrash n9\n", 2, "line 2"},
		"too large":             {contention + strings.Repeat("# long\n", 1<<20), 2, "the text is too large"},
		"terminal escape codes": {"cluster mutex nodes=3\n\x1b]0;owned\a\n", 2, "line 2"},
	} {
		code, stdout, stderr := runText(t, c.text)
		if code != c.code || !strings.Contains(stderr, c.says) || c.says == "" && stderr != "" {
			t.Errorf("%s: got %d, %q; want %d, %q", name, code, stderr, c.code, c.says)
		}
		if (stdout == "") != (c.code == 2) {
			t.Errorf("%s: want standard output only if the scenario is valid; got %q", name, stdout)
		}
		if i := strings.IndexFunc(stdout+stderr, func(r rune) bool { return r < ' ' && r != '\n' }); i >= 0 {
			t.Errorf("%s: control characters came through: %q", name, stdout+stderr)
		}
	}
}

func TestAnEndlessInputIsRejected(t *testing.T) {
	var errs bytes.Buffer
	m := newTestMain(endlessComment{}, io.Discard, &errs)
	if code := m.Run(t.Context(), []string{"run", "-"}); code != 2 || !strings.Contains(errs.String(), "the text is too large") {
		t.Errorf("got %d, %q", code, errs.String())
	}
}

type endlessComment struct{}

func (endlessComment) Read(b []byte) (int, error) { return copy(b, "# and on\n"), nil }

func TestAScenarioIsABuiltInOneAFileOrStandardInput(t *testing.T) {
	file := t.TempDir() + "/mine.txt"
	if err := os.WriteFile(file, []byte(contention), 0o600); err != nil {
		t.Fatal(err)
	}
	_, piped, _ := runText(t, contention)
	if code, stdout, stderr := run(t, "run", file); code != 0 || stdout != piped {
		t.Errorf("%s: got %d, %q, %q; want %q", file, code, stdout, stderr, piped)
	}
	if code, stdout, stderr := run(t, "run", "mutex/contention"); code != 0 || stdout == "" {
		t.Errorf("mutex/contention: got %d, %q, %q", code, stdout, stderr)
	}
	code, _, stderr := run(t, "run", "mutex/contantion\x1b[2J")
	if code != 2 || !strings.Contains(stderr, "quorumlab list scenarios") || strings.Contains(stderr, "\x1b") {
		t.Errorf("no such scenario: got %d, %q", code, stderr)
	}
	if code, _, stderr := run(t, "run", "mutex/contantion"); code != 2 || !strings.Contains(stderr, `did you mean "mutex/contention"?`) {
		t.Errorf("a misspelled scenario: got %d, %q", code, stderr)
	}
	if code, _, stderr := run(t, "run", t.TempDir()); code != 2 || stderr == "" {
		t.Errorf("a folder: got %d, %q", code, stderr)
	}
}

// Each engine's package runs all its scenarios twice (scenariotest.File), so one per protocol is enough to test --hash.
func TestEveryBuiltInScenarioParsesAndOnePerProtocolIsDeterministic(t *testing.T) {
	_, list, _ := run(t, "list", "scenarios")
	library, err := newTestMain(nil, nil, nil).library()
	if err != nil {
		t.Fatal(err)
	}
	seen := map[string]bool{}
	for line := range strings.Lines(list) {
		name := strings.Fields(line)[0]
		text, _ := library.Text(name)
		script, err := scenario.Parse(text, all.Protocol)
		if err != nil {
			t.Errorf("%s: %v", name, err)
			continue
		}
		if seen[script.Cluster.Protocol.Name] {
			continue
		}
		seen[script.Cluster.Protocol.Name] = true
		code, first, stderr := run(t, "run", name, "--hash")
		if code == 2 || !regexp.MustCompile(`\A[0-9a-f]{16}\n\z`).MatchString(first) {
			t.Errorf("%s: got %d, %q, %q", name, code, first, stderr)
		}
		if _, second, _ := run(t, "run", "--hash", name); second != first {
			t.Errorf("%s: %s, then %s", name, first, second)
		}
	}
	if len(seen) != len(all.Playable()) {
		t.Errorf("expected a scenario of each of %d protocols, got %d", len(all.Playable()), len(seen))
	}
}

func TestTheSeedFlagChangesTheRunOnlyIfTheSeedDiffers(t *testing.T) {
	_, own, _ := runText(t, contention, "--hash")
	if _, same, _ := runText(t, contention, "--hash", "--seed", "1"); same != own {
		t.Errorf("passing the scenario's own seed gives %s, want %s", same, own)
	}
	if _, other, _ := runText(t, contention, "--hash", "--seed", "2"); other == own {
		t.Error("seeds 1 and 2 give the same run")
	}
	unseeded := strings.Replace(contention, " seed=1", "", 1)
	if _, given, _ := runText(t, unseeded, "--hash", "--seed", "1"); given != own {
		t.Errorf("a seed for a scenario without one gives %s, want %s", given, own)
	}
	for _, bad := range []string{"-1", "x", "", "18446744073709551616"} {
		if code, _, stderr := runText(t, contention, "--seed", bad); code != 2 || !strings.Contains(stderr, "must be a non-negative integer") {
			t.Errorf("--seed %q: got %d, %q", bad, code, stderr)
		}
	}
}

func TestJSONOutputHasEverythingInTheTextOutput(t *testing.T) {
	_, text, _ := runText(t, broken)
	_, hash, _ := runText(t, broken, "--hash")
	code, stdout, _ := runText(t, broken, "--format", "json")
	var got jsonRun
	if err := json.Unmarshal([]byte(stdout), &got); err != nil || code != 1 {
		t.Fatalf("%d, %v in\n%s", code, err, stdout)
	}
	if output, card, _ := strings.Cut(text, "\nTwo holders (broken): "); got.Output != output || !strings.HasPrefix(card, got.Branches[0].Answer.Title) {
		t.Errorf("got %+v for the text\n%s", got, text)
	}
	if got.Hash+"\n" != hash || got.OK || got.Seed != 1 || got.Scenario != "-" {
		t.Errorf("got %+v", got)
	}
	if len(got.Failures) != 1 || got.Failures[0].Line == 0 || !strings.Contains(got.Failures[0].Text, "mutual-exclusion") {
		t.Errorf("failures: %+v", got.Failures)
	}
	if len(got.Branches) != 1 || got.Branches[0].Name != "main" || got.Branches[0].Events == 0 ||
		got.Branches[0].Ended == nil || got.Branches[0].Ended.Reason != "violated" {
		t.Errorf("branches: %+v", got.Branches)
	}
	_, stdout, _ = runText(t, contention, "--format", "json")
	got = jsonRun{}
	if err := json.Unmarshal([]byte(stdout), &got); err != nil || !got.OK || len(got.Branches) != 1 || len(got.Branches[0].Lines) != 1 || !*got.Branches[0].Lines[0].OK {
		t.Errorf("%v in\n%s", err, stdout)
	}
	if !strings.Contains(stdout, `"failures": []`) {
		t.Errorf("want an empty list of failures:\n%s", stdout)
	}
}

func TestAnInterruptedRunExitsImmediately(t *testing.T) {
	ctx, cancel := context.WithCancel(context.Background())
	cancel()
	in, _ := io.Pipe() // reads block forever
	var errs bytes.Buffer
	m := newTestMain(in, io.Discard, &errs)
	if code := m.Run(ctx, []string{"run", "-"}); code != 1 || !strings.Contains(errs.String(), "interrupted") {
		t.Errorf("got %d, %q", code, errs.String())
	}
}

func TestListPrintsProtocolsAndScenarios(t *testing.T) {
	code, stdout, _ := run(t, "list", "protocols")
	if code != 0 || !regexp.MustCompile(`(?m)^mutex +\S`).MatchString(stdout) || !regexp.MustCompile(`(?m)^raft +\S`).MatchString(stdout) {
		t.Errorf("protocols: got %d,\n%s", code, stdout)
	}
	code, stdout, _ = run(t, "list", "scenarios", "--json")
	var scenarios []listItem
	if err := json.Unmarshal([]byte(stdout), &scenarios); code != 0 || err != nil || len(scenarios) < 3 {
		t.Fatalf("scenarios: got %d, %v in\n%s", code, err, stdout)
	}
	_, stdout, _ = run(t, "list", "scenarios")
	for i, line := range strings.Split(strings.TrimSpace(stdout), "\n") {
		s := scenarios[i]
		want := s.Title
		if s.Title == strings.ReplaceAll(path.Base(s.Name), "-", " ") { // it has no title of its own
			want = s.About
		}
		if strings.Fields(line)[0] != s.Name || !strings.HasSuffix(strings.TrimSpace(line), want) || s.Protocol == "" || s.Title == "" {
			t.Errorf("line %d is %q, in JSON %+v", i+1, line, s)
		}
	}
	for _, args := range [][]string{{"list"}, {"list", "nodes"}, {"list", "protocols", "scenarios"}} {
		if code, _, stderr := run(t, args...); code != 2 || !strings.Contains(stderr, " protocols, scenarios or experiments") {
			t.Errorf("%q: got %d, %q", args, code, stderr)
		}
	}
}

func TestRunPrintsLamportOrVectorClocks(t *testing.T) {
	for clocks, line := range map[string]string{
		"lamport": `(?m)^9\.352ms +n2 +2 +n2 queues n1's request and replies\.$`,
		"vector":  `(?m)^9\.352ms +n2 +\[1 1 0\] +n2 queues n1's request and replies\.$`,
	} {
		code, stdout, stderr := runText(t, contention, "--clocks", clocks)
		if code != 0 || stderr != "" || !regexp.MustCompile(line).MatchString(stdout) {
			t.Errorf("%s: got %d, %q, %q", clocks, code, stderr, stdout)
		}
	}
	if code, _, stderr := runText(t, contention, "--clocks", "wall"); code != 2 || !strings.Contains(stderr, `--clocks "wall": expected lamport or vector`) {
		t.Errorf("an unknown clock: got %d, %q", code, stderr)
	}
	if code, _, stderr := runText(t, contention, "--clocks", "vector", "--hash"); code != 2 || !strings.Contains(stderr, "cannot be combined with --against, --hash") {
		t.Errorf("clocks and a hash: got %d, %q", code, stderr)
	}
}

func TestRunPrintsTraceSpansOrNodeLogs(t *testing.T) {
	const order = "cluster saga latency=10ms\nskew n2 offset=-30ms\ncommand c1 buy\nrun until=idle\n"
	for option, want := range map[string]string{
		"--spans": `c1: buy                ━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━  0ms to 80ms
  c1 → n1: PlaceOrder  ····━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━·····  10ms to 70ms
    n1 → n2: Charge        ·····━·····                           20ms
    n1 → n3: Reserve                 ·····━·····                 40ms
    n1 → n4: Ship                              ·····━·····       60ms
`,
		"--logs": "-10ms  n2  n2 charges $40 to c1's card for o1. [caused by n1 at 10ms, below]\n0ms    c1  c1 orders a chair.\n",
	} {
		if code, stdout, stderr := runText(t, order, option); code != 0 || stderr != "" || !strings.HasPrefix(stdout, want) {
			t.Errorf("%s: got %d, %q,\n%s", option, code, stderr, stdout)
		}
		for _, other := range [][]string{{"--hash"}, {"--format", "json"}, {"--against", "mutex/contention"}} {
			if code, stdout, stderr := runText(t, order, append(other, option)...); code != 2 || stdout != "" || !strings.Contains(stderr, option+" cannot be combined with --against, --hash, --format json") {
				t.Errorf("%s with %s: got %d, %q", option, other, code, stderr)
			}
		}
	}
	for _, two := range [][]string{{"--spans", "--logs"}, {"--clocks", "vector", "--spans"}, {"--logs", "--clocks", "lamport"}} {
		if code, _, stderr := runText(t, order, two...); code != 2 || !strings.Contains(stderr, " cannot be combined\n") {
			t.Errorf("%s: got %d, %q", two, code, stderr)
		}
	}
	const events = "cluster saga latency=10ms style=choreographed\ncommand c1 buy\nrun until=idle\n"
	if _, stdout, _ := runText(t, events, "--spans"); !strings.Contains(stdout, "context lost: caused by PlaceOrder on n1\n") {
		t.Errorf("without context propagation: got\n%s", stdout)
	}
	if _, stdout, _ := runText(t, events, "--spans", "--carry", "timers"); strings.Contains(stdout, "lost") || !strings.Contains(stdout, "  n4 → n1: OrderShipped") {
		t.Errorf("with context propagation: got\n%s", stdout)
	}
	for want, wrong := range map[string][]string{"--carry: expected": {"--spans", "--carry", "pigeon"}, "--carry requires --spans": {"--carry", "timers"}} {
		if code, _, stderr := runText(t, events, wrong...); code != 2 || !strings.Contains(stderr, want) {
			t.Errorf("%s: got %d, %q", wrong, code, stderr)
		}
	}
	const unsaid = "cluster saga\ncut c1 n1\ncommand c1 buy\nrun 1ms\n"
	if _, stdout, _ := runText(t, unsaid, "--spans"); !strings.Contains(stdout, "0ms, no response\n") || !strings.Contains(stdout, "0ms, not received\n") {
		t.Errorf("a request that is lost: got\n%s", stdout)
	}
}
