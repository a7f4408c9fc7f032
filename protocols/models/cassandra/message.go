package cassandra

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/kit/hashring"
	"quorumlab/protocols/kit/merkle"
	"quorumlab/protocols/kit/sstable"
)

// Messages between clients and coordinators, named after the opcodes of the native protocol.
type (
	// Query carries a statement. A retry has the same No and a higher Try.
	Query struct {
		No        int `id:"true"`
		Try       int
		Statement any
	}
	// Answer carries a statement's result or error.
	Answer struct {
		No     int `id:"true"`
		Result any
		Stamp  int64 // timestamp of a write
	}
)

// A Request is a coordinator's request ID. It is unique across restarts.
type Request struct{ Life, N int }

// Messages between coordinators and replicas, named after the verbs in net/Verb.java.
type (
	// Mutation is a write to a replica.
	Mutation struct {
		Req   Request
		Cells []sstable.Cell // all in one row
	}
	// Mutated acknowledges a Mutation.
	Mutated struct{ Req Request }
	// Read requests a row or its digest.
	Read struct {
		Req    Request
		Key    string
		Digest bool
	}
	// Found is the response to a Read: the row, including tombstones, or its digest.
	Found struct {
		Req    Request
		Whole  bool
		Digest uint64
		Cells  []sstable.Cell
	}
	// ReadRepair carries the cells that a read found missing on a replica.
	ReadRepair struct {
		Req   Request
		Cells []sstable.Cell
	}
	// ReadRepaired acknowledges a ReadRepair.
	ReadRepaired struct{ Req Request }
	// Hints replays missed writes, oldest first.
	Hints struct{ Hints []Hint }
	// HintsTaken acknowledges all hints up to and including Last.
	HintsTaken struct{ Last Request }
	// Validate requests Merkle trees for some token ranges.
	Validate struct {
		Req    Request
		Ranges []hashring.Range
	}
	// Validated returns the trees, in the order of the requested ranges.
	Validated struct {
		Req   Request
		Trees []merkle.Tree
	}
	// Sync asks a replica to stream some token ranges to another.
	Sync struct {
		Req    Request
		To     engine.NodeID
		Ranges []hashring.Range
	}
	// Stream carries streamed rows.
	Stream struct {
		Req   Request
		By    engine.NodeID // the node that initiated the stream
		Cells []sstable.Cell
	}
	// Received acknowledges a Stream to its initiator.
	Received struct {
		Req      Request
		From, To engine.NodeID
	}
)

// Gossip messages.
type (
	// Syn starts an exchange with the sender's digest of every endpoint.
	Syn struct{ Digests []Digest }
	// Ack requests the states that its sender lacks, and carries those that the receiver lacks.
	Ack struct {
		Digests []Digest
		States  []State
	}
	// Ack2 carries the states requested in an Ack.
	Ack2 struct{ States []State }
	// Echo checks that a node is reachable.
	Echo struct{}
	// Echoed is the response to an Echo.
	Echoed struct{}
)

// Digest identifies a version of an endpoint's state.
type Digest struct {
	Node                engine.NodeID
	Generation, Version int
}

// State is the gossiped state of an endpoint.
type State struct {
	Digest
	Place
	Leaving bool // it is being decommissioned
}

func messages() []any {
	return []any{Query{}, Answer{}, Mutation{}, Mutated{}, Read{}, Found{}, ReadRepair{}, ReadRepaired{}, Hints{}, HintsTaken{}, Validate{}, Validated{}, Sync{}, Stream{}, Received{},
		Syn{}, Ack{}, Ack2{}, Echo{}, Echoed{}}
}

// Kind returns the name that the message has in Cassandra.
func (Query) Kind() string        { return "QUERY" }
func (Mutation) Kind() string     { return "MUTATION_REQ" }
func (Mutated) Kind() string      { return "MUTATION_RSP" }
func (Read) Kind() string         { return "READ_REQ" }
func (Found) Kind() string        { return "READ_RSP" }
func (ReadRepair) Kind() string   { return "READ_REPAIR_REQ" }
func (ReadRepaired) Kind() string { return "READ_REPAIR_RSP" }
func (Hints) Kind() string        { return "HINT_REQ" }
func (HintsTaken) Kind() string   { return "HINT_RSP" }
func (Validate) Kind() string     { return "VALIDATION_REQ" }
func (Validated) Kind() string    { return "VALIDATION_RSP" }
func (Sync) Kind() string         { return "SYNC_REQ" }
func (Stream) Kind() string       { return "STREAM" }
func (Received) Kind() string     { return "RECEIVED" }
func (Syn) Kind() string          { return "GOSSIP_DIGEST_SYN" }
func (Ack) Kind() string          { return "GOSSIP_DIGEST_ACK" }
func (Ack2) Kind() string         { return "GOSSIP_DIGEST_ACK2" }
func (Echo) Kind() string         { return "ECHO_REQ" }
func (Echoed) Kind() string       { return "ECHO_RSP" }
func (a Answer) Kind() string {
	if a.failed() {
		return "ERROR"
	}
	return "RESULT"
}

func (a *Answer) failed() bool {
	switch a.Result.(type) {
	case nil, Applied, Rows:
		return false
	}
	return true
}

// Label returns the text shown next to the message's kind.
func (q Query) Label() string      { return engine.Plain(keyOf(q.Statement)) }
func (a Answer) Label() string     { return engine.TextOf(a.Result) }
func (m Mutation) Label() string   { return rowText(m.Cells) }
func (m Read) Label() string       { return engine.Plain(m.Key) }
func (m ReadRepair) Label() string { return rowText(m.Cells) }
func (m Found) Label() string {
	if !m.Whole {
		return "digest"
	}
	return rowText(m.Cells)
}
