package quorum

import "quorumlab/protocols/engine"

// Params are the settings of a cluster line.
type Params struct {
	N int `help:"replication factor: the first N nodes store the register" min:"1" max:"9" alias:"n_val"`
	R int `help:"read quorum: how many replicas must respond to a read" min:"1" max:"9" unmodeled:"quorum"`
	W int `help:"write quorum: how many replicas must acknowledge a write" min:"1" max:"9" unmodeled:"quorum"`

	Numbers  string          `help:"how a write gets its version: from a read quorum (asked), from c1’s counter with no other writers (one-writer), or from the client’s clock" oneof:"asked one-writer clock" fixed:"versions from different schemes can’t be compared" alias:"versions"`
	Repair   string          `help:"read repair: whether a read writes the newest value back to stale replicas, and whether it does so after or before returning" oneof:"none after before" alias:"read_repair:BLOCKING=before,NONE=none"`
	Asks     string          `help:"which replicas a client contacts: all N, using the first responses, or only a quorum picked at random (enough)" oneof:"all enough" alias:"contact"`
	Standins bool            `help:"sloppy quorum: when a replica times out, use a fallback node outside the N home replicas" alias:"sloppy"`
	Patience engine.Duration `help:"how long a client waits for a quorum; 0ms waits forever (our default)" min:"0ms" max:"1h" alias:"timeout"`

	CountsOldAnswers bool `mistake:"a client counts a late response to an earlier request toward its current quorum" alias:"counts-stale-responses"`
	Forgets          bool `mistake:"a replica acknowledges a write before it is on disk" alias:"acks-before-fsync"`
}

// Parameter values.
const (
	asked     = "asked"
	oneWriter = "one-writer"
	byClock   = "clock"

	none   = "none"
	after  = "after"
	before = "before"

	all    = "all"
	enough = "enough"
)

func defaults() Params {
	return Params{N: 3, R: 2, W: 2, Numbers: asked, Repair: none, Asks: all, Patience: 50 * engine.Millisecond}
}
