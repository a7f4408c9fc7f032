package dynamo

import "quorumlab/protocols/engine"

// Values of Params.Coordinator (§6.4).
const (
	byServer = "server" // a node picked by a load balancer
	byClient = "client" // the client, which knows the ring
)

// Params are the settings of a cluster line.
type Params struct {
	N        int `help:"N: number of replicas of each key" min:"1" max:"9" alias:"n_val" fixed:"the model does not move keys when N changes"`
	R        int `help:"R: number of replicas that must respond to a get, capped at N" min:"1" max:"9" unmodeled:"quorum"`
	W        int `help:"W: number of replicas that must store a put before it is acknowledged, capped at N" min:"1" max:"9" unmodeled:"quorum"`
	ClockMax int `help:"maximum number of nodes in a vector clock; beyond that, the oldest entry is dropped" min:"1" max:"100"`

	Strategy   int             `help:"partitioning strategy: 1 is random tokens with ranges by token, 2 is random tokens with equal-sized partitions, 3 is equal-sized partitions shared evenly" min:"1" max:"3" fixed:"it determines the ring"`
	Tokens     int             `help:"tokens (virtual nodes) per node, for strategies 1 and 2 (our default)" min:"1" max:"256" fixed:"it determines the ring"`
	Partitions int             `help:"number of equal-sized partitions, for strategies 2 and 3 (our default)" min:"12" max:"1024" fixed:"it determines the ring"`
	Gossip     engine.Duration `help:"interval at which a node gossips membership with a random peer" min:"10ms" max:"1h"`

	Coordinator string          `help:"what coordinates a read: a node picked by a load balancer (server), or the client, which knows the ring and also sends writes directly to a replica" oneof:"server client"`
	Strict      bool            `help:"use a strict quorum instead of a sloppy one: only a key's top N nodes count, with no fallback nodes"`
	Slow        engine.Duration `help:"how long to wait for a response before marking a node unreachable (our default)" alias:"response-timeout" min:"1ms" max:"1m"`
	Handoff     engine.Duration `help:"interval at which a node probes unreachable nodes and retries hinted handoff (our default)" alias:"handoff-interval" min:"1ms" max:"1h"`
	Sync        engine.Duration `help:"interval between Merkle tree comparisons with a peer; 0ms disables anti-entropy (our default)" alias:"anti-entropy-interval" min:"0ms" max:"24h"`

	PlainClocks  bool `mistake:"a new version's vector clock covers all of the coordinator's earlier writes, even those that the client never saw"`
	ForgetsCount bool `mistake:"a node derives its vector clock counter from the versions that it stores, so it reuses a counter after a handoff" alias:"reuses-counter"`
	DropsHints   bool `mistake:"a node deletes a hinted replica as soon as it sends it, without waiting for an acknowledgment"`
}

func defaults() Params {
	const ms = engine.Millisecond
	return Params{N: 3, R: 2, W: 2, ClockMax: 10, Strategy: 1, Tokens: 4, Partitions: 60, Gossip: engine.Second,
		Coordinator: byServer, Slow: 50 * ms, Handoff: 200 * ms, Sync: 10 * engine.Second}
}
