package replication

import (
	"slices"

	"quorumlab/protocols/engine"
)

// A monitor pings every server, and triggers a failover when the leader stops responding.
type monitor struct {
	engine.Config[Params]
	leader  Epoch // the newest epoch seen with a leader
	missed  int   // consecutive health checks that the leader failed
	answers []answer
}

// An answer is a server's response to the current health check.
type answer struct {
	From  engine.NodeID
	Last  Position
	Leads bool
}

// check is the health check timer.
type check struct{}

func (n *monitor) Step(in engine.Input, out *engine.Out) {
	switch e := in.Event.(type) {
	case engine.Start:
		n.leader = Epoch{1, n.Of('n')[0]}
		n.pingAll(out)
	case check:
		n.checkLeader(out)
		n.pingAll(out)
	case Pong:
		if e.Leads && e.LeaderEpoch.after(n.leader) {
			n.leader, n.missed = e.LeaderEpoch, 0
		}
		if !slices.ContainsFunc(n.answers, func(a answer) bool { return a.From == in.From }) {
			n.answers = append(n.answers, answer{in.From, e.Last, e.Leads})
		}
	}
}

func (n *monitor) pingAll(out *engine.Out) {
	n.answers = nil
	out.Broadcast(n.Of('n'), Ping{})
	out.SetTimer(check{}, n.Params.Check)
}

// checkLeader counts the leader's failed health checks and promotes a replacement. It can't tell a crashed leader from a slow one.
func (n *monitor) checkLeader(out *engine.Out) {
	if slices.ContainsFunc(n.answers, func(a answer) bool { return a.From == n.leader.Leader && a.Leads }) {
		n.missed = 0
		return
	}
	n.missed++
	if n.missed%n.Params.Misses != 0 || len(n.answers) == 0 {
		return
	}
	best := n.answers[0]
	for _, a := range n.answers {
		if a.Last.after(best.Last) || a.Last == best.Last && a.From < best.From {
			best = a
		}
	}
	out.Chapter("Failover starts")
	out.Remember(failoverTopic, n.leader.Leader.String(), int64(n.missed))
	out.Note("% starts a failover: % has failed health checks for %. It promotes %, the most up-to-date server that responded.",
		n.ID, n.leader.Leader, engine.Duration(n.missed)*n.Params.Check, best.From)
	out.Send(best.From, PromoteMsg{})
}
