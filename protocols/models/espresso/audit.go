package espresso

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/kit/keyed"
)

// surviving returns the changes in all partitions that later reads can see. For each partition, that is its current master's log, or else the
// relay's, because a former master truncates whatever the relay lacks.
func surviving(g *engine.Global) (all []keyed.Log) {
	for p := 1; p <= partitionsMax; p++ {
		log, generation := relayed(g, p)
		for _, n := range engine.Each[*storage](g) {
			if r := n.of(p); r.State == Master && r.Generation >= generation {
				log, generation = r.log, r.Generation
			}
		}
		all = append(all, keyed.LogOf(log, func(c *Change) (string, string) { return c.Key, c.Value }))
	}
	return all
}

// relayed returns the relay's timeline and generation for a partition. If the relay has been removed, the slaves still serve their data, so it
// returns the longest log on any storage node.
func relayed(g *engine.Global, partition int) (longest timeline, generation int) {
	for i, id := range g.IDs {
		var log timeline
		var generations []int
		switch n := g.Nodes[i].(type) {
		case *relay:
			if generations = n.generations; partition <= len(n.timelines) {
				log = n.timelines[partition-1]
			}
		case *storage:
			log = n.of(partition).log
		default:
			d := g.Disk(i)
			if d == nil {
				continue
			}
			log = engine.Records[Change](d, logOf(partition))
			d.Get(diskGenerations, &generations)
		}
		if id.Letter() == 'r' {
			if partition <= len(generations) {
				generation = generations[partition-1]
			}
			return log, generation
		}
		if len(log) > len(longest) {
			longest = log
		}
	}
	return longest, 0
}
