package bigtable

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/kit/sstable"
)

// A compaction is one of the three kinds in §5.4.
type compaction int

// The kinds of compaction.
const (
	minor   compaction = iota // flushes the memtable to an SSTable
	merging                   // merges the memtable with newer SSTables, never the oldest
	major                     // merges everything and drops deletion markers
)

func (c compaction) String() string { return [...]string{"minor", "merging", "major"}[c] }

// compact merges a tablet's memtable and some of its SSTables into one SSTable. The in-memory store changes immediately, but the log is needed
// until GFS stores the result. A minor compaction that would leave too many SSTables becomes a merging one.
func (s *server) compact(t *tablet, c compaction, out *engine.Out) {
	if t.splitAt != "" {
		return
	}
	automatic := c == minor && t.active() && len(t.store.Tables) >= s.Params.Tables
	if automatic {
		c = merging
	}
	newest := 0
	switch c {
	case merging:
		newest = max(0, len(t.store.Tables)-1)
		if automatic {
			newest = t.worthMerging(newest)
		}
	case major:
		newest = len(t.store.Tables)
	}
	forgets := c == major || c == merging && s.Params.DropsEarly
	if c == major && isUserTablet(t.Name) {
		out.Remember(memoMajor, t.Name, int64(newest))
	}
	old := t.store
	fresh := len(t.store.Memtable)
	table, _ := t.store.Compact(newest, s.Params.filters(), func(c sstable.Cell) bool { return !t.has(c.Row) || forgets && c.Deleted })
	if out.Observes() {
		out.Observe(t.compacted(&old, newest, table))
	}
	switch {
	case newest > 0:
		out.Note("% runs a % compaction on tablet %. It rewrites the memtable and % as one SSTable with %.",
			s.ID, c.String(), t.nameAndRows(), count(newest, "SSTable"), count(len(table.Cells), "cell"))
	case fresh > 0:
		out.Note("% runs a % compaction on tablet %. It flushes the memtable to a new SSTable with %.",
			s.ID, c.String(), t.nameAndRows(), count(len(table.Cells), "cell"))
	}
	t.files++
	w := WriteTable{s.process(), t.Name, t.files, newest, table, fresh, t.lastApplied}
	t.unacked = append(slices.Clip(t.unacked), w)
	out.Send(s.gfs(), w)
}

const (
	// smallTable is the most cells that a small SSTable has. A small one is always merged, and stored in its tablet's record.
	smallTable = 64
	// mergeRatio is how many times larger than all newer data an SSTable must be for an automatic merge to leave it out.
	mergeRatio = 6
)

// worthMerging returns how many of the newest SSTables an automatic merge rewrites, up to most. It stops at one that is
// much larger than all newer data, but always takes the newest, so that the number of SSTables does not grow.
func (t *tablet) worthMerging(most int) int {
	newer := len(t.store.Memtable)
	for i, table := range t.store.Tables[:most] {
		if i > 0 && len(table.Cells) > max(smallTable, mergeRatio*newer) {
			return i
		}
		newer += len(table.Cells)
	}
	return most
}

// compacted reports how scans changed when the memtable and the newest SSTables of old were replaced by output.
func (t *tablet) compacted(old *sstable.Store, newest int, output sstable.Table) Compacted {
	input := old.Memtable
	for _, table := range old.Tables[:newest] {
		input = sstable.Merge(input, table.Cells)
	}
	if slices.Equal(input, output.Cells) { // nothing was dropped, so no scan can differ
		return Compacted{t.Name, nil, nil}
	}
	before, after := trimCommon(old.Scan(t.From, t.To), t.store.Scan(t.From, t.To))
	return Compacted{t.Name, before, after}
}

// trimCommon returns copies of two scans without their common prefix and suffix. A recording keeps every fact, so reporting whole scans
// would store the tablet twice per compaction.
func trimCommon(a, b []sstable.Cell) (_, _ []sstable.Cell) {
	for len(a) > 0 && len(b) > 0 && a[0] == b[0] {
		a, b = a[1:], b[1:]
	}
	for len(a) > 0 && len(b) > 0 && a[len(a)-1] == b[len(b)-1] {
		a, b = a[:len(a)-1], b[:len(b)-1]
	}
	return slices.Clone(a), slices.Clone(b)
}

// onTableWritten handles GFS's acknowledgment of an SSTable.
func (s *server) onTableWritten(e TableWritten, out *engine.Out) {
	if e.Log != s.process() {
		return
	}
	if t := s.tablet(e.Tablet); t != nil {
		t.unacked = slices.DeleteFunc(slices.Clone(t.unacked), func(w WriteTable) bool { return w.N <= e.N })
		s.continueUnload(t, out)
	}
}

// resend repeats the requests that GFS has not acknowledged.
func (s *server) resend(out *engine.Out) {
	for i := range s.tablets {
		t := &s.tablets[i]
		if t.Stage == loading {
			out.Send(s.gfs(), ReadTablet{s.process(), t.Name})
		}
		for _, w := range t.unacked {
			out.Send(s.gfs(), w)
		}
		if t.splitAt != "" {
			out.Send(s.gfs(), CutTablet{s.process(), t.Name, t.splitAt})
		}
	}
}

// compactAll handles a compaction command for the named tablet, or for all tablets if name is empty.
func (s *server) compactAll(op engine.OpID, name string, c compaction, out *engine.Out) {
	if name != "" && s.serves(name, "") == nil {
		refuse(s.ID, op, whyNotServed, out)
		return
	}
	for i := range s.tablets {
		t := &s.tablets[i]
		merges := c != minor && len(t.store.Tables)+int(c) > 2
		if t.active() && (name == "" || name == t.Name) && (merges || len(t.store.Memtable) > 0) {
			s.compact(t, c, out)
		}
	}
	out.Return(op, Done{})
}
