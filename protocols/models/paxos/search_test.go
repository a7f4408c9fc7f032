package paxos

import (
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/search"
)

// Each case searches all runs of two proposals, foo at n1 and bar at n2, within its fault budget and without retries.
func TestNoOrderOfEventsChoosesTwoValues(t *testing.T) {
	for _, c := range []struct {
		name           string
		params         Params
		crashes        int
		states, levels int
	}{
		{"no fault", explored(), 0, 17_373, 16},
		{"one crash", explored(), 1, 215_083, 19},
		{"two crashes", explored(), 2, 1_042_081, 22},
		{"votes broadcast to all servers", defaults(), 0, 999_685, 22},
	} {
		t.Run(c.name, func(t *testing.T) {
			faults := engine.Faults{Crashes: c.crashes, Timeouts: engine.NoTimeouts}
			r := search.Exhaustive(t, &Protocol, search.Options{Params: c.params, Faults: &faults})
			if r.Distinct != c.states || r.Depth != c.levels {
				t.Errorf("%d states at depth %d; expected %d at depth %d", r.Distinct, r.Depth, c.states, c.levels)
			}
		})
	}
}
