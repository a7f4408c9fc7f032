package zookeeper

import (
	"slices"

	"quorumlab/protocols/engine"
)

// An election is one round of FastLeaderElection.
type election struct {
	Round int
	Vote  Vote
	Votes []ballot        // from this round, and from servers that are already leading or following
	Pause engine.Duration // time until notifications are resent
	Given bool            // unused
}

type ballot struct {
	By    engine.NodeID
	State string
	Vote  Vote
}

const (
	finalizeWait    = 200 * engine.Millisecond // how long to wait for a better vote after reaching a quorum
	notificationMax = engine.Minute
)

// lookForLeader enters the LOOKING state and starts an election.
func (n *server) lookForLeader(out *engine.Out) {
	n.leave(out)
	n.state = looking
	n.resetTimeout(out)
	if n.Params.Election == anyLeader {
		all := n.Of(n.ID.Letter())
		n.choose(all[out.Choose(len(all))], out)
		return
	}
	n.election = election{Round: n.election.Round + 1, Vote: n.own(), Pause: finalizeWait}
	n.vote(out)
}

// first returns the initial leader with election=any: the preceding server, or itself for the first one. It is deterministic because the model
// checker explores no choices before its first move.
func (n *server) first() engine.NodeID {
	all := n.Of(n.ID.Letter())
	return all[max(0, slices.Index(all, n.ID)-1)]
}

// own returns a server's vote for itself.
func (n *server) own() Vote { return Vote{n.current, last(n.history), n.ID} }

// vote broadcasts the current vote.
func (n *server) vote(out *engine.Out) {
	n.cast(ballot{n.ID, looking, n.election.Vote})
	out.Broadcast(n.Peers(), Notification{n.election.Round, n.election.Vote, looking})
	out.SetTimer(notify{}, n.election.Pause)
	out.CancelTimer(finalize{})
	n.decide(out)
}

// cast records a server's latest vote.
func (n *server) cast(b ballot) {
	n.election.Votes = slices.DeleteFunc(n.election.Votes, func(o ballot) bool { return o.By == b.By })
	n.election.Votes = append(n.election.Votes, b)
}

func (n *server) elect(in engine.Input, out *engine.Out) {
	switch e := in.Event.(type) {
	case notify:
		n.election.Pause = min(2*n.election.Pause, notificationMax)
		n.vote(out)
	case finalize:
		if v := n.election.Vote; n.majority(n.votesFor(v)) {
			n.choose(v.Leader, out)
		}
	case Notification:
		n.notified(in.From, e, out)
	}
}

func (n *server) votesFor(v Vote) (k int) {
	for _, b := range n.election.Votes {
		if b.State == looking && b.Vote == v {
			k++
		}
	}
	return k
}

// decide starts the finalize timer once a quorum agrees.
func (n *server) decide(out *engine.Out) {
	if n.majority(n.votesFor(n.election.Vote)) {
		out.SetTimer(finalize{}, finalizeWait)
	}
}

func (n *server) notified(from engine.NodeID, e Notification, out *engine.Out) {
	if n.state != looking {
		if e.State == looking {
			v := n.own()
			if v.Leader = n.leader; n.state == leading {
				v.Leader = n.ID
			}
			out.Send(from, Notification{n.election.Round, v, n.state})
		}
		out.Stays()
		return
	}
	if e.State != looking {
		n.join(from, e, out)
		return
	}
	switch {
	case e.Round < n.election.Round:
		out.Send(from, Notification{n.election.Round, n.election.Vote, looking})
		return
	case e.Round > n.election.Round:
		n.election.Round, n.election.Vote, n.election.Votes = e.Round, n.own(), nil
		if n.election.Vote.before(e.Vote) {
			n.election.Vote = e.Vote
		}
		n.vote(out)
	case n.election.Vote.before(e.Vote):
		n.election.Vote = e.Vote
		n.vote(out)
	}
	n.cast(ballot{from, looking, e.Vote})
	n.decide(out)
}

// join follows an existing leader once that leader and a quorum confirm it. If the leader was elected in this server's round, the votes
// of that round count too, including its own: the leader may be waiting for this very server.
func (n *server) join(from engine.NodeID, e Notification, out *engine.Out) {
	n.cast(ballot{from, e.State, e.Vote})
	k, itself := 0, false
	for _, b := range n.election.Votes {
		if (b.State != looking || e.Round == n.election.Round) && b.Vote.Leader == e.Vote.Leader {
			k++
			itself = itself || b.State == leading
		}
	}
	if itself && n.majority(k) {
		n.election.Round = e.Round
		n.choose(e.Vote.Leader, out)
	}
}

// choose ends the election and starts discovery as leader or follower.
func (n *server) choose(leader engine.NodeID, out *engine.Out) {
	out.CancelTimer(notify{})
	out.CancelTimer(finalize{})
	n.election.Votes = nil
	if leader == n.ID {
		n.state = leading
		out.Note("% becomes the prospective leader and collects its followers' accepted epochs.", n.ID)
		n.discover(out)
		return
	}
	n.state, n.leader = following, leader
	if n.Params.Election != anyLeader {
		for _, l := range n.learners { // they mistook this server for the leader
			out.Send(l.ID, engine.Closed{})
		}
		n.learners = nil
	}
	out.Send(leader, FOLLOWERINFO{n.accepted})
	n.resetTimeout(out)
}
