package chain

import "quorumlab/protocols/engine"

// Params are the settings of a cluster line.
type Params struct {
	Check engine.Duration `help:"interval between the master’s health checks; a server that has not responded by the next check is considered failed (our default)" min:"1ms" max:"1h"`

	ForgetsSent   bool `mistake:"a server does not resend unacknowledged updates to its new successor" alias:"no-resend"`
	ReadsAnywhere bool `mistake:"any server can serve a query, not only the tail"`
}

// Protocol describes the engine to the simulator, the model checker and the UI.
var Protocol = engine.Protocol{
	Name:  "chain",
	Title: "Chain replication",
	About: "A model of chain replication: updates enter at the head of a chain of servers and propagate to the tail, which acknowledges " +
		"them and serves all queries. It is linearizable as long as one server survives and failure detection is accurate. Based on " +
		"van Renesse and Schneider, 2004.",
	Roles: []engine.Role{
		{Name: "server", Letter: 'n', Min: 2, Default: 3, Max: 7, Help: "stores a replica of the data",
			New: engine.New(func(c engine.Config[Params]) engine.Node { return &server{Config: c} })},
		{Name: "master", Letter: 'm', Min: 1, Default: 1, Max: 1, Help: "detects failures and reconfigures the chain", Outside: true,
			NoAdd: "servers and clients only know the first master",
			New:   engine.New(func(c engine.Config[Params]) engine.Node { return &master{Config: c} })},
		{Name: "client", Letter: 'c', Min: 0, Default: 2, Max: 9, Help: "sends updates and queries, one at a time", Commands: []any{Update{}, Query{}}, Sequential: true, Outside: true,
			New: engine.New(func(c engine.Config[Params]) engine.Node { return &client{Config: c} })},
	},
	Params: Params{Check: engine.Second},
	Messages: []any{UpdateMsg{}, Ack{}, QueryMsg{}, Reply{}, Copied{}, Ping{}, Pong{}, Head{}, Tail{}, Predecessor{}, Received{}, Successor{},
		Join{}, Locate{}},
	Timers:     []any{alive{}},
	Results:    []any{Done{}, Value{}},
	Assumes:    engine.Assumptions{FIFO: true, Reliable: true, Crashes: engine.Stop, Synchronous: true},
	Invariants: invariants(),
	Goals:      goals(),
	Audit:      auditor(),
	Model:      model(),
	Explore: engine.Exploration{Faults: engine.Faults{Crashes: 1}, Commands: func([]engine.NodeID) []engine.Asked {
		c1, c2 := engine.ID('c', 1), engine.ID('c', 2)
		return []engine.Asked{{To: c1, Event: Update{"x", "a"}}, {To: c2, Event: Query{"x"}}, {To: c2, Event: Query{"x"}}}
	}},

	Layout:   engine.Chain,
	Stage:    stage,
	Sandbox:  sandbox(),
	Answer:   answer,
	Statuses: statuses(),
	Kinds:    kinds(),
	Panels: []engine.Panel{{Name: panelLog, Kind: engine.LogPanel, OnStage: true,
		Legend: "filled, left of the line: known to be committed at the tail"}},
}
