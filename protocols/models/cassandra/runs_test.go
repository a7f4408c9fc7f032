package cassandra

import (
	"flag"
	"slices"
	"strings"
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/kit/sstable"
	"quorumlab/protocols/scenario/scenariotest"
	"quorumlab/protocols/search/random"
	"quorumlab/protocols/sim"
)

// full is set by make sweep, for 1,500 runs per parameter set instead of 10.
var full = flag.Bool("full", false, "do 1,500 random runs per parameter set")

// The monitors check every read. At the end, all nodes are restarted and repaired, and the clients read every row again.
func TestNoRandomRunLosesAnAcknowledgedWriteOrDivergesAfterRepair(t *testing.T) {
	runs := 10
	if *full {
		runs = 1500
	}
	for i, config := range configurations() {
		source := random.Source{Protocol: &Protocol, Params: []any{config}, Counts: map[byte]int{'c': 3}, Draw: randomCommand}
		for seed := range uint64(runs) {
			p, err := source.Play(seed+1, 60, func(o *sim.Options) { o.Check = true })
			if err == nil {
				err = p.Calm()
			}
			if err != nil {
				t.Fatal(err)
			}
			w := p.World
			w.Run(w.Now() + engine.Time(2*engine.Minute))
			for id := range engine.Each[*node](w.Global()) {
				scenariotest.Do(t, w, "command "+id.String()+" repair")
				w.Run(w.Now() + engine.Time(5*engine.Second))
			}
			scenariotest.Do(t, w, "command c1 select key=x", "command c2 select key=y", "command c3 select key=x consistency=ALL")
			w.Run(w.Now() + engine.Time(10*engine.Second))
			if e := w.Ending(); e != nil {
				t.Fatalf("parameters %d, seed %d: %s %s\n%s", i, seed+1, e.Name, e.Text, p.Run.Text())
			}
			if diff := divergence(w); diff != "" {
				t.Fatalf("parameters %d, seed %d: %s\n%s", i, seed+1, diff, p.Run.Text())
			}
		}
	}
}

// divergence describes two replicas that disagree on a row, or returns "" if all agree.
func divergence(w *sim.World) string {
	g := w.Global()
	known := func(n *node, key string) []sstable.Cell { return n.withoutExpired(n.row(key), w.Now()) }
	for id, n := range engine.Each[*node](g) {
		for _, key := range []string{"x", "y"} {
			replicas := n.replicas(n.ring, key)
			if !slices.Contains(replicas, id) {
				continue
			}
			for _, other := range replicas {
				if m, up := engine.Find[*node](g, other); up && !slices.Equal(known(n, key), known(m, key)) {
					return strings.Join([]string{id.String(), "has", rowText(known(n, key)), "and", other.String(), rowText(known(m, key))}, " ")
				}
			}
		}
	}
	return ""
}
