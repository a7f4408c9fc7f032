package swim

import (
	"slices"
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/enginetest"
	"quorumlab/protocols/scenario/scenariotest"
	"quorumlab/protocols/sim"
)

// agent embeds a Member and records the membership changes that it reports.
type agent struct {
	engine.Config[Params]
	gossip  *Member
	changes []Change
}

func (a *agent) Step(in engine.Input, out *engine.Out) {
	if _, ok := in.Event.(engine.Start); ok {
		a.gossip = NewMember(a.Birth, a.Params, a.Of('n'))
	}
	out.In("serf/", a.gossip, in)
	a.changes = append(a.changes, a.gossip.Changes()...)
}

func agents() *engine.Protocol {
	p := Parts()
	p.Name, p.Title, p.Params = "agents", "Agents", defaults()
	p.Roles = []engine.Role{{Name: "agent", Letter: 'n', Min: 2, Default: 5, Max: 9,
		New: engine.New(func(c engine.Config[Params]) engine.Node { return &agent{Config: c} })}}
	return &p
}

func TestAMemberCanBePartOfAnotherEngine(t *testing.T) { enginetest.Run(t, agents()) }

func TestAnEmbeddingEngineSeesSuspectDeadAndAliveChanges(t *testing.T) {
	w, err := sim.New(agents(), sim.Options{Seed: 1, Check: true})
	if err != nil {
		t.Fatal(err)
	}
	w.Run(w.Now() + engine.Time(2*engine.Second))
	scenariotest.Do(t, w, "crash n3")
	w.Run(w.Now() + engine.Time(20*engine.Second))
	scenariotest.Do(t, w, "restart n3")
	w.Run(w.Now() + engine.Time(5*engine.Second))
	n3 := engine.ID('n', 3)
	want := []Change{{n3, Suspect}, {n3, Dead}, {n3, Alive}}
	for id, a := range engine.Each[*agent](w.Global()) {
		if id != n3 && !slices.Equal(a.changes, want) {
			t.Errorf("%v saw the changes %v, want %v", id, a.changes, want)
		}
		if n := len(a.changes); id == n3 && n != 4 {
			t.Errorf("n3 saw %d changes after its restart, want 4: %v", n, a.changes)
		}
	}
}
