// Package cause says which faults are in effect, and how the clients are faring, so that an engine's answer can describe a mechanism.
// It blames no fault: the page finds the culprit by rerunning the run. A function that finds no fault returns the zero Moment, so cmp.Or
// can chain them.
//
// These say which fault is in effect after some actions. To ask about an earlier moment, pass the actions before it.
//
//   - [Outage]: a node is down or paused.
//   - [Absence]: it is down, paused or isolated, so no node can reach it. This also returns the words for that.
//   - [Silence]: it is down or paused, or any of its links has a fault, so some nodes may not hear from it.
//   - [Cut]: the link between two nodes is cut.
//   - [Apart]: two nodes can't communicate, because of a cut link or an outage of either.
//   - [Standing] lists all faults in effect, for any other question. [Repair] finds the action that ended one.
//
// [Service] says whether a running client is still failing.
package cause

import (
	"strings"

	"quorumlab/protocols/engine"
)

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
