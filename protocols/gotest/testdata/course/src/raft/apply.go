package raft

// An ApplyMsg gives the service a committed command, or a snapshot to start from.
type ApplyMsg struct {
	CommandValid bool
	Command      interface{}
	CommandIndex int

	SnapshotValid bool
	Snapshot      []byte
	SnapshotIndex int
}

// commit raises the commit index, and never lowers it.
func (rf *Raft) commit(index int) {
	if index > rf.committedIdx {
		rf.committedIdx = index
		rf.logf("commits up to %d", index)
		if bug == "lazy-follower" && rf.role != leader {
			return // wrong: lazy-follower
		}
		rf.applyable.Signal()
	}
}

func (rf *Raft) applier(applyCh chan ApplyMsg) {
	if bug != "parallel-apply" {
		defer close(applyCh)
	}
	for {
		msg, ok := rf.awaitCommitted()
		if !ok {
			return
		}
		if bug == "parallel-apply" {
			go send(applyCh, msg) // wrong: parallel-apply
			continue
		}
		applyCh <- msg
	}
}

func send(applyCh chan ApplyMsg, msg ApplyMsg) { applyCh <- msg }

// awaitCommitted returns the next thing to apply, or false after Kill.
func (rf *Raft) awaitCommitted() (ApplyMsg, bool) {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	for !rf.dead && rf.lastApplied >= rf.committedIdx {
		rf.applyable.Wait()
	}
	if rf.dead {
		return ApplyMsg{}, false
	}
	j := &rf.hard.journal
	if rf.lastApplied < j.snapshotIndex {
		rf.lastApplied = j.snapshotIndex
		return ApplyMsg{SnapshotValid: true, Snapshot: rf.snapshot, SnapshotIndex: rf.lastApplied}, true
	}
	rf.lastApplied++
	if bug == "apply-index" {
		return ApplyMsg{CommandValid: true, Command: j.at(rf.lastApplied).Command, CommandIndex: rf.lastApplied - 1}, true // wrong: apply-index
	}
	return ApplyMsg{CommandValid: true, Command: j.at(rf.lastApplied).Command, CommandIndex: rf.lastApplied}, true
}
