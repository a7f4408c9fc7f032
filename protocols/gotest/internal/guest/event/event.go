// Package event defines what a test binary reports about its run, and its encoding.
package event

import (
	"math"
	"time"
)

// A Kind says what happened, and which fields of an event are set.
type Kind int

// The kinds. Hosts count from 1, in the order of their Named events, and calls from 1, in the order of their Sent events.
const (
	Named   Kind = iota // Host has the name Text in its network
	Started             // Host starts a process
	Made                // Host makes a Raft, as server Index of the Peers. OK says that its persister has state
	Crashed             // Host
	Killed              // the test stops the Raft of Host without a crash, as it does when it cleans up
	Linked              // OK says whether Host can now reach its Raft peer Peer

	Sent     // Host sends the request of Call to Peer, with RPC, the method in Text and its fields in Detail. OK: the link is up
	Received // Host begins to handle Call
	Replied  // Host has handled Call, with RPC and Detail
	Returned // Call returns at Host; OK says that it has the reply

	Changed  // Host's Raft has a new State, seen by a goroutine that works on Call, if any
	Saved    // Host saves its state. State has the term and the vote, and the log's last entry as if it were the only one
	Accepted // Start returns Index and true at Host; Entry has the term that it returned, and the command
	Applied  // the test receives a message from Host with Index: with OK the command in Entry, and otherwise a snapshot
	Awaited  // the test waits for the next one
	Reported // GetState returns the term in Entry, and OK

	Printed // Text was written to standard output or standard error
	Stalled // Host is paused for Index microseconds before its send on a channel at the place Text
	Spun    // the loop at the place Text never waits

	Failed     // the test fails, and may go on
	Exited     // os.Exit was called; OK says that the status is 0
	Died       // the runtime is about to report a panic or a fatal signal
	TimedOut   // the test has not finished, and Detail has all stack traces
	Deadlocked // goroutine Index waits for a mutex that goroutine Peer locked at the place Text; Detail has all stack traces
)

// Values of Host that are not servers.
const (
	Test = 0  // the test itself, or one of its clerks
	Gone = -1 // a crashed process, whose goroutines the older editions leave running
)

// DeadlockSeconds is how long a wait for a mutex must last to be a deadlock. Code that holds one across RPCs can need 7 s for each.
const DeadlockSeconds = 60

// Unknown is a number that could not be read.
const Unknown = math.MinInt32

// An Event is one thing that happened.
type Event struct {
	Kind         Kind
	At           time.Duration
	Host, Peer   int
	Call, Index  int
	OK           bool
	Text, Detail string
	Peers        []int
	Entry        Entry
	RPC          RPC
	State        State
}

// An Entry is what is compared of a log entry.
type Entry struct {
	Term    int
	Command int // a hash, or 0 unless the command is an int or a string
}

// A Method says which of Raft's RPCs a call is.
type Method int

// The methods.
const (
	Other Method = iota
	RequestVote
	AppendEntries
	InstallSnapshot
)

// An RPC is what Raft's rules need to know of a request or a reply.
type RPC struct {
	Method Method
	Term   int

	// Of an AppendEntries request: how many entries it has, and the last of them with its index. Without any, that is prevLogIndex.
	Entries, Index int
	Last           Entry

	Success int // of a reply: 1 for voteGranted or success, 0 for a refusal, or Unknown
}

// A State is what a Raft's fields hold. Indexes count from 1, as in the paper. Each number may be Unknown.
type State struct {
	Term, Vote, Commit int // Vote is the candidate's position among the peers, or negative for none

	// The log starts at index First, after any snapshot. It is unchanged before index From, and has the Entries from there on.
	First, From int
	Entries     []Entry

	Places Places
}

// A Part is a group of a Raft's fields.
type Part int

// The parts.
const (
	TermPart Part = iota
	VotePart
	LogPart
	CommitPart
	RolePart
	MatchPart
	parts
)

// Places has the line that last assigned each part, as in "raft.go:214" or "log.go:9, called from raft.go:214,", or "".
// For the log, it is the first line since the state was
// last read, because a log is truncated before it is appended to.
type Places [parts]string
