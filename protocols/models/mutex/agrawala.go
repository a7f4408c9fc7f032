package mutex

import "quorumlab/protocols/engine"

// An agrawala is a process in the Ricart–Agrawala algorithm. The process with the earlier request defers its reply until it exits.
type agrawala struct {
	engine.Config[Params]
	section
	replies  int       // replies received for the pending request
	deferred []request // requests whose replies are deferred
}

func (n *agrawala) Step(in engine.Input, out *engine.Out) {
	switch e := in.Event.(type) {
	case Acquire:
		n.begin(n.ID, in.Op)
		n.replies = 0
		out.Note("% requests the critical section with timestamp %.", n.ID, n.clock)
		out.Broadcast(n.Peers(), Request{n.clock})
	case Request:
		n.handleRequest(request{e.Clock, in.From}, out)
	case Reply:
		n.replies++
	case leave:
		n.inside = false
		n.release(out)
		n.end(out)
	}
	n.enterInTurn(out)
}

// handleRequest replies immediately, unless the process's own request has priority.
func (n *agrawala) handleRequest(r request, out *engine.Out) {
	n.clock = max(n.clock, r.Clock)
	if n.op != 0 && n.mine.compare(r) < 0 {
		out.Note("% defers its reply to %: its own request, with timestamp %, has priority.", n.ID, r.Node, n.mine.Clock)
		n.deferred = append(n.deferred, r)
		return
	}
	out.Note("% replies to %.", n.ID, r.Node)
	out.Send(r.Node, Reply{})
}

// release sends the deferred replies.
func (n *agrawala) release(out *engine.Out) {
	if len(n.deferred) == 0 {
		out.Note("% exits the critical section and has no deferred replies.", n.ID)
		return
	}
	for _, r := range n.deferred {
		out.Note("% exits the critical section and sends its deferred reply to %.", n.ID, r.Node)
		out.Send(r.Node, Reply{})
	}
	n.deferred = nil
}

func (n *agrawala) enterInTurn(out *engine.Out) {
	if n.op == 0 || n.inside {
		return
	}
	switch others := len(n.Peers()); {
	case n.replies == others:
		out.Note("% enters the critical section: every other process has replied to its request with timestamp %.", n.ID, n.mine.Clock)
	case n.Params.NoReplies:
		out.Note("% enters the critical section without waiting for replies to its request with timestamp %.", n.ID, n.mine.Clock)
	default:
		out.Note("% waits: it has % of % replies.", n.ID, n.replies, others)
		return
	}
	n.enter(n.Params.Hold, out)
}

func (n *agrawala) awaited() string { return replyCount(n.replies, len(n.Peers())) }

// View draws the process with its own request and the deferred ones.
func (n *agrawala) View(v *engine.View) {
	n.view(v, n.replies, len(n.Peers()))
	var queue []request
	if n.op != 0 {
		queue = append(queue, n.mine)
	}
	n.show(v, append(queue, n.deferred...))
}
