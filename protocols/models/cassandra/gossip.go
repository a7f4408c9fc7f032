package cassandra

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/order"
)

// An endpoint is this node's view of a cluster member. Liveness is decided locally and is not gossiped.
type endpoint struct {
	State
	Up    bool
	Down  engine.Time     // when it was marked down
	Heard engine.Time     // when its heartbeat last advanced
	Sum   engine.Duration // sum of the heartbeat intervals in the window
	Count int             // number of intervals in the window
}

// gossip is the timer for the next gossip round.
type gossip struct{}

// self returns the node's own endpoint state.
func (n *node) self() *endpoint { return n.endpoint(n.ID) }

// endpoint returns the state of a node, or nil if it is unknown.
func (n *node) endpoint(id engine.NodeID) *endpoint {
	for i := range n.endpoints {
		if n.endpoints[i].Node == id {
			return &n.endpoints[i]
		}
	}
	return nil
}

// alive reports whether this node considers id up.
func (n *node) alive(id engine.NodeID) bool {
	e := n.endpoint(id)
	return id == n.ID || n.Params.Gossip == 0 || e != nil && e.Up
}

// add inserts an endpoint, keeping the list sorted by ID.
func (n *node) add(s State) *endpoint {
	at := 0
	for at < len(n.endpoints) && n.endpoints[at].Node < s.Node {
		at++
	}
	n.endpoints = order.Insert(n.endpoints, at, endpoint{State: s})
	return &n.endpoints[at]
}

// A peer is the persisted form of an endpoint.
type peer struct {
	Node  engine.NodeID
	Place Place
}

// founders returns the ring of a new cluster. A node that is added during the run gets no tokens and only coordinates, as with
// cassandra.join_ring=false.
func (n *node) founders() (peers []peer) {
	all := n.Of('n')
	for i, id := range all {
		p := peer{Node: id}
		if !n.Joining {
			p.Place = evenPlace(i, len(all), n.Params.NumTokens)
		}
		peers = append(peers, p)
	}
	return peers
}

// join starts gossiping. In a new cluster, all peers start as up. A node that starts later increments its generation and considers each
// peer down until it responds.
func (n *node) join(peers []peer, generation int, later bool, now engine.Time, out *engine.Out) {
	for _, p := range peers {
		s := State{Digest: Digest{Node: p.Node}, Place: p.Place}
		if later {
			e := n.add(s)
			e.Down = now
			e.resetWindow(now, n.Params.Gossip)
			continue
		}
		s.Generation = 1
		e := n.add(s)
		e.Up = true
		e.primeWindow(now, n.Params.Gossip)
	}
	self := n.self()
	self.Up, self.Generation = true, generation+1
	out.Persist(diskGeneration, self.Generation)
	n.updateRing(out)
	n.startedAt, n.checked = now, now
	if n.Params.Gossip == 0 {
		return
	}
	if later {
		out.Broadcast(n.Peers(), Syn{n.digests()})
	}
	out.SetTimer(gossip{}, n.Params.Gossip)
}

// updateRing rebuilds and persists the ring after a token change.
func (n *node) updateRing(out *engine.Out) {
	n.ring = ringOf(n.endpoints, false)
	out.Persist(diskPeers, n.peers())
}

func (n *node) peers() []peer {
	peers := make([]peer, len(n.endpoints))
	for i, e := range n.endpoints {
		peers[i] = peer{e.Node, e.Place}
	}
	return peers
}

func (n *node) digests() []Digest {
	all := make([]Digest, len(n.endpoints))
	for i, e := range n.endpoints {
		all[i] = e.Digest
	}
	return all
}

// gossip runs one round: with a random live peer, sometimes with an unreachable one, and sometimes with the seed (n1) if it was not picked.
func (n *node) gossip(now engine.Time, out *engine.Out) {
	if n.Params.Gossip == 0 { // gossip is off, but may be turned on during the run
		out.SetTimer(gossip{}, engine.Second)
		out.Stays()
		return
	}
	out.SetTimer(gossip{}, n.Params.Gossip)
	n.self().Version++
	var up, down []engine.NodeID
	for _, e := range n.endpoints {
		switch {
		case e.Node == n.ID:
		case e.Up:
			up = append(up, e.Node)
		default:
			down = append(down, e.Node)
		}
	}
	var with []engine.NodeID
	if len(up) > 0 {
		with = append(with, up[out.Choose(len(up))])
	}
	if len(down) > 0 && out.Choose(len(up)+1) < len(down) {
		with = append(with, down[out.Choose(len(down))])
	}
	if seed := engine.ID('n', 1); n.ID != seed && !slices.Contains(with, seed) && out.Choose(len(up)+len(down)) == 0 {
		with = append(with, seed)
	}
	if out.Explains() {
		out.Aside("% gossips with %.", n.ID, names(with))
	}
	out.Broadcast(with, Syn{n.digests()})
	if !n.convict(now, out) {
		out.Stays()
	}
}

// handleSyn replies with the states that are newer here, and the digests of those that are newer at the sender.
func (n *node) handleSyn(from engine.NodeID, e Syn, out *engine.Out) {
	var ack Ack
	if len(e.Digests) == 0 { // a shadow round
		for i := range n.endpoints {
			ack.States = append(ack.States, n.endpoints[i].State)
		}
	}
	for _, theirs := range e.Digests {
		mine := Digest{Node: theirs.Node}
		if x := n.endpoint(theirs.Node); x != nil {
			mine = x.Digest
		}
		switch {
		case mine.before(theirs):
			ack.Digests = append(ack.Digests, mine)
		case theirs.before(mine):
			ack.States = append(ack.States, n.endpoint(mine.Node).State)
		}
	}
	out.Aside("% compares %'s gossip digests with its own.", n.ID, from)
	out.Send(from, ack)
	out.Stays()
}

func (d Digest) before(e Digest) bool {
	return d.Generation < e.Generation || d.Generation == e.Generation && d.Version < e.Version
}

// sendAck2 sends the endpoint states that a peer requested.
func (n *node) sendAck2(to engine.NodeID, asked []Digest, out *engine.Out) {
	var states []State
	for _, d := range asked {
		if e := n.endpoint(d.Node); e != nil && d.before(e.Digest) {
			states = append(states, e.State)
		}
	}
	if len(states) > 0 {
		out.Aside("% sends % the endpoint states that it requested.", n.ID, to)
		out.Send(to, Ack2{states})
	}
}

// applyStates merges gossiped endpoint states.
func (n *node) applyStates(states []State, now engine.Time, out *engine.Out) {
	quiet, moved := true, false
	for _, s := range states {
		e := n.endpoint(s.Node)
		if e == nil {
			e = n.add(State{Digest: Digest{Node: s.Node}})
			e.Down = now
			e.resetWindow(now, n.Params.Gossip)
			quiet = false
		}
		if s.Node == n.ID || !e.before(s.Digest) {
			continue
		}
		if e.Leaving != s.Leaving || e.Place != s.Place {
			moved = true
			n.narrateRingChange(e, &s, out)
		}
		restarted := e.Generation != s.Generation
		e.State = s
		if restarted {
			e.resetWindow(now, n.Params.Gossip)
		} else {
			e.recordHeartbeat(now, n.Params.Gossip)
		}
		if !e.Up || restarted {
			if e.Up {
				e.Up, e.Down, quiet = false, now, false
			}
			out.Aside("% learns through gossip that % is alive, and sends it an echo request.", n.ID, s.Node)
			out.Send(s.Node, Echo{})
		}
	}
	if moved {
		n.updateRing(out)
	}
	if quiet && !moved {
		out.Aside("% updates its endpoint states from gossip.", n.ID)
		out.Stays()
	}
}

// markUp handles an echo response, which proves that the node is reachable.
func (n *node) markUp(id engine.NodeID, now engine.Time, out *engine.Out) {
	e := n.endpoint(id)
	if e == nil || e.Up {
		out.Aside("% ignores a redundant echo response.", n.ID)
		return
	}
	out.NoteOne(e.Down > n.startedAt, "% marks % up.", n.ID, id) // don't narrate every peer after a restart
	e.Up = true
	e.resetWindow(now, n.Params.Gossip)
}
