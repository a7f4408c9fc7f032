package raftsmall

import (
	"strconv"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/prose"
	"quorumlab/protocols/internal/replog"
)

// The functions in this file run only in a step that a person may decide.

var (
	timeoutDecision = engine.Decision{Name: "timeout", Help: "the election timer expires; the subject is the next term",
		Options: []engine.Option{{Name: "stand"}, {Name: "wait"}, {Name: "lead"}}}
	voteDecision = engine.Decision{Name: "vote", Help: "a candidate requests a vote; the subject is the candidate",
		Options: []engine.Option{{Name: "grant"}, {Name: "reject"}}}
	appendDecision = engine.Decision{Name: "append", Help: "a leader sends entries; the subject is the leader",
		Options: []engine.Option{{Name: "accept", Waives: []string{"log matching"}}, {Name: "reject"}}}
	commitDecision = engine.Decision{Name: "commit",
		Help:    "an entry is uncommitted when a follower acknowledges it or a heartbeat is due; the subject is its index",
		Options: []engine.Option{{Name: "commit"}, {Name: "wait"}}}
)

// A breach is the safety rule that an option breaks, in the words of [engine.Offer.Unsafe]. The zero value means that it is safe.
type breach struct{ did, rule string }

func (b breach) none() bool { return b.did == "" }

// record puts the breach on the sandbox's end card.
func (b breach) record(out *engine.Out) {
	if !b.none() {
		replog.BrokeRule(out, b.did)
	}
}

// overrideTimeout reports whether a person has chosen not to start an election, and carries out what they chose.
func (s *server) overrideTimeout(out *engine.Out) bool {
	term := s.Term + 1
	var b breach
	if !s.newest().agree(set(0).with(s.ID)) {
		b = breach{engine.Sprint("took over term % without an election", term),
			"Only an election shows that a term has no other leader, and that the new leader has every committed write. " +
				"A server that hears nothing may be the one that is cut off."}
	}
	switch out.Decide(timeoutDecision, strconv.Itoa(term), "stand", func(q *engine.Question) {
		if s.status == candidate {
			q.Ask("Your election has timed out with % votes. What do you do?", s.newest().count(s.votes))
		} else {
			q.Ask("You have not heard from a leader for a while. What do you do?")
		}
		q.Offer("stand", "Stand for election", "Start term %, vote for yourself and ask for votes", term)
		q.Offer("wait", "Keep waiting", "Stay in term % and restart your timer", s.Term).
			Costs("If there is no leader, no write is committed until some server stands for election.")
		q.Offer("lead", "Take over", "Start term % as its leader, right away", term).Unsafe(b.did, b.rule)
	}) {
	case "wait":
		out.Note("%'s election timeout expires, but it chooses to keep waiting.", s.ID)
		s.wait(out)
	case "lead":
		out.Note("% declares itself leader of term % without an election.", s.ID, term)
		out.Chapter("% takes over", s.ID)
		b.record(out)
		s.hard = hard{term, s.ID}
		out.Persist(diskHard, &s.hard)
		s.lead(out)
	default:
		return false
	}
	return true
}

// decideVote reports whether a candidate gets the vote. had is the vote that the server has cast in the candidate's term.
func (s *server) decideVote(from engine.NodeID, m RequestVote, had engine.NodeID, out *engine.Out) bool {
	own, b := "reject", breach{}
	switch {
	case had != 0:
		b = breach{engine.Sprint("voted twice in term %", m.Term),
			"Any two majorities share a server. If each server votes once per term, only one candidate can win. " +
				"A second vote can elect a second leader."}
	case !s.upToDate(m.LastLogTerm, m.LastLogIndex):
		b = breach{engine.Sprint("voted for %, whose log was out of date", from),
			"A leader makes every log match its own, so it must have every committed write. Voters ensure that: they refuse a " +
				"candidate whose log ends in an earlier term than theirs, or in the same term but is shorter."}
	default:
		own = "grant"
	}
	grants := out.Decide(voteDecision, from.String(), own, func(q *engine.Question) {
		q.Ask("% asks for your vote in term %. Its log %. How do you vote?", from, m.Term, logEnd(m))
		q.Offer("grant", "Vote yes", "Give % your vote in term %", from, m.Term).Unsafe(b.did, b.rule)
		if no := q.Offer("reject", "Vote no", "Refuse % your vote", from); b.none() {
			no.Costs("Raft would have voted yes. A candidate needs a majority, and no write is committed without a leader.")
		}
	}) == "grant"
	if grants {
		b.record(out)
	}
	return grants
}

// logEnd completes "Its log" for a candidate.
func logEnd(m RequestVote) string {
	if m.LastLogIndex == 0 {
		return "is empty"
	}
	return engine.Sprint("ends with entry %, from term %", m.LastLogIndex, m.LastLogTerm)
}

// sayVoteOverride narrates a vote that went against the protocol.
func (s *server) sayVoteOverride(from engine.NodeID, grants bool, had engine.NodeID, out *engine.Out) {
	switch {
	case !grants:
		out.Note("% chooses to reject %'s vote request in term %.", s.ID, from, s.Term)
	case had == s.ID:
		out.Note("% votes for % in term %, although it already voted for itself.", s.ID, from, s.Term)
	case had != 0:
		out.Note("% votes for % in term %, although it already voted for %.", s.ID, from, s.Term, had)
	default:
		out.Note("% votes for % in term %, although its own log is more up to date.", s.ID, from, s.Term)
	}
}

// overrideAppend reports whether a person has accepted or rejected entries against the protocol, and carries that out.
func (s *server) overrideAppend(from engine.NodeID, m AppendEntries, out *engine.Out) bool {
	next, rest := s.news(m)
	own, b := "reject", breach{}
	switch {
	case len(m.Entries) == 0:
		return false
	case m.Term < s.Term:
		b = breach{engine.Sprint("accepted % from the leader of an old term", values(m.Entries)),
			"A later term means that the sender may have been replaced without knowing it. If it still gets acknowledgments, " +
				"it can commit a write that the new leader does not have. A rejection makes it step down."}
	case !s.matches(m):
		b = breach{engine.Sprint("appended % to a log that did not match the leader's", values(m.Entries)),
			"An acknowledgment says that the whole log equals the leader's up to that entry, so the entry before it must be there, " +
				"with the same term. After a rejection, the leader goes back and sends the earlier entries too."}
	case len(rest) == 0:
		return false
	default:
		own = "accept"
	}
	switch out.Decide(appendDecision, from.String(), own, func(q *engine.Question) {
		before := ""
		if m.PrevLogIndex > 0 {
			before = engine.Sprint(" In %'s log, entry % is from term %.", from, m.PrevLogIndex, m.PrevLogTerm)
		}
		q.Ask("%, the leader of term %, sends % as %.% Do you accept?", from, m.Term, values(m.Entries), places(m), before)
		change := "Store " + values(m.Entries)
		if len(rest) > 0 && next <= s.last() {
			change += " in place of " + values(s.log[next-1:]) + ","
		}
		q.Offer("accept", "Accept", "% and reply OK", change).Unsafe(b.did, b.rule)
		if no := q.Offer("reject", "Reject", "Leave your log as it is and reply no"); b.none() {
			no.Costs("Raft would have accepted. The leader has to send the entries again, and can't commit them until a majority has them.")
		}
	}) {
	case own:
		return false
	case "accept":
		b.record(out)
		s.force(from, m, out)
	default:
		s.follow(from, m.Term, out)
		out.Note("% chooses to reject % from %.", s.ID, labels(m.Entries), from)
		out.Send(from, AppendEntriesReply{Term: s.Term, ConflictIndex: m.PrevLogIndex + 1})
		s.wait(out)
	}
	return true
}

// force stores and acknowledges entries that the protocol rejects. A leader or candidate steps down first, as it would for any leader.
func (s *server) force(from engine.NodeID, m AppendEntries, out *engine.Out) {
	if m.Term >= s.Term {
		s.follow(from, m.Term, out)
		out.Note("% accepts % from %, although their logs do not match at index %.", s.ID, labels(m.Entries), from, m.PrevLogIndex)
	} else {
		out.Note("% accepts % from %, although term % is stale and the current term is %.", s.ID, labels(m.Entries), from, m.Term, s.Term)
		if s.status != follower {
			out.Note("% becomes a follower.", s.ID)
			s.stepDown(out)
		}
	}
	next, rest := s.news(m)
	if len(rest) > 0 && next <= s.last() {
		replog.Discarded(out, s.ID, next, s.last(), s.describeEntry)
		s.truncate(next, out)
	}
	s.append(out, rest...)
	s.acknowledge(from, m, out)
}

// decideCommit returns the index up to which a leader commits. allowed is the protocol's answer, and early is as in advance.
func (s *server) decideCommit(allowed, early int, out *engine.Out) int {
	index, own := allowed, "commit"
	if allowed == s.commit {
		index, own = early, "wait"
	}
	if index <= s.commit {
		return s.commit
	}
	e, on, b := s.log[index-1], s.holders(index), breach{}
	switch {
	case !s.newest().agree(on):
		b = breach{engine.Sprint("committed % without a majority", e.label()),
			"The other servers can elect a leader that has never seen the entry. Once a majority has it, no candidate can win " +
				"without a vote from one of them, and they vote only for a log that has it."}
	case e.Term != s.Term:
		b = breach{engine.Sprint("committed %, from an earlier term, by counting its copies", e.label()),
			"Voters compare the terms of last entries, so an entry from an earlier term can be on a majority and still lose to a " +
				"log that ends in a later term. A leader commits it only together with an entry from its own term."}
	}
	choice := out.Decide(commitDecision, strconv.Itoa(index), own, func(q *engine.Question) {
		others := "No other server has"
		if ids := on.without(s.ID).ids(); len(ids) > 0 {
			others = prose.NodesThat(ids, "has", "have")
		}
		client := ""
		if len(s.pending) > 0 {
			client = ", and the client is waiting"
		}
		q.Ask("You have % as entry %, from term %. % acknowledged it%. Do you commit it?", e.label(), index, e.Term, others, client)
		q.Offer("commit", "Commit", "Apply % and declare it permanent", values(s.log[s.commit:index])).Unsafe(b.did, b.rule)
		if wait := q.Offer("wait", "Wait", "Leave % uncommitted for now", e.label()); b.none() {
			wait.Costs("While the leader waits, so does the client. A majority is enough for an entry from the leader's own term, " +
				"so one slow or crashed server need not hold up a write.")
		}
	})
	if choice == "commit" {
		b.record(out)
		return index
	}
	if s.deferred = own == "commit"; s.deferred {
		out.Note("% chooses not to commit entry % (%) yet, although it is on % servers.", s.ID, index, e.label(), s.newest().count(on))
		replog.Deferred(out)
	}
	return s.commit
}

// values names a few entries, or counts many.
func values(es []Entry) string {
	if len(es) == 2 {
		return es[0].label() + " and " + es[1].label()
	}
	return labels(es)
}

// places names the indexes of a message's entries: "entry 2", "entries 1 to 3".
func places(m AppendEntries) string {
	first := m.PrevLogIndex + 1
	switch len(m.Entries) {
	case 1:
		return engine.Sprint("entry %", first)
	case 2:
		return engine.Sprint("entries % and %", first, first+1)
	}
	return engine.Sprint("entries % to %", first, m.PrevLogIndex+len(m.Entries))
}
