package search

import (
	"maps"
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/sim"
)

const (
	// gap is the time between two moves of a counterexample, during which sent messages arrive and wait.
	gap = 20 * engine.Millisecond
	// fsync is the disk sync time in a counterexample. It is nonzero so that a node can crash before a batch is durable.
	fsync = engine.Millisecond
)

// record creates the starting run, or copies the one that was given.
func (s *Search) record() (err error) {
	p, o := s.protocol, &s.options
	if o.From != nil {
		if e := o.From.Head().Ending(); e != nil {
			return say.Errorf("search: the starting run has already ended: %s", e.Text)
		}
		s.begun, err = copyOf(o.From)
		return err
	}
	run := sim.Options{Seed: o.Seed, Counts: maps.Clone(p.Explore.Counts), Params: o.Params, Check: true}
	if s.faults.Crashes > 0 {
		run.Settings.Fsync = engine.Exactly(fsync)
	}
	if run.Params == nil {
		run.Params = p.Explore.Params
	}
	if run.Counts == nil {
		run.Counts = map[byte]int{}
	}
	maps.Copy(run.Counts, o.Counts)
	s.begun, err = sim.Record(p, run)
	return err
}

// copyOf copies a recording at its exact position, including queued and in-flight messages.
func copyOf(r *sim.Recording) (*sim.Recording, error) {
	c, err := r.Fork(r.Head().Count())
	if err != nil {
		return nil, err
	}
	for c.StepTo(r.Head().Position()) {
	}
	return c, nil
}

// takeOver returns a copy of the starting run with all nodes under manual control and all disks synced. Messages in flight arrive
// and wait in their receivers' inboxes. With hold, they stay in the network instead, as do all later messages, regardless of
// crashes and cuts. That form matches the search's notion of a state.
func (s *Search) takeOver(hold bool) (*sim.Recording, error) {
	r, err := copyOf(s.begun)
	if err != nil {
		return nil, err
	}
	w := r.Head()
	if !w.Clonable() {
		return nil, say.Errorf("search: cannot copy or compare the state of a %s node", s.protocol.Name)
	}
	if w.Loaded() && slices.ContainsFunc(r.Actions(), func(a sim.Placed) bool { return loadsAfter(a.Action, w.Now()) }) {
		return nil, say.Errorf("search: a load is still issuing commands; start before it begins or after it ends")
	}
	if waiting := w.Undecided(); len(waiting) > 0 { // the search explores only the protocol's own choices
		return nil, say.Errorf("search: `%s` has not taken effect yet; start before that line, or after %v has made the decision",
			sim.Line(waiting[0]), waiting[0].Node)
	}
	if w.Ending() != nil { // a violation in the initial state
		return r, nil
	}
	acts, err := s.manualActions(w, hold)
	if err != nil {
		return nil, err
	}
	if s.options.From != nil {
		acts = append(acts, s.plain(w)...)
	}
	for _, a := range acts {
		if err := r.Act(a); err != nil {
			return nil, say.Errorf("search: %s: %w", sim.Line(a), err)
		}
	}
	if hold {
		r.Run(w.Now() + engine.Time(gap))
	} else {
		r.Reach(w.Now() + engine.Time(gap)) // stop early so that the first move precedes any arrival
	}
	for n := 0; n < settleMax && !w.Settled(); n++ {
		r.Run(w.Now() + engine.Time(gap))
	}
	switch e := w.Ending(); {
	case e != nil && e.Reason != sim.Violation:
		return nil, say.Errorf("search: %s", e.Text)
	case e == nil && !w.Settled():
		return nil, say.Errorf("search: pending disk writes never finish")
	}
	return r, nil
}

// loadsAfter reports whether an action is a load that has not reached its end by a time.
func loadsAfter(a sim.Action, t engine.Time) bool {
	load, ok := a.(sim.Load)
	return ok && (load.Until == 0 || load.Until > t)
}

// settleMax limits the wait for disks to sync, in gaps.
const settleMax = 10_000

// manualActions returns the actions that put all nodes under manual control.
func (s *Search) manualActions(w *sim.World, hold bool) (acts []sim.Action, err error) {
	var manual []sim.Action
	for i, id := range w.Global().IDs {
		n := w.NodeAt(i)
		if n.Flags&sim.FlagRemoved != 0 {
			continue
		}
		if _, _, waiting := w.Opened(i); len(waiting) > 0 {
			return nil, say.Errorf("search: %v still has queued commands; start from a point where it has none", id)
		}
		to := &acts
		if !hold {
			to = &manual // keep each node's actions together
		}
		if n.Flags&sim.FlagPaused != 0 {
			*to = append(*to, sim.Resume{Node: id})
		}
		if hold && n.Flags&sim.FlagManual != 0 && len(n.Inbox) > 0 { // put its inbox back in flight
			*to = append(*to, sim.Manual{Node: id, State: "off"})
		}
		manual = append(manual, sim.Manual{Node: id, State: "on"})
	}
	if hold {
		acts = append(acts, sim.Hold{})
	}
	return append(acts, manual...), nil
}

// plain returns actions that turn off random loss and duplication, which the search budgets instead. It also speeds up slow disks,
// so that output waiting for a sync leaves before the next move.
func (s *Search) plain(w *sim.World) (acts []sim.Action) {
	set := w.Settings()
	slow := set.Fsync != engine.Exactly(fsync) && (s.faults.Crashes > 0 || !set.Fsync.IsZero())
	for _, c := range []struct {
		on          bool
		name, value string
	}{{set.Loss > 0, "loss", "0%"}, {set.Dup > 0, "dup", "0%"}, {slow, "fsync", engine.Duration(fsync).String()}} {
		if c.on {
			acts = append(acts, sim.Set{Name: c.name, Value: c.value})
		}
	}
	for _, l := range sim.Plain(w) {
		acts = append(acts, l)
	}
	return acts
}
