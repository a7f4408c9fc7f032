package conformance

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/scenario"
	"quorumlab/protocols/sim"
)

// A Kind is a kind of value that both sides measure.
type Kind string

// The kinds of values.
const (
	Expectation Kind = "expectation" // the value that an expect line tests, or whether a `run until` reached its goal in time
	Time        Kind = "time"        // from the start of a wait until a goal was reached, or last changed
	Result      Kind = "result"      // what a command returned by the end of the run
	Latency     Kind = "latency"     // how long that took
)

// A Check is one value to compare.
type Check struct {
	Kind Kind
	// Subject says which change a Time in a `run T` refers to: "listed c1 i1 becomes no".
	Subject string
	// Simulator is the simulator's value, in the notation of this package's Format functions.
	Simulator string
	// Goal is what to observe. It is nil for a command, and for an expectation that has no counterpart outside the simulator.
	Goal *sim.Goal
	// Final is the Goal's simulated value at the end of a `run T`.
	Final int64

	expect *scenario.Expect // nil except for an expect line
	met    bool             // whether the simulator meets it
}

// minTimedWait is the shortest `run T` whose changes are timed. Polling can't resolve those of a shorter one.
const minTimedWait = engine.Second

// checksOf lists what to compare at items[i]. whole is the run of all items.
func checksOf(script *scenario.Script, items []scenario.Item, i int, step Step, whole *scenario.Runner) ([]Check, error) {
	timed := step.Before.Now() > 0
	switch do := step.Do.(type) {
	case scenario.Expect:
		return []Check{expectation(do, items[i].Line, whole)}, nil
	case scenario.Until:
		reached := do.Goal.Reached(step.After)
		checks := []Check{{Kind: Expectation, Simulator: FormatBool(reached), Goal: do.Goal}}
		if timed && reached {
			checks = append(checks, Check{Kind: Time, Simulator: FormatDuration(engine.Duration(step.After.Now() - step.Before.Now())), Goal: do.Goal})
		}
		return checks, nil
	case scenario.Pass:
		if !timed || do.For < minTimedWait {
			return nil, nil
		}
		run, err := simulate(script, items[:i])
		if err != nil {
			return nil, err
		}
		return changes(run.Recording(), step.After.Now(), stateGoals(items[i+1:])), nil
	case scenario.Act:
		if command, ok := do.Action.(sim.Command); ok {
			return response(command, len(step.Before.Ops()), whole.Recording().Head().Ops(), timed), nil
		}
	}
	return nil, nil
}

func expectation(e scenario.Expect, line int, whole *scenario.Runner) Check {
	check := Check{Kind: Expectation, expect: &e}
	for _, o := range whole.Outcomes() {
		if o.Line == line {
			check.Simulator, check.met = o.Got, o.OK
		}
	}
	if e.Goal == nil || e.Lasting {
		return check
	}
	check.Goal = e.Goal
	if d, err := engine.ParseDuration(check.Simulator); err == nil && e.Goal.Timed {
		check.Simulator = FormatDuration(d)
	}
	return check
}

// stateGoals returns the distinct goals about node state that some lines expect or wait for.
func stateGoals(items []scenario.Item) (goals []*sim.Goal) {
	for _, it := range items {
		var goal *sim.Goal
		switch do := it.Do.(type) {
		case scenario.Expect:
			goal = do.Goal
		case scenario.Until:
			goal = do.Goal
		}
		if goal != nil && goal.OfState() != nil && !slices.ContainsFunc(goals, func(g *sim.Goal) bool { return g.Text == goal.Text }) {
			goals = append(goals, goal)
		}
	}
	return goals
}

// changes advances a recording to end, and returns the time of the last change of each goal that ends with another value.
func changes(rec *sim.Recording, end engine.Time, goals []*sim.Goal) (checks []Check) {
	type history struct {
		first, last int64
		changed     engine.Time
	}
	start, seen := rec.Head().Now(), make([]history, len(goals))
	for i, g := range goals {
		v := g.Value(rec.Head())
		seen[i] = history{first: v, last: v}
	}
	for len(goals) > 0 && rec.Next(end) {
		for i, g := range goals {
			if v := g.Value(rec.Head()); v != seen[i].last {
				seen[i].last, seen[i].changed = v, rec.Head().Now()
			}
		}
	}
	for i, g := range goals {
		if h := seen[i]; h.last != h.first {
			subject := g.Text + " stops changing"
			if !g.Numeric {
				subject = g.Text + " becomes " + FormatBool(h.last != 0)
			}
			checks = append(checks, Check{Kind: Time, Subject: subject, Simulator: FormatDuration(engine.Duration(h.changed - start)), Goal: g, Final: h.last})
		}
	}
	return checks
}

// response finds the operation that a command opened, among those from index first on.
func response(command sim.Command, first int, ops []sim.Op, timed bool) []Check {
	for _, op := range ops[min(first, len(ops)):] {
		if op.Client != command.To || engine.Print(op.In) != engine.Print(command.Event) {
			continue
		}
		checks := []Check{{Kind: Result, Simulator: FormatResult(op.Out)}}
		if timed && !op.Open() {
			checks = append(checks, Check{Kind: Latency, Simulator: FormatDuration(engine.Duration(op.ReturnAt - op.CallAt))})
		}
		return checks
	}
	return nil
}
