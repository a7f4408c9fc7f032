package raft

import (
	"slices"

	lib "go.etcd.io/etcd/raft/v3"

	"quorumlab/protocols/engine"
)

// request takes a client's request: it may be carried out already, or under way, or for another server.
func (s *server) request(client engine.NodeID, r ClientRequest, out *engine.Out) (asked bool) {
	if !s.Params.ForgetSessions {
		switch st, had := s.store.stands(client, r.Session, r.Seq); st {
		case last:
			out.Note("% already applied request % from %, so it returns the cached response.", s.ID, r.Seq, client)
			out.Send(client, ClientReply{r.Session, r.Seq, had})
			return true
		case stale:
			out.Note("% drops an outdated request from %, which has since sent a newer one.", s.ID, client)
			return true
		}
	}
	switch {
	case r.How == howLocal:
		s.readLocal(client, r, out)
		return true
	case r.How == howReadIndex:
		return s.readIndex(client, r, out)
	case !s.leads():
		s.redirect(client, r, out)
		return true
	}
	if !s.Params.ForgetSessions && slices.ContainsFunc(s.pending, func(p pending) bool {
		return p.Client == client && p.Session == r.Session && p.Seq == r.Seq
	}) {
		out.Note("% already has request % from % in its log. % must wait for it to commit.", s.ID, r.Seq, client, client)
		return true
	}
	q := request{client, r.Session, r.Seq, r.Op}
	if err := s.rn.Propose(appendRequest(nil, &q)); err != nil {
		if to := s.raft.transferee(); to != lib.None {
			out.Note("% rejects %'s request: it is transferring leadership to %.", s.ID, client, serverID(to))
		} else {
			out.Note("% rejects %'s request: it is no longer a member.", s.ID, client)
		}
		out.Send(client, NotLeader{Session: r.Session, Seq: r.Seq})
		return true
	}
	s.pending = append(s.pending, pending{Client: client, Session: r.Session, Seq: r.Seq})
	return true
}

// propose puts a value into the log without a client.
func (s *server) propose(id engine.OpID, p Propose, out *engine.Out) (asked bool) {
	o, _ := opOf(p)
	q := s.own(o, out)
	if err := s.rn.Propose(appendRequest(nil, &q)); err != nil {
		why := "no leader is known"
		if s.raft.transferee() != lib.None {
			why = "a leadership transfer is in progress"
		}
		out.Note("% cannot propose %: %.", s.ID, o.label(), why)
		out.Return(id, Refused{why})
		return false
	}
	s.pending = append(s.pending, pending{q.Client, q.Session, q.Seq, id})
	q.remember(id, out)
	return true
}

// own is a request of the server itself. A life in which it makes none leaves no trace.
func (s *server) own(o op, out *engine.Out) request {
	if s.seq == 0 {
		if i, ok := s.store.session(s.ID); ok { // after a lost disk, the replicated store knows of earlier incarnations
			s.life = max(s.life, s.store.sessions[i].Session)
		}
		s.life++
		out.Persist(diskLife, &s.life)
	}
	s.seq++
	return request{s.ID, s.life, s.seq, o}
}

func (s *server) campaign(id engine.OpID, out *engine.Out) (asked bool) {
	switch {
	case s.leads():
		return s.decline(id, "it is already the leader", out)
	case !s.promotable() && s.status() == statusOutsider:
		return s.decline(id, "it is not a cluster member", out)
	case !s.promotable():
		return s.decline(id, "it is not a voter", out)
	case s.lease.others.Other(s.ID) != 0:
		return s.decline(id, "it granted "+s.lease.others.Other(s.ID).String()+" a lease that has not expired", out)
	}
	if err := s.rn.Campaign(); err != nil {
		panic(err) // the library has no reason to refuse
	}
	if s.Params.Timers != timersTimeouts {
		s.campaigns++
	}
	out.Return(id, Done{})
	return true
}

func (s *server) transfer(id engine.OpID, to engine.NodeID, out *engine.Out) (asked bool) {
	lead := s.raft.lead()
	switch {
	case to.Letter() != 'n' || s.raft.tracker().Progress[raftID(to)] == nil:
		return s.decline(id, to.String()+" is not a cluster member", out)
	case s.raft.tracker().Progress[raftID(to)].IsLearner:
		return s.decline(id, to.String()+" is not a voter", out)
	case lead == lib.None:
		return s.decline(id, "no leader is known", out)
	case lead == raftID(to):
		return s.decline(id, to.String()+" is already the leader", out)
	}
	s.rn.TransferLeader(raftID(to))
	out.Return(id, Done{})
	return true
}

// decline answers a command that makes no sense now, and what the library would only ignore.
func (s *server) decline(id engine.OpID, why string, out *engine.Out) (asked bool) {
	out.Note("% rejects the command: %.", s.ID, why)
	out.Return(id, Refused{why})
	return false
}

// disown tells clients whose requests wait here that this server leads no longer. They may still take effect; asking the
// next leader with the same number is safe.
func (s *server) disown(out *engine.Out) {
	lead := serverID(s.raft.lead())
	s.pending = slices.DeleteFunc(s.pending, func(p pending) bool {
		if p.Op != 0 {
			return false
		}
		out.Note("% tells % that it is no longer the leader. The pending request may or may not commit.", s.ID, p.Client)
		out.Send(p.Client, NotLeader{p.Session, p.Seq, lead})
		return true
	})
}

// findPending is the place of a request that waits here, or −1.
func (s *server) findPending(q *request) int {
	return slices.IndexFunc(s.pending, func(p pending) bool {
		return p.Client == q.Client && p.Session == q.Session && p.Seq == q.Seq
	})
}
