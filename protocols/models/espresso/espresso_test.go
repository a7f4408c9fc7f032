package espresso

import (
	"flag"
	"slices"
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

func params(change func(*Params)) Params {
	p := defaults()
	change(&p)
	return p
}

// configurations returns parameter sets that together exercise every rule.
func configurations() []any {
	return []any{
		defaults(),
		params(func(p *Params) { p.Partitions, p.Replicas, p.Slaves = 1, 3, same }),
		params(func(p *Params) { p.Commit, p.Replicas, p.Session = atLocal, 3, engine.Second }),
		params(func(p *Params) { p.Replicas, p.Session, p.Pull = 1, engine.Second, 200*engine.Millisecond }),
	}
}

func TestConformance(t *testing.T) {
	enginetest.Run(t, &Protocol, enginetest.Params(configurations()...), enginetest.Draw(randomCommand), enginetest.Goals("master 1"), enginetest.Reconfigures(),
		enginetest.Recovers(enginetest.Recovery{
			Scenario: "cluster espresso client=3 session=1s pull=200ms seed=1\nload c1 put key=k% value=v every=400ms\n" +
				"load c2 get key=k% every=400ms\nload c3 get key=k% from=slave every=400ms\nrun 1s",
			// A session expires, the client retries, and the backlog of one outage drains.
			Within: 2 * (engine.Second + 4*retryAfter), Window: 4 * engine.Second,
			Blocks: func(o enginetest.Outage, client string) string {
				switch {
				case o.Returned:
				case o.Role == "router":
					return "there is one router"
				case o.Role == "helix":
					return "sessions expire without ZooKeeper"
				case o.Role == "relay" && client == "c1":
					return "a write commits at the one relay"
				}
				return ""
			},
		}))
}

// randomCommand returns a get or put on one of three documents for a client, or a rebalance for Helix.
func randomCommand(r *engine.Rand, to engine.NodeID, members []engine.NodeID) any {
	key := string(rune('w' + r.IntN(3)))
	switch {
	case to.Letter() == 'h':
		nodes := slices.DeleteFunc(slices.Clone(members), func(id engine.NodeID) bool { return id.Letter() != 'n' })
		return Rebalance{Partition: r.IntN(3), To: nodes[r.IntN(len(nodes))]}
	case to.Letter() != 'c':
		return nil
	case r.IntN(2) == 0:
		return Put{key, string(rune('a' + r.IntN(26)))}
	}
	return Get{key, []string{"", "slave"}[r.IntN(2)]}
}

func TestScenariosRunAsTheySay(t *testing.T) {
	scenariotest.Folder(t, "scenarios/*.txt", scenariotest.Only(&Protocol))
}

func TestNoOrderOfAWriteAndAHandoffLosesTheWrite(t *testing.T) {
	t.Logf("%d states", search.Exhaustive(t, &Protocol, search.Options{}).Distinct)
}

func TestNoCrashInAnyOrderLosesAWrite(t *testing.T) {
	t.Logf("%d states", search.Exhaustive(t, &Protocol, search.Options{Faults: &engine.Faults{Crashes: 1, Timeouts: engine.NoTimeouts},
		Commands: []engine.Asked{{To: engine.ID('c', 1), Event: Put{"x", "a"}}, {To: engine.ID('h', 1), Event: Rebalance{To: engine.ID('n', 2)}}}}).Distinct)
}

// runs is raised by make sweep.
var runs = flag.Int("runs", 10, "number of random runs per parameter set")

func TestNoRandomRunLosesAnAcknowledgedWrite(t *testing.T) {
	for _, config := range configurations() {
		search.Random(t, &Protocol, random.Options{Params: config, Seeds: *runs})
	}
}

func TestBadInputReportsItsPositionAndTheAllowedValues(t *testing.T) {
	for _, c := range []struct{ text, want string }{
		{"cluster espresso nodes=1", "line 1, column 18: cluster: "},
		{"cluster espresso partitions=13", "line 1, column 18: cluster: partitions: expected at most 12, not 13"},
		{"cluster espresso pull=50", "line 1, column 18: cluster: pull: expected a duration such as 50ms or 3s, not \"50\""},
		{"cluster espresso commit=disk", "line 1, column 18: cluster: commit: expected one of relay or local, not disk"},
		{"cluster espresso\ncommand c1 put key=12345678901234567 value=a", "line 2, column 16: command: put: key: expected at most 16 bytes, not 12345678901234567"},
		{"cluster espresso\ncommand c1 get key=x from=any", "line 2, column 22: command: get: from: expected one of master or slave, not any"},
		{"cluster espresso\ncommand n1 put key=x value=a", "line 2"},
		{"cluster espresso\nexpect lag n1", "line 2"},
	} {
		if _, err := scenario.Parse(c.text, scenariotest.Only(&Protocol)); err == nil || !strings.Contains(err.Error(), c.want) {
			t.Errorf("%q: expected %q, got %v", c.text, c.want, err)
		}
	}
}

func world(t *testing.T, p Params, lines ...string) *sim.World {
	t.Helper()
	w, err := sim.New(&Protocol, sim.Options{Seed: 1, Params: p, Check: true, Settings: sim.Settings{Latency: engine.Exactly(5 * engine.Millisecond)}})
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

// n1 logs a change that never reaches the relay.
func TestAChangeThatNeverReachedTheRelayIsTruncated(t *testing.T) {
	w := world(t, params(func(p *Params) { p.Partitions = 1 }), "link n1 r1 loss=100%", "command c1 put key=x value=a")
	advance(t, w, 100*engine.Millisecond)
	n, _ := engine.Find[*storage](w.Global(), engine.ID('n', 1))
	if len(n.replicas[0].log) != 1 {
		t.Fatal("n1 has written nothing")
	}
	scenariotest.Do(t, w, "crash n1", "cut c1 o1 both=true")
	advance(t, w, 3*engine.Second)
	scenariotest.Do(t, w, "heal", "link n1 r1 loss=0%", "restart n1")
	advance(t, w, engine.Second)
	for id, n := range engine.Each[*storage](w.Global()) {
		for _, c := range n.replicas[0].log {
			if c.SCN.Generation == 1 {
				t.Errorf("%v still has %s", id, c.text())
			}
		}
	}
}

// Each response is in flight for 1 s, during which n2 pulls 20 times. If it had to wait for the response to its latest pull, it would
// get one change per second.
func TestASlaveLagsOnlyByItsLinkLatency(t *testing.T) {
	w := world(t, params(func(p *Params) { p.Partitions = 1 }), "link r1 n2 latency=1s")
	for _, value := range []string{"a", "b", "c", "d"} {
		scenariotest.Do(t, w, "command c1 put key=x value="+value)
		advance(t, w, 100*engine.Millisecond)
	}
	advance(t, w, 1100*engine.Millisecond)
	n, _ := engine.Find[*storage](w.Global(), engine.ID('n', 2))
	if got := len(n.replicas[0].log); got != 4 {
		t.Errorf("n2 has %d of 4 changes", got)
	}
}
