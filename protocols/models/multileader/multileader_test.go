package multileader

import (
	"fmt"
	"strings"
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/enginetest"
	"quorumlab/protocols/scenario"
	"quorumlab/protocols/scenario/scenariotest"
	"quorumlab/protocols/search"
	"quorumlab/protocols/search/random"
	"quorumlab/protocols/sim"
)

func params(change func(p *Params)) Params {
	p := defaults()
	change(&p)
	return p
}

// configs returns parameter sets that together cover every conflict resolution rule.
func configs() []any {
	return []any{
		defaults(),
		params(func(p *Params) { p.Stamps, p.Sets, p.Merge = hybrid, lww, 10*engine.Millisecond }),
		params(func(p *Params) { p.Registers, p.Sets = siblings, union }),
		params(func(p *Params) { p.Stamps, p.Sets, p.Retry = chosen, lww, 100*engine.Millisecond }),
	}
}

func TestConformance(t *testing.T) {
	enginetest.Run(t, &Protocol, enginetest.Goals("agree"), enginetest.Params(configs()...), enginetest.Reconfigures(), enginetest.Recovers(enginetest.Recovery{
		Scenario: "cluster multileader seed=1\nload c1 put key=x value=v% every=250ms\nload c2 get key=x every=250ms\nrun 2s",
		Within:   maxAttempts * defaults().Retry,
		Blocks: func(o enginetest.Outage, client string) string {
			if o.Role == "leader" && !o.Returned && client == fmt.Sprint("c", o.Node.Index()) {
				return "a client only uses its local leader"
			}
			return ""
		},
	}))
}

var find = scenariotest.Only(&Protocol)

func TestScenariosRunAsTheySay(t *testing.T) { scenariotest.Folder(t, "scenarios/*.txt", find) }

// The protocol assumes nothing about clocks, so convergence must not depend on them.
func TestNoRandomRunWithSkewedClocksMakesLeadersDiverge(t *testing.T) {
	p := Protocol
	p.Assumes.ReadsClock = false
	for _, config := range configs() {
		search.Random(t, &p, random.Options{Params: config, Seeds: 25})
	}
}

func TestNoOrderOfEventsMakesLeadersDivergeUnderAnyRule(t *testing.T) {
	c := func(n int, event any) engine.Asked { return engine.Asked{To: engine.ID('c', n), Event: event} }
	register := []engine.Asked{c(1, Put{"x", "a"}), c(2, Put{"x", "b"}), c(1, Delete{"x"})}
	set := []engine.Asked{c(1, Add{"x", "milk"}), c(2, Add{"x", "milk"}), c(1, Remove{"x", "milk"})}
	for _, x := range []struct {
		registers, stamps, sets string
		asked                   []engine.Asked
	}{
		{lww, chosen, observed, register}, {lww, hybrid, observed, register}, {siblings, hybrid, observed, register},
		{lww, hybrid, observed, set}, {lww, hybrid, lww, set}, {lww, hybrid, union, set},
	} {
		t.Run(fmt.Sprint(x.registers, " ", x.stamps, " ", x.sets), func(t *testing.T) {
			p := params(func(p *Params) { p.Registers, p.Stamps, p.Sets, p.Retry = x.registers, x.stamps, x.sets, 0 })
			search.Exhaustive(t, &Protocol, search.Options{Params: p, Commands: x.asked, Counts: map[byte]int{'c': 2}, Faults: &engine.Faults{Timeouts: 2, Dups: 1, Crashes: 1}})
		})
	}
}

func world(t *testing.T, p Params, lines ...string) *sim.World {
	t.Helper()
	w, err := sim.New(&Protocol, sim.Options{Seed: 1, Params: p, Check: true, Settings: sim.Settings{Latency: engine.Exactly(10 * engine.Millisecond)}})
	if err != nil {
		t.Fatal(err)
	}
	scenariotest.Do(t, w, lines...)
	return w
}

func pass(w *sim.World, d engine.Duration) { w.Run(w.Now() + engine.Time(d)) }

func TestARetriedIncrementIsCountedOnce(t *testing.T) {
	w := world(t, defaults(), "link n1 c1 loss=100%", "command c1 increment key=likes")
	pass(w, 1500*engine.Millisecond) // applied, but the response is lost
	scenariotest.Do(t, w, "crash n1", "restart n1", "link n1 c1 loss=0%")
	pass(w, engine.Second)
	if got := objectAt(w.Global(), engine.ID('n', 1), "likes").Counter.Value(); got != 1 || w.Ops()[0].Out != (Done{}) {
		t.Errorf("counted %d, and the client got %v", got, w.Ops()[0].Out)
	}
}

func TestAClientTimesOutAfterFiveAttempts(t *testing.T) {
	w := world(t, defaults(), "crash n1", "command c1 put key=x value=a")
	pass(w, 4900*engine.Millisecond)
	if !w.Ops()[0].Open() {
		t.Fatalf("the client timed out too early: %v", w.Ops()[0].Out)
	}
	pass(w, 200*engine.Millisecond)
	if w.Ops()[0].Out != (TimedOut{}) {
		t.Errorf("expected a timeout, got %v", w.Ops()[0].Out)
	}
}

func TestAKeyKeepsTheConflictRuleOfItsFirstWrite(t *testing.T) {
	w := world(t, defaults(), "command c1 put key=x value=a", "command c1 add key=x item=milk")
	pass(w, engine.Second)
	scenariotest.Do(t, w, "set registers=siblings", "set sets=union", "command c2 put key=x value=b", "command c2 add key=x item=bread")
	pass(w, engine.Second)
	for _, id := range []int{1, 2} {
		if got := objectAt(w.Global(), engine.ID('n', id), "x").text(); got != "b, bread, milk" {
			t.Errorf("n%d has %s", id, got)
		}
	}
}

func TestEachChangeIsSentOnceAndIdleLeadersSendNothing(t *testing.T) {
	w := world(t, defaults(), "load c1 put key=k% value=v every=1ms count=50") // one put every 20 ms for 1 s, so 10 merges
	pass(w, 2*engine.Second)
	between := w.Stats().Sent - 2*50
	pass(w, engine.Minute)
	if objectAt(w.Global(), engine.ID('n', 2), "k50").text() != "v" || between > 2*10 || w.Stats().Sent != 2*50+between {
		t.Errorf("n2 has k50 = %s, after %d messages between leaders and %d later", objectAt(w.Global(), engine.ID('n', 2), "k50").text(), between, w.Stats().Sent-2*50-between)
	}
}

func TestBadInputReportsItsPositionAndTheAllowedValues(t *testing.T) {
	for _, c := range []struct{ text, want string }{
		{"cluster multileader leader=1", "line 1, column 21: cluster: "},
		{"cluster multileader registers=last", "line 1, column 21: cluster: registers: expected one of lww or siblings, not last"},
		{"cluster multileader merge=0ms", "line 1, column 21: cluster: merge: expected at least 1ms, not 0ms"},
		{"cluster multileader\ncommand n1 put key=x value=a", "line 2"},
		{"cluster multileader\ncommand c1 increment key=x by=0", "line 2, column 28: command: increment: by: expected at least 1, not 0"},
		{"cluster multileader\ncommand c1 decrement key=x floor=0", "line 2, column 28: command: decrement: expected one of key=, by= or if-enough=, not floor="},
		{"cluster multileader\nexpect has n1 x", "line 2: expect: has: expected a value"},
	} {
		if _, err := scenario.Parse(c.text, find); err == nil || !strings.Contains(err.Error(), c.want) {
			t.Errorf("%q: expected %q, got %v", c.text, c.want, err)
		}
	}
}

func TestFaultsHaveTheExpectedOutcome(t *testing.T) {
	scenariotest.Folder(t, "testdata/*.txt", find)
}
