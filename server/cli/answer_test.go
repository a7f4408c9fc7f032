package cli

import (
	"encoding/json"
	"strings"
	"testing"
)

func TestRunEndsWithTheAnswer(t *testing.T) {
	_, stdout, _ := runText(t, "cluster single-copy server=1 latency=50ms\ncommand c1 put value=x\nrun 1s\ncrash n1\nrestart n1\nrun 1s\n")
	for _, want := range []string{"\nData lost (broken): The only copy of x was lost in the crash.\n", "\n  Values lost: 1 x\n",
		"\nWhy:\n  1. n1 stores x in memory and acknowledges it. (50 ms)\n"} {
		if !strings.Contains(stdout, want) {
			t.Errorf("want %q in\n%s", want, stdout)
		}
	}
	_, stdout, _ = run(t, "run", "single-copy/two-servers", "--format", "json")
	var got jsonRun
	if err := json.Unmarshal([]byte(stdout), &got); err != nil {
		t.Fatal(err)
	}
	if a := got.Branches[0].Answer; a == nil || a.Verdict != "broken" || len(a.Counters) != 4 || len(a.Why) != 3 {
		t.Errorf("got %+v", a)
	}
}

func TestRunPrintsTheFixOnRequest(t *testing.T) {
	_, stdout, _ := run(t, "run", "kafka/acks-1", "--fix")
	if !strings.Contains(stdout, "\nFix: acks=all") {
		t.Errorf("want a fix in\n%s", stdout)
	}
	if _, plain, _ := run(t, "run", "kafka/acks-1"); !strings.HasPrefix(stdout, plain) || strings.Contains(plain, "Fix") {
		t.Errorf("without --fix, got\n%s", plain)
	}
	_, stdout, _ = run(t, "run", "kafka/acks-1", "--fix", "--format", "json")
	var got jsonRun
	if err := json.Unmarshal([]byte(stdout), &got); err != nil {
		t.Fatal(err)
	}
	if fix := got.Branches[0].Answer.Fix; fix == nil || !strings.HasPrefix(fix.Settings, "acks=all") {
		t.Errorf("got %+v", fix)
	}
	if code, _, stderr := run(t, "run", "kafka/acks-1", "--fix", "--hash"); code == 0 || !strings.Contains(stderr, "--fix") {
		t.Errorf("with --hash, got %d and %q", code, stderr)
	}
}
