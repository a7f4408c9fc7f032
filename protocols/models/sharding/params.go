package sharding

import "quorumlab/protocols/engine"

// Values of Params.By: the partitioning schemes.
const (
	byRange = "range" // key ranges
	byMod   = "mod"   // hash modulo the number of shards
	bySlots = "slots" // hash slots
	byRing  = "ring"  // consistent hashing
	byJump  = "jump"  // jump consistent hash
)

// Values of Params.Via.
const (
	viaRouter = "router"
	viaClient = "client"
)

// Values of Params.Transfers and Params.Sums.
const (
	plain    = "plain"
	atomic   = "atomic"
	each     = "each"
	atMoment = "moment"
)

// Params are the settings of a cluster line.
type Params struct {
	By      string   `help:"partitioning scheme: key ranges, hash modulo the shard count, hash slots, a consistent hash ring, or jump hash" oneof:"range mod slots ring jump" fixed:"it defines the initial shard map; use move, split or rebalance to change the map" alias:"partitioning"`
	Borders []string `help:"with by=range, the split points: the first key of each range after the first; the last range is unbounded" min:"0" max:"50" fixed:"it defines the initial shard map; use move, split or rebalance to change the map" alias:"split-points"`
	Slots   int      `help:"with by=slots, the number of hash slots" min:"1" max:"16384" fixed:"it defines the initial shard map; use move, split or rebalance to change the map"`
	Points  int      `help:"with by=ring, the number of virtual nodes per shard" min:"1" max:"1000" fixed:"it defines the initial shard map; use move, split or rebalance to change the map" alias:"vnodes num_tokens"`

	Bound engine.PerMillion `help:"with by=ring, how far a shard's key count may exceed the average before new keys overflow to the next shard; 0% means no bound. Bounded keys never migrate" max:"1000%" fixed:"it defines the initial shard map; use move, split or rebalance to change the map"`

	Via string `help:"which node routes a request to its shard: the router, or the client itself, as in Redis Cluster" oneof:"router client" alias:"routing"`

	Transfers string `help:"how a transfer runs: as two independent writes (plain), or with two-phase commit (atomic)" oneof:"plain atomic"`
	Sums      string `help:"what a sum reads: each shard's latest values (each), or a snapshot of all shards at one timestamp (moment, or snapshot)" oneof:"each moment" values:"snapshot=moment"`

	Work  engine.Duration `help:"time a shard needs to process one request (our default)" min:"0ms" max:"1h"`
	Retry engine.Duration `help:"how long a node waits for a response before it retries (our default)" min:"1ms" max:"1h"`

	MigratingFirst bool `mistake:"the source shard is set to migrating before the destination is set to importing"`
	SourceFirst    bool `mistake:"the source shard learns of the new owner before the destination does"`
	KeepsWriting   bool `mistake:"the source shard accepts writes to a key while that key is in flight to the destination"`
	Replaces       bool `mistake:"a key that is migrated twice overwrites newer writes at the destination" alias:"overwrites-on-migrate"`
}

func defaults() Params {
	return Params{By: byRange, Borders: []string{"G", "N"}, Slots: 16384, Points: 100, Via: viaRouter, Transfers: plain, Sums: each, Work: 2 * engine.Millisecond, Retry: engine.Second}
}
