package raft

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/kit/lease"
)

// Params are the parameters of a cluster. Those of the library are read when a server starts.
type Params struct {
	Tick      engine.Duration `help:"duration of one tick, etcd/raft's unit of time" min:"1ms" max:"1s"`
	Election  int             `help:"election timeout in ticks; randomized between this value and twice this value minus 1" min:"2" max:"1000" alias:"ElectionTick"`
	Heartbeat int             `help:"heartbeat interval in ticks; must be less than election" min:"1" max:"500" alias:"HeartbeatTick"`
	Timers    string          `oneof:"ticks timeouts none" help:"how time advances; ticks: one event per tick, as in etcd/raft; timeouts: one event per timeout, for model checking; none: no heartbeats, and only the campaign command starts an election"`

	PreVote     bool `help:"run a pre-vote before each election, so a server that cannot win does not increase its term"`
	CheckQuorum bool `help:"a leader steps down after an election timeout without hearing from a quorum, and servers with an active leader ignore vote requests"`

	LeaseReads bool              `help:"the leader serves read-index reads under a lease, without a quorum check, which can return stale data; enables check-quorum" alias:"ReadOnlyOption:ReadOnlySafe=false,ReadOnlyLeaseBased=true"`
	Lease      string            `oneof:"library thesis" help:"when the lease ends; library: when CheckQuorum finds that no quorum responded for an election timeout; thesis: an election timeout, less the clock drift, after the leader's last successful quorum check began"`
	Drift      engine.PerMillion `help:"with lease=thesis, how much faster one server's clock may run than another's" max:"100%"`

	MessageBytes int `help:"maximum bytes of entries per MsgApp; 0 means one entry per message" min:"0" max:"1048576" alias:"MaxSizePerMsg"`
	Inflight     int `help:"maximum number of in-flight MsgApp messages per follower" min:"1" max:"4096" alias:"MaxInflightMsgs"`

	Compact int `help:"number of applied entries that triggers a snapshot and log compaction; 0 means never" min:"0" max:"100000" alias:"snapshot-count"`

	Retry engine.Duration `help:"how long a client waits for a response before it retries at the next server" min:"1ms" max:"1m"`

	ForgetSessions bool `mistake:"servers keep no client sessions, so a retried request is applied again"`

	ElectionTimeout   engine.Duration `help:"election timeout as a duration, as in etcd, rounded down to ticks; 0 means use election" min:"0ms" max:"1m" alias:"election-timeout:ms"`
	HeartbeatInterval engine.Duration `help:"heartbeat interval as a duration, as in etcd, rounded down to ticks; 0 means use heartbeat" min:"0ms" max:"1m" alias:"heartbeat-interval:ms"`
}

// timeouts returns the election timeout and the heartbeat interval in ticks. The library requires 0 < heartbeat < election.
func (p *Params) timeouts() (election, heartbeat int) {
	election, heartbeat = p.Election, p.Heartbeat
	if p.ElectionTimeout > 0 {
		election = max(2, int(p.ElectionTimeout/p.Tick))
	}
	if p.HeartbeatInterval > 0 {
		heartbeat = max(1, int(p.HeartbeatInterval/p.Tick))
	}
	return election, min(heartbeat, election-1)
}

// defaults let a run read well at the default latency of 8 to 16 ms: election timeouts of 150 to 290 ms, as in the
// paper's figures (§9.3), and three heartbeats in the shortest of them.
func defaults() Params {
	return Params{
		Tick: 10 * engine.Millisecond, Election: 15, Heartbeat: 5, Timers: timersTicks,
		MessageBytes: 1 << 20, Inflight: 256,
		Retry: 300 * engine.Millisecond, Lease: leaseLibrary, Drift: 10_000,
	}
}

// exploration is what a search tries: three servers, in which five timers fire, at any moment. A tick is one of them, and
// after two or three ticks without a leader a server campaigns.
func exploration() engine.Exploration {
	p := defaults()
	p.Election, p.Heartbeat = 2, 1
	return engine.Exploration{Counts: map[byte]int{'n': 3, 'c': 0}, Params: p, Faults: engine.Faults{Timeouts: 5}, Due: []any{lease.Mine{}, lease.Over{}}}
}
