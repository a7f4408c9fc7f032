package copysets

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
)

// lostChunks finds placed chunks that are no longer on any disk. Unlike the goal lost, it counts the disks of crashed machines.
func lostChunks(g *engine.Global, _ []engine.Op) (lost []engine.Harm) {
	var plans Plans
	var placed []engine.NodeID
	stored := map[int]bool{}
	for i, id := range g.IDs {
		var chunks []int
		if m, up := g.Nodes[i].(*master); up && m.plans != nil {
			plans, placed = *m.plans, m.placed
		} else if m, up := g.Nodes[i].(*machine); up {
			chunks = m.chunks
		} else if d := g.Disk(i); d != nil && id.Letter() == 'm' {
			d.Get(onDiskPlans, &plans)
			d.Get(onDiskPlaced, &placed)
		} else if d != nil {
			d.Get(onDiskChunks, &chunks)
		}
		for _, c := range chunks {
			stored[c] = true
		}
	}
	for _, s := range plans.of("").Sets {
		if slices.ContainsFunc(s.Machines, func(id engine.NodeID) bool { return !slices.Contains(placed, id) }) {
			continue // the master is still sending these chunks
		}
		for _, c := range s.Chunks {
			if !stored[c] {
				lost = append(lost, engine.Harm{Text: say.Sprintf("all replicas of chunk %d are lost", c)})
			}
		}
	}
	return lost
}
