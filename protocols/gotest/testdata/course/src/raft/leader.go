package raft

import (
	"math/rand"
	"time"
)

const (
	heartbeatInterval = 100 * time.Millisecond
	maxBatch          = 6 // entries in one AppendEntries
)

func (rf *Raft) heartbeats(term int) {
	if bug == "silent" {
		return // wrong: silent
	}
	for {
		rf.broadcast(term)
		rf.mu.Lock()
		leads := rf.leads(term)
		rf.mu.Unlock()
		if !leads {
			return
		}
		time.Sleep(heartbeatInterval)
	}
}

func (rf *Raft) broadcast(term int) {
	for peer := range rf.peers {
		if peer != rf.me {
			go rf.replicate(peer, term)
		}
	}
}

// replicate sends peer one request, if this server still leads in term.
func (rf *Raft) replicate(peer, term int) {
	rf.mu.Lock()
	j := &rf.hard.journal
	prev := rf.nextIndex[peer] - 1
	leads := rf.leads(term)
	if bug == "deposed-leader" && !rf.dead && prev <= j.lastIndex() {
		leads, term = true, rf.hard.curTerm // wrong: deposed-leader
	}
	switch {
	case !leads:
		rf.mu.Unlock()
	case prev < j.snapshotIndex:
		args := &InstallSnapshotArgs{term, rf.me, j.snapshotIndex, j.snapshotTerm, rf.snapshot}
		rf.mu.Unlock()
		rf.sendSnapshot(peer, args)
	default:
		args := &AppendEntriesArgs{term, rf.me, prev, j.term(prev), j.after(prev), rf.committedIdx}
		rf.mu.Unlock()
		if len(args.Entries) > maxBatch {
			args.Entries = args.Entries[:maxBatch]
		}
		rf.sendEntries(peer, args)
	}
}

func (rf *Raft) sendEntries(peer int, args *AppendEntriesArgs) {
	var reply AppendEntriesReply
	if !rf.peers[peer].Call("Raft.AppendEntries", args, &reply) {
		return
	}
	rf.mu.Lock()
	defer rf.mu.Unlock()
	rf.observeReply(reply.Term)
	if !rf.leads(args.Term) {
		return
	}
	if reply.Success {
		match := args.PrevLogIndex + len(args.Entries)
		if bug == "match-index" {
			match = rf.hard.journal.lastIndex() // wrong: match-index
		}
		rf.acknowledge(peer, match)
		return
	}
	next := reply.RetryFrom
	if bug == "no-backup" {
		return // wrong: no-backup
	}
	if bug == "slow-backup" && rand.Intn(8) > 0 {
		return // wrong: slow-backup
	} else if bug == "slow-backup" {
		next = args.PrevLogIndex
	}
	if next <= rf.matchIndex[peer] {
		next = rf.matchIndex[peer] + 1
	}
	if next < rf.nextIndex[peer] {
		rf.nextIndex[peer] = next
		go rf.replicate(peer, args.Term)
	}
}

// acknowledge notes that peer has the log up to match, and sends it more if it lacks a whole batch.
func (rf *Raft) acknowledge(peer, match int) {
	if match <= rf.matchIndex[peer] {
		return
	}
	rf.matchIndex[peer], rf.nextIndex[peer] = match, match+1
	rf.advanceCommit()
	if rf.hard.journal.lastIndex()-match >= maxBatch {
		go rf.replicate(peer, rf.hard.curTerm)
	}
}

func (rf *Raft) advanceCommit() {
	j := &rf.hard.journal
	for index := j.lastIndex(); index > rf.committedIdx; index-- {
		copies := 1
		if bug == "no-self-count" {
			copies = 0 // wrong: no-self-count
		}
		for peer, match := range rf.matchIndex {
			if peer != rf.me && match >= index {
				copies++
			}
		}
		countable := j.term(index) == rf.hard.curTerm
		if bug == "old-term" {
			countable = true // wrong: old-term
		}
		if countable && copies > len(rf.peers)/2 {
			rf.commit(index)
		}
	}
}
