package hashring

import (
	"slices"
	"strconv"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/order"
)

// A Hash maps a key or a token's name to a position on the ring.
type Hash func(text string) uint64

// A Place is a token (virtual node). It owns the positions after the previous token, up to and including At.
type Place struct {
	At   uint64
	Node engine.NodeID
}

// A Ring is a list of tokens, sorted by position. It is plain data, and the zero value is an empty ring.
type Ring []Place

// Of builds a ring with the given number of tokens per node. Token i of n1 is at hash("n1-i"), so a join or leave moves no other node's
// tokens.
func Of(nodes []engine.NodeID, places int, hash Hash) Ring {
	r := make(Ring, 0, len(nodes)*places)
	for _, n := range nodes {
		name := n.String() + "-"
		for i := 1; i <= places; i++ {
			r = append(r, Place{hash(name + strconv.Itoa(i)), n})
		}
	}
	order.Sort(len(r), func(i, j int) bool {
		return r[i].At < r[j].At || r[i].At == r[j].At && r[i].Node < r[j].Node
	}, func(i, j int) { r[i], r[j] = r[j], r[i] })
	return r
}

// next returns the index of the first token at or after a position, wrapping around.
func (r Ring) next(at uint64) int {
	i, _ := slices.BinarySearchFunc(r, at, func(p Place, at uint64) int {
		if p.At < at {
			return -1
		}
		return 1
	})
	if i == len(r) {
		return 0
	}
	return i
}

// Owner returns the node that owns a position, or 0 if the ring is empty.
func (r Ring) Owner(at uint64) engine.NodeID {
	if len(r) == 0 {
		return 0
	}
	return r[r.next(at)].Node
}

// Prefer returns a preference list: the first n distinct nodes from a position, skipping those for which pass is true. pass may be nil.
func (r Ring) Prefer(at uint64, n int, pass func(engine.NodeID) bool) []engine.NodeID {
	return r.prefer(r.next(at), n, pass)
}

func (r Ring) prefer(from, n int, pass func(engine.NodeID) bool) (nodes []engine.NodeID) {
	for i := 0; i < len(r) && len(nodes) < n; i++ {
		if node := r[(from+i)%len(r)].Node; !slices.Contains(nodes, node) && (pass == nil || !pass(node)) {
			nodes = append(nodes, node)
		}
	}
	return nodes
}

// A Range is the interval (After, UpTo] with its preference list. In the range that wraps around, After is greater than UpTo.
type Range struct {
	After, UpTo uint64
	Nodes       []engine.NodeID
}

// Ranges returns the ranges between adjacent tokens, each with its first n nodes. They are the units that anti-entropy compares.
func (r Ring) Ranges(n int) []Range {
	ranges := make([]Range, len(r))
	for i := range r {
		ranges[i] = Range{r[(i+len(r)-1)%len(r)].At, r[i].At, r.prefer(i, n, nil)}
	}
	return ranges
}

// Has reports whether the range contains a position. A range with After == UpTo is the whole ring.
func (a Range) Has(at uint64) bool {
	if a.After < a.UpTo {
		return a.After < at && at <= a.UpTo
	}
	return a.After < at || at <= a.UpTo
}

// Share returns the fraction of the ring that a node owns, in millionths.
func (r Ring) Share(node engine.NodeID) engine.PerMillion {
	var sum uint64 // in units of 2⁻³² of the ring, to avoid overflow
	for i := range r {
		if r[i].Node == node {
			sum += (r[i].At - r[(i+len(r)-1)%len(r)].At) >> 32
		}
	}
	if len(r) > 0 && r.Owner(0) == node && r.singleNode() {
		return 1_000_000
	}
	return engine.PerMillion(sum * 1_000_000 >> 32)
}

// Around converts a position to a fraction of the ring, in millionths.
func Around(at uint64) engine.PerMillion { return engine.PerMillion(at >> 32 * 1_000_000 >> 32) }

// singleNode reports whether one node owns all tokens.
func (r Ring) singleNode() bool {
	return !slices.ContainsFunc(r, func(p Place) bool { return p.Node != r[0].Node })
}
