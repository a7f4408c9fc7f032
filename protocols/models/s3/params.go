package s3

import "quorumlab/protocols/engine"

// Values of Params.Consistency.
const (
	strong   = "strong"   // read-after-write, as in S3 since December 2020
	eventual = "eventual" // a front end serves cached metadata until its TTL expires
)

// Values of Params.Spread.
const (
	overZones = "zones" // rotate across zones
	anywhere  = "any"   // consecutive disks
)

// Params are the settings of a cluster line.
type Params struct {
	Data    int    `help:"number of data shards, which is how many it takes to reconstruct an object; 1 means full replication" min:"1" max:"16"`
	Parity  int    `help:"number of parity shards, which is how many shards an object can lose" min:"0" max:"16"`
	Missing int    `help:"number of shards that may still be unwritten when a PUT is acknowledged, capped at parity (our default)" min:"0" max:"16"`
	Spread  string `help:"shard placement: rotate across availability zones (the run's regions), or use consecutive disks" oneof:"zones any"`

	Consistency string          `help:"read consistency: strong read-after-write, or eventual, as in S3 before December 2020" oneof:"strong eventual"`
	Cache       engine.Duration `help:"TTL of a front end's metadata cache with consistency=eventual (our default)" min:"1ms" max:"1h"`

	Repair engine.Duration `help:"interval between the index's scrubs for missing shards (our default)" min:"10ms" max:"24h"`
	Slow   engine.Duration `help:"timeout for internal requests, after which a node retries or tries another disk (our default)" min:"1ms" max:"1m"`

	TellsLate   bool `mistake:"the witness is notified of a write only after it commits" alias:"notifies-late"`
	TellsEarly  bool `mistake:"the witness is notified when a write starts, but not when it commits" alias:"notifies-early"`
	IndexFirst  bool `mistake:"an object is committed to the index before its shards are stored"`
	NoChecksums bool `mistake:"disks don't verify checksums"`
}

func defaults() Params {
	const ms = engine.Millisecond
	return Params{Data: 6, Parity: 3, Missing: 1, Spread: overZones, Consistency: strong, Cache: engine.Second, Repair: 10 * engine.Second, Slow: 100 * ms}
}
