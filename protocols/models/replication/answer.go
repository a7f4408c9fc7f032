package replication

import (
	"cmp"
	"slices"
	"strconv"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/internal/cause"
	"quorumlab/protocols/internal/prose"
	"quorumlab/protocols/internal/storeanswer"
)

// What steps remember for the answer.
const (
	failoverTopic = "failover" // the monitor gives up on the leader in the text, after this number of health checks
	promotedTopic = "promoted" // the server has started the epoch with this number; the text is the length of its log
)

// patience is how long a request may take before the cluster counts as unavailable.
const patience = 2 * engine.Second

// conclude says what a failover has cost.
func conclude(a *engine.Answer) {
	s := storeanswer.New(a, patience, keyAccesses, nil)
	var leaders []engine.NodeID
	var newest *server // the leader of the latest epoch
	for id, n := range engine.Each[*server](a.Running) {
		if n.acceptsWrites() && !a.Member(id).Paused {
			if leaders = append(leaders, id); newest == nil || n.epoch().after(newest.epoch()) {
				newest = n
			}
		}
	}
	current := 0
	for _, n := range engine.Each[*server](a.Running) {
		if newest != nil && n.epoch() == newest.epoch() && len(n.log) >= newest.committed && len(n.log) <= len(newest.log) {
			current++
		}
	}
	a.CountLost("Writes lost")
	a.Count("Leaders", "%", len(leaders)).Noting("%", prose.Nodes(leaders)).When(len(leaders) != 1, engine.Degraded)
	if newest == nil {
		a.Count("Up to date", "–")
	} else {
		a.Count("Up to date", "%", current).Noting("of % servers", len(a.OfRole("server")))
	}
	s.CountWait()
	s.CountFailed()

	promotion := a.Past.Remembered(promotedTopic).Last(nil)
	switch {
	case len(a.Lost) > 0:
		if promotion = fatalPromotion(s); s.LostInFailover(promotion) {
			becauseFailover(s, promotion)
		}
	case s.Amnesia(func(id engine.NodeID) bool { return slices.Contains(leaders, id) }):
		erased := a.Past.Actions().Last(engine.Is("lose"))
		if promotion.Event > erased.Event && promotion.Node != erased.Node {
			a.Detail = ""
			a.Explain("% had taken over at %, but a follower that missed this still relies on the empty log.", promotion.Node, promotion.At)
		}
	case len(a.Stale) > 0:
		s.StaleRead("")
	case len(leaders) == 0 && s.Failing():
		s.Unavailable("No leader", whyNoLeader(s), "No server accepts writes")
	case s.Failing():
		explainOutage(s, newest.ID)
	case len(leaders) == 0 && cause.LastFault(a.Past).Happened() && len(a.OfRole("server")) > 0:
		s.Conclude(engine.Degraded, "No leader", "No server accepts writes")
		s.Cost()
		s.BecauseServed(s.Last(s.Writes))
		s.Because(a.Past.Present(), engine.At(s.OfRole("server")[0]), "%", whyNoLeader(s))
	case len(leaders) > 1:
		s.Conclude(engine.Degraded, "Split brain", "No write is lost, but % each act as the leader", prose.Nodes(leaders))
		s.Explain("Only %'s log counts, so a write that another leader acknowledges alone would be lost.", newest.ID)
		becausePromoted(s, promotion)
		old := leaders[slices.IndexFunc(leaders, func(id engine.NodeID) bool { return id != newest.ID })]
		s.Because(a.Past.Present(), engine.At(old), "% has not heard of the new epoch, so it has not stepped down", old)
	case s.Idle():
	case len(leaders) == 1 && s.Clients.Acknowledged > 0:
		explainService(s, newest, promotion)
	}
}

// whyNoLeader says what keeps every server from accepting writes.
func whyNoLeader(s *storeanswer.Store) string {
	servers, running := s.OfRole("server"), false
	for id, n := range engine.Each[*server](s.Running) {
		obstacles := s.Obstacles(id, servers...)
		switch {
		case s.Member(id).Paused:
			continue
		case obstacles != "" && n.candidacy.Epoch != Epoch{}:
			return engine.Sprint("% needs more servers' logs before it can take over, but %", id, obstacles)
		case obstacles != "" && n.isLeader():
			return engine.Sprint("% needs a majority to renew its lease, but %", id, obstacles)
		}
		running = true
	}
	if !running {
		return "No server is running"
	}
	for _, id := range s.OfRole("monitor") {
		if len(s.Reachable(id, servers...)) == 0 {
			return engine.Sprint("% %, so it promotes no follower", id, s.Absence(id, servers...))
		}
	}
	return "No other server has taken over"
}

// explainOutage says why a request is stuck although there is a leader.
func explainOutage(s *storeanswer.Store, leader engine.NodeID) {
	client, missing := s.Stuck.Client, s.Obstacles(leader, s.OfRole("server")...)
	label, why := "Unavailable", ""
	if len(s.Reachable(client, leader)) == 0 {
		label, why = "Leader unreachable", engine.Sprint("% can't reach the leader, %", client, leader)
	} else if missing != "" && s.Params.(Params).Mode != async && s.Writes(s.Stuck) {
		label, why = "Blocked", "A write has to wait for followers, but "+missing
	}
	s.Unavailable(label, why, "%'s % can't complete", client, s.Name(s.Stuck))
}

// fatalPromotion returns the first promotion, after the epoch of the first lost write, of a server whose log ends before that write.
// One with a longer log may have other records there, so the first of all counts if there is no such promotion.
func fatalPromotion(s *storeanswer.Store) engine.Moment {
	ack, promotions := s.Response(s.History.Op(s.Lost[0].Op)), s.Past.Remembered(promotedTopic)
	later := promotions.From(promotions.Before(ack).Last(func(m engine.Moment) bool { return m.Node == ack.Node }))
	done, _ := s.Past.Sent(DoneMsg{}).From(ack).First(nil).Value.(DoneMsg)
	other := func(m engine.Moment) bool { return m.Node != ack.Node }
	return cmp.Or(later.First(func(m engine.Moment) bool {
		length, _ := strconv.Atoi(m.Text)
		return other(m) && length < done.At.At
	}), later.First(other))
}

// becauseFailover adds the monitor's decision that led to a promotion as a step, and returns it.
func becauseFailover(s *storeanswer.Store, promotion engine.Moment) engine.Moment {
	previous := s.Past.Remembered(promotedTopic).Before(promotion).Last(nil)
	m := s.Past.Remembered(failoverTopic).From(previous).Before(promotion).Last(nil)
	s.Because(m, "", "% has missed %, so % starts a failover", m.Text, say.Count(m.N, "health check", "health checks"), m.Node)
	return m
}

func becausePromoted(s *storeanswer.Store, promotion engine.Moment) (decision engine.Moment) {
	decision = becauseFailover(s, promotion)
	s.Because(promotion, "", "% becomes the leader of epoch %", promotion.Node, promotion.N)
	return decision
}

// explainService concludes that one leader is serving the clients.
func explainService(s *storeanswer.Store, leader *server, promotion engine.Moment) {
	var following, missing []engine.NodeID
	for id, n := range engine.Each[*server](&s.Global) {
		if len(s.Reachable(leader.ID, id)) == 0 {
			missing = append(missing, id)
		} else if id != leader.ID && n.epoch() == leader.epoch() {
			following = append(following, id)
		}
	}
	switch {
	case promotion.Node == leader.ID:
		decision := becausePromoted(s, promotion)
		old := cause.Subject(decision)
		took := s.After(decision.Node, old, decision, promotion)
		s.Conclude(engine.Good, "Failed over", "% took over%, and no acknowledged write was lost", leader.ID, took)
		if old == leader.ID {
			s.Conclude(engine.Good, "Leader again", "% leads again%, and no acknowledged write was lost", leader.ID, took)
		} else if slices.Contains(following, old) {
			s.Explain("% now follows it.", old)
		}
	case len(missing) > 0:
		s.Conclude(engine.Good, "Available", "% keeps serving requests without %", leader.ID, prose.Nodes(missing))
		s.Because(s.Past.Present(), engine.At(missing[0]), "% no new records", prose.NodesThat(missing, "receives", "receive"))
	case s.Recovered():
		return
	default:
		s.Conclude(engine.Good, "Healthy", "% is the leader, and no acknowledged write was lost", leader.ID)
		if len(following) > 0 {
			s.Because(s.Past.Present(), engine.At(following[0]), "% %'s log", prose.NodesThat(following, "replicates", "replicate"), leader.ID)
		}
	}
	s.Cost()
	for _, id := range s.OfRole("monitor") {
		if how := s.Absence(id, s.OfRole("server")...); how != "" {
			s.Explain("% %, so it could not replace a failed leader.", id, how)
		}
	}
	s.BecauseServed(s.Last(s.Writes))
}
