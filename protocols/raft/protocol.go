package raft

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/realkeys"
	"quorumlab/protocols/kit/lease"
)

// Protocol is etcd/raft.
var Protocol = engine.Protocol{
	Name:  "raft",
	Title: "Raft (etcd)",
	About: "The real etcd/raft consensus library, used by etcd and Kubernetes, running a replicated key-value store. " +
		"Servers elect a leader and apply the same log of commands in the same order, as long as a majority can communicate. " +
		"The store and its retrying clients are our own, built on go.etcd.io/etcd/raft/v3 (Ongaro and Ousterhout, 2014).",
	RealKeys: []engine.RealKeys{
		{System: "etcd", Names: "initial-cluster", Advice: "use nodes=N, or let `quorumlab run --config FILE` count the members"},
		realkeys.Etcd.Of("etcd"),
	},
	Roles: []engine.Role{
		{
			Name: "server", Letter: 'n', Min: 1, Default: 5, Max: 9,
			Help:     "replicates the log and applies it to a key-value store",
			Commands: []any{Propose{}, Campaign{}, Transfer{}, AddVoter{}, AddLearner{}, Promote{}, RemoveMember{}, Reconfigure{}, LeaveJoint{}},
			New:      engine.New(newServer),
			Disk:     Disk{}, Write: writeDisk,
		},
		{
			Name: "client", Letter: 'c', Min: 0, Default: 1, Max: 9,
			Help:       "sends one request at a time and retries until it gets a response",
			Commands:   []any{Put{}, Get{}, Delete{}, CompareAndSwap{}},
			New:        engine.New(func(c engine.Config[Params]) engine.Node { return &client{Config: c} }),
			Sequential: true, Outside: true,
		},
	},
	Params:   defaults(),
	Messages: append(messages(), ClientRequest{}, ClientReply{}, NotLeader{}),
	Timers:   slices.Concat(timers(), []any{retry{}}, leases()),
	Results:  []any{Done{}, Value{}, Swapped{}, Refused{}},
	Facts:    facts(),

	Invariants: invariants(),
	Monitors:   monitors(),
	Goals:      goals(),
	Model:      model(),
	Audit:      dataAudit(),
	Assumes:    engine.Assumptions{WholeBatches: true},
	Explore:    exploration(),

	Stage:    replicatedLog().Stage,
	Answer:   replicatedLog().Answer,
	Sandbox:  sandbox(),
	Layout:   engine.Ring,
	Epoch:    epoch,
	Statuses: statuses(),
	Kinds:    kinds(),
	Panels:   panels(),
	Spans:    spans(),
}

const epoch = "term"

func messages() []any { return []any{(*Message)(nil)} }
func timers() []any   { return []any{tick{}, electionTimeout{}, heartbeatTimeout{}, snapshotTimeout{}} }
func leases() []any   { return []any{lease.Mine{}, lease.Over{}} }
func facts() []any    { return []any{Applied{}, Elected{}} }

func kinds() []engine.Kind {
	return append(kindsOfServers(),
		engine.Kind{Name: "ClientRequest", Intent: engine.Ask, Means: "a client's read or write request"},
		engine.Kind{Name: "ClientReply", Intent: engine.Ack, Means: "the result of a completed request"},
		engine.Kind{Name: "NotLeader", Intent: engine.No, Means: "rejects a request and names the leader, if known"})
}

func kindsOfServers() []engine.Kind {
	return []engine.Kind{
		{Name: "MsgVote", Intent: engine.Ask, Means: "a candidate requests a vote"},
		{Name: "MsgVoteResp", Intent: engine.Yes, Means: "grants or rejects the vote"},
		{Name: "MsgPreVote", Intent: engine.Ask, Means: "requests a pre-vote, without increasing the term"},
		{Name: "MsgPreVoteResp", Intent: engine.Yes, Means: "grants or rejects the pre-vote"},
		{Name: "MsgApp", Intent: engine.Data, Means: "AppendEntries: log entries and the leader's commit index"},
		{Name: "MsgAppResp", Intent: engine.Ack, Means: "acknowledges entries up to an index, or rejects the append"},
		{Name: "MsgSnap", Intent: engine.Data, Means: "a snapshot for a follower that needs compacted entries"},
		{Name: "MsgHeartbeat", Intent: engine.Beat, Means: "the leader's periodic heartbeat"},
		{Name: "MsgHeartbeatResp", Intent: engine.Ack, Means: "acknowledges a heartbeat"},
		{Name: "MsgProp", Intent: engine.Data, Means: "a proposal that a follower forwards to the leader"},
		{Name: "MsgTransferLeader", Intent: engine.Order, Means: "a leadership transfer request, forwarded to the leader"},
		{Name: "MsgTimeoutNow", Intent: engine.Order, Means: "tells the transfer target to start an election immediately"},
		{Name: "MsgReadIndex", Intent: engine.Ask, Means: "asks the leader for a read index"},
		{Name: "MsgReadIndexResp", Intent: engine.Ack, Means: "the read index: a server must apply this entry before it serves the read"},
	}
}
