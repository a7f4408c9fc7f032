package raft

type InstallSnapshotArgs struct {
	Term              int
	LeaderId          int
	LastIncludedIndex int
	LastIncludedTerm  int
	Data              []byte
}

type InstallSnapshotReply struct {
	Term int
}

// Snapshot replaces the log up to index, which the service has applied, with snapshot.
func (rf *Raft) Snapshot(index int, snapshot []byte) {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	if j := &rf.hard.journal; index > j.snapshotIndex {
		j.compact(index, j.term(index))
		rf.snapshot = snapshot
		rf.persist()
	}
}

func (rf *Raft) InstallSnapshot(args *InstallSnapshotArgs, reply *InstallSnapshotReply) {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	current := rf.follow(args.Term)
	reply.Term = rf.hard.curTerm
	j := &rf.hard.journal
	if !current || args.LastIncludedIndex <= j.snapshotIndex {
		return
	}
	j.compact(args.LastIncludedIndex, args.LastIncludedTerm)
	if bug == "stale-snapshot" {
		j.entries = nil // wrong: stale-snapshot
	}
	rf.snapshot = args.Data
	rf.persist()
	rf.commit(args.LastIncludedIndex)
}

func (rf *Raft) sendSnapshot(peer int, args *InstallSnapshotArgs) {
	var reply InstallSnapshotReply
	if !rf.peers[peer].Call("Raft.InstallSnapshot", args, &reply) {
		return
	}
	if bug == "endless-snapshot" {
		return // wrong: endless-snapshot
	}
	rf.mu.Lock()
	defer rf.mu.Unlock()
	rf.observeReply(reply.Term)
	if rf.leads(args.Term) {
		rf.acknowledge(peer, args.LastIncludedIndex)
	}
}
