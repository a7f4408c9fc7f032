package broadcast

import (
	"context"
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

var guarantees = map[string]string{
	bestEffort: "validity",
	reliable:   "validity agreement",
	uniform:    "validity agreement uniform-agreement",
	fifo:       "validity agreement fifo-order",
	causal:     "validity agreement fifo-order causal-order",
	sequencer:  "total-order",
}

func TestConformance(t *testing.T) {
	options := []enginetest.Option{enginetest.Reconfigures()}
	for _, algorithm := range []string{bestEffort, reliable, uniform, fifo, causal, sequencer} {
		r := enginetest.Recovery{Within: engine.Second, Window: 2 * engine.Second, Progress: []string{"delivered n5"},
			Scenario: "cluster broadcast nodes=5 algorithm=" + algorithm + "\nload n2,n3,n4 broadcast every=200ms\nrun 1s\n"}
		if algorithm == sequencer {
			r.Blocks = func(o enginetest.Outage, client string) string {
				if o.Status == "sequencer" && !o.Returned && client == "delivered n5" {
					return "no process takes over from the sequencer"
				}
				return ""
			}
		}
		options = append(options, enginetest.Params(Params{algorithm}), enginetest.Recovers(r))
	}
	enginetest.Run(t, &Protocol, options...)
}

func TestScenarios(t *testing.T) {
	scenariotest.Folder(t, "scenarios/*.txt", scenariotest.Only(&Protocol))
}

// explore searches every run of two broadcasts with up to one crash. With no goal, it looks for a violation of any guarantee.
func explore(t *testing.T, algorithm string, senders [2]int, goal string) *search.Search {
	t.Helper()
	o := search.Options{Params: Params{algorithm}, Workers: 1}
	for _, n := range senders {
		o.Commands = append(o.Commands, engine.Asked{To: engine.ID('n', n), Event: Broadcast{}})
	}
	if goal != "" {
		words, err := engine.Words(goal)
		if err != nil {
			t.Fatal(err)
		}
		g, err := sim.ParseGoal(&Protocol, words)
		if err != nil {
			t.Fatal(err)
		}
		o.Until = []scenario.Expect{{Goal: g}}
	}
	s, err := search.New(&Protocol, o)
	if err != nil {
		t.Fatal(err)
	}
	s.Run(context.Background())
	return s
}

func TestEachAlgorithmHasExactlyItsGuarantees(t *testing.T) {
	workloads := [][2]int{{2, 2}, {2, 3}}
	for algorithm, holds := range guarantees {
		t.Run(algorithm, func(t *testing.T) {
			for _, senders := range workloads {
				if r := explore(t, algorithm, senders, "").Result(); !r.Exhausted {
					t.Errorf("senders %v: %+v", senders, r.Violation)
				}
			}
			w, err := sim.New(&Protocol, sim.Options{Params: Params{algorithm}})
			if err != nil {
				t.Fatal(err)
			}
			for _, state := range w.Judge() {
				name := sim.InvariantWord(state.Name)
				want := strings.HasPrefix(name, "no-") || slices.Contains(strings.Fields(holds), name)
				if want != (state.Because == "") {
					t.Errorf("%s: guaranteed is %v, want %v", name, !want, want)
				}
				if !want && !slices.ContainsFunc(workloads, func(senders [2]int) bool {
					s := explore(t, algorithm, senders, "violations "+name)
					if s.Result().Violation == nil {
						return false
					}
					if _, err := s.Replay(); err != nil {
						t.Errorf("%s: %v", name, err)
					}
					return true
				}) {
					t.Errorf("%s: no counterexample", name)
				}
			}
		})
	}
}

func TestAGuaranteedFinalInvariantEndsTheSearchAndItsReplay(t *testing.T) {
	p := Protocol
	p.Final = final()[1:2]
	p.Final[0].Guaranteed = nil
	s, err := search.New(&p, search.Options{Params: Params{bestEffort}})
	if err != nil {
		t.Fatal(err)
	}
	s.Run(context.Background())
	text, err := s.Scenario()
	if err != nil || !strings.HasSuffix(text, "expect violated agreement\n") {
		t.Fatalf("%v\n%s", err, text)
	}
}
