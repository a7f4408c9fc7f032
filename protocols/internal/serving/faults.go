package serving

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/cause"
)

// LastFault returns the first event of the latest incident: a fault, a load on top of an earlier one, or a command that matches.
func LastFault(s *engine.Snapshot, commands ...func(engine.Op) bool) engine.Moment {
	return FaultBefore(s, engine.Moment{At: s.Now + 1}, commands...)
}

// FaultBefore is like [LastFault], for the incidents before a moment's time.
func FaultBefore(s *engine.Snapshot, limit engine.Moment, commands ...func(engine.Op) bool) (fault engine.Moment) {
	consider := func(m engine.Moment) {
		if m.At >= limit.At {
			return
		}
		if !fault.Happened() || m.At > fault.At || m.At == fault.At && m.Event < fault.Event {
			fault = m
		}
	}
	actions := s.Past.Actions()
	firstLoad := actions.First(engine.Is("load"))
	for _, m := range actions {
		if cause.IsFault(m) || m.Name == "load" && m.At > firstLoad.At {
			consider(m)
		}
	}
	eachCall(s, commands, consider)
	return fault
}

// Surge returns the last load that was added on top of the first.
func Surge(s *engine.Snapshot) engine.Moment {
	first := s.Past.Actions().First(engine.Is("load"))
	return s.Past.Actions().Last(func(m engine.Moment) bool { return m.Name == "load" && m.At > first.At })
}

// LastCall returns the event at which a node was last given a command that matches.
func LastCall(s *engine.Snapshot, id engine.NodeID, match func(engine.Op) bool) engine.Moment {
	for op := range s.Recent(s.History.Count()) {
		if op.Client == id && match(op) {
			return s.Past.Called(op.ID)
		}
	}
	return engine.Moment{}
}

func eachCall(s *engine.Snapshot, matches []func(engine.Op) bool, visit func(engine.Moment)) {
	for _, match := range matches {
		for op := range s.Recent(s.History.Count()) {
			if match(op) {
				visit(s.Past.Called(op.ID))
			}
		}
	}
}

// Within returns the moments of the last d.
func Within(s *engine.Snapshot, ms engine.Moments, d engine.Duration) engine.Moments {
	i := len(ms)
	for i > 0 && s.Since(ms[i-1]) < d {
		i--
	}
	return ms[i:]
}
