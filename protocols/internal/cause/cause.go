// Package cause finds the faults that an engine's answer names: what keeps a node out of service, and what impairs the network.
package cause

import (
	"slices"
	"strings"

	"quorumlab/protocols/engine"
)

// Nodes returns the nodes that an action names.
func Nodes(action engine.Moment) (ids []engine.NodeID) {
	for word := range strings.FieldsSeq(action.Text) {
		if id, err := engine.ParseID(word); err == nil {
			ids = append(ids, id)
		}
	}
	return ids
}

// restores matches the actions that return a link or a speed to normal.
func restores(m engine.Moment) bool {
	return m.Name == "link" && !strings.Contains(strings.TrimSuffix(m.Text, " both=true"), "=") ||
		m.Name == "slow" && strings.HasSuffix(m.Text, "=100%")
}

// LastFault returns the last action that harmed a node or the network.
func LastFault(past engine.Past) engine.Moment {
	return past.Actions().Last(func(m engine.Moment) bool { return engine.IsFault(m) && !restores(m) })
}

// LastRepair returns the last action after a fault that ended one.
func LastRepair(past engine.Past, fault engine.Moment) engine.Moment {
	return past.Actions().From(fault).Last(func(m engine.Moment) bool { return engine.IsRepair(m) || restores(m) })
}

// Outage returns the action that has a node down, paused or removed after some actions, if there is one.
func Outage(actions engine.Moments, id engine.NodeID) engine.Moment {
	last := actions.Last(func(m engine.Moment) bool {
		return m.Node == id && engine.Is("crash", "lose", "remove", "pause", "restart", "resume")(m)
	})
	if engine.IsRepair(last) {
		return engine.Moment{}
	}
	return last
}

// Network returns the last action that changed a node's links, unless the network was healed after it.
func Network(actions engine.Moments, id engine.NodeID) engine.Moment {
	last := actions.Last(func(m engine.Moment) bool {
		if !engine.Is("heal", "partition", "isolate", "cut", "link")(m) {
			return false
		}
		return m.Node == 0 || engine.Is("partition", "isolate")(m) || slices.Contains(Nodes(m), id)
	})
	if last.Name == "heal" || restores(last) {
		return engine.Moment{}
	}
	return last
}

// Silence returns the fault that can explain why others don't hear from a node: its outage, or else a fault of its links.
func Silence(actions engine.Moments, id engine.NodeID) engine.Moment {
	if m := Outage(actions, id); m.Happened() {
		return m
	}
	return Network(actions, id)
}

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
