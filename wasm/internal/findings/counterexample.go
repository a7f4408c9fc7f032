package findings

import (
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/scenario"
	"quorumlab/protocols/search"
	"quorumlab/protocols/search/futures"
	"quorumlab/protocols/search/random"
	"quorumlab/protocols/search/story"
	"quorumlab/protocols/sim"
	"quorumlab/wasm/internal/schema"
)

// shrinkEvents is the budget for shrinking, in events. It takes a worker a second or two.
const shrinkEvents = 200_000

// A result is a counterexample as a run.
type result struct {
	text    string
	rest    string       // its lines after the fork
	fork    sim.Position // where it leaves the starting run
	natural bool         // no node is controlled manually
	run     *scenario.Runner
	steps   []schema.CounterexampleStep
	futures *futures.Run // created on first use
}

func (f *finder) Tell(r *schema.Request) (*schema.Counterexample, error) {
	h, err := f.job("tell", r.Args)
	if err != nil {
		return nil, err
	}
	if h.result == nil {
		if h.result, err = f.result(h); err != nil {
			return nil, err
		}
	}
	t := h.result
	return &schema.Counterexample{Scenario: t.text, Fork: t.fork.String(), Rest: t.rest, Steps: t.steps, Natural: t.natural, Start: h.start}, nil
}

// result turns a finding into a run, without manual control if possible.
func (f *finder) result(h *job) (*result, error) {
	if h.search == nil {
		e := h.from.Head().Ending()
		return f.played(h, h.from.Actions(), h.from.Head().Now(), "violated "+engine.Quote(scenario.ViolationName(e.Name)))
	}
	v := h.search.Result().Violation
	switch {
	case v != nil:
	case h.drawn != nil:
		small, err := h.drawn.Shrink(h.within(shrinkTime), random.Bounds{Events: shrinkEvents})
		if err != nil {
			return nil, err
		}
		t, err := f.played(h, small.Run.Actions, small.Run.Until, small.Run.Expects)
		if err == nil {
			t.natural = !small.Driven()
		}
		return t, err
	default:
		return nil, say.Errorf("tell: nothing has been found yet")
	}
	driven, err := h.search.Replay()
	if err != nil {
		return nil, err
	}
	kept := len(h.from.Actions())
	one, err := random.FromRun(driven, v.Name, kept)
	if v.Name == search.Reached {
		one, err = random.FromGoal(driven, h.bounds.Until, kept)
	}
	if err != nil {
		return nil, err
	}
	if small := one.ByItself(h.within(shrinkTime), random.Bounds{Events: shrinkEvents}); small != nil {
		if t, err := f.played(h, small.Run.Actions, small.Run.Until, small.Run.Expects); err == nil {
			t.natural = true
			return t, nil
		}
	}
	return f.played(h, driven.Actions(), driven.Head().Now(), one.Run.Expects)
}

// played formats a run as a scenario, replays it and extracts its key events. It fails if the expectation does not hold.
func (f *finder) played(h *job, acts []sim.Placed, until engine.Time, expects string) (*result, error) {
	t, before := &result{fork: h.from.Head().Position()}, h.from.Head().Count()
	if h.search == nil {
		t.fork, t.natural, before = sim.Position{}, true, 0
	}
	t.text, t.rest = h.written(acts, t.fork, until)
	expect := "expect " + expects + "\n"
	t.text, t.rest = t.text+expect, t.rest+expect
	script, err := scenario.Parse(t.text, f.protocol)
	if err != nil {
		return nil, err
	}
	run, err := scenario.Run(script)
	if err != nil {
		return nil, err
	}
	if fs := run.Unmet(); len(fs) > 0 {
		return nil, fs[0]
	}
	t.run = run.Main()
	for _, x := range story.Steps(t.run.Recording(), before+1) {
		t.steps = append(t.steps, schema.CounterexampleStep{Event: x.Event, T: x.At, Node: x.Node, Says: x.Says})
	}
	return t, nil
}

// written returns a run as a scenario, and its lines after a fork. A branch doesn't inherit its parent's actions at the exact fork
// position, so rest includes them.
func (h *job) written(acts []sim.Placed, fork sim.Position, until engine.Time) (text, rest string) {
	kept := 0
	for kept < len(acts) && acts[kept].At.Before(fork) {
		kept++
	}
	text = h.script.Recorded([]scenario.Take{{Name: scenario.Main, Actions: acts, Until: until}}).String()
	return text, strings.TrimPrefix(text, h.script.Recorded([]scenario.Take{{Name: scenario.Main, Actions: acts[:kept], Until: -1}}).String())
}
