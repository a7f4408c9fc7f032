package raftsmall

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
)

// timeout is the election timer's: no leader was heard, or no majority has voted.
func (s *server) timeout(out *engine.Out) {
	if !s.Params.Timers {
		return // it was armed before they were turned off
	}
	if out.Decides() && s.overrideTimeout(out) {
		return
	}
	if s.status == candidate {
		out.Note("%'s election timeout expires without a majority. It starts a new election in term %.", s.ID, s.Term+1)
	} else {
		out.Note("%'s election timeout expires. It becomes a candidate in term %.", s.ID, s.Term+1)
	}
	s.campaign(out)
}

// campaignNow is the command.
func (s *server) campaignNow(op engine.OpID, out *engine.Out) {
	switch {
	case s.status == leader:
		s.refuse(op, "it is already the leader", out)
	case s.outside():
		s.refuse(op, "it is not a cluster member", out)
	default:
		out.Note("% campaigns on command. It becomes a candidate in term %.", s.ID, s.Term+1)
		out.Return(op, Done{})
		s.campaign(out)
	}
}

// campaign begins an election: the next term, a vote for itself, and RequestVote to all others (§5.2).
func (s *server) campaign(out *engine.Out) {
	s.hard = hard{s.Term + 1, s.ID}
	out.Persist(diskHard, &s.hard)
	s.status, s.votes = candidate, set(0).with(s.ID)
	s.ask(RequestVote{Term: s.Term, LastLogIndex: s.last(), LastLogTerm: s.term(s.last())}, out)
	s.wait(out)
	s.win(out)
}

// ask asks all other members for their votes. A request promises nothing, so it may leave before the candidate's own vote is
// on its disk; but not before the log is that it tells of, or votes would be given for entries that a crash takes back.
func (s *server) ask(m RequestVote, out *engine.Out) {
	others := s.newest().all().without(s.ID).ids()
	if !s.Params.AskWhileWriting {
		out.Broadcast(others, m)
		return
	}
	for _, id := range others {
		out.SendWhileWriting(id, m)
	}
}

// voteFor answers a candidate: one vote a term, first come first served, and only for a log that is at least as up-to-date
// as its own (§5.2, §5.4.1).
func (s *server) voteFor(from engine.NodeID, m RequestVote, out *engine.Out) {
	had := s.hard
	if m.Term > had.Term {
		had = hard{Term: m.Term}
	}
	grants := m.Term == had.Term && (had.Vote == 0 || had.Vote == from) && s.upToDate(m.LastLogTerm, m.LastLogIndex)
	overridden := out.Decides() && m.Term == had.Term && had.Vote != from && s.decideVote(from, m, had.Vote, out) != grants
	if overridden {
		grants = !grants
	}
	h := had
	if grants {
		h.Vote = from
	}
	again := h == s.hard
	deposed := s.enter(h, from, out)
	out.Send(from, RequestVoteReply{Term: s.Term, VoteGranted: grants})
	if grants || deposed {
		s.wait(out)
	}
	switch {
	case overridden:
		s.sayVoteOverride(from, grants, had.Vote, out)
	case grants && again:
		out.Note("% repeats its term % vote for %.", s.ID, s.Term, from)
	case grants:
		out.Note("% gives % its term % vote: %'s log is up to date.", s.ID, from, s.Term, from)
	default:
		s.sayRefusal(from, m, had.Vote, out)
	}
}

// upToDate tells whether a log that ends with that entry is at least as up-to-date as the server's own (§5.4.1).
func (s *server) upToDate(lastTerm, lastIndex int) bool {
	own := s.term(s.last())
	return lastTerm > own || lastTerm == own && lastIndex >= s.last()
}

// sayRefusal says why a candidate does not get a vote. had is the vote given in the candidate's term.
func (s *server) sayRefusal(from engine.NodeID, m RequestVote, had engine.NodeID, out *engine.Out) {
	last := s.term(s.last())
	switch {
	case m.Term < s.Term:
		out.Note("% rejects %'s vote request: term % is stale, and the current term is %.", s.ID, from, m.Term, s.Term)
	case had == s.ID:
		out.Note("% rejects %'s vote request: it already voted for itself in term %.", s.ID, from, s.Term)
	case had != 0 && had != from:
		out.Note("% rejects %'s vote request: it already voted for % in term %.", s.ID, from, had, s.Term)
	case m.LastLogTerm < last:
		out.Note("% rejects %'s vote request: its own log is more up to date, with last term % against %.", s.ID, from, last, m.LastLogTerm)
	default:
		out.Note("% rejects %'s vote request: both logs end in term %, but its own is longer, with % against %.",
			s.ID, from, last, say.Count(s.last(), "entry", "entries"), m.LastLogIndex)
	}
}

// voted counts a vote.
func (s *server) voted(from engine.NodeID, m RequestVoteReply, out *engine.Out) {
	switch {
	case !s.current(m.Term, from, out) || s.status != candidate:
		out.Aside("% ignores a late response from %.", s.ID, from)
		return
	case !m.VoteGranted:
		if out.Explains() {
			out.Note("% is rejected by %. It has % votes.", s.ID, from, s.newest().count(s.votes))
		}
		return
	}
	s.votes = s.votes.with(from)
	if out.Explains() && !s.newest().agree(s.votes) {
		out.Note("% gets %'s vote and has % votes. It needs %.", s.ID, from, s.newest().count(s.votes), s.newest().need())
	}
	s.win(out)
}

// win makes a candidate the leader once it has the votes of a majority (§5.2).
func (s *server) win(out *engine.Out) {
	if s.status != candidate || !s.newest().agree(s.votes) {
		return
	}
	if out.Explains() {
		out.Note("% becomes leader of term % with % votes (%).", s.ID, s.Term, s.newest().count(s.votes), (s.votes & s.newest().all()).String())
		out.Chapter("% is elected", s.ID)
	}
	s.lead(out)
}

// lead makes the server the leader of its term. It announces that with a first round of AppendEntries, which carries the no-op if
// there is one (§8).
func (s *server) lead(out *engine.Out) {
	s.status, s.votes = leader, 0
	out.CancelTimer(election{})
	out.Observe(Elected{Term: s.Term, Log: slices.Clip(s.log)})
	s.meet(s.last() + 1)
	if s.Params.NoOp {
		s.begin(out)
	}
	s.proceed(out)
	s.send(out)
	s.advance(0, out)
}

// begin puts a no-op into a new leader's log: an entry of its own term, with which those of earlier ones can be committed.
func (s *server) begin(out *engine.Out) {
	if s.last() > s.commit {
		out.Note("% appends a no-op at index % so that it can commit entries from earlier terms.", s.ID, s.last()+1)
	} else {
		out.Note("% starts its term by appending a no-op at index %.", s.ID, s.last()+1)
	}
	s.append(out, Entry{Term: s.Term})
}
