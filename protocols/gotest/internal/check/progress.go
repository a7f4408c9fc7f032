package check

import (
	"slices"
	"time"

	"quorumlab/protocols/gotest/internal/guest/event"
)

// No moment of a run breaks liveness. So these checks run only once the course's test has failed, and look for a server that has
// been stuck until then.
const (
	stuckFor      = 2 * time.Second
	rejectionsMin = 10
)

func (c *Checker) explainFailure() {
	if c.isMisapplied() {
		c.findings = append(c.findings, c.misapplied)
	}
	for _, s := range c.servers {
		if s.group == nil || s.group.killed {
			continue
		}
		if !c.evidence[logReading].renumbered {
			c.checkApplyProgress(s)
		}
		if s.role() != "leader" {
			continue
		}
		replies := c.repliesTo(s)
		for _, follower := range s.group.members {
			c.checkRepair(s, replies[follower.me])
			c.checkSnapshots(s, follower)
		}
		c.checkCommitProgress(s, replies)
	}
}

// repliesTo returns, for each member, the AppendEntries requests of a leader's term whose replies it has got. It leaves out
// heartbeats that say nothing of the log.
func (c *Checker) repliesTo(s *server) [][]*call {
	replies := make([][]*call, len(s.group.members))
	for i := range c.calls {
		r := &c.calls[i]
		answered := r.returned.Event != 0 && r.replyTerm <= s.term && (r.success || r.refusal) && r.rpc.Index != event.Unknown
		if r.from == s && r.to.group == s.group && r.rpc.Method == event.AppendEntries && r.rpc.Term == s.term && answered {
			replies[r.to.me] = append(replies[r.to.me], r)
		}
	}
	return replies
}

func (r *call) prevIndex() int { return r.rpc.Index - r.rpc.Entries }

// checkRepair looks for a follower that still rejects every request.
func (c *Checker) checkRepair(s *server, replies []*call) {
	start := len(replies)
	for start > 0 && !replies[start-1].success {
		start--
	}
	rejected := replies[start:]
	if len(rejected) < rejectionsMin {
		return
	}
	first, last := rejected[0], rejected[len(rejected)-1]
	if c.now.At-last.returned.At > stuckFor/2 || last.returned.At-first.returned.At < stuckFor {
		return
	}
	// The leader has made no progress since it first heard that this index is rejected.
	lowest := slices.MinFunc(rejected, func(a, b *call) int { return a.prevIndex() - b.prevIndex() })
	again := slices.IndexFunc(rejected, func(r *call) bool { return r.sent.Event > lowest.returned.Event })
	if again >= 0 && len(rejected)-again >= rejectionsMin && last.returned.At-lowest.returned.At >= stuckFor {
		c.reportStuckRepair(s, lowest, rejected[again:])
	} else if lowest.prevIndex() < first.prevIndex() {
		c.reportSlowRepair(s, rejected, lowest)
	}
}

// checkSnapshots looks for a follower to which a leader still sends snapshots, and no entries.
func (c *Checker) checkSnapshots(s, follower *server) {
	var answered []*call
	for i := range c.calls {
		switch r := &c.calls[i]; {
		case r.from != s || r.to != follower || r.rpc.Term != s.term || r.returned.Event == 0 || r.replyTerm > s.term:
		case r.rpc.Method == event.InstallSnapshot:
			answered = append(answered, r)
		case r.rpc.Entries > 0 && !r.refusal:
			answered = nil
		}
	}
	if len(answered) < rejectionsMin {
		return
	}
	first, last := answered[0], answered[len(answered)-1]
	if c.now.At-last.returned.At > stuckFor/2 || last.returned.At-first.returned.At < stuckFor {
		return
	}
	if f, isNew := c.report(stuckSnapshot, termReading); isNew {
		f.Moment = last.returned
		f.say("%s gets %d replies to InstallSnapshot from %s, and never goes on to the entries after the snapshot", s.name, len(answered), follower.name)
		f.Hint = "After any reply in the current term, move nextIndex past the snapshot. That includes a follower that has it already, " +
			"because an earlier reply was lost."
		f.cite(first.returned, "%s gets %s's first reply to a snapshot.", s.name, follower.name)
		f.cite(last.returned, "%s gets the last.", s.name)
	}
}

func (c *Checker) reportStuckRepair(s *server, lowest *call, later []*call) {
	f, first := c.report(stuckRepair, successReading)
	if !first {
		return
	}
	follower, index := lowest.to.name, lowest.prevIndex()
	f.Moment = later[0].sent
	f.say("%s rejects a request with prevLogIndex %d, and %s never tries an earlier index, though %d more requests are rejected",
		follower, index, s.name, len(later))
	f.Hint = "After a rejection, nextIndex must end up below what it was for that request. Check the conflict index that the follower " +
		"returns, and how the leader uses it. If the logs do match there, check the follower's test of prevLogTerm."
	f.cite(lowest.sent, "%s sends %s to %s with prevLogIndex %d.", s.name, lowest.name, follower, index)
	f.cite(lowest.returned, "%s gets %s's rejection.", s.name, follower)
	f.cite(f.Moment, "%s tries again with prevLogIndex %d.", s.name, later[0].prevIndex())
}

func (c *Checker) reportSlowRepair(s *server, rejected []*call, lowest *call) {
	f, first := c.report(slowRepair, successReading)
	if !first {
		return
	}
	start, last := rejected[0], rejected[len(rejected)-1]
	f.Moment = last.returned
	f.say("%s has backed up to index %d from %d in %d requests, and %s still rejects them when the test gives up",
		s.name, lowest.prevIndex(), start.prevIndex(), len(rejected), start.to.name)
	f.Hint = "Make the follower return the first index of its conflicting term, or its log's length, and move nextIndex there. Retry at once."
	f.cite(start.returned, "%s gets %s's first rejection, for prevLogIndex %d.", s.name, start.to.name, start.prevIndex())
	f.cite(last.returned, "%s gets the last, for prevLogIndex %d.", s.name, last.prevIndex())
}

// checkCommitProgress looks for an entry of the leader's term that a majority acknowledged long ago, and that it has not committed.
func (c *Checker) checkCommitProgress(s *server, replies [][]*call) {
	index := max(s.commit+1, s.first)
	for index <= s.last() && s.termAt(index) != s.term {
		index++
	}
	var acks []*call
	for _, from := range replies {
		if i := slices.IndexFunc(from, func(r *call) bool { return r.success && r.rpc.Entries > 0 && r.rpc.Index >= index }); i >= 0 && from[i].to != s {
			acks = append(acks, from[i])
		}
	}
	slices.SortFunc(acks, func(a, b *call) int { return a.returned.Event - b.returned.Event })
	needed := len(s.group.members) / 2
	if index > s.last() || needed == 0 || len(acks) < needed || c.now.At-acks[needed-1].returned.At < stuckFor/2 {
		return
	}
	f, first := c.report(neverCommitted, commitReading, successReading)
	if !first {
		return
	}
	f.Moment = acks[needed-1].returned
	f.say("%s never commits entry %d from its current term %d, though a majority has acknowledged it", s.name, index, s.term)
	f.Hint = "After each successful reply, update matchIndex and look for a new commitIndex. Count the leader itself, and do not stop " +
		"looking at an entry of an earlier term."
	for _, r := range acks[:needed] {
		f.cite(r.returned, "%s gets %s's acknowledgement of entries up to %d.", s.name, r.to.name, r.rpc.Index)
	}
	f.cite(f.Moment, "That makes a majority, but its commit index stays at %d.", s.commit)
}
