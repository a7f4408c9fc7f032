package cause

import (
	"slices"
	"strings"

	"quorumlab/protocols/engine"
)

// Standing returns the faults among some actions that no later action has ended, oldest first. It leaves out those that have no
// duration, such as a dropped message. If ids are given, it returns only the faults that can affect one of those nodes.
func Standing(actions engine.Moments, ids ...engine.NodeID) (faults engine.Moments) {
	for _, m := range actions {
		if lasts(actions, m) && (m.Name != "pause" || Outage(actions, m.Node).Event == m.Event) && (len(ids) == 0 || hits(m, ids...)) {
			faults = append(faults, m)
		}
	}
	return faults
}

// Outage returns the action that has a node down, paused or removed after some actions, if there is one.
func Outage(actions engine.Moments, id engine.NodeID) engine.Moment {
	last := actions.Last(func(m engine.Moment) bool { return m.Node == id && (stops(m) || engine.Is("restart", "resume")(m)) })
	if engine.IsRepair(last) {
		return engine.Moment{}
	}
	return last
}

// Absence returns the standing fault that keeps a node from everyone else, and says how: "is down", "is paused" or "is isolated".
func Absence(actions engine.Moments, id engine.NodeID) (fault engine.Moment, how string) {
	faults := slices.DeleteFunc(Standing(actions, id), func(m engine.Moment) bool { return m.Name == "isolate" && rejoined(actions, m) })
	for _, kind := range [...][2]string{
		{"crash", "is down"}, {"lose", "is down"}, {"remove", "is gone"}, {"isolate", "is isolated"}, {"pause", "is paused"},
	} {
		if m := faults.First(func(m engine.Moment) bool { return m.Name == kind[0] && m.Node == id }); m.Happened() {
			return m, kind[1]
		}
	}
	return engine.Moment{}, ""
}

// rejoined reports whether an isolated node has a link again. A heal of one link does that, and so does a partition that puts it on one
// side with another node.
func rejoined(actions engine.Moments, isolation engine.Moment) bool {
	return slices.ContainsFunc(actions.From(isolation), func(m engine.Moment) bool {
		return engine.Is("partition", "heal")(m) && slices.ContainsFunc(Nodes(m), func(other engine.NodeID) bool {
			return other != isolation.Node && !Cut(actions, isolation.Node, other).Happened()
		})
	})
}

// Silence returns the fault that can explain why others don't hear from a node: its outage, or else a fault of its links.
func Silence(actions engine.Moments, id engine.NodeID) engine.Moment {
	if m := Outage(actions, id); m.Happened() {
		return m
	}
	return linkFault(actions, id)
}

// linkFault returns the last standing fault of a node's links.
func linkFault(actions engine.Moments, id engine.NodeID) engine.Moment {
	return Standing(actions, id).Last(func(m engine.Moment) bool { return cuts(m) || engine.Is("link", "hold")(m) })
}

// Cut returns the action since which a link between two nodes has been cut, in either direction. A later one may have cut it again.
func Cut(actions engine.Moments, a, b engine.NodeID) (first engine.Moment) {
	for m := lastCut(actions, a, b); m.Happened(); m = lastCut(actions.Before(m), a, b) {
		first = m
	}
	return first
}

func lastCut(actions engine.Moments, a, b engine.NodeID) engine.Moment {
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

// Apart returns the fault that keeps a from getting a response from b: an outage of either, or a cut link. Of several, it is the first.
func Apart(actions engine.Moments, a, b engine.NodeID) (first engine.Moment) {
	for _, m := range [...]engine.Moment{Outage(actions, a), Outage(actions, b), Cut(actions, a, b)} {
		if m.Happened() && (!first.Happened() || m.Event < first.Event) {
			first = m
		}
	}
	return first
}
