package eventsourcing

import (
	"strings"
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/enginetest"
	"quorumlab/protocols/scenario"
	"quorumlab/protocols/scenario/scenariotest"
	"quorumlab/protocols/search"
)

func params(change func(*Params)) Params {
	p := defaults()
	change(&p)
	return p
}

func TestConformance(t *testing.T) {
	enginetest.Run(t, &Protocol, enginetest.Draw(randomCommand), enginetest.Params(defaults(),
		params(func(p *Params) { p.SnapshotEvery, p.Push = 2, 0 }),
		params(func(p *Params) { p.Expected = false }),
		params(func(p *Params) { p.Names = newNames })), enginetest.Reconfigures(), enginetest.Recovers(enginetest.Recovery{
		Scenario: "cluster event-sourcing client=2 seed=1\nload c1 deposit 1 every=250ms\nload c2 balance every=250ms\nrun 1s",
		Within:   maxUnacked*250*engine.Millisecond + 3*defaults().Retry, // a full window, a resend, and the backlog
		Window:   5 * engine.Second,
		Progress: []string{"view p2"},
		Blocks: func(o enginetest.Outage, client string) string {
			switch node := o.Node.String(); {
			case o.Returned:
			case o.Role == "store" && client != "c2":
				return "there is only one store"
			case node == "p1" && client == "c2", node == "p2" && client == "view p2":
				return "each view has one projection"
			case node == "c1" && client == "view p2":
				return "only c1 deposits"
			}
			return ""
		},
	}))
}

// randomCommand returns a random command. The numbers are small so that some commands are rejected.
func randomCommand(r *engine.Rand, to engine.NodeID, _ []engine.NodeID) any {
	if to.Letter() != 'c' {
		return nil
	}
	return []any{Deposit{1 + r.IntN(50)}, Withdraw{1 + r.IntN(50)}, Correct{1 + r.IntN(5)}, Balance{At: r.IntN(4)}}[r.IntN(4)]
}

func TestScenariosRunAsTheySay(t *testing.T) {
	scenariotest.Folder(t, "scenarios/*.txt", scenariotest.Only(&Protocol))
}

func TestNoOrderOfEventsMakesAViewWrong(t *testing.T) {
	search.Exhaustive(t, &Protocol, search.Options{})
}

func TestARebuildBeginsWithASnapshotOrTheFirstEvent(t *testing.T) {
	c1, p1 := engine.ID('c', 1), engine.ID('p', 1)
	search.Exhaustive(t, &Protocol, search.Options{Faults: &engine.Faults{Crashes: 1, Dups: 1, Timeouts: engine.NoTimeouts},
		Commands: []engine.Asked{{To: c1, Event: Deposit{50}}, {To: p1, Event: Rebuild{}}}})
}

func TestExpectedVersionsPreventConcurrentWithdrawalsFromOverdrawing(t *testing.T) {
	c1, c2 := engine.ID('c', 1), engine.ID('c', 2)
	for _, expected := range []bool{true, false} {
		p := Protocol.Explore.Params.(Params)
		p.Expected = expected
		s, err := search.New(&Protocol, search.Options{Params: p, Counts: map[byte]int{'c': 2, 'p': 0}, Faults: &engine.Faults{Crashes: 1, Timeouts: engine.NoTimeouts},
			Commands: []engine.Asked{{To: c1, Event: Deposit{50}}, {To: c1, Event: Withdraw{40}}, {To: c2, Event: Withdraw{40}}},
			Until:    overdrawn(t)})
		if err != nil {
			t.Fatal(err)
		}
		s.Run(t.Context())
		if r := s.Result(); (r.Violation != nil) == expected || expected && !r.Exhausted {
			t.Errorf("expected=%v: found %+v, exhausted: %v", expected, r.Violation, r.Exhausted)
		}
	}
}

// overdrawn returns the search goal of a negative balance.
func overdrawn(t *testing.T) []scenario.Expect {
	e, err := scenario.ParseExpect(&Protocol, []engine.Word{{Value: "balance"}, {Value: "<="}, {Value: "-1"}})
	if err != nil {
		t.Fatal(err)
	}
	return []scenario.Expect{e}
}

func TestBadInputReportsItsPositionAndTheAllowedValues(t *testing.T) {
	for _, c := range []struct{ text, want string }{
		{"cluster event-sourcing stores=2", "line 1, column 24: cluster: "},
		{"cluster event-sourcing push=fast", "line 1, column 24: cluster: push: "},
		{"cluster event-sourcing names=old", "line 1, column 24: cluster: names: "},
		{"cluster event-sourcing\ncommand c1 deposit 0", "line 2, column 20: command: deposit: amount: expected at least 1, not 0"},
		{"cluster event-sourcing\ncommand c1 deposit -5", "line 2, column 20: command: deposit: amount: "},
		{"cluster event-sourcing\ncommand c1 rebuild", "line 2"},
		{"cluster event-sourcing\nexpect balance at=now", "line 2, column 16: "},
	} {
		if _, err := scenario.Parse(c.text, scenariotest.Only(&Protocol)); err == nil || !strings.Contains(err.Error(), c.want) {
			t.Errorf("%q: expected %q, got %v", c.text, c.want, err)
		}
	}
}

func TestFaultsHaveTheExpectedOutcome(t *testing.T) {
	scenariotest.Folder(t, "testdata/*.txt", scenariotest.Only(&Protocol))
}
