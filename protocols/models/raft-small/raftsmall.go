package raftsmall

import "quorumlab/protocols/engine"

// Protocol is the small Raft.
var Protocol = engine.Protocol{
	Name:  "raft-small",
	Title: "Raft (minimal)",
	About: "A minimal model of the Raft consensus algorithm that follows Figure 2 of the paper, with injectable bugs. " +
		"Servers replicate one log in the same order as long as a majority can communicate. For the production library, see raft. " +
		"Ongaro and Ousterhout, In Search of an Understandable Consensus Algorithm, 2014.",
	Roles: []engine.Role{{
		Name: "server", Letter: 'n', Min: 1, Default: 5, Max: 9,
		Help:     "replicates the log",
		Commands: []any{Propose{}, Campaign{}, Reconfigure{}},
		New:      engine.New(func(c engine.Config[Params]) engine.Node { return &server{Config: c} }),
		Disk:     Disk{}, Write: writeDisk,
	}},
	Params:   defaults(),
	Messages: messages(),
	Timers:   timers(),
	Results:  results(),
	Facts:    facts(),

	Invariants: invariants(),
	Monitors:   monitors(),
	Goals:      goals(),
	Audit:      engine.Audit{Lost: lostWrites},
	Explore: engine.Exploration{
		Counts:   map[byte]int{'n': 3},
		Params:   explored(),
		Commands: proposal,
		Faults:   engine.Faults{Timeouts: 2, Crashes: 1},
	},

	Decisions: []engine.Decision{timeoutDecision, voteDecision, appendDecision, commitDecision},
	Roleplay:  roleplay(),

	Stage:    replicatedLog().Stage,
	Answer:   replicatedLog().Answer,
	Sandbox:  sandbox(),
	Layout:   engine.Ring,
	Epoch:    epoch,
	Statuses: statuses(),
	Kinds:    kinds(),
	Panels:   panels(),
	Spans:    spans(),
}

// proposal lets the first server propose a value, at any moment.
func proposal(members []engine.NodeID) []engine.Asked {
	return []engine.Asked{{To: members[0], Event: Propose{Value: "red"}}}
}
