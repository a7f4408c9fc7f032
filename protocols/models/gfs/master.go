package gfs

import (
	"slices"
	"strconv"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/kit/lease"
)

// A master stores the file's chunk metadata. It learns replica locations from heartbeats.
type master struct {
	engine.Config[Params]
	chunks     []chunk
	alive      []engine.NodeID       // chunkservers with a recent heartbeat
	beats      map[engine.NodeID]int // each chunkserver's last heartbeat
	leases     lease.Grantor         // one per chunkserver, covering all chunks for which it is the primary
	unreported []engine.NodeID       // at startup, chunkservers that have not reported yet
	queued     []queuedLocate        // requests queued until they have
	op         engine.OpID           // the pending ReReplicate; copies counts the replicas that it has created
	copies     int
}

type queuedLocate struct {
	From   engine.NodeID
	Locate Locate
}

// A chunk is the master's metadata for one chunk.
type chunk struct {
	Entry
	has          []engine.NodeID // up-to-date replicas
	granting     []engine.NodeID // replicas that should get version Tried
	missing      []engine.NodeID // those that have not acknowledged it
	targets      []engine.NodeID // chunkservers that get a new replica once the others have acknowledged
	cloning      bool            // the targets are copying
	holders      []engine.NodeID // possible lease holders; more than one only with an injected bug
	unresponsive engine.NodeID   // the last intended primary, if it did not acknowledge the grant
	blocked      bool            // waiting for the previous lease to expire
	waiting      []engine.NodeID // clients waiting for a primary
}

// An Entry is the persistent part of a chunk's metadata.
type Entry struct {
	Version int           // the version given to clients, which every replica has acknowledged
	Tried   int           // the highest version sent to any chunkserver
	Primary engine.NodeID // the possible lease holder
}

// Master timers.
type (
	polled  struct{}                       // ends the startup wait for chunk reports
	silent  struct{ Server engine.NodeID } // a chunkserver's heartbeat timeout
	noGrant struct{ Chunk int }            // some replicas have not acknowledged a version
)

func (m *master) Step(in engine.Input, out *engine.Out) {
	switch e := in.Event.(type) {
	case engine.Start:
		m.start(e, out)
	case polled:
		m.open(out)
	case HeartBeat:
		m.handleHeartbeat(in.From, e, out)
	case silent:
		m.markDead(e.Server, out)
	case Locate:
		m.locate(in.From, e, out)
	case Granted:
		m.granted(in.From, e, out)
	case noGrant:
		m.retry(e.Chunk, out)
	case lease.Over:
		m.leaseExpired(e, out)
	case ReReplicate:
		m.rereplicate(in.Op, out)
	}
}

const chunksKey = "chunks"

// start loads the metadata and polls the chunkservers for their chunks (§2.6.2). Every possible lease holder is assumed to have a full lease.
func (m *master) start(e engine.Start, out *engine.Out) {
	count := 0
	e.Disk.Get(chunksKey, &count)
	m.chunks, m.beats = make([]chunk, count), map[engine.NodeID]int{}
	for k := range m.chunks {
		c := &m.chunks[k]
		if e.Disk.Get(strconv.Itoa(k), &c.Entry); c.Primary != 0 {
			m.leases.Grant(c.Primary, m.Params.terms(), out)
			c.holders = with(nil, c.Primary)
		}
	}
	if e.Restart {
		out.Broadcast(m.Of('s'), Poll{})
	}
	m.unreported = m.Of('s')
	out.SetTimer(polled{}, m.Params.Timeout)
}

func (m *master) write(k int, out *engine.Out) { out.Persist(strconv.Itoa(k), m.chunks[k].Entry) }

// open starts serving requests, beginning with those queued during startup.
func (m *master) open(out *engine.Out) {
	m.unreported = nil
	asked := m.queued
	m.queued = nil
	for _, a := range asked {
		m.locate(a.From, a.Locate, out)
	}
}

// handleHeartbeat marks a chunkserver as alive and processes its chunk report.
func (m *master) handleHeartbeat(from engine.NodeID, e HeartBeat, out *engine.Out) {
	known := slices.Contains(m.alive, from)
	m.alive, m.beats[from] = with(m.alive, from), e.N
	out.SetTimer(silent{from}, m.Params.Silence)
	if e.Extends && m.leases.MayHold(from) {
		m.leases.Grant(from, m.Params.terms(), out)
		out.Send(from, Extend{e.N})
	}
	if changed := m.compare(from, e.Has, out); !changed && known && len(m.unreported) == 0 {
		out.Stays()
		return
	}
	if len(m.unreported) > 0 {
		if m.unreported = without(m.unreported, from); len(m.unreported) == 0 {
			out.CancelTimer(polled{})
			m.open(out)
		}
	}
	for k := range m.chunks {
		if c := &m.chunks[k]; len(c.waiting) > 0 && len(c.missing) == 0 {
			m.grant(k, out)
		}
	}
}

// compare reconciles a chunk report with the metadata and deletes stale replicas (§4.5). It reports whether any locations changed.
func (m *master) compare(from engine.NodeID, has []Version, out *engine.Out) (changed bool) {
	for _, v := range has {
		if v.Chunk >= len(m.chunks) || v.Version < m.chunks[v.Chunk].Version {
			out.Note("% reports a stale replica of chunk % (version %), so % tells it to delete the replica.", from, v.Chunk, v.Version, m.ID)
			out.Send(from, Delete(v))
		}
	}
	for k := range m.chunks {
		for len(has) > 0 && has[0].Chunk < k {
			has = has[1:]
		}
		c := &m.chunks[k]
		is := len(has) > 0 && has[0].Chunk == k && has[0].Version >= c.Version
		if len(c.missing) > 0 || is == slices.Contains(c.has, from) {
			continue
		}
		changed = true
		if is {
			c.has = with(c.has, from)
		} else {
			c.has = without(c.has, from)
		}
	}
	return changed
}

// markDead removes a chunkserver and its replicas from the metadata.
func (m *master) markDead(id engine.NodeID, out *engine.Out) {
	out.Note("% marks % as dead: no heartbeat for %.", m.ID, id, m.Params.Silence)
	out.Chapter("% declares % dead", m.ID, id)
	if m.count(func(c *chunk) bool { return slices.Contains(c.has, id) }) > 0 {
		out.Remember(memoDropped, id.String(), 0)
	}
	m.alive = without(m.alive, id)
	for k := range m.chunks {
		m.chunks[k].has = without(m.chunks[k].has, id)
	}
}

// locate responds with a chunk's locations. A writer waits until the chunk has a primary and all replicas have its version.
func (m *master) locate(from engine.NodeID, e Locate, out *engine.Out) {
	if len(m.unreported) > 0 {
		m.queued = append(m.queued, queuedLocate{from, e})
		return
	}
	k := e.Chunk
	if e.Append {
		k = max(k, len(m.chunks)-1)
	}
	if !e.Leads {
		l := Locations{Chunk: k}
		if k < len(m.chunks) {
			l.Version, l.Replicas = m.chunks[k].Version, m.chunks[k].has
		}
		out.Send(from, l)
		return
	}
	if k >= len(m.chunks) {
		m.chunks = append(m.chunks, make([]chunk, k+1-len(m.chunks))...)
		out.Persist(chunksKey, len(m.chunks))
	}
	c := &m.chunks[k]
	if !slices.Contains(c.waiting, from) {
		c.waiting = append(c.waiting, from)
	}
	switch {
	case len(c.missing) > 0:
	case c.Version > e.Not && c.Version == c.Tried && slices.Equal(c.has, c.granting) && m.leases.MayHold(c.Primary):
		m.notifyClients(k, out)
	default:
		m.grant(k, out)
	}
}

// notifyClients responds to the clients that are waiting for a chunk.
func (m *master) notifyClients(k int, out *engine.Out) {
	c := &m.chunks[k]
	out.Broadcast(c.waiting, Locations{k, c.Version, c.Primary, c.has})
	c.waiting = nil
}

func with(ids []engine.NodeID, id engine.NodeID) []engine.NodeID {
	at, is := slices.BinarySearch(ids, id)
	if is {
		return ids
	}
	return slices.Insert(slices.Clone(ids), at, id)
}

func without(ids []engine.NodeID, id engine.NodeID) []engine.NodeID {
	return slices.DeleteFunc(slices.Clone(ids), func(i engine.NodeID) bool { return i == id })
}
