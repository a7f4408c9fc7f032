// Package syllabus maps the built-in lessons to a 12-week course and to the chapters of Martin Kleppmann's Designing Data-Intensive
// Applications (first edition, O'Reilly, 2017).
package syllabus

// Chapters are the book's chapter titles. Chapter n is at index n-1.
var Chapters = [...]string{
	"Reliable, Scalable, and Maintainable Applications",
	"Data Models and Query Languages",
	"Storage and Retrieval",
	"Encoding and Evolution",
	"Replication",
	"Partitioning",
	"Transactions",
	"The Trouble with Distributed Systems",
	"Consistency and Consensus",
	"Batch Processing",
	"Stream Processing",
	"The Future of Data Systems",
}

// A Week is one week of the course.
type Week struct {
	Title    string
	Readings []Reading
}

// A Reading pairs a lesson with a section of the book.
type Reading struct {
	Lesson   string // the lesson's ID
	Chapter  int    // from 1
	Section  string // a heading in that chapter
	Coverage Coverage
}

// Coverage says how closely a section of the book matches a lesson.
type Coverage int

const (
	Covered    Coverage = iota // the section discusses the lesson's topic
	Background                 // the book has little or nothing on the topic, and this section is the closest
)

// Weeks is the course. It lists the lessons in the site's order, so a lesson's "Next" link agrees with it.
var Weeks = [...]Week{
	{"Fundamentals", []Reading{
		{"introduction", 1, "Thinking About Data Systems", Covered},
		{"what-breaks", 8, "Faults and Partial Failures", Covered},
	}},
	{"Consensus with Raft", []Reading{
		{"elections", 9, "Fault-Tolerant Consensus", Covered},
		{"replicated-log", 9, "Total Order Broadcast", Covered},
		{"commit-is-a-promise", 9, "Fault-Tolerant Consensus", Covered},
		{"reads-and-leases", 9, "Implementing Linearizable Systems", Covered},
		{"membership-and-snapshots", 5, "Setting Up New Followers", Background},
	}},
	{"Transactions", []Reading{
		{"isolation-levels", 7, "Weak Isolation Levels", Covered},
		{"locking-and-mvcc", 7, "Serializability", Covered},
		{"two-phase-commit", 9, "Atomic Commit and Two-Phase Commit (2PC)", Covered},
		{"three-phase-commit", 9, "Atomic Commit and Two-Phase Commit (2PC)", Covered},
		{"saga-orchestrated", 12, "Timeliness and Integrity", Background},
		{"saga-choreographed", 12, "Designing Applications Around Dataflow", Background},
		{"commit-or-saga", 7, "The Meaning of ACID", Background},
		{"find-a-bad-run", 8, "System Model and Reality", Background},
	}},
	{"Messaging and time", []Reading{
		{"calls-and-timeouts", 4, "Dataflow Through Services: REST and RPC", Covered},
		{"message-queue", 11, "Messaging Systems", Covered},
		{"partitioned-log", 11, "Partitioned Logs", Covered},
		{"acked-and-kept", 5, "Synchronous Versus Asynchronous Replication", Covered},
		{"time-and-order", 8, "Unreliable Clocks", Covered},
		{"broadcast", 9, "Ordering Guarantees", Covered},
	}},
	{"Overload and tail latency", []Reading{
		{"retries", 8, "Timeouts and Unbounded Delays", Background},
		{"circuit-breaker", 1, "Reliability", Background},
		{"load-shedding", 1, "Approaches for Coping with Load", Background},
		{"tail-latency", 1, "Describing Performance", Covered},
	}},
	{"Failure detection and routing", []Reading{
		{"health-checks", 8, "Detecting Faults", Covered},
		{"service-discovery", 9, "Membership and Coordination Services", Covered},
		{"load-balancing", 6, "Request Routing", Background},
		{"gossip", 6, "Request Routing", Background},
	}},
	{"Replication and conflicts", []Reading{
		{"leader-follower", 5, "Problems with Replication Lag", Covered},
		{"fencing", 8, "The Truth Is Defined by the Majority", Covered},
		{"lost-updates", 5, "Detecting Concurrent Writes", Covered},
		{"crdts", 5, "Handling Write Conflicts", Covered},
	}},
	{"Quorums and consistency", []Reading{
		{"quorums", 5, "Limitations of Quorum Consistency", Covered},
		{"linearizability", 9, "Linearizability", Covered},
		{"consistency-models", 9, "Ordering and Causality", Covered},
		{"cap", 9, "The Cost of Linearizability", Covered},
		{"regions", 5, "Use Cases for Multi-Leader Replication", Covered},
	}},
	{"Partitioning and event sourcing", []Reading{
		{"sharding", 6, "Partitioning of Key-Value Data", Covered},
		{"rebalancing", 6, "Rebalancing Partitions", Covered},
		{"cross-shard", 7, "Snapshot Isolation and Repeatable Read", Covered},
		{"event-sourcing", 11, "Event Sourcing", Covered},
	}},
	{"Paxos and Google’s systems", []Reading{
		{"paxos", 9, "Fault-Tolerant Consensus", Background},
		{"raft-beside-paxos", 9, "Fault-Tolerant Consensus", Background},
		{"impossibility", 8, "System Model and Reality", Covered},
		{"gfs", 10, "MapReduce and Distributed Filesystems", Background},
		{"mapreduce", 10, "MapReduce Job Execution", Covered},
		{"bigtable", 3, "SSTables and LSM-Trees", Covered},
	}},
	{"Highly available storage", []Reading{
		{"dynamo", 5, "Sloppy Quorums and Hinted Handoff", Covered},
		{"s3", 10, "MapReduce and Distributed Filesystems", Background},
		{"cassandra", 5, "Leaderless Replication", Covered},
		{"voldemort-and-espresso", 5, "Problems with Replication Lag", Background},
	}},
	{"Operations and outages", []Reading{
		{"traces-and-logs", 1, "Operability: Making Life Easy for Operations", Background},
		{"metrics", 1, "Describing Performance", Covered},
		{"who-is-asking", 12, "The End-to-End Argument for Databases", Background},
		{"the-simplest-system", 1, "Simplicity: Managing Complexity", Covered},
		{"caching", 11, "Keeping Systems in Sync", Background},
		{"rate-limiting", 1, "Approaches for Coping with Load", Background},
		{"retry-storm", 8, "Timeouts and Unbounded Delays", Background},
		{"cold-cache", 1, "Software Errors", Background},
		{"double-charge", 12, "The End-to-End Argument for Databases", Covered},
		{"dual-write", 11, "Keeping Systems in Sync", Covered},
		{"asynchronous-failover", 5, "Handling Node Outages", Covered},
	}},
}

// Lookup returns a lesson's reading and its week, from 1. It returns false for a lesson that is not built in.
func Lookup(lesson string) (r Reading, week int, ok bool) {
	for i, w := range Weeks {
		for _, r := range w.Readings {
			if r.Lesson == lesson {
				return r, i + 1, true
			}
		}
	}
	return Reading{}, 0, false
}
