package cause

import (
	"cmp"
	"slices"

	"quorumlab/protocols/engine"
)

// OfEvent returns the fault of some nodes, or of their links, that best explains an event. That is one which is in effect at the event,
// with earlier nodes and outages first, or else the last that ended after since. The zero Moment stands for the start of the run.
func OfEvent(past engine.Past, since, event engine.Moment, ids ...engine.NodeID) engine.Moment {
	actions := past.Actions().Before(event)
	for _, id := range ids {
		if m := Silence(actions, id); m.Happened() {
			return m
		}
	}
	return actions.Last(func(m engine.Moment) bool {
		return IsFault(m) && hits(m, ids...) && (m.Event > since.Event || lasts(actions.Before(since), m))
	})
}

// OfSymptom returns the standing fault that best explains a symptom at some nodes: the latest before the symptom began, or else the
// earliest. A slow node or a poor link counts only if nothing worse stands.
func OfSymptom(actions engine.Moments, symptom engine.Moment, ids ...engine.NodeID) engine.Moment {
	faults := Standing(actions, ids...)
	if severe := slices.DeleteFunc(slices.Clone(faults), engine.Is("slow", "link")); len(severe) > 0 {
		faults = severe
	}
	if last := faults.Before(symptom).Last(nil); last.Happened() {
		return faults.First(func(m engine.Moment) bool { return m.At == last.At })
	}
	return faults.First(nil)
}

// OfBreakdown returns the fault that best explains why something that worked at a moment no longer does: the first one after it, and
// preferably one that lasts. If there is none, it is the last one before, or the last to end. It considers only those that match.
func OfBreakdown(past engine.Past, worked engine.Moment, match func(engine.Moment) bool) engine.Moment {
	actions := past.Actions()
	fault := func(m engine.Moment) bool { return IsFault(m) && match(m) }
	lasting := func(m engine.Moment) bool { return fault(m) && lasts(actions, m) }
	if m := cmp.Or(actions.From(worked).First(lasting), actions.From(worked).First(fault), actions.Last(lasting)); m.Happened() {
		return m
	}
	var last, ended engine.Moment
	for _, m := range actions {
		if fault(m) {
			if end := cmp.Or(Repair(actions, m), m); end.Event >= ended.Event {
				last, ended = m, end
			}
		}
	}
	return last
}

// usualLatency is how long a healthy operation may take. One that a later fault hits was probably stuck already.
const usualLatency = engine.Second

// OfFailure returns the fault that best explains why an operation failed or is overdue.
func OfFailure(s *engine.Snapshot, op engine.Op) engine.Moment {
	var worked engine.Moment
	for id := op.ID - 1; id > 0 && !worked.Happened(); id-- {
		if earlier := s.History.Op(id); earlier.Client == op.Client && earlier.Acknowledged() {
			worked = s.Past.Called(id)
		}
	}
	inside, ended := Inside(s, op.Client), s.Past.Returned(op.ID)
	before := func(m engine.Moment) bool { return inside(m) && (!ended.Happened() || m.Event < ended.Event) }
	early := func(m engine.Moment) bool { return before(m) && Between(s.Past.Called(op.ID), m) < usualLatency }
	fault := cmp.Or(OfBreakdown(s.Past, worked, early), OfBreakdown(s.Past, worked, before))
	if Repair(s.Past.Actions(), fault).Happened() && isolated(s, op.Client) {
		return linkFault(s.Past.Actions(), op.Client)
	}
	return fault
}
