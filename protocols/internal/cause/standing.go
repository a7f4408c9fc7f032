package cause

import (
	"slices"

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

// Behind returns the standing fault that best explains a symptom at some nodes: the latest before the symptom began, or else the
// earliest. A slow node or a poor link counts only if nothing worse stands.
func Behind(actions engine.Moments, symptom engine.Moment, ids ...engine.NodeID) engine.Moment {
	faults := Standing(actions, ids...)
	if severe := slices.DeleteFunc(slices.Clone(faults), engine.Is("slow", "link")); len(severe) > 0 {
		faults = severe
	}
	if last := faults.Before(symptom).Last(nil); last.Happened() {
		return faults.First(func(m engine.Moment) bool { return m.At == last.At })
	}
	return faults.First(nil)
}

// Absence returns the standing fault that keeps a node from everyone else, and says how: "is down", "is paused" or "is isolated".
func Absence(actions engine.Moments, id engine.NodeID) (fault engine.Moment, how string) {
	faults := Standing(actions, id)
	for _, kind := range [...][2]string{
		{"crash", "is down"}, {"lose", "is down"}, {"remove", "is gone"}, {"isolate", "is isolated"}, {"pause", "is paused"},
	} {
		if m := faults.First(func(m engine.Moment) bool { return m.Name == kind[0] && m.Node == id }); m.Happened() {
			return m, kind[1]
		}
	}
	return engine.Moment{}, ""
}
