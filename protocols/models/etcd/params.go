package etcd

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/raft"
)

// Params are settings of etcd, etcdctl and clientv3's sessions, with their names and defaults.
type Params struct {
	HeartbeatInterval engine.Duration `help:"how often the leader sends heartbeats" min:"10ms" max:"1s" alias:"heartbeat-interval:ms"`
	ElectionTimeout   engine.Duration `help:"how long a follower waits for a heartbeat before it starts an election, randomized up to twice this value; etcd requires at least 5 heartbeat intervals, which is not enforced here" min:"50ms" max:"50s" alias:"election-timeout:ms"`
	TTL               engine.Duration `help:"the TTL of an instance's or a session's lease, which is renewed every third of the TTL; servers grant at least 1.5 election timeouts" min:"2s" max:"1h" alias:"ttl:s"`
	Consistency       string          `oneof:"linearizable serializable" help:"the consistency of lookups: linearizable confirms the commit index with a quorum; serializable reads the server's local state" values:"l=linearizable s=serializable"`

	DialTimeout      engine.Duration `help:"how long a client waits to establish a connection" min:"10ms" max:"1m"`
	CommandTimeout   engine.Duration `help:"how long a client waits for a response" min:"10ms" max:"1m"`
	KeepaliveTime    engine.Duration `help:"how often a client pings its server; gRPC raises it to at least 10 s; 0ms disables pings" min:"0ms" max:"1h"`
	KeepaliveTimeout engine.Duration `help:"how long a client waits for a ping response before it switches servers" min:"10ms" max:"1h"`

	Timers string `oneof:"ticks timeouts" help:"how servers measure time: in ticks, as etcd does, or with one event per timeout, for model checking (not an etcd setting)"`

	RevokesAlone    bool `mistake:"the leader deletes an expired lease's keys locally, without going through the Raft log" alias:"revokes-locally"`
	ForgetsRevision bool `mistake:"a watch starts at the server's current revision instead of the last one that the caller saw"`

	PreVote bool `help:"run a pre-vote before each election, so a server that cannot win does not increase its term; read when a server starts"`
}

const serializable = "serializable"

func defaults() Params {
	return Params{
		HeartbeatInterval: 100 * engine.Millisecond, ElectionTimeout: engine.Second, TTL: engine.Minute, Consistency: "linearizable",
		DialTimeout: 2 * engine.Second, CommandTimeout: 5 * engine.Second, KeepaliveTime: 2 * engine.Second, KeepaliveTimeout: 6 * engine.Second,
		Timers: "ticks", PreVote: true,
	}
}

// raft returns the configuration that etcd passes to the Raft library.
func (p *Params) raft() raft.Params {
	r := raft.Defaults()
	r.Tick, r.Heartbeat, r.Timers = p.HeartbeatInterval, 1, p.Timers
	r.Election = max(2, int(p.ElectionTimeout/p.HeartbeatInterval))
	r.PreVote, r.CheckQuorum, r.Inflight = p.PreVote, true, 512
	return r
}

// minLeaseTTL is the shortest lease that a server grants: 1.5 election timeouts, rounded up to whole seconds.
func (p *Params) minLeaseTTL() engine.Duration {
	ttl := 3 * (p.ElectionTimeout / p.HeartbeatInterval) / 2 * p.HeartbeatInterval
	return (ttl + engine.Second - 1) / engine.Second * engine.Second
}

// keepaliveMin is grpc-go's KeepaliveMinPingTime.
const keepaliveMin = 10 * engine.Second

// pingInterval is the keepalive time that gRPC uses.
func (p *Params) pingInterval() engine.Duration { return max(p.KeepaliveTime, keepaliveMin) }

// requestTimeout is how long a server keeps trying to serve a request.
func (p *Params) requestTimeout() engine.Duration { return 5*engine.Second + 2*p.ElectionTimeout }
