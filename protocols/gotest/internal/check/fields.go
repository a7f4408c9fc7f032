package check

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"quorumlab/protocols/gotest/internal/guest/event"
)

// runsMax is how many runs of one term are shown of a log's end.
const runsMax = 40

// A Field is a part of a server's state, in the form that web/docs/users/recordings.md gives for the checker raft.
type Field struct{ Name, Value string }

// Fields returns a host's present state. whole has seen all of the run, and what it finds misread is left out.
func (c *Checker) Fields(host int, whole *Checker) []Field {
	s := c.servers[host]
	shows := func(r reading, value int) bool {
		return value != event.Unknown && (whole.evidence[r].differ == 0 || whole.trusts(r, false))
	}
	if s.group == nil || s.restarting || !shows(termReading, s.term) {
		return nil
	}
	fields := []Field{{"role", s.role()}, {"term", strconv.Itoa(s.term)}}
	if shows(voteReading, s.vote) {
		voted := s.votedFor(s.vote, "none")
		if s.term == 0 {
			voted = "none"
		}
		fields = append(fields, Field{"voted for", voted})
	}
	if !shows(logReading, s.first) {
		return fields
	}
	fields = append(fields, Field{"log", s.describeLog()})
	if s.first > 1 {
		fields = append(fields, Field{"snapshot", strconv.Itoa(s.first - 1)})
	}
	if shows(commitReading, s.commit) {
		fields = append(fields, Field{"commit", strconv.Itoa(max(s.commit, 0))})
	}
	return fields
}

// role is inferred from what a server has sent in its term.
func (s *server) role() string {
	switch campaign := s.campaigns[s.term]; {
	case s.leads() && s.group.leaders[s.term].Event > s.crashed.Event:
		return "leader"
	case campaign != nil && s.followed != s.term && campaign.Event > s.crashed.Event:
		return "candidate"
	}
	return "follower"
}

// describeLog returns "1-3:t1 4:t2".
func (s *server) describeLog() string {
	var runs []string
	for end := len(s.log); end > 0 && len(runs) < runsMax; {
		start, term := end-1, s.log[end-1].Term
		for start > 0 && s.log[start-1].Term == term {
			start--
		}
		if start == end-1 {
			runs = append(runs, fmt.Sprintf("%d:t%d", s.first+start, term))
		} else {
			runs = append(runs, fmt.Sprintf("%d-%d:t%d", s.first+start, s.first+end-1, term))
		}
		end = start
	}
	if runs == nil {
		return "empty"
	}
	slices.Reverse(runs)
	return strings.Join(runs, " ")
}
