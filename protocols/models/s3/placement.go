package s3

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/order"
	"quorumlab/protocols/kit/hashring"
)

// places returns the disk for each of a key's shards, starting at the key's hash. No disk gets a second shard until every disk has one.
func places(b *engine.Birth, p *Params, key string) []engine.NodeID {
	disks := b.Of('d')
	if p.Spread == overZones {
		disks = overRegions(b, disks)
	}
	at := make([]engine.NodeID, p.Data+p.Parity)
	begin := int(hashring.FNV1a(key) % uint64(len(disks)))
	for i := range at {
		at[i] = disks[(begin+i)%len(disks)]
	}
	return at
}

// overRegions interleaves the disks by region.
func overRegions(b *engine.Birth, disks []engine.NodeID) []engine.NodeID {
	rank := make([]int, len(disks))
	for i := range disks {
		for j := range i {
			if zone(b, disks[i]) == zone(b, disks[j]) {
				rank[i]++
			}
		}
	}
	order.Sort(len(disks), func(i, j int) bool { return rank[i] < rank[j] || rank[i] == rank[j] && disks[i] < disks[j] },
		func(i, j int) { disks[i], disks[j], rank[i], rank[j] = disks[j], disks[i], rank[j], rank[i] })
	return disks
}

// zone returns a disk's region, or "" if the run has no regions or the disk was added after this node started.
func zone(b *engine.Birth, id engine.NodeID) string {
	for i, m := range b.Members {
		if m == id && b.Regions != nil {
			return b.Regions[i]
		}
	}
	return ""
}

func theIndex() engine.NodeID { return engine.ID('i', 1) }

func theWitness() engine.NodeID { return engine.ID('w', 1) }
