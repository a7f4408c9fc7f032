package paxos

import "quorumlab/protocols/engine"

// Protocol is single-decree Paxos.
var Protocol = engine.Protocol{
	Name:  "paxos",
	Title: "Paxos",
	About: "A model of single-decree Paxos, in which servers reach consensus on one value. A proposer collects promises from a majority, then asks " +
		"them to accept the highest-ballot value they report, or its own if there is none. Lamport, Paxos Made Simple, 2001.",
	Roles: []engine.Role{{Name: "server", Letter: 'n', Min: 1, Default: 3, Max: 9, Help: "acts as proposer, acceptor and learner",
		Commands: []any{Propose{}},
		New:      engine.New(func(c engine.Config[Params]) engine.Node { return &server{Config: c} })}},
	Params:     defaults(),
	Messages:   []any{Prepare{}, Promise{}, Accept{}, Accepted{}, Nack{}, Learn{}, Learned{}},
	Timers:     []any{again{}},
	Results:    []any{Chosen{}, Refused{}},
	Facts:      []any{Voted{}},
	Invariants: invariants(),
	Monitors:   monitors(),
	Goals:      goals(),
	Model:      model(),
	Explore:    engine.Exploration{Params: explored(), Commands: fooAndBar, Faults: engine.Faults{Crashes: 1, Timeouts: engine.NoTimeouts}, Outcomes: outcomes},
	Stage:      stage,
	Answer:     answer,
	Sandbox:    sandbox(),
	Decisions:  []engine.Decision{promiseDecision, acceptDecision, valueDecision},
	Roleplay:   roleplay(),
	Layout:     engine.Ring,
	Epoch:      "ballot",
	Statuses:   statuses(),
	Kinds: []engine.Kind{
		{Name: "Prepare", Intent: engine.Ask, Means: "phase 1a: asks acceptors to reject lower ballots"},
		{Name: "Promise", Intent: engine.Yes, Means: "phase 1b: promises to reject lower ballots and reports the last accepted value"},
		{Name: "Accept", Intent: engine.Data, Means: "phase 2a: asks acceptors to accept a value"},
		{Name: "Accepted", Intent: engine.Ack, Means: "phase 2b: the acceptor has accepted the value"},
		{Name: "Nack", Intent: engine.No, Means: "rejects a request: the acceptor has promised a higher ballot"},
		{Name: "Learn", Intent: engine.Ask, Means: "asks for the chosen value"},
		{Name: "Learned", Intent: engine.Tell, Means: "reports the chosen value"},
	},
	Panels: panels(),
}

// fooAndBar makes two servers propose different values.
func fooAndBar(members []engine.NodeID) []engine.Asked {
	asked := []engine.Asked{{To: members[0], Event: Propose{"foo"}}}
	if len(members) > 1 {
		asked = append(asked, engine.Asked{To: members[1], Event: Propose{"bar"}})
	}
	return asked
}
