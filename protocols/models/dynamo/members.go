package dynamo

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/order"
	"quorumlab/protocols/engine/say"
)

// A Member is the latest known membership change of one node: a join or a leave. The list of members is the history that nodes gossip.
type Member struct {
	Node   engine.NodeID
	In     bool
	Change int // sequence number of the change; the higher one wins
}

// founders lists the nodes that are in the ring from the start.
func founders(b *engine.Birth) (all []Member) {
	if !b.Joining {
		for _, id := range b.Founders('n') {
			all = append(all, Member{Node: id, In: true})
		}
	}
	return all
}

// mergeMembers merges two membership histories, keeping each node's latest change.
func mergeMembers(mine, theirs []Member) []Member {
	all := slices.Clone(mine)
	for _, m := range theirs {
		i := 0
		for i < len(all) && all[i].Node < m.Node {
			i++
		}
		if i == len(all) || all[i].Node != m.Node {
			all = order.Insert(all, i, m)
		} else if m.Change > all[i].Change {
			all[i] = m
		}
	}
	if !hasFounders(mine) || !hasFounders(theirs) {
		return all
	}
	// Both list every real founder, so one that only one of them lists is a node that was added later.
	return slices.DeleteFunc(all, func(m Member) bool { return m.Change == 0 && !(lists(mine, m.Node) && lists(theirs, m.Node)) })
}

// nodesMin is the size of the smallest cluster.
const nodesMin = 3

// hasFounders reports whether a history includes the original ring. An added node's history lacks it until its first gossip.
func hasFounders(history []Member) bool {
	return len(history) >= nodesMin && history[nodesMin-1].Node.Index() == nodesMin
}

func lists(history []Member, id engine.NodeID) bool {
	return slices.ContainsFunc(history, func(m Member) bool { return m.Node == id })
}

// handleGossip merges a peer's membership history and replies with the result.
func (n *node) handleGossip(from engine.NodeID, e Gossip, out *engine.Out) {
	n.setMembers(mergeMembers(n.members, e.Members), out)
	if !e.Answer {
		out.Send(from, Gossip{n.members, true})
	}
}

// sendGossip sends the membership history to a random peer.
func (n *node) sendGossip(out *engine.Out) {
	if peers := n.Peers(); len(peers) > 0 {
		out.Send(peers[out.Choose(len(peers))], Gossip{n.members, false})
	}
	out.SetTimer(gossip{}, n.Params.Gossip)
}

// setMembers adopts a membership history and, if it differs, rebuilds the ring and rebalances.
func (n *node) setMembers(members []Member, out *engine.Out) {
	if slices.Equal(members, n.members) {
		return
	}
	n.members = members
	out.Persist(diskMembers, n.members)
	n.ring, n.forest = place(n.members, &n.Params), forest{}
	n.down = slices.DeleteFunc(n.down, func(id engine.NodeID) bool { return !n.isIn(id) })
	n.rebalance(out)
}

func (c *coordinator) isIn(id engine.NodeID) bool {
	return slices.ContainsFunc(c.members, func(m Member) bool { return m.Node == id && m.In })
}

// change handles an administrator's join or leave command.
func (n *node) change(op engine.OpID, id engine.NodeID, in bool, out *engine.Out) {
	if id == 0 {
		id = n.ID
	}
	left := 0
	for _, m := range n.members {
		if m.In && m.Node != id {
			left++
		}
	}
	switch {
	case id.Letter() != 'n':
		out.Return(op, NoNode{})
		return
	case n.isIn(id) == in:
		out.Return(op, NoChange{in})
		return
	case !in && left < n.Params.N:
		out.Note("% cannot leave the ring: only % would remain, and N is %.", id, say.Count(left, "node", "nodes"), n.Params.N)
		out.Return(op, TooFew{})
		return
	}
	m := Member{Node: id, In: in, Change: 1}
	for _, was := range n.members {
		if was.Node == id {
			m.Change = was.Change + 1
		}
	}
	if in {
		out.Note("% joins the ring. Gossip will spread the membership change.", id)
		out.Chapter("% joins the ring", id)
	} else {
		out.Note("% leaves the ring. Gossip will spread the membership change.", id)
		out.Chapter("% leaves the ring", id)
	}
	n.setMembers(mergeMembers(n.members, []Member{m}), out)
	out.Return(op, Done{})
}
