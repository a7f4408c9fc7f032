package copysets

import (
	"slices"

	"quorumlab/protocols/engine"
)

// outageResults holds the results of simulated outages under both placements.
type outageResults struct {
	Times, Dark      int
	Random, Copysets lossStats
}

// lossStats is the data lost under one placement.
type lossStats struct {
	Losses []int // Losses[i] counts the outages that have lost data after i+1 machines fail
	Chunks int   // total chunks lost across all outages
}

// simulateOutages simulates e.Times outages. In each, random machines fail one after another.
func simulateOutages(plans *Plans, machines []engine.NodeID, e PowerCut, choose func(n int) int) outageResults {
	c := outageResults{Times: e.Times, Dark: min(e.Dark, len(machines))}
	c.Random.Losses, c.Copysets.Losses = make([]int, c.Dark), make([]int, c.Dark)
	shuffled := slices.Clone(machines)
	failOrder := make([]int, shuffled[len(shuffled)-1].Index()+1) // 1-based order in which each machine fails; 0 if it survives
	for range c.Times {
		clear(failOrder)
		for i := range c.Dark {
			j := i + choose(len(shuffled)-i)
			shuffled[i], shuffled[j] = shuffled[j], shuffled[i]
			failOrder[shuffled[i].Index()] = i + 1
		}
		c.Random.add(&plans.Random, failOrder)
		c.Copysets.add(&plans.Copysets, failOrder)
	}
	return c
}

func (t *lossStats) add(p *Plan, failOrder []int) {
	first := len(t.Losses) + 1
	for i := range p.Sets {
		if at := lostAt(p.Sets[i].Machines, failOrder); at > 0 {
			t.Chunks += len(p.Sets[i].Chunks)
			first = min(first, at)
		}
	}
	for i := first - 1; i < len(t.Losses); i++ {
		t.Losses[i]++
	}
}

// lostAt returns the order in which the last machine of a set fails, or 0 if one survives.
func lostAt(set []engine.NodeID, failOrder []int) int {
	last := 0
	for _, id := range set {
		at := failOrder[id.Index()]
		if at == 0 {
			return 0
		}
		last = max(last, at)
	}
	return last
}

// losses returns how many outages lost data.
func (t *lossStats) losses() int {
	if len(t.Losses) == 0 {
		return 0
	}
	return t.Losses[len(t.Losses)-1]
}

// of returns the statistics for a placement.
func (c *outageResults) of(placement string) *lossStats {
	if placement == random {
		return &c.Random
	}
	return &c.Copysets
}
