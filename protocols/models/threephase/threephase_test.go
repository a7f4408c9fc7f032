package threephase

import (
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/enginetest"
	"quorumlab/protocols/kit/bank"
	"quorumlab/protocols/kit/bank/banktest"
	"quorumlab/protocols/scenario/scenariotest"
	"quorumlab/protocols/search"
	"quorumlab/protocols/sim"
)

func TestConformance(t *testing.T) {
	enginetest.Run(t, &Protocol, enginetest.Reconfigures(), enginetest.Recovers(recovery()), enginetest.Goals("settled"), enginetest.Draw(banktest.Contended))
}

func TestScenariosSayWhatStandsBelowThem(t *testing.T) {
	scenariotest.Folder(t, "scenarios/*.txt", func(name string) *engine.Protocol {
		if name == Protocol.Name {
			return &Protocol
		}
		return nil
	})
}

func searched(t *testing.T, o search.Options) search.Result {
	t.Helper()
	s, err := search.New(&Protocol, o)
	if err != nil {
		t.Fatal(err)
	}
	for !s.Step(1 << 16) {
	}
	if s.Result().Violation != nil {
		text, err := s.Scenario()
		t.Log(text, err)
	}
	return s.Result()
}

func TestNoRunWithinItsAssumptionsBreaksAnything(t *testing.T) {
	two := engine.Faults{Crashes: 2}
	for name, o := range map[string]search.Options{
		"as declared":                       {},
		"two crashes, of all but one":       {Counts: map[byte]int{'n': 3}, Faults: &two, Commands: single()},
		"two transfers of the same account": {Counts: map[byte]int{'n': 3}, Commands: append(single(), back())},
	} {
		r := searched(t, o)
		if r.Violation != nil || !r.Exhausted || r.Distinct < 1000 {
			t.Errorf("%s: %d states, all: %t, found %+v", name, r.Distinct, r.Exhausted, r.Violation)
		}
		t.Logf("%s: %d states in %d levels", name, r.Distinct, r.Depth)
	}
}

func account(n int, name string) bank.Account {
	return bank.Account{Node: engine.ID('n', n), Name: name}
}

// single is a transfer between two participants.
func single() []engine.Asked {
	return []engine.Asked{{To: bank.CoordinatorID(), Event: bank.Begin{Tx: "t1", From: account(2, "alice"), To: []bank.Account{account(3, "bob")}, Amount: 40}}}
}

// back is one the other way.
func back() engine.Asked {
	return engine.Asked{To: bank.CoordinatorID(), Event: bank.Begin{Tx: "t2", From: account(3, "bob"), To: []bank.Account{account(2, "alice")}, Amount: 10}}
}

func TestEachMistakeSplitsTheParticipants(t *testing.T) {
	for name, change := range map[string]func(*Params){
		"asks nobody": func(p *Params) { p.AsksNobody = true },
		"skips acks":  func(p *Params) { p.SkipsAcks = true },
	} {
		p := defaults()
		change(&p)
		if r := searched(t, search.Options{Params: p}); r.Violation == nil {
			t.Errorf("%s: nothing found in %d states", name, r.Distinct)
		}
	}
}

func TestACommitCosts5NMessages(t *testing.T) {
	for n := 2; n <= 5; n++ {
		w, err := sim.New(&Protocol, sim.Options{Seed: 7, Counts: map[byte]int{'n': 1 + n, 'c': 0}, Params: defaults(), Check: true})
		if err != nil {
			t.Fatal(err)
		}
		to := []bank.Account{account(3, "bob"), account(4, "carol"), account(5, "dave"), account(6, "erin")}[:n-1]
		if err := w.Apply(sim.Command{To: bank.CoordinatorID(), Event: bank.Begin{From: account(2, "alice"), To: to, Amount: 1}}); err != nil {
			t.Fatal(err)
		}
		w.Run(engine.Time(engine.Second))
		if got := w.Stats().Sent; w.Ending() != nil || got != 5*n || w.Ops()[0].Out != any(bank.Committed{}) {
			t.Errorf("%d participants: %d messages, answered with %v, %+v", n, got, w.Ops()[0].Out, w.Ending())
		}
	}
}

// recovery begins each outage while both participants are prepared. Unlike in two-phase commit, reads go on without the coordinator.
func recovery() enginetest.Recovery {
	return enginetest.Recovery{
		Scenario: "cluster threephase nodes=3 client=1 balance=1000 seed=1\nload n1 begin from=n2.alice to=n3.bob amount=1 every=1s\n" +
			"run 500ms\nload c1 read account=n2.alice every=1s\nrun 520ms",
		Within: 2 * (defaults().Doubt + defaults().Gather + defaults().Acks + defaults().Retry),
		Window: 3 * engine.Second,
		Blocks: func(o enginetest.Outage, client string) string {
			switch {
			case o.Returned:
			case client == "n1" && o.Role == "participant":
				return "a transaction needs the vote of every participant"
			case client == "c1" && o.Node.String() == "n2":
				return "an account is kept by one participant only"
			}
			return ""
		},
	}
}
