package roleplay

import (
	"quorumlab/protocols/engine"
)

// In the toy protocol n1 asks every other node to keep a load light. Each may add 1 or 2 to it, and the bridge breaks at a total of 3.
// The total is checked only when n1 inspects it, so that later choices are made too.
type (
	toyGo      struct{}
	toyInspect struct{}
	toyAsk     struct{}
	toyNode    struct {
		engine.Config[struct{}]
		Load      int
		Inspected bool
	}
)

var toyDecision = engine.Decision{Name: "load", Help: "how much a node adds to the total", Options: []engine.Option{{Name: "none"}, {Name: "rest"}, {Name: "one"}, {Name: "two"}}}

func (n *toyNode) Step(in engine.Input, out *engine.Out) {
	switch in.Event.(type) {
	case toyGo:
		out.Broadcast(n.Members[1:], toyAsk{})
	case toyInspect:
		n.Inspected = true
	case toyAsk:
		n.Load += map[string]int{"one": 1, "two": 2}[out.Decide(toyDecision, "bridge", "none", func(q *engine.Question) {
			q.Ask("You carry %. Add more?", n.Load)
			q.Offer("none", "None", "Add nothing")
			q.Offer("rest", "Rest", "Add nothing, slowly").Costs("Resting takes time.")
			q.Offer("one", "One", "Add 1").Unsafe("added one", "Others may add more.")
			q.Offer("two", "Two", "Add 2").Unsafe("added two", "Others may add more.")
		})]
		out.Note("% carries %.", n.ID, n.Load)
	}
}

func toyTotal(g *engine.Global) (total int, inspected bool) {
	for _, n := range engine.Each[*toyNode](g) {
		total, inspected = total+n.Load, inspected || n.Inspected
	}
	return total, inspected
}

// toy has n2 to n4 as seats, and a round for each script.
func toy(scripts ...string) *engine.Protocol {
	r := &engine.Roleplay{
		Knows: func(n engine.Node, s *engine.Sheet) { s.Status = engine.Sprint("carries %", n.(*toyNode).Load) },
		Says: func(_, _ engine.NodeID, event any) engine.Wording {
			if event == (toyAsk{}) {
				return engine.Wording{Head: "Ask"}
			}
			return engine.Wording{}
		},
		Outcome: func(s *engine.Snapshot) string {
			total, _ := toyTotal(&s.Global)
			return engine.Sprint("The total is %.", total)
		},
	}
	for i := 2; i <= 4; i++ {
		id := engine.ID('n', i)
		r.Seats = append(r.Seats, engine.Seat{Node: id, Name: id.String(), Role: "carrier " + id.String(), Job: "Carry little."})
	}
	r.Guarantee = "The bridge holds."
	for _, script := range scripts {
		r.Rounds = append(r.Rounds, engine.Round{Title: "Crossing", Intro: "Cross.", Scenario: func(int) string { return "cluster toy latency=10ms\n" + script }})
	}
	return &engine.Protocol{
		Name: "toy", Title: "Toy", About: "A toy.", Params: struct{}{}, Messages: []any{toyAsk{}},
		Roles: []engine.Role{{Name: "carrier", Letter: 'n', Min: 4, Default: 4, Max: 4, Help: "carries", Commands: []any{toyGo{}, toyInspect{}},
			New: engine.New(func(c engine.Config[struct{}]) engine.Node { return &toyNode{Config: c} })}},
		Invariants: []engine.Invariant{{Name: "capacity", Title: "The bridge holds", Check: func(g *engine.Global) error {
			if total, inspected := toyTotal(g); inspected && total >= 3 {
				return engine.Violated("the bridge carries %d", total)
			}
			return nil
		}}},
		Decisions: []engine.Decision{toyDecision}, Roleplay: r,
	}
}
