package replication

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/storeanswer"
)

// follow moves the server to a leader's epoch, truncating any records that the leader doesn't have.
func (n *server) follow(from engine.NodeID, e Follow, out *engine.Out) {
	epoch := e.History[len(e.History)-1].Epoch
	if n.minEpoch().after(epoch) {
		out.Send(from, Deposed{n.promised})
		return
	}
	if epoch.after(n.epoch()) && !n.sharesEpoch(epoch) {
		if n.isLeader() {
			n.stepDown(out)
		}
		n.withdraw(out)
		n.enterEpoch(from, e.History, out)
	}
	out.Send(from, Ack{epoch, len(n.log)})
	n.replay(out)
}

// sharesEpoch reports whether the shares-epochs bug makes e indistinguishable from the current epoch.
func (n *server) sharesEpoch(e Epoch) bool {
	return n.Params.SharesEpochs && e.Number == n.epoch().Number
}

// enterEpoch truncates the log and then persists the epoch. In this order, a crash in between leaves a shorter log but never a divergent
// one.
func (n *server) enterEpoch(leader engine.NodeID, h History, out *engine.Out) {
	keep := commonPrefix(n.history, h, len(n.log))
	if n.Params.KeepsTail {
		keep = len(n.log)
	}
	if lost := n.log[keep:]; len(lost) > 0 {
		out.Chapter("% rejoins", n.ID)
		out.Note("% follows % and truncates its log to match, discarding %.", n.ID, leader, summarize(lost))
	} else {
		out.NoteOne(len(h) < 10, "% follows the new leader, %.", n.ID, leader)
	}
	led := n.isLeader()
	n.promised = h[len(h)-1].Epoch
	if led && keep < len(n.log) { // otherwise it could restart as the leader, with a shorter log than its followers
		n.persist(out)
	}
	n.history = h
	if n.Params.EpochFirst {
		n.persist(out)
		n.truncate(keep, out)
		return
	}
	n.truncate(keep, out)
	n.persist(out)
}

// receive appends records and acknowledges the new log length.
func (n *server) receive(from engine.NodeID, e Append, out *engine.Out) {
	if n.minEpoch().after(e.LeaderEpoch) {
		out.Send(from, Deposed{n.promised})
		return
	}
	if e.LeaderEpoch != n.epoch() && !n.sharesEpoch(e.LeaderEpoch) {
		return // the Follow message was lost, and will be resent
	}
	if have := len(n.log) - e.From; have >= 0 && have < len(e.Records) {
		n.add(out, e.Records[have:]...)
		if !n.Params.Apply.IsZero() && n.narratesWrites() {
			out.Note("% receives % from %.", n.ID, summarize(e.Records[have:]), from)
		}
	}
	out.Send(from, Ack{e.LeaderEpoch, len(n.log)})
	n.replay(out)
}

// replay applies received records: immediately, or one at a time if Params.Apply is set.
func (n *server) replay(out *engine.Out) {
	switch {
	case n.isLeader() || n.applied == len(n.log) || n.replaying:
	case n.Params.Apply.IsZero():
		n.applied = len(n.log)
		n.retryReads(out)
	default:
		n.replaying = true
		out.Work(replay{}, n.Params.Apply)
	}
}

// replayed makes one more record visible to reads.
func (n *server) replayed(out *engine.Out) {
	n.replaying = false
	if !n.isLeader() && n.applied < len(n.log) {
		if n.narratesWrites() {
			out.Note("% applies %, which makes it visible to reads.", n.ID, n.log[n.applied].text())
		}
		n.applied++
		n.retryReads(out)
	}
	n.replay(out)
}

// redirectReader names the current leader to a client that may still be reading here because this server used to lead.
func (n *server) redirectReader(e GetMsg, out *engine.Out) {
	if n.Params.Reads == atLeader && n.promised.Leader != n.ID &&
		slices.ContainsFunc(n.history, func(b Beginning) bool { return b.Epoch.Leader == n.ID }) {
		out.Send(e.Write.Client, NotLeader{e.Write, n.promised})
	}
}

// get serves a read from the applied records, once they include the session token.
func (n *server) get(e GetMsg, out *engine.Out) {
	if n.history.discarded(e.Token) {
		n.rejectSession(e.Write, out)
		return
	}
	if behind := e.Token.At > n.applied || e.Token.Epoch.after(n.epoch()); behind && !n.Params.IgnoresToken {
		out.NoteOne(len(n.waiting) == 0, "% delays %'s read: the session needs record %, and % has applied %.", n.ID, e.Write.Client, e.Token.At, n.ID, recordCount(n.applied))
		n.wait(e)
		return
	}
	at := lastIndex(n.log[:n.applied], e.Key)
	storeanswer.Respond(out, e.Write.Client, "")
	m := ValueMsg{Write: e.Write, At: n.history.position(at)}
	if at > 0 {
		m.Value = n.log[at-1].Value
	}
	out.Send(e.Write.Client, m)
}

// wait defers a read. Only each client's latest read is kept.
func (n *server) wait(e GetMsg) {
	for i := range n.waiting {
		if n.waiting[i].Write.Client == e.Write.Client {
			n.waiting[i] = e
			return
		}
	}
	n.waiting = append(n.waiting, e)
}

// rejectSession tells a client that a failover lost data that its session depends on.
func (n *server) rejectSession(w Write, out *engine.Out) {
	out.Note("% rejects %'s request: a failover lost data that the session had seen.", n.ID, w.Client)
	out.Send(w.Client, Lost{w})
}

// retryReads retries the deferred reads.
func (n *server) retryReads(out *engine.Out) {
	if len(n.waiting) == 0 {
		return
	}
	reads := n.waiting
	n.waiting = nil
	for _, e := range reads {
		n.get(e, out)
	}
}
