package rerun

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/scenario"
	"quorumlab/protocols/sim"
	"quorumlab/wasm/internal/explain/faults"
	"quorumlab/wasm/internal/explain/sandbox"
	"quorumlab/wasm/internal/explain/story"
)

// A shift moves a run's first fault and every later action, and continues the run from there with another seed. A new seed for the whole
// run would give the nodes other roles, so that the faults would miss.
type shift struct {
	delay engine.Duration
	seed  int
}

// nearShifts is how many of the shifts stay within a few messages of the original's moments. They can refute a fix, but are no evidence
// for it: any setting that moves the timing a little escapes a race at all of them.
const nearShifts = 2

// shiftAt returns shift i. The wide shifts, which follow the near ones, are spread over half of the time to settle. Their step is the
// golden ratio, so that any number of them is spread evenly, and no periodic load stays in phase with them.
func shiftAt(cluster *scenario.Cluster, i int) shift {
	if i >= nearShifts {
		const parts, golden = 100_000, 61_803
		return shift{sandbox.Settle(cluster.Protocol) * engine.Duration((i-nearShifts+1)*golden%parts) / (2 * parts), i + 1}
	}
	latency := cluster.Options.Settings.Latency
	if latency.IsZero() {
		latency = sim.DefaultSettings().Latency
	}
	hop := latency.Median()
	return shift{[nearShifts]engine.Duration{hop / 4, 3 * hop}[i], i + 1}
}

// of returns a shifted copy of a run. Without a fault, it changes only the seed, at the last action.
func (sh shift) of(o *Original, run *faults.Run) *Original {
	moved := *o
	moved.seed, moved.reseeded = sh.seed, len(o.Actions)-1
	first := slices.IndexFunc(run.Changes, func(c faults.Change) bool { return !c.Repair })
	if first < 0 {
		return &moved
	}
	moved.reseeded = run.Changes[first].Actions[0]
	moved.Actions, moved.Marks = slices.Clone(o.Actions), slices.Clone(o.Marks)
	for i := moved.reseeded; i < len(moved.Actions); i++ {
		moved.Actions[i].At.At += engine.Time(sh.delay)
	}
	for i := range moved.Marks {
		if moved.Marks[i].First >= moved.reseeded {
			moved.Marks[i].At.At += engine.Time(sh.delay)
		}
	}
	moved.End += engine.Time(sh.delay)
	return &moved
}

// checkCost is how many events' worth of the linearizability check an examined run does at a time.
const checkCost = 1000

// An examined run is a variation that is played to its end, and measured there.
type examined struct {
	*variation
	extended bool
	found    *story.Findings
}

// findings continues the run, and returns nil until it has been measured.
func (e *examined) findings(budget *int) *story.Findings {
	if e.found == nil {
		if !e.act(budget) || !e.extended && !e.finish(budget) || e.extended && !e.run(e.take.Until, budget) {
			return nil
		}
		*budget -= setupCost + len(e.world.Ops())/8
		e.found = story.ExamineEnd(e.world, e.take.Until)
	}
	if !e.found.Check(checkCost) {
		*budget -= checkCost
		return nil
	}
	return e.found
}

// extend gives a run that has been measured the sandbox's time to settle once more.
func (e *examined) extend() {
	e.take.Until += engine.Time(sandbox.Settle(e.world.Protocol()))
	e.extended, e.found = true, nil
}
