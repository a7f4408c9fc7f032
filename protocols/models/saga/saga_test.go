package saga

import (
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/enginetest"
	"quorumlab/protocols/scenario/scenariotest"
	"quorumlab/protocols/search"
)

func TestConformance(t *testing.T) {
	full, impatient, events, few := defaults(), defaults(), defaults(), defaults()
	full.Places = 0
	impatient.Again, impatient.Tries, impatient.Pending = 20*engine.Millisecond, 2, true
	events.Style = choreographed
	few.Style, few.Chairs, few.Credit = choreographed, 3, 60
	enginetest.Run(t, &Protocol, enginetest.Reconfigures(), enginetest.Recovers(recovery(orchestrated)), enginetest.Recovers(recovery(choreographed)), enginetest.Goals("settled"), enginetest.Params(defaults(), full, impatient, events, few))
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
	o.MaxStates = 20_000_000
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

func TestNoRunOfAnOrderBreaksAnything(t *testing.T) {
	events := exploration().Params.(Params)
	events.Style = choreographed
	for name, o := range map[string]search.Options{
		"as declared":   {},
		"choreographed": {Params: events, Faults: &engine.Faults{Crashes: 1, Timeouts: 7}},
	} {
		r := searched(t, o)
		if r.Violation != nil || !r.Exhausted || r.Distinct < 1000 {
			t.Errorf("%s: %d states, all: %t, found %+v", name, r.Distinct, r.Exhausted, r.Violation)
		}
		t.Logf("%s: %d states in %d levels", name, r.Distinct, r.Depth)
	}
}

// recovery has c1 buy and c2 look at the stock.
func recovery(style string) enginetest.Recovery {
	return enginetest.Recovery{
		Scenario: "cluster saga style=" + style + " credit=1000000 chairs=1000 places=1000 seed=1\nload c1 buy every=500ms\nload c2 look every=500ms\nrun 1s",
		Within:   2 * (engine.Duration(defaults().Tries)*defaults().Again + defaults().Retry),
		Window:   3 * engine.Second,
		Blocks: func(o enginetest.Outage, client string) string {
			if !o.Returned && (client == "c1" && o.Role != "customer" || client == "c2" && o.Role == "inventory") {
				return "each service has only one instance"
			}
			return ""
		},
	}
}
