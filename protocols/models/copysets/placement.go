package copysets

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/order"
)

// randomSet appends a uniformly random choice of distinct machines to the empty slice set. machines must be sorted, and so is the result.
func randomSet(set, machines []engine.NodeID, copies int, choose func(n int) int) []engine.NodeID {
	for range copies {
		at, place := choose(len(machines)-len(set)), 0
		for place < len(set) && machines[at] >= set[place] { // skip machines that are already in the set
			at++
			place++
		}
		set = order.Insert(set, place, machines[at])
	}
	return set
}

// randomSetWithRepeats implements the same-machine bug: it may pick a machine twice.
func randomSetWithRepeats(machines []engine.NodeID, copies int, choose func(n int) int) []engine.NodeID {
	var set []engine.NodeID
	for range copies {
		set = append(set, machines[choose(len(machines))])
	}
	order.Numbers(set)
	return set
}

// makeCopysets splits random permutations of the machines into copysets. It uses enough permutations to reach the scatter width, although
// the actual width is lower if two machines share more than one copyset.
func makeCopysets(machines []engine.NodeID, copies, scatter int, choose func(n int) int) [][]engine.NodeID {
	var sets [][]engine.NodeID
	for others := 0; others < scatter; others += copies - 1 {
		permutation := slices.Clone(machines)
		for i := len(permutation) - 1; i > 0; i-- {
			j := choose(i + 1)
			permutation[i], permutation[j] = permutation[j], permutation[i]
		}
		for ; len(permutation) >= copies; permutation = permutation[copies:] {
			set := permutation[:copies:copies]
			order.Numbers(set)
			sets = append(sets, set)
		}
	}
	return sets
}
