package eventsourcing

import "quorumlab/protocols/engine"

// Protocol is the event sourcing engine.
var Protocol = engine.Protocol{
	Name:  "event-sourcing",
	Title: "Event sourcing",
	About: "Event sourcing stores every change as an event in an append-only log and derives the current state by replaying it. This model of a bank " +
		"account has projections, which can lag behind the log and be rebuilt from it. It follows Fowler (2005) and uses EventStoreDB's terms.",
	Roles: []engine.Role{
		{Name: "store", Letter: 'n', Min: 1, Default: 1, Max: 1, Help: "the event store, which holds the append-only log", Commands: []any{Snapshot{}},
			NoAdd: "clients and projections are configured to use only the first store",
			New:   engine.New(func(c engine.Config[Params]) engine.Node { return &store{Config: c} })},
		{Name: "projection", Letter: 'p', Min: 0, Default: 2, Max: 4, Help: "builds a read model from the log: p1 keeps the balance and p2 a statement", Commands: []any{Rebuild{}}, Sequential: true,
			New: engine.New(func(c engine.Config[Params]) engine.Node { return &projection{Config: c} })},
		{Name: "client", Letter: 'c', Min: 0, Default: 1, Max: 9, Help: "deposits, withdraws and queries the balance", Sequential: true, Outside: true,
			Commands: []any{Deposit{Amount: 50}, Withdraw{Amount: 20}, Correct{Event: 1}, Balance{}},
			New:      engine.New(func(c engine.Config[Params]) engine.Node { return &client{Config: c} })},
	},
	Params: defaults(),
	Messages: []any{Read{}, Events{}, Append{}, Query{}, Reply{}, Subscribe{}, Subscribed{}, EventAppeared{}, Ack{},
		SubscriptionDropped{}},
	Timers:     []any{retry{}, push{}, resend{}, checkpoint{}},
	Results:    []any{Appended{}, Amount{}, WrongExpectedVersion{}, NotEnough{}, NoSuchEvent{}, Saved{}, Rebuilt{}},
	Facts:      []any{Recorded{}},
	Invariants: invariants(),
	Monitors:   []engine.Monitor{{Name: "one winner", Title: "No two events get the same version", New: func() engine.Observer { return new(oneWinner) }}},
	Audit:      engine.Audit{Lost: lostWrites, Duplicated: duplicateWrites, Stale: staleReads, FailedButApplied: refusedButAppended},
	Goals:      goals(),
	Assumes:    engine.Assumptions{FIFO: true}, // a subscription runs over one connection
	Explore:    exploration(),

	Layout:  engine.Tiers,
	Stage:   stage,
	Answer:  answer,
	Sandbox: sandbox(),
	Epoch:   "version",
	Statuses: []engine.Status{
		{Name: "store", Label: "event store", Shape: engine.Hexagon, Means: "holds the event log"},
		{Name: "listening", Label: "caught up", Shape: engine.Circle, Means: "has applied every event that it knows of"},
		{Name: "behind", Label: "lagging", Shape: engine.Dashed, Means: "knows of events that it has not applied yet"},
		{Name: "rebuilding", Shape: engine.Diamond, Means: "is replaying the log to rebuild its read model"},
		{Name: "client", Shape: engine.Pill, Means: "deposits, withdraws and queries the balance", AtOnce: true},
	},
	Kinds: []engine.Kind{
		{Name: "Read", Intent: engine.Ask, Means: "reads events from the log", Bulk: true},
		{Name: "Events", Intent: engine.Yes, Means: "the events that were read", Bulk: true},
		{Name: "Append", Intent: engine.Data, Means: "appends an event, with the expected version of the log", Bulk: true},
		{Name: "Appended", Intent: engine.Yes, Means: "the event is in the log", Bulk: true},
		{Name: "WrongExpectedVersion", Intent: engine.No, Means: "the append was rejected because the log is at another version", Bulk: true},
		{Name: "Query", Intent: engine.Ask, Means: "queries a projection for the balance", Bulk: true},
		{Name: "Amount", Intent: engine.Yes, Means: "the balance in the projection's read model", Bulk: true},
		{Name: "Subscribe", Intent: engine.Ask, Means: "subscribes to events from a given version"},
		{Name: "Subscribed", Intent: engine.Yes, Means: "the subscription is confirmed"},
		{Name: "EventAppeared", Intent: engine.Data, Means: "delivers an event to a subscriber", Bulk: true},
		{Name: "Ack", Intent: engine.Ack, Means: "the projection has applied the events up to this version", Bulk: true},
		{Name: "SubscriptionDropped", Intent: engine.Tell, Means: "the store has restarted, so the projection must resubscribe"},
	},
	Panels: []engine.Panel{{Name: panelEvents, Kind: engine.LogPanel, OnStage: true,
		Legend: "the events since the account was created, and each projection's checkpoint"}},
}

// exploration is the default search: a deposit, a withdrawal and its correction, with a snapshot every two events.
func exploration() engine.Exploration {
	p := defaults()
	p.Push, p.SnapshotEvery = 0, 2
	return engine.Exploration{Counts: map[byte]int{'p': 1}, Params: p, Faults: engine.Faults{Crashes: 1, Dups: 1, Timeouts: engine.NoTimeouts}, Commands: func([]engine.NodeID) []engine.Asked {
		c1 := engine.ID('c', 1)
		return []engine.Asked{{To: c1, Event: Deposit{50}}, {To: c1, Event: Withdraw{20}}, {To: c1, Event: Correct{2}}}
	}}
}
