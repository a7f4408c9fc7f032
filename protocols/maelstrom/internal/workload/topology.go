package workload

import "math"

// Topologies lists the topologies that broadcast can suggest to its nodes.
func Topologies() []string {
	return []string{"grid", "line", "total", "tree", "tree2", "tree3", "tree4"}
}

// topology returns each node's neighbors, in Maelstrom's order.
func topology(name string, nodes []string) map[string][]string {
	all := map[string][]string{}
	for i, node := range nodes {
		all[node] = []string{}
		for _, j := range neighbors(name, i, len(nodes)) {
			if exists := 0 <= j && j < len(nodes); exists && j != i {
				all[node] = append(all[node], nodes[j])
			}
		}
	}
	return all
}

// neighbors returns the indexes next to i among n nodes. It can include i, and indexes that are out of range.
func neighbors(topology string, i, n int) []int {
	switch topology {
	case "grid":
		side := int(math.Ceil(math.Sqrt(float64(n))))
		row := i / side * side
		return []int{i + side, i - side, min(i+1, row+side-1), max(i-1, row)}
	case "line":
		return []int{i - 1, i + 1}
	case "total":
		return sequence(0, n)
	case "tree", "tree2":
		return inTree(i, 2)
	case "tree3":
		return inTree(i, 3)
	case "tree4":
		return inTree(i, 4)
	}
	panic("unknown topology " + topology)
}

// inTree returns a node's parent and children. The root is its own parent.
func inTree(i, branches int) []int {
	return append([]int{(i - 1) / branches}, sequence(i*branches+1, branches)...)
}

func sequence(first, count int) []int {
	numbers := make([]int, count)
	for i := range numbers {
		numbers[i] = first + i
	}
	return numbers
}
