package serving

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/cause"
)

// Obstacle says why one node can get no response from another: "n1 is down", or "c1 can't reach n1". It returns "" if it can. That the
// first node has stopped is no obstacle.
func Obstacle(s *engine.Snapshot, from, to engine.NodeID) string {
	if cause.Reaches(s, from, to) {
		return ""
	}
	switch how := cause.Absence(s, to); {
	case how != "" && !(cause.Severed(s, from, to) && how == cause.Absence(s, from) && !isolates(s, to)):
		return to.String() + " " + how
	case cause.Severed(s, from, to):
		return engine.Sprint("% can't reach %", from, to)
	}
	return ""
}

// isolates reports whether the last action that names a node isolates it. Of two nodes that are both alone, that is the one to name.
func isolates(s *engine.Snapshot, id engine.NodeID) bool {
	return s.Past.Actions().Last(func(m engine.Moment) bool { return cause.IsFault(m) && cause.Concerns(m, id) }).Name == "isolate"
}

// Barrier says why none of some nodes can get a response from any of some others. It returns "" if one can, or if a list is empty. Those
// of the former that have stopped don't count, unless all have.
func Barrier(s *engine.Snapshot, from, to []engine.NodeID) (clause string) {
	if running := slices.DeleteFunc(slices.Clone(from), func(id engine.NodeID) bool { return !cause.Runs(s, id) }); len(running) > 0 {
		from = running
	}
	for _, server := range to {
		for _, client := range from {
			clause = Obstacle(s, client, server)
			if clause == "" {
				return ""
			}
		}
	}
	if clause != "" && len(to) > 1 {
		return "no " + s.Member(to[0]).Role + " can be reached"
	}
	if clause != "" && len(from) > 1 && clause == engine.Sprint("% can't reach %", from[len(from)-1], to[0]) {
		return "no client can reach " + to[0].String()
	}
	return clause
}

// Stopped says that a node is not running: "c1 is down". It returns "" if it runs.
func Stopped(s *engine.Snapshot, id engine.NodeID) string { return Obstacle(s, id, id) }

// StoppedClients returns the clients that are down or paused.
func StoppedClients(s *engine.Snapshot) []engine.NodeID {
	return s.Select(func(m engine.Member) bool { return m.Outside && (m.Down || m.Paused) })
}

// ExplainStopped adds a sentence for each client that is not running.
func ExplainStopped(a *engine.Answer) {
	for _, id := range StoppedClients(&a.Snapshot) {
		a.Explain("%, so it sends nothing.", Stopped(&a.Snapshot, id))
	}
}

// ConcludeStopped covers a cluster that could serve, if any of its clients is not running, and reports whether that is so. served is the
// last response that a client got.
func ConcludeStopped(a *engine.Answer, served engine.Moment) bool {
	stopped := StoppedClients(&a.Snapshot)
	if len(stopped) == 0 {
		return false
	}
	a.Conclude(engine.Good, "No traffic", "No client is running, so there is nothing to serve")
	response := "its last response"
	if len(stopped) < len(a.Select(func(m engine.Member) bool { return m.Outside })) {
		a.Conclude(engine.Good, "Client stopped", "A client has stopped, and the rest of the traffic is served")
		response = "a response"
	}
	a.Because(served, "", "% gets %", served.Node, response)
	if now := a.Past.Present(); now.Event != a.Past.Actions().Last(nil).Event { // a step at a fault's event would replace the fault
		a.Because(now, engine.At(stopped[0]), "%, and makes no request", Stopped(&a.Snapshot, stopped[0]))
	}
	return true
}
