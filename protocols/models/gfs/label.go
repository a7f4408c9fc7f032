package gfs

import (
	"strconv"

	"quorumlab/protocols/engine"
)

func chunkName(k int) string { return "chunk " + strconv.Itoa(k) }

// Label names the chunk.
func (m Locate) Label() string { return chunkName(m.Chunk) }

// Label names the chunk.
func (m Locations) Label() string { return chunkName(m.Chunk) }

// Label names the chunk.
func (m Delete) Label() string { return chunkName(m.Chunk) }

// Label names the chunk.
func (m Grant) Label() string { return chunkName(m.Chunk) }

// Label names the chunk.
func (m Clone) Label() string { return chunkName(m.Chunk) }

// Label names the chunk.
func (m Granted) Label() string { return chunkName(m.Chunk) }

// Label returns the data.
func (m Push) Label() string { return textOf(m.Cells) }

// Label names the chunk.
func (m WriteRequest) Label() string { return chunkName(m.Chunk) }

// Label gives the chunk and the serial number.
func (m Mutate) Label() string { return chunkName(m.Chunk) + ", serial " + strconv.Itoa(m.Serial) }

// Label gives the chunk and the serial number.
func (m Mutated) Label() string { return chunkName(m.Chunk) + ", serial " + strconv.Itoa(m.Serial) }

// Label returns the outcome.
func (m Reply) Label() string { return m.Outcome.String() }

// Label names the chunk.
func (m ReadRequest) Label() string { return chunkName(m.Chunk) }

// Label names the chunk.
func (m Data) Label() string { return chunkName(m.Chunk) }

// Text gives the data and the rest of the chain.
func (m Push) Text() string {
	text := "Push " + textOf(m.Cells)
	if len(m.Chain) > 0 {
		text += ", then to " + string(engine.AppendIDs(nil, m.Chain, ' '))
	}
	return text
}

// Text describes the acknowledgment.
func (m Pushed) Text() string { return "Pushed to the end of the chain" }

// Text gives the target of the write.
func (m WriteRequest) Text() string {
	if m.Append {
		return "Append to " + chunkVersion(m.Chunk, m.Version)
	}
	return "Write at " + strconv.Itoa(m.At) + " in " + chunkVersion(m.Chunk, m.Version)
}

// Text gives the mutation's offset and serial number.
func (m Mutate) Text() string {
	if m.Pads {
		return "Mutate " + chunkVersion(m.Chunk, m.Version) + ": pad the chunk, serial number " + strconv.Itoa(m.Serial)
	}
	return "Mutate " + chunkVersion(m.Chunk, m.Version) + ": write at " + strconv.Itoa(m.At) + ", serial number " + strconv.Itoa(m.Serial)
}

// Text reports whether the mutation was applied.
func (m Mutated) Text() string {
	text := "Mutated " + chunkVersion(m.Chunk, m.Version) + ": mutation " + strconv.Itoa(m.Serial)
	if m.OK {
		return text + " applied"
	}
	return text + " rejected"
}

// Text gives the outcome. A Reply doesn't record whether the request was a read or a write, so a rejection lists both causes.
func (m Reply) Text() string {
	if m.Outcome == denied {
		return "Reply rejected: version mismatch, or no lease for a write"
	}
	return "Reply " + m.Outcome.String()
}

// Text gives the chunk and version.
func (m ReadRequest) Text() string { return "Read " + chunkVersion(m.Chunk, m.Version) }

// Text gives the chunk's contents.
func (m Data) Text() string {
	return "Data from " + chunkVersion(m.Chunk, m.Replica.Version) + ": " + textOf(m.Replica.Cells[:])
}

func chunkVersion(chunk, version int) string {
	return chunkName(chunk) + ", version " + strconv.Itoa(version)
}
