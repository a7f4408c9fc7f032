package dynamo

import "quorumlab/protocols/engine"

// Protocol is the Dynamo engine.
var Protocol = engine.Protocol{
	Name:  "dynamo",
	Title: "Dynamo",
	About: "Dynamo is the highly available, eventually consistent key-value store that Amazon built for services such as its shopping cart. A sloppy quorum keeps it writable during failures, " +
		"and concurrent writes become siblings that the next reader reconciles. This model follows DeCandia et al., Dynamo: Amazon's Highly Available Key-value Store (2007).",
	Models: []string{"riak"},
	RealKeys: []engine.RealKeys{
		{System: "Riak", Names: "pr pw", Advice: "strict=true counts only the usual replicas of a key, for reads and writes alike"},
		{System: "Riak", Names: "allow_mult last_write_wins", Advice: "a get always returns siblings; the multileader engine can resolve them by timestamp"},
		{System: "DynamoDB", Names: "ConsistentRead", Advice: "this engine models Amazon's 2007 paper, which has r and w instead"},
	},
	Roles: []engine.Role{
		{Name: "node", Letter: 'n', Min: nodesMin, Default: 5, Max: 12, Help: "stores replicas and coordinates requests", Commands: []any{Join{}, Leave{}},
			New: engine.New(func(c engine.Config[Params]) engine.Node { return &node{coordinator: coordinator{Config: c}} })},
		{Name: "client", Letter: 'c', Min: 0, Default: 2, Max: 9, Help: "issues puts and gets, one at a time", Commands: []any{Put{}, Get{}}, Sequential: true, Outside: true,
			New: engine.New(func(c engine.Config[Params]) engine.Node { return &client{coordinator: coordinator{Config: c}} })},
	},
	Params: defaults(),
	Messages: []any{PutMsg{}, PutOk{}, GetMsg{}, GetOk{}, UnavailableMsg{}, Store{}, Stored{}, Fetch{}, Versions{}, Repair{}, Handoff{}, HandedOff{},
		Tree{}, Leaves{}, Gossip{}},
	Timers:   []any{slow{}, handoff{}, sync{}, gossip{}, retry{}, poll{}},
	Results:  []any{Done{}, Objects{}, Unavailable{}, TimedOut{}, NoNode{}, NoChange{}, TooFew{}},
	Facts:    []any{Asked{}, Dropped{}, Kept{}, Left{}, Acked{}},
	Monitors: monitors(),
	Goals:    goals(),
	Model:    model(),
	Audit:    dataAudit(),
	Explore:  exploration(),

	Layout:   engine.Keyspace,
	Stage:    stage,
	Sandbox:  sandbox(),
	Answer:   answer,
	Statuses: statuses(),
	Kinds:    kinds(),
	Panels:   panels(),
	Spans:    spans(),
}

// exploration is the default search: two concurrent puts on three nodes that replicate every key.
func exploration() engine.Exploration {
	p := defaults()
	p.Coordinator = byClient
	return engine.Exploration{Counts: map[byte]int{'n': 3, 'c': 2}, Params: p, Faults: engine.Faults{Timeouts: engine.NoTimeouts},
		Commands: func([]engine.NodeID) []engine.Asked {
			return []engine.Asked{{To: engine.ID('c', 1), Event: Put{Key: "x", Value: "a"}}, {To: engine.ID('c', 2), Event: Put{Key: "x", Value: "b"}}}
		}}
}
