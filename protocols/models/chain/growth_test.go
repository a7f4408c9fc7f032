package chain

import (
	"fmt"
	"slices"
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/scenario/scenariotest"
	"quorumlab/protocols/sim"
)

func TestChainStaysLinearizableWhileServersCrashAndJoin(t *testing.T) {
	for seed := range uint64(30) {
		r := engine.Stream(seed, 0, 0, 0)
		w, err := sim.New(&Protocol, sim.Options{Seed: seed, Counts: map[byte]int{'n': 3}, Params: Protocol.Params, Check: true})
		if err != nil {
			t.Fatal(err)
		}
		scenariotest.Do(t, w, "load c1 update key=x value=v% think=20ms", "load c2 query key=x think=20ms")
		up := []engine.NodeID{engine.ID('n', 1), engine.ID('n', 2), engine.ID('n', 3)}
		for n := 4; n <= 7; n++ { // a server joins, and an existing replica crashes at about the same time
			i := r.IntN(len(up))
			lines := []string{"add server", fmt.Sprint("crash ", up[i])}
			first := r.IntN(2)
			scenariotest.Do(t, w, lines[first])
			w.Run(w.Now() + engine.Time(r.IntN(2500))*engine.Time(engine.Millisecond))
			scenariotest.Do(t, w, lines[1-first])
			w.Run(w.Now() + engine.Time(5*engine.Second))
			up = append(slices.Delete(slices.Clone(up), i, i+1), engine.ID('n', n))
			if goal(t, w, fmt.Sprint("tail n", n)) != 1 || goal(t, w, "length") != 3 {
				t.Fatalf("seed %d, at %v: n%d joined but is not the tail of a 3-server chain", seed, w.Now(), n)
			}
		}
		if e := w.Ending(); e != nil {
			t.Fatalf("seed %d: %s", seed, e.Text)
		}
		if acked := goal(t, w, "acknowledged"); acked < 200 {
			t.Errorf("seed %d: expected at least 200 acknowledged operations, got %d", seed, acked)
		}
		if goal(t, w, "linearizable") != 1 {
			t.Errorf("seed %d: the history is not linearizable", seed)
		}
	}
}

func goal(t *testing.T, w *sim.World, line string) int64 {
	t.Helper()
	words, err := engine.Words(line)
	if err != nil {
		t.Fatal(err)
	}
	g, err := sim.ParseGoal(&Protocol, words)
	if err != nil {
		t.Fatal(err)
	}
	return g.Value(w)
}
