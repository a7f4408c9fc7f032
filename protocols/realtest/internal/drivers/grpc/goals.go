package grpc

import (
	"slices"

	"quorumlab/protocols/analysis/conformance"
	"quorumlab/protocols/history"
	"quorumlab/protocols/realtest/internal/drivers/grpc/control"
	"quorumlab/protocols/realtest/internal/runner"
	"quorumlab/protocols/scenario"
	"quorumlab/protocols/sim"
)

func (d *driver) Observe(g runner.Goal) (int64, error) {
	switch g.Name {
	case "arrived":
		if method := g.Key("method"); method != "" && method != "get" {
			break
		}
		sum, err := d.sum(g.Arg(0))
		return sum.Arrived, err
	case "attempts":
		sum, err := d.sum(g.Arg(0))
		return sum.Attempts, err
	case "extra":
		sum, err := d.sum(g.Arg(0))
		if sum.Calls == 0 {
			return 0, err
		}
		return (100*max(0, sum.Attempts-sum.Calls) + sum.Calls - 1) / sum.Calls, err
	case "idle": // every call has returned, and no load will make another
		if !slices.ContainsFunc(d.run.Plan.Steps, isLoad) {
			return runner.Bool(!slices.ContainsFunc(d.run.History(), func(op history.Op) bool { return op.Out == nil })), nil
		}
	}
	return 0, runner.ErrUnobserved
}

func isLoad(step conformance.Step) bool {
	act, _ := step.Do.(scenario.Act)
	_, ok := act.Action.(sim.Load)
	return ok
}

// sum adds up the counters of one node, or of all. A crashed node has none, and a paused one can't be asked.
func (d *driver) sum(only string) (sum control.Stats, err error) {
	for _, n := range append(d.run.Nodes(runner.Server), d.run.Nodes(runner.Client)...) {
		if !runner.Selects(only, n) || !n.Up() {
			continue
		}
		if !n.Running() {
			return sum, runner.ErrUnobserved
		}
		stats, err := d.stats(n)
		if err != nil {
			return sum, err
		}
		sum.Calls += stats.Calls
		sum.Attempts += stats.Attempts
		sum.Arrived += stats.Arrived
	}
	return sum, nil
}
