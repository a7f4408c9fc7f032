package consul

import (
	"slices"
	"strings"
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/enginetest"
	"quorumlab/protocols/scenario"
	"quorumlab/protocols/scenario/scenariotest"
	"quorumlab/protocols/search"
	"quorumlab/protocols/sim"
)

func TestConformance(t *testing.T) {
	var configs []any
	for _, change := range []func(p *Params){
		func(*Params) {},
		func(p *Params) {
			p.Check, p.TTL, p.Consistency, p.RaftMultiplier = byTTL, 2*engine.Second, consistent, 1
		},
		func(p *Params) {
			p.Interval, p.Timeout, p.Consistency, p.AntiEntropy, p.LockDelay, p.RaftMultiplier = engine.Second, engine.Second, stale, engine.Second, 0, 1
		},
		func(p *Params) { p.Serf, p.Status, p.Wait = false, passing, engine.Second },
		func(p *Params) { p.DeregisterCriticalServiceAfter = engine.Minute },
	} {
		p := defaults()
		change(&p)
		configs = append(configs, p)
	}
	enginetest.Run(t, &Protocol, enginetest.Params(configs...), enginetest.Reconfigures(), recovery(1), recovery(2))
}

var find = scenariotest.Only(&Protocol)

func TestScenariosRunAsTheySay(t *testing.T) { scenariotest.Folder(t, "scenarios/*.txt", find) }

func TestNoOrderOfEventsMakesAnAgentMisreportItsHealthCheck(t *testing.T) {
	search.Exhaustive(t, &Protocol, search.Options{Faults: &engine.Faults{Crashes: 1, Timeouts: 2}})
}

// world returns a cluster of 3 servers, 3 instances and a caller, in which an election takes 1 to 2 s.
func world(t *testing.T, seed uint64, change func(p *Params)) *sim.World {
	t.Helper()
	p := defaults()
	p.RaftMultiplier = 1
	change(&p)
	w, err := sim.New(&Protocol, sim.Options{Seed: seed, Params: p, Check: true, Settings: sim.Settings{Latency: engine.Exactly(engine.Millisecond)}})
	if err != nil {
		t.Fatal(err)
	}
	return w
}

func pass(w *sim.World, d engine.Duration) { w.Run(w.Now() + engine.Time(d)) }

func node[T engine.Node](t *testing.T, w *sim.World, id string) T {
	t.Helper()
	at, err := engine.ParseID(id)
	if err != nil {
		t.Fatal(err)
	}
	n, up := engine.Find[T](w.Global(), at)
	if !up {
		t.Fatalf("%s is not up: %v", id, w.Ending())
	}
	return n
}

// until runs w until cond is true and returns the elapsed time, in steps of 100 ms. It returns −1 if that exceeds limit.
func until(w *sim.World, limit engine.Duration, cond func() bool) engine.Duration {
	for took := engine.Duration(0); took <= limit; took += engine.Second / 10 {
		if cond() {
			return took
		}
		pass(w, engine.Second/10)
	}
	return -1
}

func hasLeader(w *sim.World) bool {
	for _, n := range engine.Each[*server](w.Global()) {
		if n.leads() && n.ready {
			return true
		}
	}
	return false
}

// HeartbeatTimeout is 1000 ms times the multiplier, and each server waits for up to twice that.
func TestElectionTimeScalesWithTheRaftMultiplier(t *testing.T) {
	for _, times := range []int{1, 5} {
		w := world(t, 1, func(p *Params) { p.RaftMultiplier = times })
		least := engine.Duration(times) * engine.Second
		if took := until(w, 10*least, func() bool { return hasLeader(w) }); took < least || took > 2*least+engine.Second/5 {
			t.Errorf("raft-multiplier=%d: a leader after %v, expected between %v and %v", times, took, least, 2*least)
		}
	}
}

func TestAHealthCheckMapsResponsesToTheDocumentedStatuses(t *testing.T) {
	for answer, want := range map[string]string{"200": passing, "429": warning, "503": critical, hangs: critical} {
		for _, kind := range []string{byHTTP, byTTL} {
			w := world(t, 1, func(p *Params) { p.Check = kind })
			pass(w, 40*engine.Second)
			scenariotest.Do(t, w, "command i1 health "+answer)
			pass(w, 40*engine.Second)
			if got := node[*agent](t, w, "i1").status; got != want {
				t.Errorf("%s: the check of an instance that responds with %s is %s, expected %s", kind, answer, got, want)
			}
		}
	}
}

// memberlist gives a suspect 4 probe intervals to refute. Detection takes one more, and gossip adds a short delay.
func TestADeadMachineLeavesTheListsAfterFourToTenSeconds(t *testing.T) {
	for seed := range uint64(10) {
		w := world(t, seed+1, func(*Params) {})
		pass(w, 30*engine.Second)
		scenariotest.Do(t, w, "crash i2 silent=true")
		c := node[*caller](t, w, "c1")
		gone := until(w, engine.Minute, func() bool { return !slices.Contains(c.List(), engine.ID('i', 2)) })
		if gone < 4*engine.Second || gone > 10*engine.Second {
			t.Errorf("seed %d: i2 left the list after %v", seed+1, gone)
		}
	}
}

func TestABlockingQueryReturnsAfterItsWaitTimePlusJitter(t *testing.T) {
	w := world(t, 1, func(p *Params) { p.Wait = 160 * engine.Second })
	pass(w, 30*engine.Second)
	calls := node[*caller](t, w, "c1").calls
	pass(w, 120*engine.Second)
	if now := node[*caller](t, w, "c1").calls; now != calls {
		t.Errorf("c1 sent %d more queries although nothing changed", now-calls)
	}
	pass(w, 60*engine.Second)
	if now := node[*caller](t, w, "c1").calls; now != calls+1 {
		t.Errorf("c1 sent %d more queries, expected 1", now-calls)
	}
}

func TestALockCannotBeAcquiredDuringTheLockDelay(t *testing.T) {
	for _, delay := range []engine.Duration{0, 15 * engine.Second, 60 * engine.Second} {
		w := world(t, 1, func(p *Params) { p.LockDelay = delay })
		pass(w, 30*engine.Second)
		scenariotest.Do(t, w, "command i1 lock leader")
		pass(w, engine.Second)
		scenariotest.Do(t, w, "command i2 lock leader", "crash i1")
		free := until(w, engine.Minute, func() bool {
			for _, n := range engine.Each[*server](w.Global()) {
				if n.machine(engine.ID('i', 1)).Serf == critical {
					return true
				}
			}
			return false
		})
		took := until(w, 2*engine.Minute, func() bool { return len(node[*agent](t, w, "i2").holds) > 0 })
		if free < 0 || took < delay-engine.Second/10 || took > delay+lockRetryTime+engine.Second/5 {
			t.Errorf("lock-delay=%v: i2 acquired the lock %v after i1's session ended", delay, took)
		}
	}
}

func TestAStoppedInstanceAcquiresNoLock(t *testing.T) {
	w := world(t, 1, func(*Params) {})
	pass(w, 30*engine.Second)
	scenariotest.Do(t, w, "command i1 stop", "command i1 lock a")
	pass(w, 10*engine.Second)
	if got := node[*agent](t, w, "i1").holds; len(got) > 0 {
		t.Errorf("the stopped instance holds the locks %v", got)
	}
}

func TestAShortDeregistrationTimeCountsAsAMinute(t *testing.T) {
	w := world(t, 1, func(p *Params) { p.DeregisterCriticalServiceAfter = engine.Second })
	pass(w, 30*engine.Second)
	scenariotest.Do(t, w, "command i1 health 503")
	failed := until(w, engine.Minute, func() bool { return node[*agent](t, w, "i1").status == critical })
	took := until(w, 5*engine.Minute, func() bool { return node[*agent](t, w, "i1").gone })
	if failed < 0 || took < engine.Minute-engine.Second/10 || took > 90*engine.Second {
		t.Errorf("i1 was deregistered after %v, expected 60 to 90 s", took)
	}
}

func TestBadInputReportsItsPositionAndTheAllowedValues(t *testing.T) {
	for _, c := range []struct{ text, want string }{
		{"cluster consul consistency=strong", "line 1, column 16: cluster: consistency: expected one of stale, default or consistent, not strong"},
		{"cluster consul wait=11m", "line 1, column 16: cluster: wait: expected at most 10m, not 11m"},
		{"cluster consul lock-delay=61s", "line 1, column 16: cluster: lock-delay: expected at most 1m, not 61s"},
		{"cluster consul raft-multiplier=0", "line 1, column 16: cluster: raft-multiplier: expected at least 1, not 0"},
		{"cluster consul interval=10", "line 1, column 16: cluster: interval: expected a duration such as 50ms or 3s, not \"10\""},
		{"cluster consul\ncommand i1 health 404", "line 2, column 19: command: health: answer: expected one of 200, 429, 503 or hangs, not 404"},
		{"cluster consul\ncommand c1 lookup /service-a", "line 2, column 19: command: lookup: path: expected "},
		{"cluster consul\nexpect health i1 dead", "line 2, column 18: expect: health: is: expected one of passing, warning, critical or unknown, not dead"},
	} {
		if _, err := scenario.Parse(c.text, find); err == nil || !strings.Contains(err.Error(), c.want) {
			t.Errorf("%q: expected %q, got %v", c.text, c.want, err)
		}
	}
}

func TestAServerIsInItsFirstIncarnationWhileItsFirstFsyncIsPending(t *testing.T) {
	scenariotest.Says(t, &Protocol, "cluster consul nodes=3 instance=3 fsync=40ms latency=2ms seed=2\nat 1ms crash n1\nat 2ms crash n2\nrestart n2\nrun 100ms\nexpect not violated incarnation\n", "ok  expect not violated")
}
