package espresso

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/kit/lease"
)

// Protocol declares the Espresso model.
var Protocol = engine.Protocol{
	Name:  "espresso",
	Title: "Espresso",
	About: "LinkedIn's partitioned document store, with one master per partition and timeline consistency. Slaves apply the master's changes in " +
		"order, so their reads can be stale but never reflect changes out of order. Qiao et al., On Brewing Fresh Espresso, 2013.",
	Roles: []engine.Role{
		{Name: "storage", Letter: 'n', Min: 2, Default: 3, Max: 7, Help: "a storage node, which is the master of some partitions and a slave for others",
			NoAdd: "partition migration is not modeled",
			New:   engine.New(func(c engine.Config[Params]) engine.Node { return &storage{Config: c} })},
		{Name: "relay", Letter: 'r', Min: 1, Default: 1, Max: 1, Help: "the Databus relay, which logs every change in order for slaves to pull", NoAdd: "storage nodes only use the first relay",
			New: engine.New(func(c engine.Config[Params]) engine.Node { return &relay{Config: c} })},
		{Name: "helix", Letter: 'h', Min: 1, Default: 1, Max: 1, Help: "the cluster manager, which assigns each partition's master", Commands: []any{Rebalance{}},
			NoAdd: "storage nodes only use the first Helix controller",
			New:   engine.New(func(c engine.Config[Params]) engine.Node { return &helix{Config: c} })},
		{Name: "router", Letter: 'o', Min: 1, Default: 1, Max: 1, Help: "forwards client requests to storage nodes", NoAdd: "clients only use the first router",
			New: engine.New(func(c engine.Config[Params]) engine.Node { return &router{Config: c} })},
		{Name: "client", Letter: 'c', Min: 0, Default: 2, Max: 9, Help: "reads and writes documents, one request at a time", Commands: []any{Put{}, Get{}}, Sequential: true, Outside: true,
			New: engine.New(func(c engine.Config[Params]) engine.Node { return &client{Config: c} })},
	},
	Params: defaults(),
	Messages: []any{PutMsg{}, DoneMsg{}, GetMsg{}, ValueMsg{}, NotMaster{}, ChangeMsg{}, Recorded{}, Pull{}, Changes{}, Drain{}, Drained{},
		CurrentState{}, Alive{}, Expired{}, StateTransition{}, Spectate{}, ExternalView{}},
	Timers:     []any{pull{}, resend{}, heartbeat{}, retry{}, lease.Mine{}, lease.Over{}},
	Results:    []any{Done{}, Value{}, TimedOut{}, Rebalanced{}, NoChange{}},
	Facts:      []any{Acked{}, Leads{}, ackedLocally{}, logged{}, received{}},
	Invariants: invariants(),
	Monitors:   monitors(),
	Goals:      goals(),
	Model:      model(),
	Audit:      store().Audit(),
	Explore:    exploration(),

	Layout:   engine.Tiers,
	Stage:    stage,
	Sandbox:  sandbox(),
	Answer:   answer,
	Epoch:    "generation",
	Statuses: statuses(),
	Kinds:    kinds(),
	Panels:   panels(),
	Spans:    spans(),
}

// exploration runs one write concurrently with a change of master.
func exploration() engine.Exploration {
	p := defaults()
	p.Partitions = 1
	return engine.Exploration{Counts: map[byte]int{'n': 2, 'c': 1}, Params: p, Faults: engine.Faults{Timeouts: engine.NoTimeouts}, Due: []any{lease.Mine{}, lease.Over{}},
		Commands: func([]engine.NodeID) []engine.Asked {
			return []engine.Asked{{To: engine.ID('c', 1), Event: Put{"x", "a"}}, {To: engine.ID('h', 1), Event: Rebalance{To: engine.ID('n', 2)}}}
		}}
}
