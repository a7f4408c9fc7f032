package replication

import (
	"cmp"
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/internal/cause"
	"quorumlab/protocols/internal/prose"
	"quorumlab/protocols/internal/storeanswer"
)

// What steps remember for the answer.
const (
	failoverTopic = "failover" // the monitor gives up on the leader in the text, after this number of health checks
	promotedTopic = "promoted" // the server has started the epoch with this number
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
		if newest != nil && n.epoch() == newest.epoch() && len(n.log) >= newest.committed {
			current++
		}
	}
	a.CountLost("Writes lost")
	a.Count("Leaders", "%", len(leaders)).Noting("%", prose.Nodes(leaders)).When(len(leaders) != 1, engine.Degraded)
	a.Count("Up to date", "%", current).Noting("of % servers", len(a.OfRole("server")))
	s.CountWait()
	s.CountFailed()

	promotion := a.Past.Remembered(promotedTopic).Last(nil)
	untested := cause.Standing(a.Past.Actions().From(s.Clients.LastSuccess)).Last(cause.Inside(&a.Snapshot))
	switch {
	case len(a.Lost) > 0:
		if promotion = fatalPromotion(s); s.LostInFailover(promotion) {
			becauseFailover(s, promotion)
		}
	case len(a.Stale) > 0:
		s.StaleRead("")
	case s.Failing() && len(leaders) == 0:
		s.Unavailable("No server accepts writes")
	case s.Failing():
		s.Unavailable("%'s % can't complete", s.Stuck.Client, s.Name(s.Stuck))
	case len(leaders) == 0 && s.Fault.Happened() && len(a.OfRole("server")) > 0:
		s.Conclude(engine.Degraded, "No leader", "No server accepts writes")
		s.BecauseOf(cause.OfBreakdown(a.Past, s.Clients.LastSuccess, cause.Inside(&a.Snapshot)))
		s.Because(a.Past.Present(), engine.At(s.OfRole("server")[0]), "No other server has taken over")
	case len(leaders) > 1:
		s.Conclude(engine.Degraded, "Split brain", "No write is lost, but % each act as the leader", prose.Nodes(leaders))
		s.Explain("Only %'s log counts, so a write that another leader acknowledges alone would be lost.", newest.ID)
		becausePromoted(s, promotion)
		old := leaders[slices.IndexFunc(leaders, func(id engine.NodeID) bool { return id != newest.ID })]
		s.Because(a.Past.Present(), engine.At(old), "% has not heard of the new epoch, so it has not stepped down", old)
	case len(s.Down("client")) == len(a.OfRole("client")) && s.Clients.Acknowledged > 0 && untested.Happened():
		s.Conclude(engine.Degraded, "No client", "No client is running, and no write has succeeded since %", cause.Noun(untested))
		s.BecauseServed(s.Last(s.Writes))
		s.BecauseOf(untested)
		s.BecauseOf(s.Fault)
	case len(leaders) == 1 && s.Clients.Acknowledged > 0:
		explainService(s, leaders[0], promotion)
	}
}

// fatalPromotion returns the promotion that deposed the server which acknowledged the first lost write.
func fatalPromotion(s *storeanswer.Store) engine.Moment {
	ack, promotions := s.Response(s.History.Op(s.Lost[0].Op)), s.Past.Remembered(promotedTopic)
	own := promotions.Before(ack).Last(func(m engine.Moment) bool { return m.Node == ack.Node })
	return promotions.From(own).First(func(m engine.Moment) bool { return m.Node != ack.Node })
}

// failoverOf returns the monitor's decision that led to a promotion, and the fault that made it give up on the old leader.
func failoverOf(s *storeanswer.Store, promotion engine.Moment) (decision, fault engine.Moment) {
	previous := s.Past.Remembered(promotedTopic).Before(promotion).Last(nil)
	decision = s.Past.Remembered(failoverTopic).From(previous).Before(promotion).Last(nil)
	if !decision.Happened() {
		return decision, s.FaultBefore(promotion)
	}
	return decision, cause.OfEvent(s.Past, engine.Moment{}, decision, cause.Subject(decision), decision.Node)
}

func becauseFailover(s *storeanswer.Store, promotion engine.Moment) {
	m, _ := failoverOf(s, promotion)
	s.Because(m, "", "% has missed %, so % starts a failover", m.Text, say.Count(m.N, "health check", "health checks"), m.Node)
}

func becausePromoted(s *storeanswer.Store, promotion engine.Moment) {
	_, fault := failoverOf(s, promotion)
	s.BecauseOf(fault)
	becauseFailover(s, promotion)
	s.Because(promotion, "", "% becomes the leader of epoch %", promotion.Node, promotion.N)
}

// explainService concludes that one leader is serving the clients.
func explainService(s *storeanswer.Store, leader engine.NodeID, promotion engine.Moment) {
	decision, fault := failoverOf(s, promotion)
	if down := s.Down("server"); fault.Happened() && promotion.Event > s.Fault.Event && promotion.Node == leader {
		s.Conclude(engine.Good, "Failed over", "% took over after %, and no acknowledged write was lost", leader, cause.Between(fault, promotion))
		if old := s.Member(cmp.Or(cause.Subject(decision), fault.Node)); old.ID != leader && old.Status.Name == "follower" && !old.Down {
			s.Explain("% now follows it.", old.ID)
		}
		becausePromoted(s, promotion)
	} else if len(down) > 0 {
		s.Conclude(engine.Good, "Available", "% keeps serving requests without %", leader, prose.Nodes(down))
		s.BecauseOf(cause.Outage(s.Past.Actions(), down[0]))
		s.Because(s.Past.Present(), engine.At(down[0]), "% receives no new records until it is back", down[0])
	} else {
		s.Conclude(engine.Good, "Available", "% is the leader, and no acknowledged write was lost", leader)
		s.BecauseOf(s.Fault)
		s.BecauseOf(s.Repair())
	}
	s.Cost()
	s.BecauseServed(s.Last(s.Writes))
}
