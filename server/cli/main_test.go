package cli

import (
	"bytes"
	"encoding/json"
	"flag"
	"strings"
	"testing"
	"testing/fstest"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/models/mutex"
)

func TestFlagsMayFollowArguments(t *testing.T) {
	flags := flag.NewFlagSet("x", flag.ContinueOnError)
	n := flags.Int("n", 0, "")
	rest, err := parse(flags, []string{"one", "-n", "3", "-", "two"})
	if err != nil || *n != 3 || strings.Join(rest, " ") != "one - two" {
		t.Errorf("got %v, n=%d, %v", rest, *n, err)
	}
}

// runThirdParty runs a third-party program that has one protocol, two valid scenarios and an invalid one.
func runThirdParty(t *testing.T, args ...string) (code int, stdout, stderr string) {
	t.Helper()
	var out, errs bytes.Buffer
	m := Main{Name: "locks", Stdout: &out, Stderr: &errs, Entries: []Entry{{&mutex.Protocol, fstest.MapFS{
		"scenarios/good.txt":   {Data: []byte("# Somebody gets in.\n" + contention)},
		"scenarios/named.txt":  {Data: []byte("# Title: One process takes the lock\n# It has no rivals.\n" + contention)},
		"scenarios/broken.txt": {Data: []byte("cluster elephants\n")},
	}}}}
	code = m.Run(t.Context(), args)
	return code, out.String(), errs.String()
}

func TestAThirdPartyProgramRunsChecksAndListsItsOwnProtocols(t *testing.T) {
	for _, c := range []struct {
		args   string
		code   int
		prints string
		says   string
	}{
		{"run mutex/good", 0, "ok  expect inside n1", ""},
		{"run mutex/broken", 2, "", "locks run: mutex/broken: line 1, "},
		{"run raft/leader-crash", 2, "", "`locks list scenarios`"},
		{"check mutex --nodes 2", 0, "mutex: no violations found. The search was exhaustive", ""},
		{"check raft", 2, "", "`locks list protocols`"},
		{"list protocols", 0, "mutex  Lamport's mutual exclusion\n", ""},
		{"list scenarios", 0, "mutex/good    Somebody gets in.\n", ""},
		{"list scenarios", 0, "mutex/named   One process takes the lock\n", ""},
		{"list scenarios --json", 0, "\"title\": \"One process takes the lock\",\n    \"about\": \"It has no rivals.\"", ""},
		{"help", 0, "    run        run a scenario\n", ""},
		{"help run", 0, "\n    locks run SCENARIO", ""},
		{"serve", 2, "", "expected one of run, check, experiment, list or help"},
	} {
		code, stdout, stderr := runThirdParty(t, strings.Fields(c.args)...)
		if code != c.code || !strings.Contains(stdout, c.prints) || !strings.Contains(stderr, c.says) || strings.Contains(stdout+stderr, quorumlab) {
			t.Errorf("%s: got %d, %q, %q; want %d, %q, %q", c.args, code, stdout, stderr, c.code, c.prints, c.says)
		}
	}
}

func TestTheListOfProtocolsHasTheLabelsAndAliasesOfGoals(t *testing.T) {
	p := mutex.Protocol
	p.Goals = []engine.Goal{p.Goals[0].Labeled("a process holds the lock").Aliased("locked holding")}
	var l listItem
	if err := l.declare(&p); err != nil {
		t.Fatal(err)
	}
	got, err := json.Marshal(l.Goals[0])
	if want := `"label":"a process holds the lock","aliases":["locked","holding"]}`; err != nil || !strings.HasSuffix(string(got), want) {
		t.Errorf("got %s, %v; want it to end in %s", got, err, want)
	}
}

func TestTheProtocolListHasParametersBugsAndGoals(t *testing.T) {
	code, stdout, stderr := run(t, "list", "protocols", "--json")
	var all []listItem
	if err := json.Unmarshal([]byte(stdout), &all); err != nil || code != 0 {
		t.Fatalf("%d, %v, %s", code, err, stderr)
	}
	if !strings.Contains(strings.Join(strings.Fields(stdout), ""), `"aliases":["gc_grace_seconds"]`) {
		t.Error("cassandra's gc_grace_seconds is not among the aliases")
	}
	for _, l := range all {
		if l.Name != "mutex" {
			continue
		}
		if p := l.Parameters; len(p) != 2 || p[0].Name != "hold" || p[0].Type == "" || p[0].Default == "" || p[0].About == "" {
			t.Errorf("parameters: %+v", p)
		}
		if m := l.Mistakes; len(m) != 1 || m[0].Name != "no-replies" || m[0].About == "" {
			t.Errorf("mistakes: %+v", m)
		}
		if g := l.Goals; len(g) < 2 || g[0].Name != "inside" || g[0].Line != "inside [node]" || g[0].About == "" {
			t.Errorf("goals: %+v", g)
		}
		return
	}
	t.Errorf("no mutex in %s", stdout)
}
