package gfs

import "quorumlab/protocols/engine"

type (
	regionForm struct {
		At  int `optional:"true" min:"0" max:"999"`
		Len int `min:"1" max:"64"`
	}
	textForm struct {
		Text string `arg:"true" min:"1" max:"4"`
	}
	primaryForm struct {
		Server engine.NodeID `arg:"true" optional:"true"`
		Chunk  int           `optional:"true" min:"0" max:"999"`
	}
	versionForm struct {
		Server engine.NodeID `arg:"true"`
		Chunk  int           `optional:"true" min:"0" max:"999"`
	}
)

func goals() []engine.Goal {
	region := func(name, label, help, state string, is func(cells []Cell) bool) engine.Goal {
		return engine.When(name, help, func(g *engine.Global, f regionForm) bool {
			cells, same := regionOf(g, f.At, f.Len)
			return same && is(cells)
		}).Said("the region[ at cell {at}][ of length {len}] is " + state + " / the region[ at cell {at}][ of length {len}] is not " + state).
			Labeled(label)
	}
	return []engine.Goal{
		region("consistent", "a region is consistent", "whether a region is identical on all up-to-date replicas", "consistent",
			func([]Cell) bool { return true }),
		region("defined", "a region is defined", "whether a region is consistent and holds complete mutations", "defined", whole),
		region("mingled", "a region mixes several writes", "whether a region is consistent but mixes fragments of several writes",
			"a consistent mix of several writes", mingled),
		engine.Measure("copies", "the number of times that a record appears in the file, on the chunkserver that has the most", copies).
			Said("copies of {text} in the file").Labeled("copies of a record"),
		engine.When("primary", "whether a chunk has a primary, or the given chunkserver is its primary", func(g *engine.Global, f primaryForm) bool {
			for id, s := range engine.Each[*chunkserver](g) {
				if (f.Server == 0 || f.Server == id) && s.isPrimary(f.Chunk) {
					return true
				}
			}
			return false
		}).Said("{server|a chunkserver} is the primary for chunk {chunk|0} / the lease on chunk {chunk|0} is not held by {server|any chunkserver}").
			Labeled("a chunk has a primary").Now(),
		engine.Measure("version", "the version number of a chunkserver's replica of a chunk, or 0 if it has none", func(g *engine.Global, f versionForm) int64 {
			if s, up := engine.Find[*chunkserver](g, f.Server); up && f.Chunk < len(s.chunks) {
				return int64(s.chunks[f.Chunk].Version)
			}
			return 0
		}).Said("the version of chunk {chunk|0} on {server}").Labeled("chunk version"),
	}
}

// isPrimary reports whether the chunkserver believes that it is chunk k's primary.
func (s *chunkserver) isPrimary(k int) bool {
	return k < len(s.chunks) && s.chunks[k].leads && s.lease.Holds()
}

func copies(g *engine.Global, f textForm) (most int64) {
	for _, s := range engine.Each[*chunkserver](g) {
		n := int64(0)
		for k := range s.chunks {
			for _, c := range s.chunks[k].Cells {
				if c.Text == f.Text && c.N == 1 {
					n++
				}
			}
		}
		most = max(most, n)
	}
	return most
}

// onePrimary checks that the master never grants a lease while another may still be valid. A paused chunkserver may act as primary for longer,
// but the others have a newer version by then and reject its mutations.
func onePrimary(g *engine.Global) error {
	for _, m := range engine.Each[*master](g) {
		for id, s := range engine.Changed[*chunkserver](g) {
			for k := range s.chunks {
				if !s.chunks[k].leads || k >= len(m.chunks) || len(m.chunks[k].holders) < 2 {
					continue
				}
				for _, other := range m.chunks[k].holders {
					if t, up := engine.Find[*chunkserver](g, other); up && other != id && s.isPrimary(k) && t.isPrimary(k) {
						return engine.Violated("%v and %v are both primaries for chunk %d", min(id, other), max(id, other), k)
					}
				}
			}
		}
	}
	return nil
}

// appendedWhole checks that each acknowledged record is complete on every replica that the master lists, unless it was overwritten.
func appendedWhole(g *engine.Global) error {
	for _, m := range engine.Each[*master](g) {
		for client, c := range engine.Each[*client](g) {
			for _, r := range c.records {
				if r.Chunk >= len(m.chunks) {
					return engine.Violated("%v's append to chunk %d was acknowledged, but %v has no record of that chunk", client, r.Chunk, m.ID)
				}
				for _, id := range m.chunks[r.Chunk].has {
					s, up := engine.Find[*chunkserver](g, id)
					if up && r.Chunk < len(s.chunks) && !s.chunks[r.Chunk].keeps(r) {
						return engine.Violated("%v's append to chunk %d was acknowledged, but %v does not have the whole record", client, r.Chunk, id)
					}
				}
			}
		}
	}
	return nil
}

func (r *Replica) keeps(rec record) bool {
	for i := range rec.Len {
		at := rec.At + i
		if at >= perChunk {
			return false
		}
		if c := r.Cells[at]; c.Op != rec.Op && (c.Op == 0 || c.Kept) {
			return false
		}
	}
	return true
}
