package copysets

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/order"
)

// anywhere adds to an empty set as many of the machines as there are copies, each set with the same chance. Machines and set are in order.
func anywhere(set, machines []engine.NodeID, copies int, choose func(n int) int) []engine.NodeID {
	for range copies {
		at, place := choose(len(machines)-len(set)), 0
		for place < len(set) && machines[at] >= set[place] { // those that are in the set are passed over
			at++
			place++
		}
		set = order.Insert(set, place, machines[at])
	}
	return set
}

// anywhereTwice is anywhere without a look at whom the set has.
func anywhereTwice(machines []engine.NodeID, copies int, choose func(n int) int) []engine.NodeID {
	var set []engine.NodeID
	for range copies {
		set = append(set, machines[choose(len(machines))])
	}
	order.Numbers(set)
	return set
}

// inSets puts the machines in a random order and cuts it into sets of as many as there are copies. It does so until each machine shares its
// chunks with as many others as scatter says, or fewer where it meets one again.
func inSets(machines []engine.NodeID, copies, scatter int, choose func(n int) int) [][]engine.NodeID {
	var sets [][]engine.NodeID
	for others := 0; others < scatter; others += copies - 1 {
		row := slices.Clone(machines)
		for i := len(row) - 1; i > 0; i-- {
			j := choose(i + 1)
			row[i], row[j] = row[j], row[i]
		}
		for ; len(row) >= copies; row = row[copies:] {
			set := row[:copies:copies]
			order.Numbers(set)
			sets = append(sets, set)
		}
	}
	return sets
}
