package trials_test

import (
	"encoding/json"
	"fmt"
	"strings"
	"testing"

	"quorumlab/protocols/analysis/experiment"
	"quorumlab/protocols/engine"
	raftsmall "quorumlab/protocols/models/raft-small"
	"quorumlab/protocols/scenario"
	"quorumlab/wasm/bridge"
	"quorumlab/wasm/internal/trials"
)

func lookup(name string) *engine.Protocol {
	if name == raftsmall.Protocol.Name {
		return &raftsmall.Protocol
	}
	return nil
}

type answer struct {
	Sum         string
	Trials, Cut uint64
	Measures    []struct {
		Value, Low, High int64
		Near             bool
	}
	Seed     uint64
	Scenario string
	Passed   int
	Verdict  *struct {
		Reached bool
		Seed    int64 // a uint64 whose top bit is read as the sign
	}
	Seeds int
	Tried string
	More  bool
	Error struct{ Text string }
}

func worker(t *testing.T) func(string, ...any) answer {
	b := bridge.New([]*engine.Protocol{&raftsmall.Protocol}).With(trials.Verbs(lookup))
	return func(format string, args ...any) (a answer) {
		t.Helper()
		if err := json.Unmarshal(b.Handle(fmt.Appendf(nil, format, args...)), &a); err != nil {
			t.Fatal(err)
		}
		return a
	}
}

const elections = `experiment e trials=200
vary latency 15ms 45ms
cluster raft-small nodes=5 latency=$latency
crash n5
run until=leader limit=450ms
measure split not leader term=1
measure downtime elapsed
beneath "somebody" split 45ms=90%
within 1%
`

func TestResultsOfSeveralWorkersAddUpToThoseOfOne(t *testing.T) {
	e, err := experiment.Parse(elections, lookup)
	if err != nil {
		t.Fatal(err)
	}
	whole, err := e.Part(1, 1, 200)
	if err != nil {
		t.Fatal(err)
	}
	one, other := worker(t), worker(t)
	a, b := one("part 1 1 120\n----\n%s", elections), other("part 1 121 50\n----\n%s", elections)
	a = other("part 1 171 30\n%s\n%s\n----\n%s", b.Sum, a.Sum, elections)
	if a.Sum != whole.String() || a.Trials != 200 || a.Cut != whole.Cut || whole.Cut == 0 {
		t.Errorf("got %+v, expected %s", a, &whole)
	}
	if s := e.Estimate(0, &whole); a.Measures[0].Value != s.Value || a.Measures[0].Low != s.Low || a.Measures[0].Near || !a.Measures[1].Near {
		t.Errorf("got %+v, want %+v, which is far from the published value", a.Measures, s)
	}
}

func TestASampleTrialIsOneOfThoseCounted(t *testing.T) {
	e, err := experiment.Parse(elections, lookup)
	if err != nil {
		t.Fatal(err)
	}
	ask := worker(t)
	sum := ask("part 1 1 200\n----\n%s", elections).Sum
	for measure := range e.Measures {
		a := ask("one 1 %d 1 200\n%s\n----\n%s", measure, sum, elections)
		if a.Error.Text != "" {
			t.Fatal(a.Error.Text)
		}
		single, err := e.Part(1, a.Seed, 1)
		if err != nil {
			t.Fatal(err)
		}
		all, err := e.ParseSample(sum)
		if err != nil {
			t.Fatal(err)
		}
		if measure == 0 && single.Tallies[0].Yes != 1 || measure == 1 && e.Estimate(1, &single) != (experiment.Estimate{Value: e.Estimate(1, &all).Value, Low: e.Estimate(1, &single).Low, High: e.Estimate(1, &single).High}) {
			t.Errorf("measure %d: seed %d gives %s", measure, a.Seed, &single)
		}
		if s, err := scenario.Parse(a.Scenario, lookup); err != nil || s.Cluster.Options.Seed != a.Seed {
			t.Errorf("got %v of\n%s", err, a.Scenario)
		}
	}
	if a := ask("one 1 0 1 1\n%s\n----\n%s", sum, elections); a.Scenario != "" && a.Seed != 1 {
		t.Errorf("with only seed 1, the sample has seed %d", a.Seed)
	}
}

// A follower becomes leader within 300 ms on most seeds, but not all.
const rules = "goal leader\nwithin %s\nbudget crash=1\nseeds 40\n"

func TestCheckingSeedsInPartsMatchesASingleWorker(t *testing.T) {
	for within, reached := range map[string]bool{"2s": true, "260ms": false} {
		ask := worker(t)
		ask("open 1\ncluster raft-small nodes=5 latency=15ms seed=3\n")
		ask("challenge 1\n"+rules, within)
		whole := ask("judge 1 5 events=20000")
		for whole.More {
			whole = ask("judge 1 events=20000")
		}
		own := ask("judge 1 5 own events=20000")
		for own.More {
			own = ask("judge 1 events=20000")
		}
		if own.Seeds != 40 || !own.Verdict.Reached || whole.Verdict.Reached != reached {
			t.Fatalf("%s: the starting scenario's seed: %+v, all seeds: %+v", within, own, whole.Verdict)
		}
		passed := 0
		for first := 1; first <= 40; first += 8 {
			a := ask("seeds %d %d\n%s", first, first+7, own.Tried)
			passed += a.Passed
			if a.Verdict == nil {
				continue
			}
			if whole.Verdict.Seed != a.Verdict.Seed || a.Seed != uint64(passed+1) || whole.Passed != passed+1 {
				t.Errorf("%s: in parts, failed on seed %d after %d passed; with one worker, after %d passed on seed %d", within, a.Verdict.Seed, passed, whole.Passed-1, whole.Verdict.Seed)
			}
			s, err := scenario.Parse(a.Scenario, lookup)
			if err != nil || int64(s.Cluster.Options.Seed) != a.Verdict.Seed {
				t.Errorf("the run to open: %v\n%s", err, a.Scenario)
			}
			break
		}
		if reached && passed != 40 {
			t.Errorf("%s: %d passed", within, passed)
		}
	}
}

func TestABadRequestSaysWhatIsExpected(t *testing.T) {
	ask := worker(t)
	for request, want := range map[string]string{
		"part 2 1 5\n----\n" + elections:               "part: expected an integer up to 1, not 2",
		"part 0 1 100001\n----\n" + elections:          "part: expected an integer up to 100000, not 100001",
		"part 0 1\n----\n" + elections:                 "part: expected 3 numbers, not 2",
		"part 0 1 5\n" + elections:                     "expected samples and an experiment, separated by a ---- line",
		"part 0 1 5\n5 6 0 0\n----\n" + elections:      "sample: expected a number up to 5, not 6",
		"part 0 1 5\n5 0 0\n----\n" + elections:        "sample: expected 4 fields, not 3",
		"part 0 1 5\n5 0 0 9999:1\n----\n" + elections: "sample: expected a number up to ",
		"part 0 1 5\n----\nexperiment":                 "experiment: expected a name",
		"seeds 1 2\ngoal leader":                       "expected rules, actions and a starting scenario",
	} {
		if a := ask("%s", request); !strings.HasPrefix(a.Error.Text, want) {
			t.Errorf("%.30q: got %q, expected %q", request, a.Error.Text, want)
		}
	}
}
