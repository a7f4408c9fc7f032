// Package cause finds the faults that an engine's answer names. The latest fault need not be the cause of anything, so an answer asks
// for the one that hit the nodes in question, or that ended a client's run of successes.
package cause

import (
	"strings"

	"quorumlab/protocols/engine"
)

// Noun names a fault, as in "2 s after the crash".
func Noun(fault engine.Moment) string {
	switch fault.Name {
	case "crash", "lose":
		return "the crash"
	case "pause":
		return "the pause began"
	case "partition", "isolate", "cut":
		return "the partition"
	}
	return "the fault"
}

// About matches the remembered facts whose text is a node's ID.
func About(id engine.NodeID) func(engine.Moment) bool {
	name := id.String()
	return func(m engine.Moment) bool { return m.Text == name }
}

// Subject returns the node whose ID is the first word of a remembered fact, or 0.
func Subject(m engine.Moment) engine.NodeID {
	word, _, _ := strings.Cut(m.Text, " ")
	id, _ := engine.ParseID(word)
	return id
}

// Between returns the time from one moment to a later one.
func Between(from, to engine.Moment) engine.Duration { return engine.Duration(to.At - from.At) }

// Count adds a counter for the time from one moment to another. It counts on, in amber, until the second has happened.
func Count(a *engine.Answer, name string, from, to engine.Moment) {
	switch {
	case !from.Happened():
		a.Count(name, "–")
	case to.Happened():
		a.Count(name, "%", Between(from, to))
	default:
		a.CountSince(name, from).Noting("and counting").When(true, engine.Degraded)
	}
}
