package tracing

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/sim"
)

// The goals' arguments.
type (
	slowestForm struct {
		Kind string        `arg:"true" help:"span name: a message kind or a command"`
		Node engine.NodeID `arg:"true" help:"node that handled the span"`
	}
	tracesForm struct {
		Carry string `help:"how trace context is propagated; default: in message headers only" oneof:"headers timers subject"`
	}
	noForm struct{}
)

// Goals returns the goals on traces and logs, which are available for every protocol.
func Goals() []sim.Reading {
	return []sim.Reading{
		{Name: "slowest", Label: "a given span is the slowest", Help: "whether this span has the longest self time of all traced spans", Says: "{kind|the span} on {node|a node} has the longest self time / {kind|the span} on {node|a node} does not have the longest self time", Form: slowestForm{}, YesNo: true,
			Value: func(w *sim.World, form any) int64 {
				f, slowest := form.(slowestForm), (*Span)(nil)
				if t, err := Read(w, Subject); err == nil {
					slowest, _ = t.Slowest()
				}
				if slowest != nil && slowest.Kind() == f.Kind && slowest.To == f.Node {
					return 1
				}
				return 0
			},
			Check: func(p *engine.Protocol, form any) error { return checkKind(p, form.(slowestForm).Kind) }},
		{Name: "traces", Label: "traces", Help: "how many traces a tracer would record for the client operations", Says: "traces", Form: tracesForm{},
			Value: func(w *sim.World, form any) int64 {
				carry := Headers
				if c := form.(tracesForm).Carry; c != "" {
					carry = Carry(c)
				}
				t, err := Read(w, carry)
				if err != nil {
					return 0
				}
				return int64(len(t.Roots))
			}},
		{Name: "inversions", Label: "out-of-order log lines", Help: "how many lines in the merged logs appear before their cause", Says: "log lines that appear before their cause", Form: noForm{},
			Value: func(w *sim.World, _ any) (above int64) {
				lines, _ := Log(w)
				for i := range lines {
					if lines[i].Below.Event > 0 {
						above++
					}
				}
				return above
			}},
		deliveriesGoal(),
		longestWaitGoal(),
	}
}

// checkKind rejects a name that is neither a message kind nor a command of the protocol.
func checkKind(p *engine.Protocol, kind string) error {
	var kinds []string
	for _, k := range p.Kinds {
		kinds = append(kinds, k.Name)
	}
	for i := range p.Roles {
		for _, c := range p.Roles[i].Commands {
			kinds = append(kinds, engine.Hyphens(engine.KindOf(c)))
		}
	}
	if !slices.Contains(kinds, kind) {
		return engine.Unknown("kind", kind, kinds)
	}
	return nil
}
