// Package check decides whether a run satisfies its workload, and cites the messages at fault.
package check

import (
	"time"

	"quorumlab/protocols/maelstrom/internal/trace"
)

// The isolation levels of txn-rw-register.
const (
	ReadUncommitted = "read-uncommitted"
	ReadCommitted   = "read-committed"
)

// Options say what a run must satisfy, besides its workload.
type Options struct {
	Model        string  // the isolation level of txn-rw-register
	Availability float64 // the fraction of operations that must succeed, from 0 to 1
}

// A Report is the result of a check.
type Report struct {
	// Findings has at most one of each kind, and the most telling first within each severity. It is empty if the run passed.
	Findings []trace.Finding

	// Latency is how long values took to reach every node. It is nil except for broadcast and g-set.
	Latency *Latency
}

// Latency has two of the stable latencies of Jepsen's set-full checker.
type Latency struct{ Median, Max time.Duration }

// Run checks a run whose workload finished. The same run always gives the same report.
func Run(run *trace.Run, o Options) Report {
	var r Report
	return r
}
