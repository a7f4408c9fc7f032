package s3

import (
	"quorumlab/protocols/engine"
)

type keyForm struct {
	Key string `arg:"true" min:"1" max:"32"`
}

func goals() []engine.Goal {
	return []engine.Goal{
		engine.Measure("pieces", "the number of distinct, intact shards of an object on all disks, including those that are down",
			func(g *engine.Global, f keyForm) int64 {
				e := indexOf(g).entry(f.Key)
				_, count := e.intact(pieces(g))
				return int64(count)
			}).Said("intact shards of {key}").Labeled("intact shards").Aliased("shards"),
		engine.Measure("lost", "the number of objects with too few intact shards to be reconstructed", func(g *engine.Global, _ struct{}) (count int64) {
			all := pieces(g)
			for _, e := range indexOf(g).entries {
				if _, there := e.intact(all); there < e.Data {
					count++
				}
			}
			return count
		}).Said("lost objects").Labeled("lost objects"),
		engine.Measure("stored", "the storage used by all shards, as a percentage of the objects' size", func(g *engine.Global, _ struct{}) int64 {
			pieces, size := 0, 0
			for _, e := range indexOf(g).entries {
				pieces += len(e.At) * ((e.Size + e.Data - 1) / e.Data)
				size += e.Size
			}
			if size == 0 {
				return 0
			}
			return int64(100 * pieces / size)
		}).Said("storage used, as a percentage of object size").Labeled("storage used (% of object size)"),
		engine.Measure("repairing", "the number of shards that the index has found missing and that are not yet rebuilt", func(g *engine.Global, _ struct{}) (count int64) {
			for _, x := range engine.Each[*index](g) {
				count += int64(len(x.missing))
			}
			return count
		}).Said("shards awaiting repair").Labeled("shards awaiting repair"),
	}
}

// indexOf returns the index, loading it from disk if the node is down.
func indexOf(g *engine.Global) *index {
	x := &index{}
	for i, id := range g.IDs {
		if running, up := g.Nodes[i].(*index); up {
			return running
		}
		if d := g.Disk(i); d != nil && id == theIndex() {
			x.load(d)
		}
	}
	return x
}

// pieces returns the shard stores of all disks, including those that are down.
func pieces(g *engine.Global) (all []shardStore) {
	for i, n := range g.Nodes {
		if d, up := n.(*disk); up {
			all = append(all, d.shardStore)
		} else if down := g.Disk(i); down != nil && g.IDs[i].Letter() == 'd' {
			all = append(all, loadShards(down))
		}
	}
	return all
}

// intact returns the object's shards that match their checksums, with nil for the others, and their number.
func (e *Entry) intact(all []shardStore) (parts [][]byte, count int) {
	parts = make([][]byte, len(e.At))
	for _, s := range all {
		from, to := s.of(e.Write)
		for _, p := range s.pieces[from:to] {
			if parts[p.N] == nil && p.intact() {
				parts[p.N] = append([]byte{}, p.Bytes...)
				count++
			}
		}
	}
	return parts, count
}
