package check

import (
	"fmt"
	"slices"

	"quorumlab/protocols/gotest/internal/guest/event"
)

// A vote is a reply that grants one, or a candidate's first request.
type vote struct {
	Moment
	candidate *server
	recorded  bool // votedFor had the candidate
}

func (v *vote) describe(voter *server, term int) string {
	if v.candidate == voter {
		return fmt.Sprintf("%s becomes a candidate in term %d, which is a vote for itself.", voter.name, term)
	}
	return fmt.Sprintf("%s grants %s its vote in term %d.", voter.name, v.candidate.name, term)
}

// A campaign is a server's requests for votes in one term.
type campaign struct {
	Moment
	end   logEnd
	calls []int
}

// A leadership begins with the first request of a term that only a leader may send.
type leadership struct {
	Moment
	leader *server
}

func (s *server) leads() bool {
	l := s.group.leaders[s.term]
	return l != nil && l.leader == s
}

func (c *Checker) termChanged(s *server, before state, places event.Places) {
	switch {
	case s.term == before.term && s.vote != before.vote && s.votedFor(s.vote, "") == "":
		s.voteCleared.Moment, s.voteCleared.place = c.now, places[event.VotePart]
	case s.term > before.term:
		s.termSince, s.voteCleared.Moment = c.now, Moment{}
	case s.term < before.term:
		f, first := c.report(termDecreased, termReading)
		if !first {
			return
		}
		f.say("%s goes back from term %d to term %d", s.name, before.term, s.term)
		f.advise(places[event.TermPart], "set the term",
			"Messages can be late. Take a term from one only if it is greater than currentTerm, and compare them under the same lock.")
		if r := c.cause(s); r != nil && r.rpc.Term < before.term {
			f.cite(r.sent, "%s sends %s to %s in term %d.", r.from.name, r.name, r.to.name, r.rpc.Term)
			c.citeCause(f, s, r)
		}
		f.cite(c.now, "%s lowers its term from %d to %d.", s.name, before.term, s.term)
	}
}

func (c *Checker) citeCause(f *Finding, s *server, r *call) {
	if r.from == s {
		f.cite(r.returned, "%s gets %s's reply.", s.name, r.to.name)
	} else {
		f.cite(r.received, "%s receives %s's %s of term %d.", s.name, r.from.name, r.name, r.rpc.Term)
	}
}

// campaigns takes a request for a vote.
func (c *Checker) campaigns(s *server, id int) {
	term := c.calls[id].rpc.Term
	if term == 0 { // a pre-vote by another name, which has the sender's present term
		c.evidence[voteRPCReading].refuted = true
	}
	// A server that has not saved its term can come to the same one again.
	if known := s.campaigns[term]; known == nil || known.Event < s.crashed.Event {
		s.campaigns[term] = &campaign{Moment: c.now, end: s.logEnd()}
		// A goroutine that starts late can ask in a term that another server began. That is useless, but it is no vote.
		if recorded := s.term == term && s.vote == s.me; recorded || s.heardTerm < term && s.term == term {
			c.votes(s, term, &vote{c.now, s, recorded})
		}
	}
	// A goroutine may fill in its request late, once the log has grown.
	c.calls[id].candidate = slices.MaxFunc([]logEnd{s.campaigns[term].end, s.logEnd()}, logEnd.compare)
	s.campaigns[term].calls = append(s.campaigns[term].calls, id)
}

func (c *Checker) answersVote(s *server, r *call, reply event.RPC) {
	term := r.rpc.Term
	// A vote in a term that the voter has not adopted is a pre-vote by another name.
	binding := !r.success || s.term == event.Unknown || s.term >= term
	votes := &c.evidence[voteRPCReading]
	votes.add(reply.Success != event.Unknown)
	votes.refuted = votes.refuted || !binding
	if !r.success || !binding {
		return
	}
	recorded := s.vote == r.from.me
	if s.term == term {
		c.evidence[voteReading].add(recorded)
	}
	if earlier := s.votes[term]; earlier == nil {
		c.checkLogs(s, r)
	}
	c.votes(s, term, &vote{c.now, r.from, recorded})
	if d := s.disk; c.saves && s.term == term && recorded && (d.term < term || d.term == term && d.vote != r.from.me) {
		c.reportUnsavedVote(s, r)
	}
}

func (c *Checker) votes(s *server, term int, second *vote) {
	v := s.votes[term]
	if v == nil {
		s.votes[term] = second
	}
	if v == nil || v.candidate == second.candidate {
		return
	}
	f, first := c.report(twoVotes, voteRPCReading)
	if !first {
		return
	}
	f.say("%s votes for %s in term %d, after voting for %s", s.name, second.candidate.name, term, v.candidate.name)
	f.cite(v.Moment, "%s", v.describe(s, term))
	f.cite(c.now, "%s", second.describe(s, term))
	switch cleared := s.voteCleared; {
	case s.crashed.Event > v.Event:
		f.cite(s.crashed, "%s crashes, and its vote is lost.", s.name)
		f.Hint = "Save votedFor before replying, and restore it after a restart."
	case cleared.Event > v.Event:
		f.cite(cleared.Moment, "%s clears votedFor, though its term is still %d.", s.name, term)
		f.advise(cleared.place, "cleared the vote", "Clear votedFor only when currentTerm increases, and not whenever a server becomes a follower.")
	case !v.recorded && s.vote != event.Unknown:
		f.Hint = "The first vote was never stored. Set votedFor whenever a server grants a vote, and when it starts an election."
	default:
		f.advise(s.places[event.VotePart], "set votedFor last", "Refuse a vote if votedFor already has another server in this term, and clear it only when the term increases.")
	}
}

// checkLogs compares a candidate's log with a voter's, which may have changed while its handler ran.
func (c *Checker) checkLogs(s *server, r *call) {
	campaign := r.from.campaigns[r.rpc.Term]
	if campaign == nil || campaign.end.term == event.Unknown || r.candidate.compare(r.voter) >= 0 || r.candidate.compare(s.logEnd()) >= 0 {
		return
	}
	f, first := c.report(staleLogVote, voteRPCReading, logReading)
	if !first {
		return
	}
	theirs, own := describeEnd(r.candidate), describeEnd(r.voter)
	f.say("%s votes for %s, whose log %s, though its own %s", s.name, r.from.name, theirs, own)
	f.advise(s.places[event.VotePart], "granted the vote", "Compare the terms of the last entries first: the later term wins, "+
		"however short its log is. Compare the lengths only if those terms are equal.")
	f.cite(r.sent, "%s asks %s for its vote in term %d. Its log %s.", r.from.name, s.name, r.rpc.Term, theirs)
	f.cite(c.now, "%s grants it, though its own log %s.", s.name, own)
}

func describeEnd(end logEnd) string {
	switch {
	case end.index == 0:
		return "is empty"
	case end.term == event.Unknown:
		return fmt.Sprintf("ends at entry %d", end.index)
	}
	return fmt.Sprintf("ends at entry %d of term %d", end.index, end.term)
}

func (c *Checker) reportUnsavedVote(s *server, r *call) {
	f, first := c.report(voteNotSaved, voteRPCReading, termReading, voteReading, saveReading)
	if !first {
		return
	}
	d, term := s.disk, r.rpc.Term
	f.say("%s grants %s its vote in term %d without saving it, so after a crash it could vote again", s.name, r.from.name, term)
	f.advise(s.places[event.VotePart], "set votedFor", "Call persist after that, before the handler returns.")
	f.cite(r.received, "%s receives %s's RequestVote for term %d.", s.name, r.from.name, term)
	f.cite(d.Moment, "%s saves for the last time, in term %d with a vote for %s.", s.name, d.term, s.votedFor(d.vote, "nobody"))
	f.cite(c.now, "%s replies that it grants the vote, which is only in memory.", s.name)
}

// leads takes a request that only a leader may send.
func (c *Checker) leads(s *server, id int) {
	r := &c.calls[id]
	term := r.rpc.Term
	other := s.group.leaders[term]
	if other != nil && other.leader == s {
		return
	}
	if votes := &c.evidence[voteRPCReading]; votes.agree == 0 && len(s.campaigns) == 0 { // the requests for votes have another name
		votes.add(false)
	}
	grants := c.grants(s, term)
	if 2*(len(grants)+1) <= len(s.group.members) {
		c.reportNoMajority(s, r, grants)
	} else if other != nil {
		c.reportTwoLeaders(s, r, other)
	}
	if other == nil {
		s.group.leaders[term] = &leadership{c.now, s}
		c.votes(s, term, &vote{c.now, s, true})
		c.checkCompleteness(s, r)
	}
}

// grants returns the replies that have brought a candidate votes, one for each other server.
func (c *Checker) grants(s *server, term int) (all []*call) {
	if s.campaigns[term] == nil {
		return nil
	}
	for _, id := range s.campaigns[term].calls {
		r := &c.calls[id]
		if r.success && r.returned.Event != 0 && r.to != s && !slices.ContainsFunc(all, func(other *call) bool { return other.to == r.to }) {
			all = append(all, r)
		}
	}
	return all
}

// lateGrants returns the votes for earlier terms that a candidate has received since it began a campaign, the latest first.
func (c *Checker) lateGrants(s *server, term int) (late []*call) {
	for earlier := range s.campaigns {
		for _, r := range c.grants(s, earlier) {
			if earlier < term && r.returned.Event > s.campaigns[term].Event {
				late = append(late, r)
			}
		}
	}
	slices.SortFunc(late, func(a, b *call) int { return b.returned.Event - a.returned.Event })
	return late
}

func (c *Checker) reportNoMajority(s *server, r *call, grants []*call) {
	f, first := c.report(noMajority, voteRPCReading)
	if !first {
		return
	}
	term, size, campaign := r.rpc.Term, len(s.group.members), s.campaigns[r.rpc.Term]
	f.cite(c.now, "%s sends %s to %s as the leader of term %d.", s.name, r.name, r.to.name, term)
	if campaign == nil {
		c.explainUnelected(f, s, r)
		return
	}
	f.say("%s acts as the leader of term %d with %d of %d votes", s.name, term, len(grants)+1, size)
	f.cite(campaign.Moment, "%s becomes a candidate in term %d, and needs %d votes.", s.name, term, size/2+1)
	for _, g := range grants {
		f.cite(g.returned, "%s gets %s's vote for term %d.", s.name, g.to.name, term)
	}
	hint := "Count each server's vote once, start a new count for each election, and require more than half of all servers."
	late := c.lateGrants(s, term)
	for i, r := range late[:min(len(late), size/2-len(grants))] {
		if i == 0 {
			f.cite(r.replied, "%s grants %s its vote in term %d, and the reply is delayed.", r.to.name, s.name, r.rpc.Term)
		}
		f.cite(r.returned, "%s gets a vote from %s, which is for term %d and not %d.", s.name, r.to.name, r.rpc.Term, term)
		if earlier := c.grants(s, r.rpc.Term); i == 0 && len(grants)+len(late) < size/2 {
			f.cite(r.returned, "That makes %d votes for the election that it has given up.", len(earlier)+1)
		}
		hint = "It counted a late reply from an earlier election. After Call returns, ignore the reply unless currentTerm is still the request's term."
	}
	f.advise(s.places[event.RolePart], "set its role", hint)
}

// explainUnelected is for a server that sends a leader's request in a term in which it was no candidate.
func (c *Checker) explainUnelected(f *Finding, s *server, r *call) {
	term := r.rpc.Term
	f.say("%s sends %s in term %d, in which it has not asked for votes", s.name, r.name, term)
	f.Hint = "Check that the server is still the leader and read currentTerm for the request under one hold of the lock. " +
		"After Call returns, act on a reply only if the term and the role are unchanged."
	for earlier := term - 1; earlier > 0; earlier-- {
		if l := s.group.leaders[earlier]; l != nil && l.leader == s {
			f.cite(l.Moment, "%s leads term %d.", s.name, earlier)
			break
		} else if campaign := s.campaigns[earlier]; campaign != nil {
			f.cite(campaign.Moment, "%s is a candidate in term %d.", s.name, earlier)
			break
		}
	}
	f.cite(s.termSince, "%s moves to term %d, and should be a follower.", s.name, s.term)
}

func (c *Checker) reportTwoLeaders(s *server, r *call, other *leadership) {
	if f, first := c.report(twoLeaders, voteRPCReading); first {
		f.say("%s and %s both lead term %d", other.leader.name, s.name, r.rpc.Term)
		f.Hint = "A server has voted for both. Save a candidate's vote for itself, and clear votedFor only when the term increases."
		f.cite(other.Moment, "%s sends its first request as the leader of term %d.", other.leader.name, r.rpc.Term)
		f.cite(c.now, "%s does so too.", s.name)
	}
}
