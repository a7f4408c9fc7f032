package swim

import "quorumlab/protocols/engine"

// What members observe.
type (
	// Incarnated: the member is in this incarnation from now on, with which it Refutes what was said of another.
	Incarnated struct{ Incarnation, Refutes int }
	// Believes: the member has changed its mind about another, which is in this incarnation to it.
	Believes struct {
		About       engine.NodeID
		Incarnation int
	}
	// Told: the member has heard that another is alive in this incarnation. It accuses it all the same, in that one.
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
		{Name: "refuted", Title: "Who hears a member’s objection no longer believes what it objects to", New: func() engine.Observer {
			return &refuted{Refutes: map[objection]int{}}
		}},
		{Name: "incarnation", Title: "A member’s incarnation is raised by the member alone", New: func() engine.Observer {
			return &incarnation{Highest: map[engine.NodeID]int{}}
		}},
	}
}

// refuted judges objections. With which incarnation a member objects, and to what was said of which.
type refuted struct{ Refutes map[objection]int }

type objection struct {
	By          engine.NodeID
	Incarnation int
}

func (r *refuted) Observe(at engine.NodeID, fact any) error {
	switch f := fact.(type) {
	case Incarnated:
		o := objection{at, f.Incarnation}
		r.Refutes[o] = max(r.Refutes[o], f.Refutes)
	case Told:
		if to := r.Refutes[objection{f.About, f.Incarnation}]; f.Accuses && f.In <= to {
			return engine.Violated("%v has objected that it is alive, %v has heard it, and still does not believe it", f.About, at)
		}
	}
	return nil
}

// incarnation judges what others say of a member's incarnation.
type incarnation struct{ Highest map[engine.NodeID]int }

func (i *incarnation) Observe(at engine.NodeID, fact any) error {
	switch f := fact.(type) {
	case Incarnated:
		i.Highest[at] = max(i.Highest[at], f.Incarnation)
	case Believes:
		// All begin in the first, as others know without a word from them. That a member has begun may wait for its disk.
		if highest := max(1, i.Highest[f.About]); f.Incarnation > highest {
			return engine.Violated("%v believes %v to be in incarnation %d, and it has been in %d at most", at, f.About, f.Incarnation, highest)
		}
	}
	return nil
}
