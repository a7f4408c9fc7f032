package roomtest

import (
	"encoding/json"
	"testing"

	"quorumlab/web/tests/internal/testkit"
)

func TestTheClockShowsNothingThatAnActionOnItsWayWouldChange(t *testing.T) {
	var got struct {
		Late, Frozen float64
		Acts         int
		Nets         []struct {
			Name         string
			Late, Frozen float64
			Lag, Way     []int
		}
	}
	if err := json.Unmarshal(testkit.Node(t, "network.ts"), &got); err != nil {
		t.Fatal(err)
	}
	for _, n := range got.Nets {
		t.Logf("%-12s frozen %.2f %%, late %.3f %%; picture late by %v ms (p10 p50 p90); ways %v ms (p50 p99)", n.Name, 100*n.Frozen, 100*n.Late, n.Lag, n.Way)
	}
	t.Logf("all          frozen %.2f %% (at most 1.2), late %.3f %% (at most 0.1) of %d actions received", 100*got.Frozen, 100*got.Late, got.Acts)
	if got.Acts < 10_000 {
		t.Errorf("only %d actions were received", got.Acts)
	}
	if got.Late > 0.001 {
		t.Error("too many actions come late")
	}
	if got.Frozen > 0.012 {
		t.Error("displays stand for too long")
	}
}
