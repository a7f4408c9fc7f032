package mutex

import (
	"fmt"
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/enginetest"
	"quorumlab/protocols/scenario/scenariotest"
	"quorumlab/protocols/search"
	"quorumlab/protocols/sim"
)

func world(t *testing.T, processes int, params Params, seed uint64) *sim.World {
	t.Helper()
	w, err := sim.New(&Protocol, sim.Options{Seed: seed, Counts: map[byte]int{'n': processes}, Params: params, Check: true})
	if err != nil {
		t.Fatal(err)
	}
	return w
}

func ask(t *testing.T, w *sim.World, process int) {
	t.Helper()
	if err := w.Apply(sim.Command{To: engine.ID('n', process), Event: Acquire{}}); err != nil {
		t.Fatal(err)
	}
}

func entries(w *sim.World) (entered int) {
	for _, n := range engine.Each[process](w.Global()) {
		entered += n.state().entered
	}
	return entered
}

func params(way string) Params {
	p := Protocol.Params.(Params)
	p.Way = way
	return p
}

// perOther is how many messages to each other process a critical section costs, as the papers have it.
var perOther = map[string]int{lamports: 3, agrawalas: 2}

func TestACriticalSectionCostsWhatThePapersSay(t *testing.T) {
	for way, each := range perOther {
		for processes := 2; processes <= 9; processes++ {
			t.Run(fmt.Sprintf("%s, %d processes", way, processes), func(t *testing.T) {
				w := world(t, processes, params(way), 7)
				for round := 1; round <= 5; round++ {
					for p := 1; p <= processes; p++ {
						ask(t, w, p)
					}
					w.Run(w.Now() + engine.Time(10*engine.Second))
					if e := w.Ending(); e != nil {
						t.Fatal(e.Text)
					}
					sections := round * processes
					if got, want := w.Stats().Sent, each*(processes-1)*sections; entries(w) != sections || got != want {
						t.Fatalf("%d sections took %d messages; expected %d sections and %d messages", entries(w), got, sections, want)
					}
				}
			})
		}
	}
}

func TestRequestsAreGrantedInTheOrderOfTheirClocks(t *testing.T) {
	for way := range perOther {
		w := world(t, 5, params(way), 3)
		for _, p := range []int{4, 2, 5, 1, 3} { // all clocks are 1
			ask(t, w, p)
		}
		var order []engine.NodeID
		for before := 0; w.Next(engine.Time(10 * engine.Second)); {
			if now := entries(w); now > before {
				before = now
				order = append(order, inside(w.Global())...)
			}
		}
		if got := fmt.Sprint(order); got != "[n1 n2 n3 n4 n5]" {
			t.Errorf("%s: equal clocks were granted as %s", way, got)
		}
	}
}

func TestASearchFindsThatWithoutRepliesTwoAreInside(t *testing.T) {
	for way := range perOther {
		for _, mistake := range []bool{false, true} {
			p := params(way)
			p.NoReplies = mistake
			s, err := search.New(&Protocol, search.Options{Params: p})
			if err != nil {
				t.Fatal(err)
			}
			s.Run(t.Context())
			r := s.Result()
			if found := r.Violation != nil; found != mistake || !found && !r.Exhausted {
				t.Errorf("%s, no-replies=%v: found %+v, all tried: %v", way, mistake, r.Violation, r.Exhausted)
			}
		}
	}
}

func TestACommandWaitsUntilTheOneBeforeItIsDone(t *testing.T) {
	w := world(t, 2, Protocol.Params.(Params), 1)
	for range 3 {
		ask(t, w, 1)
	}
	w.Run(engine.Time(10 * engine.Second))
	for _, op := range w.Ops() {
		if op.Open() {
			t.Errorf("operation %d has no answer", op.ID)
		}
	}
	if got := entries(w); got != 3 {
		t.Errorf("expected 3 entries, not %d", got)
	}
}

func TestConformance(t *testing.T) {
	enginetest.Run(t, &Protocol, enginetest.Reconfigures(), enginetest.Recovers(recovery(lamports)), enginetest.Recovers(recovery(agrawalas)), enginetest.Goals("inside"), enginetest.Params(params(lamports), params(agrawalas)))
}

func TestScenariosRunAsTheySay(t *testing.T) {
	scenariotest.Folder(t, "scenarios/*.txt", func(name string) *engine.Protocol {
		if name == Protocol.Name {
			return &Protocol
		}
		return nil
	})
}

// recovery tries pauses, the only fault that the assumptions allow. There are no timeouts.
func recovery(way string) enginetest.Recovery {
	return enginetest.Recovery{
		Scenario: "cluster mutex way=" + way + " seed=1\nload n1,n2,n3 acquire every=300ms\nrun 1s",
		Within:   2 * engine.Second,
		Window:   3 * engine.Second,
		Blocks: func(o enginetest.Outage, _ string) string {
			if !o.Returned {
				return "entering takes a reply from every process"
			}
			return ""
		},
	}
}
