package check

import (
	"fmt"
	"time"

	"quorumlab/protocols/gotest/internal/guest/event"
)

// A position identifies an entry: by Log Matching, all copies are the same, and follow the same entries.
type position struct{ index, term int }

// A record is what is known of an entry that some server has had.
type record struct {
	Moment   // of its first copy
	creator  *server
	command  int
	prevTerm int
	holders  uint64 // a bit for each member that has ever had it
}

// An acknowledgement is the furthest entry that a follower has confirmed in a term.
type acknowledgement struct {
	Moment
	term, index int
	leader      *server
}

func span(from, to int) string {
	if from == to {
		return fmt.Sprintf("entry %d", from)
	}
	return fmt.Sprintf("entries %d to %d", from, to)
}

// describe says what an AppendEntries request has.
func describe(rpc event.RPC) string {
	switch {
	case rpc.Method != event.AppendEntries || rpc.Index == event.Unknown:
		return ""
	case rpc.Entries == 0:
		return fmt.Sprintf(", with no entries after index %d", rpc.Index)
	}
	return ", with " + span(rpc.Index-rpc.Entries+1, rpc.Index)
}

// citeRequest cites both ends of the request that a server has just received.
func (f *Finding) citeRequest(s *server, r *call) {
	if r != nil && r.to == s {
		f.cite(r.sent, "%s sends %s to %s in term %d%s.", r.from.name, r.name, s.name, r.rpc.Term, describe(r.rpc))
		f.cite(r.received, "%s receives %s's request of %.3fs.", s.name, r.from.name, r.sent.At.Truncate(time.Millisecond).Seconds())
	}
}

func (c *Checker) answersAppend(s *server, r *call, reply event.RPC) {
	if r.rpc.Entries > 0 {
		c.evidence[successReading].add(reply.Success != event.Unknown)
	}
	if s.term == r.rpc.Term {
		s.followed = s.term
	}
	entry, ok := s.at(r.rpc.Index)
	if !r.success || s.term != r.rpc.Term || r.rpc.Entries == 0 || !ok || entry != r.rpc.Last {
		return
	}
	if s.acked.term != s.term || s.acked.index < r.rpc.Index {
		s.acked = acknowledgement{c.now, s.term, r.rpc.Index, r.from}
	}
	if !c.saves || s.disk.has(r.rpc.Index, entry.Term) {
		return
	}
	if f, first := c.report(entriesNotSaved, successReading, logSaveReading); first {
		f.say("%s acknowledges entries up to %d, but the log that it last saved %s", s.name, r.rpc.Index, describeEnd(s.disk.end))
		f.advise(s.places[event.LogPart], "changed the log", "Call persist after the last change to the log, before the handler returns.")
		f.cite(s.disk.Moment, "%s saves for the last time. Its log %s.", s.name, describeEnd(s.disk.end))
		f.citeRequest(s, r)
		f.cite(c.now, "%s replies with success, though the entries are only in memory.", s.name)
	}
}

// removed checks that a server was free to remove some entries.
func (c *Checker) removed(s *server, termBefore int, gone removal, place string) {
	r, last := c.cause(s), gone.from+len(gone.entries)-1
	commitment := s.group.commitment(gone.from)
	acked := s.acked.term == s.term && s.acked.index >= gone.from
	committed := commitment.Event != 0 && commitment.term == gone.entries[0].Term && s.term >= commitment.in
	rule, needs := acknowledgedRemoved, successReading
	hint := "Truncate the log only at an entry whose term differs from the request's. A late or repeated request must leave later entries alone."
	switch {
	case s.leads() && s.term == termBefore:
		rule, needs, hint = leaderRemoved, logReading, "A leader only appends. Keep the entries after a snapshot, and reject requests from earlier terms."
	case !acked && !committed:
		return
	case r != nil && r.to == s && r.rpc.Method != event.Other && r.rpc.Term < s.term:
		rule, hint = staleLeaderObeyed, "Return at once from a request whose term is less than currentTerm."
	case r != nil && r.rpc.Method == event.InstallSnapshot || gone.from == s.first && s.first > 1 && (r == nil || r.rpc.Method != event.AppendEntries):
		rule, hint = snapshotRemoved, "Discard the whole log only if it lacks the snapshot's last entry, and ignore a snapshot that is older than the server's own."
	case !acked:
		rule = committedRemoved
	}
	if !acked && rule != leaderRemoved {
		needs = commitReading
	}
	f, first := c.report(rule, needs)
	if !first {
		return
	}
	f.advise(place, "removed them", hint)
	f.citeRequest(s, r)
	f.cite(c.now, "%s removes %s. Its log now %s.", s.name, span(gone.from, last), describeEnd(s.logEnd()))
	switch {
	case rule == leaderRemoved:
		f.say("%s removes %s from its log while it leads term %d", s.name, span(gone.from, last), s.term)
	case acked:
		f.say("%s removes %s after telling %s that it has entries up to %d, and no newer leader has replaced them",
			s.name, span(gone.from, last), s.acked.leader.name, s.acked.index)
		f.cite(s.acked.Moment, "%s acknowledges entries up to %d in term %d, so %s counts them.", s.name, s.acked.index, s.term, s.acked.leader.name)
	default:
		f.say("%s removes %s, though entry %d was committed in term %d", s.name, span(gone.from, last), gone.from, commitment.in)
		f.cite(commitment.Moment, "%s commits entry %d.", commitment.by.name, gone.from)
	}
}

// appended checks Log Matching for the entries from an index on.
func (c *Checker) appended(s *server, from int, place string) {
	for index := from; s.first != event.Unknown && index <= s.last(); index++ {
		entry, _ := s.at(index)
		at, prevTerm := position{index, entry.Term}, s.termAt(index-1)
		known, leadership := s.group.entries[at], s.group.leaders[entry.Term]
		switch {
		case known == nil && leadership != nil && leadership.leader != s:
			c.reportWrongIndex(s, at, leadership.leader, nil, place)
		case known == nil:
			known = &record{Moment: c.now, creator: s, command: entry.Command, prevTerm: prevTerm}
			s.group.entries[at] = known
		case known.command != entry.Command:
			c.reportWrongIndex(s, at, known.creator, known, place)
		case known.prevTerm != prevTerm && known.prevTerm != event.Unknown && prevTerm != event.Unknown && index > s.first:
			c.reportGap(s, at, known, place)
		}
		if known != nil {
			known.holders |= 1 << s.me
			c.replicates = c.replicates || known.creator != s
		}
	}
}

func (c *Checker) reportWrongIndex(s *server, at position, leader *server, known *record, place string) {
	c.evidence[logReading].doubted = c.evidence[logReading].doubted || s.first > 1
	f, first := c.report(wrongIndex, logReading)
	if !first {
		return
	}
	if known == nil {
		f.say("%s has an entry of term %d at index %d, where %s, the leader of that term, never put one", s.name, at.term, at.index, leader.name)
	} else {
		f.say("%s and %s have different commands at index %d, both of term %d", s.name, leader.name, at.index, at.term)
		f.cite(known.Moment, "%s appends a command at index %d in term %d.", leader.name, at.index, at.term)
	}
	f.advise(place, "changed the log", "A request's first entry belongs at prevLogIndex + 1, whatever the log's length is. Skip the entries "+
		"that are already there. Also copy the entries into a request, since a slice of the log changes with it.")
	f.citeRequest(s, c.cause(s))
	f.cite(c.now, "%s's log now %s, with the wrong entry at index %d.", s.name, describeEnd(s.logEnd()), at.index)
}

func (c *Checker) reportGap(s *server, at position, known *record, place string) {
	c.evidence[logReading].doubted = c.evidence[logReading].doubted || s.first > 1
	r, prevTerm := c.cause(s), s.termAt(at.index-1)
	rule, hint := gapAccepted, "Reject a request unless the log has an entry at prevLogIndex, and its term is prevLogTerm."
	if r != nil && r.rpc.Entries > 0 && r.rpc.Index == at.index-1 {
		rule, hint = tailKept, "Where an entry conflicts with a new one, delete it and all entries after it, instead of overwriting it."
	}
	f, first := c.report(rule, logReading)
	if !first {
		return
	}
	f.say("%s has entry %d of term %d after an entry of term %d, but its leader appended it after one of term %d",
		s.name, at.index, at.term, prevTerm, known.prevTerm)
	f.advise(place, "changed the log", hint)
	f.cite(known.Moment, "%s appends entry %d in term %d, after an entry of term %d.", known.creator.name, at.index, at.term, known.prevTerm)
	f.citeRequest(s, r)
	f.cite(c.now, "%s now has that entry %d after an entry %d of term %d.", s.name, at.index, at.index-1, prevTerm)
}
