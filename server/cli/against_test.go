package cli

import (
	"encoding/json"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func TestAgainstPrintsTwoRunsOnOneTimelineWithTheirCosts(t *testing.T) {
	code, stdout, stderr := run(t, "run", "twophase/order-blocked", "--against", "saga/order-goes-on")
	if code != 0 || stderr != "" {
		t.Fatalf("got %d, %q", code, stderr)
	}
	for _, want := range []string{"\nA  twophase/order-blocked", "\nB  saga/order-goes-on", " A  you: crash n1", " B  you: crash n1", "\nmessages ", "\nlongest time locked "} {
		if !strings.Contains("\n"+stdout, want) {
			t.Errorf("expected %q in\n%s", want, stdout)
		}
	}
}

func TestAnAliasReplacesTheParameterThatTheScenarioGives(t *testing.T) {
	code, stdout, stderr := runText(t, "cluster cassandra gc-grace=1h\nrun 1ms\n", "--against", "gc_grace_seconds=60")
	if code != 0 {
		t.Errorf("got %d, %q, %q", code, stdout, stderr)
	}
}

func TestAgainstComparesAScenarioWithOtherParameterValues(t *testing.T) {
	code, stdout, stderr := run(t, "run", "saga/orchestrator-crashes", "--against", "no-keys=true", "--format", "json")
	var sides []struct {
		OK    bool
		Costs struct {
			Messages int
			Locked   *int64
		}
	}
	if err := json.Unmarshal([]byte(stdout), &sides); err != nil || len(sides) != 2 {
		t.Fatalf("%v: %s", err, stdout)
	}
	if code != 0 || stderr != "" || !sides[0].OK || sides[1].OK || sides[0].Costs.Messages <= sides[1].Costs.Messages || sides[0].Costs.Locked != nil {
		t.Errorf("got %d, %q, %+v", code, stderr, sides)
	}
}

func TestAgainstRunsOneScenarioOnTwoProtocols(t *testing.T) {
	code, stdout, stderr := run(t, "run", "multi-paxos/old-log-leads", "--against", "raft-small")
	for _, want := range []string{"A  n5 becomes leader of ballot 5", "B  n3 rejects n5's vote request: its own log is more up to date", "\noperations failed ", "\nlongest time without a leader "} {
		if !strings.Contains(stdout, want) {
			t.Errorf("expected %q in\n%s", want, stdout)
		}
	}
	if code != 0 || stderr != "" {
		t.Errorf("got %d, %q", code, stderr)
	}
}

func TestAgainstPlotsThroughputOnlyForManyOperations(t *testing.T) {
	load := filepath.Join(t.TempDir(), "load.txt")
	if err := os.WriteFile(load, []byte("cluster tickets tickets=40 prints=1ms latency=2ms seed=1\nload c1 buy think=5ms\nrun 2s\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	code, stdout, stderr := run(t, "run", load, "--against", "latency=20ms")
	_, curves, _ := strings.Cut(stdout, "successes per second, up to ")
	lines := strings.Split(curves, "\n")
	if code != 0 || stderr != "" || len(lines) < 3 {
		t.Fatalf("got %d, %q, %q", code, stderr, stdout)
	}
	if a, b := lines[1], lines[2]; !strings.HasPrefix(a, "  A  ") || strings.Count(a, "█") < 1 || !strings.HasPrefix(b, "  B  ") || strings.Contains(b, "█") || len([]rune(a)) != len([]rune(b)) {
		t.Errorf("expected the second run to be slower throughout:\n%s\n%s", a, b)
	}
	if _, stdout, _ := run(t, "run", "twophase/order-blocked", "--against", "saga/order-goes-on"); strings.Contains(stdout, "per second") {
		t.Error("throughput is plotted for a single order")
	}
}

func TestAgainstRejectsRunsThatCannotBeCompared(t *testing.T) {
	for _, c := range []struct{ against, says string }{
		{"saga/nothing", "no such file or built-in scenario"},
		{"colour=red", "colour"},
		{"no-keys=true places", "not both"},
		{"raft-small", "line 5"},
	} {
		if code, _, stderr := run(t, "run", "saga/all-goes-well", "--against", c.against); code != 2 || !strings.Contains(stderr, c.says) {
			t.Errorf("%s: got %d, %q", c.against, code, stderr)
		}
	}
	if code, _, stderr := run(t, "run", "saga/all-goes-well", "--hash", "--against", "saga/two-orders"); code != 2 || !strings.Contains(stderr, "--against") {
		t.Errorf("with --hash: got %d, %q", code, stderr)
	}
}

func TestAgainstTakesNodesAndTheLabelsOfControls(t *testing.T) {
	const text = "cluster twophase participant=3 votes=200ms\nrun 10ms\n"
	if code, _, stderr := runWith(t, text, "run", "-", "--against", "nodes=5 vote timeout=1s"); code != 0 {
		t.Errorf("got %d, %q", code, stderr)
	}
}
