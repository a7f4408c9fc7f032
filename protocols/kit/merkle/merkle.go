package merkle

import "quorumlab/protocols/kit/hashring"

// A Tree is a Merkle tree over a range of the ring. It is plain data.
type Tree struct {
	After, UpTo uint64 // the range, as in hashring.Range
	// Hashes is in heap order: the root is at 0, and the children of i are at 2i+1 and 2i+2. The second half holds the leaves.
	Hashes []uint64
}

// New returns an empty tree with 2^levels leaves, which divide the range evenly.
func New(r hashring.Range, levels int) Tree {
	return Tree{r.After, r.UpTo, make([]uint64, 2<<levels-1)}
}

// Add XORs in the hash of one key and its data, at the key's position on the ring. Adding the same hash again removes it. Positions outside
// the range are ignored.
func (t *Tree) Add(at, hash uint64) {
	r := t.rangeOf(0)
	if !r.Has(at) {
		return
	}
	for i := 0; i < len(t.Hashes); {
		t.Hashes[i] ^= hash
		first, second := halves(r)
		if first.After != first.UpTo && first.Has(at) {
			i, r = 2*i+1, first
		} else {
			i, r = 2*i+2, second
		}
	}
}

// halves splits a range in two. For a single point, the first half is empty and has After == UpTo.
func halves(r hashring.Range) (first, second hashring.Range) {
	middle := r.After + (r.UpTo-r.After)/2
	if r.After == r.UpTo { // the whole ring
		middle = r.After + 1<<63
	}
	return hashring.Range{After: r.After, UpTo: middle}, hashring.Range{After: middle, UpTo: r.UpTo}
}

// rangeOf returns the range that hash i covers.
func (t Tree) rangeOf(i int) hashring.Range {
	if i == 0 {
		return hashring.Range{After: t.After, UpTo: t.UpTo}
	}
	first, second := halves(t.rangeOf((i - 1) / 2))
	if i%2 == 1 {
		return first
	}
	return second
}

// A Hash is one hash of a tree, with its index.
type Hash struct {
	I    int
	Hash uint64
}

// Top returns the root hash, which starts an exchange.
func (t Tree) Top() []Hash { return []Hash{{0, t.Hashes[0]}} }

// Below compares hashes from another tree with this one. For each mismatch, it adds this tree's child hashes to next, for the other side to
// compare, or, at a leaf, adds the range to leaves, whose keys must be compared directly. Both trees must have the same range and depth.
func (t Tree) Below(theirs []Hash) (next []Hash, leaves []hashring.Range) {
	for _, h := range theirs {
		switch below := 2*h.I + 1; {
		case t.Hashes[h.I] == h.Hash:
		case below < len(t.Hashes):
			next = append(next, Hash{below, t.Hashes[below]}, Hash{below + 1, t.Hashes[below+1]})
		default:
			leaves = join(leaves, t.rangeOf(h.I))
		}
	}
	return next, leaves
}

// join appends a range, merging it with the previous one if they are adjacent.
func join(ranges []hashring.Range, r hashring.Range) []hashring.Range {
	if last := len(ranges) - 1; last >= 0 && ranges[last].UpTo == r.After {
		ranges[last].UpTo = r.UpTo
		return ranges
	}
	return append(ranges, r)
}

// Differ returns the ranges in which two trees differ, with adjacent leaves merged. Both trees must have the same range and depth.
func Differ(a, b Tree) (ranges []hashring.Range) {
	for hashes := a.Top(); len(hashes) > 0; a, b = b, a {
		hashes, ranges = b.Below(hashes)
	}
	return ranges
}
