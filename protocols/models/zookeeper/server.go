package zookeeper

import (
	"slices"

	"quorumlab/protocols/engine"
)

// Server states, named as in ZooKeeper.
const (
	looking   = "LOOKING"
	following = "FOLLOWING"
	leading   = "LEADING"
)

// Disk keys.
const (
	diskAccepted = "acceptedEpoch"
	diskCurrent  = "currentEpoch"
	diskLog      = "log"
)

type server struct {
	engine.Config[Params]

	// Persistent state.
	accepted int   // acceptedEpoch: it rejects any earlier epoch
	current  int   // currentEpoch: the epoch that its history belongs to
	history  []Txn // the transaction log

	committed int // length of the committed prefix of history, which tree reflects
	tree      tree

	state       string
	election    election
	leader      engine.NodeID // the leader that it follows
	epoch       int           // the epoch in which it leads or follows; 0 until that is agreed
	serves      bool          // it is serving clients
	pendingSync *pendingSync  // history from the leader, held until NEWLEADER

	// Leader state.
	learners    []learner // its followers; before it leads, servers that connected early
	established bool      // a quorum has synchronized
	halfTicks   int       // half ticks since it was established
	expiries    []expiry

	clients []client
	touched []Zxid // active sessions not yet reported to the leader
	asked   []engine.OpID
}

// Step dispatches an input to the election, leader, follower or client code.
func (n *server) Step(in engine.Input, out *engine.Out) {
	switch e := in.Event.(type) {
	case engine.Start:
		n.start(e, out)
	case engine.Closed:
		n.closed(in.From, out)
	case lost:
		n.lost(out)
	case Notification, notify, finalize:
		n.elect(in, out)
	case FOLLOWERINFO, ACKEPOCH, ACK, tick:
		n.lead(in, out)
	case LEADERINFO, DIFF, TRUNC, SNAP, NEWLEADER, UPTODATE, PROPOSAL, COMMIT:
		if n.state == following && in.From == n.leader {
			n.resetTimeout(out)
			n.follow(in, out)
		}
	case PING:
		n.pinged(in.From, e, out)
	case REQUEST:
		if n.established {
			n.propose(e.Txn, out)
		}
	case REVALIDATE, SYNC:
		n.relayToLeader(in, out)
	case Create:
		n.command(in.Op, e, out)
	default:
		n.serve(in, out)
	}
}

func (n *server) start(e engine.Start, out *engine.Out) {
	e.Disk.Get(diskAccepted, &n.accepted)
	e.Disk.Get(diskCurrent, &n.current)
	n.history = engine.Records[Txn](e.Disk, diskLog)
	if !e.Restart && n.Params.Election == anyLeader {
		n.state = looking
		n.resetTimeout(out)
		n.choose(n.first(), out)
		return
	}
	if e.Restart {
		out.Note("% recovers from disk: its currentEpoch is % and its log %.", n.ID, n.current, describeLog(n.history))
	}
	n.lookForLeader(out)
}

// describeLog describes a log's last transaction, for narration.
func describeLog(txns []Txn) string {
	if len(txns) == 0 {
		return "is empty"
	}
	return "ends with " + txns[len(txns)-1].Text()
}

// majority reports whether k servers, including this one, form a quorum.
func (n *server) majority(k int) bool { return k > (len(n.Peers())+1)/2 }

// connectLimit is how long a follower waits for the first message from a leader, which may be down.
const connectLimit = 5 * engine.Second

// resetTimeout restarts the timeout for contact with the leader or the followers.
func (n *server) resetTimeout(out *engine.Out) {
	limit := engine.Duration(n.Params.InitLimit) * n.Params.Tick
	switch {
	case n.serves:
		limit = engine.Duration(n.Params.SyncLimit) * n.Params.Tick
	case n.state == following && n.epoch == 0:
		limit = min(limit, connectLimit)
	}
	out.SetTimer(lost{}, limit)
}

func (n *server) lost(out *engine.Out) {
	switch n.state {
	case following:
		out.Note("% times out waiting for leader %. It stops serving clients and starts an election.", n.ID, n.leader)
	case leading:
		out.Note("% steps down: it timed out without a quorum of followers.", n.ID)
	}
	n.lookForLeader(out)
}

// closed handles a closed connection.
func (n *server) closed(from engine.NodeID, out *engine.Out) {
	if from.Letter() != n.ID.Letter() {
		n.hangUp(from, out)
		return
	}
	if n.state == following && from == n.leader {
		out.Note("% loses its connection to leader % and starts an election.", n.ID, from)
		n.leader = 0
		n.lookForLeader(out)
		return
	}
	n.learners = slices.DeleteFunc(n.learners, func(l learner) bool { return l.ID == from })
	if n.established && !n.majority(1+n.count(synced)) {
		out.Note("% loses follower % and no longer has a quorum, so it steps down.", n.ID, from)
		out.Chapter("% steps down", n.ID)
		n.lookForLeader(out)
	}
}

// leave ends the server's role as leader or follower, closing its connections and failing pending commands.
func (n *server) leave(out *engine.Out) {
	if n.leader != 0 {
		out.Send(n.leader, engine.Closed{})
	}
	if n.state == leading {
		for _, l := range n.learners {
			out.Send(l.ID, engine.Closed{})
		}
		n.learners = nil
		out.CancelTimer(tick{})
	}
	for _, c := range n.clients {
		out.Send(c.ID, engine.Closed{})
	}
	for _, op := range n.asked {
		out.Return(op, ConnectionLoss{})
	}
	n.leader, n.epoch, n.serves, n.pendingSync = 0, 0, false, nil
	n.established, n.halfTicks, n.expiries = false, 0, nil
	n.clients, n.touched, n.asked = nil, nil, nil
}
