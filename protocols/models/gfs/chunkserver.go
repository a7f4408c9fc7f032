package gfs

import (
	"strconv"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/kit/lease"
	"quorumlab/protocols/kit/lives"
)

// A chunkserver stores chunk replicas. As a chunk's primary, it orders that chunk's mutations.
type chunkserver struct {
	engine.Config[Params]
	beat    int // number of its last heartbeat; persisted, so that a lease is never timed from an earlier incarnation's
	lease   lease.Holder
	chunks  []localChunk
	buffer  []pushedData // pushed data that awaits a write request
	pending []mutation
	changed bool // it has applied a mutation as primary since its last heartbeat
}

// A localChunk is a chunkserver's state for one chunk. Only the Replica is persisted.
type localChunk struct {
	Replica
	leads       bool // it is the primary while its lease lasts
	secondaries []engine.NodeID
	serial      int // of the last mutation
}

// heartbeat is the timer for the next heartbeat.
type heartbeat struct{}

const beatKey = "beat"

func (s *chunkserver) Step(in engine.Input, out *engine.Out) {
	switch e := in.Event.(type) {
	case engine.Start:
		s.start(e, out)
	case heartbeat, Poll:
		s.report(out)
		out.Stays()
	case lease.Mine:
		s.leaseExpired(e, out)
	case Extend:
		s.lease.Granted(e.Beat, out)
	case Grant:
		s.acceptGrant(in.From, e, out)
	case Delete:
		if c := s.chunk(e.Chunk); c.Version <= e.Version {
			*c = localChunk{}
			s.write(e.Chunk, out)
		}
	case Clone:
		out.Send(e.From, ReadRequest{Chunk: e.Chunk, Version: e.Version})
	case Data:
		s.cloned(e, out)
	case Push:
		s.push(in.From, e, out)
	case Pushed:
		if at := s.pushed(e.Try); at >= 0 {
			out.Send(s.buffer[at].from, e)
		}
	case WriteRequest:
		s.mutate(in.From, e, out)
	case Mutate:
		s.follow(in.From, e, out)
	case Mutated:
		s.handleAck(in.From, e, out)
	case late:
		s.handleAck(0, Mutated(e), out)
	case ReadRequest:
		s.read(in.From, e, out)
	}
}

func (s *chunkserver) start(e engine.Start, out *engine.Out) {
	count := 0
	e.Disk.Get(chunksKey, &count)
	s.beat = lives.Resume(e, beatKey, out)
	s.chunks = make([]localChunk, count)
	for k := range s.chunks {
		e.Disk.Get(strconv.Itoa(k), &s.chunks[k].Replica)
	}
	s.report(out)
}

// chunk returns the state of chunk k, which has version 0 if there is no replica here.
func (s *chunkserver) chunk(k int) *localChunk {
	if k >= len(s.chunks) {
		s.chunks = append(s.chunks, make([]localChunk, k+1-len(s.chunks))...)
	}
	return &s.chunks[k]
}

func (s *chunkserver) write(k int, out *engine.Out) {
	out.Persist(chunksKey, len(s.chunks))
	out.Persist(strconv.Itoa(k), s.chunks[k].Replica)
}

// report sends a heartbeat. A lease granted in response is timed from this moment.
func (s *chunkserver) report(out *engine.Out) {
	s.beat++
	out.Persist(beatKey, s.beat)
	s.lease.Ask(s.beat, s.Params.terms(), out)
	s.lease.Drop(s.beat-1-int(s.Params.Timeout/s.Params.HeartBeat), out) // the master has timed out any grants based on them
	b := HeartBeat{N: s.beat, Extends: s.changed || len(s.pending) > 0}
	for k := range s.chunks {
		if v := s.chunks[k].Version; v > 0 {
			b.Has = append(b.Has, Version{k, v})
		}
	}
	s.changed = false
	out.Send(s.Of('m')[0], b)
	if s.Params.Renew {
		out.SetTimer(heartbeat{}, s.Params.HeartBeat)
	}
}

// leaseExpired ends the lease, unless a later heartbeat has extended it.
func (s *chunkserver) leaseExpired(e lease.Mine, out *engine.Out) {
	if s.lease.RunOut(e) {
		for k := range s.chunks {
			if s.chunks[k].leads {
				out.Note("%'s lease expires, so it stops acting as the primary for chunk %.", s.ID, k)
				s.chunks[k].leads = false
			}
		}
	} else {
		out.Stays()
	}
	if !s.Params.Renew {
		s.report(out)
	}
}

// acceptGrant records a chunk's new version and its primary.
func (s *chunkserver) acceptGrant(from engine.NodeID, e Grant, out *engine.Out) {
	c := s.chunk(e.Chunk)
	if e.Version < c.Version {
		return
	}
	c.Version, c.leads, c.serial = e.Version, false, 0
	s.write(e.Chunk, out)
	if e.Primary == s.ID {
		if !s.lease.Granted(e.Beat, out) {
			out.Note("% ignores a lease grant that arrived too late.", s.ID)
			return
		}
		c.leads, c.secondaries = true, without(e.Replicas, s.ID)
	}
	out.Send(from, Granted{e.Chunk, e.Version})
}

// leads reports whether the chunkserver is chunk k's primary and holds a valid lease.
func (s *chunkserver) leads(k int) bool { return s.chunk(k).leads && s.lease.Holds() }

// read serves a client or a cloning chunkserver. A clone requires the exact version, because that version is never mutated.
func (s *chunkserver) read(from engine.NodeID, e ReadRequest, out *engine.Out) {
	c := s.chunk(e.Chunk)
	if clones := e.Try.Op == 0; c.Version < e.Version || clones && c.Version > e.Version {
		out.Send(from, Reply{Try: e.Try, Outcome: denied})
		return
	}
	out.Send(from, Data{e.Try, e.Chunk, c.Replica})
}

// cloned stores a replica copied from another chunkserver.
func (s *chunkserver) cloned(e Data, out *engine.Out) {
	if c := s.chunk(e.Chunk); c.Version < e.Replica.Version {
		*c = localChunk{Replica: e.Replica}
		s.write(e.Chunk, out)
		out.Send(s.Of('m')[0], Granted{e.Chunk, c.Version})
	}
}
