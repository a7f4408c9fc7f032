package check

import (
	"slices"

	"quorumlab/protocols/gotest/internal/guest/event"
)

// made joins a server to its group.
func (c *Checker) made(s *server, e *event.Event) {
	peers := make([]*server, len(e.Peers))
	for i, id := range e.Peers {
		peers[i] = c.servers[id]
	}
	// A test that erases a disk starts a new group under the old names.
	if erased := !e.OK && s.disk.Event != 0; s.group == nil || s.group.killed || erased || !slices.Equal(peers, s.group.members) {
		g := &group{members: peers, leaders: map[int]*leadership{}, entries: map[position]*record{}}
		for i, peer := range peers {
			*peer = server{name: peer.name, group: g, me: i, votes: map[int]*vote{}, campaigns: map[int]*campaign{}}
			peer.first = 1
		}
	}
	s.restarting, c.missedSave = true, c.missedSave || e.OK && !c.saves
}

func (s *server) crash(now Moment) {
	s.crashed, s.heard, s.checkedUpTo, s.followed = now, 0, 0, s.term
	s.applied, s.awaited = application{}, false
	// A candidate that did not win has not used its vote for itself.
	if v := s.votes[s.term]; v != nil && v.candidate == s && !s.leads() {
		delete(s.votes, s.term)
	}
}

func (s *server) save(state *event.State, now Moment) {
	end := logEnd{state.From - 1, s.termAt(state.From - 1)}
	if len(state.Entries) > 0 {
		end = logEnd{state.From, state.Entries[0].Term}
	}
	unchangedAt := s.disk.unchangedAt
	if state.Term == s.term && state.Vote == s.vote {
		unchangedAt = now.At
	}
	s.disk = disk{Moment: now, term: state.Term, vote: state.Vote, end: end, recent: true, unchangedAt: unchangedAt}
}

// has reports whether a disk can have an entry.
func (d *disk) has(index, term int) bool {
	return d.end.index >= index && (d.end.term >= term || d.end.term == event.Unknown)
}

// restored compares a server's first state with what it saved.
func (c *Checker) restored(s *server, before state) {
	const both = "Encode currentTerm, votedFor and the log in persist, decode them in the same order in readPersist, and do not overwrite them in Make afterwards."
	switch d := s.disk; {
	case s.crashed.Event == 0:
	case !c.saves && !c.missedSave && s.term < before.term:
		if f, first := c.report(termLost, termReading); first {
			f.say("%s crashed in term %d and restarts in term %d, because no server ever saves its state", s.name, before.term, s.term)
			f.Hint = "Call persist whenever the term, the vote or the log changes. " + both
			c.citeRestart(f, s)
		}
	case d.Event == 0:
	case s.term < d.term:
		if f, first := c.report(termLost, termReading); first {
			f.say("%s saved its state in term %d, but restarts in term %d", s.name, d.term, s.term)
			f.Hint = "The term is missing from what is saved or restored. " + both
			f.cite(d.Moment, "%s saves its state in term %d.", s.name, d.term)
			c.citeRestart(f, s)
		}
	case s.term == d.term && s.vote != d.vote && s.votes[d.term] != nil && s.votes[d.term].candidate.me == d.vote:
		if f, first := c.report(termLost, termReading, voteReading); first {
			v := s.votes[d.term]
			f.say("%s saved its state after voting for %s in term %d, but restarts without that vote", s.name, v.candidate.name, d.term)
			f.Hint = "The vote is missing from what is saved or restored, so it could vote again in that term. " + both
			f.cite(v.Moment, "%s", v.describe(s, d.term))
			c.citeRestart(f, s)
		}
	case s.last() < d.end.index && d.end.index == before.last():
		if f, first := c.report(logLost, logReading); first {
			f.say("%s saved its state with entries up to %d, but restarts with a log that ends at %d", s.name, d.end.index, s.last())
			f.Hint = "The log, or the index of its snapshot, is missing from what is saved or restored. " + both
			f.cite(d.Moment, "%s saves its state, with entries up to %d.", s.name, d.end.index)
			c.citeRestart(f, s)
		}
	}
}

func (c *Checker) citeRestart(f *Finding, s *server) {
	f.cite(s.crashed, "%s crashes.", s.name)
	f.cite(c.now, "%s restarts in term %d%s.", s.name, s.term, s.describeState())
}

func (s *server) describeState() (text string) {
	if s.vote != event.Unknown {
		text = ", with a vote for " + s.votedFor(s.vote, "nobody")
	}
	if s.first != event.Unknown {
		text += ", and its log " + describeEnd(s.logEnd())
	}
	return text
}

// votedFor names the server that a value of votedFor stands for.
func (s *server) votedFor(vote int, none string) string {
	if vote < 0 || vote >= len(s.group.members) {
		return none
	}
	return s.group.members[vote].name
}
