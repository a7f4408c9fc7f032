package compose_test

import (
	"flag"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"quorumlab/protocols/compose/internal/machine"
	"quorumlab/protocols/engine"
	"quorumlab/protocols/scenario"
	"quorumlab/protocols/sim"
)

var lockSeeds = flag.Int("lock-seeds", 3, "on how many seeds designs with locks are run under random faults")

func lockSystem(instances int, handlers string) string {
	return fmt.Sprintf("system seed=1 latency=300us..700us\npart locks etcd ttl=3s\npart fuse hystrix\nservice api instances=%d\n%s\n"+
		"visitors people\n  on go\n    ask api go\nrun 4s\n", instances, handlers)
}

func TestHowHandlersHoldAndAwaitLocks(t *testing.T) {
	const (
		visit    = "command people.1 visit go\n"
		oneByOne = "  on go\n    call locks lock name=x\n    wait 1s"
		free     = "expect locks.holders = 0\nexpect locks.waiters = 0\nexpect locks.leases = 0\n"
	)
	for name, text := range map[string]string{
		"handlers of one instance take turns": lockSystem(1, oneByOne) + visit + visit + visit +
			"run 1500ms\nexpect locks.holders = 1\nexpect locks.waiters = 1\nexpect acknowledged = 1\nrun 2s\nexpect acknowledged = 3\n" + free,
		"try-lock fails at once": lockSystem(1, "  on go\n    call locks try-lock name=x\n    wait 1s") + visit + visit + "run 3s\nexpect acknowledged = 1\n" + free,
		"unlock lets the next one in": lockSystem(1, "  on go\n    call locks lock name=x\n    call locks unlock name=x\n    wait 1s") + visit + visit +
			"run 1200ms\nexpect acknowledged = 2\n" + free,
		"a failure releases the lock": lockSystem(1, oneByOne+"\n    fail") + visit + "run 1100ms\n" + free,
		"a timeout leaves the queue": lockSystem(1, "  on go\n    try\n      timeout 200ms\n        call locks lock name=x\n    wait 1s") + visit + visit +
			"run 500ms\nexpect locks.holders = 1\nexpect locks.waiters = 0\nexpect locks.leases = 1\nrun 1s\n" + free,
		"a lock outlasts its guard": lockSystem(1, "  on go\n    guard fuse\n      call locks lock name=x\n    wait 1s") + visit + "run 500ms\nexpect locks.holders = 1\nrun 1s\n" + free,
		"a crashed holder's lease expires": lockSystem(2, oneByOne) + visit + "run 100ms\n" + visit +
			"crash api.1\nrun 2s\nexpect locks.holders = 0\nexpect locks.waiters = 1\nrun 3s\nexpect acknowledged = 1\n" + free,
		"a paused holder is one too many": lockSystem(2, oneByOne) + visit + "run 100ms\n" + visit + "pause api.1\nrun 3700ms\nexpect locks.holders = 2\nresume api.1\nrun 2s\n" + free,
		"locks need a quorum": lockSystem(1, oneByOne) + "crash locks.n1\ncrash locks.n2\n" + visit +
			"run 7s\nexpect acknowledged = 0\nexpect locks.waiters = 0\nrestart locks.n1\nrun 5s\n" + visit + "run 3s\nexpect acknowledged = 1\n",
		"a leader stays between runs": lockSystem(3, "  on go\n    work 1ms\n  every 500ms\n    call locks campaign name=x") +
			"run 5s\nexpect locks.holders = 1\nexpect locks.waiters = 2\nexpect locks.revision = 4\n",
	} {
		t.Run(name, func(t *testing.T) { mustMeet(t, text) })
	}
}

// Each request replaces a register's value with its ID, and returns what it replaced. Under mutual exclusion, no two confirmed requests
// return the same value. The visitors' history shows that without asking etcd.
func TestMutualExclusionUnderRandomFaults(t *testing.T) {
	const (
		lock   = "timeout 2s\ncall locks lock name=x\nend\n"
		fence  = `call db sql "UPDATE counters SET value = $token WHERE id = 'fence' AND value <= $token RETURNING value"` + "\nmissing\nfail\nend\n"
		read   = "call db select key=last as=last\nwork 150ms\n"
		write  = "call db update key=last set=$id\n"
		inEtcd = lock + "call locks get key=last as=last\nwork 150ms\ncall locks put key=last value=$id"
	)
	for _, c := range []struct {
		name, body    string
		pauses, sound bool
	}{
		{"no lock", read + write, false, false},
		{"a lock, with crashes", lock + read + write, false, true},
		{"a lock", lock + read + write, true, false},
		{"a fencing token", lock + fence + read + "transaction db\n" + fence + write + "end\n", true, true},
		{"a plain put", inEtcd + "\n", true, false},
		{"a guarded put", inEtcd + " token=$token\n", true, true},
	} {
		t.Run(c.name, func(t *testing.T) {
			broken := 0
			for seed := 1; seed <= *lockSeeds && (c.sound || broken == 0); seed++ {
				replaced := map[string]string{}
				for _, op := range lockHistory(t, c.body, seed, c.pauses) {
					if done, ok := op.Out.(machine.Confirmed); ok {
						if other, twice := replaced[done.Value]; twice {
							if broken++; c.sound {
								t.Errorf("seed %d: %s and %s both replaced %q", seed, other, done.ID, done.Value)
							}
						}
						replaced[done.Value] = done.ID
					}
				}
				if len(replaced) < 15 {
					t.Errorf("seed %d: only %d requests succeeded", seed, len(replaced))
				}
			}
			if !c.sound && broken == 0 {
				t.Error("no seed broke the design")
			}
		})
	}
}

// lockHistory runs a handler under four faults, the first of which kills etcd's leader. Then the locks must work again, and leave nothing behind.
func lockHistory(t *testing.T, body string, seed int, pauses bool) []sim.Op {
	s := mustCompile(t, fmt.Sprintf(`system seed=%d latency=300us..3ms
part locks etcd ttl=2s command-timeout=2s
part db postgres rows=orders/last:none,counters/fence:0
service api instances=2
on go
%scall db sql "SELECT '$last'"
end
visitors people
  on go
    ask api go
at 3s load people.1 visit go every=exp(220ms) until=31s
run 1s
`, seed, body))
	result, err := scenario.Run(s)
	if err != nil {
		t.Fatal(err)
	}
	w, r := result.Main().Recording().Head(), rand.New(rand.NewPCG(uint64(seed), 0))
	node := func(name string) engine.NodeID {
		return engine.ID(engine.MachineLetter, 1+slices.Index(s.Cluster.Protocol.System.Machines, name))
	}
	after := func(d engine.Duration, actions ...sim.Action) {
		w.Run(w.Now() + engine.Time(d))
		for _, a := range actions {
			if err := w.Apply(a); err != nil {
				t.Fatal(err)
			}
		}
	}
	for round := range 4 {
		after(2*engine.Second + engine.Duration(r.IntN(500))*engine.Millisecond)
		instance, victim := node(fmt.Sprint("api.", 1+r.IntN(2))), node(fmt.Sprint("locks.n", 1+r.IntN(3)))
		for _, m := range w.Snapshot(nil).Members {
			if strings.HasSuffix(m.Status.Name, ".leader") && (round == 0 || r.IntN(2) == 0) {
				victim = m.ID
			}
		}
		if round > 0 && r.IntN(3) > 0 {
			victim = instance
		}
		fault, repair := sim.Action(sim.Crash{Node: victim}), sim.Action(sim.Restart{Node: victim})
		switch {
		case round == 0 || !pauses:
		case r.IntN(3) > 0:
			fault, repair = sim.Pause{Node: victim}, sim.Resume{Node: victim}
		default:
			fault, repair = sim.Isolate{Node: victim}, sim.Heal{}
		}
		after(0, fault)
		after(3500*engine.Millisecond, repair)
	}
	w.Run(engine.Time(38 * engine.Second))
	if e := w.Ending(); e != nil {
		t.Fatalf("seed %d: the run ended with %+v", seed, e)
	}
	for _, goal := range s.Cluster.Protocol.Goals {
		if slices.Contains([]string{"locks.holders", "locks.waiters", "locks.leases"}, goal.Name) && goal.Amount(w.Global(), goal.Form) != 0 {
			t.Errorf("seed %d: %s is not 0 at the end", seed, goal.Name)
		}
	}
	return w.Ops()
}
