package hashring

import (
	"slices"

	"quorumlab/protocols/engine"
)

// Room returns a node's capacity under bounded loads: the average number of keys plus slack, where 250,000 means 25% more. It rounds up, so
// that all keys fit.
func Room(keys, nodes int, slack engine.PerMillion) int {
	const whole = 1_000_000
	if nodes == 0 {
		return 0
	}
	return (keys*(whole+int(slack)) + nodes*whole - 1) / (nodes * whole)
}

// Place returns the first node from a position that is not full, and the number of distinct nodes skipped. It returns 0, 0 if all are full.
func (r Ring) Place(at uint64, full func(engine.NodeID) bool) (node engine.NodeID, passed int) {
	var met []engine.NodeID
	for i, from := 0, r.next(at); i < len(r); i++ {
		if node = r[(from+i)%len(r)].Node; !full(node) {
			return node, len(met)
		}
		if !slices.Contains(met, node) {
			met = append(met, node)
		}
	}
	return 0, 0
}
