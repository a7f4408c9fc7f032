package eventsourcing

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
)

func invariants() []engine.Invariant {
	return []engine.Invariant{
		{Name: "view is a fold", Title: "A read model equals a replay of the log up to its checkpoint", Check: viewIsAFold},
		{Name: "never below zero", Title: "The account is never overdrawn", Check: neverBelowZero,
			Guaranteed: engine.Unless(func(p Params) string {
				if !p.Expected {
					return "expected=false"
				}
				return ""
			})},
		{Name: "appended once", Title: "An operation appends at most one event",
			Counterpart: engine.Counterpart{Counter: "duplicate-writes"},
			Check:       appendedOnce,
			Guaranteed: engine.Unless(func(p Params) string {
				if p.Names == newNames {
					return "names=new"
				}
				return ""
			})},
	}
}

func viewIsAFold(g *engine.Global) error {
	log := slices.IndexFunc(g.Nodes, func(n engine.Node) bool {
		_, is := n.(*store)
		return is
	})
	if log < 0 || g.Stepped >= 0 && g.IDs[g.Stepped].Letter() == 'c' {
		return nil
	}
	s := g.Nodes[log].(*store)
	for id, p := range engine.Each[*projection](g) {
		if p.view.Next > len(s.events) {
			return engine.Violated("%v has applied %s, but the log has only %d", id, say.Count(p.view.Next, "event", "events"), len(s.events))
		}
		if is := s.balances[p.view.Next]; p.view.Balance != is {
			return engine.Violated("%v's read model shows %s, but replaying the log up to its checkpoint gives %s", id, dollars(p.view.Balance), dollars(is))
		}
	}
	return nil
}

func neverBelowZero(g *engine.Global) error {
	for _, s := range engine.Changed[*store](g) {
		if s.state.Balance < 0 {
			return engine.Violated("the account is overdrawn, with a balance of %s", dollars(s.state.Balance))
		}
	}
	return nil
}

// appendedOnce checks the newest event; the others were checked when they were appended.
func appendedOnce(g *engine.Global) error {
	for _, s := range engine.Changed[*store](g) {
		if len(s.events) == 0 {
			continue
		}
		e := &s.events[len(s.events)-1]
		if at := s.versions[e.Name.operation()]; len(at) > 1 {
			return engine.Violated("versions %d and %d come from the same operation by %v", at[0], at[1], e.Name.Client)
		}
	}
	return nil
}

// Recorded is the fact that an event was durably assigned a version.
type Recorded struct{ Version int }

// oneWinner checks that no version is assigned twice.
type oneWinner struct{ Last int }

func (w *oneWinner) Observe(_ engine.NodeID, fact any) error {
	r, is := fact.(Recorded)
	if !is {
		return nil
	}
	if r.Version > 0 && r.Version <= w.Last {
		return engine.Violated("two events were given version %d", r.Version)
	}
	w.Last = r.Version
	return nil
}
