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

const routing = "Every request goes through the router to a master"

// A census counts the state of all replicas.
type census struct {
	hosted, online int
	unrelayed      int             // changes that a master has and the relay has not acknowledged
	exposed        int             // those of them whose master can't reach the relay
	holders        []engine.NodeID // the masters of those
	masters        []engine.NodeID // by partition; 0 if none is running
	vacant         []string        // the names of the partitions without one
}

func takeCensus(a *engine.Answer) (c census) {
	for i := range a.Params.(Params).Partitions {
		c.masters = append(c.masters, 0)
		for id, n := range engine.Each[*storage](&a.Global) {
			r := n.of(i + 1)
			if r.State == "" {
				continue
			}
			if c.hosted++; r.State == Offline || !cause.Runs(&a.Snapshot, id) {
				continue
			}
			c.online++
			if r.State != Master {
				continue
			}
			c.masters[i] = id
			unrelayed := max(0, len(r.log)-r.committed)
			c.unrelayed += unrelayed
			if unrelayed > 0 && !cause.Reaches(&a.Snapshot, id, theRelay()) {
				c.exposed += unrelayed
				c.holders = append(c.holders, id)
			}
		}
		if c.masters[i] == 0 {
			c.vacant = append(c.vacant, logName(i))
		}
	}
	c.holders = slices.Compact(slices.Sorted(slices.Values(c.holders)))
	return c
}

func theRelay() engine.NodeID { return engine.ID('r', 1) }

func theRouter() engine.NodeID { return engine.ID('o', 1) }

func theHelix() engine.NodeID { return engine.ID('h', 1) }

// answer says what a change of master has cost.
func answer(a *engine.Answer) {
	s, p, c := storeanswer.New(a, patience, keyAccesses, nil), a.Params.(Params), takeCensus(a)
	a.CountLost("Writes lost")
	s.CountWait()
	a.Count("Masters", "%", p.Partitions-len(c.vacant)).Noting("of %", say.Count(p.Partitions, "partition", "partitions")).
		When(len(c.vacant) > 0, engine.Degraded)
	a.Count("Replicas online", "%", c.online).Noting("of %", c.hosted)
	a.Count("Only on a master", "%", c.unrelayed).Noting("not at the relay").When(c.exposed > 0, engine.Degraded)

	noRoute := s.Obstacles(theRouter(), append([]engine.NodeID{theRouter()}, c.masters...)...)
	switch {
	case len(a.Lost) > 0:
		explainLoss(s)
	case s.Amnesia(func(id engine.NodeID) bool { return id == theRelay() }):
	case len(a.Stale) > 0:
		s.StaleRead("")
	case len(c.vacant) > 0 && cause.LastFault(a.Past).Happened():
		explainVacancy(s, &c)
	case s.Failing():
		explainOutage(s, c.masters[p.partition(s.Key(s.Stuck))-1])
	case noRoute != "":
		s.Conclude(engine.Degraded, "No route", "Requests can't reach every partition's master")
		s.Cost()
		s.BecauseServed(s.Last(s.Writes))
		s.Because(a.Past.Present(), engine.At(theRouter()), "%", storeanswer.But(routing, noRoute))
	case c.exposed > 0:
		changes := say.Count(c.exposed, "change exists", "changes exist")
		s.Conclude(engine.Degraded, "At risk", "Without the relay, % only on %", changes, prose.Nodes(c.holders))
		s.Explain("Slaves pull changes from the relay, so a failover would lose whatever it lacks.")
		s.BecauseServed(s.Last(s.Writes))
		s.Because(a.Past.Present(), engine.At(theRelay()), "The relay is still missing %", say.Count(c.exposed, "change", "changes"))
	case s.Idle():
	case s.Clients.Acknowledged > 0:
		explainService(s, &c)
	}
}

// promotions matches the moments at which a node became a partition's master.
func promotions(partition int) func(engine.Moment) bool {
	return func(m engine.Moment) bool { return m.N == int64(partition) }
}

// lastExpiry returns the latest expiry of a node's session among some.
func lastExpiry(expiries engine.Moments, id engine.NodeID) engine.Moment {
	return expiries.Last(func(m engine.Moment) bool { return m.N == int64(id) })
}

func becauseExpired(s *storeanswer.Store, expired engine.Moment) {
	s.Because(expired, "", "% gets no heartbeat from %, and expires its session", expired.Node, engine.NodeID(expired.N))
}

// masterAfter returns a partition's master after some promotions, and the one that made it that. The first master has none.
func masterAfter(s *storeanswer.Store, promoted engine.Moments, partition int) (engine.NodeID, engine.Moment) {
	p, since := s.Params.(Params), promoted.Last(promotions(partition))
	return cmp.Or(since.Node, p.nodesOf(partition, s.OfRole("storage"))[0]), since
}

func explainLoss(s *storeanswer.Store) {
	p, op, promoted := s.Params.(Params), s.History.Op(s.Lost[0].Op), s.Past.Remembered(masterTopic)
	ack, partition := s.Response(op), p.partition(s.Key(op))
	_, own := masterAfter(s, promoted.Before(ack), partition)
	promotion := promoted.From(own).First(func(m engine.Moment) bool { return promotions(partition)(m) && m.Node != ack.Node })
	if s.LostInFailover(promotion) {
		becauseExpired(s, lastExpiry(s.Past.Remembered(expiredTopic).From(own).Before(promotion), ack.Node))
	} else if p.Commit == atLocal || s.Past.Actions().Last(engine.Is("lose")).Node == theRelay() {
		s.Explain("A change outlasts its master's term only if the relay has it.")
	}
}

// explainVacancy says why the first partition without a master has none.
func explainVacancy(s *storeanswer.Store, c *census) {
	p, partition := s.Params.(Params), slices.Index(c.masters, 0)+1
	replicas := p.nodesOf(partition, s.OfRole("storage"))
	candidates, helix := s.Reachable(theHelix(), replicas...), s.Absence(theHelix(), append(s.OfRole("storage"), s.OfRole("router")...)...)
	label, title, why := "No master", "There is no master for "+prose.List(c.vacant), "Helix has no new master for "+c.vacant[0]+" yet"
	if len(c.vacant) > 3 {
		title = "There is no master for " + say.Count(len(c.vacant), "partition", "partitions")
	}
	switch {
	case helix != "":
		label, title = "No Helix", title+" while Helix "+helix
		why = "Only Helix renews sessions and assigns masters, and a node without a session takes its replicas offline"
	case len(candidates) == 0:
		why = "No replica of " + c.vacant[0] + " can take over: " + s.Obstacles(theHelix(), replicas...)
	case len(s.Reachable(theRelay(), candidates...)) < len(candidates):
		label = "Failover blocked"
		why = "A new master has to drain the relay first, but " + cmp.Or(s.Obstacles(candidates[0], theRelay()), s.Obstacles(theRelay(), candidates...))
	}
	if s.Failing() {
		s.Unavailable(label, why, "%", title)
	} else {
		s.Conclude(engine.Degraded, label, "%", title)
		s.Explain("A partition accepts no writes without a master.")
		s.Cost()
		s.BecauseServed(s.Last(s.Writes))
		s.Because(s.Past.Present(), engine.AtName("Storage nodes"), "%", why)
	}
	old, since := masterAfter(s, s.Past.Remembered(masterTopic), partition)
	becauseExpired(s, lastExpiry(s.Past.Remembered(expiredTopic).From(since), old))
}

// explainOutage says what is between the stuck request and its master.
func explainOutage(s *storeanswer.Store, master engine.NodeID) {
	client, router := s.Stuck.Client, theRouter()
	noRoute, noRelay := cmp.Or(s.Obstacles(client, router), s.Obstacles(router, master)), s.Obstacles(master, theRelay())
	label, why := "Unavailable", ""
	switch stale := s.Obstacles(router, theHelix()); {
	case noRoute != "":
		label, why = "No route", storeanswer.But(routing, noRoute)
	case noRelay != "" && s.Params.(Params).Commit == atRelay:
		label, why = "No relay", "A write commits only once the relay has it, but "+noRelay
	case stale != "":
		why = "The router learns of a new master from Helix, but " + stale
	}
	s.Unavailable(label, why, "%'s % gets no response", client, s.Name(s.Stuck))
}

// explainService concludes that every partition is being served.
func explainService(s *storeanswer.Store, c *census) {
	switch promotion := s.Past.Remembered(masterTopic).Last(nil); {
	case promotion.Happened():
		explainTakeover(s, promotion)
	case s.Recovered():
		return
	default:
		s.Conclude(engine.Good, "Available", "Every partition has a master, and no write was lost")
		s.Because(s.Past.Present(), engine.AtName("Storage nodes"), "No master has changed, and % of % online", c.online,
			say.Count(c.hosted, "replica is", "replicas are"))
	}
	s.Cost()
	s.BecauseServed(s.Last(s.Writes))
}

func explainTakeover(s *storeanswer.Store, promotion engine.Moment) {
	name := logName(int(promotion.N) - 1)
	old, since := masterAfter(s, s.Past.Remembered(masterTopic).Before(promotion), int(promotion.N))
	expired := lastExpiry(s.Past.Remembered(expiredTopic).From(since).Before(promotion), old)
	rebalance := s.Past.Handled(Rebalance{}).From(since).Before(promotion).Last(nil)
	label, took := "Failed over", s.After(theHelix(), old, cmp.Or(expired, promotion), promotion)
	if rebalance.Happened() && !expired.Happened() && cause.Between(rebalance, promotion) < s.Params.(Params).Session {
		label, took = "Rebalanced", engine.Sprint(" after %", cause.Between(rebalance, promotion).Rounded())
		s.Because(rebalance, "", "% starts a rebalance: an old master steps down before the new one starts", rebalance.Node)
	}
	if old == promotion.Node {
		s.Conclude(engine.Good, "Master again", "% is the master of % again%, and no write was lost", old, name, took)
	} else {
		s.Conclude(engine.Good, label, "% took over %, and no write was lost", promotion.Node, name+took)
	}
	becauseExpired(s, expired)
	s.Because(promotion, "", "% drains the relay, and becomes the master of %", promotion.Node, name)
}
