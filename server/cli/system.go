package cli

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/scenario"
	"quorumlab/protocols/search"
	"quorumlab/protocols/sim"
)

// sprintNamed is fmt.Sprintf for output about a run. It names a system's machines and a recording's hosts.
func sprintNamed(p *engine.Protocol, format string, args ...any) string {
	return p.Display(fmt.Sprintf(format, args...))
}

// namesSystem reports whether an argument of check is meant as a built-in system.
func namesSystem(name string) bool { return strings.HasPrefix(name, scenario.System+"/") }

// checkSystem runs a system under random faults. It takes the declarations, the settings and the kinds of requests from the script.
func (m *Main) checkSystem(ctx context.Context, script *scenario.Script, o checkOptions) int {
	if o.random == 0 {
		return m.Usage("check", "a system has too many states for an exhaustive search; add --random 20 to try random faults")
	}
	p := script.Cluster.Protocol
	opts := search.Options{Params: script.Cluster.Options.Params, Counts: map[byte]int{engine.MachineLetter: len(p.System.Machines)}}
	err := errors.Join(o.validateRandom(), o.validateFutures(), o.validateOutcomes(), resolveVariants(p, o.variants))
	if o.nodes >= 0 {
		err = errors.New("--nodes does not apply to a system; change its declarations instead")
	}
	for _, c := range append(o.params, switches(o.variants)...) {
		if err == nil {
			err = set(p, &opts, c)
		}
	}
	if o.requests = requestsOf(script); err == nil && len(o.requests) == 0 {
		err = errors.New("the system's scenario sends no requests; add a load or command line for the random runs to draw from")
	}
	if err != nil {
		return m.Usage("check", "%s", engine.Plain(err.Error()))
	}
	return m.searchRandom(ctx, p, opts, o)
}

// requestsOf lists the commands of a script's load and command lines.
func requestsOf(script *scenario.Script) (all []engine.Asked) {
	for _, it := range script.Branches[0].Items {
		act, _ := it.Do.(scenario.Act)
		switch a := act.Action.(type) {
		case sim.Command:
			all = append(all, engine.Asked{To: a.To, Event: a.Event})
		case sim.Load:
			for _, to := range a.To {
				all = append(all, engine.Asked{To: to, Event: a.Event})
			}
		}
	}
	return all
}

// drawRequest picks one of the scenario's own commands for a node. Without any it returns nil, which draws one by its type.
func (o *checkOptions) drawRequest(r *engine.Rand, to engine.NodeID, _ []engine.NodeID) any {
	own := slices.DeleteFunc(slices.Clone(o.requests), func(a engine.Asked) bool { return a.To != to })
	if len(own) == 0 {
		return nil
	}
	return own[r.IntN(len(own))].Event
}
