// Package cause says who reaches whom, since when a node has been silent, and how the clients are faring, so that an engine's answer
// can describe a mechanism. It blames no fault: the page finds the culprit by rerunning the run. A function that finds no moment returns
// the zero Moment, so cmp.Or can chain them.
//
// These read the simulator's state or the history, so a hold, total loss, a very slow link or manual control counts as a cut does. They
// may decide a verdict, a label or a number.
//
//   - [Reaches], [Severed], [CutOff] and [Absence]: who can get a response from whom, now.
//   - [Arrives] and [Quiet]: whether messages in flight will be handled.
//   - [FellSilent]: when a silence began. Every time to detect a failure, or to fail over, starts there.
//   - [Service]: whether a running client is still failing.
//   - [IsFault] and [LastFault]: whether the run was interfered with at all. They exempt a few actions, and so miss no new kind of fault.
//
// These look for certain verbs among the actions, and miss whatever else has the same effect. They may only choose words.
//
//   - [Outage]: the action that has a node down or paused. It does tell whether a process was stopped at an earlier moment.
//   - [Cut]: the action that has a link cut.
//   - [Repair] and [LastRepair]: the action that ended a fault.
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
