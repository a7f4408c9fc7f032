package gfs

import (
	"slices"
	"strconv"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/internal/audit"
)

func auditor() engine.Audit {
	return engine.Audit{Lost: lostWrites, Duplicated: duplicateRecords, Stale: staleReads, FailedButApplied: failedMutations, Overwrites: true}
}

// lostWrites finds acknowledged writes and records with a cell that is on no up-to-date replica and was not overwritten by a later write.
func lostWrites(g *engine.Global, ops []engine.Op) (lost []engine.Harm) {
	replicas, returned := currentReplicas(g), map[engine.OpID]int64{}
	for i := range ops {
		if _, ok := ops[i].In.(Write); ok {
			returned[ops[i].ID] = ops[i].Return
		}
	}
	for i := range ops {
		o := &ops[i]
		at, cells := written(o)
		for n := at; o.Acknowledged() && n < at+len(cells); n++ {
			if k := n / perChunk; k >= len(replicas) || !slices.ContainsFunc(replicas[k], func(r *Replica) bool {
				by := r.Cells[n%perChunk].Op
				return by == o.ID || returned[by] > o.Call
			}) {
				lost = append(lost, engine.Harm{Op: o.ID, Text: say.Sprintf("%v's %s was acknowledged, but no up-to-date replica has cell %d", o.Client, engine.Print(o.In), n)})
				break
			}
		}
	}
	return lost
}

// duplicateRecords finds records that begin at more than one offset of the file.
func duplicateRecords(g *engine.Global, ops []engine.Op) (duplicated []engine.Harm) {
	offsets := map[engine.OpID][]int{}
	for k, replicas := range currentReplicas(g) {
		for _, r := range replicas {
			for i, c := range r.Cells {
				if at := k*perChunk + i; c.Kept && c.N == 1 && !slices.Contains(offsets[c.Op], at) {
					offsets[c.Op] = append(offsets[c.Op], at)
				}
			}
		}
	}
	for i := range ops {
		if o, n := &ops[i], len(offsets[ops[i].ID]); n > 1 {
			duplicated = append(duplicated, engine.Harm{Op: o.ID, Text: say.Sprintf("%v's %s appears in the file %d times", o.Client, engine.Print(o.In), n)})
		}
	}
	return duplicated
}

// failedMutations finds the failed writes and records of which some cell is on an up-to-date replica, or has been read.
func failedMutations(g *engine.Global, ops []engine.Op) (applied []engine.Harm) {
	stored, read := map[engine.OpID]bool{}, map[string]bool{}
	for _, replicas := range currentReplicas(g) {
		for _, r := range replicas {
			for _, c := range r.Cells {
				stored[c.Op] = true
			}
		}
	}
	writers := map[string]int{} // a read shows only a cell's text, which must identify its writer
	for i := range ops {
		for _, c := range mutated(&ops[i]) {
			writers[c.String()]++
		}
		contents, _ := ops[i].Out.(Contents)
		for _, text := range contents.Cells {
			read[text] = true
		}
	}
	wasRead := func(c Cell) bool { return read[c.String()] && writers[c.String()] == 1 }
	for i := range ops {
		if o := &ops[i]; o.Failed() && (stored[o.ID] || slices.ContainsFunc(mutated(o), wasRead)) {
			applied = append(applied, engine.Harm{Op: o.ID, Text: say.Sprintf("%v's %s failed, but took effect", o.Client, engine.Print(o.In))})
		}
	}
	return applied
}

// mutated returns the cells of a write or an append, whatever its result.
func mutated(o *engine.Op) []Cell {
	if a, ok := o.In.(Append); ok {
		return cellsOf(o.ID, a.Text, a.Len, true)
	}
	_, cells := written(o)
	return cells
}

// staleReads treats each cell of the file as a register.
func staleReads(_ *engine.Global, ops []engine.Op) []engine.Harm {
	var accesses []audit.Access
	for i := range ops {
		o := &ops[i]
		at, cells := written(o)
		for n, c := range cells {
			accesses = append(accesses, audit.Writing(o, strconv.Itoa(at+n), c.String()))
		}
		contents, _ := o.Out.(Contents)
		for n, text := range contents.Cells {
			accesses = append(accesses, audit.Reading(o, strconv.Itoa(o.In.(Read).At+n), text))
		}
	}
	return audit.StaleReads(accesses)
}

// written returns the cells of a write or an acknowledged append, and their offset in the file.
func written(o *engine.Op) (at int, cells []Cell) {
	if w, ok := o.In.(Write); ok {
		return w.At, cellsOf(o.ID, w.Text, w.Len, false)
	}
	if r, ok := o.Out.(Appended); ok {
		return r.At, mutated(o)
	}
	return 0, nil
}

// currentReplicas returns, by chunk, the replicas that the master does not consider stale, including those of crashed chunkservers.
func currentReplicas(g *engine.Global) [][]*Replica {
	var versions []int
	for i, id := range g.IDs {
		if m, up := g.Nodes[i].(*master); up {
			for k := range m.chunks {
				versions = append(versions, m.chunks[k].Version)
			}
		} else if id.Letter() == 'm' {
			for _, e := range onDisk[Entry](g.Disk(i)) {
				versions = append(versions, e.Version)
			}
		}
	}
	all := make([][]*Replica, len(versions))
	add := func(k int, r *Replica) {
		if k < len(all) && r.Version >= max(1, versions[k]) {
			all[k] = append(all[k], r)
		}
	}
	for i, id := range g.IDs {
		if s, up := g.Nodes[i].(*chunkserver); up {
			for k := range s.chunks {
				add(k, &s.chunks[k].Replica)
			}
		} else if id.Letter() == 's' {
			for k, r := range onDisk[Replica](g.Disk(i)) {
				add(k, &r)
			}
		}
	}
	return all
}

// onDisk reads what a node has stored for each chunk. The disk may be nil.
func onDisk[T any](d *engine.Disk) []T {
	count := 0
	if d != nil {
		d.Get(chunksKey, &count)
	}
	chunks := make([]T, count)
	for k := range chunks {
		d.Get(strconv.Itoa(k), &chunks[k])
	}
	return chunks
}
