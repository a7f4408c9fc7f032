package sstable

import "slices"

// A Table is an immutable, sorted SSTable.
type Table struct {
	Cells  []Cell `canon:"append-only"`
	Filter Filter
}

// A Store is one server's LSM tree. A read merges the memtable and the SSTables.
type Store struct {
	Memtable []Cell  // sorted; holds the newest cell of each column
	Tables   []Table // newest first
}

// Write inserts a cell into the memtable.
func (s *Store) Write(c Cell) {
	at, had := slices.BinarySearchFunc(s.Memtable, c, byKey)
	if had {
		s.Memtable[at] = newer(c, s.Memtable[at])
	} else {
		s.Memtable = slices.Insert(s.Memtable, at, c)
	}
}

// Read returns the newest cell of a column, or of every column in the row if column is "". The result includes tombstones. places counts
// the lookups: the memtable, and each SSTable that its Bloom filter did not rule out. Filters are keyed by column, so they do not help with
// whole rows.
func (s *Store) Read(row, column string) (cells []Cell, places int) {
	look := func(run []Cell) {
		places++
		run = rowOf(run, row)
		if column != "" {
			at, has := slices.BinarySearchFunc(run, Cell{Row: row, Column: column}, byKey)
			if !has {
				return
			}
			run = run[at : at+1]
		}
		if len(run) > 0 {
			cells = Merge(cells, run)
		}
	}
	look(s.Memtable)
	for i := range s.Tables {
		if t := &s.Tables[i]; column == "" || t.Filter.May(row, column) {
			look(t.Cells)
		}
	}
	return cells, places
}

// Scan returns the live cells of the rows in [from, to). An empty bound is open.
func (s *Store) Scan(from, to string) []Cell {
	seen := between(s.Memtable, from, to)
	for i := range s.Tables {
		seen = Merge(seen, between(s.Tables[i].Cells, from, to))
	}
	return slices.DeleteFunc(slices.Clone(seen), func(c Cell) bool { return c.Deleted })
}

// Compact replaces the memtable and the given number of newest SSTables with one merged SSTable, omitting cells for which drop is true.
// With no SSTables this is a minor compaction, and with all of them a major one. It returns false if there is nothing to merge.
func (s *Store) Compact(tables int, filters Filters, drop func(Cell) bool) (Table, bool) {
	if len(s.Memtable) == 0 && tables == 0 {
		return Table{}, false
	}
	merged := s.Memtable
	for _, t := range s.Tables[:tables] {
		merged = Merge(merged, t.Cells)
	}
	merged = slices.DeleteFunc(slices.Clone(merged), drop)
	t := Table{merged, filters.Of(merged)}
	s.Memtable, s.Tables = nil, Replace(s.Tables, tables, t)
	return t, true
}

// Replace returns tables with the given number of newest ones replaced by one table, which is omitted if it is empty.
func Replace(tables []Table, newest int, by Table) []Table {
	rest := tables[newest:]
	if len(by.Cells) == 0 {
		return slices.Clone(rest)
	}
	return append([]Table{by}, rest...)
}
