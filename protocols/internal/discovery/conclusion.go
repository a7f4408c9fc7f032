package discovery

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/internal/cause"
	"quorumlab/protocols/internal/prose"
	"quorumlab/protocols/kit/fleet"
)

// conclude describes the worst problem that continues, or else the last one that has ended.
func (s *survey) conclude() {
	now := s.Past.Present()
	others := cause.Service(&s.Snapshot, window, func(op engine.Op) bool {
		return !isCall(op) && cause.Runs(&s.Snapshot, op.Client) && (s.Queued == nil || !s.Queued(op))
	})
	switch {
	case s.Serving == 0 && !cause.LastFault(s.Past).Happened(): // the cluster is still starting
		return
	case s.Serving == 0:
		s.unavailable()
	case len(s.stale) > 0:
		s.staleList()
	case len(s.missing) > 0:
		s.unlisted()
	case len(s.unreachable) > 0:
		e := s.unreachable[0]
		s.Conclude(engine.Degraded, "Unreachable", "% lists %, but can't reach it", e.caller, e.instance)
		s.explainFailures()
		s.explainFailedCall(e.caller, cause.FellSilent(s.Past, e.caller, e.instance, now))
		s.Because(now, engine.At(e.caller), "% keeps % in its round robin", e.caller, e.instance)
	case !slices.ContainsFunc(s.OfRole("instance"), func(id engine.NodeID) bool { return !s.dead(id) }):
		s.Conclude(engine.Degraded, "No instances", "No instance is left to serve a call")
		s.explainFailures()
		s.explainRemoval()
		s.explainIfRoom(engine.AtName(Instances), "Every instance is out of service")
	case len(s.Detached) > 0:
		id := s.Detached[0]
		s.Conclude(engine.Degraded, "Cached list", "% gets no updates, and keeps calling from its cached list", id)
		s.Explain("The list is still right, but % would not learn of a failed instance.", id)
		s.explainCachedCall(id, engine.Moment{})
		s.Because(now, engine.At(id), "% has no working connection to the registry", id)
	case s.calls.Failing && s.calls.LastFailure.At > s.removal.Delisted.At+engine.Time(fleet.Patience) && cause.LastFault(s.Past).Happened():
		s.Conclude(engine.Degraded, "Calls failing", "Every list is right, but calls have just failed")
		s.explainFailedCall(0, engine.Moment{})
		s.Because(now, s.Store, "Callers list exactly the running instances")
	case others.Failing && (others.LastSuccess.Event < others.LastFailure.Event || others.Open > 0):
		op := others.Stuck
		s.Conclude(engine.Degraded, "Requests failing", "Every list is right, but %'s request gets no result from the registry", op.Client)
		s.Because(s.Past.Called(op.ID), "", "% sends a request to the registry", op.Client)
		if op.Failed() {
			s.Because(s.Past.Returned(op.ID), "", "The request fails")
		} else {
			s.Because(now, engine.At(op.Client), "% still has no response after %", op.Client, others.Waited)
		}
	default:
		s.working()
	}
	if stopped := s.Select(func(m engine.Member) bool { return m.Role == "caller" && (m.Down || m.Paused) }); len(stopped) > 0 {
		s.Explain("% no calls.", prose.NodesThat(stopped, "is stopped, and makes", "are stopped, and make"))
	}
}

func (s *survey) unavailable() {
	servers := s.OfRole("server")
	running := s.Select(func(m engine.Member) bool { return m.Role == "server" && !m.Down && !m.Paused })
	label, what, lack := "No quorum", "The registry has no quorum", ""
	effect, frozen := "no instance can register or be removed", "The registry is frozen: a dead instance would keep its "+s.Entry
	switch {
	case s.Leaderless:
		label, what = "No registry", "No server is serving"
		if len(running) > 0 {
			lack, effect = " but none ready", "no caller can fetch the registry"
			frozen = "A server that restarts without its peers waits for instances to register before it serves lookups"
		}
	case slices.ContainsFunc(running, s.reachesMajority):
		label, what, lack = "No leader", "The registry has no leader", " but no leader"
	case 2*len(running) > len(servers):
		lack = " but no majority connected"
	}
	if s.callers > 0 {
		what += ", so callers use their cached lists"
	}
	s.Conclude(engine.Degraded, label, "%", what)
	s.Explain("With % of % running%, %.", len(running), say.Count(len(servers), "server", "servers"), lack, effect)
	s.explainCallsSince(s.lostLeader)
	s.explainCachedCall(0, s.lostLeader)
	switch {
	case len(s.stale) > 0:
		e := s.stale[0]
		s.Label += ", stale"
		s.Because(s.Past.Present(), engine.At(e.caller), "% still lists %, which serves no calls", e.caller, e.instance)
	case len(s.unreachable) > 0:
		e := s.unreachable[0]
		s.Label += ", cut off"
		s.Because(s.Past.Present(), engine.At(e.caller), "% can't reach %, so its calls to it fail", e.caller, e.instance)
	default:
		s.Because(s.Past.Present(), s.Store, "%", frozen)
	}
}

func (s *survey) staleList() {
	r, e := s.removal, s.stale[0]
	detached := slices.Contains(s.Detached, e.caller)
	if !detached && s.Keeps != nil && s.Keeps(r, e.caller) {
		s.explainFailures()
		s.explainFailedCall(e.caller, r.Failed)
		return
	}
	label := "Stale list"
	if r.Removed.Happened() {
		label = "Missed update"
	}
	s.Conclude(engine.Degraded, label, "% serves no calls, but % still lists it", e.instance, e.caller)
	s.explainFailures()
	s.explainRegistry()
	switch now := s.Past.Present(); {
	case r.Removed.Happened():
		s.Because(now, engine.At(e.caller), "% has not received the change", e.caller)
	case r.Noticed.Happened() && !detached:
		s.Because(now, s.Store, "The servers have not committed the removal of %", e.instance)
	case detached:
		s.Because(now, engine.At(e.caller), "% has no working connection to the registry", e.caller)
	default:
		s.Because(now, s.Store, "The registry has not removed %", e.instance)
	}
	s.explainFailedCall(e.caller, r.Failed)
}

func (s *survey) unlisted() {
	e := s.missing[0]
	s.Conclude(engine.Degraded, "Unlisted", "% is running, but is missing from %'s list", e.instance, e.caller)
	s.Explain("It gets no calls from % until it is listed again.", e.caller)
	var others []engine.NodeID
	for _, x := range s.missing[1:] {
		if x.caller == e.caller {
			others = append(others, x.instance)
		}
	}
	if len(others) > 0 {
		s.Explain("% missing too.", prose.NodesThat(others, "is", "are"))
	}
	restart := s.Past.Actions().Last(func(m engine.Moment) bool { return m.Name == "restart" && m.Node == e.caller })
	if restart.Event > s.removal.Delisted.Event {
		s.Because(restart, "", "% restarts with an empty list", e.caller)
	} else {
		s.explainRemoval()
	}
	s.explainIfRoom(engine.At(e.instance), e.instance.String()+" is still not in "+e.caller.String()+"'s list")
}

// working describes a registry whose callers all have the right lists.
func (s *survey) working() {
	r, now := s.removal, s.Past.Present()
	back := s.Past.Remembered(listed).From(r.Dropped).First(cause.About(r.Instance))
	if s.dead(r.Instance) || !s.Past.Remembered(listed).From(r.Delisted).First(cause.About(r.Instance)).Happened() {
		back = engine.Moment{}
	}
	collateral := back.Happened() && !r.Failed.Happened() // the instance was unlisted without having failed
	timedOut := s.Service(window, func(op engine.Op) bool { return isCall(op) && op.Unsure })
	switch {
	case s.callers == 0 && len(s.OfRole("caller")) > 0:
		s.Conclude(engine.Good, "No callers", "The registry is serving, but no caller is left to use it")
		s.explainCachedCall(0, engine.Moment{})
		s.Because(now, engine.AtName(Callers), "No caller is running")
	case s.lostLeader.Happened() && (s.elected.Event > r.Delisted.Event || collateral && back.Event > s.lostLeader.Event):
		s.Conclude(engine.Good, "Failed over", "% became the leader after % without a working one", s.elected.Node,
			cause.Between(s.lostLeader, s.elected))
		failovers := len(s.Past.Remembered(Elected)) - 1
		if failovers > 1 {
			s.Explain("That was the last of % failovers.", failovers)
		}
		if back.Happened() && r.Dropped.Event > s.lostLeader.Event {
			s.Explain("% lost its %, and was unlisted for %.", r.Instance, s.Entry, cause.Between(r.Dropped, back))
		}
		s.explainCallsSince(s.lostLeader)
		s.Because(s.elected, "", "% leads a majority, so the registry accepts changes again", s.elected.Node)
		s.Because(now, s.Store, "Every running instance has its %", s.Entry)
	case back.Happened():
		s.Conclude(engine.Good, "Recovered", "% was unlisted for %, and is listed again", r.Instance, cause.Between(r.Dropped, back))
		s.explainFailures()
		s.explainRegistry()
		s.Why = s.Why[:min(len(s.Why), 2)]
		s.Because(r.Dropped, "", "% drops % from its list", r.Dropped.Node, r.Instance)
		s.Because(back, "", "% is back in the registry, and % lists it", r.Instance, back.Node)
	case r.Delisted.Happened():
		s.delisted()
	case timedOut.Failed > 0:
		s.Conclude(engine.Good, "Calls resumed", "Calls failed for a while, but every instance stayed listed")
		s.explainFailures()
		s.Because(timedOut.LastFailure, "", "A call from % is the last to time out", timedOut.LastFailure.Node)
		s.explainCachedCall(0, timedOut.LastFailure)
		s.Because(now, s.Store, "Every running instance is listed")
	default:
		s.Conclude(engine.Good, "In sync", "No caller lists a dead instance or misses a live one")
		s.explainCachedCall(0, engine.Moment{})
		s.Because(now, s.Store, "Every running instance is listed")
	}
}

// delisted describes the last removal, once every list is right.
func (s *survey) delisted() {
	r := s.removal
	label, title := "Delisted", engine.Sprint("Callers no longer list %", r.Instance)
	if r.Failed.Happened() && !s.dead(r.Instance) {
		label = "Cut off, delisted"
	}
	switch lag := cause.Between(r.Removed, r.Delisted); {
	case !s.Leaderless && r.Removed.Happened() && lag > engine.Second:
		label = "Delisted late"
		title = engine.Sprint("% still listed % for % after its % was removed", r.Delisted.Node, r.Instance, lag.Rounded(), s.Entry)
	case !r.Failed.Happened():
	case s.Headline != nil && (r.Noticed.Happened() || s.Leaderless):
		title = s.Headline(r)
	case r.Removed.Happened():
		title = engine.Sprint("%'s % was removed %", r.Instance, s.Entry, r.After(r.Removed))
	}
	s.Conclude(engine.Good, label, "%", title)
	if s.Headline == nil && r.Failed.Happened() && r.Failed.Event < s.elected.Event && s.elected.Event < r.Noticed.Event {
		s.Label = "Timeout restarted"
		s.Explain("% became the leader meanwhile, and started the timeout again.", s.elected.Node)
	}
	if r.Failed.Happened() && !s.Leaderless {
		s.Explain("The last caller dropped it %.", r.After(r.Delisted))
	}
	s.explainFailures()
	s.explainRemoval()
	if len(s.Why) < 2 {
		s.Because(s.Past.Present(), s.Store, "Every running instance is listed")
	}
}
