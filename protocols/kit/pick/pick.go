// Package pick provides load balancing policies and key partitioning for engines. Its state is plain data, and its randomness comes from
// Out.Choose, so the model checker explores every choice.
package pick

import (
	"slices"

	"quorumlab/protocols/engine"
)

// RoundRobin picks each server in turn.
type RoundRobin struct{ last int }

// Next returns an index from 0 to n−1.
func (r *RoundRobin) Next(n int) int {
	at := r.last % n
	r.last = at + 1
	return at
}

// Weighted is nginx's smooth weighted round robin. Servers are picked in proportion to their weights, and their turns are interleaved:
// weights 5, 1 and 1 give a a b a c a a.
type Weighted struct{ current []int }

// Next returns the index of the next server. A server with weight 0 is skipped and keeps its credit. At least one weight must be nonzero.
func (w *Weighted) Next(weights []int) int {
	if len(w.current) != len(weights) {
		w.current = make([]int, len(weights))
	}
	best, total := -1, 0
	for i, weight := range weights {
		if weight == 0 {
			continue
		}
		w.current[i] += weight
		total += weight
		if best < 0 || w.current[i] > w.current[best] {
			best = i
		}
	}
	w.current[best] -= total
	return best
}

// Random returns a random index from 0 to n−1.
func Random(n int, out *engine.Out) int {
	if n == 1 {
		return 0 // not a choice, so don't draw
	}
	return out.Choose(n)
}

// LeastOfAll returns the index of the lowest load, breaking ties at random.
func LeastOfAll(loads []int, out *engine.Out) int {
	least := slices.Min(loads)
	var equal []int
	for i, load := range loads {
		if load == least {
			equal = append(equal, i)
		}
	}
	return equal[Random(len(equal), out)]
}

// Least samples the given number of loads and returns the index of the lowest; the first sample wins a tie. It samples with replacement,
// like Envoy's least-request load balancer. The loads may be live counts or stale reports.
func Least(loads []int, choices int, out *engine.Out) int {
	best := Random(len(loads), out)
	for range choices - 1 {
		if i := Random(len(loads), out); loads[i] < loads[best] {
			best = i
		}
	}
	return best
}
