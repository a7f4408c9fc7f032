package multipaxos

import "quorumlab/protocols/engine"

// Protocol is Multi-Paxos.
var Protocol = engine.Protocol{
	Name:  "multi-paxos",
	Title: "Multi-Paxos",
	About: "A model of Multi-Paxos: a replicated log in which a stable leader runs Paxos for each slot. Any server can take over, " +
		"even with an outdated log, because it recovers accepted values from the promises. Lamport, Paxos Made Simple, 2001.",
	Roles: []engine.Role{{
		Name: "server", Letter: 'n', Min: 1, Default: 5, Max: 9,
		Help:     "acts as proposer, acceptor and learner",
		Commands: []any{Propose{}, Campaign{}},
		New:      engine.New(func(c engine.Config[Params]) engine.Node { return &server{Config: c} }),
	}},
	Params:   defaults(),
	Messages: []any{Prepare{}, Promise{}, Accept{}, Accepted{}, Nack{}, Beat{}, Learn{}, Learned{}},
	Timers:   []any{election{}, heartbeat{}},
	Results:  []any{Done{}, Refused{}, LeadershipLost{}},
	Facts:    []any{Voted{}, Settled{}},

	Monitors: monitors(),
	Goals:    goals(),
	Audit:    dataAudit(),
	Explore: engine.Exploration{
		Counts:   map[byte]int{'n': 3},
		Commands: proposal,
		Faults:   engine.Faults{Timeouts: 2, Crashes: 1},
	},

	Stage:    replicatedLog().Stage,
	Answer:   replicatedLog().Answer,
	Sandbox:  sandbox(),
	Layout:   engine.Ring,
	Epoch:    "ballot",
	Statuses: statuses(),
	Kinds:    kinds(),
	Panels:   panels(),
	Spans:    spans(),
}

// proposal is the command that the model checker may give n1 at any point.
func proposal(members []engine.NodeID) []engine.Asked {
	return []engine.Asked{{To: members[0], Event: Propose{Value: "red"}}}
}
