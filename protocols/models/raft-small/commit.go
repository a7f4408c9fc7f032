package raftsmall

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/replog"
)

// advance commits what can be committed now, and lets a change of membership go on when its configuration is. If nothing can be,
// a person may still commit the entry at index early; 0 offers none.
func (s *server) advance(early int, out *engine.Out) {
	s.deferred = false
	for s.status == leader {
		to := s.decided()
		if out.Decides() {
			to, early = s.decideCommit(to, early, out), 0
		}
		if to == s.commit {
			return
		}
		s.sayCommit(to, out)
		s.apply(to, out)
		had := s.last()
		if s.proceed(out); s.last() > had {
			s.send(out)
		}
	}
}

// decided is the highest index that may be committed: it is on the logs of a majority, and of the leader's own term, since
// an entry of an earlier term can be on a majority and still be lost (§5.4.2). What is before it is committed with it.
func (s *server) decided() int {
	for i := s.last(); i > s.commit; i-- {
		if s.term(i) != s.Term && !s.Params.CountOldTerms {
			break
		}
		if s.newest().agree(s.holders(i)) {
			return i
		}
	}
	return s.commit
}

// holders are the servers on whose logs a leader knows an entry to be.
func (s *server) holders(index int) set {
	some := set(0).with(s.ID)
	for i := range s.others {
		if s.others[i].match >= index {
			some = some.with(s.others[i].id)
		}
	}
	return some
}

// apply carries out what is committed up to an index. A value changes nothing here: it is only told, and its operation
// answered.
func (s *server) apply(to int, out *engine.Out) {
	for s.commit < to {
		s.commit++
		e := s.log[s.commit-1]
		out.Observe(Applied{Index: s.commit, Entry: e, Term: s.Term})
		s.pending = slices.DeleteFunc(s.pending, func(p pending) bool { return s.answer(p, e, out) })
	}
}

// answer answers an operation when the entry that was just applied settles it, and tells whether it does. One that began
// a change of membership waits for C_new, which is the next configuration after C_old,new.
func (s *server) answer(p pending, e Entry, out *engine.Out) bool {
	switch {
	case p.lost(s.commit, e.Term):
		out.Note("% fails the request: a later leader overwrote its entry % from term %.", s.ID, p.Index, p.Term)
		out.Return(p.Op, Refused{"a later leader overwrote its entry"})
	case p.Index == s.commit && !e.Config.joint(), p.Index < s.commit && e.isConfig():
		out.Return(p.Op, Done{})
	default:
		return false
	}
	return true
}

// lost tells whether the entry that is waited for can never be committed, now that one of that index and term is: terms
// never fall along a log.
func (p pending) lost(index, term int) bool {
	return p.Index == index && p.Term != term || p.Index > index && p.Term < term
}

// sayCommit says why a leader commits.
func (s *server) sayCommit(to int, out *engine.Out) {
	if !out.Explains() {
		return
	}
	replog.Committed(out, to, s.log[to-1].label())
	on := s.newest().count(s.holders(to))
	switch e := s.log[to-1]; {
	case !s.newest().agree(s.holders(to)):
		out.Note("% commits entry % (%) without a majority: it knows of a copy on only % servers.", s.ID, to, e.label(), on)
	case e.Term != s.Term:
		out.Note("% commits entry % (%) because it is on % servers. That is unsafe: it is from term %, not the current term %.", s.ID, to, e.label(), on, e.Term, s.Term)
	case s.newest().all().without(s.ID) == 0:
		out.Note("% is the only member, so entry % (%) is committed as soon as it is on disk.", s.ID, to, e.label())
	case to == s.commit+1:
		out.Note("% commits entry % (%): it is replicated on % servers.", s.ID, to, e.label(), on)
	default:
		out.Note("% commits entries % to %: they are replicated on % servers.", s.ID, s.commit+1, to, on)
	}
}

// sayMatch says on how many logs an entry is that is not committed yet, and why a majority may not be enough.
func (s *server) sayMatch(from engine.NodeID, index int, out *engine.Out) {
	if !out.Explains() || index > s.commit && s.decided() >= index {
		return // sayCommit or decideCommit says it
	}
	now, on := s.newest(), s.holders(index)
	switch {
	case !now.all().has(from):
		out.Aside("% acknowledges entry %, but a non-member does not count toward the quorum.", from, index)
	case index <= s.commit:
		out.Aside("% acknowledges entries up to %, which are already committed.", from, index)
	case now.agree(on.without(from)):
		out.Aside("% acknowledges entry %, which is now on % servers.", from, index, now.count(on))
	case now.agree(on):
		out.Note("Entry % is on % servers, but it is from term %. % can commit it only through an entry from its own term, %.",
			index, now.count(on), s.term(index), s.ID, s.Term)
	default:
		out.Note("% acknowledges entry %, which is now on % servers.", from, index, now.count(on))
	}
}

// sayLearned says what a follower hears to be committed.
func (s *server) sayLearned(to int, out *engine.Out) {
	if to == s.commit+1 {
		out.Note("% advances its commit index to % and applies the entry.", s.ID, to)
	} else {
		out.Note("% advances its commit index to % and applies entries % to %.", s.ID, to, s.commit+1, to)
	}
}
