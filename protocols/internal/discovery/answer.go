package discovery

import (
	"cmp"
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/cause"
	"quorumlab/protocols/kit/fleet"
)

// Topics of [engine.Out.Remember]. Except for Elected, the text is an instance's ID.
const (
	Elected  = "elected"
	Noticed  = "noticed"  // the registry concludes that the instance has failed
	Removed  = "removed"  // a server stops listing it
	delisted = "delisted" // a caller drops it; package fleet remembers this
	listed   = "listed"   // a caller adds it
)

// window is how long a failed call counts as a continuing outage.
const window = 5 * engine.Second

// A Registry is what one engine tells [Registry.Answer] about its state and its words.
type Registry struct {
	Entry string     // what a server stores for an instance: "znode"
	Store engine.End // where the stage shows the entries

	// Leaderless says that the servers are peers. Serving is the leader, if it has a quorum, or any peer that is up; otherwise 0.
	Leaderless bool
	Serving    engine.NodeID

	Detached []engine.NodeID // running callers that know that they get no updates
	Hung     []engine.NodeID // running instances that serve no calls
	Health   engine.Moments  // the changes of instances' health; those for the worse have the name Unhealthy

	// Notice words a Noticed moment as a step. Headline answers the headline for an instance that was removed; it is optional.
	Notice   func(m engine.Moment) string
	Headline func(r Removal) string
	// Source returns the server whose response a caller handled at a moment. It is for servers that each remove an instance themselves.
	Source func(m engine.Moment) engine.NodeID
	// Keeps may conclude why the registry still gives a caller a dead instance, and reports whether it did.
	Keeps func(r Removal, caller engine.NodeID) bool
	// Queued reports whether an open operation only waits for its turn, as for another instance's lock. It is optional.
	Queued func(op engine.Op) bool
}

// An entry is an instance in a caller's list, or missing from it.
type entry struct{ caller, instance engine.NodeID }

// A survey compares the running callers' lists with the truth.
type survey struct {
	*engine.Answer
	*Registry
	callers        int // that are running
	stale, missing []entry
	unreachable    []entry // listed and running, but out of reach
	calls          cause.Clients
	removal        Removal // of the first stale or missing instance, or else of the last that was delisted
	lostLeader     engine.Moment
	elected        engine.Moment // after lostLeader
}

func (s *survey) dead(id engine.NodeID) bool {
	m := s.Member(id)
	return m.ID == 0 || m.Down || m.Paused || m.Status.Name == fleet.Ended || slices.Contains(s.Hung, id)
}

// Answer adds the counters that all registries share, and concludes.
func (r *Registry) Answer(a *engine.Answer) {
	s := survey{Answer: a, Registry: r, calls: cause.Service(&a.Snapshot, window, isCall)}
	instances := a.OfRole("instance")
	if !r.Leaderless && r.Serving != 0 && !s.reachesMajority(r.Serving) { // it has not noticed yet
		r.Serving = 0
	}
	for id, c := range engine.Each[lister](a.Running) {
		if a.Member(id).Paused {
			continue
		}
		s.callers++
		if Alone(a, id) {
			r.Detached = append(r.Detached, id)
		}
		for _, i := range c.List() {
			if s.dead(i) {
				s.stale = append(s.stale, entry{id, i})
			} else if cause.Severed(&a.Snapshot, id, i) {
				s.unreachable = append(s.unreachable, entry{id, i})
			}
		}
		for _, i := range instances {
			if !s.dead(i) && !slices.Contains(c.List(), i) && s.failure(i, a.Past.Present()).Name != Unhealthy {
				s.missing = append(s.missing, entry{id, i})
			}
		}
	}
	r.Detached = slices.DeleteFunc(r.Detached, func(id engine.NodeID) bool { return a.Member(id).Paused })
	switch last := a.Past.Remembered(delisted).Last(nil); {
	case len(s.stale) > 0:
		s.removal = s.follow(s.stale[0].instance, a.Past.Present())
		s.removal.Delisted = engine.Moment{}
	case len(s.missing) > 0:
		id := s.missing[0].instance
		s.removal = s.follow(id, a.Past.Remembered(delisted).Last(cause.About(id)))
	case last.Happened():
		s.removal = s.follow(cause.Subject(last), last)
	}
	s.findFailover()

	a.Count("Failed calls", "%", s.calls.Failed).Noting("of %", s.calls.Sent).When(s.calls.Failed > 0, engine.Degraded)
	a.Count("Stale entries", "%", len(s.stale)).Noting("in callers' lists").When(len(s.stale) > 0, engine.Degraded)
	if len(s.stale) > 0 || s.removal.Delisted.Happened() {
		cause.Count(a, "Time to delist", s.removal.Failed, s.removal.Delisted)
	} else {
		a.Count("Time to delist", "–")
	}
	if !r.Leaderless {
		cause.Count(a, "Failover time", s.lostLeader, s.elected)
	}
	if len(a.Lost)+len(a.Stale)+len(a.Violations) == 0 {
		s.conclude()
	} else if len(a.Lost)+len(a.Violations) > 0 && !r.Leaderless {
		s.explainLostDisks()
	}
}

// explainLostDisks is for harm after every server has lost its disk. Any other harm is left to the page's general words.
func (s *survey) explainLostDisks() {
	var last engine.Moment
	for _, id := range s.OfRole("server") {
		if last = s.Past.Actions().Last(func(m engine.Moment) bool { return m.Name == "lose" && m.Node == id }); !last.Happened() {
			return
		}
	}
	s.Conclude(engine.Broken, "Data lost", "The registry's data was lost with %'s disk", last.Node)
	s.Explain("No other server had a copy, so every % that the registry had acknowledged was lost.", s.Entry)
	elected := s.Past.Remembered(Elected).Before(last).Last(nil)
	s.Because(elected, "", "% becomes the leader, and commits each change once it is on disk", elected.Node)
	s.Because(s.Past.Present(), s.Store, "There is no replica to restore the data from")
}

// Alone reports whether a network fault keeps a node from every running server, which it may not have noticed.
func Alone(a *engine.Answer, id engine.NodeID) bool {
	return cause.CutOff(&a.Snapshot, id, a.OfRole("server"))
}

// findFailover finds the start of the current or the last time without a working leader: when the old leader lost touch with a majority.
// If it never did, that is the last fault among the servers.
func (s *survey) findFailover() {
	elections, end := s.Past.Remembered(Elected), s.Past.Present()
	end.Event++
	if s.Serving != 0 && !s.Leaderless {
		s.elected = elections.Last(nil)
		elections, end = elections.Before(s.elected), s.elected
	} else if s.Serving != 0 {
		return
	}
	old := elections.Last(nil)
	if old.Happened() {
		stepsDown := func(m engine.Moment) bool { return m.Node == old.Node && m.Event > old.Event }
		s.lostLeader = s.lostMajority(old, cmp.Or(s.Past.Statuses().From(old).Before(end).First(stepsDown), end))
	}
	if !s.lostLeader.Happened() {
		s.lostLeader = s.Past.Actions().From(old).Before(end).Last(amongServers)
	}
}

// lostMajority returns the action since which a leader had been in touch with too few servers, at the end of its term.
func (s *survey) lostMajority(elected, end engine.Moment) engine.Moment {
	leader, servers := elected.Node, s.OfRole("server")
	faults := slices.DeleteFunc(slices.Clone(s.Past.Actions().From(elected).Before(end)), func(m engine.Moment) bool { return !amongServers(m) })
	var losses engine.Moments // of one follower each
	for _, id := range servers {
		if id == leader {
			continue
		}
		sent := min(s.Past.Heard(id, leader, end).N, s.Past.Heard(leader, id, end).N)
		losses = append(losses, faults.From(engine.Moment{Event: sent + 1}).First(func(m engine.Moment) bool {
			return cause.Concerns(m, leader) && len(cause.Nodes(m)) == 1 || cause.Concerns(m, id)
		}))
	}
	return faults.First(func(m engine.Moment) bool {
		inTouch := len(servers)
		for _, loss := range losses {
			if loss.Happened() && loss.Event <= m.Event {
				inTouch--
			}
		}
		return 2*inTouch <= len(servers)
	})
}

func amongServers(m engine.Moment) bool {
	ids := cause.Nodes(m)
	others := slices.ContainsFunc(ids, func(id engine.NodeID) bool { return id.Letter() != fleet.Server })
	return cause.IsFault(m) && (m.Name == "partition" || !others)
}
