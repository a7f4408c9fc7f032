package replog

import (
	"cmp"
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/cause"
)

// A failover leads from the loss of a leader to the election of the next.
type failover struct {
	old   engine.Moment // the old leader's election
	cause engine.Moment // the action that took its majority away, the moment it stepped down, or the first candidacy
	won   engine.Moment // not yet happened while there is no new leader
}

func (f failover) byFault() bool { return engine.IsFault(f.cause) }

// findFailover finds out why the leader that was elected at old has been replaced, or needs to be.
func (s *situation) findFailover(old, won engine.Moment) failover {
	if !old.Happened() {
		return failover{}
	}
	until := won
	if !won.Happened() {
		until = engine.Moment{Event: s.Past.Present().Event + 1, At: s.Now}
	}
	between := s.Past.Statuses().From(old).Before(until)
	start := between.First(func(m engine.Moment) bool { return m.Node == old.Node && m.Name != "leader" })
	candidacy := between.First(func(m engine.Moment) bool {
		return isCandidacy(m) && (!won.Happened() || m.Node == won.Node && m.N == won.N)
	})
	if !start.Happened() && !won.Happened() { // a cut-off server's candidacy does not depose a leader
		if lost := s.lossOfMajority(old, until, between); lost.Happened() {
			return failover{old: old, cause: lost}
		}
	}
	if !start.Happened() || candidacy.Happened() && won.Happened() && candidacy.Event < start.Event {
		start = candidacy
	}
	if !start.Happened() {
		start = until
	}
	if lost := s.lossOfMajority(old, start, between); lost.Happened() {
		start = lost
	} else if start.Event == until.Event && !won.Happened() {
		return failover{old: old}
	}
	return failover{old, start, won}
}

// heartbeatGap is how long after a repair a follower may still time out because of the fault, before the next heartbeat reaches it.
const heartbeatGap = 150 * engine.Millisecond

// lossOfMajority returns the action since which an elected leader had no majority, at the latest at the moment until. A loss that was
// repaired counts only if the leader had crashed, or the repair came too late to prevent a candidacy.
func (s *situation) lossOfMajority(elected, until engine.Moment, statuses engine.Moments) (lost engine.Moment) {
	leader := s.server(elected.Node)
	s.replay(func(net *network, m engine.Moment) {
		if m.Event < elected.Event || m.Event >= until.Event {
			return
		}
		has := !net.stopped[elected.Node] && (leader == nil || net.givesMajority(leader))
		crashed := lost.Node == elected.Node && engine.Is("crash", "lose")(lost)
		candidacy := statuses.From(lost).First(isCandidacy)
		late := candidacy.Happened() && cause.Between(m, candidacy) < heartbeatGap
		if !has && !lost.Happened() {
			lost = m
		} else if has && !crashed && !late {
			lost = engine.Moment{}
		}
	})
	return lost
}

// deposer returns the last leader's stepping down, and the candidacy whose epoch caused it.
func (s *situation) deposer() (rival, down engine.Moment) {
	old, statuses := s.failover.old, s.Past.Statuses()
	down = statuses.From(old).First(func(m engine.Moment) bool { return m.Node == old.Node && m.Name != "leader" })
	if down.N <= old.N {
		return engine.Moment{}, down
	}
	inEpoch := func(m engine.Moment) bool { return isCandidacy(m) && m.N == down.N }
	heard := func(m engine.Moment) bool { return inEpoch(m) && !(s.silenced(m.Node, m) && s.silenced(m.Node, down)) }
	candidacies := statuses.Before(down)
	return cmp.Or(candidacies.First(heard), candidacies.First(inEpoch)), down
}

// silenced reports whether a server can send to no other at a moment. It need not hear them to depose a leader.
func (s *situation) silenced(id engine.NodeID, at engine.Moment) bool {
	net := newNetwork(s.IDs)
	for _, m := range s.Past.Actions().Before(at) {
		net.apply(m)
	}
	return !slices.ContainsFunc(s.servers, func(x *server) bool { return x.ID != id && !net.cut[[2]engine.NodeID{id, x.ID}] })
}

// instigator returns a lost candidacy whose term reached the last leader's deposer while that still followed the leader, if there is one.
// Only consecutive terms show this; ballots skip numbers.
func (s *situation) instigator() engine.Moment {
	old := s.failover.old
	rival, _ := s.deposer()
	if s.Reproposes || !rival.Happened() || s.failover.byFault() || s.campaignedOnCommand(old) {
		return engine.Moment{}
	}
	statuses := s.Past.Statuses().From(old).Before(rival)
	if statuses.First(func(m engine.Moment) bool { return m.Node == rival.Node && m.Name == "candidate" }).Happened() {
		return engine.Moment{}
	}
	return statuses.First(func(m engine.Moment) bool { return m.Name == "candidate" && m.N == rival.N-1 && m.N > old.N })
}
