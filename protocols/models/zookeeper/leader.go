package zookeeper

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/discovery"
)

// A learner is the leader's record of one follower.
type learner struct {
	ID       engine.NodeID
	Phase    phase
	Accepted int  // its accepted epoch
	Zxid     Zxid // its last zxid when it connected
	Has      int  // transactions that it has logged
	Sent     int  // length of its log once it has logged the sync
	Heard    int  // the half tick of the last contact
}

// A phase is a learner's progress through discovery and synchronization.
type phase int

const (
	known     phase = iota // FOLLOWERINFO received
	told                   // LEADERINFO sent
	agreed                 // ACKEPOCH received
	uncounted              // it had already accepted this epoch, so it does not count toward the quorum
	syncing                // history and NEWLEADER sent
	synced                 // NEWLEADER acknowledged
)

// commitLogCount is the maximum size of a DIFF. A follower that is further behind gets a SNAP.
const commitLogCount = 500

func (n *server) lead(in engine.Input, out *engine.Out) {
	switch e := in.Event.(type) {
	case FOLLOWERINFO:
		n.handleFollowerInfo(in.From, e, out)
	case ACKEPOCH:
		if l := n.learner(in.From); l != nil && l.Phase == told && e.NewEpoch == n.epoch {
			n.handleAckEpoch(l, e, out)
		}
	case ACK:
		if l := n.learner(in.From); l != nil && l.Phase >= syncing {
			n.acked(l, e, out)
		}
	case tick:
		n.tick(out)
	}
}

func (n *server) learner(id engine.NodeID) *learner {
	for i := range n.learners {
		if n.learners[i].ID == id {
			return &n.learners[i]
		}
	}
	return nil
}

// count returns how many learners are in a phase.
func (n *server) count(in phase) (k int) {
	for _, l := range n.learners {
		if l.Phase == in {
			k++
		}
	}
	return k
}

func (n *server) handleFollowerInfo(from engine.NodeID, e FOLLOWERINFO, out *engine.Out) {
	if n.state == following && n.Params.Election != anyLeader {
		out.Send(from, engine.Closed{})
		return
	}
	n.learners = slices.DeleteFunc(n.learners, func(l learner) bool { return l.ID == from })
	at, _ := slices.BinarySearchFunc(n.learners, from, func(l learner, id engine.NodeID) int { return int(l.ID) - int(id) })
	n.learners = slices.Insert(n.learners, at, learner{ID: from, Accepted: e.Accepted, Heard: n.halfTicks})
	switch {
	case n.state != leading: // it may be about to lead
	case n.epoch == 0:
		n.discover(out)
	default:
		n.learners[at].Phase, n.learners[at].Accepted = told, 0
		out.Send(from, LEADERINFO{n.epoch})
	}
}

// discover picks the new epoch once a quorum has connected: one higher than any that they have accepted.
func (n *server) discover(out *engine.Out) {
	if !n.majority(1 + len(n.learners)) {
		return
	}
	for _, l := range n.learners {
		n.accepted = max(n.accepted, l.Accepted)
	}
	n.accepted++
	n.epoch = n.accepted
	if !n.Params.ForgetsEpoch {
		out.Persist(diskAccepted, n.accepted)
	}
	out.Note("% has a quorum of followers and proposes epoch %.", n.ID, n.epoch)
	for i := range n.learners {
		n.learners[i].Phase, n.learners[i].Accepted = told, 0
		out.Send(n.learners[i].ID, LEADERINFO{n.epoch})
	}
	n.startSync(out)
}

// handleAckEpoch handles a learner's ACKEPOCH. The leader steps down if the learner's history is more recent than its own.
func (n *server) handleAckEpoch(l *learner, e ACKEPOCH, out *engine.Out) {
	if l.Zxid = e.Zxid; e.CurrentEpoch < 0 {
		l.Phase = uncounted
	} else {
		l.Phase = agreed
	}
	if n.current == n.epoch { // a quorum has already accepted the epoch
		n.synchronize(l, out)
		return
	}
	mine, its := last(n.history), e.Zxid
	if l.Phase == agreed && !n.Params.SkipsAckepoch && (e.CurrentEpoch > n.current || e.CurrentEpoch == n.current && mine.before(its)) {
		out.Note("% steps down: %'s history is more recent than its own.", n.ID, l.ID)
		n.resign(out)
		return
	}
	if mine.before(its) && l.Phase == agreed && !n.Params.SkipsAckepoch {
		out.Note("% has transactions that % is missing, but % remains the leader: its epoch, %, is higher than %'s, %.", l.ID, n.ID, n.ID, n.current, l.ID, e.CurrentEpoch)
	}
	n.startSync(out)
}

// resign abandons the current role and starts an election. With election=any, it waits for a timeout first, since it might pick the same leader
// again.
func (n *server) resign(out *engine.Out) {
	if n.Params.Election != anyLeader {
		n.lookForLeader(out)
		return
	}
	n.leave(out)
	n.state = looking
	n.resetTimeout(out)
}

// startSync synchronizes the learners once a quorum has accepted the epoch.
func (n *server) startSync(out *engine.Out) {
	if !n.majority(1 + n.count(agreed)) {
		return
	}
	n.current = n.epoch
	out.Persist(diskCurrent, n.current)
	for i := range n.learners {
		if p := n.learners[i].Phase; p == agreed || p == uncounted {
			n.synchronize(&n.learners[i], out)
		}
	}
	n.establish(out)
}

// synchronize sends a learner the DIFF, TRUNC or SNAP that makes its history match the leader's.
func (n *server) synchronize(l *learner, out *engine.Out) {
	keep := upTo(n.history, l.Zxid)
	common := last(n.history[:keep])
	lacks := n.history[keep:]
	switch {
	case len(lacks) > commitLogCount:
		out.Send(l.ID, SNAP{n.history})
	case common != l.Zxid:
		out.Send(l.ID, TRUNC{common, lacks})
	default:
		out.Send(l.ID, DIFF{lacks})
	}
	l.Phase, l.Zxid, l.Sent, l.Heard = syncing, Zxid{}, len(n.history), n.halfTicks
	out.Send(l.ID, NEWLEADER{n.epoch})
}

// establish starts the broadcast phase once a quorum has synchronized.
func (n *server) establish(out *engine.Out) {
	if n.established || !n.majority(1+n.count(synced)) {
		return
	}
	n.established, n.serves = true, true
	out.Note("% is established as leader of epoch %: a quorum has synchronized with its log, which %.", n.ID, n.epoch, describeLog(n.history))
	out.Chapter("% is elected", n.ID)
	out.Remember(discovery.Elected, "", 0)
	if out.Observes() {
		has := make([]Zxid, len(n.history))
		for i, t := range n.history {
			has[i] = t.Zxid
		}
		out.Observe(Established{n.epoch, has})
	}
	n.commit(len(n.history), out)
	for _, l := range n.learners {
		if l.Phase == synced {
			out.Send(l.ID, UPTODATE{last(n.history)})
		}
	}
	n.resetTimeout(out)
	if n.Params.Election != anyLeader {
		out.CancelTimer(lost{})
		out.SetTimer(tick{}, n.Params.Tick/2)
	}
	for _, s := range n.tree.sessions {
		n.touch(s.ID)
	}
}

// acked handles a learner's ACK of a proposal or of NEWLEADER.
func (n *server) acked(l *learner, e ACK, out *engine.Out) {
	if e.Zxid != (Zxid{n.epoch, 0}) {
		l.Has = max(l.Has, upTo(n.history, e.Zxid))
		n.advance(out)
		return
	}
	if l.Phase == synced {
		return
	}
	l.Phase, l.Has, l.Sent = synced, max(l.Has, l.Sent), 0
	if !n.established {
		n.establish(out)
		return
	}
	out.Send(l.ID, UPTODATE{last(n.history[:n.committed])})
	n.advance(out)
}

// advance commits the transactions that a quorum has logged.
func (n *server) advance(out *engine.Out) {
	has := []int{len(n.history)}
	for _, l := range n.learners {
		has = append(has, l.Has)
	}
	slices.Sort(has)
	k := len(has) - 1 - (len(n.Peers())+1)/2 // a quorum has logged at least has[k]
	if !n.established || k < 0 || has[k] <= n.committed {
		return
	}
	n.commit(has[k], out)
	for _, l := range n.learners {
		if l.Phase == synced {
			out.Send(l.ID, COMMIT{last(n.history[:n.committed])})
		}
	}
}

// propose assigns a zxid to a transaction, logs it and sends it to the followers.
func (n *server) propose(t Txn, out *engine.Out) {
	t.Zxid = Zxid{n.epoch, n.next()}
	n.history = append(n.history, t)
	out.Append(diskLog, t)
	for _, l := range n.learners {
		if l.Phase >= syncing {
			out.Send(l.ID, PROPOSAL{t})
		}
	}
	if n.majority(1) {
		n.commit(len(n.history), out)
	}
}
