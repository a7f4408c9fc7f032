package program

import (
	"encoding/json"
	"os"
	"path/filepath"
	"reflect"
	"strings"
	"testing"

	"quorumlab/protocols/enginetest/prereq"
	"quorumlab/protocols/enginetest/testinput"
)

const exampleNode = "../../../protocols/maelstrom/example"

func TestAFailedNodeIsExplainedSavedAndRepeated(t *testing.T) {
	prereq.Require(t, prereq.Site)
	testinput.Files(t, exampleNode)
	out := filepath.Join(t.TempDir(), "new", "3c.txt")
	command := "test -w broadcast --bin " + exampleNode + " --node-count 5 --time-limit 20 --rate 10 --nemesis partition broadcast no-retry"
	code, text, stderr := run(t, append(strings.Fields(command), "--out", out)...)
	_, repeat, _ := strings.Cut(text, "repeat: quorumlab test")
	if code != 1 || !strings.HasPrefix(text, "FAILED: broadcast in virtual time") || repeat == "" {
		t.Fatalf("got %d, %q, %q", code, text, stderr)
	}
	page, err := os.ReadFile(strings.TrimSuffix(out, ".txt") + ".html")
	if err != nil || !strings.HasSuffix(strings.TrimSpace(string(page)), "</html>") {
		t.Errorf("no page was saved: %v", err)
	}

	again := filepath.Join(t.TempDir(), "again.txt")
	code, encoded, _ := run(t, append([]string{"test", "--format", "json", "--out", again}, strings.Fields(repeat)...)...)
	var report testReport
	if err := json.Unmarshal([]byte(encoded), &report); err != nil || code != 1 || report.Path != again || len(report.Finding.Why) < 3 {
		t.Fatalf("got %d, %v, %s", code, err, encoded)
	}
	first, _ := os.ReadFile(out)
	second, _ := os.ReadFile(again)
	if len(first) == 0 || !reflect.DeepEqual(first, second) {
		t.Errorf("%s gave another run", repeat)
	}

	code, played, _ := run(t, "run", out)
	for _, line := range append(report.Finding.Why, " "+report.Finding.Hint) {
		_, sentence, _ := strings.Cut(line, " ")
		if code != 1 || !strings.Contains(text, sentence) || !strings.Contains(strings.Join(strings.Fields(played), " "), sentence) {
			t.Errorf("%q is missing from the test's output or from the recording's (%d):\n%s", sentence, code, played)
		}
	}
}

func TestThePublishedFlagsOfTheEfficiencyChallengePrintItsMeasures(t *testing.T) {
	command := "test -w broadcast --bin " + exampleNode + " --node-count 25 --time-limit 1 --rate 100 --latency 100 --seed 1 broadcast"
	code, text, stderr := run(t, append(strings.Fields(command), "--out", filepath.Join(t.TempDir(), "3d"))...)
	for _, want := range []string{"PASSED: broadcast in virtual time, seed 1\n", "messages between servers per operation", "median ", "saved: "} {
		if code != 0 || !strings.Contains(text, want) {
			t.Errorf("want %q, got %d, %q, %q", want, code, text, stderr)
		}
	}
}

func TestANodeThatIsNotCheckedExitsWith3AndSaysThatMaelstromPassesIt(t *testing.T) {
	testinput.Files(t, exampleNode)
	prereq.Require(t, prereq.Site)
	command := strings.Fields("test -w echo --bin " + exampleNode + " --node-count 1 --time-limit 1 --nemesis partition --seed 1 echo")
	command = append(command, "--out", filepath.Join(t.TempDir(), "1.txt"))
	for _, c := range []struct {
		flags string
		code  int
		want  []string
	}{
		{"", 3, []string{"NOT CHECKED: echo", "--nemesis partition never took effect", "Maelstrom would have passed"}},
		{"--format json", 3, []string{`"outcome": "not checked"`, `"maelstrom_passes": true`}},
		{"--format json --maelstrom", 0, []string{`"outcome": "passed"`, " --maelstrom "}},
	} {
		code, stdout, stderr := run(t, append(command, strings.Fields(c.flags)...)...)
		for _, want := range c.want {
			if code != c.code || !strings.Contains(stdout, want) {
				t.Errorf("%s: got %d, %q, %q; want %d and %q", c.flags, code, stdout, stderr, c.code, want)
			}
		}
	}
}

func TestBadArgumentsOfTestAreRefusedWithAFix(t *testing.T) {
	for flags, want := range map[string]string{
		"":                                          "--bin is missing",
		"--bin nowhere/node":                        "node does not exist; build the node first",
		"--bin . –-nemesis partition":               `"–-nemesis" starts with a typographic dash, as some published commands do; type --nemesis`,
		"--bin . —nemesis partition":                "type --nemesis",
		"--bin . --nodecount 3":                     "did you mean --node-count?",
		"--bin go version":                          "give the whole path",
		"--bin . -w brodcast":                       `did you mean "broadcast"?`,
		"--bin . -w txn-list-append":                "txn-list-append is not supported",
		"--bin . -w txn-rw-register":                "give read-uncommitted or read-committed",
		"--bin . --nemesis partition,partitions":    `did you mean "partition"?`,
		"--bin . --node-count 0":                    "expected a whole number from 1",
		"--bin . --node-count 101":                  "--node-count: expected a number from 1 to 100, not 101",
		"--bin . --node-count 99 --concurrency 20n": "not 1980",
		"--bin . --concurrency n":                   "such as 2n",
		"--bin . --nodes n1,c2":                     "c2 is the name of a client",
		"--bin . --nodes n1,n1":                     "duplicate host n1",
		"--bin . --time-limit 20s":                  "seconds, without a unit",
		"--bin . --time-limit 0":                    "a positive number",
		"--bin . --rate NaN":                        "requests per second",
		"--bin . --availability 99":                 "from 0 to 1, not 99",
		"--bin . --format yaml":                     "expected text, json or html",
		"--bin help/test.txt --time virtual":        "other programs run in real time",
		"--bin . -w txn-rw-register --consistency-models serializable": "serializable is not supported",
	} {
		code, stdout, stderr := run(t, append([]string{"test"}, strings.Fields(flags)...)...)
		if code != 2 || stdout != "" || !strings.Contains(stderr, want) {
			t.Errorf("%s: got %d, %q, %q; want 2 and %q", flags, code, stdout, stderr, want)
		}
	}
}
