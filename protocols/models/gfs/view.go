package gfs

import (
	"slices"

	"quorumlab/protocols/engine"
)

const panelChunks = "chunks"

func statuses() []engine.Status {
	return []engine.Status{
		{Name: "master", Shape: engine.Hexagon, Means: "stores chunk metadata and grants leases", AtOnce: true},
		{Name: "primary", Shape: engine.Double, Means: "holds a chunk's lease and orders its mutations", AtOnce: true},
		{Name: "chunkserver", Shape: engine.Circle, Means: "stores chunk replicas"},
		{Name: "empty", Shape: engine.Dashed, Means: "a chunkserver with no replicas"},
		{Name: "client", Shape: engine.Pill, Means: "reads, writes and appends to the file", AtOnce: true},
	}
}

func kinds() []engine.Kind {
	return []engine.Kind{
		{Name: "Locate", Intent: engine.Ask, Means: "asks the master for a chunk's locations"},
		{Name: "Locations", Intent: engine.Yes, Means: "returns a chunk's replicas and primary"},
		{Name: "Push", Intent: engine.Data, Means: "pushes data along the chain of replicas", Bulk: true},
		{Name: "Pushed", Intent: engine.Ack, Means: "acknowledges that the rest of the chain has the data", Bulk: true},
		{Name: "Write", Intent: engine.Ask, Means: "asks the primary to write or append the pushed data", Bulk: true},
		{Name: "Mutate", Intent: engine.Order, Means: "forwards a mutation and its serial number to a secondary", Bulk: true},
		{Name: "Mutated", Intent: engine.Ack, Means: "reports whether a secondary applied a mutation", Bulk: true},
		{Name: "Reply", Intent: engine.Yes, Means: "returns the outcome of a request", Bulk: true},
		{Name: "Read", Intent: engine.Ask, Means: "reads a chunk from a replica", Bulk: true},
		{Name: "Data", Intent: engine.Yes, Means: "returns a chunk's contents", Bulk: true},
		{Name: "HeartBeat", Intent: engine.Beat, Means: "reports that a chunkserver is alive and lists its chunks"},
		{Name: "Extend", Intent: engine.Yes, Means: "extends a chunkserver's leases"},
		{Name: "Poll", Intent: engine.Ask, Means: "asks a chunkserver to report its chunks"},
		{Name: "Grant", Intent: engine.Order, Means: "announces a chunk's new version number and lease holder"},
		{Name: "Granted", Intent: engine.Ack, Means: "acknowledges a new chunk version"},
		{Name: "Clone", Intent: engine.Order, Means: "tells a chunkserver to copy a chunk from another one"},
		{Name: "Delete", Intent: engine.Tell, Means: "tells a chunkserver to delete a stale replica"},
	}
}

// View draws the master with each chunk's version and locations.
func (m *master) View(v *engine.View) {
	v.Status("master")
	v.Tier(1)
	if v.Brief() {
		return
	}
	for k := range m.chunks {
		if c := &m.chunks[k]; c.Tried > 0 {
			v.Fieldf(chunkName(k), "version %, on %", c.Version, string(engine.AppendIDs(nil, c.has, ' ')))
		}
	}
}

// chunksShown is the number of a chunkserver's last chunks that get a row.
const chunksShown = 3

// View draws a chunkserver with the contents of its chunks.
func (s *chunkserver) View(v *engine.View) {
	v.Tier(2)
	v.Status("empty")
	latest := 0
	for k := range s.chunks {
		latest = max(latest, s.chunks[k].Version)
	}
	if latest > 0 {
		v.Status("chunkserver")
		v.Epoch(int64(latest))
	}
	if slices.ContainsFunc(s.chunks, func(c localChunk) bool { return c.leads && s.lease.Holds() }) {
		v.Status("primary")
	}
	if v.Brief() {
		return
	}
	for k := max(0, len(s.chunks)-chunksShown); k < len(s.chunks); k++ {
		c := &s.chunks[k]
		if c.Version == 0 {
			continue
		}
		row := v.Row(panelChunks)
		row.Name = s.ID.String() + ", " + chunkName(k)
		for _, cell := range c.Cells {
			row.Cell(cell.String(), 0, engine.Unmarked)
		}
	}
}

// View draws a client with its location cache.
func (c *client) View(v *engine.View) {
	v.Status("client")
	if v.Brief() {
		return
	}
	for _, l := range c.known {
		v.Fieldf(chunkName(l.Chunk), "version %, on %", l.Version, string(engine.AppendIDs(nil, l.Replicas, ' ')))
	}
}
