package sim

import "quorumlab/protocols/engine"

// resetOut gives a copied world an Out of its own, which continues the budget of the original.
func (w *World) resetOut(explain bool) {
	out := engine.NewOut(w.table, explain)
	if w.out != nil {
		*out.Budget() = *w.out.Budget()
	}
	w.out, w.global.Budget = out, out.Budget()
}

// violation returns the ending for a violated invariant or monitor, with its line if it is part of a program.
func violation(name string, err error) *Ending {
	e := &Ending{Name: name, Text: err.Error()}
	if at, ok := err.(*engine.ProgramError); ok {
		e.Text, e.Line = engine.Plain(e.Text), at.Line
	}
	return e
}

// Work is how much a user's program has computed in the run so far, in the units of [engine.RunBudget].
func (w *World) Work() int64 { return w.out.Budget().Total() }

// pointUnits is how much of a program's work counts as one event in spacing checkpoints.
const pointUnits = 1000

// slowSince reports whether a program's steps since a checkpoint would take too long to repeat for a seek, however few they are.
func (r *Recording) slowSince(last *World) bool {
	return r.head.count > last.count && r.head.out.Budget().Steps-last.out.Budget().Steps >= int64(r.every)*pointUnits
}

// Lines returns the lines of a program that event k executed, or nil if the event is not a step of a program. A run records none of
// this: the step is repeated on a copy of the node.
func (r *Recording) Lines(k EventID) (lines []engine.SourceLine, err error) {
	if r.protocol.Program == nil {
		return nil, nil
	}
	err = r.Repeat(k, k, func(_ EventID, n engine.Node, in engine.Input, out *engine.Out) {
		if t, ok := n.(engine.Tracer); ok {
			lines = t.TraceStep(in, out)
		}
	})
	return lines, err
}

// Repeat calls step for each step from event first to event last, with a copy of the node as it was before, and with what the node
// needs to take the step again.
func (r *Recording) Repeat(first, last EventID, step func(k EventID, n engine.Node, in engine.Input, out *engine.Out)) error {
	if first, last = max(first, 1), min(last, r.head.count); first > last {
		return nil
	}
	p, err := r.quietFrom(first - 1)
	if err != nil {
		return err
	}
	w := p.world
	repeat := func(k EventID, n engine.Node, in engine.Input, rand engine.Rand, picks []int) {
		out := engine.NewOut(w.table, false)
		out.Begin(rand, nil)
		out.Dictate(picks)
		step(k, n, in, out)
	}
	for k := first; k <= min(last, r.firstEvents()); k++ { // no checkpoint precedes the first starts
		n := &w.nodes[r.Trace().Event(k).Node]
		repeat(k, n.role.New(w.birthOf(n)), engine.Input{Event: engine.Start{Disk: engine.NewDisk(w.table)}}, w.streamOf(n.id), nil)
	}
	w.Hook(&Hooks{
		Before: func(slot int, in engine.Input, n engine.Node, rand engine.Rand, _ []byte) {
			if first <= w.count && w.count <= last {
				repeat(w.count, engine.Clone(w.nodes[slot].codec, n), in, rand, w.nodes[slot].picks)
			}
		},
		After: func(int, engine.Input, engine.Node, *engine.Out) {},
	})
	return r.replay(&p, last)
}
