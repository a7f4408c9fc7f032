package cause

import (
	"cmp"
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

// Lasting returns the last fault that matches and is still in effect after some actions.
func Lasting(actions engine.Moments, match func(engine.Moment) bool) engine.Moment {
	return actions.Last(func(m engine.Moment) bool { return IsFault(m) && match(m) && lasts(actions, m) })
}

// Outage returns the action that has a node down, paused or removed after some actions, if there is one.
func Outage(actions engine.Moments, id engine.NodeID) engine.Moment {
	last := actions.Last(func(m engine.Moment) bool { return m.Node == id && (stops(m) || engine.Is("restart", "resume")(m)) })
	if engine.IsRepair(last) {
		return engine.Moment{}
	}
	return last
}

// Network returns the last fault of a node's links that is still in effect after some actions.
func Network(actions engine.Moments, id engine.NodeID) engine.Moment {
	return Lasting(actions, func(m engine.Moment) bool { return (cuts(m) || engine.Is("link", "hold")(m)) && hits(m, id) })
}

// Silence returns the fault that can explain why others don't hear from a node: its outage, or else a fault of its links.
func Silence(actions engine.Moments, id engine.NodeID) engine.Moment {
	if m := Outage(actions, id); m.Happened() {
		return m
	}
	return Network(actions, id)
}

// Cut returns the action that has a link between two nodes cut after some actions, in either direction.
func Cut(actions engine.Moments, a, b engine.NodeID) engine.Moment {
	if a == b {
		return engine.Moment{}
	}
	last := actions.Last(func(m engine.Moment) bool {
		switch m.Name {
		case "isolate":
			return m.Node == a || m.Node == b
		case "heal":
			return m.Node == 0 || names(m, a, b)
		}
		return cuts(m) && names(m, a, b)
	})
	for side := range strings.SplitSeq(last.Text, "|") {
		if last.Name == "heal" || last.Name == "partition" && names(engine.Moment{Text: side}, a, b) {
			return engine.Moment{}
		}
	}
	return last
}

// FirstCut is like [Cut], but returns the action since which the link has been cut, and not a later one that cut it again.
func FirstCut(actions engine.Moments, a, b engine.NodeID) (first engine.Moment) {
	for m := Cut(actions, a, b); m.Happened(); m = Cut(actions.Before(m), a, b) {
		first = m
	}
	return first
}

// Apart returns the fault that keeps a from getting a response from b: an outage of either, or a cut link. Of several, it is the first.
func Apart(actions engine.Moments, a, b engine.NodeID) (first engine.Moment) {
	for _, m := range [...]engine.Moment{Outage(actions, a), Outage(actions, b), FirstCut(actions, a, b)} {
		if m.Happened() && (!first.Happened() || m.Event < first.Event) {
			first = m
		}
	}
	return first
}

// During returns the fault of some nodes, or of their links, that best explains what happened to them between two moments. That is one
// which is in effect at the second, with earlier nodes and outages first, or else the last that ended after the first.
func During(past engine.Past, from, to engine.Moment, ids ...engine.NodeID) engine.Moment {
	actions := past.Actions().Before(to)
	for _, id := range ids {
		if m := Silence(actions, id); m.Happened() {
			return m
		}
	}
	return actions.Last(func(m engine.Moment) bool {
		return IsFault(m) && hits(m, ids...) && (m.Event > from.Event || lasts(actions.Before(from), m))
	})
}

// Of is [During], from the start of the run.
func Of(past engine.Past, effect engine.Moment, ids ...engine.NodeID) engine.Moment {
	return During(past, engine.Moment{}, effect, ids...)
}

// Since returns the fault that best explains why something that worked at a moment no longer does: the first one after it, and
// preferably one that lasts. If there is none, it is the last one before, or the last to end. It considers only those that match.
func Since(past engine.Past, worked engine.Moment, match func(engine.Moment) bool) engine.Moment {
	actions := past.Actions()
	fault := func(m engine.Moment) bool { return IsFault(m) && match(m) }
	lasting := func(m engine.Moment) bool { return fault(m) && lasts(actions, m) }
	if m := cmp.Or(actions.From(worked).First(lasting), actions.From(worked).First(fault), actions.Last(lasting)); m.Happened() {
		return m
	}
	var last, ended engine.Moment
	for _, m := range actions {
		if fault(m) {
			if end := cmp.Or(Repair(actions, m), m); end.Event >= ended.Event {
				last, ended = m, end
			}
		}
	}
	return last
}

// Inside matches the actions that don't concern clients alone, unless they concern one of these.
func Inside(s *engine.Snapshot, clients ...engine.NodeID) func(engine.Moment) bool {
	return func(m engine.Moment) bool {
		other := func(id engine.NodeID) bool { return s.Member(id).Outside && !slices.Contains(clients, id) }
		return m.Name == "partition" || !slices.ContainsFunc(Nodes(m), other)
	}
}
