package dynamo

import (
	"flag"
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

// configurations returns parameter sets that together exercise every rule.
func configurations() []any {
	return []any{
		defaults(),
		params(func(p *Params) { p.Coordinator, p.Tokens, p.Sync = byClient, 1, 300*engine.Millisecond }),
		params(func(p *Params) { p.Strict, p.Strategy, p.Sync = true, 2, 300*engine.Millisecond }),
		params(func(p *Params) { p.Strategy, p.ClockMax, p.N, p.W = 3, 2, 2, 1 }),
		params(func(p *Params) { p.R, p.W, p.Gossip = 1, 3, 100*engine.Millisecond }),
	}
}

func TestConformance(t *testing.T) {
	// If all nodes but one have left the ring, each queued client operation takes 5 s to fail.
	enginetest.Run(t, &Protocol, enginetest.Within(10*engine.Minute), enginetest.Goals("agree"), enginetest.Params(configurations()...), enginetest.Reconfigures(),
		enginetest.Recovers(recovery(byServer)), enginetest.Recovers(recovery(byClient)))
}

// recovery allows each client to pick the failed node once and to wait retryAfter for it.
func recovery(coordinator string) enginetest.Recovery {
	return enginetest.Recovery{
		Scenario: "cluster dynamo coordinator=" + coordinator + " seed=1\nload c1 put key=k% value=v every=200ms\nload c2 get key=k% every=200ms\nrun 1s",
		Within:   triesMax * retryAfter, Window: 4 * engine.Second,
	}
}

var find = scenariotest.Only(&Protocol)

func TestScenariosRunAsTheySay(t *testing.T) { scenariotest.Folder(t, "scenarios/*.txt", find) }

func TestNoOrderOfTwoPutsLosesOne(t *testing.T) {
	t.Logf("%d states", search.Exhaustive(t, &Protocol, search.Options{}).Distinct)
}

// runs is raised by make sweep, to as many runs as it takes to find the bugs of other designs.
var runs = flag.Int("runs", 8, "number of random runs per parameter set")

func TestNoRandomRunLosesAnAcknowledgedWrite(t *testing.T) {
	for _, config := range configurations() {
		search.Random(t, &Protocol, random.Options{Params: config, Seeds: *runs})
	}
}

func world(t *testing.T, p Params, counts map[byte]int, lines ...string) *sim.World {
	t.Helper()
	w, err := sim.New(&Protocol, sim.Options{Seed: 1, Params: p, Counts: counts, Check: true, Settings: sim.Settings{Latency: engine.Exactly(5 * engine.Millisecond)}})
	if err != nil {
		t.Fatal(err)
	}
	scenariotest.Do(t, w, lines...)
	return w
}

func advance(t *testing.T, w *sim.World, d engine.Duration) {
	t.Helper()
	w.Run(w.Now() + engine.Time(d))
	if e := w.Ending(); e != nil {
		t.Fatalf("%s: %s", e.Name, e.Text)
	}
}

func TestAQuorumLargerThanNMeansAllReplicas(t *testing.T) {
	w := world(t, params(func(p *Params) { p.Strict, p.R, p.W = true, 4, 4 }), nil, "command c1 put key=cart value=a", "command c2 get key=cart")
	advance(t, w, engine.Second)
	for _, op := range w.Ops() {
		if !op.Succeeded() {
			t.Errorf("%T returned %T, although all nodes are up", op.In, op.Out)
		}
	}
}

// n2 receives nothing from the cart's replicas, although one of them has completed the put.
func TestAPutIsRefusedOnlyIfNoReplicaStoredIt(t *testing.T) {
	w := world(t, params(func(p *Params) { p.Strict = true }), map[byte]int{'n': 6}, "link n1 n2 loss=100%", "link n3 n2 loss=100%", "link n6 n2 loss=100%",
		"command c1 put key=cart value=a at=n2")
	advance(t, w, engine.Second)
	if got := w.Ops()[0].Out; got != (TimedOut{}) || len(clocks(w, 1, "cart")) == 0 {
		t.Errorf("n1 has %v, and the put returned %T", clocks(w, 1, "cart"), got)
	}
	scenariotest.Do(t, w, "command c1 put key=cart value=b at=n2")
	advance(t, w, 100*engine.Millisecond)
	if got := w.Ops()[1].Out; got != (Unavailable{}) || strings.Contains(strings.Join(clocks(w, 1, "cart"), " "), "b") {
		t.Errorf("n1 has %v, and the put returned %T", clocks(w, 1, "cart"), got)
	}
}

func TestBadInputReportsItsPositionAndTheAllowedValues(t *testing.T) {
	for _, c := range []struct{ text, want string }{
		{"cluster dynamo nodes=2", "line 1, column 16: cluster: "},
		{"cluster dynamo strategy=4", "line 1, column 16: cluster: strategy: expected at most 3, not 4"},
		{"cluster dynamo slow=0ms", "line 1, column 16: cluster: slow: expected at least 1ms, not 0ms"},
		{"cluster dynamo coordinator=any", "line 1, column 16: cluster: coordinator: expected one of server or client, not any"},
		{"cluster dynamo\ncommand c1 put key=12345678901234567 value=a", "line 2, column 16: command: put: key: expected at most 16 bytes, not 12345678901234567"},
		{"cluster dynamo\ncommand n1 put key=x value=a", "line 2"},
		{"cluster dynamo\ncommand n1 join since=3", "line 2, column 17: command: join: "},
		{"cluster dynamo\nexpect has n1 x", "line 2: expect: has: expected a value"},
	} {
		if _, err := scenario.Parse(c.text, find); err == nil || !strings.Contains(err.Error(), c.want) {
			t.Errorf("%q: expected %q, got %v", c.text, c.want, err)
		}
	}
}
