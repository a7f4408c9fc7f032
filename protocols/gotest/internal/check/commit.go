package check

import (
	"math/bits"
	"slices"
	"strings"

	"quorumlab/protocols/gotest/internal/guest/event"
)

// A commitment is the first time that a server's commit index covered an entry. The zero commitment is none.
type commitment struct {
	Moment
	by       *server
	term, in int // of the entry, and of the server
}

func (g *group) commitment(index int) commitment {
	if index < 0 || index >= len(g.committed) {
		return commitment{}
	}
	return g.committed[index]
}

// holders returns the members that have ever had an entry.
func (g *group) holders(at position) uint64 {
	if known := g.entries[at]; known != nil {
		return known.holders
	}
	return 0
}

func (g *group) names(members uint64) string {
	var names []string
	for i, s := range g.members {
		if members&(1<<i) != 0 {
			names = append(names, s.name)
		}
	}
	if len(names) < 2 {
		return strings.Join(names, "")
	}
	return strings.Join(names[:len(names)-1], ", ") + " and " + names[len(names)-1]
}

// commits checks the entries that a server's commit index has newly covered.
func (c *Checker) commits(s *server, place string) {
	g, top := s.group, min(s.commit, s.last())
	from := max(s.checkedUpTo+1, s.first)
	if top < from {
		return
	}
	if g.commitment(top).Event == 0 && top > g.compacted {
		c.checkNewCommit(s, position{top, s.termAt(top)}, place)
	}
	s.checkedUpTo, s.committedAt = top, c.now
	if missing := top + 1 - len(g.committed); missing > 0 {
		g.committed = append(g.committed, make([]commitment, missing)...)
	}
	for index := from; index <= top; index++ {
		if known := g.committed[index]; known.Event == 0 {
			g.committed[index] = commitment{c.now, s, s.termAt(index), s.term}
		} else if known.term != s.termAt(index) {
			c.reportFollowerCommit(s, position{index, s.termAt(index)}, place)
		}
	}
}

// checkNewCommit checks the last of the entries that nobody has committed before. An entry that every server has is safe in any term.
func (c *Checker) checkNewCommit(s *server, at position, place string) {
	g := s.group
	holders := g.holders(at)
	copies, size := bits.OnesCount64(holders), len(g.members)
	created := g.entries[at] != nil && g.entries[at].creator == s
	switch {
	case copies == size:
	case !s.leads() && !created && (2*copies <= size || at.term < s.term):
		c.reportFollowerCommit(s, at, place)
	case 2*copies <= size:
		c.reportMinority(s, at, place)
	case s.leads() && at.term < s.term:
		c.reportOldTerm(s, at, place)
	}
	if s.leads() && c.saves && !s.disk.has(at.index, at.term) && 2*(copies-1) <= size {
		c.reportUnsavedCommit(s, at)
	}
}

// lastSuccess returns the latest AppendEntries request that one of some members has acknowledged to a leader, or nil.
func (c *Checker) lastSuccess(s *server, members uint64) (latest *call) {
	for i := range slices.Backward(c.calls) {
		r := &c.calls[i]
		answered := r.from == s && r.rpc.Method == event.AppendEntries && r.success && r.returned.Event != 0
		if answered && members&(1<<r.to.me) != 0 && (latest == nil || r.returned.Event > latest.returned.Event) {
			latest = r
		}
	}
	return latest
}

func (c *Checker) reportMinority(s *server, at position, place string) {
	f, first := c.report(minorityCommit, commitReading)
	if !first {
		return
	}
	g := s.group
	holders := g.holders(at)
	f.say("%s commits entry %d of term %d, which has reached only %s of the %d servers", s.name, at.index, at.term, g.names(holders), len(g.members))
	f.advise(place, "advanced commitIndex", "Count a follower only if its matchIndex has reached the entry, require more than half of all servers, "+
		"and reset matchIndex after each election.")
	if known := g.entries[at]; known != nil {
		f.cite(known.Moment, "%s appends entry %d in term %d.", known.creator.name, at.index, at.term)
	}
	f.cite(c.now, "%s advances its commit index to %d.", s.name, at.index)
	r := c.lastSuccess(s, ^holders)
	if r == nil || r.rpc.Index == event.Unknown {
		return
	}
	f.cite(r.sent, "%s sends %s to %s in term %d%s.", s.name, r.name, r.to.name, r.rpc.Term, describe(r.rpc))
	if r.rpc.Term == s.term && r.rpc.Index >= at.index && r.rpc.Index-r.rpc.Entries < at.index {
		f.advise("", "", "The follower's reply is wrong. Reply with success only once the log has all of the request's entries, even if "+
			"prevLogIndex lies within the snapshot.")
		f.cite(r.replied, "%s replies with success, though it has not appended entry %d.", r.to.name, at.index)
		f.cite(r.returned, "%s gets that reply.", s.name)
		return
	}
	f.cite(r.returned, "%s gets %s's success for that request. It does not cover entry %d.", s.name, r.to.name, at.index)
	switch recent := r.returned.Event > g.entries[at].event(); {
	case recent && r.rpc.Term < s.term:
		f.advise(s.places[event.MatchPart], "set matchIndex", "After Call returns, ignore the reply unless currentTerm is still the request's term.")
	case recent:
		f.advise(s.places[event.MatchPart], "set matchIndex", "Set it to prevLogIndex + len(entries) of the request that was answered. "+
			"The leader's log and nextIndex may have changed since it was sent.")
	}
}

func (r *record) event() int {
	if r == nil {
		return 0
	}
	return r.Event
}

func (c *Checker) reportOldTerm(s *server, at position, place string) {
	f, first := c.report(oldTermCommit, commitReading)
	if !first {
		return
	}
	g := s.group
	f.say("%s leads term %d, and commits entry %d of term %d because %s have it; a later leader could still overwrite it (Figure 8)",
		s.name, s.term, at.index, at.term, g.names(g.holders(at)))
	f.advise(place, "advanced commitIndex", "Advance it to an entry only if that entry's term is currentTerm. Earlier entries are then committed with it.")
	f.cite(g.entries[at].Moment, "%s appends entry %d in term %d.", g.entries[at].creator.name, at.index, at.term)
	f.cite(g.leaders[s.term].Moment, "%s begins to lead term %d, with that entry uncommitted.", s.name, s.term)
	if r := c.lastSuccess(s, g.holders(at)); r != nil && r.rpc.Term == s.term {
		f.cite(r.returned, "%s hears that %s has the entry.", s.name, r.to.name)
	}
	f.cite(c.now, "%s advances its commit index to %d, though the entry is not from term %d.", s.name, at.index, s.term)
}

func (c *Checker) reportFollowerCommit(s *server, at position, place string) {
	f, first := c.report(followerCommit, commitReading)
	if !first {
		return
	}
	if known := s.group.commitment(at.index); known.Event != 0 {
		f.say("%s commits its entry %d of term %d, but the one that %s committed there is of term %d", s.name, at.index, at.term, known.by.name, known.term)
		f.cite(known.Moment, "%s commits entry %d of term %d.", known.by.name, at.index, known.term)
	} else {
		f.say("%s commits entry %d of term %d, which no leader has committed", s.name, at.index, at.term)
	}
	f.advise(place, "advanced commitIndex", "Advance it only after the request has passed the check of prevLogTerm, and only up to "+
		"prevLogIndex + len(entries). What follows in the log may be left over from an old leader.")
	f.citeRequest(s, c.cause(s))
	f.cite(c.now, "%s advances its commit index to %d.", s.name, s.commit)
}

func (c *Checker) reportUnsavedCommit(s *server, at position) {
	if f, first := c.report(entriesNotSaved, commitReading, logSaveReading); first {
		f.say("%s commits entry %d by counting its own copy, but the log that it last saved %s", s.name, at.index, describeEnd(s.disk.end))
		f.advise(s.places[event.LogPart], "changed the log", "Call persist in Start, after appending the entry.")
		f.cite(s.disk.Moment, "%s saves for the last time.", s.name)
		f.cite(c.now, "%s advances its commit index to %d.", s.name, at.index)
	}
}

// checkCompleteness checks the log of a new leader.
func (c *Checker) checkCompleteness(s *server, r *call) {
	index := len(s.group.committed) - 1
	known := s.group.commitment(index)
	if known.Event == 0 || known.in >= r.rpc.Term || s.term != r.rpc.Term || s.termAt(index) == known.term {
		return
	}
	if f, first := c.report(leaderLacks, commitReading); first {
		f.say("%s leads term %d without entry %d of term %d, which is committed", s.name, s.term, index, known.term)
		f.Hint = "It should not have won. Check how voters compare logs, and that no server forgets entries that it has acknowledged."
		f.cite(known.Moment, "%s commits entry %d in term %d.", known.by.name, index, known.in)
		f.cite(c.now, "%s sends %s as the leader of term %d. Its log %s.", s.name, r.name, s.term, describeEnd(s.logEnd()))
	}
}
