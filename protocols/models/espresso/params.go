package espresso

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/kit/hashring"
	"quorumlab/protocols/kit/lease"
)

// Values of Params.Commit.
const (
	atRelay = "relay" // acknowledge once the relay has the change
	atLocal = "local" // acknowledge once the master has logged it
)

// Values of Params.Slaves.
const (
	inTurn = "in-turn"
	same   = "same"
)

// partitionsMax is the limit of Params.Partitions.
const partitionsMax = 12

// Params are the settings of a cluster line.
type Params struct {
	Partitions int             `help:"number of partitions (our default)" min:"1" max:"12" fixed:"documents are not moved between partitions"`
	Replicas   int             `help:"replicas per partition, including the master (our default)" min:"1" max:"7" fixed:"replicas are placed when the cluster is deployed"`
	Commit     string          `help:"when a write is acknowledged: once the relay has it (semi-synchronous), or once the master has logged it (asynchronous)" oneof:"relay local"`
	Pull       engine.Duration `help:"how often a slave polls the relay for changes (our default)" min:"1ms" max:"1h"`
	Session    engine.Duration `help:"session timeout: how long Helix waits for a storage node's heartbeat (our default)" min:"100ms" max:"1h"`
	Slaves     string          `help:"how a client's reads are routed among slaves: round robin, or always to the same slave (our default)" oneof:"in-turn same"`

	PromotesUndrained bool `mistake:"a slave becomes the master without first draining the relay"`
	TwoMasters        bool `mistake:"Helix promotes a slave before the old master has stepped down"`
}

func defaults() Params {
	return Params{Partitions: 3, Replicas: 2, Commit: atRelay, Pull: 50 * engine.Millisecond, Session: 2 * engine.Second, Slaves: inTurn}
}

// partition returns a key's partition, numbered from 1.
func (p *Params) partition(key string) int {
	return 1 + int(hashring.FNV1a(key)%uint64(p.Partitions))
}

// nodesOf returns the nodes that host a partition, with its initial master first.
func (p *Params) nodesOf(partition int, all []engine.NodeID) []engine.NodeID {
	nodes := make([]engine.NodeID, 0, p.Replicas)
	for i := 0; i < p.Replicas && i < len(all); i++ {
		nodes = append(nodes, all[(partition-1+i)%len(all)])
	}
	return nodes
}

// terms returns the lease terms of a session, which allow for 1% clock drift.
func (p *Params) terms() lease.Terms { return lease.Terms{Lasts: p.Session, Drift: 10_000} }
