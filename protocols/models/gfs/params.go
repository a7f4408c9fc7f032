package gfs

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/kit/lease"
)

// Params are the settings of a cluster line.
type Params struct {
	Replicas int               `help:"replication factor: replicas per chunk" min:"1" max:"9" alias:"dfs.replication"`
	Lease    engine.Duration   `help:"how long a primary's lease lasts unless the master extends it" min:"1s" max:"1h" fixed:"the primary and the master must agree on when a lease expires"`
	Drift    engine.PerMillion `help:"maximum clock drift that leases allow for (our default)" max:"100%" fixed:"the primary and the master must agree on when a lease expires"`

	HeartBeat engine.Duration `help:"interval between a chunkserver's heartbeats to the master (our default)" min:"10ms" max:"1h" alias:"dfs.heartbeat.interval:s"`
	Silence   engine.Duration `help:"how long the master waits for a heartbeat before it marks a chunkserver as dead (our default)" min:"10ms" max:"24h"`
	Renew     bool            `help:"send heartbeats periodically; if false, send one only when the last is too old to start a lease from"`

	Cache    engine.Duration `help:"how long a client caches a chunk's locations (our default)" min:"10ms" max:"24h"`
	Timeout  engine.Duration `help:"timeout for requests between servers; clients wait twice as long (our default)" min:"1ms" max:"1m"`
	Attempts int             `help:"attempts per operation; a client refreshes the chunk's locations before the last one (our default)" min:"1" max:"100"`

	GrantsAnew bool `mistake:"the master reassigns an unresponsive primary's lease before it expires" alias:"reassigns-lease-early"`
	NoVersions bool `mistake:"the master doesn't increment chunk version numbers, so a stale replica passes as up to date"`
	NoPadding  bool `mistake:"a record that doesn't fit in the chunk is truncated instead of moving to the next chunk"`
}

func defaults() Params {
	return Params{Replicas: 3, Lease: engine.Minute, Drift: 10_000, HeartBeat: 5 * engine.Second, Silence: 15 * engine.Second, Renew: true,
		Cache: 5 * engine.Minute, Timeout: engine.Second, Attempts: 3}
}

func (p *Params) terms() lease.Terms { return lease.Terms{Lasts: p.Lease, Drift: p.Drift} }
