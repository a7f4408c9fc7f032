package replog

import (
	"cmp"
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/cause"
)

// This file says which servers are in contact. The simulator knows which links pass messages now, but a link also passes if it takes
// ten seconds, or holds back one kind of message. A leader sends heartbeats, so between it and the others the messages that really
// arrived settle the matter. They are also all that is known about earlier moments.

// heartbeatsMissed is how many heartbeat intervals without a message show that contact was interrupted.
const heartbeatsMissed = 3

// runs reports whether a node takes steps by itself.
func (s *situation) runs(id engine.NodeID) bool { return s.Links.Passes(id, id) }

// afterPresent bounds a search of the past that includes the snapshot's own event.
func (s *situation) afterPresent() engine.Moment { return after(s.Past.Present()) }

func after(m engine.Moment) engine.Moment { return engine.Moment{Event: m.Event + 1, At: m.At} }

func latest(moments ...engine.Moment) (last engine.Moment) {
	for _, m := range moments {
		if m.Event > last.Event {
			last = m
		}
	}
	return last
}

// silent reports whether messages between a leader and another server are overdue in one direction. After any action they get some time
// to arrive, since it may have been a repair.
func (s *situation) silent(from, to *server) bool {
	leader := from
	if !from.leads() {
		leader = to
	}
	expected := leader == from || !s.Reproposes && leader.Last > leader.Commit && from.Epoch <= leader.Epoch
	grace := heartbeatsMissed * s.heartbeat
	if from == to || !leader.leads() || !expected || s.heartbeat == 0 || s.Since(s.Past.Actions().Last(nil)) < grace {
		return false
	}
	return s.Since(latest(s.Past.Heard(to.ID, from.ID, s.afterPresent()), s.electionOf(leader))) >= max(patience, grace)
}

// inContact reports whether two running servers exchange messages in both directions.
func (s *situation) inContact(a, b *server) bool {
	return s.Connected(a.ID, b.ID) && !s.silent(a, b) && !s.silent(b, a)
}

// reachable returns the running servers that one of them is in contact with, including itself.
func (s *situation) reachable(from *server) []engine.NodeID {
	return s.where(func(x *server) bool { return s.inContact(from, x) })
}

func (s *situation) reachesMajority(x *server) bool { return x.count(s.reachable(x)).Majority }

// contacts returns the evidence for [situation.reachable].
func (s *situation) contacts(from *server) (claims []engine.Claim) {
	now := s.Past.Present()
	for _, id := range s.IDs {
		if id != from.ID {
			link := engine.Claim{Kind: engine.ClaimsUnreachable, Denied: s.Connected(from.ID, id), Node: from.ID, Peer: id, At: now}
			claims = append(claims, link)
		}
	}
	for _, x := range s.servers {
		if s.silent(from, x) {
			claims = append(claims, s.silence(x.ID, from.ID, now))
		}
		if s.silent(x, from) {
			claims = append(claims, s.silence(from.ID, x.ID, now))
		}
	}
	return claims
}

// silence claims that up to a moment, a node has handled nothing from a peer since the last message that it did.
func (s *situation) silence(node, peer engine.NodeID, at engine.Moment) engine.Claim {
	return engine.Claim{Kind: engine.ClaimsSilent, Node: node, Peer: peer, Since: s.Past.Heard(node, peer, after(at)), At: at}
}

// clickAfter returns the first matching action after a last message was sent, which may be before it arrived. If several come before
// the next heartbeat is due, it prefers one that names a certain node. A nil match accepts any.
func (s *situation) clickAfter(heard engine.Moment, id engine.NodeID, match func(engine.Moment) bool) engine.Moment {
	actions := s.Past.Actions().From(engine.Moment{Event: heard.N + 1})
	return cmp.Or(actions.First(func(m engine.Moment) bool {
		return cause.Between(heard, m) <= s.heartbeat && slices.Contains(cause.Nodes(m), id) && (match == nil || match(m))
	}), actions.First(match))
}

// interruption returns the last message between a leader and a server before a moment, and whether the next was overdue by then.
func (s *situation) interruption(elected engine.Moment, id engine.NodeID, at engine.Moment) (heard engine.Moment, overdue bool) {
	if id == elected.Node {
		return engine.Moment{}, false
	}
	heard = s.Past.Heard(id, elected.Node, at)
	if s.heartbeat == 0 { // the leader sends only when it has news
		return heard, s.Past.Remembered(topicRequest).From(latest(heard, elected)).Before(at).First(nil).Happened()
	}
	if cause.Between(latest(heard, elected), at) > heartbeatsMissed*s.heartbeat {
		return heard, true
	}
	response := s.Past.Heard(elected.Node, id, at)
	return response, !s.Reproposes && cause.Between(latest(response, elected), at) >= max(patience, heartbeatsMissed*s.heartbeat)
}

// hadContact returns the servers that were in contact with a leader at a moment, including itself.
func (s *situation) hadContact(elected, at engine.Moment) []engine.NodeID {
	return s.where(func(x *server) bool {
		_, overdue := s.interruption(elected, x.ID, at)
		return !overdue
	})
}

// hadMajority reports whether a majority had received a leader's latest heartbeat at a moment, and in Raft had responded.
func (s *situation) hadMajority(elected, at engine.Moment) bool {
	fresh := func(node, peer engine.NodeID) bool {
		return 2*cause.Between(s.Past.Heard(node, peer, at), at) < 3*s.heartbeat
	}
	return s.heartbeat == 0 || s.active.Count(func(id engine.NodeID) bool {
		return id == elected.Node || fresh(id, elected.Node) && (s.Reproposes || fresh(elected.Node, id))
	}).Majority
}

// A contact says how the active leader's contact with the other voters last changed. Its moments are actions.
type contact struct {
	// lost follows the last message of the server that was the last to drop out, among those that are still away.
	lost engine.Moment
	// returned has the servers that were the last to come back, and away and back bound their absence.
	returned   []engine.NodeID
	away, back engine.Moment
}

// findContact looks at one voter, or at all if only is 0.
func (s *situation) findContact(only engine.NodeID) (c contact) {
	leader, elected := s.active, s.electionOf(s.active)
	var present []engine.NodeID
	for _, x := range s.servers {
		switch {
		case !leader.countsVote(x.ID) || only != 0 && x.ID != only:
		case !s.inContact(leader, x):
			heard := s.Past.Heard(x.ID, leader.ID, s.afterPresent())
			if s.Links.Passes(leader.ID, x.ID) && !s.silent(leader, x) {
				heard = s.Past.Heard(leader.ID, x.ID, s.afterPresent())
			}
			click := s.clickAfter(heard, x.ID, nil)
			if halt := s.Past.Remembered(topicHalt).Last(at(x.ID)); halt.Happened() && s.hasLasted(halt) { // no later action stopped it
				click = s.Past.Actions().Before(halt).Last(at(x.ID))
			}
			c.lost = latest(c.lost, click)
		case s.supports(x, leader) && s.Past.Statuses().Before(elected).First(at(x.ID)).Happened(): // a new server is not back
			present = append(present, x.ID)
		}
	}
	actions := s.Past.Actions().From(elected)
	for _, m := range actions {
		if s.server(m.Node) == nil && leader.countsVote(m.Node) { // a removed server still counts toward the majority
			c.lost = latest(c.lost, s.clickAfter(s.Past.Heard(m.Node, leader.ID, m), m.Node, nil))
		}
	}
	for i := len(actions) - 1; i >= max(0, len(actions)-searchDepth) && len(c.returned) == 0; i-- {
		for _, id := range present {
			heard, overdue := s.interruption(elected, id, actions[i])
			if away := s.clickAfter(heard, id, nil); overdue && away.Event < actions[i].Event {
				c.returned, c.away, c.back = append(c.returned, id), latest(c.away, away), actions[i]
			}
		}
	}
	return c
}

// at matches the moments of a node.
func at(id engine.NodeID) func(engine.Moment) bool {
	return func(m engine.Moment) bool { return m.Node == id }
}

// caughtUp reports whether the servers that came back have everything that was committed by then. In Paxos they must also know that,
// since a server asks again for every slot that it has not learned.
func (s *situation) caughtUp(c contact) bool {
	index := int(s.committedBefore(c.back).N)
	holders := s.holders(s.active, index)
	return !slices.ContainsFunc(c.returned, func(id engine.NodeID) bool {
		return !slices.Contains(holders, id) || s.Reproposes && s.server(id).Commit < index
	})
}

// becauseReturned adds the first message from the leader to the last of the servers that came back.
func (s *situation) becauseReturned(c contact) {
	var last engine.Moment
	for _, id := range c.returned {
		first := s.afterPresent()
		for m := first; m.Event > c.back.Event; m = s.Past.Heard(id, s.active.ID, m) {
			first = m
		}
		last = latest(last, first)
	}
	if last.Event < s.afterPresent().Event {
		s.Because(last, logOf(c.returned[0]), "% % in contact with % again", list(c.returned), verb(c.returned, "is", "are"), s.active.ID)
	}
}
