package discovery

import (
	"cmp"
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/cause"
	"quorumlab/protocols/kit/fleet"
)

// A Removal is how far the news of an instance's failure has traveled. Any of its moments may not have happened.
type Removal struct {
	Instance                 engine.NodeID
	Failed, Noticed, Removed engine.Moment
	Dropped, Delisted        engine.Moment // by the first caller, and by the last
}

// The names of the failures that are commands, and not actions.
const (
	stopped   = "stopped"
	Unhealthy = "unhealthy" // see [Registry.Health]
)

// After says how long after the instance's failure a moment came: "5 s after the crash".
func (r *Removal) After(m engine.Moment) string {
	what := "it was cut off"
	switch r.Failed.Name {
	case "crash", "lose", "remove":
		what = "the crash"
	case "pause":
		what = "the pause began"
	case Unhealthy:
		what = "its service failed"
	case stopped:
		what = "its shutdown began"
	}
	return engine.Sprint("% after %", cause.Between(r.Failed, m).Rounded(), what)
}

// reachesMajority reports whether a node can exchange messages with a majority of the servers.
func (s *survey) reachesMajority(id engine.NodeID) bool {
	servers, reached := s.OfRole("server"), 0
	for _, server := range servers {
		if cause.Reaches(&s.Snapshot, id, server) {
			reached++
		}
	}
	return 2*reached > len(servers)
}

// fellSilent returns the action since which no news of an instance had reached the registry, just before a moment. Under a leader, a
// server's news counts only up to its last message to the leader.
func (s *survey) fellSilent(id engine.NodeID, at engine.Moment) engine.Moment {
	leader, sent := s.Past.Remembered(Elected).Before(at).Last(nil).Node, int64(0)
	for _, server := range s.OfRole("server") {
		until := at
		if leader != 0 && server != leader {
			until.Event = s.Past.Heard(leader, server, at).N + 1
		}
		sent = max(sent, s.Past.Heard(server, id, until).N)
	}
	return s.Past.Actions().Before(at).From(engine.Moment{Event: sent + 1}).First(func(m engine.Moment) bool {
		named := cause.Nodes(m)
		withServer := slices.ContainsFunc(named, func(other engine.NodeID) bool { return other.Letter() == fleet.Server })
		return cause.IsFault(m) && slices.Contains(named, id) && (len(named) == 1 || withServer)
	})
}

// failure returns the moment since which an instance had been out of service or silent, just before another moment.
func (s *survey) failure(id engine.NodeID, at engine.Moment) (since engine.Moment) {
	actions, own := s.Past.Actions().Before(at), func(m engine.Moment) bool { return m.Node == id }
	restart := actions.Last(func(m engine.Moment) bool { return own(m) && m.Name == "restart" })
	since = cmp.Or(s.fellSilent(id, at), cause.Outage(actions, id))
	command := s.Past.Handled(fleet.Stop{}).From(restart).Before(at).First(own)
	if command.Happened() {
		command.Name = stopped
	} else if health := s.Health.From(restart).Before(at).Last(own); health.Name == Unhealthy {
		command = health
	}
	if command.Happened() && (!since.Happened() || command.Event < since.Event) {
		return command
	}
	return since
}

// follow follows the last failure of an instance up to a moment.
func (s *survey) follow(id engine.NodeID, at engine.Moment) Removal {
	at.Event++
	r, about := Removal{Instance: id, Failed: s.failure(id, at)}, cause.About(id)
	from := cmp.Or(r.Failed, s.Past.Remembered(listed).Before(at).Last(about))
	r.Removed = s.Past.Remembered(Removed).From(from).Before(at).Last(about)
	r.Noticed = s.Past.Remembered(Noticed).From(from).Before(at).Last(about)
	if !r.Failed.Happened() { // it may have ended since
		r.Failed = s.failure(id, r.Noticed)
	}
	drops := s.Past.Remembered(delisted).From(from).Before(at)
	r.Dropped, r.Delisted = drops.First(about), drops.Last(about)
	if s.Source != nil && r.Delisted.Happened() {
		source := s.Source(r.Delisted)
		atSource := func(m engine.Moment) bool { return m.Node == source && about(m) }
		if own := s.Past.Remembered(Removed).From(from).Before(r.Delisted).Last(atSource); own.Happened() {
			r.Noticed, r.Removed = own, own
		}
	}
	return r
}

// explainRegistry adds the steps from the instance's failure to its removal, as far as they have happened.
func (s *survey) explainRegistry() {
	r := s.removal
	switch {
	case r.Failed.Name == Unhealthy:
		s.Because(r.Failed, "", "%'s service fails, while its node stays up", r.Instance)
	case r.Failed.Name == stopped && !r.Removed.Happened():
		s.Because(r.Failed, "", "% shuts down, and asks to be deregistered", r.Instance)
	}
	if r.Noticed.Happened() {
		s.Because(r.Noticed, "", "%", s.Notice(r.Noticed))
	}
	if r.Failed.Name == stopped && !r.Noticed.Happened() {
		s.Because(r.Removed, s.Store, "% deregisters as it shuts down, so the servers remove its %", r.Instance, s.Entry)
	} else if r.Removed.Event != r.Noticed.Event {
		s.Because(r.Removed, s.Store, "The servers commit the change, so lookups no longer return %", r.Instance)
	}
}

// explainRemoval adds the steps from the instance's failure to the last caller that dropped it.
func (s *survey) explainRemoval() {
	r := s.removal
	s.explainRegistry()
	if r.Dropped.Node == r.Delisted.Node {
		s.Because(r.Delisted, "", "% receives the change, and stops calling %", r.Delisted.Node, r.Instance)
	} else {
		s.Because(r.Delisted, "", "The callers receive the change and stop calling %: first %, and last %", r.Instance, r.Dropped.Node, r.Delisted.Node)
	}
}
