package snapshot

import "quorumlab/protocols/engine"

// Params are the settings of a cluster line.
type Params struct {
	MarkerLate bool `mistake:"a process delays its markers and keeps sending transfers in the meantime"`
}

const fixedProcesses = "the algorithm assumes a fixed set of processes and channels"

// Protocol is the Chandy-Lamport engine.
var Protocol = engine.Protocol{
	Name:  "snapshot",
	Title: "Chandy-Lamport snapshots",
	About: "The Chandy-Lamport algorithm records a consistent global state of a distributed system without pausing it. In this model, processes transfer money to each other, " +
		"and every snapshot must add up to the same total. It follows Chandy and Lamport, Distributed Snapshots: Determining Global States of Distributed Systems, 1985.",
	Roles: []engine.Role{{Name: "process", Letter: 'n', Min: 2, Default: 3, Max: 6, Help: "holds an account that starts at $100",
		NoAdd: fixedProcesses, NoRemove: fixedProcesses,
		Commands: []any{Send{To: engine.ID('n', 2), Amount: 10}, Snapshot{}, Note{}},
		New:      engine.New(func(c engine.Config[Params]) engine.Node { return &process{Config: c} })}},
	Params:   Params{},
	Messages: []any{Transfer{}, Marker{}},
	Timers:   []any{markers{}},
	Results:  []any{Done{}, NotEnough{}, NoSuchProcess{}},
	Invariants: []engine.Invariant{
		{Name: "total kept", Title: "A snapshot neither creates nor loses money", Check: totalKept, Says: totalSays},
		{Name: "consistent cut", Title: "On each channel, the transfers recorded as sent equal those received plus those in flight", Check: consistentCut},
	},
	Goals:   goals(),
	Assumes: engine.Assumptions{FIFO: true, Reliable: true, Crashes: engine.Never},
	Explore: engine.Exploration{Commands: func([]engine.NodeID) []engine.Asked {
		n1, n2, n3 := engine.ID('n', 1), engine.ID('n', 2), engine.ID('n', 3)
		return []engine.Asked{{To: n1, Event: Snapshot{}}, {To: n1, Event: Send{n2, 10}}, {To: n2, Event: Send{n3, 20}}, {To: n3, Event: Send{n1, 30}}}
	}},

	Stage:   stage,
	Sandbox: sandbox(),
	Answer:  answer,
	Layout:  engine.Ring,
	Epoch:   "snapshot",
	Statuses: []engine.Status{
		{Name: statusIdle, Shape: engine.Circle, Means: "has not taken part in a snapshot"},
		{Name: statusRecording, Shape: engine.Diamond, Means: "has recorded its balance and is waiting for markers"},
		{Name: statusRecorded, Shape: engine.Square, Means: "has finished recording the latest snapshot"},
	},
	Kinds: []engine.Kind{
		{Name: "Transfer", Intent: engine.Data, Means: "moves money to another process"},
		{Name: "Marker", Intent: engine.Tell, Means: "separates the messages sent before the snapshot from those sent after it"},
	},
	Panels: []engine.Panel{
		{Name: panelNotes, Label: "without markers", Kind: engine.LedgerPanel, Legend: "each process’s balance when it ran the note command, in dollars"},
		{Name: panelRecorded, Label: "snapshot", Kind: engine.LedgerPanel, Legend: "balances and money in flight in the latest snapshot, in dollars"},
	},
}
