package conformance

import (
	"fmt"
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/scenario"
	"quorumlab/protocols/sim"
)

// A Plan is one branch of a scenario as a sequence of steps from the start. Real processes can't be forked, so a branch repeats the
// lines that it shares with its parent.
type Plan struct {
	Branch  string
	Cluster *scenario.Cluster
	// Start is the simulated cluster before the first step, with the regions and settings of the script's opening lines.
	Start *sim.World
	Steps []Step
}

// A Step is one line of a Plan, with what the simulator does there.
type Step struct {
	Line string
	Do   scenario.Statement
	// Before and After are the simulated cluster on either side of the line. They must not be advanced.
	Before, After *sim.World
	// Checks is empty for a line that the branch inherits: it is compared in the parent.
	Checks []Check
}

// Plans simulates a scenario and returns a plan for each branch that has something to compare.
func Plans(text string, lookup func(name string) *engine.Protocol) ([]*Plan, error) {
	script, err := scenario.Parse(text, lookup)
	if err != nil {
		return nil, err
	}
	var plans []*Plan
	lines := map[string][]scenario.Item{}
	for i := range script.Branches {
		branch := &script.Branches[i]
		inherited, err := inherit(script, lines[branch.Of], branch.At)
		if err != nil {
			return nil, err
		}
		own := slices.DeleteFunc(slices.Clone(branch.Items), func(it scenario.Item) bool { return it.Do == nil })
		lines[branch.Name] = slices.Concat(inherited, own)
		plan, err := newPlan(script, branch.Name, lines[branch.Name], len(inherited))
		if err != nil {
			return nil, err
		}
		if slices.ContainsFunc(plan.Steps, func(s Step) bool { return len(s.Checks) > 0 }) {
			plans = append(plans, plan)
		}
	}
	return plans, nil
}

// simulate runs some lines on a script's cluster.
func simulate(script *scenario.Script, items []scenario.Item) (*scenario.Runner, error) {
	flat := scenario.Script{Cluster: script.Cluster, Branches: []scenario.Branch{{Name: scenario.Main, Items: items}}}
	result, err := scenario.Run(&flat)
	if err != nil {
		return nil, err
	}
	return result.Main(), nil
}

// inherit returns the parent's actions and waits up to a fork. A nil position is the parent's end.
func inherit(script *scenario.Script, parent []scenario.Item, at *sim.Position) ([]scenario.Item, error) {
	items := slices.DeleteFunc(slices.Clone(parent), func(it scenario.Item) bool { return is[scenario.Expect](it.Do) })
	if at == nil {
		return items, nil
	}
	n, now := opening(items, false), engine.Time(0)
	for ; n < len(items); n++ {
		run, err := simulate(script, items[:n+1])
		if err != nil {
			return nil, err
		}
		w := run.Recording().Head()
		if !w.Position().Before(*at) {
			break
		}
		now = w.Now()
	}
	items = items[:n]
	if now < at.At {
		items = append(items, scenario.Item{Do: scenario.Pass{For: engine.Duration(at.At - now)}})
	}
	return items, nil
}

// opening counts the leading lines that describe the initial state. With settings, it includes set lines, which configure the real
// servers before they start.
func opening(items []scenario.Item, settings bool) int {
	for i, it := range items {
		act, ok := it.Do.(scenario.Act)
		if !ok || it.At != nil && it.At.At > 0 {
			return i
		}
		if _, set := act.Action.(sim.Set); !sim.AtStart(act.Action) && (!set || !settings) {
			return i
		}
	}
	return len(items)
}

func is[T scenario.Statement](s scenario.Statement) bool {
	_, ok := s.(T)
	return ok
}

func newPlan(script *scenario.Script, branch string, items []scenario.Item, inherited int) (*Plan, error) {
	whole, err := simulate(script, items)
	if err != nil {
		return nil, err
	}
	first := opening(items, true)
	start, err := simulate(script, items[:first])
	if err != nil {
		return nil, err
	}
	plan := &Plan{Branch: branch, Cluster: &script.Cluster, Start: start.Recording().Head()}
	before := plan.Start
	for i, it := range items {
		step := Step{Line: it.String(), Do: it.Do, Before: before, After: before}
		if i >= first && !is[scenario.Expect](it.Do) {
			if it.At != nil && it.At.At > before.Now() {
				wait, err := waitFor(script, items[:i], *it.At, before)
				if err != nil {
					return nil, err
				}
				plan.Steps, step.Before = append(plan.Steps, wait), wait.After
			}
			run, err := simulate(script, items[:i+1])
			if err != nil {
				return nil, err
			}
			step.After = run.Recording().Head()
		}
		if i >= max(first, inherited) {
			if step.Checks, err = checksOf(script, items, i, step, whole); err != nil {
				return nil, fmt.Errorf("line %d: %w", it.Line, err)
			}
		}
		plan.Steps, before = append(plan.Steps, step), step.After
	}
	return plan, nil
}

// waitFor returns the wait that an "at T" line implies.
func waitFor(script *scenario.Script, earlier []scenario.Item, at sim.Position, before *sim.World) (Step, error) {
	run, err := simulate(script, earlier)
	if err != nil {
		return Step{}, err
	}
	for run.Recording().StepTo(at) {
	}
	wait := scenario.Pass{For: engine.Duration(at.At - before.Now())}
	return Step{Line: wait.String(), Do: wait, Before: before, After: run.Recording().Head()}, nil
}
