package replication

import "quorumlab/protocols/engine"

// Replication modes, which decide when the leader acknowledges a write.
const (
	async    = "async"     // after logging it
	semiSync = "semi-sync" // after some followers receive it
	fullSync = "sync"      // after all followers receive it
)

// Values of Params.Reads.
const (
	atLeader = "leader"
	atAny    = "any"
	atNear   = "near"
)

// Session guarantees.
const (
	noSession      = "none"
	ownWrites      = "own"       // read-your-writes
	monotonic      = "monotonic" // monotonic reads
	bothGuarantees = "both"
)

// Params are the settings of a cluster line.
type Params struct {
	Mode     string          `help:"when the leader acknowledges a write: after logging it (async), after some followers receive it (semi-sync), or after all do (sync)" oneof:"async semi-sync sync" alias:"rpl_semi_sync_source_enabled:ON=semi-sync,1=semi-sync,OFF=async,0=async"`
	Acks     int             `help:"how many followers must acknowledge a write; default: one with mode=semi-sync, all with mode=sync (rpl_semi_sync_source_wait_for_replica_count)" optional:"true" min:"1" max:"6" alias:"rpl_semi_sync_source_wait_for_replica_count rpl_semi_sync_master_wait_for_slave_count"`
	Fallback engine.Duration `help:"how long a semi-sync leader waits for followers before it falls back to async; 0ms waits forever (in MySQL, rpl_semi_sync_source_timeout=0 does not wait at all)" min:"0ms" max:"24h" alias:"rpl_semi_sync_source_timeout:ms rpl_semi_sync_master_timeout:ms"`
	Apply    engine.Dist     `help:"how long a follower takes to apply a record and make it visible to reads" max:"1h"`

	Reads   string          `help:"where clients send reads: to the leader, to a random server (any), or to a fixed server per client (near) (not a database setting)" oneof:"leader any near"`
	Session string          `help:"session guarantees, on any server: read-your-writes (own), monotonic reads, or both" oneof:"none own monotonic both"`
	Timeout engine.Duration `help:"how long a client retries an operation before it times out; 0ms retries forever (our default)" min:"0ms" max:"24h"`

	Lease  engine.Duration `help:"leader lease duration: the leader accepts writes only if a majority renewed its lease within this time; 0ms disables leases (not a database setting)" min:"0ms" max:"1h"`
	Check  engine.Duration `help:"interval between the monitor’s health checks (our default)" min:"1ms" max:"1h"`
	Misses int             `help:"consecutive failed health checks that trigger a failover (our default)" min:"1" max:"100"`

	AsksNobody     bool `mistake:"a promoted server uses its own log without checking for a more recent one" alias:"skips-log-check"`
	BreaksPromise  bool `mistake:"a server keeps serving the old epoch after reporting its log position to a candidate"`
	ForgetsPromise bool `mistake:"a restarted server forgets that it promised to reject older epochs"`
	SharesEpochs   bool `mistake:"two servers that are promoted concurrently start the same epoch"`
	KeepsTail      bool `mistake:"a follower does not truncate records that its new leader doesn't have" alias:"no-truncation"`
	EpochFirst     bool `mistake:"a follower persists the new epoch before it truncates its log"`
	IgnoresToken   bool `mistake:"a follower serves a read before it has caught up with the session token"`
}

func defaults() Params {
	const s = engine.Second
	return Params{Mode: async, Fallback: 10 * s, Reads: atLeader, Session: noSession, Timeout: 30 * s, Check: s, Misses: 3}
}

// requiredAcks returns how many followers must receive a record before it is acknowledged.
func (p *Params) requiredAcks(followers int) int {
	switch {
	case p.Mode == async:
		return 0
	case p.Mode == fullSync && p.Acks == 0:
		return followers
	}
	return min(max(p.Acks, 1), followers)
}
