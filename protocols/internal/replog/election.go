package replog

import (
	"slices"
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
)

// An Electorate is a set of voters of which a candidate needs a majority.
type Electorate struct {
	Name    string // "old" or "new" in a joint configuration, and otherwise ""
	Size    int
	Granted []engine.NodeID // the members whose votes the candidate has received, in order
}

func (s *server) runsPreVote() bool { return s.Status.Name == "pre-candidate" }

// votesWord returns what a candidate collects, in the plural.
func (c *cluster) votesWord(x *server) string {
	if x.runsPreVote() {
		return "pre-votes"
	}
	return c.Votes
}

// drawTally adds a line for each of a candidate's electorates: a chip for each vote, its own first, and a blank for each
// that it still needs.
func (c *cluster) drawTally(card *engine.Card, x *server) {
	rows, votes := card.Rows(len(x.Electorates), 0, 0), c.votesWord(x)
	rows.Label = "tally"
	for _, e := range x.Electorates {
		line, need := rows.Line(e.Name), e.Size/2+1
		line.Note = engine.Sprint("%, needs %", say.Count(len(e.Granted), strings.TrimSuffix(votes, "s"), votes), need)
		if slices.Contains(e.Granted, x.ID) {
			line.Chip(engine.Committed, "%", x.ID).Epoch = x.Epoch
		}
		for _, id := range e.Granted {
			if id != x.ID {
				line.Chip(engine.Committed, "%", id).Epoch = x.Epoch
			}
		}
		for len(line.Chips) < need {
			line.Chip(engine.Unmarked, "")
		}
	}
}

// note returns the words under a server's status: the epoch that it led before it crashed, its vote in an election
// that is still open, or else its epoch.
func (c *cluster) note(x *server, past engine.Past) string {
	switch {
	case x.Down && x.hasLed(past):
		return engine.Sprint("led % %", c.Epoch, x.Epoch)
	case !x.Down && c.backsCandidate(x):
		return engine.Sprint("% %", c.VotedFor, x.Vote)
	}
	return engine.Sprint("% %", c.Epoch, x.Epoch)
}

// backsCandidate reports whether a server has voted for another that is still collecting votes in that epoch. A
// pre-candidate is not: it keeps the term of the last election.
func (c *cluster) backsCandidate(x *server) bool {
	candidate := c.server(x.Vote)
	if candidate == nil || x.campaigns() {
		return false
	}
	return candidate.campaigns() && !candidate.runsPreVote() && candidate.Epoch == x.Epoch
}

// hasLed reports whether a server has led its epoch. Its status is not enough: a crash just after an election takes
// the winner back to its last synced state, in which it was a candidate.
func (s *server) hasLed(past engine.Past) bool {
	last := past.Statuses().Last(func(m engine.Moment) bool { return m.Node == s.ID && m.Name == "leader" })
	return s.Status.Name == "leader" || last.Happened() && last.N == s.Epoch
}
