package dynamo

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/canon"
	"quorumlab/protocols/kit/hashring"
)

// A placement maps keys to nodes. It is derived from the membership and cached.
type placement struct {
	canon.Const
	places     hashring.Ring
	partitions uint64 // number of equal-sized partitions with strategy 2; otherwise 0
}

// place builds the ring with one of the three partitioning strategies of §6.2.
func place(members []Member, p *Params) placement {
	if p.Strategy == 3 {
		return placement{places: equalPartitions(members, p.Partitions)}
	}
	var in []engine.NodeID
	for _, m := range members {
		if m.In {
			in = append(in, m.Node)
		}
	}
	r := placement{places: hashring.Of(in, p.Tokens, hashring.MD5)}
	if p.Strategy == 2 {
		r.partitions = uint64(p.Partitions)
	}
	return r
}

// end returns the last position of partition i, out of parts equal-sized partitions.
func end(i, parts uint64) uint64 {
	if i+1 == parts {
		return ^uint64(0)
	}
	return (i + 1) * (^uint64(0) / parts)
}

// point returns where the search for a key's replicas starts: at its hash, or with strategy 2 at the end of its partition.
func (r *placement) point(at uint64) uint64 {
	if r.partitions == 0 || at == 0 {
		return at
	}
	return end(min((at-1)/(^uint64(0)/r.partitions), r.partitions-1), r.partitions)
}

// prefer returns a preference list: the first n nodes from a position, skipping those for which pass is true.
func (r *placement) prefer(at uint64, n int, pass func(engine.NodeID) bool) []engine.NodeID {
	return r.places.Prefer(r.point(at), n, pass)
}

// ranges divides the ring into ranges whose keys share a preference list of n nodes.
func (r *placement) ranges(n int) []hashring.Range {
	if r.partitions == 0 {
		return r.places.Ranges(n)
	}
	ranges := make([]hashring.Range, r.partitions)
	after := ^uint64(0)
	for i := range ranges {
		to := end(uint64(i), r.partitions)
		ranges[i] = hashring.Range{After: after, UpTo: to, Nodes: r.places.Prefer(to, n, nil)}
		after = to
	}
	return ranges
}

// equalPartitions assigns partitions for strategy 3. A joining node takes partitions from the nodes with the most, and a leaving node gives
// its partitions to those with the fewest. A hash picks which ones, so the result depends only on the membership.
func equalPartitions(members []Member, parts int) hashring.Ring {
	owners := make([]engine.NodeID, parts)
	var in []ownership
	for _, m := range members {
		in = append(in, ownership{m.Node, 0})
		if len(in) == 1 {
			for i := range owners {
				owners[i] = m.Node
			}
			in[0].parts = parts
		}
		for last := len(in) - 1; in[last].parts < parts/len(in); {
			movePartition(owners, in, most(in), last)
		}
	}
	for _, m := range members {
		if at := slices.IndexFunc(in, func(d ownership) bool { return d.node == m.Node }); !m.In && len(in) > 1 {
			gone := in[at]
			in = append(slices.Delete(in, at, at+1), gone)
			for last := len(in) - 1; in[last].parts > 0; {
				movePartition(owners, in, last, fewest(in[:last]))
			}
			in = in[:len(in)-1]
		}
	}
	r := make(hashring.Ring, parts)
	for i := range r {
		r[i] = hashring.Place{At: end(uint64(i), uint64(parts)), Node: owners[i]}
	}
	return r
}

// An ownership is a node's partition count.
type ownership struct {
	node  engine.NodeID
	parts int
}

func most(in []ownership) (at int) {
	for i := range in {
		if in[i].parts > in[at].parts {
			at = i
		}
	}
	return at
}

func fewest(in []ownership) (at int) {
	for i := range in {
		if in[i].parts < in[at].parts {
			at = i
		}
	}
	return at
}

// movePartition moves one partition between two nodes.
func movePartition(owners []engine.NodeID, in []ownership, from, to int) {
	nth := hashring.Murmur3(in[from].node.String()+in[to].node.String()+string(rune(in[from].parts))) % uint64(in[from].parts)
	for i, owner := range owners {
		if owner != in[from].node {
			continue
		}
		if nth == 0 {
			owners[i] = in[to].node
			break
		}
		nth--
	}
	in[from].parts--
	in[to].parts++
}
