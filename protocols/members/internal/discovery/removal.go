package discovery

import (
	"cmp"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/cause"
	"quorumlab/protocols/members/fleet"
)

// A Removal is how far the news of an instance's failure has traveled. Any of its moments may not have happened.
type Removal struct {
	Instance                engine.NodeID
	Fault, Noticed, Removed engine.Moment
	Dropped, Delisted       engine.Moment // by the first caller, and by the last
}

// The names of the faults that are commands, and not actions.
const (
	stopped   = "stopped"
	Unhealthy = "unhealthy" // see [Registry.Health]
)

// faultOf returns what had an instance out of service or cut off just before a moment.
func (s *survey) faultOf(id engine.NodeID, at engine.Moment) engine.Moment {
	actions, own := s.Past.Actions().Before(at), func(m engine.Moment) bool { return m.Node == id }
	restart := actions.Last(func(m engine.Moment) bool { return own(m) && m.Name == "restart" })
	stop, health := s.Past.Handled(fleet.Stop{}).From(restart).Before(at).First(own), s.Health.From(restart).Before(at).Last(own)
	switch outage := cause.Outage(actions, id); {
	case stop.Happened():
		stop.Name = stopped
		return stop
	case health.Name == Unhealthy:
		return health
	case outage.Happened():
		return outage
	}
	isolatesServer := func(m engine.Moment) bool { return m.Name == "isolate" && m.Node.Letter() == fleet.Server }
	return cmp.Or(cause.Silence(actions, id), cause.Standing(actions).Last(isolatesServer))
}

// follow follows an instance's failure from the fault that was in effect at a moment.
func (s *survey) follow(id engine.NodeID, at engine.Moment) Removal {
	at.Event++
	r, about := Removal{Instance: id, Fault: s.faultOf(id, at)}, cause.About(id)
	from := r.Fault
	if !from.Happened() {
		from = s.Past.Remembered(listed).Before(at).Last(about)
	}
	r.Removed = s.Past.Remembered(Removed).From(from).First(about)
	if r.Noticed = s.Past.Remembered(Noticed).From(from).First(about); r.Removed.Happened() && r.Noticed.Event > r.Removed.Event {
		r.Noticed = engine.Moment{}
	}
	drops := s.Past.Remembered(delisted).From(from)
	r.Dropped, r.Delisted = drops.First(about), drops.Last(about)
	return r
}

// explainFault adds the fault of the instance in question as a step.
func (s *survey) explainFault() {
	switch m := s.removal.Fault; m.Name {
	case stopped:
		s.Because(m, "", "% shuts down, and asks to be deregistered", m.Node)
	case Unhealthy:
		s.Because(m, "", "%'s service fails, while its node stays up", m.Node)
	default:
		s.BecauseOf(m)
	}
}

// Noun is [cause.Noun], and also names the commands that take an instance out of service.
func Noun(fault engine.Moment) string {
	switch fault.Name {
	case Unhealthy:
		return "its service failed"
	case stopped:
		return "its shutdown began"
	}
	return cause.Noun(fault)
}
