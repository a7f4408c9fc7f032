package swim

import "quorumlab/protocols/engine"

// Facts that members report to the monitors.
type (
	// Incarnated reports a member's new incarnation number, and the incarnation of the update that it Refutes.
	Incarnated struct{ Incarnation, Refutes int }
	// Believes reports that a member's view of another has changed, and the incarnation that it now records.
	Believes struct {
		About       engine.NodeID
		Incarnation int
	}
	// Told reports that a member received an alive update with Incarnation. Accuses means that it still sees the subject as suspect or dead, at
	// incarnation In.
	Told struct {
		About       engine.NodeID
		Incarnation int
		Accuses     bool
		In          int
	}
)

func facts() []any { return []any{Incarnated{}, Believes{}, Told{}} }

func monitors() []engine.Monitor {
	return []engine.Monitor{
		{Name: "refuted", Title: "A refutation clears the suspicion at every member that receives it", New: func() engine.Observer {
			return &refuted{Refutes: map[refutation]int{}}
		}},
		{Name: "incarnation", Title: "Only a member itself increments its incarnation number", New: func() engine.Observer {
			return &incarnation{Highest: map[engine.NodeID]int{}}
		}},
	}
}

// refuted checks that refutations take effect. Refutes maps each refutation to the incarnation that it refutes.
type refuted struct{ Refutes map[refutation]int }

type refutation struct {
	By          engine.NodeID
	Incarnation int
}

func (r *refuted) Observe(at engine.NodeID, fact any) error {
	switch f := fact.(type) {
	case Incarnated:
		o := refutation{at, f.Incarnation}
		r.Refutes[o] = max(r.Refutes[o], f.Refutes)
	case Told:
		if to := r.Refutes[refutation{f.About, f.Incarnation}]; f.Accuses && f.In <= to {
			return engine.Violated("%v received %v's refutation but still does not see it as alive", at, f.About)
		}
	}
	return nil
}

// incarnation checks that no member records an incarnation that its subject has not reached.
type incarnation struct{ Highest map[engine.NodeID]int }

func (i *incarnation) Observe(at engine.NodeID, fact any) error {
	switch f := fact.(type) {
	case Incarnated:
		i.Highest[at] = max(i.Highest[at], f.Incarnation)
	case Believes:
		// Every member implicitly starts at incarnation 1, and the fact that reports this may be delayed by its disk.
		if highest := max(1, i.Highest[f.About]); f.Incarnation > highest {
			return engine.Violated("%v has %v at incarnation %d, but that member has only reached incarnation %d", at, f.About, f.Incarnation, highest)
		}
	}
	return nil
}
