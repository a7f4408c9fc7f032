package dynamo

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
)

// probeAndHandOff probes the unreachable nodes and resends unacknowledged handoffs.
func (n *node) probeAndHandOff(out *engine.Out) {
	n.handoffArmed = false
	for _, id := range n.down {
		out.Send(id, Gossip{n.members, false})
	}
	n.handOff(0, out)
	n.scheduleHandoff(out)
}

// handOff sends the hinted replicas for one node, or for every reachable node if to is 0.
func (n *node) handOff(to engine.NodeID, out *engine.Out) {
	due := func(id engine.NodeID) bool { return (to == 0 || id == to) && !n.isDown(id) }
	if !slices.ContainsFunc(n.hintCounts, func(d hintCount) bool { return due(d.For) }) {
		return
	}
	for i := range n.objects {
		o := n.objects[i]
		for _, h := range slices.Clone(o.Hints) {
			if !due(h.For) {
				continue
			}
			out.Send(h.For, Handoff{o.Key, h.N, h.Versions})
			if n.Params.DropsHints {
				n.drop(o, h.For, h.Versions, out)
				out.Discards()
			}
		}
	}
}

// acceptHandoff stores and acknowledges a handoff, but only for a key that this node replicates; otherwise it replies with its membership.
// Without that check, two nodes with different views of the ring could each delete the key because the other has it.
func (n *node) acceptHandoff(from engine.NodeID, e Handoff, out *engine.Out) {
	if !n.owns(n.preferenceList(e.Key)) {
		out.Aside("% declines the handoff: it is not in the preference list for %.", n.ID, e.Key)
		out.Send(from, Gossip{n.members, true})
		return
	}
	n.take(e.Key, e.Versions, out)
	out.NoteOne(len(n.objects) <= keysFew, "% receives a handoff of % from %.", n.ID, e.Key, from)
	out.Send(from, HandedOff{e.Key, e.Hint, dots(e.Versions)})
}

// handedOff deletes only the acknowledged versions, because the hint may have grown since it was sent.
func (n *node) handedOff(from engine.NodeID, e HandedOff, out *engine.Out) {
	at, has := n.at(e.Key)
	if !has {
		return
	}
	o := n.objects[at]
	var gone []Version
	for _, h := range o.Hints {
		for _, v := range h.Versions {
			if h.For == from && h.N == e.Hint && slices.Contains(e.Dots, v.Dot) {
				gone = append(gone, v)
			}
		}
	}
	if len(gone) > 0 {
		out.Aside("% deletes its hinted replica of %: the handoff is acknowledged.", n.ID, e.Key)
		n.drop(o, from, gone, out)
		if len(n.hintCounts) == 0 {
			out.Chapter("Handoff completes")
		}
	}
	n.scheduleHandoff(out)
}

// drop deletes versions from the hint for a node.
func (n *node) drop(o *object, whose engine.NodeID, gone []Version, out *engine.Out) {
	set := o.hint(whose)
	*set = slices.DeleteFunc(slices.Clone(*set), func(v Version) bool {
		return slices.ContainsFunc(gone, func(g Version) bool { return g.Dot == v.Dot })
	})
	o.Hints = slices.DeleteFunc(o.Hints, func(h hint) bool { return len(h.Versions) == 0 })
	n.save(o, out)
	observeLeft(o, gone, out)
}

// rebalance reassigns keys after a membership change. Keys that this node no longer replicates become hints for their new replicas, so a
// joining node receives its data and a leaving node loses none (§4.9).
func (n *node) rebalance(out *engine.Out) {
	n.moved = 0
	for i := range n.objects {
		o := n.objects[i]
		homes := n.ring.prefer(o.At, n.Params.N, nil)
		var misplaced []Version
		if !n.owns(homes) && len(o.Versions) > 0 {
			misplaced, o.Versions = o.Versions, nil
			n.moved++
		}
		o.Hints = slices.DeleteFunc(o.Hints, func(h hint) bool {
			if slices.Contains(homes, h.For) {
				return false
			}
			misplaced = merge(misplaced, h.Versions)
			return true
		})
		if len(misplaced) > 0 {
			n.spread(o, misplaced, out)
			n.save(o, out)
		}
	}
	if n.moved > 0 {
		out.Note("% is no longer a replica for % (of % stored), and starts to transfer that data.", n.ID, say.Count(n.moved, "key", "keys"), len(n.objects))
	}
	n.scheduleHandoff(out)
}

// scheduleHandoff sets the handoff timer while any node is unreachable or any hint is pending.
func (n *node) scheduleHandoff(out *engine.Out) {
	waits := len(n.down) > 0 || len(n.hintCounts) > 0
	if waits && !n.handoffArmed {
		out.SetTimer(handoff{}, n.Params.Handoff)
	}
	n.handoffArmed = n.handoffArmed || waits
}
