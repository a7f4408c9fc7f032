package cassandra

import (
	"slices"

	"quorumlab/protocols/engine"
)

// refusedTopic is the topic of [engine.Out.Remember] for a node that refuses to start.
const refusedTopic = "refused"

// A startup is the state of a node that has restarted without its data, until it joins. It first asks its peers for the ring (the
// shadow round). If the ring has tokens for its address, it either refuses to start or streams the rows of those tokens.
type startup struct {
	Generation int    // of its previous incarnation; 0: the node has joined
	Ring       []peer // nil during the shadow round
	Streamed   []engine.NodeID
	Refused    bool
}

func (n *node) starting() bool { return n.startup.Generation > 0 }

// Ended implements [engine.Ender].
func (n *node) Ended() bool { return n.startup.Refused }

// startUp handles all input until the node has joined. To its peers and clients it is still down.
func (n *node) startUp(in engine.Input, out *engine.Out) {
	s := &n.startup
	switch e := in.Event.(type) {
	case Flush, Compact, Repair, Decommission:
		out.Return(in.Op, Unsupported{"the node has not started"})
	case Ack:
		if s.Ring == nil && !s.Refused {
			n.checkForCollision(e.States, in.Now, out)
		}
	case Stream:
		if s.Ring != nil && e.Req == (Request{}) && !slices.Contains(s.Streamed, in.From) {
			s.Streamed = append(s.Streamed, in.From)
			n.applyStreamed(e.Cells, in.Now, out)
		}
	case stream:
		if s.Ring != nil && n.hasAllRanges() {
			out.Note("% has streamed its data from % and joins the ring.", n.ID, plural(len(s.Streamed), "replica"))
			n.finishStartup(in.Now, out)
			return
		}
		n.askPeers(out)
	}
}

// askPeers requests what the node still needs: the ring, or rows.
func (n *node) askPeers(out *engine.Out) {
	out.SetTimer(stream{}, n.Params.WriteTimeout)
	if n.startup.Ring == nil {
		out.Broadcast(n.Peers(), Syn{})
		return
	}
	shared := repair{Parts: n.parts()}
	for _, p := range n.startup.Ring {
		if ranges := shared.ranges(p.Node); p.Node != n.ID && len(ranges) > 0 && !slices.Contains(n.startup.Streamed, p.Node) {
			out.Send(p.Node, Sync{To: n.ID, Ranges: ranges})
		}
	}
}

// checkForCollision ends the shadow round (checkForEndpointCollision in StorageService.java).
func (n *node) checkForCollision(states []State, now engine.Time, out *engine.Out) {
	self := slices.IndexFunc(states, func(s State) bool { return s.Node == n.ID })
	if self < 0 || !slices.ContainsFunc(states, func(s State) bool { return s.Tokens > 0 }) {
		return // from a node that doesn't know the ring yet
	}
	if states[self].Tokens > 0 && !n.Params.ReplaceAddress {
		out.Note("% refuses to start: a node with its address is already in the ring. Set replace-address=true to replace that node.", n.ID)
		out.Remember(refusedTopic, "", 0)
		n.startup.Refused = true
		out.CancelTimer(stream{})
		return
	}
	endpoints := make([]endpoint, len(states))
	for i, s := range states {
		endpoints[i].State = s
		n.startup.Ring = append(n.startup.Ring, peer{s.Node, s.Place})
	}
	if states[self].Tokens == 0 {
		n.finishStartup(now, out)
		return
	}
	out.Note("% takes over the tokens of the node that it replaces, and streams their data before joining.", n.ID)
	n.ring = ringOf(endpoints, false)
	n.askPeers(out)
}

// hasAllRanges reports whether each of the node's ranges has been streamed from some replica, or has no other replica.
func (n *node) hasAllRanges() bool {
	streamed := func(id engine.NodeID) bool { return slices.Contains(n.startup.Streamed, id) }
	return !slices.ContainsFunc(n.parts(), func(p repairRange) bool { return len(p.Nodes) > 1 && !slices.ContainsFunc(p.Nodes, streamed) })
}

func (n *node) finishStartup(now engine.Time, out *engine.Out) {
	s := n.startup
	n.startup = startup{}
	out.CancelTimer(stream{})
	n.join(s.Ring, s.Generation, true, now, out)
}
