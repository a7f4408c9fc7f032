package findings

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/scenario"
	"quorumlab/protocols/search/bounds"
	"quorumlab/wasm/internal/schema"
)

// nodesExhaustive is the size up to which any cluster starts with an exhaustive search.
const nodesExhaustive = 6

func (f *finder) Offer(r *schema.Request) (*schema.SearchDefaults, error) {
	script, err := scenario.Parse(r.Body, f.protocol)
	if err != nil {
		return nil, err
	}
	p := script.Cluster.Protocol
	a, faults := p.Assumes, p.Explore.Faults
	asks, err := usual(script)
	if err != nil {
		return nil, err
	}
	small, err := f.small(p)
	if err != nil {
		return nil, err
	}
	run, err := script.Start(scenario.Main, nil)
	if err != nil {
		return nil, err
	}
	tooLarge := len(run.Recording().Head().Global().IDs) > nodesMax
	suggested := suggestedFaults(p)
	budgets := []schema.FaultBudget{
		{Name: "crash", Usual: faults.Crashes, Suggested: suggested.Crashes, Never: a.Crashes == engine.Never},
		{Name: "loss", Usual: faults.Losses, Suggested: suggested.Losses, Never: a.Reliable},
		{Name: "dup", Usual: faults.Dups, Suggested: suggested.Dups, Never: a.Reliable},
		{Name: "cut", Usual: faults.Cuts, Suggested: suggested.Cuts, Never: a.Reliable},
		{Name: "pause", Usual: faults.Pauses, Suggested: suggested.Pauses, Never: a.Synchronous},
	}
	return &schema.SearchDefaults{Faults: budgets, Timers: faults.Timeouts, Asks: asks, Small: *small, TooLarge: tooLarge}, nil
}

// suggestedFaults returns the faults of the protocol's own check or, if that has none, one fault that its fault model allows.
func suggestedFaults(p *engine.Protocol) engine.Faults {
	f := p.Explore.Faults
	switch {
	case f.Crashes+f.Losses+f.Dups+f.Cuts+f.Pauses > 0:
	case p.Assumes.Crashes != engine.Never:
		f.Crashes = 1
	case !p.Assumes.Reliable:
		f.Losses = 1
	case !p.Assumes.Synchronous:
		f.Pauses = 1
	}
	return f
}

// isLarge reports whether a cluster of so many nodes is too large for an exhaustive search to get far. The protocol's small cluster never is.
func (f *finder) isLarge(p *engine.Protocol, nodes int) bool {
	if nodes <= nodesExhaustive {
		return false
	}
	script, err := scenario.Parse(bounds.Small(p), f.protocol)
	if err != nil {
		return true
	}
	small, err := script.Start(scenario.Main, nil)
	return err != nil || nodes > len(small.Recording().Head().Global().IDs)
}

// small returns the protocol's small cluster and its default commands.
func (f *finder) small(p *engine.Protocol) (*schema.SmallCluster, error) {
	text := bounds.Small(p)
	script, err := scenario.Parse(text, f.protocol)
	if err != nil {
		return nil, err
	}
	asks, err := usual(script)
	return &schema.SmallCluster{Scenario: text, Asks: asks}, err
}

func usual(script *scenario.Script) ([]string, error) {
	commands, err := bounds.Usual(script)
	return schema.Map(commands, bounds.Command), err
}
