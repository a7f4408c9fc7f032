package espresso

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
	masterTopic  = "master"  // the node has become the master of the partition with this number
	expiredTopic = "expired" // Helix has expired the session of the node with this ID
)

// patience is how long a request may take before the store counts as unavailable.
const patience = engine.Second

// A census counts the state of all replicas.
type census struct {
	hosted, online int
	unrelayed      int             // changes that a master has and the relay has not acknowledged
	holders        []engine.NodeID // the masters of those
	vacant         []string        // the partitions that have no running master
}

func takeCensus(a *engine.Answer) (c census) {
	for i := range a.Params.(Params).Partitions {
		mastered := false
		for id, n := range engine.Each[*storage](&a.Global) {
			r := n.of(i + 1)
			if r.State == "" {
				continue
			}
			if c.hosted++; r.State == Offline || a.Member(id).Down {
				continue
			}
			c.online++
			mastered = mastered || r.State == Master
			if r.State == Master && len(r.log) > r.committed {
				if c.unrelayed += len(r.log) - r.committed; !slices.Contains(c.holders, id) {
					c.holders = append(c.holders, id)
				}
			}
		}
		if !mastered {
			c.vacant = append(c.vacant, logName(i))
		}
	}
	return c
}

// answer says what a change of master has cost.
func answer(a *engine.Answer) {
	s, p, c := storeanswer.New(a, patience, keyAccesses, nil), a.Params.(Params), takeCensus(a)
	relayFault, relayDown := cause.Absence(a.Past.Actions(), engine.ID('r', 1))
	if relayDown == "" && c.unrelayed > 0 {
		relayFault = cause.OfSymptom(a.Past.Actions(), engine.Moment{}, c.holders...)
		if relayFault.Name != "cut" || !slices.Contains(cause.Nodes(relayFault), engine.ID('r', 1)) {
			relayFault = engine.Moment{}
		}
	}
	exposed := c.unrelayed > 0 && relayFault.Happened()
	a.CountLost("Writes lost")
	s.CountWait()
	a.Count("Masters", "%", p.Partitions-len(c.vacant)).Noting("of %", say.Count(p.Partitions, "partition", "partitions")).
		When(len(c.vacant) > 0, engine.Degraded)
	a.Count("Replicas online", "%", c.online).Noting("of %", c.hosted)
	a.Count("Only on a master", "%", c.unrelayed).Noting("not at the relay").When(exposed, engine.Degraded)

	expired := a.Past.Remembered(expiredTopic).From(s.Fault).First(nil)
	switch {
	case len(a.Lost) > 0:
		partition := int64(p.partition(s.Key(a.History.Op(a.Lost[0].Op))))
		promotion := a.Past.Remembered(masterTopic).Last(func(m engine.Moment) bool { return m.N == partition })
		s.Involved = slices.Concat(a.OfRole("relay"), a.OfRole("helix"), []engine.NodeID{s.Response(a.History.Op(a.Lost[0].Op)).Node})
		if s.LostInFailover(promotion) {
			becauseExpired(s, a.Past.Remembered(expiredTopic).Before(promotion).Last(nil))
		}
	case len(a.Stale) > 0:
		s.StaleRead("")
	case len(c.vacant) > 0 && s.Fault.Happened():
		explainVacancy(s, c.vacant, expired)
	case s.Failing() && relayDown != "" && p.Commit == atRelay:
		s.Involved = a.OfRole("relay")
		s.Unavailable("Requests get no response while the relay %", relayDown)
	case s.Failing():
		s.Unavailable("%'s % gets no response", s.Stuck.Client, s.Name(s.Stuck))
	case exposed:
		s.Conclude(engine.Degraded, "At risk", "Without the relay, % only on %", say.Count(c.unrelayed, "change exists", "changes exist"), prose.Nodes(c.holders))
		s.Explain("Slaves pull changes from the relay, so they have none of these. A failover would lose them.")
		s.BecauseOf(relayFault)
		s.BecauseServed(s.Last(s.Writes))
		s.Because(a.Past.Present(), engine.At(engine.ID('r', 1)), "The relay is still missing %", say.Count(c.unrelayed, "change", "changes"))
	case s.Clients.Acknowledged > 0:
		explainService(s)
	}
}

func becauseExpired(s *storeanswer.Store, expired engine.Moment) {
	s.Because(expired, "", "% gets no heartbeat from %, and expires its session", expired.Node, engine.NodeID(expired.N))
}

func explainVacancy(s *storeanswer.Store, vacant []string, expired engine.Moment) {
	title := "There is no master for " + prose.List(vacant)
	if len(vacant) > 3 {
		title = "There is no master for " + say.Count(len(vacant), "partition", "partitions")
	}
	if _, how := cause.Absence(s.Past.Actions(), engine.ID('h', 1)); how != "" {
		title += " while Helix " + how
		s.Involved, s.Fault = s.OfRole("helix"), s.FaultOf(engine.ID('h', 1))
		s.Explain("Only Helix renews sessions and assigns masters, and a node whose session expires takes its replicas offline.")
	} else if expired.Happened() {
		s.Fault = s.FaultOf(engine.NodeID(expired.N))
	}
	if s.Failing() {
		s.Unavailable("%", title)
	} else {
		s.Conclude(engine.Degraded, "No master", "%", title)
		s.Explain("A partition accepts no writes until Helix can promote one of its slaves.")
		s.BecauseOf(s.Fault)
		s.Because(s.Past.Present(), engine.AtName("Storage nodes"), "No node accepts writes for %", vacant[0])
	}
	becauseExpired(s, expired)
}

// explainService concludes that every partition is being served.
func explainService(s *storeanswer.Store) {
	var expired engine.Moment
	start := s.Fault
	rebalance := s.Past.Handled(Rebalance{}).From(start).Last(nil)
	promotion := s.Past.Remembered(masterTopic).From(cmp.Or(rebalance, start)).Last(nil)
	if rebalance.Happened() {
		start = rebalance
		s.Because(rebalance, "", "% starts a rebalance: an old master steps down before the new one starts", rebalance.Node)
	} else {
		if expired = s.Past.Remembered(expiredTopic).Before(promotion).From(start).Last(nil); expired.Happened() {
			start = cmp.Or(cause.OfSymptom(s.Past.Actions().Before(expired), engine.Moment{}, engine.NodeID(expired.N)), start)
		}
		s.BecauseOf(start)
	}
	if start.Happened() && promotion.Happened() {
		partition := logName(int(promotion.N) - 1)
		s.Conclude(engine.Good, "Taken over", "% took over % after %, and no write was lost",
			promotion.Node, partition, cause.Between(start, promotion))
		if before := s.Past.Remembered(masterTopic).Before(promotion).Last(func(m engine.Moment) bool {
			return m.N == promotion.N
		}); before.Node == promotion.Node {
			s.Conclude(engine.Good, "Recovered", "% is the master of % again after %, and no write was lost",
				promotion.Node, partition, cause.Between(start, promotion))
		}
		if !rebalance.Happened() {
			becauseExpired(s, expired)
		}
		s.Because(promotion, "", "% drains the relay, and becomes the master of %", promotion.Node, partition)
	} else {
		s.Conclude(engine.Good, "Available", "Every partition has a master, and no write was lost")
		s.BecauseOf(s.Repair())
	}
	s.Cost()
	s.BecauseServed(s.Last(s.Writes))
}
