package discovery

import (
	"cmp"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/internal/cause"
	"quorumlab/protocols/members/fleet"
)

// conclude describes the worst problem that continues, or else the last one that has ended.
func (s *survey) conclude() {
	fault, now := cause.LastFault(s.Past), s.Past.Present()
	others := cause.Service(&s.Snapshot, window, func(op engine.Op) bool { return op.In != any(fleet.Call{}) })
	failedOver := s.lostLeader.Happened() && s.elected.Event > fault.Event
	switch r := s.removal; {
	case s.Serving == 0 && fault.Happened():
		s.unavailable()
	case s.Serving == 0:
	case len(s.stale) > 0:
		s.staleList()
	case len(s.missing) > 0:
		e := s.missing[0]
		s.Conclude(engine.Degraded, "Unlisted", "% is running, but is missing from %'s list", e.instance, e.caller)
		if r.Delisted.Happened() {
			s.Explain("It gets no calls from % until it is listed again.", e.caller)
			s.explainRemoval()
		}
	case len(s.unreachable) > 0:
		e := s.unreachable[0]
		cut := cause.Cut(s.Past.Actions(), e.caller, e.instance)
		s.Conclude(engine.Degraded, "Unreachable", "% lists %, but can't reach it", e.caller, e.instance)
		s.explainCalls(cut)
		s.BecauseOf(cut)
		if m := s.calls.LastFailure; m.Event > cut.Event {
			s.Because(m, "", "A call from % fails", m.Node)
		}
		s.Because(now, engine.At(e.caller), "% keeps % in its round robin", e.caller, e.instance)
	case len(s.Detached) > 0:
		id := s.Detached[0]
		fault = cmp.Or(cause.Silence(s.Past.Actions(), id), s.Past.Actions().Last(amongServers), fault)
		s.Conclude(engine.Degraded, "Cached list", "% gets no updates, and keeps calling from its cached list", id)
		s.Explain("The list is still right, but % would not learn of a failed instance.", id)
		s.BecauseOf(fault)
		s.explainCachedCall(fault, id)
		s.Because(now, engine.At(id), "% has no working connection to the registry", id)
	case s.calls.Failing && s.calls.LastFailure.At > r.Delisted.At+engine.Time(fleet.Patience) && fault.Happened():
		m := s.calls.LastFailure
		s.Conclude(engine.Degraded, "Calls failing", "Every list is right, but calls have just failed")
		s.BecauseOf(s.calls.Fault)
		s.Because(m, "", "A call from % fails", m.Node)
		s.Because(now, s.Store, "Callers list exactly the running instances")
	case others.Failing && others.LastSuccess.Event < others.LastFailure.Event || others.Failing && others.Open > 0:
		s.Conclude(engine.Degraded, "Requests failing", "Requests to the registry fail or are still waiting")
		s.BecauseOf(others.Fault)
		s.Because(others.LastFailure, "", "%'s request fails", others.LastFailure.Node)
		s.Because(now, s.Store, "The callers' cached lists are still right")
	case r.Delisted.Event > fault.Event && !(failedOver && s.relisted().Happened()):
		s.delisted()
	case failedOver:
		s.Conclude(engine.Good, "Failed over", "% became the leader % after %", s.elected.Node, cause.Between(s.lostLeader, s.elected),
			cause.Noun(s.lostLeader))
		if r.Delisted.Event > fault.Event {
			s.Explain("% lost its %, and was unlisted for %.", r.Instance, s.Entry, cause.Between(r.Dropped, s.relisted()))
		}
		s.explainCalls(s.lostLeader)
		s.BecauseOf(s.lostLeader)
		s.BecauseOf(cause.Repair(s.Past.Actions().Before(s.elected), s.lostLeader))
		s.Because(s.elected, "", "A majority elects %, so the registry accepts changes again", s.elected.Node)
		s.Because(now, s.Store, "Every running instance has its %", s.Entry)
	default:
		s.Conclude(engine.Good, InSync, "No caller lists a dead instance or misses a live one")
		if fault.Happened() {
			s.explainCalls(fault)
			s.BecauseOf(fault)
			s.BecauseOf(cause.Repair(s.Past.Actions(), fault))
			s.explainCachedCall(fault, 0)
			s.Because(now, s.Store, "Every running instance is listed")
		}
	}
}

func (s *survey) unavailable() {
	servers, fault := s.OfRole("server"), s.lostLeader
	running := len(s.Select(func(m engine.Member) bool { return m.Role == "server" && !m.Down && !m.Paused }))
	label, what := "No leader", "The registry has no leader"
	if s.Leaderless {
		label, what = "No registry", "No server is serving"
	} else if 2*running <= len(servers) {
		label, what = "No quorum", "The registry has no quorum"
	}
	if len(s.OfRole("caller")) > 0 {
		what += ", so callers use their cached lists"
	}
	s.Conclude(engine.Degraded, label, "%", what)
	s.Explain("With % of % running, no instance can register or be removed.", running, say.Count(len(servers), "server", "servers"))
	s.explainCalls(fault)
	s.BecauseOf(fault)
	s.explainCachedCall(fault, 0)
	if len(s.stale) > 0 {
		e := s.stale[0]
		s.Because(s.Past.Present(), engine.At(e.caller), "% still lists %, which serves no calls", e.caller, e.instance)
	} else {
		s.Because(s.Past.Present(), s.Store, "The registry is frozen: a dead instance would keep its %", s.Entry)
	}
}

func (s *survey) staleList() {
	r, e := s.removal, s.stale[0]
	s.explainFault()
	if !r.Removed.Happened() && s.Keeps != nil && s.Keeps(r) {
		s.explainCalls(r.Fault)
		return
	}
	s.Conclude(engine.Degraded, "Stale list", "% serves no calls, but % still lists it", e.instance, e.caller)
	s.explainCalls(r.Fault)
	if r.Noticed.Happened() {
		s.Because(r.Noticed, "", "%", s.Notice(r.Noticed))
	}
	failed := s.calls.LastFailure
	if failed.Event > r.Fault.Event {
		s.Because(failed, "", "A call from % fails", failed.Node)
	}
	if r.Removed.Happened() {
		s.Because(s.Past.Present(), engine.At(e.caller), "% has removed %, but % has not received the change", r.Removed.Node, e.instance, e.caller)
	} else {
		s.Because(s.Past.Present(), s.Store, "The registry has not removed %", e.instance)
	}
}

// relisted returns the moment at which the last caller listed the removed instance again.
func (s *survey) relisted() engine.Moment {
	return s.Past.Remembered(listed).From(s.removal.Delisted).Last(cause.About(s.removal.Instance))
}

// delisted describes the last removal, once every list is right.
func (s *survey) delisted() {
	r := s.removal
	if back := s.relisted(); back.Happened() {
		s.Conclude(engine.Good, "Recovered", "% was unlisted for %, and is listed again", r.Instance, cause.Between(r.Dropped, back))
		s.explainCalls(r.Fault)
		s.explainRemoval()
		s.Why = s.Why[:min(len(s.Why)-1, 2)] // without the last caller
		s.Because(r.Dropped, "", "% drops % from its list", r.Dropped.Node, r.Instance)
		s.Because(back, "", "% is back in the registry, and % lists it again", r.Instance, back.Node)
		return
	}
	title := engine.Sprint("Callers no longer list %", r.Instance)
	switch {
	case !r.Fault.Happened():
	case s.Headline != nil && (r.Noticed.Happened() || s.Leaderless):
		title = s.Headline(r)
	case !r.Removed.Happened():
	case cause.Between(r.Removed, r.Delisted) > engine.Second:
		title = engine.Sprint("% still listed % for % after its % was removed", r.Delisted.Node, r.Instance,
			cause.Between(r.Removed, r.Delisted).Rounded(), s.Entry)
	default:
		title = engine.Sprint("%'s % was removed % after %", r.Instance, s.Entry, cause.Between(r.Fault, r.Removed).Rounded(), Noun(r.Fault))
	}
	s.Conclude(engine.Good, "Delisted", "%", title)
	if r.Fault.Happened() && !s.Leaderless {
		s.Explain("The last caller dropped it % after %.", cause.Between(r.Fault, r.Delisted), Noun(r.Fault))
	}
	s.explainCalls(r.Fault)
	s.explainRemoval()
}

func (s *survey) explainRemoval() {
	r := s.removal
	s.explainFault()
	if r.Noticed.Happened() {
		s.Because(r.Noticed, "", "%", s.Notice(r.Noticed))
	}
	if r.Removed.Event != r.Noticed.Event {
		s.Because(r.Removed, s.Store, "The servers commit the change, so lookups no longer return %", r.Instance)
	}
	if r.Dropped.Node == r.Delisted.Node {
		s.Because(r.Delisted, "", "% receives the change, and stops calling %", r.Delisted.Node, r.Instance)
	} else {
		s.Because(r.Delisted, "", "The callers receive the change and stop calling %: first %, and last %", r.Instance, r.Dropped.Node, r.Delisted.Node)
	}
}

// explainCalls says how many calls have failed since a fault.
func (s *survey) explainCalls(since engine.Moment) {
	calls := s.Service(window, func(op engine.Op) bool {
		return op.In == any(fleet.Call{}) && s.Past.Returned(op.ID).Event > since.Event
	})
	when := ""
	if calls.Failed < s.calls.Failed {
		when = " after " + Noun(since)
	}
	switch {
	case calls.Failed > 0:
		s.Explain("% failed%.", say.Count(calls.Failed, "call", "calls"), when)
	case calls.Acknowledged > 0 && (since.Node.Letter() != fleet.Instance || since.Name == "cut"):
		s.Explain("No call failed%, because calls don't go through the registry.", when)
	case calls.Acknowledged > 0:
		s.Explain("No call failed%.", when)
	}
}

// explainCachedCall adds the first successful call after a fault, by one caller or by any.
func (s *survey) explainCachedCall(fault engine.Moment, caller engine.NodeID) {
	m := s.Past.Handled(fleet.Response{}).From(fault).First(func(m engine.Moment) bool { return caller == 0 || m.Node == caller })
	s.Because(m, "", "% calls % directly, using its cached list", m.Node, m.Peer)
}
