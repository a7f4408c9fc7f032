package raft

import (
	lib "go.etcd.io/etcd/raft/v3"
	pb "go.etcd.io/etcd/raft/v3/raftpb"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/kit/lease"
)

// Values of the lease parameter.
const (
	leaseLibrary = "library"
	leaseThesis  = "thesis"
)

// leasing is a server's state for the leader lease of the thesis (§6.4.1). The lease starts when the leader begins a ReadIndex quorum
// check and becomes valid once a quorum responds. Each responder withholds its vote until the lease expires. The library alone does
// not ensure that: a server votes immediately after a restart or after seeing a higher term.
type leasing struct {
	timed  bool // lease=thesis is enabled; read at startup, like the library's options
	mine   lease.Holder
	others lease.Grantor
	asked  int    // number of lease requests, which is also the latest request's ID
	handed uint64 // the last term in which it started a leadership transfer
}

// terms returns the lease duration and drift. The lease is one tick shorter than the election timeout, because a follower's first tick
// can come immediately after it hears from the leader.
func (s *server) terms() lease.Terms {
	return lease.Terms{Lasts: s.ticks(s.raft.electionTimeout() - 1), Drift: s.Params.Drift}
}

// askForLease starts a lease request alongside a read and returns its ID, or 0 if no lease is requested.
func (s *server) askForLease(out *engine.Out) int {
	if !s.lease.timed || !s.leads() || s.lease.handed == s.raft.term() {
		return 0
	}
	s.lease.asked++
	s.lease.mine.Ask(s.lease.asked, s.terms(), out)
	return s.lease.asked
}

// takeLease records that a quorum confirmed a lease request.
func (s *server) takeLease(asked int, out *engine.Out) {
	if asked > 0 && s.lease.mine.Granted(asked, out) {
		out.Note("% acquires a lease. It can serve reads locally for % from its request, by its own clock.", s.ID, s.terms().Held())
	}
}

// readByLease serves a read locally. While the lease is valid, no other leader can have committed an entry.
func (s *server) readByLease(client engine.NodeID, r ClientRequest, out *engine.Out) {
	outcome := s.store.do(&r.Op)
	out.Note("% serves %'s read under its lease, without a quorum check: %.", s.ID, client, r.Op.says(outcome))
	out.Send(client, ClientReply{r.Session, r.Seq, outcome})
}

// indexByLease answers a follower's ReadIndex request without a quorum check.
func (s *server) indexByLease(m *Message, out *engine.Out) {
	out.Note("% relies on its lease and skips the quorum check. It gives % read index %.", s.ID, serverID(m.From), s.raft.committed())
	out.Send(serverID(m.From), (*Message)(&pb.Message{Type: pb.MsgReadIndexResp, From: raftID(s.ID), To: m.From, Term: s.raft.term(),
		Index: s.raft.committed(), Entries: m.Entries}))
}

// keepLease gives up the lease when the leader steps down or starts a leadership transfer, whose target campaigns without waiting.
// MsgTimeoutNow may be delayed, so the leader takes no further lease in that term.
func (s *server) keepLease(out *engine.Out) {
	if s.leads() && s.raft.transferee() != lib.None {
		s.lease.handed = s.raft.term()
	}
	if !s.leads() || s.lease.handed == s.raft.term() {
		s.lease.mine.GiveUp(out)
	}
}

func (s *server) endLease(e lease.Mine, out *engine.Out) {
	if s.lease.mine.RunOut(e) {
		out.Note("%'s lease expires. The next read needs a quorum check.", s.ID)
	}
}

// grantLease grants the leader a lease when this server acknowledges a ReadIndex heartbeat.
func (s *server) grantLease(m *Message, out *engine.Out) {
	if s.lease.timed && m.Type == pb.MsgHeartbeat && len(m.Context) > 0 && s.raft.lead() == m.From {
		s.lease.others.Grant(serverID(m.From), s.terms(), out)
	}
}

// assumeLeasesGranted treats every other server as a lease holder after a restart, because grants are not persisted.
func (s *server) assumeLeasesGranted(out *engine.Out) {
	if !s.lease.timed {
		return
	}
	for _, id := range s.Of('n') {
		if id != s.ID {
			s.lease.others.Grant(id, s.terms(), out)
		}
	}
}

// withholdsVote reports whether to ignore a vote request because another server may hold a lease. A leadership transfer is exempt.
func (s *server) withholdsVote(m *Message, out *engine.Out) bool {
	other := s.lease.others.Other(serverID(m.From))
	if other == 0 || m.Type != pb.MsgVote && m.Type != pb.MsgPreVote || m.Term < s.raft.term() || string(m.Context) == transferred {
		return false
	}
	out.Note("% ignores %'s vote request: %'s lease may still be valid.", s.ID, serverID(m.From), other)
	return true
}

// transferred is the context that the library puts in the vote requests of a leadership transfer's target.
const transferred = "CampaignTransfer"
