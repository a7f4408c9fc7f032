package discovery

import (
	"cmp"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/internal/cause"
	"quorumlab/protocols/kit/fleet"
)

// stepsMax is how many steps an answer may have.
const stepsMax = 4

func isCall(op engine.Op) bool { return op.In == any(fleet.Call{}) }

// explainFailures says how many calls have failed, unless a fault outside the card's story may account for some of them.
func (s *survey) explainFailures() {
	actions := s.Past.Actions()
	told := cmp.Or(s.removal.Failed, actions.First(cause.IsFault))
	other := actions.First(func(m engine.Moment) bool { return cause.IsFault(m) && m.At != told.At })
	if s.calls.FirstFailure.Event > told.Event && !other.Happened() {
		s.Explain("In all, % failed.", say.Count(s.calls.Failed, "call", "calls"))
	} else if s.calls.Failed == 0 && s.calls.Acknowledged > 0 {
		s.Explain("No call failed.")
	}
}

// explainCallsSince says how calls have fared since the registry stopped serving.
func (s *survey) explainCallsSince(outage engine.Moment) {
	listsShrank := s.Past.Remembered(delisted).Last(nil).Event > outage.Event
	switch {
	case s.calls.LastFailure.Event <= outage.Event && s.calls.LastSuccess.Event > outage.Event:
		s.Explain("No call failed in the outage, because calls don't go through the registry.")
	case s.calls.Failed > 0 && !listsShrank:
		s.Explain("The outage alone fails no call, because calls don't go through the registry.")
	}
}

// explainFailedCall adds the last failed call since a moment, if there is room, and if it is a caller's. 0 stands for any caller.
func (s *survey) explainFailedCall(caller engine.NodeID, since engine.Moment) {
	m := s.Service(window, func(op engine.Op) bool { return isCall(op) && (caller == 0 || op.Client == caller) }).LastFailure
	if m.Event > since.Event && len(s.Why) < stepsMax {
		s.Because(m, "", "A call from % fails", m.Node)
	}
}

// explainCachedCall adds the last successful call since a moment, by one caller or by any.
func (s *survey) explainCachedCall(caller engine.NodeID, since engine.Moment) {
	m := s.Past.Handled(fleet.Response{}).From(since).Last(func(m engine.Moment) bool { return caller == 0 || m.Node == caller })
	s.Because(m, "", "% calls % directly, using its cached list", m.Node, m.Peer)
}

// explainIfRoom adds a step for the present, unless there are enough.
func (s *survey) explainIfRoom(pin engine.End, text string) {
	if len(s.Why) < stepsMax {
		s.Because(s.Past.Present(), pin, "%", text)
	}
}
