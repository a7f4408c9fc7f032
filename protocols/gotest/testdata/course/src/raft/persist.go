package raft

import "course/labrpc"

// image is the hard state as it is saved.
type image struct {
	Term, Vote                  int
	Entries                     []entry
	SnapshotIndex, SnapshotTerm int
}

func (rf *Raft) persist() {
	j := &rf.hard.journal
	saved := image{rf.hard.curTerm, rf.hard.voteFor, j.entries, j.snapshotIndex, j.snapshotTerm}
	if bug == "forgets-vote" {
		saved.Vote = nobody // wrong: forgets-vote
	}
	if bug == "forgets-log" {
		saved.Entries = nil // wrong: forgets-log
	}
	rf.persister.Save(labrpc.Encode(saved), rf.snapshot)
}

func (rf *Raft) restore() {
	if rf.persister.RaftStateSize() == 0 {
		return
	}
	var saved image
	labrpc.Decode(rf.persister.ReadRaftState(), &saved)
	rf.hard = hard{saved.Term, saved.Vote, journal{saved.Entries, saved.SnapshotIndex, saved.SnapshotTerm}}
	rf.snapshot = rf.persister.ReadSnapshot()
	rf.committedIdx = saved.SnapshotIndex
}
