package anomaly

import (
	"slices"

	"quorumlab/protocols/models/transactions/internal/sql"
)

// A Dependency is the reason why one transaction must precede another in a serial order.
type Dependency int

// Adya's dependencies.
const (
	WW Dependency = iota // To overwrote what From wrote
	WR                   // To read what From wrote
	RW                   // To overwrote what From read: an anti-dependency
)

func (d Dependency) String() string { return [...]string{"ww", "wr", "rw"}[d] }

// An Edge is a dependency through one key.
type Edge struct {
	From, To   XID
	Dependency Dependency
	Key        string // as sql.RowName gives it
	Predicate  bool   // the write changed which rows match the reader's search condition
	Unique     bool   // the read was a uniqueness check
	Indirect   bool   // other writes of the row came between the read and the write
	Read       int    // its index in the reader's Reads: the first for wr, the last for rw
}

// dependencies appends the edges that arise from t reading or overwriting w's writes. It also returns a dirty read by t from w, if any.
func dependencies(edges []Edge, t, w *Txn) (_ []Edge, dirty Anomaly) {
	first := len(edges)
	add := func(e Edge) {
		for i := first; i < len(edges); i++ {
			old := &edges[i]
			if old.Key != e.Key {
				continue
			}
			if old.Dependency == WW && e.Dependency == WR {
				return // an update reads the version that it overwrites
			}
			if old.Dependency == e.Dependency && old.Predicate == e.Predicate && old.Unique == e.Unique && old.Indirect == e.Indirect {
				if e.Dependency == RW {
					old.Read = e.Read
				}
				return
			}
		}
		edges = append(edges, e)
	}
	for _, write := range w.Writes {
		if write.DDL {
			continue
		}
		key := sql.RowName(write.Key)
		if slices.ContainsFunc(t.Writes, func(own Write) bool { return own.Replaces == write.Version && !own.DDL }) {
			add(Edge{From: w.ID, To: t.ID, Dependency: WW, Key: key})
		}
		for n := range t.Reads {
			read := &t.Reads[n]
			if !read.Where.Covers(write.Key) {
				continue
			}
			wr := Edge{From: w.ID, To: t.ID, Dependency: WR, Key: key, Unique: read.Unique, Read: n}
			rw := Edge{From: t.ID, To: w.ID, Dependency: RW, Key: key, Unique: read.Unique, Read: n}
			item, seen := Item{}, w.State == Committed && w.Ended <= read.Snapshot
			if i := slices.IndexFunc(read.Items, func(it Item) bool { return it.Row == write.Row }); i >= 0 {
				item = read.Items[i]
				seen = item.Version >= write.Version
			}
			before, after := read.selects(write.Key, write.Before), read.selects(write.Key, write.After)
			switch {
			case !read.Columns.overlaps(write.Columns):
			case w.State == Aborted && write.made(item.Version):
				dirty = Anomaly{Kind: G1a | DirtyRead, Cycle: []Edge{wr}}
				add(wr)
			case slices.Contains(write.Intermediate, item.Version):
				dirty = Anomaly{Kind: G1b | DirtyRead, Cycle: []Edge{wr}}
				add(wr)
			case w.State == Aborted && (seen || w.Ended <= read.Snapshot):
			case slices.ContainsFunc(t.Writes, func(own Write) bool { return own.made(item.Version) }):
				// The ww edges already order a row that t read from itself.
			case item.Matched && item.Version == write.Version:
				add(wr)
			case item.Matched && item.Version == write.Replaces:
				add(rw)
			case item.Matched && read.Columns.Partial && !slices.ContainsFunc(t.Writes, func(own Write) bool { return own.Replaces == item.Version }):
				// The writes in between may have left the read's columns alone, and then they have no edge with t.
				if wr.Indirect, rw.Indirect = true, true; seen {
					add(wr)
				} else {
					add(rw)
				}
			case item.Matched:
				// The ww edges lead to and from the other versions.
			case seen && before && !after:
				wr.Predicate = true
				add(wr)
			case !seen && !before && after:
				rw.Predicate = true
				add(rw)
			}
		}
	}
	return edges, dirty
}

func (w Write) made(version int) bool {
	return w.Version == version || slices.Contains(w.Intermediate, version)
}
