package gfs

import (
	"slices"

	"quorumlab/protocols/engine"
)

// Region states follow Table 1 of the paper.

// whole reports whether cells consist of complete mutations, ignoring what lies outside the region.
func whole(cells []Cell) bool {
	for i, c := range cells {
		if c.Op == 0 || i > 0 && !follows(cells[i-1], c) {
			return false
		}
	}
	return len(cells) > 0
}

// follows reports whether c continues the same mutation as before, or starts a new one after a complete one.
func follows(before, c Cell) bool {
	if before.Op == c.Op {
		return c.N == before.N+1
	}
	return before.N == before.Of && c.N == 1
}

// mingled reports whether fragments of different writes are adjacent.
func mingled(cells []Cell) bool {
	for i := 1; i < len(cells); i++ {
		if a, b := cells[i-1], cells[i]; a.Op != b.Op && a.N < a.Of && b.N > 1 {
			return true
		}
	}
	return false
}

// regionOf returns a region's contents and whether all up-to-date replicas agree on them.
func regionOf(g *engine.Global, at, size int) (cells []Cell, same bool) {
	for _, p := range partsOf(at, make([]Cell, size)) {
		first := true
		for _, s := range current(g, p.Chunk) {
			has := s.chunks[p.Chunk].Cells[p.At : p.At+len(p.Cells)]
			if first {
				cells = append(cells, has...)
				first = false
			} else if !slices.Equal(has, cells[len(cells)-len(has):]) {
				return nil, false
			}
		}
		if first {
			return nil, false
		}
	}
	return cells, true
}

// current returns the running chunkservers whose replicas of chunk k are up to date. While the master is down, every replica counts.
func current(g *engine.Global, k int) (all []*chunkserver) {
	version := 1
	for _, m := range engine.Each[*master](g) {
		if k < len(m.chunks) {
			version = max(version, m.chunks[k].Version)
		}
	}
	for _, s := range engine.Each[*chunkserver](g) {
		if k < len(s.chunks) && s.chunks[k].Version >= version {
			all = append(all, s)
		}
	}
	return all
}
