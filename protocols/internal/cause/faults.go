package cause

import (
	"slices"
	"strings"

	"quorumlab/protocols/engine"
)

// Nodes returns the nodes that an action names.
func Nodes(action engine.Moment) (ids []engine.NodeID) {
	for word := range strings.FieldsSeq(action.Text) {
		if named, err := engine.ParseIDs(strings.TrimPrefix(strings.TrimPrefix(word, "from="), "to=")); err == nil {
			ids = append(ids, named...)
		}
	}
	return ids
}

// isChange matches the actions that change the cluster or its network, which all do but loads and commands.
func isChange(m engine.Moment) bool { return !engine.Is("load", "command", "reseed")(m) }

// LastChange returns the last action that was neither a load nor a command.
func LastChange(past engine.Past) engine.Moment { return past.Actions().Last(isChange) }

// IsFault matches every action that may do harm: all but loads, commands and those that return something to normal.
func IsFault(m engine.Moment) bool { return isChange(m) && !IsRepair(m) }

// IsRepair is [engine.IsRepair] with the actions that return a link, a speed, a clock or a node's control to normal.
func IsRepair(m engine.Moment) bool {
	switch m.Name {
	case "link":
		return !strings.Contains(strings.TrimSuffix(m.Text, " both=true"), "=")
	case "slow", "skew":
		return strings.HasSuffix(m.Text, "=100%") && strings.Count(m.Text, "=") == 1
	case "manual":
		return strings.HasSuffix(m.Text, " off")
	}
	return engine.IsRepair(m)
}

func stops(m engine.Moment) bool { return engine.Is("crash", "lose", "remove", "pause")(m) }

func cuts(m engine.Moment) bool { return engine.Is("partition", "isolate", "cut")(m) }

// LastFault returns the last action that [IsFault] matches.
func LastFault(past engine.Past) engine.Moment { return past.Actions().Last(IsFault) }

// Repair returns the action that ended a fault, if there is one.
func Repair(actions engine.Moments, fault engine.Moment) engine.Moment {
	if !fault.Happened() {
		return engine.Moment{}
	}
	return actions.From(after(fault)).First(func(m engine.Moment) bool {
		switch {
		case stops(fault):
			return m.Node == fault.Node && engine.Is("restart", "resume")(m)
		case cuts(fault):
			return m.Name == "heal" && (m.Node == 0 || fault.Name == "cut" && names(m, Nodes(fault)...))
		case fault.Name == "hold":
			return m.Name == "release"
		}
		return m.Name == fault.Name && IsRepair(m) && names(m, Nodes(fault)...)
	})
}

// LastRepair returns the last action that ended a fault. A heal of an intact network ends none.
func LastRepair(actions engine.Moments) (last engine.Moment) {
	for _, m := range actions {
		if !IsFault(m) {
			continue
		}
		if repair := Repair(actions, m); repair.Event > last.Event {
			last = repair
		}
	}
	return last
}

func after(m engine.Moment) engine.Moment { return engine.Moment{Event: m.Event + 1} }

// names reports whether an action names all of these nodes.
func names(action engine.Moment, ids ...engine.NodeID) bool {
	named := Nodes(action)
	return !slices.ContainsFunc(ids, func(id engine.NodeID) bool { return !slices.Contains(named, id) })
}
