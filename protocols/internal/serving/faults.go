package serving

import (
	"strings"

	"quorumlab/protocols/engine"
)

// LastFault returns the first event of the latest incident: a fault, a load on top of an earlier one, or a command that matches.
func LastFault(s *engine.Snapshot, commands ...func(engine.Op) bool) (fault engine.Moment) {
	consider := func(m engine.Moment) {
		if !fault.Happened() || m.At > fault.At || m.At == fault.At && m.Event < fault.Event {
			fault = m
		}
	}
	actions := s.Past.Actions()
	firstLoad := actions.First(engine.Is("load"))
	for _, m := range actions {
		if engine.IsFault(m) && !undoes(m) || m.Name == "load" && m.At > firstLoad.At {
			consider(m)
		}
	}
	eachCall(s, commands, consider)
	return fault
}

// RepairOf returns the first event after a fault that ends one: an action, or a command that matches.
func RepairOf(s *engine.Snapshot, fault engine.Moment, commands ...func(engine.Op) bool) (repair engine.Moment) {
	if !fault.Happened() {
		return repair
	}
	repair = s.Past.Actions().From(fault).First(undoes)
	eachCall(s, commands, func(m engine.Moment) {
		if m.Event > fault.Event && (!repair.Happened() || m.Event < repair.Event) {
			repair = m
		}
	})
	return repair
}

func undoes(m engine.Moment) bool {
	return engine.IsRepair(m) || m.Name == "slow" && strings.Contains(m.Text, " speed=100%") || m.Name == "link" && !strings.Contains(m.Text, "=")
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
