package chain

import (
	"cmp"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/internal/cause"
	"quorumlab/protocols/internal/storeanswer"
)

// What steps remember for the answer.
const (
	removedTopic  = "removed"  // the master has removed the server with this ID
	relinkedTopic = "relinked" // the text is newHead, newTail or a new successor, and the number counts the updates sent to that
	unlinkedTopic = "unlinked" // in the same step, the ID of the neighbor that the server had until then
	joinedTopic   = "joined"   // an added server has received this number of updates

	newHead, newTail = "head", "tail"
)

// patience is how long a request may take before the chain counts as unavailable.
const patience = 3 * engine.Second

// answer says how the chain was repaired, and how long that took.
func answer(a *engine.Answer) {
	s := storeanswer.New(a, patience, keyAccesses, nil)
	var dead engine.NodeID // a server that is down and still in the chain
	length, pending := 0, 0
	for _, m := range engine.Each[*master](&a.Global) {
		length = len(m.chain)
		for _, l := range m.chain {
			if n, up := engine.Find[*server](a.Running, l.ID); up && n != nil {
				pending = max(pending, len(n.hist)-n.committed)
			} else if a.Member(l.ID).Down {
				dead = l.ID
			}
		}
	}
	a.Count("Chain length", "%", length).When(dead != 0, engine.Degraded)
	s.CountWait()
	a.Count("Pending updates", "%", pending)
	a.CountLost("Updates lost")
	a.CountStale("Stale reads")

	removed := a.Past.Remembered(removedTopic).From(s.Fault).Last(nil)
	relinked, joined := a.Past.Remembered(relinkedTopic).From(removed).First(nil), a.Past.Remembered(joinedTopic).From(s.Fault).Last(nil)
	switch restart := earlyRestart(a); {
	case restart.Happened():
		explainRestart(s, restart)
	case len(a.Lost) > 0:
		s.LostWrite()
	case len(a.Stale) > 0: // the page explains why the history is not linearizable
	case dead != 0:
		s.Conclude(engine.Degraded, "Blocked", "% is down, and no update commits until the master removes it", dead)
		s.BecauseOf(cause.Outage(a.Past.Actions(), dead))
		if masters := s.Down("master"); len(masters) > 0 {
			s.BecauseOf(cause.Outage(a.Past.Actions(), masters[0]))
			s.Because(a.Past.Present(), engine.At(dead), "Without the master, nothing removes %", dead)
		} else {
			s.Because(a.Past.Present(), engine.At(dead), "% has not failed a health check yet", dead)
		}
	case length == 0 && removed.Happened():
		s.Conclude(engine.Degraded, "No chain", "The master has removed every server from the chain")
		s.BecauseOf(cause.OfEvent(a.Past, engine.Moment{}, removed, engine.NodeID(removed.N), removed.Node))
		s.Because(removed, "", "% fails a health check, so % removes it from the chain", engine.NodeID(removed.N), removed.Node)
		s.Because(a.Past.Present(), engine.At(removed.Node), "No server is left to serve a request")
	case s.Failing():
		s.Unavailable("%'s % gets no response from the chain", s.Stuck.Client, s.Name(s.Stuck))
	case joined.Event > removed.Event:
		explainJoin(s, joined)
	case removed.Happened() && relinked.Happened() && s.Fault.Happened():
		explainRepair(s, removed, relinked)
	case s.Clients.Acknowledged > 0:
		s.Conclude(engine.Good, "Consistent", "The tail serves every query, and has every acknowledged update")
		s.BecauseOf(s.Fault)
		s.BecauseServing()
	}
}

// earlyRestart returns the restart of a server in the chain that led to the first violation, if one did.
func earlyRestart(a *engine.Answer) engine.Moment {
	violation := a.Violations.First(nil)
	return a.Past.Actions().Last(func(m engine.Moment) bool {
		removal := func(r engine.Moment) bool { return engine.NodeID(r.N) == m.Node }
		return m.Name == "restart" && m.Node.Letter() == 'n' && violation.Happened() && m.At <= violation.At &&
			!a.Past.Remembered(removedTopic).Before(violation).First(removal).Happened()
	})
}

func explainRestart(s *storeanswer.Store, restart engine.Moment) {
	s.Conclude(engine.Broken, "Not fail-stop", "% came back empty before the master had removed it", restart.Node)
	s.Explain("Chain replication assumes fail-stop servers, which never return. A repaired server must join as a new one, at the tail.")
	s.BecauseOf(cause.Outage(s.Past.Actions().Before(restart), restart.Node))
	s.Because(restart, "", "% restarts without its history, and is still in the chain", restart.Node)
	s.Because(s.Violations.First(nil), engine.At(restart.Node), "%", s.Violations.First(nil).Text)
}

func explainRepair(s *storeanswer.Store, removed, relinked engine.Moment) {
	// One health check can remove several servers. This repair replaces one of them.
	neighbor := s.Past.Remembered(unlinkedTopic).From(relinked).First(nil).N
	removed = cmp.Or(s.Past.Remembered(removedTopic).From(removed).First(func(m engine.Moment) bool { return m.N == neighbor }), removed)
	gone := engine.NodeID(removed.N)
	fault := cmp.Or(cause.OfEvent(s.Past, engine.Moment{}, removed, gone, removed.Node), s.Fault)
	took := cause.Between(fault, relinked)
	s.BecauseOf(fault)
	s.Because(removed, "", "% fails a health check, so % removes it from the chain", gone, removed.Node)
	switch relinked.Text {
	case newHead:
		s.Conclude(engine.Good, "Repaired", "% became the head after %, and nothing was lost", relinked.Node, took)
		s.Because(relinked, "", "% becomes the head, and clients send their updates there", relinked.Node)
	case newTail:
		s.Conclude(engine.Good, "Repaired", "% became the tail after %, and nothing was lost", relinked.Node, took)
		s.Because(relinked, "", "% becomes the tail, which commits its pending updates", relinked.Node)
	default:
		s.Conclude(engine.Good, "Repaired", "The chain bypassed % after %, and nothing was lost", gone, took)
		s.Because(relinked, "", "% links to %, and sends it % from its Sent list", relinked.Node, relinked.Text, say.Count(relinked.N, "update", "updates"))
	}
	s.Explain("An update is acknowledged only once every server has it, so clients wait for the repair.")
	s.Cost()
	s.BecauseServed(s.Last(s.Writes))
}

func explainJoin(s *storeanswer.Store, joined engine.Moment) {
	updates := say.Count(joined.N, "update", "updates")
	s.Conclude(engine.Good, "Extended", "% copied % from the old tail, and took its place", joined.Node, updates)
	s.Cost()
	s.Because(s.Past.Sent(Join{}).First(func(m engine.Moment) bool { return m.Node == joined.Node }), "", "% asks the master to join the chain", joined.Node)
	copied := s.Past.Sent(Copied{}).Before(joined).Last(nil)
	s.Because(copied, "", "% sends its whole history to %", copied.Node, copied.Peer)
	s.Because(joined, "", "% has the whole history, %, and becomes the tail", joined.Node, updates)
	s.BecauseServed(s.Last(s.Writes))
}
