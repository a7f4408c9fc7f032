package anomaly

import "testing"

// The histories that a database can produce are tested in package db. None of its schedulers allows a dirty write.
func TestDirtyWrite(t *testing.T) {
	var g Graph
	g.Add(Txn{ID: 1, State: Committed, Ended: 1, Forbids: G0, Writes: []Write{{Row: 1, Key: "x", Version: 3, Replaces: 1}, {Row: 2, Key: "y", Version: 6, Replaces: 5}}})
	g.Add(Txn{ID: 2, State: Committed, Ended: 2, Forbids: G0, Writes: []Write{{Row: 1, Key: "x", Version: 4, Replaces: 3}, {Row: 2, Key: "y", Version: 5, Replaces: 2}}})
	if got := g.Violation.Title() + ": " + g.Violation.Witness(); got != "dirty write (G0): T2 -ww(y)→ T1 -ww(x)→ T2" {
		t.Errorf("got %s", got)
	}
	if g.Count(G0) != 1 || g.Count(G1c) != 1 || g.Count(G2) != 0 || g.Count(Any) != 1 {
		t.Errorf("counts are %v of %d", g.Counts, g.Total)
	}
}

func TestNames(t *testing.T) {
	for name, want := range map[string]Kind{"G0": G0, "G-single": GSingle, "G2": G2, "lost-update": P4, "read-only-anomaly": ReadOnlyAnomaly, "G3": 0} {
		if got := Named(name); got != want {
			t.Errorf("%s is %b, want %b", name, got, want)
		}
	}
}
