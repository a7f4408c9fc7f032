package zookeeper

import (
	"slices"

	"quorumlab/protocols/engine"
)

// A pendingSync is history that the leader has sent and the follower has not yet logged.
type pendingSync struct {
	Keep int // how many of the follower's own transactions to keep
	Txns []Txn
}

func (n *server) follow(in engine.Input, out *engine.Out) {
	switch e := in.Event.(type) {
	case LEADERINFO:
		n.accept(e.NewEpoch, out)
	case DIFF:
		n.receive(len(n.history), e.Txns)
	case TRUNC:
		n.receive(upTo(n.history, e.Zxid), e.Txns)
	case SNAP:
		n.receive(0, e.Txns)
	case NEWLEADER:
		if n.pendingSync != nil && e.NewEpoch == n.epoch {
			n.adopt(out)
		}
	case UPTODATE:
		if n.current == n.epoch && n.epoch != 0 {
			n.serves = true
			n.commit(upTo(n.history, e.Zxid), out)
		}
	case PROPOSAL:
		if n.current == n.epoch && e.Txn.Zxid.Epoch == n.epoch {
			if e.Txn.Zxid.Count != n.next() { // a proposal was lost
				n.lookForLeader(out)
				return
			}
			n.history = append(n.history, e.Txn)
			out.Append(diskLog, e.Txn)
			out.Send(in.From, ACK{e.Txn.Zxid})
		}
	case COMMIT:
		if n.serves {
			n.commit(upTo(n.history, e.Zxid), out)
		}
	}
}

// next returns the counter of the next zxid in the current epoch.
func (n *server) next() int {
	if z := last(n.history); z.Epoch == n.epoch {
		return z.Count + 1
	}
	return 1
}

// accept handles a proposed epoch. Accepting it is a promise to reject earlier ones.
func (n *server) accept(epoch int, out *engine.Out) {
	if epoch < n.accepted {
		out.Note("% has already accepted epoch %, so it rejects the older epoch %.", n.ID, n.accepted, epoch)
		n.resign(out)
		return
	}
	ack := ACKEPOCH{epoch, n.current, last(n.history)}
	if epoch == n.accepted {
		ack.CurrentEpoch = -1
	}
	n.epoch, n.accepted = epoch, epoch
	if !n.Params.ForgetsEpoch && ack.CurrentEpoch >= 0 {
		out.Persist(diskAccepted, n.accepted)
	}
	out.Send(n.leader, ack)
}

func (n *server) receive(keep int, txns []Txn) {
	if n.epoch != 0 {
		n.pendingSync = &pendingSync{keep, slices.Clone(txns)}
	}
}

// adopt logs the leader's history and then persists currentEpoch. In the opposite order, a crash between the two writes would leave a server
// that claims the new epoch without its history.
func (n *server) adopt(out *engine.Out) {
	c := n.pendingSync
	gone := n.history[c.Keep:]
	if n.Params.EpochFirst {
		out.Persist(diskCurrent, n.epoch)
	}
	if len(gone) > 0 {
		out.Truncate(diskLog, c.Keep)
		out.Note("% truncates its log to match leader %, discarding %.", n.ID, n.leader, list(gone))
		out.Chapter("% truncates", n.ID)
	}
	for _, t := range c.Txns {
		out.Append(diskLog, t)
	}
	if !n.Params.EpochFirst {
		out.Persist(diskCurrent, n.epoch)
	}
	switch {
	case len(c.Txns) > 0 && n.Params.EpochFirst:
		out.Note("% persists currentEpoch % first, and only then logs what it was missing: %.", n.ID, n.epoch, list(c.Txns))
	case len(c.Txns) > 0:
		out.Note("% logs what it was missing (%) and then persists currentEpoch %.", n.ID, list(c.Txns), n.epoch)
	}
	n.history = append(slices.Clone(n.history[:c.Keep]), c.Txns...)
	n.current, n.pendingSync = n.epoch, nil
	if n.committed > c.Keep {
		n.tree, n.committed = tree{}, 0
	}
	out.Send(n.leader, ACK{Zxid{n.epoch, 0}})
}
