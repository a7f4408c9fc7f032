package mutex

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/order"
)

// A node is a process of Lamport's: each keeps a queue of all the requests that it has heard of.
type node struct {
	engine.Config[Params]
	section
	queue []request             // the earliest first
	heard map[engine.NodeID]int // the latest clock from each other process
}

func (n *node) Step(in engine.Input, out *engine.Out) {
	switch e := in.Event.(type) {
	case engine.Start:
		n.heard = map[engine.NodeID]int{}
	case Acquire:
		n.begin(n.ID, in.Op)
		n.insert(n.mine)
		out.Note("% requests the critical section with timestamp %.", n.ID, n.clock)
		out.Broadcast(n.Peers(), Request{n.clock})
	case Request:
		n.hear(in.From, e.Clock)
		n.insert(request{e.Clock, in.From})
		out.Note("% queues %'s request and replies.", n.ID, in.From)
		out.Send(in.From, Reply{n.clock})
	case Reply:
		n.hear(in.From, e.Clock)
	case Release:
		n.hear(in.From, e.Clock)
		n.remove(in.From)
		out.Note("% removes %'s request from its queue.", n.ID, in.From)
	case leave:
		n.clock++
		n.inside = false
		n.remove(n.ID)
		out.Note("% exits the critical section and broadcasts Release.", n.ID)
		out.Broadcast(n.Peers(), Release{n.clock})
		n.end(out)
	}
	n.enterInTurn(out)
}

// enterInTurn is the paper's rule 5: its own request is the first that it knows of, and each other process has sent it something
// later. On links that keep their order no earlier request can then be on its way.
func (n *node) enterInTurn(out *engine.Out) {
	if n.op == 0 || n.inside {
		return
	}
	first, answers, others := n.queue[0], n.answers(), len(n.Peers())
	switch {
	case first != n.mine:
		out.Note("% waits: %'s request (timestamp %) precedes its own (timestamp %).", n.ID, first.Node, first.Clock, n.mine.Clock)
		return
	case answers == others:
		out.Note("% enters the critical section: its request (timestamp %) is first in its queue, and every other process has sent a later timestamp.", n.ID, first.Clock)
	case n.Params.NoReplies:
		out.Note("% enters the critical section without waiting for replies: its request (timestamp %) is first in its queue.", n.ID, first.Clock)
	default:
		out.Note("% waits: it has % of % replies with a timestamp later than %.", n.ID, answers, others, first.Clock)
		return
	}
	n.enter(n.Params.Hold, out)
}

func (n *node) awaited() string {
	if first := n.queue[0]; first != n.mine && n.answers() == len(n.Peers()) {
		return first.Node.String() + "'s request is still first in its queue"
	}
	return replyCount(n.answers(), len(n.Peers()))
}

// answers counts the other processes that have sent a later clock than that of its request.
func (n *node) answers() (count int) {
	for _, p := range n.Peers() {
		if n.heard[p] > n.mine.Clock {
			count++
		}
	}
	return count
}

func (n *node) hear(from engine.NodeID, clock int) {
	n.heard[from] = clock
	n.clock = max(n.clock, clock) + 1
}

func (n *node) insert(r request) {
	i, _ := slices.BinarySearchFunc(n.queue, r, request.compare)
	n.queue = order.Insert(n.queue, i, r)
}

func (n *node) remove(id engine.NodeID) {
	n.queue = slices.DeleteFunc(n.queue, func(r request) bool { return r.Node == id })
}

// View draws the process with its queue.
func (n *node) View(v *engine.View) {
	n.view(v, n.answers(), len(n.Peers()))
	n.show(v, n.queue)
}
