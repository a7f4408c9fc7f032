package s3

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
)

func params(change func(*Params)) Params {
	p := defaults()
	change(&p)
	return p
}

// configurations returns parameter sets that together exercise every rule. The last one has weaker guarantees.
func configurations() []any {
	return []any{
		defaults(),
		params(func(p *Params) { p.Data, p.Parity, p.Repair = 1, 2, 300*engine.Millisecond }),
		params(func(p *Params) { p.Missing, p.Spread, p.Repair = 3, anywhere, engine.Second }),
		params(func(p *Params) { p.Consistency = eventual }),
	}
}

// randomCommand returns an operation on one of three objects, or a scrub. It corrupts no shard, because random corruption could exceed the parity.
func randomCommand(r *engine.Rand, to engine.NodeID, _ []engine.NodeID) any {
	switch to.Letter() {
	case 'i':
		return Scrub{}
	case 'd':
		return Rot{Key: "nothing"}
	}
	key := []string{"x", "y", "xy"}[r.IntN(3)]
	switch r.IntN(6) {
	case 0, 1:
		return Put{Key: key, Body: string(rune('a' + r.IntN(26)))}
	case 2:
		return Delete{Key: key}
	case 3:
		return List{Prefix: []string{"", "x"}[r.IntN(2)]}
	}
	return Get{Key: key}
}

func TestConformance(t *testing.T) {
	enginetest.Run(t, &Protocol, enginetest.Params(configurations()...), enginetest.Draw(randomCommand), enginetest.Reconfigures(),
		enginetest.Recovers(enginetest.Recovery{
			Scenario: "cluster s3 disk=4 data=2 parity=2 slow=200ms seed=1\ncommand c2 put key=cat body=asleep\nrun 1s\n" +
				"load c1 put key=k% body=v every=500ms\nload c2 get key=cat every=500ms\nrun 1s",
			// The operation in flight uses all its attempts, and the backlog drains.
			Within: 2 * triesMax * retryAfter, Window: 4 * engine.Second,
			Blocks: func(o enginetest.Outage, client string) string {
				if !o.Returned && client == "c1" && (o.Role == "index" || o.Role == "witness") {
					return "each write goes through the one index and the one witness"
				}
				return ""
			},
			Degrades: func(o enginetest.Outage, client string) string {
				if !o.Returned && o.Role == "witness" {
					return "a read waits for the witness before it asks the index"
				}
				return ""
			},
		}))
}

var find = scenariotest.Only(&Protocol)

func TestScenariosRunAsTheySay(t *testing.T) { scenariotest.Folder(t, "scenarios/*.txt", find) }

func TestNoOrderOfEventsShowsTheNewObjectAndThenTheOldOne(t *testing.T) {
	t.Logf("%d states", search.Exhaustive(t, &Protocol, search.Options{}).Distinct)
}

func TestWithoutTheWitnessASearchFindsAStaleRead(t *testing.T) {
	p := Protocol.Explore.Params.(Params)
	p.Consistency = eventual
	s, err := search.New(&Protocol, search.Options{Params: p})
	if err != nil {
		t.Fatal(err)
	}
	s.Run(t.Context())
	if v := s.Result().Violation; v == nil || v.Name != "linearizable" {
		t.Errorf("expected a linearizability violation, got %+v", s.Result())
	}
}

// runs is raised by make sweep.
var runs = flag.Int("runs", 10, "number of random runs per parameter set")

func TestNoRandomRunLosesAnObjectOrReturnsAStaleOne(t *testing.T) {
	for _, config := range configurations()[:3] {
		search.Random(t, &Protocol, random.Options{Params: config, Seeds: *runs, Draw: randomCommand})
	}
}

func TestBadInputReportsItsPositionAndTheAllowedValues(t *testing.T) {
	for _, c := range []struct{ text, want string }{
		{"cluster s3 disk=19", "line 1, column 12: cluster: "},
		{"cluster s3 data=0", "line 1, column 12: cluster: data: expected at least 1, not 0"},
		{"cluster s3 repair=10", "line 1, column 12: cluster: repair: expected a duration"},
		{"cluster s3 consistency=weak", "line 1, column 12: cluster: consistency: expected one of strong or eventual, not weak"},
		{"cluster s3\ncommand c1 put key=x body=a size=3", "line 2, column 29: command: put: "},
		{"cluster s3\ncommand f1 get key=x", "line 2"},
		{"cluster s3\nexpect pieces", "line 2: expect: pieces: expected a key"},
	} {
		if _, err := scenario.Parse(c.text, find); err == nil || !strings.Contains(err.Error(), c.want) {
			t.Errorf("%q: expected %q, got %v", c.text, c.want, err)
		}
	}
}
