package faults_test

import (
	"slices"
	"strings"
	"testing"

	"quorumlab/protocols/engine"
	raftsmall "quorumlab/protocols/models/raft-small"
	"quorumlab/protocols/scenario"
	"quorumlab/protocols/sim"
	"quorumlab/wasm/internal/explain/faults"
)

// play runs some lines, which are separated by semicolons, on five servers.
func play(t *testing.T, lines string) (*faults.Run, *sim.World) {
	t.Helper()
	p := &raftsmall.Protocol
	text := "cluster raft-small server=5\nlink n4 n5 latency=30ms\nrun 1s\n" + strings.ReplaceAll(lines, "; ", "\n") + "\n"
	script, err := scenario.Parse(text, func(string) *engine.Protocol { return p })
	if err != nil {
		t.Fatal(err)
	}
	result, err := scenario.Run(script)
	if err != nil || !result.Met() {
		t.Fatalf("%s: %v %v", lines, err, result.Unmet())
	}
	rec := result.Main().Recording()
	return faults.Of(p, rec.Actions(), result.Main().Marks()), rec.Head()
}

func TestActionsAreGroupedAndDescribed(t *testing.T) {
	for lines, want := range map[string]string{
		"crash n1; crash n2; run 1s; restart n1":                      "n1 crashes | n2 crashes | repair: n1 restarts",
		"cut n2 n1; cut n3 n1; run 1s; cut n4 n5 both=true":           "Messages from n2 and n3 stop reaching n1 | The link between n4 and n5 is cut",
		"cut n1 n2 both=true; cut n1 n3 both=true; run 1s; heal":      "The network splits: n1 cannot reach n2 and n3 | repair: The network heals",
		"partition n1 | n2 n3; run 1s; heal n1 n2":                    "The network splits: n1 cannot reach n2 and n3 | repair: The link between n1 and n2 heals",
		"pause n1 for=2s; run 1s; resume n1":                          "n1 pauses | repair: n1 resumes",
		"pause n1 for=2s; command n2 campaign":                        "n1 pauses for 2 s | n2 gets the command “campaign”",
		"slow n1 speed=10%; run 1s; slow n1 speed=100%":               "n1 runs at 10% of its speed | repair: n1 is back to full speed",
		"hold from=n1; drop held from=n1; release from=n1":            "Held messages are dropped",
		"hold from=n1; run 1s; release from=n1":                       "Messages from n1 are held back | repair: Messages from n1 are released",
		"manual n1 on; run 1s; manual n1 off":                         "n1 is driven by hand, so its messages and timers wait | repair: n1 runs by itself again",
		"link n1 n2 latency=2s both=true":                             "The link between n1 and n2 now takes 2 s to deliver messages",
		"skew n1 rate=150%; set loss=1%; reseed 2":                    "n1's clock runs at 150% of the normal rate | Setting changes: loss=1% | The run continues with a new seed",
		"link n1 n2 loss=50%; run 1s; link n1 n2":                     "The link from n1 to n2 drops 50% of its messages | repair: The link from n1 to n2 is back to normal",
		`chapter "Two fail" incident=two; crash n1; crash n2; run 1s`: "Two fail",
	} {
		run, _ := play(t, lines)
		var got []string
		for i := range run.Changes {
			c := &run.Changes[i]
			got = append(got, map[bool]string{true: "repair: "}[c.Repair]+faults.Describe([]*faults.Change{c}))
		}
		if strings.Join(got, " | ") != want {
			t.Errorf("%s:\n got %s\nwant %s", lines, strings.Join(got, " | "), want)
		}
	}
}

func TestAFaultThatFollowsItsRepairInOneMomentIsToldLast(t *testing.T) {
	for lines, want := range map[string]string{
		"isolate n2; heal; partition n1 n3 | n2":     "n2 is isolated. The network heals. The network splits: n1 and n3 cannot reach n2",
		"partition n1 | n2; heal":                    "The network splits: n1 cannot reach n2. The network heals",
		"restart n1; crash n1":                       "n1 restarts. n1 crashes",
		"pause n1; resume n1; pause n1; resume n1":   "n1 pauses. n1 resumes. n1 pauses. n1 resumes",
		"crash n1; restart n1; crash n2; restart n2": "n1 and n2 crash. n1 and n2 restart",
	} {
		if got := strings.Join(faults.Clauses(strings.Split(lines, "; ")), ". "); got != want {
			t.Errorf("%s:\n got %s\nwant %s", lines, got, want)
		}
	}
}

func countFaults(run *faults.Run) (n int) {
	for _, c := range run.Changes {
		if !c.Repair {
			n++
		}
	}
	return n
}

func TestEveryLastingFaultHasItsRepair(t *testing.T) {
	for lines, want := range map[string]string{
		"crash n1; lose n2":             "Restart n1 and n2: restart n1; restart n2",
		"pause n3":                      "Resume n3: resume n3",
		"slow n1 speed=10%":             "Speed up n1: slow n1 speed=100%",
		"isolate n1; isolate n2":        "Heal the network: heal",
		"link n1 n2 loss=50% both=true": "Heal the network: link n1 n2 both=true",
		"link n4 n5 latency=2s":         "Heal the network: link n4 n5 latency=30ms",
		"manual n2 on":                  "Let go of n2: manual n2 off",
		"hold from=n1":                  "Release the messages: release from=n1",
		"skew n1 rate=200%":             "Correct the clocks: skew n1 rate=100%",
		"skew n1 offset=2s":             "Correct the clocks: skew n1 offset=-2s",
		"crash n1; pause n2; cut n3 n4": "Repair everything: restart n1; resume n2; heal",
	} {
		run, w := play(t, lines)
		undo := run.Undo(w)
		if got := undo.Title + ": " + strings.Join(undo.Lines, "; "); got != want {
			t.Errorf("%s:\n got %s\nwant %s", lines, got, want)
		}
		repaired, w := play(t, lines+"; run 1s; "+strings.Join(undo.Lines, "; "))
		if left := repaired.Undo(w).Lines; len(left) > 0 || countFaults(repaired) != countFaults(run) {
			t.Errorf("%s: the repair leaves %q, and %d faults become %d", lines, left, countFaults(run), countFaults(repaired))
		}
	}
}

func TestAFaultLastsUntilItsOwnRepair(t *testing.T) {
	run, w := play(t, "crash n1; crash n2; pause n3 for=1s; isolate n4; run 2s; pause n5 for=9s; restart n1; heal; run 1s")
	var lasting []string
	for i, c := range run.Changes {
		if !c.Repair && run.Lasts(i, w.Now()) {
			lasting = append(lasting, c.Lines[0])
		}
	}
	if want := []string{"crash n2", "pause n5 for=9s"}; !slices.Equal(lasting, want) {
		t.Errorf("got %q, want %q", lasting, want)
	}
}

func TestAFaultIsOverOnlyAfterItsWholeRepair(t *testing.T) {
	for lines, want := range map[string]bool{
		"hold from=n1; run 1s; release from=n1":                       true,
		"hold from=n1; run 1s; release":                               true,
		"hold from=n1; hold to=n2; run 1s; release to=n2":             false,
		"cut n1 n2; run 1s; heal n2 n1":                               true,
		"cut n1 n2; cut n1 n3; run 1s; heal n1 n2":                    false,
		"isolate n1; run 1s; heal n1 n2":                              false,
		"link n1 n2 loss=50% both=true; run 1s; link n1 n2 both=true": true,
		"link n1 n2 loss=50%; run 1s; link n1 n3":                     false,
		"manual n1 on; run 1s; manual n1 off":                         true,
		"pause n1 for=1s; run 1s":                                     true,
		"set loss=1%":                                                 false,
		`chapter "Power" incident=power; crash n1; restart n1`:        true,
		"add server": false,
	} {
		run, w := play(t, lines+"; run 1s")
		if got := run.Over(0, w.Now()); got != want {
			t.Errorf("%s: got %v", lines, got)
		}
	}
}
