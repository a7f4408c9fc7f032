package gotest

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"time"

	"quorumlab/protocols/gotest/internal/check"
	"quorumlab/protocols/gotest/internal/guest/event"
	"quorumlab/protocols/internal/stacks"
)

// These functions explain a run that the runtime or the watchdog ended, from its stack traces.

func (a *attempt) explain(kind, place, text, hint string, traces ...string) {
	at := cmp.Or(a.stop.Moment, a.last)
	a.finding = &check.Finding{Rule: check.Rule{Kind: kind}, Moment: at, Text: text, Hint: hint, Place: place}
	var parts []string
	for _, trace := range slices.Compact(traces) {
		if trace != "" {
			parts = append(parts, stacks.Brief(trace, isCheckouts))
		}
	}
	a.detail = strings.Join(parts, "\n\n")
}

var library = regexp.MustCompile(`^(runtime|internal|sync|time|testing|reflect|os|syscall|fmt|log|encoding|bytes|strings|sort|slices|maps|math|` +
	`context|container|io|bufio|net|main|quorumlab)[./]|^panic\(|(^|/)(labrpc|labgob|tester1)[./]`)

// isCheckouts reports whether a function, as a stack trace names it, is the checkout's own, and no part of the course's plumbing.
func isCheckouts(function string) bool { return !library.MatchString(function) }

// who names the server whose goroutine stopped the run.
func (a *attempt) who() string {
	if a.stop.Host > 0 {
		return a.checker.Name(a.stop.Host)
	}
	return "the test"
}

func (a *attempt) explainDeadlock() {
	waiter, holder := stacks.Goroutine(a.stop.Detail, a.stop.Index), stacks.Goroutine(a.stop.Detail, a.stop.Peer)
	waits, holds, locked := stacks.Line(waiter, isCheckouts), stacks.Line(holder, isCheckouts), a.stop.Text
	call := strings.Index(holder, "labrpc.(*ClientEnd).Call(")
	facts := fmt.Sprintf("%s waits at %s for a mutex that was locked at %s", a.who(), waits, locked)
	switch state := stacks.State(holder); {
	case locked == "" || waiter == holder && locked == waits && strings.Contains(state, "RWMutex"):
		a.explain("deadlock", waits, fmt.Sprintf("%s waits at %s for a mutex that is never unlocked", a.who(), waits),
			"Some path keeps a read lock, or asks for the write lock while it has one.", waiter)
	case waiter == holder:
		a.explain("deadlock", waits, facts+" by the same goroutine",
			"Go's mutexes are not reentrant. Unlock before "+waits+", or call a function that expects the lock to be held.", waiter)
	case holder == "":
		a.explain("deadlock", locked, facts+", by a goroutine that has ended",
			"Some path after "+locked+" returns without Unlock. Use defer, or unlock before every return.", waiter)
	case strings.Contains(holder, "hooks.(*Loop)") && len(a.spins) > 0:
		loop := a.spins[len(a.spins)-1]
		a.explain("endless loop", loop, facts+", by a goroutine that never leaves the loop at "+loop,
			"No other goroutine can change the loop's condition while it holds the mutex. Make it advance, or unlock and wait in it.", holder, waiter)
	case strings.Contains(state, "Mutex"):
		a.explain("deadlock", holds, facts+", by a goroutine that waits for another mutex at "+holds,
			"Take mutexes in the same order everywhere, or unlock one before taking the next.", holder, waiter)
	case call >= 0:
		holds = stacks.Line(holder[call:], isCheckouts)
		a.explain("deadlock", holds, facts+", by a goroutine that waits for an RPC at "+holds,
			"Unlock before Call, and lock again after it. The other server may be waiting for this one in the same way.", holder, waiter)
	default:
		a.explain("deadlock", holds, fmt.Sprintf("%s, by a goroutine that is blocked at %s (%s)", facts, holds, state),
			"Unlock before anything that can block, such as a send on applyCh, and on every path after "+locked+".", holder, waiter)
	}
	a.finding.Moment = a.stuckSince()
}

// stuckSince returns the last event before the watchdog began to count, plus a little of what followed.
func (a *attempt) stuckSince() (since check.Moment) {
	for number, e := range event.All(a.events) {
		if e.At > a.stop.Moment.At-(event.DeadlockSeconds-1)*time.Second {
			break
		}
		since = check.Moment{Event: number, At: e.At}
	}
	return since
}

var (
	panicLine = regexp.MustCompile(`(?m)^(panic|fatal error): .*`)
	noMemory  = regexp.MustCompile(`out of memory|cannot allocate memory`)
)

func (a *attempt) panicMessage() string {
	message, _, _ := strings.Cut(panicLine.FindString(a.stderr), " [recovered")
	return message
}

func (a *attempt) isPanic() bool {
	return a.panicMessage() != "" && !noMemory.MatchString(a.panicMessage())
}

// running returns the first stack trace that the runtime printed with the checkout's code in it.
func (a *attempt) running() string {
	for trace := range stacks.Goroutines(a.stderr) {
		if stacks.Line(trace, isCheckouts) != "" {
			return trace
		}
	}
	return ""
}

func (a *attempt) explainPanic() {
	trace := stacks.FromPanic(a.running())
	place := stacks.Line(trace, isCheckouts)
	_, reason, _ := strings.Cut(a.panicMessage(), ": ")
	a.explain("panic", place, fmt.Sprintf("%s panics at %s: %s", a.who(), cmp.Or(place, "an unknown line"), reason), "", trace)
}

func (a *attempt) explainTimeout() {
	test := ""
	for trace := range stacks.Goroutines(a.stop.Detail) {
		if strings.Contains(trace, "\ntesting.tRunner(") && !strings.Contains(trace, "\ntesting.runTests") {
			test = trace
		}
	}
	place := stacks.Line(test, isCheckouts)
	a.explain("test never ends", place, fmt.Sprintf("after ten minutes, the test still waits at %s (%s)", place, stacks.State(test)),
		"Look for a request that is retried forever, or a channel that nothing sends on.", test)
}

// explainLimit is for a run that was stopped for its cost, which says nothing about its result.
func (a *attempt) explainLimit(limit time.Duration) {
	trace := a.running()
	place := stacks.Line(trace, isCheckouts)
	switch {
	case strings.HasPrefix(a.stderr, "SIGQUIT"):
		a.explain("CPU limit reached", place,
			fmt.Sprintf("the run used %s of CPU time for %s of virtual time, and was stopped at %s", limit, seconds(a.last.At), place),
			"If that code loops without waiting, make it sleep or block. If the run is only slow, raise -cpu-limit.", trace)
	case noMemory.MatchString(a.stderr):
		a.explain("memory limit reached", place, "the run needed more than 4 GiB of memory at "+cmp.Or(place, "an unknown line"),
			"Look for a slice, or a number of goroutines, that grows without end.", trace)
	default:
		a.explain("run stopped", "", "the test's process ended without a result ("+a.status+")", "")
		a.detail = a.stderr
	}
}
