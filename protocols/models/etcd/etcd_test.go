package etcd

import (
	"slices"
	"strings"
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/enginetest"
	"quorumlab/protocols/kit/fleet"
	"quorumlab/protocols/scenario"
	"quorumlab/protocols/scenario/scenariotest"
	"quorumlab/protocols/search"
	"quorumlab/protocols/sim"
)

func TestConformance(t *testing.T) {
	quick := defaults()
	quick.Timers, quick.TTL, quick.ElectionTimeout = "timeouts", 2*engine.Second, 500*engine.Millisecond
	quick.Consistency, quick.KeepaliveTime = serializable, 10*engine.Second
	enginetest.Run(t, &Protocol, enginetest.Goals("leader"), enginetest.Params(defaults(), quick), enginetest.Reconfigures(), recovery(1), recovery(2),
		enginetest.Unless(waitsForAHolder),
		// The lock of an abandoned session lasts until its lease expires, and a new leader restarts the TTL of every lease.
		enginetest.Within(defaults().TTL+20*engine.Second))
}

// waitsForAHolder reports whether clients wait, and only for locks that live sessions hold.
func waitsForAHolder(g *engine.Global) (waits bool) {
	for _, a := range engine.Each[*application](g) {
		for _, s := range a.sessions {
			if s.Acquired != 0 {
				continue
			}
			if waits = slices.ContainsFunc(holders(g), func(h holder) bool { return h.Name == s.Name && !h.Expired }); !waits {
				return false
			}
		}
	}
	return waits
}

func TestScenariosRunAsTheySay(t *testing.T) {
	scenariotest.Folder(t, "scenarios/*.txt", scenariotest.Only(&Protocol))
}

func TestBadInputReportsItsPositionAndTheAllowedValues(t *testing.T) {
	for _, c := range []struct{ text, want string }{
		{"cluster etcd dial-timeout=60", "line 1, column 14: cluster: dial-timeout: expected a duration such as 50ms or 3s, not \"60\""},
		{"cluster etcd consistency=stale", "line 1, column 14: cluster: consistency: expected one of linearizable or serializable, not stale"},
		{"cluster etcd\ncommand n1 compaction -1", "line 2, column 23: command: compaction: revision: expected at least 1, not -1"},
	} {
		if _, err := scenario.Parse(c.text, scenariotest.Only(&Protocol)); err == nil || !strings.Contains(err.Error(), c.want) {
			t.Errorf("%q: expected %q, got %v", c.text, c.want, err)
		}
	}
}

func TestNoOrderOfEventsHidesAChange(t *testing.T) {
	search.Exhaustive(t, &Protocol, search.Options{Faults: &engine.Faults{Crashes: 1, Timeouts: 2}})
}

// An instance renews its lease every third of the TTL, and the leader checks for expired leases every 500 ms. A dead instance therefore
// stays listed for between 2/3 of the TTL and the TTL plus 500 ms.
func TestADeadInstanceStaysListedUntilItsLeaseExpires(t *testing.T) {
	for seed := range uint64(10) {
		w, err := sim.New(&Protocol, sim.Options{Seed: seed + 1, Counts: map[byte]int{'n': 3, 'i': 2, 'c': 1}})
		if err != nil {
			t.Fatal(err)
		}
		died := engine.Time(engine.Duration(60+2*seed) * engine.Second)
		w.Run(died)
		if err := w.Apply(sim.Crash{Node: engine.ID('i', 1)}); err != nil {
			t.Fatal(err)
		}
		c, _ := engine.Find[*caller](w.Global(), engine.ID('c', 1))
		for len(c.List()) == 2 && w.Next(died+engine.Time(2*engine.Minute)) {
		}
		listed := engine.Duration(w.Now() - died)
		if slack := engine.Duration(100 * engine.Millisecond); listed < 40*engine.Second-slack || listed > 60500*engine.Millisecond+slack {
			t.Errorf("seed %d: i1 stayed listed for %v", seed+1, listed)
		}
	}
}

// A server crashes silently and restarts before the next keepalive, or messages are lost. TCP would report the broken connection, and
// so does the model.
func TestASilentlyBrokenWatchResumes(t *testing.T) {
	for name, faults := range map[string][]sim.Action{
		"a silent crash": {sim.Crash{Node: engine.ID('n', 1), Silent: true}, sim.Restart{Node: engine.ID('n', 1)}},
		"loss":           {sim.Set{Name: "loss", Value: "50%"}},
	} {
		t.Run(name, func(t *testing.T) {
			w, err := sim.New(&Protocol, sim.Options{Seed: 1, Counts: map[byte]int{'n': 3, 'i': 3, 'c': 9}, Check: true})
			if err != nil {
				t.Fatal(err)
			}
			after := func(d engine.Duration) { w.Run(w.Now() + engine.Time(d)) }
			after(10 * engine.Second)
			for _, a := range append(faults, sim.Command{To: engine.ID('i', 3), Event: fleet.Stop{}}) {
				if err := w.Apply(a); err != nil {
					t.Fatal(err)
				}
			}
			after(engine.Minute)
			if name == "loss" {
				if err := w.Apply(sim.Set{Name: "loss", Value: "0%"}); err != nil {
					t.Fatal(err)
				}
				after(10 * engine.Second)
			}
			for id, c := range engine.Each[*caller](w.Global()) {
				if len(c.List()) != 2 {
					t.Errorf("%v has %v in its list", id, c.List())
				}
			}
		})
	}
}
