package paxosspec

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/canon"
)

// The actions, as timers: each is armed as long as it is enabled. Ballots count from 0, acceptors and values from 1.
type (
	// Phase1a: the leader of a ballot begins it.
	Phase1a struct {
		Bal int8 `arg:"true"`
	}
	// Phase1b: an acceptor promises to take part in no lower ballot, and tells of its last vote.
	Phase1b struct {
		Bal int8 `arg:"true"`
		Acc int8
	}
	// Phase2a: the leader of a ballot proposes a value.
	Phase2a struct {
		Bal int8 `arg:"true"`
		Val int8
	}
	// Phase2b: an acceptor votes for the value that is proposed in a ballot.
	Phase2b struct {
		Bal int8 `arg:"true"`
		Acc int8
	}
)

// Params are what a cluster line can set: how large the constants of the module are, and how long each action takes from the
// moment that it is enabled. The times say nothing of whether an action may be taken, and mean nothing in a search.
type Params struct {
	Acceptors int `help:"number of acceptors; a quorum is a majority of them; read at startup" min:"1" max:"5" fixed:"it is a constant of the specification"`
	Values    int `help:"number of values that can be proposed; read at startup" min:"1" max:"3" fixed:"it is a constant of the specification"`
	Ballots   int `help:"number of ballots, numbered from 0; read at startup" min:"1" max:"4" fixed:"it is a constant of the specification"`

	Phase1a engine.Dist `help:"delay before a ballot starts"`
	Phase1b engine.Dist `help:"delay before an acceptor promises"`
	Phase2a engine.Dist `help:"delay before a value is proposed"`
	Phase2b engine.Dist `help:"delay before an acceptor votes"`

	AnyValue  bool `mistake:"a leader proposes any value, ignoring the votes reported in promises"`
	NoPromise bool `mistake:"an acceptor votes in a ballot lower than the one it promised"`
}

func defaults() Params {
	const ms = engine.Millisecond
	return Params{
		Acceptors: 3, Values: 2, Ballots: 2,
		Phase1a: engine.Between(10*ms, 150*ms),
		Phase1b: engine.Between(10*ms, 40*ms),
		Phase2a: engine.Between(10*ms, 40*ms),
		Phase2b: engine.Between(10*ms, 40*ms),
	}
}

// Protocol declares all that the kernel, the search, the page and the tests need to know.
var Protocol = engine.Protocol{
	Name:  "paxos-spec",
	Title: "Paxos (TLA+ specification)",
	About: "A model of Lamport's TLA+ specification of Paxos, action by action. In each ballot, a leader collects promises and then proposes " +
		"a value that cannot conflict with an earlier ballot, so at most one value is chosen. Lamport, The Part-Time Parliament, 1998.",
	Roles: []engine.Role{{Name: "spec", Letter: 's', Min: 1, Default: 1, Max: 1, Help: "holds the state of all acceptors and leaders",
		New: engine.New(newNode)}},
	Params:     defaults(),
	Timers:     []any{Phase1a{}, Phase1b{}, Phase2a{}, Phase2b{}},
	Assumes:    engine.Assumptions{Reliable: true, Crashes: engine.Never},
	Invariants: invariants(),
	Goals:      goals(),
	Stage:      stage,
	Answer:     answer,
	Sandbox:    sandbox(),
	Layout:     engine.Ring,
	Statuses:   statuses(),
	Panels:     panels(),
}

func newNode(c engine.Config[Params]) engine.Node {
	n := &node{Config: c, start: start{Params: c.Params}, acceptors: make([]acceptor, c.Params.Acceptors)}
	for i := range n.acceptors {
		n.acceptors[i] = acceptor{none, none, none}
	}
	return n
}

// start are the parameters as they were when the node was born. What they say of guards holds for all of a run: an action
// that becomes enabled without a step would never be armed.
type start struct {
	canon.Const
	Params
}
