package consul

import "quorumlab/protocols/engine"

// Params are the settings of a cluster line. Those from Consul's configuration and API keep their names and defaults.
type Params struct {
	Check    string          `help:"the type of health check: with http, the agent polls /health; with ttl, the instance must report in before the TTL expires" oneof:"http ttl"`
	Interval engine.Duration `help:"time between HTTP checks (Consul has no default; this is the documentation's example)" min:"1s" max:"1h"`
	Timeout  engine.Duration `help:"how long an HTTP check waits for a response" min:"1ms" max:"1h"`
	TTL      engine.Duration `help:"how long a TTL check stays valid; the instance renews it at half the TTL (our choice, not a Consul setting)" min:"1ms" max:"1h"`
	Status   string          `help:"the initial status of a check, before it first runs" oneof:"passing warning critical"`

	DeregisterCriticalServiceAfter engine.Duration `help:"deregister an instance that has been critical for this long; checked every 30 s; 0ms disables it" min:"0ms" max:"1000h"`

	AntiEntropy engine.Duration `help:"the minimum time between an agent's full syncs with the catalog; jitter adds up to the same again" min:"1s" max:"1h"`

	Consistency string          `help:"the consistency mode of lookups: stale (any server), default (the leader) or consistent (the leader, after verifying its leadership)" oneof:"stale default consistent"`
	Wait        engine.Duration `help:"the maximum time that a blocking query waits for a change" min:"1s" max:"10m"`

	LockDelay engine.Duration `help:"how long a lock cannot be acquired after its holder's session is invalidated" min:"0ms" max:"1m"`

	RaftMultiplier int  `help:"scales Raft's timeouts; higher values detect a failed leader more slowly" min:"1" max:"10" alias:"performance.raft_multiplier"`
	Serf           bool `help:"agents run Serf gossip; if false, node failures go undetected" fixed:"agents join the gossip pool when they start, and all must take part"`

	CatalogWins        bool `mistake:"when an agent and the catalog disagree, the agent adopts the catalog's status"`
	StaleBeforeContact bool `mistake:"a restarted server serves stale reads from its empty catalog before it has heard from a leader, as Consul did until 2018"`
}

// Values of Check and Consistency.
const (
	byHTTP = "http"
	byTTL  = "ttl"

	stale       = "stale"
	defaultMode = "default"
	consistent  = "consistent"
)

func defaults() Params {
	const s, m = engine.Second, engine.Minute
	return Params{Check: byHTTP, Interval: 10 * s, Timeout: 10 * s, TTL: 30 * s, Status: critical, AntiEntropy: m,
		Consistency: defaultMode, Wait: 5 * m, LockDelay: 15 * s, RaftMultiplier: 5, Serf: true}
}

// Timings that Consul hard-codes or that are rarely changed.
const (
	rpcHoldTimeout    = 7 * engine.Second  // how long a server holds a request while there is no leader
	rpcTimeout        = 60 * engine.Second // when a request times out
	keepAliveInterval = 30 * engine.Second // between keepalives on a connection
	connectionTimeout = 10 * engine.Second // how long a keepalive may go unacknowledged
	reconnectInterval = 30 * engine.Second // between Serf's reconnection attempts
	reconcileInterval = 60 * engine.Second // between the leader's reconciliations of the catalog with gossip
	heartbeatTimeout  = engine.Second      // Raft's, with raft-multiplier=1

	retryFailInterval = 15 * engine.Second // before a failed full sync is retried; jitter adds up to the same again
	checkReapInterval = 30 * engine.Second // between scans for instances that have been critical for too long
	deregisterMin     = engine.Minute      // the minimum DeregisterCriticalServiceAfter
	lockRetryTime     = 5 * engine.Second  // before a lock acquisition is retried
	watchRetry        = 5 * engine.Second  // backoff of a failed blocking query, multiplied by the square of the failure count
	watchRetryMax     = 3 * engine.Minute  // the cap on that backoff
	jitterFraction    = 16                 // a blocking query waits up to Wait/jitterFraction longer than Wait
)
