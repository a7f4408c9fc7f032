package raft

import (
	"math/rand"
	"time"
)

type RequestVoteArgs struct {
	Term         int
	CandidateId  int
	LastLogIndex int
	LastLogTerm  int
}

type RequestVoteReply struct {
	Term        int
	VoteGranted bool
}

func (rf *Raft) RequestVote(args *RequestVoteArgs, reply *RequestVoteReply) {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	rf.observe(args.Term)
	reply.Term = rf.hard.curTerm

	last := rf.hard.journal.lastIndex()
	lastTerm := rf.hard.journal.term(last)
	upToDate := args.LastLogTerm > lastTerm || args.LastLogTerm == lastTerm && args.LastLogIndex >= last
	if bug == "longer-log" {
		upToDate = upToDate || args.LastLogIndex > last // wrong: longer-log
	}
	free := rf.hard.voteFor == nobody || rf.hard.voteFor == args.CandidateId
	if args.Term < rf.hard.curTerm || !free || !upToDate {
		return
	}
	rf.hard.voteFor = args.CandidateId
	reply.VoteGranted = true
	rf.resetTimer()
	rf.logf("votes for %d", args.CandidateId)
	if bug == "unsaved-vote" {
		return // wrong: unsaved-vote
	}
	rf.persist()
}

func (rf *Raft) resetTimer() {
	rf.deadline = time.Now().Add(time.Duration(300_000+rand.Intn(300_000)) * time.Microsecond)
}

func (rf *Raft) ticker() {
	for !rf.killed() {
		if bug == "busy" {
			for rf.tick() > 0 && !rf.killed() { // wrong: busy
			}
		}
		time.Sleep(rf.tick())
	}
}

// tick starts an election if one is due, and returns the time until the next.
func (rf *Raft) tick() time.Duration {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	if !time.Now().Before(rf.deadline) {
		rf.resetTimer()
		if rf.role != leader && !rf.dead {
			rf.campaign()
		}
	}
	return time.Until(rf.deadline)
}

func (rf *Raft) campaign() {
	rf.hard.curTerm++
	rf.role, rf.hard.voteFor, rf.votes = candidate, rf.me, 1
	rf.persist()
	rf.logf("starts an election")
	last := rf.hard.journal.lastIndex()
	args := &RequestVoteArgs{rf.hard.curTerm, rf.me, last, rf.hard.journal.term(last)}
	for peer := range rf.peers {
		if bug == "locked-call" && peer != rf.me {
			rf.peers[peer].Call("Raft.RequestVote", args, new(RequestVoteReply)) // wrong: locked-call
		}
		if peer != rf.me {
			go rf.askForVote(peer, args)
		}
	}
}

func (rf *Raft) askForVote(peer int, args *RequestVoteArgs) {
	var reply RequestVoteReply
	if !rf.peers[peer].Call("Raft.RequestVote", args, &reply) {
		return
	}
	rf.mu.Lock()
	rf.observeReply(reply.Term)
	if bug == "no-unlock" && rf.role != candidate {
		return // wrong: no-unlock
	}
	current := args.Term == rf.hard.curTerm
	if bug == "stale-votes" {
		current = true // wrong: stale-votes
	}
	if current && rf.role == candidate && reply.VoteGranted && !rf.dead {
		rf.votes++
		if rf.votes > len(rf.peers)/2 {
			rf.becomeLeader()
		}
	}
	rf.mu.Unlock()
}

func (rf *Raft) becomeLeader() {
	rf.role = leader
	rf.logf("wins the election")
	for peer := range rf.peers {
		rf.nextIndex[peer], rf.matchIndex[peer] = rf.hard.journal.lastIndex()+1, 0
	}
	if bug == "endless" {
		for rf.role == leader { // wrong: endless
		}
	}
	if bug == "recursion" {
		explore(100)
	}
	go rf.heartbeats(rf.hard.curTerm)
}

func explore(depth int) bool { return depth == 0 || explore(depth-1) && explore(depth-1) } // wrong: recursion
