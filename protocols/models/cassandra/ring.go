package cassandra

import (
	"math"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/order"
	"quorumlab/protocols/kit/hashring"
)

// Place is a node's token assignment. A single token is at Token; multiple tokens are placed by hashing.
type Place struct {
	Tokens int // 0 for a node that only coordinates
	Token  uint64
}

// evenPlace returns the place of node i, counted from 0, in an evenly spaced ring.
func evenPlace(i, nodes, tokens int) Place {
	return Place{tokens, math.MaxUint64 / uint64(nodes) * uint64(i)}
}

func (p Place) tokens(id engine.NodeID) hashring.Ring {
	if p.Tokens == 1 {
		return hashring.Ring{{At: p.Token, Node: id}}
	}
	return hashring.Of([]engine.NodeID{id}, p.Tokens, hashring.Murmur3)
}

// ringOf builds the ring of all endpoints. If staying is set, it omits those that are leaving.
func ringOf(endpoints []endpoint, staying bool) (r hashring.Ring) {
	for i := range endpoints {
		if e := &endpoints[i]; !staying || !e.Leaving {
			r = append(r, e.tokens(e.Node)...)
		}
	}
	order.Sort(len(r), func(i, j int) bool {
		return r[i].At < r[j].At || r[i].At == r[j].At && r[i].Node < r[j].Node
	}, func(i, j int) { r[i], r[j] = r[j], r[i] })
	return r
}
