package replication

import (
	"slices"

	"quorumlab/protocols/engine"
)

// A candidacy is the state of a promotion in progress. The candidate's log doesn't change until it completes.
type candidacy struct {
	Epoch   Epoch // zero if the server is not a candidate
	Op      engine.OpID
	Answers []engine.NodeID
	Best    Records // the most up-to-date log reported; a nil History means the candidate's own
}

const promotionRetry = engine.Second

// promote makes the server the leader, either immediately with its own log or once enough servers have reported theirs.
func (n *server) promote(op engine.OpID, force bool, out *engine.Out) {
	if n.isLeader() {
		out.Note("% is already the leader.", n.ID)
		out.Return(op, Promoted{})
		return
	}
	if n.candidacy.Epoch == (Epoch{}) || force {
		n.withdraw(out)
		n.promised = Epoch{n.promised.Number + 1, n.ID}
		n.candidacy = candidacy{Epoch: n.promised, Op: op}
		n.persist(out)
	}
	switch {
	case force:
		out.Note("% is force-promoted, without checking the other servers' logs.", n.ID)
		n.beginEpoch(1, out)
	case n.Params.Mode == async:
		out.Note("% is promoted without checking the other servers' logs: mode=async doesn't guarantee durability.", n.ID)
		n.beginEpoch(1, out)
	case n.Params.AsksNobody:
		out.Note("% is promoted without checking the other servers' logs.", n.ID)
		n.beginEpoch(n.promotionQuorum(), out)
	default:
		out.Note("% starts its promotion and asks the other servers for their log positions.", n.ID)
		n.requestPositions(out)
	}
}

// promotionQuorum returns how many logs a promotion must check, including its own, to be sure of finding every acknowledged write.
func (n *server) promotionQuorum() int {
	return len(n.Peers()) + 1 - n.Params.requiredAcks(len(n.Peers()))
}

// requestPositions sends PositionMsg to the servers that have not responded yet.
func (n *server) requestPositions(out *engine.Out) {
	c := &n.candidacy
	if len(c.Answers)+1 >= n.promotionQuorum() {
		n.beginEpoch(len(c.Answers)+1, out)
		return
	}
	for _, p := range n.Peers() {
		if !slices.Contains(c.Answers, p) {
			out.Send(p, PositionMsg{c.Epoch, n.history, len(n.log)})
		}
	}
	out.SetTimer(again{}, promotionRetry)
}

// withdraw abandons a promotion that a later one has superseded.
func (n *server) withdraw(out *engine.Out) {
	if n.candidacy.Epoch == (Epoch{}) {
		return
	}
	if n.candidacy.Op != 0 {
		out.Return(n.candidacy.Op, Overtaken{})
	}
	out.CancelTimer(again{})
	n.candidacy = candidacy{}
}

// reportPosition sends a candidate the records that it is missing. The server then rejects older epochs, so that its report stays complete.
func (n *server) reportPosition(from engine.NodeID, e PositionMsg, out *engine.Out) {
	if n.promised.after(e.LeaderEpoch) {
		out.Send(from, Deposed{n.promised})
		return
	}
	if e.LeaderEpoch.after(n.promised) {
		n.promise(e.LeaderEpoch, out)
	}
	m := Records{LeaderEpoch: e.LeaderEpoch}
	if moreUpToDate(n.history, len(n.log), e.History, e.Has) {
		m.From = commonPrefix(n.history, e.History, min(len(n.log), e.Has))
		m.History, m.Records = n.history.upTo(len(n.log)), slices.Clone(n.log[m.From:])
	}
	out.Send(from, m)
}

// promise persists a promise to reject epochs before e.
func (n *server) promise(e Epoch, out *engine.Out) {
	led, wrote := n.isLeader(), n.acceptsWrites()
	n.promised = e
	n.persist(out)
	if led && !n.isLeader() {
		if wrote {
			out.Chapter("% steps down", n.ID)
			out.Note("% learns of %'s promotion and steps down.", n.ID, e.Leader)
		}
		n.stepDown(out)
	}
	n.withdraw(out)
}

// handleRecords records a response, and starts the epoch once there is a quorum.
func (n *server) handleRecords(from engine.NodeID, e Records, out *engine.Out) {
	c := &n.candidacy
	if e.LeaderEpoch != c.Epoch || slices.Contains(c.Answers, from) {
		return
	}
	c.Answers = append(c.Answers, from)
	if e.History != nil && (c.Best.History == nil || moreUpToDate(e.History, e.From+len(e.Records), c.Best.History, c.Best.From+len(c.Best.Records))) {
		c.Best = e
	}
	if len(c.Answers)+1 >= n.promotionQuorum() {
		n.beginEpoch(len(c.Answers)+1, out)
	}
}

// beginEpoch starts the epoch with the most up-to-date log. The disk writes are ordered so that a crash between them leaves a log that some
// server has had.
func (n *server) beginEpoch(heard int, out *engine.Out) {
	c := n.candidacy
	if b := c.Best; b.History != nil {
		if len(b.Records) > 0 {
			out.Note("% catches up from the most recent log, copying %.", n.ID, summarize(b.Records))
		}
		n.truncate(b.From, out)
		n.history = b.History
		n.persist(out)
		n.add(out, b.Records...)
	}
	n.history = append(slices.Clip(n.history.upTo(len(n.log))), Beginning{c.Epoch, len(n.log), heard})
	n.persist(out)
	out.CancelTimer(again{})
	n.candidacy = candidacy{}
	out.Chapter("% is promoted", n.ID)
	out.Remember(promotedTopic, engine.Sprint("%", len(n.log)), int64(c.Epoch.Number))
	out.Note("% becomes the leader of epoch %, with % in its log.", n.ID, c.Epoch.Number, recordCount(len(n.log)))
	if c.Op != 0 {
		out.Return(c.Op, Promoted{})
	}
	n.becomeLeader(false, out)
}
