// Package check decides whether a run satisfies its workload, and cites the messages at fault.
//
// A check has two stages. The verdict comes from the clients' operations, by the workload's rule. An operation that timed out has
// an unknown outcome, so the rule must allow it to have taken effect, or not. Then, for a failure, the explanation searches the
// messages between nodes and services for a known cause, such as a stale read or state that a kill erased. It adds citations and
// a hint, and never changes the verdict. Most files of this package recognize one such cause.
//
// For example, in g-counter the additions 2 and 3 are acknowledged, and an addition of 4 times out. A final read may return 5 or 9.
// If it returns 3, [Run] reports a "wrong counter", and cites that response. If the messages show that one node's write to a
// key-value service replaced another's, the finding cites those too.
//
// A run in which nothing could have gone wrong doesn't pass: without any acknowledged addition, the finding is [trace.NotChecked].
//
// The rules are those of Maelstrom's doc/workloads.md and doc/protocol.md. Its own checkers enforce only some of them, and
// [Options.Maelstrom] selects those.
package check

import (
	"cmp"
	"slices"
	"time"

	"quorumlab/protocols/internal/trace"
)

// The isolation levels of txn-rw-register.
const (
	ReadUncommitted = "read-uncommitted"
	ReadCommitted   = "read-committed"
)

// Options say what a run must satisfy, besides its workload.
type Options struct {
	Model        string   // the isolation level of txn-rw-register
	Availability float64  // the fraction of operations that must succeed, from 0 to 1
	Nemesis      []string // the faults that must have been injected

	// Maelstrom replaces the specification's rules with those of Maelstrom 0.2.4's checkers, which come from Jepsen 0.3.7.
	Maelstrom bool
}

// A Report is the result of a check.
type Report struct {
	// Findings has at most one of each kind, and the most telling first within each severity. It is empty if the run
	// passed.
	Findings []trace.Finding

	// Latency is how long values took to reach every node. It is nil except for broadcast and g-set.
	Latency *Latency
}

// Latency has two of the stable latencies of Jepsen's set-full checker.
type Latency struct{ Median, Max time.Duration }

// Run checks a run whose workload finished. The same run always gives the same report.
func Run(run *trace.Run, o Options) Report {
	if len(run.Ops) == 0 {
		return Report{Findings: []trace.Finding{nothingChecked("no client sent a request", runLonger)}}
	}
	var r Report
	switch run.Workload {
	case "echo":
		r.Findings = checkEcho(run, o)
	case "unique-ids":
		r.Findings = checkIDs(run, o)
	case "broadcast":
		r = checkSet(run, o, setTerms{write: "broadcast", value: "message", read: "messages"})
	case "g-set":
		r = checkSet(run, o, setTerms{write: "add", value: "element", read: "value"})
	case "g-counter", "pn-counter":
		r.Findings = checkCounter(run, o)
	case "lin-kv":
		r.Findings = checkRegisters(run, o)
	case "kafka":
		r.Findings = checkLog(run, o)
	case "txn-rw-register":
		r.Findings = checkTransactions(run, o)
	}
	r.Findings = append(r.Findings, checkRequestTypes(run, o)...)
	r.Findings = append(r.Findings, checkAvailability(run, o.Availability)...)
	if !o.Maelstrom {
		r.Findings = slices.Concat(r.Findings, checkSilentNodes(run), checkFinalReads(run), checkNemesis(run, o.Nemesis))
	}
	r.Findings = ranked(r.Findings)
	return r
}

// ranked sorts findings by severity, with the idle ones last, and keeps the first of each kind. A failure is a verdict, so it replaces
// any NotChecked.
func ranked(findings []trace.Finding) []trace.Finding {
	rank := func(f trace.Finding) trace.Severity {
		if Idle(&f) {
			return trace.NotChecked + 1
		}
		return f.Severity
	}
	slices.SortStableFunc(findings, func(a, b trace.Finding) int { return cmp.Compare(rank(a), rank(b)) })
	var kept []trace.Finding
	for _, f := range findings {
		replaced := f.Severity == trace.NotChecked && findings[0].Severity == trace.Failure
		repeated := slices.ContainsFunc(kept, func(k trace.Finding) bool { return k.Kind == f.Kind })
		if !replaced && !repeated {
			kept = append(kept, f)
		}
	}
	return kept
}

const runLonger = "Raise --time-limit or --rate."

// nothingChecked is the finding of a run that is too short or too broken to have a verdict.
func nothingChecked(reason, hint string) trace.Finding {
	return trace.Finding{Severity: trace.NotChecked, Kind: nothingToCheck, Text: reason, Hint: hint}
}
