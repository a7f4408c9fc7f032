package cassandra

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/kit/sstable"
)

// leaving is the progress of a decommission.
type leaving struct {
	Op    engine.OpID // 0 if no decommission is running
	Req   Request     // ID of the streams, once they have started
	Waits []engine.NodeID
}

// stream is the timer on which a leaving node streams its data, and resends unacknowledged streams. A starting node also uses it to retry.
type stream struct{}

// ringDelay is the number of gossip rounds before streaming starts (RING_DELAY, 30 s). It gives all coordinators time to start writing to
// the pending replicas.
const ringDelay = 30

// decommission starts to leave the ring, unless too few nodes would remain.
func (n *node) decommission(op engine.OpID, out *engine.Out) {
	self := n.self()
	stay := 0
	for _, e := range n.endpoints {
		if e.Tokens > 0 && !e.Leaving && e.Node != n.ID && n.region(e.Node) == n.Region {
			stay++
		}
	}
	switch {
	case self.Leaving || self.Tokens == 0:
		out.Note("% cannot be decommissioned: it is already leaving or is not in the ring.", n.ID)
		out.Return(op, Unsupported{"the node is not a normal member of the ring"})
	case stay < n.Params.ReplicationFactor:
		out.Note("% cannot be decommissioned: too few nodes would remain for a replication factor of %.", n.ID, n.Params.ReplicationFactor)
		out.Return(op, Unsupported{"not enough live nodes to maintain replication factor"})
	default:
		out.Note("% starts to decommission and announces through gossip that it is leaving.", n.ID)
		self.Leaving, n.leaving.Op = true, op
		self.Version++
		out.SetTimer(stream{}, ringDelay*n.Params.Gossip)
	}
}

// streamToNewReplicas streams each row to the nodes that become its replicas.
func (n *node) streamToNewReplicas(out *engine.Out) {
	l := &n.leaving
	first := l.Req == (Request{})
	if first {
		l.Req = n.request()
	}
	after := ringOf(n.endpoints, true)
	var to []engine.NodeID
	cells := make([][]sstable.Cell, 0) // parallel to the slice to
	for _, row := range n.rows() {
		had := n.replicas(n.ring, row[0].Row)
		for _, id := range n.replicas(after, row[0].Row) {
			if slices.Contains(had, id) || !first && !slices.Contains(l.Waits, id) {
				continue
			}
			at := slices.Index(to, id)
			if at < 0 {
				at, to, cells = len(to), append(to, id), append(cells, nil)
			}
			cells[at] = append(cells[at], row...)
		}
	}
	for i, id := range to {
		out.Note("% streams % to the new replica, %.", n.ID, plural(len(split(cells[i])), "row"), id)
		out.Send(id, Stream{l.Req, n.ID, cells[i]})
	}
	if l.Waits = to; len(to) == 0 {
		n.finishDecommission(out)
		return
	}
	out.SetTimer(stream{}, n.Params.WriteTimeout)
}

func (n *node) handleDecommissionAck(to engine.NodeID, out *engine.Out) {
	if at := slices.Index(n.leaving.Waits, to); at >= 0 {
		if n.leaving.Waits = slices.Delete(n.leaving.Waits, at, at+1); len(n.leaving.Waits) == 0 {
			n.finishDecommission(out)
		}
	}
}

// finishDecommission gives up the node's tokens.
func (n *node) finishDecommission(out *engine.Out) {
	self := n.self()
	self.Leaving, self.Place = false, Place{}
	self.Version++
	n.updateRing(out)
	out.Note("% has left the ring.", n.ID)
	out.Chapter("% leaves the ring", n.ID)
	out.CancelTimer(stream{})
	out.Return(n.leaving.Op, Finished{})
	n.leaving = leaving{}
}

// narrateRingChange narrates a change in another node's ring status.
func (n *node) narrateRingChange(was *endpoint, s *State, out *engine.Out) {
	switch {
	case s.Leaving:
		out.Note("% learns that % is leaving, and will also send writes to the pending replicas.", n.ID, s.Node)
	case s.Tokens == 0:
		out.Note("% learns that % has left the ring.", n.ID, s.Node)
	default:
		out.NoteOne(was.Generation > 0, "% learns that % is a normal member of the ring.", n.ID, s.Node)
	}
}
