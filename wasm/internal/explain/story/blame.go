package story

import (
	"slices"
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/sim"
	"quorumlab/wasm/internal/explain/faults"
	"quorumlab/wasm/internal/explain/phrase"
)

// withCauses returns an outcome's steps with the faults and repairs that it needs, and without the other faults. While the reruns go
// on, it has no fault at all, and nor has it if they were given up.
func (t *Teller) withCauses(o *Outcome) []Step {
	q := t.inquiry()
	var named []*faults.Change
	var remarks []Step
	shown := func(s Step, c *faults.Change) bool { return slices.Contains(named, c) }
	switch {
	case q.pending():
		o.Pending = true
	case q.gaveUp:
		o.Text = strings.TrimSpace(o.Text + " Reruns could not single out a cause within their limit.")
	default:
		named = q.changes(q.told())
		if len(named) == 0 && o.Verdict == engine.Good { // an engine may say how the cluster rode out a fault
			shown = func(s Step, _ *faults.Change) bool { return s.worded }
		}
		remarks = t.remarks(q)
	}
	steps := slices.DeleteFunc(slices.Clone(o.Steps), func(s Step) bool {
		c, _ := t.changeAt(q.run, s.Event)
		return t.blames(s) && c != nil && !c.Repair && !shown(s, c)
	})
	tells := func(s Step, c *faults.Change) bool {
		at, whole := t.changeAt(q.run, s.Event)
		return s.ofAction && at == c && whole
	}
	remarks = slices.DeleteFunc(remarks, func(remark Step) bool {
		c, _ := t.changeAt(q.run, remark.Event)
		return slices.ContainsFunc(steps, func(s Step) bool { return t.blames(s) && tells(s, c) })
	})
	untold := slices.DeleteFunc(slices.Clone(named), func(c *faults.Change) bool {
		return slices.ContainsFunc(steps, func(s Step) bool { return tells(s, c) })
	})
	asides, untold := t.asides(q, untold)
	return inOrder(slices.Concat(t.stepsOf(untold, steps), asides, remarks, steps))
}

// asides returns a step for each of some changes that only a counter needs, and the other changes.
func (t *Teller) asides(q *inquiry, changes []*faults.Change) (steps []Step, others []*faults.Change) {
	others = slices.Clone(changes)
	if q.found == nil {
		return nil, others
	}
	for i := range q.run.Changes {
		counter := q.found.counterOf[i]
		if counter == "" {
			continue
		}
		if at := slices.Index(others, &q.run.Changes[i]); at >= 0 {
			steps = append(steps, t.stepOf(others[at:at+1], ", which affects “"+counter+"” but not the verdict"))
			others = slices.Delete(others, at, at+1)
		}
	}
	return steps, others
}

// blames reports whether a step presents an action as a cause. An engine's words for what a node does on command are mechanism.
func (t *Teller) blames(s Step) bool {
	return s.ofAction && !(s.worded && isTriggered(t.Recording.Trace().Event(s.Event)))
}

// isTriggered reports whether an event is a kind of step that the actions command and fire cause.
func isTriggered(e *sim.Event) bool { return e.Kind == sim.KindCommand || e.Kind == sim.KindTimer }

// told returns the changes that the steps tell without a remark: those that the outcome needs, and the repairs that ended those faults,
// without which a node would seem to be down still. If another fault has taken it down again, that is told too.
func (q *inquiry) told() selection {
	told := q.found.faults
	for _, i := range q.found.faults.indexes() {
		for _, later := range q.all.faults.indexes() {
			if later > i && q.original.Verdict() == engine.Degraded && q.run.Renews(later, i) && q.run.Lasts(later, q.until) {
				told = told.with(later)
			}
		}
	}
	return told.and(q.found.repairs).and(q.repairsOf(q.found.faults).but(q.remarked()))
}

// repairsOf returns the repairs that end one of some faults for good. One that heals only a part of a partition is left out.
func (q *inquiry) repairsOf(ended selection) selection {
	return selectWhere(len(q.run.Changes), func(i int) bool {
		c := &q.run.Changes[i]
		return slices.ContainsFunc(c.Ends, func(fault int) bool { return ended.has(fault) && !q.run.Lasts(fault, c.At) })
	})
}

// remarked returns the reader's last repairs if an outcome that is not good would be the same without them.
func (q *inquiry) remarked() selection {
	if q.found.needless && q.original.Verdict() != engine.Good {
		return q.all.latest
	}
	return none
}

// remarks returns the steps that answer the reader's last actions if the outcome doesn't need them: a repair, or the last fault and its
// repair where it needs no fault.
func (t *Teller) remarks(q *inquiry) []Step {
	all := q.all.faults
	for _, i := range all.indexes() {
		if c := &q.run.Changes[i]; !slices.ContainsFunc(c.Lines, isUntriggered) || c.At == 0 && !q.run.Lasts(i, 0) { // a reader expects no harm from these
			all = all.without(i)
		}
	}
	switch {
	case all != none && q.found.faults == none:
		last := none.with(all.last())
		return append([]Step{t.stepOf(q.changes(last), needless(all != last, q.found.unnoticed))}, t.stepsOf(q.changes(q.repairsOf(last)), nil)...)
	case q.remarked() != none:
		return []Step{t.stepOf(q.changes(q.remarked()), ", but that does not change the verdict")}
	}
	return nil
}

// needless ends the step for the last fault, if the outcome needs neither it nor any earlier one.
func needless(earlier, unnoticed bool) string {
	switch {
	case earlier && unnoticed:
		return ". Neither this nor any earlier fault affects a client request"
	case earlier:
		return ". The verdict is the same without this and any earlier fault"
	case unnoticed:
		return ", but that affects no client request"
	}
	return ", but the verdict is the same without that"
}

// stepsOf returns a step for each moment of some changes. Changes don't share one if another step comes between them.
func (t *Teller) stepsOf(changes []*faults.Change, others []Step) (steps []Step) {
	adjacent := func(a, b *faults.Change) bool {
		between := func(s Step) bool { return s.At == a.At && t.eventOf(a) < s.Event && s.Event < t.eventOf(b) }
		return a.At == b.At && a.Repair == b.Repair && !slices.ContainsFunc(others, between)
	}
	for len(changes) > 0 {
		n := 1
		for n < len(changes) && adjacent(changes[0], changes[n]) {
			n++
		}
		steps, changes = append(steps, t.stepOf(changes[:n], "")), changes[n:]
	}
	return steps
}

// stepOf describes some changes of one moment, followed by a remark.
func (t *Teller) stepOf(changes []*faults.Change, remark string) Step {
	step := t.stepAt(t.eventOf(changes[0]), faults.Describe(changes)+remark)
	if ids := phrase.NodesIn(changes[0].Lines[0]); len(step.Pins) == 0 && len(ids) > 0 {
		step.Pins = []engine.End{engine.End(ids[0])}
	}
	return step
}

// eventOf returns the event of a change's first action.
func (t *Teller) eventOf(c *faults.Change) sim.EventID {
	if c.Mark != nil {
		return min(c.Mark.Event, t.Last)
	}
	trace := t.Recording.Trace()
	last := min(t.Recording.CountAt(c.At), t.Last)
	for k := t.Recording.CountAt(c.At-1) + 1; k <= last; k++ {
		switch e := trace.Event(k); {
		case e.Kind == sim.KindAction && e.Cause == 0 && t.lineAt(e) == c.Lines[0]:
			return k
		case isTriggered(e) && strings.HasPrefix(c.Lines[0], t.triggerOf(e)):
			return k
		}
	}
	return last
}

// triggerOf returns how the line begins that can cause a command or a timer.
func (t *Teller) triggerOf(e *sim.Event) string {
	if e.Kind == sim.KindTimer {
		return "fire " + t.head.Global().IDs[e.Node].String() + " "
	}
	return "command " + t.head.Global().IDs[e.Node].String() + " "
}

// changeAt returns the change that an event belongs to, or nil. whole is false if the event can't stand for the change: it is the end
// of a fault that ends by itself, or a command in an incident that has a fault as well.
func (t *Teller) changeAt(run *faults.Run, k sim.EventID) (c *faults.Change, whole bool) {
	trace := t.Recording.Trace()
	e := trace.Event(max(1, k))
	var belongs func(line string) bool
	switch e.Kind {
	case sim.KindAction:
		verb, _, _ := strings.Cut(t.lineAt(e), " ")
		whole = e.Cause == 0 || trace.Part(e) || !engine.IsRepair(engine.Moment{Name: verb})
		for e.Cause > 0 && trace.Event(e.Cause).Kind == sim.KindAction {
			e = trace.Event(e.Cause)
		}
		own := t.lineAt(e)
		belongs = func(line string) bool { return line == own }
	case sim.KindCommand, sim.KindTimer:
		belongs = func(line string) bool { return strings.HasPrefix(line, t.triggerOf(e)) }
	default:
		return nil, false
	}
	for i := range run.Changes {
		if c := &run.Changes[i]; c.At == e.At && slices.ContainsFunc(c.Lines, belongs) {
			return c, whole || isTriggered(e) && !slices.ContainsFunc(c.Lines, isUntriggered)
		}
	}
	return nil, false
}

// isUntriggered reports whether a line's event is an action of its own, and not a step of a node.
func isUntriggered(line string) bool {
	return !strings.HasPrefix(line, "command ") && !strings.HasPrefix(line, "fire ") && !strings.HasPrefix(line, "load ")
}

func (t *Teller) lineAt(action *sim.Event) string {
	return string(t.Recording.Trace().Bytes(action.Off, action.Len))
}
