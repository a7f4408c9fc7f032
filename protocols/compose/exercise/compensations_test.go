package exercise

import (
	"os"
	"slices"
	"strings"
	"testing"

	"quorumlab/protocols/compose"
	"quorumlab/protocols/scenario"
)

// broken returns an example under the fault with a title, without its targets.
func broken(t *testing.T, name, title string, replacements ...string) string {
	t.Helper()
	file, err := os.ReadFile("../scenarios/" + name + ".txt")
	if err != nil {
		t.Fatal(err)
	}
	text, _, _ := strings.Cut(strings.NewReplacer(replacements...).Replace(string(file)), "expect ")
	all, err := Breaks(text)
	i := slices.IndexFunc(all, func(b Break) bool { return b.Title == title })
	if i < 0 {
		t.Fatalf("no fault %q among %+v (%v)", title, all, err)
	}
	if text, err = all[i].Text(all[i].Moments[0]); err != nil {
		t.Fatal(err)
	}
	return text
}

func mustHold(t *testing.T, text string) {
	t.Helper()
	script, err := scenario.Parse(text, compose.Lookup(nil))
	if err != nil {
		t.Fatal(err)
	}
	if result, err := scenario.Run(script); err != nil || !result.Met() {
		t.Errorf("%v, %v\n%s", err, result.Unmet(), text)
	}
}

func TestFaultsStrikeRefundsOfRealCharges(t *testing.T) {
	const title = "A step fails at orders, and pay goes down during the refund"
	mustHold(t, broken(t, "order-saga-fixed", title)+"expect pay.refunds >= 1\nexpect partly-applied = 0\n")
	// One attempt is not enough, once nothing recovers the saga.
	mustHold(t, broken(t, "order-saga-fixed", title, "retry 100", "retry 1", "every 1s", "every 1h", "every=200ms", "every=50ms")+"expect pay.charges >= 1\nexpect partly-applied >= 1\n")
}

func TestFaultsStrikeBetweenThePhases(t *testing.T) {
	const title = "api crashes after the PREPARE TRANSACTION call to orders"
	mustHold(t, broken(t, "order-two-phase", title)+"expect orders.prepared = 1\nexpect still-waiting = 1\n")
	mustHold(t, broken(t, "order-two-phase-fixed", title)+"expect orders.prepared = 0\nexpect still-waiting = 0\n")
}
