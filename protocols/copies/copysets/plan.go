package copysets

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/order"
)

// A Copyset is a set of machines, in order, that have chunks of which nobody else has a copy.
type Copyset struct {
	Machines []engine.NodeID
	Chunks   []int
}

// A Plan is where chunks lie by one placement: the copysets, in the order in which they got their first chunk.
type Plan struct{ Sets []Copyset }

// Plans are those of both placements, and which of them is in use.
type Plans struct {
	Random, Copysets Plan
	Used             string
}

func draw(machines []engine.NodeID, p Params, choose func(n int) int) *Plans {
	plans := &Plans{Used: p.Placement}
	sets := inSets(machines, p.Copies, p.Scatter, choose)
	for chunk := range p.Chunks {
		set := anywhere(nil, machines, p.Copies, choose)
		if p.SameMachine {
			set = anywhereTwice(machines, p.Copies, choose)
		}
		plans.Random.put(chunk+1, set)
		// Each machine is in as many sets, so this is a set of a random machine's.
		plans.Copysets.put(chunk+1, sets[choose(len(sets))])
	}
	return plans
}

// of is the plan of a placement, "" for the one in use.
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

// on lists the chunks of a machine.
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

// scatter is how many other machines have copies of a machine's chunks.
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
