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

// IsFault is [engine.IsFault] without the actions that return a link or a speed to normal.
func IsFault(m engine.Moment) bool {
	restores := m.Name == "link" && !strings.Contains(strings.TrimSuffix(m.Text, " both=true"), "=") ||
		m.Name == "slow" && strings.HasSuffix(m.Text, "=100%")
	return engine.IsFault(m) && !restores
}

func stops(m engine.Moment) bool { return engine.Is("crash", "lose", "remove", "pause")(m) }

func cuts(m engine.Moment) bool { return engine.Is("partition", "isolate", "cut")(m) }

// LastFault returns the last action that harmed a node or the network.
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
		case fault.Name == "link":
			return m.Name == "link" && !IsFault(m) && names(m, Nodes(fault)...)
		case fault.Name == "slow":
			return m.Name == "slow" && !IsFault(m) && m.Node == fault.Node
		}
		return fault.Name == "hold" && m.Name == "release"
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

// hits reports whether an action names one of these nodes, or names a region, whose nodes a snapshot does not list.
func hits(action engine.Moment, ids ...engine.NodeID) bool {
	named := Nodes(action)
	return len(named) == 0 || slices.ContainsFunc(ids, func(id engine.NodeID) bool { return slices.Contains(named, id) })
}

// lasts reports whether an action is a fault that is still in effect after some actions.
func lasts(actions engine.Moments, m engine.Moment) bool {
	return IsFault(m) && !engine.Is("drop", "delay", "duplicate", "skew")(m) && !Repair(actions, m).Happened()
}

// Inside matches the actions that don't concern clients alone, unless they concern one of these.
func Inside(s *engine.Snapshot, clients ...engine.NodeID) func(engine.Moment) bool {
	return func(m engine.Moment) bool {
		other := func(id engine.NodeID) bool { return s.Member(id).Outside && !slices.Contains(clients, id) }
		return m.Name == "partition" || !slices.ContainsFunc(Nodes(m), other)
	}
}
