package cassandra

import (
	"slices"
	"strconv"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/order"
	"quorumlab/protocols/kit/sstable"
)

// apply writes cells of one row to the commit log and the memtable. w is zero unless they come from a client write.
func (n *node) apply(cells []sstable.Cell, w Write, now engine.Time, out *engine.Out) {
	out.Append(diskLog, cells)
	if n.shadows(cells) {
		out.Discards()
	}
	for _, c := range cells {
		if n.Params.RemovesAtOnce && c.Deleted {
			n.erase(c, out)
		} else {
			n.store.Write(c)
		}
	}
	if out.Observes() {
		out.Observe(Took{w, len(n.replicas(n.ring, cells[0].Row)), cells, n.row(cells[0].Row)})
	}
	if len(n.store.Memtable) >= n.Params.Memtable {
		n.flush(now, out)
	}
}

// shadows reports whether the local row has a later timestamp than one of these cells, which last-write-wins then discards.
func (n *node) shadows(cells []sstable.Cell) bool {
	had, _ := n.store.Read(cells[0].Row, "")
	return slices.ContainsFunc(had, func(h sstable.Cell) bool {
		return slices.ContainsFunc(cells, func(c sstable.Cell) bool {
			return h.Stamp > c.Stamp && (h.Column == c.Column || h.Column == "" || c.Column == "")
		})
	})
}

// erase deletes data without writing a tombstone (the bug removes-at-once).
func (n *node) erase(gone sstable.Cell, out *engine.Out) {
	covered := func(c sstable.Cell) bool {
		return c.Row == gone.Row && (c.Column == gone.Column || gone.Column == "") && c.Stamp <= gone.Stamp
	}
	n.store.erase(covered)
	n.store.save(out)
	out.Truncate(diskLog, 0)
	out.Append(diskLog, n.store.Memtable)
}

// row returns the local copy of a row.
func (n *node) row(key string) []sstable.Cell {
	cells, _ := n.store.Read(key, "")
	return unshadowed(cells)
}

// rows returns all local rows.
func (n *node) rows() [][]sstable.Cell {
	all := n.store.Memtable
	for _, t := range n.store.Tables {
		all = sstable.Merge(all, t.Cells)
	}
	return split(all)
}

// withoutExpired removes expired tombstones. It modifies row.
func (n *node) withoutExpired(row []sstable.Cell, now engine.Time) []sstable.Cell {
	return slices.DeleteFunc(row, func(c sstable.Cell) bool { return c.Deleted && n.Params.gcGraceExpired(c.Stamp, now) })
}

// readRow returns a row for a read. It leaves out expired tombstones, whether or not a compaction has dropped them.
func (n *node) readRow(key string, now engine.Time, out *engine.Out) []sstable.Cell {
	row := n.row(key)
	for _, c := range row {
		if c.Deleted && n.Params.gcGraceExpired(c.Stamp, now) {
			out.Observe(purged{key, c.Stamp})
		}
	}
	return n.withoutExpired(row, now)
}

// flush writes the memtable to an SSTable, and runs any size-tiered compactions that become due.
func (n *node) flush(now engine.Time, out *engine.Out) {
	cells := n.store.flush()
	if cells == 0 {
		out.Note("% has nothing to flush: its memtable is empty.", n.ID)
		return
	}
	out.Note("% flushes its memtable (%) to an SSTable.", n.ID, plural(cells, "cell"))
	for {
		alike := sizeTier(n.store.Tables, n.Params.CompactAt)
		if alike == nil {
			break
		}
		n.compact(alike, now, out)
	}
	n.store.save(out)
	out.Truncate(diskLog, 0) // last, since a crash can tear the batch
}

// sizeTier returns the indexes of a bucket of at least least similarly sized tables, or nil. A table joins a bucket if its size is between
// 0.5 and 1.5 times the bucket's average (bucket_low and bucket_high of SizeTieredCompactionStrategy).
func sizeTier(tables []sstable.Table, least int) []int {
	bySize := make([]int, len(tables))
	for i := range bySize {
		bySize[i] = i
	}
	size := func(i int) int { return len(tables[bySize[i]].Cells) }
	order.Sort(len(bySize), func(i, j int) bool { return size(i) < size(j) }, func(i, j int) { bySize[i], bySize[j] = bySize[j], bySize[i] })
	for begin := 0; begin < len(bySize); {
		sum, end := size(begin), begin+1
		for end < len(bySize) && 2*size(end)*(end-begin) < 3*sum {
			sum, end = sum+size(end), end+1
		}
		if end-begin >= least {
			return bySize[begin:end]
		}
		begin = end
	}
	return nil
}

// compact merges some SSTables into one. Shadowed data is dropped immediately. A tombstone is purged only if it has expired and neither the
// memtable nor another SSTable has older data for its row.
func (n *node) compact(some []int, now engine.Time, out *engine.Out) {
	var merged []sstable.Cell
	rest := sstable.Store{Memtable: n.store.Memtable}
	for i, t := range n.store.Tables {
		if slices.Contains(some, i) {
			merged = sstable.Merge(merged, t.Cells)
		} else {
			rest.Tables = append(rest.Tables, t)
		}
	}
	kept := make([]sstable.Cell, 0, len(merged))
	var row sstable.Cell // the most recent row tombstone
	dropped := 0
	for _, c := range merged {
		if c.Column == "" {
			row = c
		} else if c.Row == row.Row && row.Deleted && c.Stamp <= row.Stamp {
			continue
		}
		if c.Deleted && n.Params.gcGraceExpired(c.Stamp, now) && (n.Params.PurgesEarly || !older(&rest, c)) {
			dropped++
			out.Observe(purged{c.Row, c.Stamp})
			continue
		}
		kept = append(kept, c)
	}
	n.store.replace(some, kept)
	if dropped > 0 {
		out.Chapter("Tombstones are purged")
		out.Discards()
	}
	if out.Explains() {
		out.Note("% compacts %%.", n.ID, plural(len(some), "SSTable"), droppedText(dropped))
	}
}

// older reports whether a store has data that the tombstone could shadow.
func older(s *sstable.Store, deletion sstable.Cell) bool {
	cells, _ := s.Read(deletion.Row, "")
	return slices.ContainsFunc(cells, func(c sstable.Cell) bool { return c.Stamp <= deletion.Stamp })
}

func droppedText(n int) string {
	switch n {
	case 0:
		return ""
	case 1:
		return " and purges 1 expired tombstone"
	}
	return " and purges " + strconv.Itoa(n) + " expired tombstones"
}
