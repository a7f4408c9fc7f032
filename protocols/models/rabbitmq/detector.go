package rabbitmq

import (
	"quorumlab/protocols/engine"
	raftsmall "quorumlab/protocols/models/raft-small"
)

// Ra's followers have no election timeout while they have a leader. They arm a short one when the connection to the leader closes, and a
// long one when the node failure detector, aten, reports it down (ra_server_proc.erl). Package raftsmall always has one, so a broker
// holds it back for as long as Ra would wait.
const (
	detectorPoll   = 5 * engine.Second // RabbitMQ's poll_interval for aten
	electionJitter = engine.Second     // the long timeout is one poll interval, plus up to this
)

// A detector is a follower's view of its leader.
type detector struct {
	Leader  engine.NodeID // 0: unknown, or its connection has closed
	Timeout any           // Raft's election timeout, while it is held back
}

// stepRaft passes a message or timer to the Raft server.
func (n *broker) stepRaft(in engine.Input, out *engine.Out) {
	if electionTimeout := in.From == n.ID && !n.raft.Leads(); electionTimeout {
		if n.detector.Leader != 0 {
			n.holdElection(in, out)
			return
		}
		n.cancelElection(out)
	}
	term := n.raft.Term
	out.In(scope, n.raft, in)
	if e, ok := in.Event.(raftsmall.AppendEntries); ok && e.Term == n.raft.Term {
		n.detector.Leader = in.From
		n.cancelElection(out)
		n.noteUnapplied(e.PrevLogIndex, e.Entries)
	} else if n.raft.Term != term {
		n.forgetLeader(out)
	}
}

// holdElection waits for the detector's next poll, and then for Ra's long timeout.
func (n *broker) holdElection(in engine.Input, out *engine.Out) {
	out.Note("% has not heard from the leader %, but the connection is still open. It waits for its failure detector.", n.ID, n.detector.Leader)
	n.detector.Timeout = in.Event
	wait := 2*detectorPoll - engine.Duration(max(0, in.Now))%detectorPoll
	out.SetTimerIn(leaderDown{}, engine.Between(wait, wait+electionJitter))
}

func (n *broker) cancelElection(out *engine.Out) {
	if n.detector.Timeout != nil {
		n.detector.Timeout = nil
		out.CancelTimer(leaderDown{})
	}
}

// forgetLeader returns to Raft's short election timeout.
func (n *broker) forgetLeader(out *engine.Out) {
	if n.detector.Leader != 0 && n.detector.Timeout != nil {
		out.SetTimerIn(leaderDown{}, raftsmall.Defaults().Election)
	}
	n.detector.Leader = 0
}

// startElection passes the delayed election timeout to Raft.
func (n *broker) startElection(out *engine.Out) {
	timeout := n.detector.Timeout
	n.detector = detector{}
	out.In(scope, n.raft, engine.Input{Event: timeout, From: n.ID})
}
