package roomlog

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/sim"
)

// An owner has a node: what arrives there is theirs to deliver, delay and drop, for as long as they may (Room.plays).
type owner struct {
	node engine.NodeID
	by   int
}

// Owner is the participant who owns a node; 0 for nobody.
func (r *Room) Owner(node engine.NodeID) int {
	for _, o := range r.owners {
		if o.node == node {
			return o.by
		}
	}
	return 0
}

// System names the machines of the scenario shown. It is nil unless that is a system.
func (r *Room) System() *engine.System {
	if s := r.Scenario(r.Branch()); s != nil {
		return s.Cluster.Protocol.System
	}
	return nil
}

// Owned are the nodes that have an owner.
func (r *Room) Owned() []engine.NodeID {
	nodes := make([]engine.NodeID, len(r.owners))
	for i, o := range r.owners {
		nodes[i] = o.node
	}
	return nodes
}

// own gives a node to a participant, who may play it from then on, or with p 0 to nobody. Where the rules say adopt, whoever may act
// takes a free node, and an owner gives theirs back.
func (r *Room) own(e *Entry) Void {
	if !r.playing() {
		e.Node = r.System().ResolveText(e.Node)
	}
	node, err := engine.ParseID(e.Node)
	if err != nil {
		return malformed(err)
	}
	had := r.Owner(node)
	takes := had == 0 && e.P == e.By && (r.version < 2 || r.rights(e.By)&CanAct != 0)
	adopts := slices.Contains(r.rules, Adopt) && (takes || had == e.By && e.P == 0)
	to := r.participant(e.P)
	switch {
	case e.P != 0 && to == nil:
		return void(Malformed, "There is no participant %d in this room.", e.P)
	case e.P != 0 && to.Can == 0 && r.version > 1:
		return void(Stale, "%s was removed from the room.", to.Name)
	case r.rights(e.By)&CanTeach == 0 && !adopts:
		if had != 0 && had != e.By && slices.Contains(r.rules, Adopt) {
			return void(Stale, "%s already owns %v.", r.participant(had).Name, node)
		}
		return void(NoRight, "Only the teacher can assign nodes.")
	case had == 0 && len(r.owners) == OwnedMax:
		return void(Limit, "At most %d nodes can have an owner.", OwnedMax)
	}
	r.owners = slices.DeleteFunc(r.owners, func(o owner) bool { return o.node == node })
	if e.P == 0 && had != 0 && r.version > 1 && r.shown().inHand(node) {
		r.do(sim.Manual{Node: node, State: "off"}, 0, 0) // nobody would deliver what waits there
	}
	if e.P != 0 {
		r.owners = append(r.owners, owner{node, e.P})
		if r.version > 1 {
			to.Can |= CanOwn
		}
	}
	r.mind()
	return Void{}
}

// A hand is who drives a node on a branch on which that has been settled.
type hand struct {
	last sim.Manual // as it was settled
	lent bool       // its owner is away: the run drives it meanwhile
}

// handsMax is more than a cluster has nodes: whoever names others has no effect in the run, and is not to cost more here.
const handsMax = 200

// settle notes what an act says about who drives a node.
func (b *branch) settle(a Act) {
	m, ok := a.Action.(sim.Manual)
	if !ok {
		return
	}
	b.hands = slices.Clone(b.hands) // Room.Try shares them
	i := slices.IndexFunc(b.hands, func(h hand) bool { return h.last.Node == m.Node })
	if i < 0 {
		if len(b.hands) == handsMax {
			return
		}
		i = len(b.hands)
		b.hands = append(b.hands, hand{})
	}
	if a.By == 0 && a.For == m.Node {
		b.hands[i].lent = true
		return
	}
	b.hands[i] = hand{last: m}
}

// inHand tells whether somebody drives a node by hand.
func (b *branch) inHand(node engine.NodeID) bool {
	return slices.ContainsFunc(b.hands, func(h hand) bool { return h.last.Node == node && h.last.State == "on" && !h.lent })
}

// mind lends the nodes of those who are gone, or may not play them, to the run, on the branch shown, and gives them back once they
// have an owner who is there and may. Whatever changes the branch, an owner, a right or who is there calls it.
func (r *Room) mind() {
	for _, h := range r.shown().hands {
		p := r.participant(r.Owner(h.last.Node))
		if p == nil {
			continue
		}
		switch gone := p.Away || !r.plays(p); {
		case gone && !h.lent && h.last.State == "on":
			r.do(sim.Manual{Node: h.last.Node, State: "off"}, 0, h.last.Node)
		case !gone && h.lent:
			r.do(h.last, 0, 0)
		}
	}
}
