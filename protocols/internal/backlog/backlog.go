// Package backlog is how the nodes of an engine tell a composed system which jobs they hold. A system's audit waits for those jobs, and
// does not count them as lost.
package backlog

import (
	"strings"

	"quorumlab/protocols/engine"
)

// A Holder is a node that can hold jobs: a queue's server or consumer, or a server that finishes commands in the background.
type Holder interface{ Backlog() []Share }

// A Share is what one node knows about one queue or partition.
type Share struct {
	Name  string   // as in "it waits in partition 0"; the same on all nodes
	Jobs  []string // the text of each job, oldest first
	First int      // in a log, the offset of Jobs[0]. A consumer gives the offset of its next unfinished job, or -1 if it has none
	Early bool     // the server gives up a job before its consumer has finished it; from a consumer, before it has received it

	// The rest is set by servers.
	Term      int  // of several servers' shares, the one with the highest term is current
	Serves    bool // the server is in charge of the queue in that term, so it knows all of its jobs
	Log       bool // jobs stay after they are processed, and offsets say which are left
	Committed int  // the offset that the consumers have committed, or -1
	Skips     bool // without a committed offset, a new consumer starts at the end
	Parked    bool // no consumer takes these jobs, as in a dead-letter queue
}

// A Rejecter is a consumer that can give a job back to its queue. After Reject, the job's timer ends it as a failure.
type Rejecter interface{ Reject(timer any) }

// A Table is a database server whose rows can be jobs, as in an outbox.
type Table interface {
	// Matching returns the committed rows that satisfy the condition of a client's command, whatever its limit.
	Matching(command any) Share
}

// A Group is a set of consumers that gets every job, and keeps its own offsets.
type Group struct {
	Name    string
	Members []engine.NodeID
}

// A Grouped is a node of a log that several groups can consume. Unless SetGroups is called before its first step, there is one group.
type Grouped interface{ SetGroups([]Group) }

const groupMark = "'s backlog in "

// NameFor returns the name of a group's share of a partition. The group's name is empty if there is only one.
func NameFor(group, partition string) string {
	if group == "" {
		return partition
	}
	return group + groupMark + partition
}

// Group returns the name that was given to [NameFor].
func (s *Share) Group() string {
	if group, _, named := strings.Cut(s.Name, groupMark); named {
		return group
	}
	return ""
}
