package cause

import (
	"slices"

	"quorumlab/protocols/engine"
)

// FellSilent returns the action since which a watcher had heard nothing new from a node, at the moment when it noticed. It returns the
// zero Moment if no action accounts for the silence.
func FellSilent(past engine.Past, watcher, silent engine.NodeID, noticed engine.Moment) engine.Moment {
	return FirstUnheard(past.Actions().Before(noticed), past.Heard(watcher, silent, noticed).N, watcher, silent)
}

// FirstUnheard is like [FellSilent], given the event that sent the last message that counts. Of the later actions, it returns the first
// that concerns the silent node, or else the first that concerns the watcher.
func FirstUnheard(actions engine.Moments, sent int64, watcher, silent engine.NodeID) engine.Moment {
	later := actions.From(engine.Moment{Event: sent + 1})
	for _, id := range [...]engine.NodeID{silent, watcher} {
		if m := later.First(func(m engine.Moment) bool { return IsFault(m) && Concerns(m, id) }); m.Happened() {
			return m
		}
	}
	return later.First(func(m engine.Moment) bool { return IsFault(m) && Nodes(m) == nil }) // it names a region, or a kind of message
}

// Concerns reports whether an action names a node.
func Concerns(action engine.Moment, id engine.NodeID) bool { return slices.Contains(Nodes(action), id) }
