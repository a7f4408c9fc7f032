package s3

import (
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/scenario/scenariotest"
	"quorumlab/protocols/sim"
)

func world(t *testing.T, p Params, counts map[byte]int, lines ...string) *sim.World {
	t.Helper()
	w, err := sim.New(&Protocol, sim.Options{Seed: 1, Params: p, Counts: counts, Check: true, Settings: sim.Settings{Latency: engine.Exactly(engine.Millisecond)}})
	if err != nil {
		t.Fatal(err)
	}
	scenariotest.Do(t, w, lines...)
	return w
}

// after advances time by d and then applies the scenario lines.
func after(t *testing.T, w *sim.World, d engine.Duration, lines ...string) {
	t.Helper()
	w.Run(w.Now() + engine.Time(d))
	scenariotest.Do(t, w, lines...)
}

// f2 has cached the locations of all shards. Six of the nine disks are lost, three at a time, with a repair onto other disks in between.
func TestAFrontEndFindsShardsDespiteStaleCachedLocations(t *testing.T) {
	w := world(t, params(func(p *Params) { p.Repair = 300 * engine.Millisecond }), map[byte]int{'d': 12}, "command c1 put key=cat body=asleep")
	after(t, w, 100*engine.Millisecond, "command c2 get key=cat")
	x, _ := engine.Find[*index](w.Global(), theIndex())
	at := x.entry("cat").At
	after(t, w, 100*engine.Millisecond, "lose "+at[0].String(), "lose "+at[1].String(), "lose "+at[2].String())
	after(t, w, engine.Second, "lose "+at[3].String(), "lose "+at[4].String(), "lose "+at[5].String())
	after(t, w, 10*engine.Millisecond, "command c2 get key=cat")
	after(t, w, engine.Second, "command c2 get key=cat")
	after(t, w, engine.Second)
	for _, o := range w.Ops() {
		if want, is := o.Out.(Object); o.Client == engine.ID('c', 2) && (!is || want.Body != "asleep") {
			t.Errorf("c2's get returned %v", o.Out)
		}
	}
}

// d1 misses the message to delete the overwritten version's shard, so it keeps the shard until the next scrub.
func TestAScrubDeletesOrphanedShards(t *testing.T) {
	w := world(t, defaults(), nil, "command c1 put key=cat body=asleep")
	after(t, w, 100*engine.Millisecond, "command c1 put key=cat body=hungry", "link i1 d1 loss=100%")
	after(t, w, 100*engine.Millisecond, "link i1 d1 loss=0%")
	d, _ := engine.Find[*disk](w.Global(), engine.ID('d', 1))
	if len(d.pieces) != 2 {
		t.Fatalf("d1 has %d shards", len(d.pieces))
	}
	after(t, w, 0, "command i1 scrub")
	after(t, w, 300*engine.Millisecond)
	if d, _ = engine.Find[*disk](w.Global(), engine.ID('d', 1)); len(d.pieces) != 1 {
		t.Errorf("d1 still has %d shards", len(d.pieces))
	}
}
