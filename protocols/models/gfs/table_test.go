package gfs

import (
	"fmt"
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/scenario/scenariotest"
	"quorumlab/protocols/sim"
)

// These tests check each cell of the paper's Table 1, "File Region State After Mutation".

func world(t *testing.T, seed uint64, s sim.Settings) *sim.World {
	t.Helper()
	w, err := sim.New(&Protocol, sim.Options{Seed: seed, Settings: s, Check: true, NoTrace: true})
	if err != nil {
		t.Fatal(err)
	}
	return w
}

// runLines applies scenario lines, then runs long enough for the clients to finish.
func runLines(t *testing.T, w *sim.World, lines ...string) {
	t.Helper()
	scenariotest.Do(t, w, lines...)
	w.Run(w.Now() + engine.Time(2*engine.Minute))
	if e := w.Ending(); e != nil {
		t.Fatal(e.Text)
	}
}

func state(w *sim.World, at, size int) string {
	cells, same := regionOf(w.Global(), at, size)
	switch {
	case !same:
		return "inconsistent"
	case whole(cells):
		return "defined"
	}
	return "consistent but undefined"
}

var network = sim.Settings{Latency: engine.Between(engine.Millisecond, 20*engine.Millisecond)}

func TestASerialWriteLeavesARegionDefined(t *testing.T) {
	for seed := range uint64(30) {
		w := world(t, seed, network)
		runLines(t, w, "command c1 write a at=6 len=4")
		runLines(t, w, "command c2 write b at=6 len=4")
		if got := state(w, 6, 4); got != "defined" {
			t.Errorf("seed %d: %s", seed, got)
		}
	}
}

func TestConcurrentWritesLeaveARegionConsistentButOftenUndefined(t *testing.T) {
	states := map[string]int{}
	for seed := range uint64(100) {
		w := world(t, seed, network)
		runLines(t, w, "command c1 write a at=6 len=4", "command c2 write b at=6 len=4")
		for _, op := range w.Ops() {
			if _, ok := op.Out.(Written); !ok {
				t.Fatalf("seed %d: expected both writes to succeed, got %v", seed, op.Out)
			}
		}
		states[state(w, 6, 4)]++
	}
	t.Log(states)
	if states["inconsistent"] > 0 || states["defined"] < 10 || states["consistent but undefined"] < 10 {
		t.Errorf("expected the region to be always consistent, sometimes defined and sometimes undefined: %v", states)
	}
}

func TestAppendedRecordsAreDefinedButInterspersedWithInconsistentRegions(t *testing.T) {
	between := 0
	lossy := network
	lossy.Loss = 50_000
	for seed := range uint64(100) {
		w := world(t, seed, lossy)
		runLines(t, w, "command c1 append a", "command c2 append b len=2", "command c1 append c", "command c2 append d len=2")
		end := 0
		for _, op := range w.Ops() {
			if r, ok := op.Out.(Appended); ok {
				size := op.In.(Append).Len
				if got := state(w, r.At, size); got != "defined" {
					t.Errorf("seed %d: a record was acknowledged at offset %d, but that region is %s", seed, r.At, got)
				}
				end = max(end, r.At+size)
			}
		}
		if end > 0 && end <= perChunk && state(w, 0, end) == "inconsistent" {
			between++
		}
	}
	t.Logf("inconsistent regions between records in %d runs", between)
	if between == 0 {
		t.Error("expected failed attempts to leave inconsistent regions between records")
	}
}

func TestAFailedMutationLeavesARegionInconsistent(t *testing.T) {
	for _, command := range []string{"write b at=1", "append b"} {
		w := world(t, 1, network)
		runLines(t, w, "command c1 write a")
		runLines(t, w, "cut s1 s3", "command c1 "+command)
		if got := fmt.Sprintf("%T", w.Ops()[1].Out); got != "gfs.Failed" {
			t.Fatalf("%s: expected a failure, got %s", command, got)
		}
		if got := state(w, 1, 1); got != "inconsistent" {
			t.Errorf("%s: %s", command, got)
		}
	}
}
