package stack

import (
	"slices"

	"quorumlab/protocols/engine"
)

// A candidate needs the votes of all stores but one, counting its own, so some voter has each order that was on two stores. Two concurrent
// leaders cannot both get an order replicated. With copies=sync, no confirmed order is therefore lost; with async, one can be.

// resetFailoverTimer restarts the wait for the leader's heartbeat. Each replica waits 1 s longer than the previous one.
func (s *store) resetFailoverTimer(out *engine.Out) {
	out.SetTimer(silence{}, s.Params.Takeover+engine.Duration(s.ID.Index())*engine.Second)
}

// enterEpoch moves to a later epoch, stepping down if the store was the leader.
func (s *store) enterEpoch(epoch int, out *engine.Out) {
	if s.leading() {
		out.Note("% learns of a newer epoch and steps down as leader.", s.ID)
		out.Chapter("% steps down", s.ID)
	}
	s.Epoch, s.waiting, s.votes, s.copied = epoch, nil, nil, 0
	out.Persist(onDisk, &s.kept)
	s.resetFailoverTimer(out)
}

// follow replaces the store's orders with the leader's.
func (s *store) follow(leader engine.NodeID, e Copy, out *engine.Out) {
	if e.Epoch < s.Epoch {
		out.Send(leader, Copied{Epoch: s.Epoch})
		return
	}
	if e.Epoch > s.Epoch {
		s.enterEpoch(e.Epoch, out)
	}
	if e.Epoch > s.Since || e.Has.count() > s.Books.count() {
		if lost := e.Has.countMissing(s.Books); lost > 0 {
			out.Note("% becomes a replica of % and discards % that the new leader does not have.", s.ID, leader, orderCount(lost))
		}
		s.Since, s.Books = e.Epoch, e.Has
		out.Persist(onDisk, &s.kept)
	}
	s.resetFailoverTimer(out)
	out.Send(leader, Copied{s.Epoch, s.Books.count()})
}

// campaign starts the next epoch that belongs to this store, if automatic failover is enabled.
func (s *store) campaign(out *engine.Out) {
	s.resetFailoverTimer(out)
	if s.leading() || s.Params.Failover != byItself {
		return
	}
	epoch := s.Epoch + 1
	for (epoch-1)%storesMax != s.ID.Index()-1 {
		epoch++
	}
	s.enterEpoch(epoch, out)
	out.Broadcast(s.Peers(), Stand{epoch})
	s.maybeTakeOver(out)
}

func (s *store) vote(with engine.NodeID, e Stand, out *engine.Out) {
	if e.Epoch <= s.Epoch {
		out.Send(with, Copied{Epoch: s.Epoch})
		return
	}
	s.enterEpoch(e.Epoch, out)
	out.Send(with, Follow{e.Epoch, s.Books})
}

func (s *store) countVote(from engine.NodeID, e Follow, out *engine.Out) {
	if e.Epoch == s.Epoch && !s.leading() && !slices.Contains(s.votes, from) {
		s.votes = append(s.votes, from)
		s.Books = s.Books.union(e.Has)
		s.maybeTakeOver(out)
	}
}

// maybeTakeOver makes the store the leader once it has enough votes.
func (s *store) maybeTakeOver(out *engine.Out) {
	if len(s.votes)+1 < len(s.Peers()) {
		return
	}
	out.Note("% takes over as leader after % without a heartbeat.", s.ID, s.Params.Takeover)
	out.Chapter("% takes over", s.ID)
	out.Remember(tookOver, "", 0)
	s.Since = s.Epoch
	out.Persist(onDisk, &s.kept)
	out.Observe(Leads{s.Epoch, s.Books})
	s.replicate(out)
	out.CancelTimer(silence{})
}
