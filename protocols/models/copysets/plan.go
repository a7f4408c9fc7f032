package copysets

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/order"
)

// A Copyset is a sorted set of machines that stores all replicas of Chunks.
type Copyset struct {
	Machines []engine.NodeID
	Chunks   []int
}

// A Plan is the result of one placement strategy: its copysets, in the order in which they got their first chunk.
type Plan struct{ Sets []Copyset }

// Plans holds the plans for both strategies, and the name of the one in use.
type Plans struct {
	Random, Copysets Plan
	Used             string
}

func makePlans(machines []engine.NodeID, p Params, choose func(n int) int) *Plans {
	plans := &Plans{Used: p.Placement}
	sets := makeCopysets(machines, p.Copies, p.Scatter, choose)
	for chunk := range p.Chunks {
		set := randomSet(nil, machines, p.Copies, choose)
		if p.SameMachine {
			set = randomSetWithRepeats(machines, p.Copies, choose)
		}
		plans.Random.put(chunk+1, set)
		// Every machine is in the same number of copysets, so this is equivalent to picking a random machine and then one of its copysets.
		plans.Copysets.put(chunk+1, sets[choose(len(sets))])
	}
	return plans
}

// of returns the plan for a placement, or the plan in use for "".
func (p *Plans) of(placement string) *Plan {
	if placement == "" {
		placement = p.Used
	}
	if placement == random {
		return &p.Random
	}
	return &p.Copysets
}

func (p *Plan) put(chunk int, machines []engine.NodeID) {
	i := slices.IndexFunc(p.Sets, func(s Copyset) bool { return slices.Equal(s.Machines, machines) })
	if i < 0 {
		i = len(p.Sets)
		p.Sets = append(p.Sets, Copyset{Machines: machines})
	}
	p.Sets[i].Chunks = append(p.Sets[i].Chunks, chunk)
}

// on returns a machine's chunks, sorted.
func (p *Plan) on(machine engine.NodeID) []int {
	var chunks []int
	for _, s := range p.Sets {
		if slices.Contains(s.Machines, machine) {
			chunks = append(chunks, s.Chunks...)
		}
	}
	order.Numbers(chunks)
	return chunks
}

// scatter returns a machine's scatter width: how many other machines share its chunks.
func (p *Plan) scatter(machine engine.NodeID) int {
	var others []engine.NodeID
	for _, s := range p.Sets {
		if !slices.Contains(s.Machines, machine) {
			continue
		}
		for _, id := range s.Machines {
			if id != machine && !slices.Contains(others, id) {
				others = append(others, id)
			}
		}
	}
	return len(others)
}
