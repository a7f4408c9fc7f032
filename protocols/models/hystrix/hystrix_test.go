package hystrix

import (
	"fmt"
	"maps"
	"strings"
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/enginetest"
	"quorumlab/protocols/scenario/scenariotest"
	"quorumlab/protocols/search"
	"quorumlab/protocols/sim"
)

func TestConformance(t *testing.T) {
	var configs []any
	for _, change := range []func(p *Params){
		func(*Params) {},
		func(p *Params) { p.Key, p.CoreSize = byShard, 1 },
		func(p *Params) { p.Rules, p.Fallback = byGobreaker, fromNowhere },
		func(p *Params) { p.Fallback, p.FallbackMax, p.RequestVolumeThreshold = fromDatabase, 1, 2 },
	} {
		p := defaults()
		change(&p)
		configs = append(configs, p)
	}
	enginetest.Run(t, &Protocol, enginetest.Params(configs...), enginetest.Reconfigures(), enginetest.Recovers(recovery()))
}

// recovery is bounded by a probe that times out, the sleep window after it, and the next probe. Visitors give up sooner than that.
func recovery() enginetest.Recovery {
	const timeout, sleepWindow = 200 * engine.Millisecond, engine.Second
	return enginetest.Recovery{
		ShortPartitions: true,

		Scenario: "cluster hystrix shard=2 key=shard timeout=200ms sleep-window=1s rolling-window=2s request-volume-threshold=5 takes=10ms patience=1s seed=1\n" +
			"load c1 get every=50ms\nrun 1s",
		Within: 2 * (timeout + sleepWindow),
		Window: 3 * engine.Second,
		Blocks: func(o enginetest.Outage, _ string) string {
			if o.Role == "caller" && !o.Returned {
				return "there is only one caller"
			}
			return ""
		},
		Degrades: func(o enginetest.Outage, _ string) string {
			if o.Role == "shard" && !o.Returned {
				return "shards have no replicas, so calls for this one get the fallback"
			}
			return ""
		},
	}
}

func TestOnlyASilentCrashMakesACommandTimeOut(t *testing.T) {
	for _, c := range []struct {
		crash, fallback string
		want            map[Event]int
	}{
		{"crash %s", fromCache, map[Event]int{Failure: 3, FallbackSuccess: 3}},
		{"crash %s", fromDatabase, map[Event]int{Failure: 3, FallbackFailure: 3}},
		{"crash %s silent=true", fromCache, map[Event]int{Timeout: 3, FallbackSuccess: 3}},
	} {
		p := defaults()
		p.Fallback, p.Takes = c.fallback, engine.Exactly(500*engine.Millisecond)
		w := world(t, 1, p, "command c1 get") // in flight at the crash
		w.Run(engine.Time(10 * engine.Millisecond))
		for s := range 10 {
			scenariotest.Do(t, w, fmt.Sprintf(c.crash, engine.ID('s', s+1)))
		}
		scenariotest.Do(t, w, "load c1 get every=10ms count=2")
		w.Run(engine.Time(2 * engine.Second))
		if got := callerOf(t, w).events; !maps.Equal(got, c.want) {
			t.Errorf("%s, fallback=%s: got %v, want %v", c.crash, c.fallback, got, c.want)
		}
	}
}

func TestACallToACrashedCallerFailsAtOnce(t *testing.T) {
	scenariotest.Says(t, &Protocol, "cluster hystrix latency=1ms seed=1\ncrash n1\ncommand c1 get\nrun 3ms\nexpect open c1 = 0", "ok  expect open c1 = 0")
}

func TestScenariosRunAsTheySay(t *testing.T) {
	scenariotest.Folder(t, "scenarios/*.txt", scenariotest.Only(&Protocol))
}

func TestNoOrderOfThreeCallsAndTheirTimersBreaksACircuit(t *testing.T) {
	search.Exhaustive(t, &Protocol, search.Options{})
}

// world returns a cluster with 10 shards and 1 ms links, after applying the scenario lines.
func world(t *testing.T, seed uint64, params Params, lines ...string) *sim.World {
	t.Helper()
	w, err := sim.New(&Protocol, sim.Options{Seed: seed, Counts: map[byte]int{'s': 10}, Params: params, Check: true, NoTrace: true,
		Settings: sim.Settings{Latency: engine.Exactly(engine.Millisecond)}})
	if err != nil {
		t.Fatal(err)
	}
	scenariotest.Do(t, w, lines...)
	return w
}

func callerOf(t *testing.T, w *sim.World) *caller {
	t.Helper()
	c, ok := engine.Find[*caller](w.Global(), engine.ID('n', 1))
	if !ok {
		t.Fatalf("n1 is not up: %v", w.Ending())
	}
	return c
}

func TestAHangingShardOpensTheSharedCircuitButAFailingShardDoesNot(t *testing.T) {
	for _, x := range []struct {
		line     string
		min, max int // mean percentage of calls served
		opens    bool
	}{{"pause s10", 9, 15, true}, {"command s10 fail", 88, 91, false}} {
		served, calls := 0, 0
		for seed := range uint64(20) {
			w := world(t, seed, defaults(), x.line, "load c1 get every=exp(5ms)")
			w.Run(engine.Time(20 * engine.Second))
			c := callerOf(t, w)
			served, calls = served+c.events[Success], calls+c.lastID
			if opened := c.events[ShortCircuited] > 0; opened != x.opens {
				t.Errorf("%s, seed %d: circuit opened = %v", x.line, seed, opened)
			}
		}
		if share := served * 100 / calls; share < x.min || share > x.max {
			t.Errorf("%s: %d%% of calls were served, expected %d%% to %d%%", x.line, share, x.min, x.max)
		}
	}
}

// When a call completes, Hystrix checks only whether the circuit is half-open, not whether that call was the probe.
func TestACallThatBeganBeforeTheCircuitOpenedMayCloseIt(t *testing.T) {
	for rules, want := range map[string]state{byHystrix: closed, byGobreaker: halfOpen} {
		p := defaults()
		p.Rules, p.RequestVolumeThreshold, p.SleepWindow, p.HealthSnapshot, p.Takes = rules, 1, 100*engine.Millisecond, 100*engine.Millisecond, engine.Exactly(400*engine.Millisecond)
		w := world(t, 1, p, "command c1 get")
		w.Run(engine.Time(10 * engine.Millisecond))
		scenariotest.Do(t, w, "command s1 fail", "command s2 fail", "command s3 fail", "command s4 fail", "command s5 fail", "command s6 fail", "command s7 fail", "command s8 fail",
			"command s9 fail", "command s10 fail", "load c1 get every=1ms count=6")
		w.Run(engine.Time(250 * engine.Millisecond))
		for s := range 10 {
			scenariotest.Do(t, w, "command "+engine.ID('s', s+1).String()+" recover")
		}
		scenariotest.Do(t, w, "command c1 get")
		w.Run(engine.Time(300 * engine.Millisecond))
		if got := callerOf(t, w).breakers[0].state; got != halfOpen {
			t.Fatalf("%s: expected a probe in flight, got state %d", rules, got)
		}
		w.Run(engine.Time(450 * engine.Millisecond))
		if got := callerOf(t, w).breakers[0].state; got != want {
			t.Errorf("%s: after the first call completed: got state %d, expected %d", rules, got, want)
		}
	}
}

func TestOnlyOpenCircuitsAreShownAsOpen(t *testing.T) {
	p := defaults()
	p.Key = byShard
	for _, x := range []struct{ lines, status, tally string }{
		{"", "closed", "0 of 100 threads"}, {"s10", "partly open", "open for s10"}, {"s9 s10", "partly open", "2 of 10 open"},
		{"s1 s2 s3 s4 s5 s6 s7 s8 s9 s10", "open", "0 of 100 threads"},
	} {
		w := world(t, 1, p, "load c1 get every=2ms count=1400")
		for s := range strings.FieldsSeq(x.lines) {
			scenariotest.Do(t, w, "command "+s+" fail")
		}
		w.Run(engine.Time(3 * engine.Second))
		if got := engine.Look(callerOf(t, w), true); got.Status != x.status || got.Tally != x.tally {
			t.Errorf("failing shards %q: got %s, %s; expected %s, %s", x.lines, got.Status, got.Tally, x.status, x.tally)
		}
	}
}

func TestHystrixConfigurationKeysAreAccepted(t *testing.T) {
	scenariotest.Says(t, &Protocol, `cluster hystrix execution.isolation.thread.timeoutInMilliseconds=100 circuitBreaker.requestVolumeThreshold=1 seed=1
pause s1
command c1 get
run 600ms
expect tripped`, "ok  expect tripped")
}
