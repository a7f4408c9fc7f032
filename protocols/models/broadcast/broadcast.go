package broadcast

import "quorumlab/protocols/engine"

// The algorithms.
const (
	bestEffort = "best-effort"
	reliable   = "reliable"
	uniform    = "uniform"
	fifo       = "fifo"
	causal     = "causal"
	sequencer  = "sequencer"
)

// Params are what a cluster line can set.
type Params struct {
	Algorithm string `help:"broadcast algorithm" oneof:"best-effort reliable uniform fifo causal sequencer" fixed:"all processes must run the same algorithm"`
}

// Protocol declares the engine.
var Protocol = engine.Protocol{
	Name:  "broadcast",
	Title: "Reliable and ordered broadcast",
	About: "Six algorithms that send a message to a group of processes: best-effort, reliable, uniform reliable, FIFO, causal and " +
		"total order broadcast. They differ in who delivers a message after a crash, and in which order. " +
		"The properties follow Cachin, Guerraoui and Rodrigues, Introduction to Reliable and Secure Distributed Programming (2011).",
	Roles: []engine.Role{{Name: "process", Letter: 'n', Min: 3, Default: 3, Max: processesMax, Help: "broadcasts and delivers messages",
		Commands: []any{Broadcast{}}, NoAdd: "the group is fixed in these algorithms", NoRemove: "the group is fixed in these algorithms",
		New: engine.New(func(c engine.Config[Params]) engine.Node { return &process{Config: c} })}},
	Params:     Params{Algorithm: causal},
	Messages:   []any{Data{}, Order{}},
	Results:    []any{Sent{}, Stopped{}},
	Facts:      []any{delivery{}},
	Invariants: invariants(),
	Monitors:   monitors(),
	Final:      final(),
	Audit:      auditor(),
	Goals:      goals(),
	Assumes:    engine.Assumptions{Reliable: true, Crashes: engine.Stop},
	Explore: engine.Exploration{Faults: engine.Faults{Crashes: 1}, Commands: func(n []engine.NodeID) []engine.Asked {
		return []engine.Asked{{To: n[1], Event: Broadcast{"a"}}, {To: n[2], Event: Broadcast{"b"}}}
	}},
	Stage:   stage,
	Sandbox: sandbox(),
	Answer:  answer,
	Layout:  engine.Ring,
	Statuses: []engine.Status{
		{Name: "running", Shape: engine.Circle, Means: "has delivered every message that it has received"},
		{Name: "holding", Shape: engine.Diamond, Means: "has received a message that it can't deliver yet", Label: "holding back"},
		{Name: "sequencer", Shape: engine.Double, Means: "assigns each message its position in the total order"},
		{Name: "stopped", Shape: engine.Dashed, Means: "restarted after a crash, and can't rejoin the group"},
	},
	Kinds: []engine.Kind{
		{Name: "Data", Intent: engine.Data, Means: "carries a broadcast message, from its sender or relayed by another process"},
		{Name: "Order", Intent: engine.Order, Means: "carries a message and its position in the total order, from the sequencer"},
	},
	Panels: []engine.Panel{{Name: "delivered", Kind: engine.LogPanel, Widget: engine.LogWidget, OnStage: true,
		Legend: "each process's latest deliveries, in order, colored by sender"}},
}
