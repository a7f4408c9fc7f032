package raftsmall

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/replog"
)

// take is what a server does with AppendEntries: the five rules of Figure 2.
func (s *server) take(from engine.NodeID, m AppendEntries, out *engine.Out) {
	if out.Decides() && s.overrideAppend(from, m, out) {
		return
	}
	if m.Term < s.Term {
		out.Send(from, AppendEntriesReply{Term: s.Term})
		out.Note("% rejects %'s message: term % is stale, and the current term is %.", s.ID, from, m.Term, s.Term)
		return
	}
	s.follow(from, m.Term, out)
	if !s.matches(m) {
		s.deny(from, m, out)
		s.wait(out)
		return
	}
	used := s.newest()
	s.store(from, m, out)
	if now := s.newest(); now != used && out.Explains() {
		out.Note("% adopts the latest configuration in its log: a quorum is now %.", s.ID, now.String())
	}
	s.acknowledge(from, m, out)
}

// matches reports whether the log has the entry that precedes a message's entries.
func (s *server) matches(m AppendEntries) bool {
	return m.PrevLogIndex <= s.last() && s.term(m.PrevLogIndex) == m.PrevLogTerm
}

// acknowledge tells a leader that its entries are stored, and applies those that it has committed.
func (s *server) acknowledge(from engine.NodeID, m AppendEntries, out *engine.Out) {
	matched := m.PrevLogIndex + len(m.Entries)
	reply := AppendEntriesReply{Term: m.Term, Success: true, MatchIndex: matched}
	if s.Params.AcksBeforeFsync {
		out.SendUnsynced(from, reply)
	} else {
		out.Send(from, reply)
	}
	if to := min(m.LeaderCommit, matched, s.last()); to > s.commit {
		s.sayLearned(to, out)
		s.apply(to, out)
	}
	s.wait(out)
}

// follow makes the sender of AppendEntries the leader to whom the server listens (§5.2).
func (s *server) follow(from engine.NodeID, term int, out *engine.Out) {
	switch {
	case term > s.Term:
		s.enter(hard{Term: term}, from, out)
		out.Note("% follows %, the leader of term %.", s.ID, from, s.Term)
	case s.status != follower:
		s.stepDown(out)
		out.Note("% abandons its election and follows %, the leader of term %.", s.ID, from, s.Term)
	}
}

// deny tells a leader that the log does not match where it was thought to, and for probe=terms which entries to skip.
func (s *server) deny(from engine.NodeID, m AppendEntries, out *engine.Out) {
	r := AppendEntriesReply{Term: s.Term, PrevLogIndex: m.PrevLogIndex}
	missing := m.PrevLogIndex > s.last()
	if s.Params.Probe == probeTerms {
		r.ConflictIndex = min(m.PrevLogIndex, s.last()+1)
		if !missing {
			r.ConflictTerm = s.term(m.PrevLogIndex)
			for r.ConflictIndex > 1 && s.term(r.ConflictIndex-1) == r.ConflictTerm {
				r.ConflictIndex--
			}
		}
	}
	out.Send(from, r)
	switch {
	case missing:
		out.Note("% rejects %'s append: it is missing entry %, because its log ends at index %.", s.ID, from, m.PrevLogIndex, s.last())
	case r.ConflictTerm != 0:
		out.Note("% rejects %'s append: its entry % has term %, not term %. Its term % entries start at index %.",
			s.ID, from, m.PrevLogIndex, r.ConflictTerm, m.PrevLogTerm, r.ConflictTerm, r.ConflictIndex)
	default:
		out.Note("% rejects %'s append: its entry % has term %, not term %.", s.ID, from, m.PrevLogIndex, s.term(m.PrevLogIndex), m.PrevLogTerm)
	}
}

// store makes the log agree with the leader's: an entry that conflicts with one of the leader's goes, with all that
// follow it, and what is missing is appended (§5.3). Entries that are there already stay: the message may be an old one.
func (s *server) store(from engine.NodeID, m AppendEntries, out *engine.Out) {
	next, rest := s.news(m)
	switch {
	case len(rest) > 0 && next <= s.last():
		out.Note("% truncates its log from index %, where it conflicts with %'s, and appends %.", s.ID, next, from, labels(rest))
		replog.Discarded(out, s.ID, next, s.last(), s.describeEntry)
		s.truncate(next, out)
	case len(rest) > 0 && next == 1:
		out.Note("% appends % from % to its empty log.", s.ID, labels(rest), from)
	case len(rest) > 0:
		out.Note("%'s log matches %'s up to index %, so it appends %.", s.ID, from, next-1, labels(rest))
	case len(m.Entries) > 0:
		out.Aside("% already has these entries and acknowledges them again.", s.ID)
	default:
		out.Aside("% receives a heartbeat from %, the leader of term %, and resets its election timer.", s.ID, from, s.Term)
	}
	s.append(out, rest...)
	if len(rest) > 0 && s.Params.AcksBeforeFsync {
		out.Note("% acknowledges the append without waiting for fsync.", s.ID)
	}
}

// news returns the entries of a message that the log lacks, and the index at which they go.
func (s *server) news(m AppendEntries) (next int, rest []Entry) {
	next, rest = min(m.PrevLogIndex, s.last())+1, m.Entries
	for len(rest) > 0 && next <= s.last() && s.term(next) == rest[0].Term {
		next, rest = next+1, rest[1:]
	}
	return next, rest
}
