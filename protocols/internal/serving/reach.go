package serving

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/cause"
)

// Absence says what keeps a node from all others: "is down", "is paused" or "is isolated". It returns "" if one can reach it.
func Absence(s *engine.Snapshot, id engine.NodeID) string {
	_, how := cause.Absence(s.Past.Actions(), id)
	return how
}

// Obstacle says why one node can get no response from another: "n1 is down", or "c1 can't reach n1". It returns "" if it can. Whether
// the first node runs makes no difference.
func Obstacle(s *engine.Snapshot, from, to engine.NodeID) string {
	cut := s.Impaired && cause.Cut(s.Past.Actions(), from, to).Happened()
	if !cut && cause.Runs(s, to) {
		return ""
	}
	if how := Absence(s, to); how != "" {
		return to.String() + " " + how
	}
	if !cut {
		return to.String() + " is down"
	}
	return engine.Sprint("% can't reach %", from, to)
}

// Barrier says why none of some nodes can get a response from any of some others. It returns "" if one can, or if a list is empty.
func Barrier(s *engine.Snapshot, from, to []engine.NodeID) (clause string) {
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
