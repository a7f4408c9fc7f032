package check

import (
	"slices"

	"quorumlab/protocols/gotest/internal/guest/event"
)

// A reading is a part of the events that rests on a guess.
type reading int

const (
	termReading      reading = iota // is what GetState and Start return
	voteReading                     // is the candidate, after a vote is granted
	logReading                      // has each command where Start says
	commitReading                   // is never before a leader's snapshot
	voteRPCReading                  // has a term, and says whether the vote is granted
	appendRPCReading                // has the entries of the leader's log, at their indexes
	successReading                  // an AppendEntries reply has such a field
	saveReading                     // a save has what is in memory, and not what is about to be
	logSaveReading                  // and so it is with the log
	readings
)

// evidence counts the comparisons of a reading with something that is known.
type evidence struct {
	agree, differ int

	// doubted says that a log which starts with a snapshot broke Log Matching. Either its index is misread, or the code is wrong, and
	// then the course's test fails too. Of saves, it says that one came just before the term changed, and another just after. That is
	// so with a setter for each field, which is read rightly, and with saves that are one step behind, which look like a bug.
	doubted bool
	// refuted says that one event has shown the reading to be wrong, however many agree.
	refuted bool
	// renumbered says that Start does not count the log's no-op entries, so that only requests can confirm its indexes.
	renumbered bool
}

func (e *evidence) add(agrees bool) {
	if agrees {
		e.agree++
	} else {
		e.differ++
	}
}

// agreementsPerDifference is how rare differences must be. A bug causes some, and so does a change just after a function returns.
const agreementsPerDifference = 20

func (c *Checker) trusts(r reading, coursePassed bool) bool {
	e := c.evidence[r]
	switch r {
	case logReading:
		requests := c.evidence[appendRPCReading]
		if e.doubted && coursePassed || e.renumbered && (requests.agree == 0 || requests.differ > 0) {
			return false
		}
		return e.agree > 0 && e.differ == 0 && c.trusts(termReading, coursePassed)
	case commitReading:
		return e.agree > 0 && e.differ == 0 && c.trusts(logReading, coursePassed) && c.trusts(appendRPCReading, coursePassed)
	case successReading:
		return e.differ == 0 && c.trusts(appendRPCReading, coursePassed)
	case saveReading:
		return e.differ == 0 && !(e.doubted && slices.ContainsFunc(c.findings, func(f *Finding) bool { return f.Says == persistentState }))
	case logSaveReading:
		return e.differ == 0 && c.trusts(saveReading, coursePassed)
	case appendRPCReading:
		return e.agree > e.differ*agreementsPerDifference && c.trusts(logReading, coursePassed)
	}
	return !e.refuted && e.agree > e.differ*agreementsPerDifference
}

// accepted compares Start's results with the state.
func (c *Checker) accepted(s *server, e *event.Event) {
	if e.Index < 0 { // Start is not written yet
		return
	}
	c.evidence[termReading].add(s.term == e.Entry.Term)
	c.evidence[commitReading].add(s.commit != event.Unknown)
	s.group.elected = true
	if s.term > e.Entry.Term || s.first > e.Index { // it has moved on already
		return
	}
	has := func(index int) bool {
		entry, ok := s.at(index)
		return ok && entry.Term == e.Entry.Term && (entry.Command == 0 || entry.Command == e.Entry.Command)
	}
	// Another command may have been appended before Start returned. That can be told only if commands can be compared.
	log := &c.evidence[logReading]
	exact := has(e.Index) && (e.Index == s.last() || e.Entry.Command != 0)
	log.add(exact || e.Index < s.last() && has(s.last()))
	log.renumbered = log.renumbered || !exact
}

// weighEntries compares an AppendEntries request with its sender's log.
func (c *Checker) weighEntries(s *server, rpc event.RPC) {
	switch {
	case rpc.Method != event.AppendEntries || s.first == event.Unknown || rpc.Entries == 0: // a heartbeat may be a separate RPC
	case rpc.Index == event.Unknown:
		c.evidence[appendRPCReading].add(false)
	case s.term == rpc.Term && rpc.Index >= s.first:
		entry, _ := s.at(rpc.Index)
		c.evidence[appendRPCReading].add(entry == rpc.Last)
	}
}

// weighSave looks for code that saves new values first, and assigns them afterwards. Its saves look one step behind.
func (c *Checker) weighSave(s *server, before state) {
	switch d := s.disk; {
	case !d.recent || c.now.At-d.At > causeWindow/10:
	case s.term > before.term:
		c.evidence[saveReading].add(d.term > before.term)
		c.evidence[saveReading].doubted = c.evidence[saveReading].doubted || c.now.At-d.unchangedAt < causeWindow/100
	case s.leads() && s.first == before.first && s.last() > before.last():
		c.evidence[logSaveReading].add(d.end.index > before.last())
	}
}

// Unchecked returns a sentence for each group of rules that the run had use for, and that could not be checked.
func (c *Checker) Unchecked(coursePassed bool) (sentences []string) {
	fails := func(r reading) bool {
		e := c.evidence[r]
		return e.agree+e.differ > 0 && !c.trusts(r, coursePassed)
	}
	if c.missedMake {
		return []string{"No rule was checked, because raft.Make does not have the course's parameters."}
	}
	if fails(termReading) {
		return append(sentences, "Most of the rules were not checked, because no field of Raft "+
			"with a name like currentTerm has the term that GetState returns.")
	}
	if c.replicates && !c.appends || coursePassed && slices.ContainsFunc(c.servers, func(s *server) bool { return s.group.hasUnseenLeader() }) {
		return append(sentences, "The rules for leaders, the log and commitment were not checked, because no RPC with a name like "+
			"AppendEntries and a field Term was sent.")
	}
	if c.missedSave {
		sentences = append(sentences, "Persistence was not checked, because the state is saved by no method of Persister with a name like Save.")
	}
	if fails(saveReading) || fails(logSaveReading) && !fails(logReading) {
		sentences = append(sentences, "Whether votes and entries are saved in time was not checked, because the state is saved before "+
			"its fields are assigned. That is right only if the new values are what is saved.")
	}
	if fails(voteRPCReading) {
		sentences = append(sentences, "The rules of elections were not checked, because RequestVote's messages could not be read. "+
			"They need that name, and the fields Term and VoteGranted. A pre-vote needs a name or a bool like PreVote.")
	}
	if fails(voteReading) {
		sentences = append(sentences, "Whether votes are saved was not checked, because no field of Raft with a name like votedFor has "+
			"the candidate after a vote.")
	}
	switch {
	case fails(logReading):
		return append(sentences, "The rules of the log and of commitment were not checked, because the log could not be read. That needs "+
			"a slice with a name like log, which has each command at the index that Start returns. After a snapshot, it also needs "+
			"an Index in each entry, or a field like lastIncludedIndex. If you have those, check the index that Start returns.")
	case c.evidence[logReading].agree == 0: // Start has accepted no command
	case fails(appendRPCReading) || c.replicates && c.evidence[appendRPCReading].agree == 0:
		return append(sentences, "The rules of acknowledgements and of commitment were not checked, because the fields PrevLogIndex "+
			"and Entries of AppendEntries are missing, or do not agree with the leader's log.")
	case fails(commitReading) && c.evidence[appendRPCReading].agree > 0:
		sentences = append(sentences, "The rules of commitment were not checked, because no field of Raft with a name like commitIndex has "+
			"the index of the last committed entry.")
	}
	if c.evidence[successReading].differ > 0 {
		sentences = append(sentences, "Whether acknowledged entries are saved and kept was not checked, because the reply to "+
			"AppendEntries has no bool with a name like Success.")
	}
	return sentences
}

// hasUnseenLeader reports whether a group, which may be nil, has had a leader whose requests were not recognized.
func (g *group) hasUnseenLeader() bool {
	return g != nil && g.elected && len(g.members) > 1 && len(g.leaders) == 0
}

// Saves reports whether the run has a Raft, and whether any has saved its state.
func (c *Checker) Saves() (hasRaft, saves bool) {
	for _, s := range c.servers {
		hasRaft = hasRaft || s.group != nil
	}
	return hasRaft, c.saves
}
