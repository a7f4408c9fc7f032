package chain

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
	var chain []engine.NodeID
	var dead engine.NodeID // a server that is down or paused, and still in the chain
	pending := 0
	for _, m := range engine.Each[*master](&a.Global) {
		for _, l := range m.chain {
			chain = append(chain, l.ID)
			if n, _ := engine.Find[*server](a.Running, l.ID); n != nil {
				pending = max(pending, len(n.hist)-n.committed)
			}
			if !cause.Runs(&a.Snapshot, l.ID) {
				dead = l.ID
			}
		}
	}
	a.Count("Chain length", "%", len(chain)).When(dead != 0, engine.Degraded)
	s.CountWait()
	a.Count("Pending updates", "%", pending)
	a.CountLost("Updates lost")
	a.CountStale("Stale reads")

	removed := a.Past.Remembered(removedTopic).Last(nil)
	relinked, joined := a.Past.Remembered(relinkedTopic).From(removed).First(nil), a.Past.Remembered(joinedTopic).Last(nil)
	theMaster := engine.ID('m', 1)
	switch restart := earlyRestart(a); {
	case restart.Happened():
		explainRestart(s, restart)
	case len(a.Lost) > 0:
		s.LostWrite()
		s.Explain("Servers keep their history only in memory.")
	case len(a.Stale) > 0: // the page explains why the history is not linearizable
	case dead != 0:
		explainBlocked(s, dead)
	case len(chain) == 0 && removed.Happened():
		explainEmpty(s, removed)
	case s.Failing():
		s.Unavailable("Unavailable", whyStuck(s, chain), "%'s % gets no response from the chain", s.Stuck.Client, s.Name(s.Stuck))
	case s.Idle():
	case joined.Event > removed.Event:
		explainJoin(s, joined)
	case removed.Happened() && relinked.Happened():
		explainRepair(s, removed, relinked)
	case s.Recovered():
	case s.Clients.Acknowledged > 0:
		s.Conclude(engine.Good, "Consistent", "The tail serves every query, and has every acknowledged update")
		s.Cost()
		s.BecauseServing()
	}
	if how := s.Absence(theMaster); how != "" && a.Verdict == engine.Good && a.Title != "" {
		s.Explain("The master %, so a further failure would block the chain.", how)
	}
}

func explainBlocked(s *storeanswer.Store, dead engine.NodeID) {
	s.Conclude(engine.Degraded, "Blocked", "% %, and no update commits until the master removes it", dead, s.Absence(dead))
	s.Explain("An update is acknowledged only once every server has it.")
	s.BecauseServed(s.Last(s.Writes))
	if how := s.Absence(engine.ID('m', 1)); how != "" {
		s.Because(s.Past.Present(), engine.At(dead), "The master %, so nothing removes %", how, dead)
	} else {
		s.Because(s.Past.Present(), engine.At(dead), "% has not failed a health check yet", dead)
	}
}

// explainEmpty concludes that the master's chain is empty. It announces no such chain, so running servers keep their last roles.
func explainEmpty(s *storeanswer.Store, removed engine.Moment) {
	s.Conclude(engine.Degraded, "No chain", "The master has removed every server from the chain")
	s.Explain("It can't tell a failed server from one that it does not hear from, and never takes one back.")
	s.Because(removed, "", "% gets no response to a health check, and removes the rest of the chain", removed.Node)
	if s.Failing() {
		s.Because(s.Past.Present(), engine.At(s.Stuck.Client), "% still has no response after %", s.Stuck.Client, s.Since(s.Past.Called(s.Stuck.ID)))
	} else {
		s.Because(s.Past.Present(), engine.At(removed.Node), "Servers that still run keep their roles, but nothing can repair a failure now")
	}
}

// whyStuck says what is in the way of the stuck request, in a chain whose servers all run.
func whyStuck(s *storeanswer.Store, chain []engine.NodeID) string {
	client := s.Stuck.Client
	path := slices.Concat([]engine.NodeID{client}, chain, []engine.NodeID{client})
	if !s.Writes(s.Stuck) && len(chain) > 0 {
		path = []engine.NodeID{client, chain[len(chain)-1]}
	}
	for i, id := range path[1:] {
		if obstacle := s.Obstacles(path[i], id); obstacle != "" {
			return obstacle + ", and the request has no other route"
		}
		if n, _ := engine.Find[*server](s.Running, id); n != nil && n.restarted {
			return id.String() + " has restarted without its history, and is still in the chain"
		}
	}
	return "Nothing resends a lost message until the master changes the chain"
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
	s.ExplainOutage()
	s.Because(restart, "", "% restarts without its history, and is still in the chain", restart.Node)
	s.Because(s.Violations.First(nil), engine.At(restart.Node), "%", s.Violations.First(nil).Text)
}

func explainRepair(s *storeanswer.Store, removed, relinked engine.Moment) {
	// One health check can remove several servers. This repair replaces one of them.
	var failed []engine.NodeID
	for _, m := range s.Past.Remembered(removedTopic).From(removed) {
		failed = append(failed, engine.NodeID(m.N))
	}
	neighbor := s.Past.Remembered(unlinkedTopic).From(relinked).First(nil).N
	removed = cmp.Or(s.Past.Remembered(removedTopic).From(removed).First(func(m engine.Moment) bool { return m.N == neighbor }), removed)
	gone := engine.NodeID(removed.N)
	took := s.After(removed.Node, gone, removed, relinked)
	s.Because(removed, "", "% a health check, so % shortens the chain", prose.NodesThat(failed, "fails", "fail"), removed.Node)
	switch relinked.Text {
	case newHead:
		s.Conclude(engine.Good, "New head", "% became the head%, and nothing was lost", relinked.Node, took)
		s.Because(relinked, "", "% becomes the head, and clients send their updates there", relinked.Node)
	case newTail:
		s.Conclude(engine.Good, "New tail", "% became the tail%, and nothing was lost", relinked.Node, took)
		s.Because(relinked, "", "% becomes the tail, which commits its pending updates", relinked.Node)
	default:
		s.Conclude(engine.Good, "Bypassed", "The chain bypassed %, and nothing was lost", gone.String()+took)
		s.Because(relinked, "", "% links to %, and sends it % from its Sent list", relinked.Node, relinked.Text, say.Count(relinked.N, "update", "updates"))
	}
	if earlier := s.Past.Remembered(removedTopic).Before(removed); len(earlier) > 0 {
		s.Explain("The chain had already lost %.", say.Count(len(earlier), "server", "servers"))
	}
	if cause.Runs(&s.Snapshot, gone) {
		s.Explain("% is running, but a removed server stays out of the chain.", gone)
	} else {
		s.Explain("An update is acknowledged only once every server has it, so clients wait for the repair.")
	}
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
