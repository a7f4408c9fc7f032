package cli

import (
	"bytes"
	"encoding/json"
	"os"
	"strings"
	"testing"

	"quorumlab/protocols/all"
)

// runRecorded runs a command on a program whose Raft has the records of the server's tests.
func runRecorded(t *testing.T, args ...string) (code int, stdout, stderr string) {
	t.Helper()
	var out, errs bytes.Buffer
	m := &Main{Name: quorumlab, Entries: []Entry{{all.Protocol("raft"), os.DirFS("../routes/testdata/evidence")}}, Stdout: &out, Stderr: &errs}
	code = m.Run(t.Context(), append([]string{"run"}, args...))
	return code, out.String(), errs.String()
}

const failoverSummary = "Checked against etcd 3.6.17: 1 of 3 expectations agrees (2 unobserved); 1 time differs"

func TestRunReportsACheckOnStandardErrorAndOnlyForTheUnchangedScenario(t *testing.T) {
	_, plain, stderr := runRecorded(t, "../routes/testdata/evidence/scenarios/failover.txt")
	if plain == "" || stderr != "" {
		t.Fatalf("as a file: got %q and %q", plain, stderr)
	}
	if code, stdout, stderr := runRecorded(t, "raft/failover"); code != ExitOK || stdout != plain || !strings.HasPrefix(stderr, failoverSummary+".") {
		t.Errorf("got %d, %q and %q", code, stdout, stderr)
	}
	if code, _, stderr := runRecorded(t, "raft/edge"); code != ExitOK || !strings.Contains(stderr, "1 of 1 expectation agrees") {
		t.Errorf("a scenario that exists only in a record: got %d and %q", code, stderr)
	}
	for _, flags := range []string{"--seed 7", "--seed 7 --format json", "--hash"} {
		code, stdout, stderr := runRecorded(t, strings.Fields("raft/failover "+flags)...)
		if code != ExitOK || strings.Contains(stdout, "etcd 3.6.17") || stderr != "" {
			t.Errorf("%s: got %d, %q and %q", flags, code, stdout, stderr)
		}
	}
}

func TestRunRealPrintsBothColumns(t *testing.T) {
	const want = failoverSummary + `.
5 runs of etcd 3.6.17 with the client clientv3 3.6.17, slowed down 6 times; real times are divided by 6. The test runner lagged by at most 39ms.

branch main
cluster raft nodes=3
SCENARIO             SIMULATOR  REAL         VERDICT
crash n1
run until=leader     yes        yes          agrees
  time               200ms      900ms to 2s  differs
    The election timer is <random>.
run 10m
    The real runs ended this wait after 45s.
expect messages < 9  7          -            unobserved

branch torn
cluster raft nodes=3
Not run on real servers: A real disk does not tear.
SCENARIO          SIMULATOR  REAL  VERDICT
expect leader n2  yes        -     unobserved
`
	if code, stdout, stderr := runRecorded(t, "raft/failover", "--real"); code != ExitOK || stdout != want || stderr != "" {
		t.Errorf("got %d, %q and\n%s", code, stderr, stdout)
	}
	if code, stdout, _ := runText(t, contention, "--real"); code != ExitOK || stdout != "Not checked against a real server.\n" {
		t.Errorf("without a record: got %d and %q", code, stdout)
	}
	for _, flags := range []string{"--seed 7", "--hash", "--logs"} {
		if code, _, stderr := runRecorded(t, strings.Fields("raft/failover --real "+flags)...); code != ExitUsage || !strings.Contains(stderr, "cannot be combined") {
			t.Errorf("%s: got %d and %q", flags, code, stderr)
		}
	}
}

func TestRunJSONIncludesTheRealRuns(t *testing.T) {
	_, stdout, stderr := runRecorded(t, "raft/failover", "--format", "json")
	var run jsonRun
	if err := json.Unmarshal([]byte(stdout), &run); err != nil || run.Real == nil || len(run.Real.Comparisons) != 4 || stderr != "" {
		t.Fatalf("got %s, %q and %v", stdout, stderr, err)
	}
	if r := run.Real; r.Summary != failoverSummary || r.Expectations != (jsonTally{Agree: 1, Unobserved: 2}) || r.Comparisons[1].Real[1] != "900ms" {
		t.Errorf("got %+v", r)
	}
}
