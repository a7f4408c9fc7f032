package search

import (
	"iter"

	"quorumlab/protocols/engine"
)

// WorkBudget is the most work that a user's program may do in one search, in the units of [engine.RunBudget].
const WorkBudget = 20 * engine.RunBudget

// outcomesMax is the most outcomes of one step of a program.
const outcomesMax = 4096

// unitsPerState is about how much of a program's work takes as long as exploring one state.
const unitsPerState = 100

// unitsPerTransition is the same for taking one transition.
const unitsPerTransition = 20

// cost is [Result.Work], without any search that has taken over.
func (s *Search) cost() int64 {
	units := s.work.Load()
	for _, w := range s.workers {
		units += unitsPerTransition * int64(w.generated)
	}
	return units
}

// account converts a program's work into effort, so that a slow program doesn't delay the next look at the clock, and ends the
// search when the budget is used up. It is called after each state.
func (w *worker) account() {
	units := w.global.Budget.Total() + w.stepUnits
	*w.global.Budget, w.stepUnits = engine.Budget{Search: true}, 0
	if units == 0 {
		return
	}
	w.effort += int(units / unitsPerState)
	if w.s.work.Add(units) > WorkBudget {
		w.s.limited(LimitProgram)
	}
}

// overrun returns the limit that the outcomes of a single input have exceeded, if any. A program can make so many choices in one step
// that listing their outcomes would never end.
func (m *memo) overrun(outcomes int) Limit {
	switch {
	case m.protocol.Program == nil:
	case outcomes >= outcomesMax:
		return LimitMoves
	case m.out.Budget().Steps > engine.RunBudget:
		return LimitProgram
	}
	return ""
}

// reaches reports whether a state meets the goal of the search. An error in a program's goal ends the search.
func (w *worker) reaches(broken *Violation, unjudged bool) bool {
	defer func() {
		if r := recover(); r != nil {
			e, ok := r.(*engine.ProgramError)
			if !ok {
				panic(r)
			}
			w.s.failed.CompareAndSwap(nil, e)
			w.s.limited(LimitProgram)
		}
	}()
	return w.s.until.asks(&w.global, broken, unjudged)
}

// LocalStates ranges over the distinct states of each node that the search has met. It helps to explain why a state space is large.
func (s *Search) LocalStates() iter.Seq2[engine.NodeID, engine.Node] {
	return func(yield func(engine.NodeID, engine.Node) bool) {
		for slot, locals := range s.memo.v.locals {
			for i := range locals {
				if n := locals[i].node; n != nil && !yield(s.memo.births[slot].ID, n) {
					return
				}
			}
		}
	}
}
