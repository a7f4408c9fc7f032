package bigtable

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/kit/sstable"
)

// Facts observed by tablet servers and GFS.
type (
	// Serves records that a process starts serving a tablet.
	Serves struct {
		Tablet Tablet
		By     Life
		Upto   int64 // the last write it has
	}
	// Fenced records that a process's log is sealed. The process may still load or split a tablet before it finds out, but it holds no lock to
	// serve it with.
	Fenced struct{ Log Life }
	// Acknowledged records a write that was acknowledged to its client.
	Acknowledged struct {
		Tablet Tablet
		By     Life
		Row    string
		Stamp  int64
	}
	// Compacted records a tablet's visible cells before and after a compaction, without the unchanged cells at either end.
	Compacted struct {
		Tablet        string
		Before, After []sstable.Cell
	}
)

// oneServer checks that no two servers serve the same rows. It skips a server that still trusts a lease that Chubby has expired: within the
// drift bound, such a server must be paused, so it serves no requests.
func oneServer(g *engine.Global) error {
	for _, k := range engine.Each[*chubby](g) {
		for id, s := range engine.Changed[*server](g) {
			for i := range s.tablets {
				t := &s.tablets[i]
				if s.serves(t.Name, "") == nil || s.lease.Holds() && !k.leases.MayHold(id) {
					continue
				}
				for other, o := range engine.Each[*server](g) {
					if other != id && o.overlaps(t) && (!o.lease.Holds() || k.leases.MayHold(other)) {
						return engine.Violated("%v and %v both serve tablet %s", min(id, other), max(id, other), engine.Plain(t.Name))
					}
				}
			}
		}
	}
	return nil
}

// overlaps reports whether s serves any row of another server's tablet t.
func (s *server) overlaps(t *tablet) bool {
	return slices.ContainsFunc(s.tablets, func(o tablet) bool {
		return sameTable(o.Name, t.Name) && s.serves(o.Name, "") != nil && (o.has(t.From) || t.has(o.From))
	})
}

// durabilityCheck checks that a tablet's server has every acknowledged write.
type durabilityCheck struct {
	Serving []Serves // oldest first
	Acked   []ackedWrite
	Index   map[rowKey]int // into Acked
	Fenced  []Life
}

// A rowKey identifies a row of the root tablet, METADATA or the user table.
type rowKey struct{ Table, Row string }

// An ackedWrite is the last acknowledged write to a row.
type ackedWrite struct {
	Tablet, Row string
	Stamp       int64
}

func (k *durabilityCheck) Observe(_ engine.NodeID, fact any) error {
	switch f := fact.(type) {
	case Fenced:
		if at, had := slices.BinarySearchFunc(k.Fenced, f.Log, Life.compare); !had {
			k.Fenced = slices.Insert(k.Fenced, at, f.Log)
		}
	case Serves:
		if slices.Contains(k.Fenced, f.By) {
			return nil
		}
		for _, w := range k.Acked {
			if sameTable(w.Tablet, f.Tablet.Name) && f.Tablet.has(w.Row) && w.Stamp > f.Upto {
				return engine.Violated("%s serves tablet %s but is missing an acknowledged write to row %s", f.By, engine.Plain(f.Tablet.Name), engine.Plain(w.Row))
			}
		}
		k.Serving = append(slices.DeleteFunc(k.Serving, func(s Serves) bool { return s.Tablet.Name == f.Tablet.Name }), f)
	case Acknowledged:
		if s := k.server(f); s != nil && s.By != f.By && f.Stamp > s.Upto {
			return engine.Violated("%s acknowledged a write to row %s that is missing from %s, which has taken over tablet %s", f.By, engine.Plain(f.Row), s.By, engine.Plain(s.Tablet.Name))
		}
		row := rowKey{f.Tablet.Name, f.Row}
		if sameTable(row.Table, lastTablet) {
			row.Table = lastTablet
		}
		at, known := k.Index[row]
		if !known {
			at = len(k.Acked)
			k.Index[row] = at
			k.Acked = append(k.Acked, ackedWrite{Tablet: f.Tablet.Name, Row: f.Row})
		}
		k.Acked[at].Stamp = max(k.Acked[at].Stamp, f.Stamp)
	}
	return nil
}

// server returns the latest Serves fact that covers a write's row, or nil.
func (k *durabilityCheck) server(w Acknowledged) *Serves {
	for i := len(k.Serving) - 1; i >= 0; i-- {
		if s := &k.Serving[i]; sameTable(s.Tablet.Name, w.Tablet.Name) && s.Tablet.has(w.Row) {
			return s
		}
	}
	return nil
}

// compactionCheck checks that a compaction does not change the visible cells.
type compactionCheck struct{}

func (*compactionCheck) Observe(at engine.NodeID, fact any) error {
	f, is := fact.(Compacted)
	if !is || slices.Equal(f.Before, f.After) {
		return nil
	}
	for _, c := range f.After {
		if !slices.Contains(f.Before, c) {
			return engine.Violated("after %v compacted tablet %s, the old cell %s reappeared", at, engine.Plain(f.Tablet), cellText(c))
		}
	}
	for _, c := range f.Before {
		if !slices.Contains(f.After, c) {
			return engine.Violated("after %v compacted tablet %s, the cell %s is missing", at, engine.Plain(f.Tablet), cellText(c))
		}
	}
	return nil
}

// cellText formats a cell for display.
func cellText(c sstable.Cell) string {
	if c.Deleted {
		return engine.Plain(c.Row) + " " + engine.Plain(c.Column) + " deleted"
	}
	return engine.Plain(c.Row) + " " + engine.Plain(c.Column) + "=" + engine.Plain(c.Value)
}
