package cassandra

import (
	"math"
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/kit/sstable"
)

// Facts that nodes report to the monitors.
type (
	// Took reports that a replica applied Cells, leaving it with Row. Write identifies the client write, if any, and Replicas is the number of
	// replicas that will receive it.
	Took struct {
		Write    Write
		Replicas int
		Cells    []sstable.Cell
		Row      []sstable.Cell
	}
	// Written reports an acknowledged write that is stored on a majority of the replicas in Of.
	Written struct {
		Of    []engine.NodeID
		Cells []sstable.Cell
	}
	// Began reports the start of a read from a majority of the replicas in Of. Of is nil if the read uses fewer.
	Began struct {
		N         int
		Key       string
		Of        []engine.NodeID
		Forgotten int64 // unused
	}
	// Ended reports the result of a read.
	Ended struct {
		N      int
		Row    []sstable.Cell
		Mended bool // read repair is on, so every replica that was read has Row
	}
	// purged reports that a replica ignored or dropped a tombstone that is older than gc-grace by its own clock.
	purged struct {
		Key   string
		Stamp int64
	}
)

// A Write identifies a client write as timestamped by one coordinator.
type Write struct {
	By  engine.NodeID
	Req Request
}

func facts() []any { return []any{Took{}, Written{}, Began{}, Ended{}, purged{}} }

func monitors() []engine.Monitor {
	return []engine.Monitor{
		{Name: "replicas converge", Title: "Every replica applies a write with the same timestamp, and only a newer write replaces it", New: func() engine.Observer { return &convergenceMonitor{map[Write]pendingWrite{}} }},
		{Name: "monotonic quorum reads", Title: "A read from a majority of replicas never returns older data than an earlier one", New: func() engine.Observer { return newQuorumMonitor(checkReads) },
			Guaranteed: engine.Unless(func(p Params) string {
				if p.ReadRepair == none {
					return "read-repair=none"
				}
				return ""
			})},
		{Name: "quorum writes are read", Title: "A read from a majority of replicas sees every earlier write to a majority",
			Counterpart: engine.Counterpart{Counter: "stale-reads",
				OnlyCounter: "This covers only reads and writes at QUORUM or above with the same replication factor, in timestamp order. " +
					"A delayed retry or a fast clock can give an older write the newer timestamp."},
			New: func() engine.Observer { return newQuorumMonitor(checkWrites) }},
		{Name: "deleted stays deleted", Title: "A row that every replica has deleted never reappears", New: func() engine.Observer {
			return &deleteMonitor{map[string]heldRow{}, map[readID]deletion{}}
		}},
		// It holds only if every replica is repaired within gc-grace, which no setting ensures.
		{Name: "no zombies", Title: "Data deleted on a majority of replicas stays deleted after its tombstone expires",
			Counterpart: engine.Counterpart{Counter: "stale-reads"},
			New:         func() engine.Observer { return newQuorumMonitor(checkExpired) },
			Guaranteed:  engine.Unless(func(p Params) string { return "gc-grace=" + p.GcGrace.String() })},
	}
}

// convergenceMonitor checks that every replica receives a write with the same timestamp, and afterward stores that write or a newer one. It
// follows that replicas with the same writes have the same row, in any delivery order.
type convergenceMonitor struct{ Writes map[Write]pendingWrite }

// A pendingWrite has not reached all of its replicas yet.
type pendingWrite struct {
	Stamp int64
	Left  int
}

func (s *convergenceMonitor) Observe(at engine.NodeID, fact any) error {
	f, took := fact.(Took)
	for _, c := range f.Cells {
		if lost(c, f.Row) {
			return engine.Violated("%v applied %s but stores %s", at, rowPhrase([]sstable.Cell{c}), rowPhrase(f.Row))
		}
	}
	if !took || f.Write == (Write{}) {
		return nil
	}
	w, known := s.Writes[f.Write]
	switch stamp := f.Cells[0].Stamp; {
	case !known:
		w = pendingWrite{stamp, f.Replicas}
	case w.Stamp != stamp:
		return engine.Violated("%v applied %s with timestamp %d, but another replica applied it with timestamp %d", at, rowPhrase(f.Cells), stamp, w.Stamp)
	}
	if w.Left--; w.Left > 0 {
		s.Writes[f.Write] = w
	} else {
		delete(s.Writes, f.Write)
	}
	return nil
}

// A readID identifies a read.
type readID struct {
	At engine.NodeID
	N  int
}

// quorumMonitor checks that a quorum read returns what a quorum is known to store, from earlier reads or from acknowledged writes.
type quorumMonitor struct {
	Check   readCheck
	Known   map[replicaSet]knownRow
	Pending map[readID]expected
	Purged  map[string]int64 // by row: the timestamp of the newest expired tombstone
}

// A readCheck selects what a quorumMonitor requires a read to return.
type readCheck int

const (
	checkReads   readCheck = iota // what earlier reads returned, unless an expired tombstone may have covered it
	checkWrites                   // what was acknowledged, with the same exception
	checkExpired                  // acknowledged deletions whose tombstones have expired
)

// A replicaSet identifies a row on a set of replicas.
type replicaSet struct{ Key, Of string }

// A knownRow is what a quorum is known to store of a row. It is replaced whole, so checkpoints share it.
type knownRow struct {
	Cells []sstable.Cell `canon:"append-only"`
}

// expected is what a read in progress must return.
type expected struct {
	Copies replicaSet
	Cells  []sstable.Cell
}

func newQuorumMonitor(check readCheck) engine.Observer {
	return &quorumMonitor{check, map[replicaSet]knownRow{}, map[readID]expected{}, map[string]int64{}}
}

func (m *quorumMonitor) Observe(at engine.NodeID, fact any) error {
	switch f := fact.(type) {
	case purged:
		if newest, some := m.Purged[f.Key]; !some || f.Stamp > newest {
			m.Purged[f.Key] = f.Stamp
		}
	case Written:
		if m.Check == checkWrites || m.Check == checkExpired && f.Cells[0].Deleted {
			c := replicaSet{f.Cells[0].Row, names(f.Of)}
			m.Known[c] = knownRow{merge(m.Known[c].Cells, f.Cells)}
		}
	case Began:
		delete(m.Pending, readID{at, f.N}) // left over from a previous incarnation
		if f.Of != nil {
			c := replicaSet{f.Key, names(f.Of)}
			m.Pending[readID{at, f.N}] = expected{c, m.Known[c].Cells}
		}
	case Ended:
		r := readID{at, f.N}
		o, checked := m.Pending[r]
		delete(m.Pending, r)
		newest, some := m.Purged[o.Copies.Key]
		for _, c := range o.Cells {
			if expired := some && c.Stamp <= newest; expired == (m.Check == checkExpired) && lost(c, f.Row) {
				return engine.Violated("%v read %s, although a quorum already had %s", at, rowPhrase(f.Row), rowPhrase([]sstable.Cell{c}))
			}
		}
		if checked && m.Check == checkReads {
			m.Known[o.Copies] = knownRow{merge(m.Known[o.Copies].Cells, f.Row)}
		}
	}
	return nil
}

// lost reports whether a row has neither the cell nor a newer one in its place. A tombstone may be absent as long as the data that it
// deletes is absent too.
func lost(c sstable.Cell, row []sstable.Cell) bool {
	for _, has := range row {
		switch {
		case c.Deleted && !has.Deleted && (c.Column == "" || c.Column == has.Column) && has.Stamp <= c.Stamp:
			return true
		case !c.Deleted && has.Column == "" && has.Stamp >= c.Stamp,
			!c.Deleted && has.Column == c.Column && (has.Stamp > c.Stamp || has.Stamp == c.Stamp && (has.Deleted || has.Value >= c.Value)):
			return false
		}
	}
	return !c.Deleted
}

// deleteMonitor checks that no read returns data that every replica has deleted. It allows the case in which a replica purges the tombstone
// and then receives the old data from a node that was down for too long.
type deleteMonitor struct {
	Rows    map[string]heldRow
	Pending map[readID]deletion
}

// A heldRow lists the holders of a row. It is replaced whole, so checkpoints share it.
type heldRow struct {
	Holders []holder `canon:"append-only"`
}

// A holder is a replica that has stored a row. Deleted is 1 + the timestamp of its latest row tombstone, or 0 if there is none.
type holder struct {
	Node    engine.NodeID
	Deleted int64
}

// A deletion is the row tombstone that every replica had when a read began.
type deletion struct {
	Key   string
	Stamp int64 // timestamp + 1
}

func (g *deleteMonitor) Observe(at engine.NodeID, fact any) error {
	switch f := fact.(type) {
	case Took:
		g.took(at, f)
	case Began:
		g.Pending[readID{at, f.N}] = deletion{f.Key, g.all(f.Key)}
	case Ended:
		d := g.Pending[readID{at, f.N}]
		delete(g.Pending, readID{at, f.N})
		for _, c := range live(f.Row) {
			if c.Stamp < d.Stamp {
				return engine.Violated("%v read %s, which every replica had deleted", at, rowText([]sstable.Cell{c}))
			}
		}
	}
	return nil
}

func (g *deleteMonitor) took(at engine.NodeID, f Took) {
	cells := f.Cells
	if len(cells) == 0 {
		cells = f.Row
	}
	key := cells[0].Row
	before := g.Rows[key].Holders
	holders := append(make([]holder, 0, len(before)+1), before...)
	i := slices.IndexFunc(holders, func(h holder) bool { return h.Node == at })
	if i < 0 {
		i, holders = len(holders), append(holders, holder{Node: at})
	}
	h := &holders[i]
	for _, c := range f.Row {
		switch {
		case c.Column == "":
			h.Deleted = max(h.Deleted, c.Stamp+1)
		case !c.Deleted && c.Stamp < h.Deleted:
			h.Deleted = 0
		}
	}
	g.Rows[key] = heldRow{holders}
	all := g.all(key)
	for r, d := range g.Pending { // order: the entries are independent
		if d.Key == key && d.Stamp > all {
			g.Pending[r] = deletion{key, all}
		}
	}
}

// all returns the minimum Deleted over the row's holders: the latest delete that all of them have applied.
func (g *deleteMonitor) all(key string) int64 {
	all, holders := int64(math.MaxInt64), g.Rows[key].Holders
	for _, h := range holders {
		all = min(all, h.Deleted)
	}
	if len(holders) == 0 {
		return 0
	}
	return all
}
