// Package raft implements Figures 2 and 13 of the Raft paper, with bugs that the environment variable BUG turns on.
package raft

import (
	"log"
	"os"
	"sync"
	"time"

	"course/labrpc"
)

var (
	bug     = os.Getenv("BUG")
	verbose = os.Getenv("VERBOSE") == "1"
)

const nobody = -1

type role int

const (
	follower role = iota
	candidate
	leader
)

// hard is the state that survives a crash.
type hard struct {
	curTerm, voteFor int
	journal          journal
}

type Raft struct {
	mu        sync.Mutex
	peers     []*labrpc.ClientEnd
	me        int
	persister *Persister
	applyable *sync.Cond // signaled when committedIdx or dead changes

	hard         hard
	snapshot     []byte
	role         role
	votes        int
	deadline     time.Time // of the next election
	committedIdx int
	lastApplied  int
	nextIndex    []int
	matchIndex   []int
	dead         bool
}

// Make starts a server, which sends what it commits to applyCh, and closes that channel after Kill.
func Make(peers []*labrpc.ClientEnd, me int, persister *Persister, applyCh chan ApplyMsg) *Raft {
	rf := &Raft{peers: peers, me: me, persister: persister, hard: hard{voteFor: nobody}}
	rf.applyable = sync.NewCond(&rf.mu)
	rf.nextIndex = make([]int, len(peers))
	rf.matchIndex = make([]int, len(peers))
	rf.restore()
	rf.resetTimer()
	causeSideEffects()
	go rf.ticker()
	go rf.applier(applyCh)
	return rf
}

// GetState returns the current term, and whether this server believes that it leads.
func (rf *Raft) GetState() (int, bool) {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	return rf.hard.curTerm, rf.role == leader
}

// Start proposes a command. It returns the command's index, the term, and whether this server leads.
func (rf *Raft) Start(command interface{}) (int, int, bool) {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	if !rf.leads(rf.hard.curTerm) {
		return -1, rf.hard.curTerm, false
	}
	j := &rf.hard.journal
	j.entries = append(j.entries, entry{Term: rf.hard.curTerm, Command: command})
	rf.persist()
	rf.broadcast(rf.hard.curTerm)
	return j.lastIndex(), rf.hard.curTerm, true
}

func (rf *Raft) Kill() {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	rf.dead = true
	rf.applyable.Signal()
}

func (rf *Raft) killed() bool {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	return rf.dead
}

// The caller of each method below holds rf.mu.

func (rf *Raft) leads(term int) bool {
	return !rf.dead && rf.role == leader && rf.hard.curTerm == term
}

// observe steps down if a message has a later term.
func (rf *Raft) observe(term int) {
	if term <= rf.hard.curTerm {
		return
	}
	if rf.role == leader {
		if bug == "relock" {
			rf.mu.Lock() // wrong: relock
		}
		rf.resetTimer()
	}
	rf.role, rf.hard.curTerm, rf.hard.voteFor = follower, term, nobody
	rf.persist()
}

func (rf *Raft) observeReply(term int) {
	if bug == "term-back" && term != rf.hard.curTerm {
		rf.role, rf.hard.curTerm, rf.hard.voteFor = follower, term, nobody // wrong: term-back
		rf.persist()
	}
	rf.observe(term)
}

// follow reports whether a leader's request is current. If so, this server follows that leader.
func (rf *Raft) follow(term int) bool {
	rf.observe(term)
	if term < rf.hard.curTerm {
		return false
	}
	rf.role = follower
	rf.resetTimer()
	return true
}

func (rf *Raft) logf(format string, args ...interface{}) {
	if verbose {
		log.Printf("server %d, term %d: "+format, append([]interface{}{rf.me, rf.hard.curTerm}, args...)...)
	}
}
