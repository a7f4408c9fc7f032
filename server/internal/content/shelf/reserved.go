package shelf

import "slices"

// Reserved reports whether a custom lesson cannot have this ID. A custom lesson with the ID of any other built-in lesson replaces it.
func Reserved(id string) bool { return slices.Contains(reserved, id) }

// reserved lists the built-in directories of the first release that served custom lessons. Never add to it: a teacher may already
// have a lesson with the name of a new built-in one.
var reserved = []string{
	"acked-and-kept", "bigtable", "calls-and-timeouts", "cap", "cassandra", "circuit-breaker", "commit-is-a-promise",
	"commit-or-saga", "crdts", "cross-shard", "dynamo", "elections", "event-sourcing", "fencing", "find-a-bad-run", "gfs", "gossip",
	"health-checks", "interview", "leader-follower", "linearizability", "load-balancing", "load-shedding", "lost-updates",
	"mapreduce", "membership-and-snapshots", "message-queue", "metrics", "partitioned-log", "paxos", "quorums", "raft-beside-paxos",
	"reads-and-leases", "rebalancing", "regions", "replicated-log", "retries", "s3", "saga-choreographed", "saga-orchestrated",
	"service-discovery", "sharding", "tail-latency", "the-simplest-system", "three-phase-commit", "time-and-order", "traces-and-logs",
	"two-phase-commit", "voldemort-and-espresso", "what-breaks", "who-is-asking",
}
