package cause

import (
	"strings"

	"quorumlab/protocols/engine"
)

// Outage returns the action that has a node down, paused or removed after some actions, if there is one.
func Outage(actions engine.Moments, id engine.NodeID) engine.Moment {
	last := actions.Last(func(m engine.Moment) bool { return m.Node == id && (stops(m) || engine.Is("restart", "resume")(m)) })
	if engine.IsRepair(last) {
		return engine.Moment{}
	}
	return last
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
