package replog

import (
	"cmp"
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/cause"
)

// This file replays a run's actions, to find out which servers could communicate when.

// replay calls visit after each action that can change the network.
func (s *situation) replay(visit func(net *network, action engine.Moment)) {
	net := newNetwork(s.IDs)
	for _, m := range s.Past.Actions() {
		if net.apply(m) {
			visit(net, m)
		}
	}
}

// lastGap returns the actions that began and ended the last time in which no server could reach a majority.
func (s *situation) lastGap() (from, to engine.Moment) {
	s.replay(func(net *network, m engine.Moment) {
		possible := slices.ContainsFunc(s.servers, net.givesMajority)
		inGap := from.Happened() && !to.Happened()
		if inGap && possible {
			to = m
		} else if !inGap && !possible {
			from, to = m, engine.Moment{}
		}
	})
	return from, to
}

// until names the action that ended a gap: "n1 restarted".
func until(repair engine.Moment) string {
	switch repair.Name {
	case "restart":
		return repair.Node.String() + " restarted"
	case "resume":
		return repair.Node.String() + " resumed"
	case "heal":
		return "the network healed"
	}
	return "the partition changed"
}

// A contact says how the active leader's links to the other servers last changed.
type contact struct {
	// lost is when the leader last lost a server that it still can't reach.
	lost engine.Moment
	// returned has the servers that were the last to come back, and away and back bound their absence.
	returned   []engine.NodeID
	away, back engine.Moment
}

func (s *situation) findContact() (c contact) {
	supporters := s.supporters(s.active)
	left := map[engine.NodeID]engine.Moment{}
	s.replay(func(net *network, m engine.Moment) {
		for _, x := range s.servers {
			switch away, connected := left[x.ID], net.connects(s.active.ID, x.ID); {
			case !connected:
				left[x.ID] = cmp.Or(away, m)
			case away.Happened() && x != s.active && slices.Contains(supporters, x.ID):
				if m.At > c.back.At {
					c.returned, c.away = nil, away
				}
				c.returned, c.back = append(c.returned, x.ID), m
				delete(left, x.ID)
			case slices.Contains(supporters, x.ID) || cause.Apart(s.Past.Actions(), s.active.ID, x.ID).Happened(): // it may leave again
				delete(left, x.ID)
			}
		}
	})
	for _, x := range s.servers {
		if left[x.ID].Event > c.lost.Event {
			c.lost = left[x.ID]
		}
	}
	c.returned = slices.DeleteFunc(c.returned, func(id engine.NodeID) bool { return left[id].Happened() })
	return c
}

// caughtUp reports whether the servers that came back have everything that was committed by then.
func (s *situation) caughtUp(c contact) bool {
	holders := s.holders(s.active, s.committedBefore(c.back))
	return !slices.ContainsFunc(c.returned, func(id engine.NodeID) bool { return !slices.Contains(holders, id) })
}

// becauseReturned adds what has become of the servers that came back, if there are any.
func (s *situation) becauseReturned(c contact) {
	if len(c.returned) == 0 {
		return
	}
	state := "and up to date"
	if !s.caughtUp(c) {
		state = "but still behind"
	}
	s.becauseNow(logOf(c.returned[0]), "% % back in contact with %, %", list(c.returned), verb(c.returned, "is", "are"),
		s.active.ID, state)
}
