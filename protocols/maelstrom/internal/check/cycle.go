package check

import "slices"

// A graphEdge joins two different vertices, which are numbered from 0.
type graphEdge struct{ from, to int }

// cycleSearchMax limits how many edges are followed in search of a shorter cycle, once one is known.
const cycleSearchMax = 1 << 20

// shortestCycle returns the indexes of the edges of a cycle in order, or nil if there is none. The cycle is a shortest one, unless
// finding that would take too long.
func shortestCycle(vertices int, edges []graphEdge) []int {
	out, in := make([][]int, vertices), make([][]int, vertices)
	for i, e := range edges {
		out[e.from] = append(out[e.from], i)
		in[e.to] = append(in[e.to], i)
	}
	component := strongComponents(edges, out, in)
	for v := range out {
		out[v] = slices.DeleteFunc(out[v], func(e int) bool { return component[edges[e].to] != component[v] })
	}
	var best []int
	followed := 0
	for v := range out {
		if len(out[v]) == 0 {
			continue
		}
		cycle, cost := cycleThrough(v, edges, out)
		followed += cost
		if best == nil || len(cycle) < len(best) {
			best = cycle
		}
		if len(best) == 2 || followed > cycleSearchMax {
			break
		}
	}
	return best
}

// cycleThrough searches breadth first for a shortest cycle through a vertex that lies on one. It also counts the edges it follows.
func cycleThrough(start int, edges []graphEdge, out [][]int) (cycle []int, followed int) {
	reachedBy := map[int]int{}
	for queue := []int{start}; ; queue = queue[1:] {
		for _, e := range out[queue[0]] {
			followed++
			to := edges[e].to
			if to == start {
				for cycle = []int{e}; edges[e].from != start; cycle = append(cycle, e) {
					e = reachedBy[edges[e].from]
				}
				slices.Reverse(cycle)
				return cycle, followed
			}
			if _, reached := reachedBy[to]; !reached {
				reachedBy[to] = e
				queue = append(queue, to)
			}
		}
	}
}

// strongComponents gives two vertices the same number if each can reach the other. It is Kosaraju's algorithm, without recursion.
func strongComponents(edges []graphEdge, out, in [][]int) []int {
	component := make([]int, len(out))
	for _, root := range slices.Backward(finishOrder(edges, out)) {
		if component[root] != 0 {
			continue
		}
		component[root] = root + 1
		for queue := []int{root}; len(queue) > 0; queue = queue[1:] {
			for _, e := range in[queue[0]] {
				if from := edges[e].from; component[from] == 0 {
					component[from] = root + 1
					queue = append(queue, from)
				}
			}
		}
	}
	return component
}

// finishOrder returns the vertices in the order in which a depth-first search finishes them.
func finishOrder(edges []graphEdge, out [][]int) []int {
	var order, stack []int
	visited, followed := make([]bool, len(out)), make([]int, len(out))
	for root := range out {
		if !visited[root] {
			visited[root] = true
			stack = append(stack, root)
		}
		for len(stack) > 0 {
			v := stack[len(stack)-1]
			if followed[v] == len(out[v]) {
				order = append(order, v)
				stack = stack[:len(stack)-1]
				continue
			}
			next := edges[out[v][followed[v]]].to
			followed[v]++
			if !visited[next] {
				visited[next] = true
				stack = append(stack, next)
			}
		}
	}
	return order
}
