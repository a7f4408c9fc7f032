package quorum

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/kit/register"
)

// Protocol describes the engine to the simulator, the model checker and the UI.
var Protocol = engine.Protocol{
	Name:  "quorum",
	Title: "Read and write quorums",
	About: "A model of leaderless replication: one register on N replicas, where a write waits for W of them and a read for R. If R+W > " +
		"N, a read sees the last acknowledged write; linearizability also requires a write-back. Based on Gifford, Weighted Voting for" +
		" Replicated Data, 1979, and Attiya, Bar-Noy and Dolev, 1995.",
	RealKeys: []engine.RealKeys{
		{System: "Riak", Names: "pr pw", Advice: "only the usual replicas count, unless you set sloppy=true"},
	},
	Roles: []engine.Role{
		{Name: "replica", Letter: 'n', Min: 1, Default: 3, Max: 9, Help: "stores a copy of the register",
			New: engine.New(func(c engine.Config[Params]) engine.Node { return &replica{Config: c} })},
		{Name: "client", Letter: 'c', Min: 0, Default: 2, Max: 9, Help: "reads and writes by contacting the replicas directly",
			Commands: register.Operations(), Sequential: true, Outside: true,
			New: engine.New(func(c engine.Config[Params]) engine.Node { return &client{Config: c} })},
	},
	Params:   defaults(),
	Messages: []any{Read{}, Version{}, Write{}, Written{}},
	Timers:   []any{patience{}},
	Results:  []any{register.Done{}, register.Value{}, TimedOut{}, OneWriter{}},
	Facts:    []any{Asked{}, Answered{}, Acknowledged{}},
	Invariants: []engine.Invariant{
		{Name: "one value per number", Title: "Replicas with the same version store the same value", Check: oneValuePerNumber},
	},
	Monitors: []engine.Monitor{
		{Name: "regular", Title: "A read returns the last acknowledged write or a newer one",
			Counterpart: engine.Counterpart{Counter: "stale-reads",
				OnlyInvariant: "It does not count as stale, because the value that it returned fits an overlapping or repeated write."},
			New: newRegular, Guaranteed: engine.Unless(irregular)},
	},
	Model:   model(),
	Audit:   auditor(),
	Goals:   register.Goals(),
	Explore: exploration(),

	Layout:  engine.Tiers,
	Stage:   stage,
	Sandbox: sandbox(),
	Answer:  answer,
	Epoch:   "version",
	Statuses: []engine.Status{
		{Name: "ready", Shape: engine.Circle, Means: "one of the register’s N home replicas"},
		{Name: "spare", Shape: engine.Dashed, Means: "a fallback replica, used only in a sloppy quorum"},
		{Name: "idle", Shape: engine.Pill, Means: "a client with no request in flight"},
		{Name: "reading", Shape: engine.Pill, Means: "a client waiting for a read quorum"},
		{Name: "writing", Shape: engine.Pill, Means: "a client waiting for a write quorum"},
	},
	Kinds: []engine.Kind{
		{Name: "Read", Intent: engine.Ask, Means: "requests a replica’s value and version"},
		{Name: "Version", Intent: engine.Tell, Means: "a replica’s value and version"},
		{Name: "Write", Intent: engine.Data, Means: "asks a replica to store a value, unless it has a newer version"},
		{Name: "Written", Intent: engine.Ack, Means: "acknowledges that this version or a newer one is on disk"},
	},
	Panels: []engine.Panel{{Name: "copies", Label: "replicas", Kind: engine.TablePanel, OnStage: true, Legend: "each replica’s value and version"}},
}

// model is the linearizable specification. It is guaranteed only if reads write back before they return (Attiya, Bar-Noy and Dolev, 1995).
func model() *engine.Model {
	m := register.Model()
	m.Promised = func(params, _ any) bool {
		p := params.(Params)
		return irregular(p) == "" && p.Repair == before
	}
	return m
}

// exploration races one put against two gets that write back. One replica may crash and restart.
func exploration() engine.Exploration {
	p := defaults()
	p.Numbers, p.Repair = oneWriter, before
	return engine.Exploration{Params: p, Faults: engine.Faults{Crashes: 1, Timeouts: engine.NoTimeouts}, Commands: func([]engine.NodeID) []engine.Asked {
		c1, c2 := engine.ID('c', 1), engine.ID('c', 2)
		return []engine.Asked{{To: c1, Event: register.Put{Value: "A"}}, {To: c2, Event: register.Get{}}, {To: c2, Event: register.Get{}}}
	}}
}
