package lab

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/script/internal/record"
	"quorumlab/protocols/sim"
)

// Limits on the runs that are repeated to see which lines they execute.
const (
	coveredEventsMax = 4000                  // of one run
	coveredWorkMax   = engine.RunBudget / 30 // of the failing run
	passingEventsMax = 6000                  // of all passing runs
	passingPerPart   = 2
)

// A coverage says which lines a run executed.
type coverage struct {
	steps    []coveredStep
	complete bool        // steps has all steps up to the failure, and not only the last ones
	lines    []lineCount // by line

	fields, timers map[string]bool // the names of all nodes' fields, and the kinds of timers that were set
}

type coveredStep struct {
	event   sim.EventID
	lines   []int    // in the order in which they first ran
	changed []string // fields
	timers  int      // that the node has set afterwards

	lost        []string // the fields that a restart changed, and that are not durable
	durableLine int
}

type lineCount struct {
	runs, entered int // how often it ran, and how often the line before it in its method was the condition that guards it
	first, last   sim.EventID
}

// A passingRun is kept to be compared with runs that fail.
type passingRun struct {
	rec      *sim.Recording // nil once it is covered
	events   int
	coverage *coverage
}

// keep remembers a passing run, if there is room.
func (g *Grading) keep(rec *sim.Recording) bool {
	events := int(rec.Head().Count())
	total := events
	for _, p := range g.passing {
		total += p.events
	}
	if events > coveredEventsMax || total > passingEventsMax || costly(rec) {
		return false
	}
	g.passing = append(g.passing, &passingRun{rec: rec, events: events})
	return true
}

// passed returns the coverage of the passing runs.
func (g *Grading) passed() (all []*coverage) {
	for _, p := range g.passing {
		if p.coverage == nil {
			p.coverage, p.rec = g.outline.cover(p.rec, 1, p.rec.Head().Count()), nil
		}
		all = append(all, p.coverage)
	}
	return all
}

// cover repeats the steps from event first to event last.
func (o *outline) cover(rec *sim.Recording, first, last sim.EventID) *coverage {
	c := &coverage{lines: make([]lineCount, len(o.lines)), fields: map[string]bool{}, timers: map[string]bool{}}
	guards := make([]int, len(o.lines)) // by the first line of a body
	for _, cond := range o.conditions {
		guards[cond.body] = cond.line
	}
	fields, previous := map[int32][]record.FieldValue{}, map[*method]int{}
	timers := pendingTimers{}
	err := rec.Repeat(first, last, func(k sim.EventID, n engine.Node, in engine.Input, out *engine.Out) {
		step := coveredStep{event: k, timers: timers.after(rec.Trace(), k)}
		after := n.(record.Coverer).CoverStep(in, out, func(line int) {
			if line >= len(c.lines) || o.methodAt[line] == nil {
				return
			}
			count, m := &c.lines[line], o.methodAt[line]
			if count.runs++; count.first == 0 {
				count.first = k
			}
			if count.last != k {
				count.last, step.lines = k, append(step.lines, line)
			}
			if guards[line] > 0 && previous[m] == guards[line] {
				count.entered++
			}
			previous[m] = line
		})
		e := rec.Trace().Event(k)
		before, known := fields[e.Node]
		for _, f := range after.Fields {
			if c.fields[f.Name] = true; !known || slices.Contains(before, f) {
				continue
			}
			if step.changed = append(step.changed, f.Name); e.Kind == sim.KindStart && !slices.Contains(after.Durable, f.Name) {
				step.lost = append(step.lost, f.Name)
			}
		}
		fields[e.Node], step.durableLine = after.Fields, after.DurableLine
		for x := range rec.Trace().EffectsOf(e) {
			if x.Kind == engine.SetTimer {
				if t, _, err := rec.Head().Table().Load(rec.Trace().Bytes(x.Off, x.Len)); err == nil {
					c.timers[t.(record.Timer).Kind()] = true
				}
			}
		}
		c.steps = append(c.steps, step)
	})
	c.complete = err == nil && first <= 1
	return c
}

// pendingTimers holds the timers that each node has set.
type pendingTimers map[int32]map[string]bool

// after applies step k, and returns the number of its node's timers.
func (p pendingTimers) after(trace *sim.Trace, k sim.EventID) int {
	e := trace.Event(k)
	if e.Kind == sim.KindStart || p[e.Node] == nil {
		p[e.Node] = map[string]bool{}
	}
	set := p[e.Node]
	if e.Kind == sim.KindTimer {
		delete(set, string(trace.Bytes(e.Off, e.Len)))
	}
	for x := range trace.EffectsOf(e) {
		switch x.Kind {
		case engine.SetTimer:
			set[string(trace.Bytes(x.Off, x.Len))] = true
		case engine.CancelTimer:
			delete(set, string(trace.Bytes(x.Off, x.Len)))
		}
	}
	return len(set)
}

// step returns the step of event k, or nil.
func (c *coverage) step(k sim.EventID) *coveredStep {
	i, ok := slices.BinarySearchFunc(c.steps, k, func(s coveredStep, k sim.EventID) int { return int(s.event) - int(k) })
	if !ok {
		return nil
	}
	return &c.steps[i]
}

// outcomes returns how often a condition was true and how often it was false.
func outcomes(cond condition, runs ...*coverage) (yes, no int) {
	for _, c := range runs {
		yes += c.lines[cond.body].entered
		no += c.lines[cond.line].runs - c.lines[cond.body].entered
	}
	return yes, no
}
