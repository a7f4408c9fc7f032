package check

import (
	"cmp"
	"time"

	"quorumlab/protocols/gotest/internal/guest/event"
)

// A group is the servers that share a log.
type group struct {
	members   []*server
	leaders   map[int]*leadership // by term
	entries   map[position]*record
	committed []commitment // by index; the first is not used
	compacted int          // the last index in any snapshot; a server without a mutex can commit and compact between two readings
	elected   bool         // GetState or Start has said that a member leads
	killed    bool         // a Raft may do anything after Kill, so nothing more is checked
}

// A server is a host over all its restarts. It has a group once it has made a Raft.
type server struct {
	name  string
	group *group
	me    int

	state
	places event.Places // the latest of each part
	disk   disk

	restarting bool // its first state since Make is still to come
	crashed    Moment
	termSince  Moment

	heard     int // the latest call that it received, or got the reply to
	heardAt   Moment
	heardTerm int // the greatest in any request

	votes       map[int]*vote     // by term
	campaigns   map[int]*campaign // by term
	followed    int               // the latest term in which it accepted a leader
	acked       acknowledgement
	committedAt Moment      // when its commit index last advanced
	applied     application // the latest since it started
	awaited     bool        // the test is ready for the next
	checkedUpTo int         // the commit index that was last checked
}

// state is what a server has in memory. A crash leaves it as it was.
type state struct {
	term, vote, commit int
	first              int // the index of log[0]
	log                []event.Entry
	voteCleared        struct { // in the present term
		Moment
		place string
	}
}

// A disk is the state that a server had when it last saved.
type disk struct {
	Moment
	term, vote  int
	end         logEnd
	unchangedAt time.Duration // of the latest save that had the term and the vote as last read
	recent      bool          // no state has been read since
}

// A logEnd is a log's last entry.
type logEnd struct{ index, term int }

// compare orders logs by how up to date they are.
func (a logEnd) compare(b logEnd) int { return cmp.Or(a.term-b.term, a.index-b.index) }

func (s *state) last() int { return s.first + len(s.log) - 1 }

func (s *state) at(index int) (entry event.Entry, ok bool) {
	if s.first == event.Unknown || index < s.first || index > s.last() {
		return event.Entry{}, false
	}
	return s.log[index-s.first], true
}

// termAt returns the term of an entry in the log or in the snapshot, 0 for index 0, or else Unknown.
func (s *server) termAt(index int) int {
	entry, ok := s.at(index)
	switch {
	case ok:
		return entry.Term
	case index == 0:
		return 0
	case index < s.first && s.group.commitment(index).Event != 0:
		return s.group.commitment(index).term
	}
	return event.Unknown
}

func (s *server) logEnd() logEnd {
	if s.group == nil {
		return logEnd{}
	}
	return logEnd{s.last(), s.termAt(s.last())}
}

func (s *server) hear(call int, now Moment, term int) {
	s.heard, s.heardAt, s.heardTerm = call, now, max(s.heardTerm, term)
}

// causeWindow is how long after a message a change is put down to it. The hooks delay a goroutine by less, other than at a channel.
const causeWindow = time.Millisecond

// cause returns the call whose request or reply a server has just received, or nil.
func (c *Checker) cause(s *server) *call {
	if s.heard == 0 || c.now.At-s.heardAt.At > causeWindow {
		return nil
	}
	return &c.calls[s.heard]
}

// changed takes a new state, and checks each part that has changed.
func (c *Checker) changed(s *server, next *event.State) {
	for part, place := range next.Places {
		s.places[part] = cmp.Or(place, s.places[part])
	}
	before := s.state
	s.term, s.vote, s.commit = next.Term, next.Vote, next.Commit
	removed := s.replaceLog(next)
	if s.restarting {
		s.restarting = false
		c.restored(s, before)
		c.appended(s, s.first, "")
		return
	}
	if s.disk.recent && s.first != before.first { // a save in the middle of compaction is misread
		s.disk.end = s.logEnd()
	}
	c.weighSave(s, before)
	s.disk.recent = false
	c.termChanged(s, before, next.Places)
	if s.first == event.Unknown {
		if before.first != event.Unknown {
			c.evidence[logReading].add(false)
		}
		return
	}
	if s.first > before.first && s.leads() {
		c.evidence[commitReading].add(s.commit >= s.first-1)
	}
	if len(removed.entries) > 0 {
		c.removed(s, before.term, removed, next.Places[event.LogPart])
	}
	c.appended(s, next.From, next.Places[event.LogPart])
	c.commits(s, next.Places[event.CommitPart])
	s.group.compacted = max(s.group.compacted, s.first-1)
}

// A removal is entries that left a log, other than for a snapshot that has them.
type removal struct {
	from    int
	entries []event.Entry
}

func (s *server) replaceLog(next *event.State) (removed removal) {
	from := max(next.From, s.first)
	for i := from - next.From; i < len(next.Entries) && from <= s.last() && next.Entries[i] == s.log[from-s.first]; i++ {
		from++
	}
	if s.first != event.Unknown && from <= s.last() {
		removed = removal{from, append([]event.Entry(nil), s.log[from-s.first:]...)}
	}
	s.first, s.log = next.First, append(s.log[:next.From-next.First], next.Entries...)
	return removed
}
