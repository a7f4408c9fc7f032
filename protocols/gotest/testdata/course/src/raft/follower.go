package raft

type AppendEntriesArgs struct {
	Term         int
	LeaderId     int
	PrevLogIndex int
	PrevLogTerm  int
	Entries      []entry
	LeaderCommit int
}

type AppendEntriesReply struct {
	Term      int
	Success   bool
	RetryFrom int // after a mismatch, the index that the leader should send next
}

func (rf *Raft) AppendEntries(args *AppendEntriesArgs, reply *AppendEntriesReply) {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	if bug == "vote-reset" && args.Term == rf.hard.curTerm {
		rf.hard.voteFor = nobody // wrong: vote-reset
		rf.persist()
	}
	current := rf.follow(args.Term)
	reply.Term = rf.hard.curTerm
	if !current {
		return
	}
	if bug == "panic" {
		rf.logf("gets %v", args.Entries[0]) // wrong: panic
	}
	if reply.RetryFrom, reply.Success = rf.match(args.PrevLogIndex, args.PrevLogTerm); !reply.Success {
		return
	}
	rf.store(args.PrevLogIndex, args.Entries)

	limit := args.PrevLogIndex + len(args.Entries)
	if bug == "follower-commit" {
		limit = rf.hard.journal.lastIndex() // wrong: follower-commit
	}
	if args.LeaderCommit < limit {
		limit = args.LeaderCommit
	}
	rf.commit(limit)
}

// match is the consistency check. After a conflict, the leader backs up over the whole conflicting term.
func (rf *Raft) match(index, term int) (retryFrom int, ok bool) {
	j := &rf.hard.journal
	if index > j.lastIndex() {
		return j.lastIndex() + 1, false
	}
	if bug == "no-consistency-check" {
		return 0, true // wrong: no-consistency-check
	}
	// What a snapshot covers is committed, so every current leader has it too.
	if index < j.snapshotIndex || j.term(index) == term {
		return 0, true
	}
	for index > j.snapshotIndex+1 && j.term(index-1) == j.term(index) {
		index--
	}
	return index, false
}

// store puts entries after the index prev, and saves them.
func (rf *Raft) store(prev int, entries []entry) {
	j := &rf.hard.journal
	if bug == "truncate" && prev >= j.snapshotIndex {
		j.truncate(prev) // wrong: truncate
		rf.persist()
	}
	if bug == "blind-append" {
		prev = j.lastIndex() // wrong: blind-append
	}
	for i, e := range entries {
		index := prev + 1 + i
		if index <= j.snapshotIndex || index <= j.lastIndex() && j.term(index) == e.Term {
			continue
		}
		j.truncate(index - 1)
		j.entries = append(j.entries, entries[i:]...)
		if bug == "unsaved-entries" {
			return // wrong: unsaved-entries
		}
		rf.persist()
		return
	}
}
