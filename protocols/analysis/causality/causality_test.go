package causality_test

import (
	"slices"
	"strconv"
	"strings"
	"testing"

	"quorumlab/protocols/all/core"
	"quorumlab/protocols/all/registry"
	"quorumlab/protocols/analysis/causality"
	"quorumlab/protocols/engine"
	"quorumlab/protocols/kit/bank/banktest"
	"quorumlab/protocols/scenario"
	"quorumlab/protocols/search/random"
	"quorumlab/protocols/sim"
)

// randomRun returns the trace of a random run, with crashes, message loss and partitions where the protocol allows them.
func randomRun(t *testing.T, p *engine.Protocol, seed uint64) *sim.Trace {
	t.Helper()
	s := &random.Source{Protocol: p, Events: 600}
	if strings.HasSuffix(p.Name, "phase") {
		s.Draw = banktest.Contended
	}
	player, err := s.Play(seed, 6, nil)
	if err != nil {
		t.Fatal(err)
	}
	return player.World.Trace()
}

// reach computes happens-before from its definition: for each event, those reachable through later events of the same node and
// through messages, which are matched by name.
func reach(trace *sim.Trace, o *causality.Order) [][]bool {
	n := trace.Len() + 1
	sender := map[sim.MsgID]sim.EventID{}
	next := make([][]sim.EventID, n)
	last := map[int32]sim.EventID{}
	for k := sim.EventID(1); int(k) < n; k++ {
		e := trace.Event(k)
		for f := range trace.EffectsOf(e) {
			if f.Kind == engine.Send || f.Kind == engine.SendUnsynced {
				sender[f.Msg] = k
			}
		}
		if !o.Has(k) {
			continue
		}
		if before := last[e.Node]; before != 0 {
			next[before] = append(next[before], k)
		}
		last[e.Node] = k
		if from := sender[e.Msg]; e.Kind == sim.KindRecv && from != 0 {
			next[from] = append(next[from], k)
		}
	}
	reached := make([][]bool, n)
	for a := n - 1; a > 0; a-- { // later events have higher numbers
		reached[a] = make([]bool, n)
		for _, b := range next[a] {
			reached[a][b] = true
			for c := range reached[b] {
				reached[a][c] = reached[a][c] || reached[b][c]
			}
		}
	}
	return reached
}

func TestVectorClocksMatchHappensBeforeAndLamportClocksRespectIt(t *testing.T) {
	misled := false
	for _, p := range registry.Engines(core.Protocols()) {
		t.Run(p.Name, func(t *testing.T) {
			for seed := uint64(1); seed <= 3; seed++ {
				trace := randomRun(t, p, seed)
				o := causality.Of(trace, sim.EventID(trace.Len()/2)) // the order is extended incrementally
				o.To(trace, sim.EventID(trace.Len()))
				reached := reach(trace, o)
				for a := sim.EventID(1); int(a) <= trace.Len(); a++ {
					for b := sim.EventID(1); int(b) <= trace.Len(); b++ {
						if !o.Has(a) || !o.Has(b) {
							continue
						}
						if got, want := o.Before(a, b), reached[a][b]; got != want {
							t.Fatalf("seed %d: event %d %v happened before event %d %v: %v, but the definition says %v", seed, a, o.Vector(a), b, o.Vector(b), got, want)
						}
						if less := o.Lamport(a) < o.Lamport(b); reached[a][b] && !less {
							t.Fatalf("seed %d: event %d happened before event %d, but has the clock %d, not less than %d", seed, a, b, o.Lamport(a), o.Lamport(b))
						} else if less && !reached[a][b] {
							misled = true
						}
					}
				}
			}
		})
	}
	if !misled {
		t.Error("no pair of events has increasing Lamport clocks without happens-before")
	}
}

func TestACausalPathFollowsProcessOrderAndMessages(t *testing.T) {
	for _, name := range []string{"mutex", "saga", "abd"} {
		trace := randomRun(t, registry.Named(core.Protocols(), name), 4)
		o := causality.Of(trace, sim.EventID(trace.Len()))
		ways := 0
		for a := sim.EventID(1); int(a) <= trace.Len(); a++ {
			for b := sim.EventID(1); int(b) <= trace.Len(); b++ {
				way := o.Way(a, b)
				if (way != nil) != o.Before(a, b) {
					t.Fatalf("%s: the path from %d to %d is %v", name, a, b, way)
				}
				if way == nil {
					continue
				}
				ways++
				if way[0] != a || way[len(way)-1] != b || !slices.IsSorted(way) {
					t.Fatalf("%s: the path from %d to %d is %v", name, a, b, way)
				}
				for i, k := range way[1:] {
					if from, to := trace.Event(way[i]), trace.Event(k); from.Node != to.Node && (to.Kind != sim.KindRecv || to.Cause != way[i]) {
						t.Fatalf("%s: the path from %d to %d is %v, but there is no edge from %d to %d", name, a, b, way, way[i], k)
					}
				}
			}
		}
		if ways == 0 {
			t.Errorf("%s: no event happened before another", name)
		}
	}
}

// The Lamport clocks that an engine maintains itself must equal those computed from its trace.
func TestMutexLamportClocksMatchThoseComputedFromTheTrace(t *testing.T) {
	script, err := scenario.Parse("cluster mutex nodes=4 seed=2\ncommand n2 acquire\ncommand n1 acquire\nrun until=inside\ncommand n4 acquire\nrun until=idle\n",
		func(string) *engine.Protocol { return registry.Named(core.Protocols(), "mutex") })
	if err != nil {
		t.Fatal(err)
	}
	r, err := scenario.Run(script)
	if err != nil {
		t.Fatal(err)
	}
	rec := r.Main().Recording()
	trace := rec.Trace()
	o := causality.Of(trace, sim.EventID(trace.Len()))
	seen := 0
	for k := sim.EventID(1); int(k) <= trace.Len(); k++ {
		e := trace.Event(k)
		for f := range trace.EffectsOf(e) {
			if f.Kind != engine.Send {
				continue
			}
			m, _, err := rec.Head().Table().Load(trace.Bytes(f.Off, f.Len))
			if err != nil {
				t.Fatal(err)
			}
			seen++
			if got, want := m.(engine.Labeler).Label(), strconv.Itoa(o.Lamport(k)); got != want {
				t.Errorf("event %d sends %s with the clock %s; expected %s", k, engine.KindOf(m), got, want)
			}
		}
	}
	if seen == 0 {
		t.Error("nothing was sent")
	}
}
