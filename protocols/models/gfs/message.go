package gfs

import "quorumlab/protocols/engine"

// Messages between clients and the master.
type (
	// Locate requests a chunk's locations.
	Locate struct {
		Chunk  int
		Leads  bool // also return the primary, because the client will mutate the chunk
		Append bool // use the file's last chunk if that is later
		Not    int  // a version with which the client has already failed
	}
	// Locations is the response to Locate. Replicas is empty if no chunkserver has the chunk.
	Locations struct {
		Chunk, Version int
		Primary        engine.NodeID // 0 unless requested
		Replicas       []engine.NodeID
	}
)

// Messages between chunkservers and the master.
type (
	// HeartBeat reports that a chunkserver is alive and lists its chunks.
	HeartBeat struct {
		N       int       `id:"true"` // sequence number; a lease is timed from a specific heartbeat
		Has     []Version // its chunks
		Extends bool      // requests a lease extension, because it is a primary with recent mutations
	}
	// Version is a chunk's version number.
	Version struct{ Chunk, Version int }
	// Extend renews a chunkserver's leases from the given heartbeat.
	Extend struct {
		Beat int `id:"true"`
	}
	// Delete removes a stale replica.
	Delete struct{ Chunk, Version int }
	// Poll requests a heartbeat.
	Poll struct{}

	// Grant announces a chunk's new version and lease holder to its replicas.
	Grant struct {
		Chunk, Version int
		Primary        engine.NodeID
		Beat           int `id:"true"` // the primary's heartbeat from which the lease is timed
		Replicas       []engine.NodeID
	}
	// Clone tells a chunkserver to copy a chunk from another one.
	Clone struct {
		Chunk, Version int
		From           engine.NodeID
	}
	// Granted acknowledges that a replica has the version.
	Granted struct{ Chunk, Version int }
)

// A Try identifies one attempt at one part of an operation. Responses to earlier attempts are ignored.
type Try struct {
	Op      engine.OpID // 0 for a cloning chunkserver
	Part, N int
}

// Data path messages.
type (
	// Push carries data along the chain of replicas.
	Push struct {
		Try    Try
		Client engine.NodeID
		Cells  []Cell
		Chain  []engine.NodeID // the remaining replicas
	}
	// Pushed travels back along the chain once every later replica has the data.
	Pushed struct{ Try Try }
	// WriteRequest asks the primary to write the pushed data.
	WriteRequest struct {
		Try            Try
		Chunk, Version int
		At             int // offset in the chunk
		Append         bool
	}
	// Mutate forwards a mutation and its serial number to a secondary.
	Mutate struct {
		Try            Try
		Chunk, Version int
		Serial         int
		At             int
		Pads           bool // pad the chunk instead
	}
	// Mutated reports whether a secondary applied a mutation.
	Mutated struct {
		Chunk, Version int
		Serial         int
		OK             bool
	}
	// Reply is the primary's response, or any replica's rejection of a read.
	Reply struct {
		Try     Try
		At      int // offset in the chunk
		Outcome Outcome
	}
	// ReadRequest reads a chunk.
	ReadRequest struct {
		Try            Try
		Chunk, Version int
	}
	// Data returns a chunk's contents.
	Data struct {
		Try     Try
		Chunk   int
		Replica Replica
	}
)

// An Outcome is the result of a request to a chunkserver.
type Outcome int

// Outcomes.
const (
	done   Outcome = iota
	full           // the record doesn't fit; retry on the next chunk
	failed         // some replicas may lack the mutation
	denied         // not the primary, or the wrong version
)

func (o Outcome) String() string { return [...]string{"done", "next chunk", "error", "rejected"}[o] }

// Kind returns the command's name.
func (WriteRequest) Kind() string { return "Write" }

// Kind returns the command's name.
func (ReadRequest) Kind() string { return "Read" }

// Intent reflects whether the mutation was applied.
func (m Mutated) Intent() engine.Intent {
	if m.OK {
		return engine.Ack
	}
	return engine.No
}

// Intent reflects whether the request succeeded.
func (m Reply) Intent() engine.Intent {
	if m.Outcome == done {
		return engine.Yes
	}
	return engine.No
}

// Epoch returns the chunk version.
func (m Locations) Epoch() int64 { return int64(m.Version) }

// Epoch returns the chunk version.
func (m Grant) Epoch() int64 { return int64(m.Version) }

// Epoch returns the chunk version.
func (m WriteRequest) Epoch() int64 { return int64(m.Version) }

// Epoch returns the chunk version.
func (m Mutate) Epoch() int64 { return int64(m.Version) }
