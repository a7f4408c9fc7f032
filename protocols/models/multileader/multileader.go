package multileader

import "quorumlab/protocols/engine"

// Protocol describes the engine to the simulator, the model checker and the UI.
var Protocol = engine.Protocol{
	Name:  "multileader",
	Title: "Multi-leader replication and CRDTs",
	About: "A model of multi-leader replication, in which every node accepts writes and replicates them asynchronously. Conflicts are " +
		"resolved by last-write-wins, by keeping siblings, or by merging CRDTs, so leaders that have seen the same writes converge. " +
		"Based on Shapiro et al., Conflict-free Replicated Data Types, 2011.",
	RealKeys: []engine.RealKeys{
		{System: "Riak", Names: "object.siblings.* datatype"},
	},
	Roles: []engine.Role{
		{Name: "leader", Letter: 'n', Min: 2, Default: 2, Max: 5, Help: "accepts writes and replicates them asynchronously",
			NoAdd: "leaders replicate only to the leaders that they started with",
			New:   engine.New(func(c engine.Config[Params]) engine.Node { return &leader{Config: c} })},
		{Name: "client", Letter: 'c', Min: 0, Default: 2, Max: 9, Help: "reads and writes at its local leader: c1 at n1, c2 at n2, and so on", Commands: commands(), Sequential: true, Outside: true,
			New: engine.New(func(c engine.Config[Params]) engine.Node { return &client{Config: c} })},
	},
	Params:     defaults(),
	Messages:   []any{Ask{}, Answer{}, State{}, Seen{}},
	Timers:     []any{merge{}, retry{}},
	Results:    []any{Done{}, Values{}, Number{}, TooFew{}, TimedOut{}},
	Facts:      []any{Dropped{}, Discarded{}},
	Assumes:    engine.Assumptions{WholeBatches: true, ReadsClock: true},
	Invariants: invariants(),
	Monitors:   monitors(),
	Goals:      goals(),
	Model:      model(),
	Audit:      auditor(),
	Explore:    exploration(),

	Layout:   engine.Ring,
	Stage:    stage,
	Sandbox:  sandbox(),
	Answer:   answer,
	Statuses: statuses(),
	Kinds:    kinds(),
	Panels:   panels(),
}

// exploration has clients write to a set, a register and a counter on two leaders. The model checker chooses the timestamps, because clocks
// don't advance in a search.
func exploration() engine.Exploration {
	p := defaults()
	p.Stamps, p.Retry = chosen, 0
	return engine.Exploration{Counts: map[byte]int{'c': 3}, Params: p, Faults: engine.Faults{Timeouts: 2}, Commands: func([]engine.NodeID) []engine.Asked {
		c := func(n int) engine.NodeID { return engine.ID('c', n) }
		return []engine.Asked{
			{To: c(1), Event: Add{"cart", "milk"}}, {To: c(1), Event: Remove{"cart", "milk"}},
			{To: c(2), Event: Add{"cart", "milk"}}, {To: c(2), Event: Put{"x", "b"}},
			{To: c(3), Event: Put{"x", "a"}}, {To: c(3), Event: Increment{"stock", 1}},
		}
	}}
}
