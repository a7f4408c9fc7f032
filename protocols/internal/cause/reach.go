package cause

import (
	"slices"

	"quorumlab/protocols/engine"
)

// transitMax is how long a message may be in flight before its link is no more use than a cut one.
const transitMax = 3 * engine.Second

// Runs reports whether a node exists, and is neither down nor paused.
func Runs(s *engine.Snapshot, id engine.NodeID) bool {
	m := s.Member(id)
	return m.ID != 0 && !m.Down && !m.Paused
}

// acts reports whether a node runs, and is not under manual control.
func acts(s *engine.Snapshot, id engine.NodeID) bool { return s.Links.Passes(id, id) }

// Reaches reports whether two nodes can get responses from each other. They can't if either is stopped or under manual control, or if
// their link is cut, loses or holds everything, or has delivered nothing that was sent in the last [transitMax] and should have.
func Reaches(s *engine.Snapshot, a, b engine.NodeID) bool {
	return s.Connected(a, b) && !(s.Impaired && (lags(s, a, b) || lags(s, b, a)))
}

// lags reports whether a message has been in flight for transitMax, and no later one has overtaken it.
func lags(s *engine.Snapshot, from, to engine.NodeID) bool {
	onLink := func(m engine.Moment) bool { return m.Node == from && m.Peer == to }
	oldest := map[string]engine.Moment{} // by kind: if n messages are in flight, the oldest is no later than the nth last that was sent
	for _, e := range s.Running.InFlight() {
		if e.From != from || e.To != to {
			continue
		}
		kind, sent := engine.KindOf(e.Body), s.Past.Sent(e.Body)
		if later, ok := oldest[kind]; ok {
			sent = sent.Before(later)
		}
		m := sent.Last(onLink)
		if s.Since(m) >= transitMax && s.Past.Heard(to, from, after(s.Past.Present())).N < m.Event {
			return true
		}
		oldest[kind] = m
	}
	return false
}

// Severed reports whether two nodes both run, but don't reach each other.
func Severed(s *engine.Snapshot, a, b engine.NodeID) bool {
	return a != b && Runs(s, a) && Runs(s, b) && !Reaches(s, a, b)
}

// CutOff reports whether a node runs and so do some of its peers, but it reaches none of them.
func CutOff(s *engine.Snapshot, id engine.NodeID, peers []engine.NodeID) (cut bool) {
	for _, peer := range peers {
		if peer != id && Reaches(s, id, peer) {
			return false
		}
		cut = cut || Severed(s, id, peer)
	}
	return cut
}

// isolated reports whether a node reaches none of the others, and that is not just because they have all stopped.
func isolated(s *engine.Snapshot, id engine.NodeID) (cut bool) {
	for i := range s.Members {
		if other := s.Members[i].ID; other != id && acts(s, other) {
			if Reaches(s, id, other) {
				return false
			}
			cut = true
		}
	}
	return cut && acts(s, id)
}

// Absence says what keeps a node from all others: "is down", "is paused", "is isolated" and so on. It returns "" if nothing does.
func Absence(s *engine.Snapshot, id engine.NodeID) string {
	switch m := s.Member(id); {
	case id == 0:
		return ""
	case m.ID == 0:
		return "is gone"
	case m.Down:
		return "is down"
	case m.Paused:
		return "is paused"
	case !acts(s, id):
		return "is under manual control"
	case isolated(s, id):
		return "is isolated"
	}
	return ""
}

// Arrives reports whether a message in flight can be expected to be handled without a repair.
func Arrives(s *engine.Snapshot, e engine.Envelope) bool {
	if !acts(s, e.To) || acts(s, e.From) && !s.Links.Passes(e.From, e.To) {
		return false
	}
	return s.Since(s.Past.Sent(e.Body).Last(func(m engine.Moment) bool { return m.Node == e.From && m.Peer == e.To })) < transitMax
}

// Quiet reports whether no message in flight [Arrives].
func Quiet(s *engine.Snapshot) bool {
	return !slices.ContainsFunc(s.Running.InFlight(), func(e engine.Envelope) bool { return Arrives(s, e) })
}
