package dynamo

import (
	"slices"
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/kit/hashring"
	"quorumlab/protocols/kit/merkle"
)

// levels is the depth of a Merkle tree.
const levels = 4

// A forest caches the Merkle trees that a node has built. It is derived from the node's objects, so it is not part of the state: it is not
// encoded, and a copy starts empty.
type forest struct{ trees []merkle.Tree }

// AppendCanon implements canon.Appender.
func (*forest) AppendCanon(b []byte) []byte { return append(b, 0) }

// CopyCanon implements canon.Copier.
func (*forest) CopyCanon(dst any) { *dst.(*forest) = forest{} }

// add XORs a hash into the trees whose range contains at.
func (f *forest) add(at, hash uint64) {
	for i := range f.trees {
		f.trees[i].Add(at, hash)
	}
}

// hash returns the object's contribution to a Merkle tree, or 0 if it has only hints.
func (o *object) hash() uint64 {
	if len(o.Versions) == 0 {
		return 0
	}
	name := o.Key
	for _, v := range o.Versions {
		name += v.Dot.String()
	}
	return hashring.Murmur3(name)
}

// tree returns the Merkle tree of the node's replicas in a span.
func (n *node) tree(s Span) merkle.Tree {
	for _, t := range n.forest.trees {
		if t.After == s.After && t.UpTo == s.UpTo {
			return t
		}
	}
	t := merkle.New(s.whole(), levels)
	for _, o := range n.objects {
		t.Add(o.At, o.leaf)
	}
	n.forest.trees = append(n.forest.trees, t)
	return t
}

func (s Span) whole() hashring.Range { return hashring.Range{After: s.After, UpTo: s.UpTo} }

// startAntiEntropy sends a random peer the root hash of each range that both replicate (§4.7).
func (n *node) startAntiEntropy(out *engine.Out) {
	if n.Params.Sync > 0 {
		out.SetTimer(sync{}, n.Params.Sync)
	}
	peers := slices.DeleteFunc(slices.Clone(n.Peers()), func(id engine.NodeID) bool { return n.isDown(id) || !n.isIn(id) })
	if len(peers) == 0 {
		return
	}
	peer := peers[out.Choose(len(peers))]
	var t Tree
	for _, r := range n.ring.ranges(n.Params.N) {
		if slices.Contains(r.Nodes, n.ID) && slices.Contains(r.Nodes, peer) {
			s := Span{r.After, r.UpTo}
			t.Parts = append(t.Parts, Part{s, n.tree(s).Top()})
		}
	}
	if len(t.Parts) > 0 {
		out.Aside("% starts anti-entropy by sending its Merkle tree roots to %.", n.ID, peer)
		out.Send(peer, t)
	}
}

// compareHashes replies with the children of the hashes that differ from the local ones. At the leaves, it sends the keys instead.
func (n *node) compareHashes(from engine.NodeID, e Tree, out *engine.Out) {
	var deeper Tree
	var differ Leaves
	for _, p := range e.Parts {
		next, leaves := n.tree(p.Span).Below(p.Hashes)
		if len(next) > 0 {
			deeper.Parts = append(deeper.Parts, Part{p.Span, next})
		}
		for _, r := range leaves {
			differ.Ranges = append(differ.Ranges, Span{r.After, r.UpTo})
		}
	}
	switch {
	case len(deeper.Parts) > 0:
		out.Aside("% finds hashes that differ from %'s and descends one level in the Merkle tree.", n.ID, from)
		out.Send(from, deeper)
	case len(differ.Ranges) == 0:
		out.Aside("% finds that its Merkle tree hashes match %'s.", n.ID, from)
	}
	if len(differ.Ranges) > 0 {
		differ.Keys = n.within(differ.Ranges)
		out.Note("% finds Merkle tree leaves that differ from %'s, and sends its keys in those ranges.", n.ID, from)
		out.Chapter("Merkle trees differ")
		out.Send(from, differ)
	}
}

// within returns the node's keys and versions in the given spans.
func (n *node) within(spans []Span) (keys []Entry) {
	for i := range n.objects {
		o := n.objects[i]
		if len(o.Versions) > 0 && slices.ContainsFunc(spans, func(s Span) bool { return s.whole().Has(o.At) }) {
			keys = append(keys, Entry{o.Key, o.Versions})
		}
	}
	return keys
}

// exchangeKeys merges a peer's keys in the ranges that differ, and replies with the versions that the peer lacks.
func (n *node) exchangeKeys(from engine.NodeID, e Leaves, out *engine.Out) {
	for _, k := range e.Keys {
		if !same(merge(n.has(k.Key), k.Versions), n.has(k.Key)) {
			out.Note("% receives missing versions of % from % through anti-entropy.", n.ID, k.Key, from)
		}
		n.take(k.Key, k.Versions, out)
	}
	if e.Answer {
		return
	}
	back := Leaves{Answer: true}
	for _, mine := range n.within(e.Ranges) {
		at, has := slices.BinarySearchFunc(e.Keys, mine.Key, func(k Entry, key string) int { return strings.Compare(k.Key, key) })
		if !has || !same(e.Keys[at].Versions, mine.Versions) {
			back.Keys = append(back.Keys, mine)
		}
	}
	if len(back.Keys) > 0 {
		out.Send(from, back)
	}
}
