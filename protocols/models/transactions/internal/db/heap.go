package db

import (
	"slices"

	"quorumlab/protocols/models/transactions/internal/anomaly"
	"quorumlab/protocols/models/transactions/internal/sql"
)

// vacuumThreshold is the number of versions above which dead ones are removed. Short runs stay below it, as they do in PostgreSQL, where
// a doomed transaction fails even on a dead version.
const vacuumThreshold = 64

// A large heap is compacted when its pruned versions exceed this percentage of the rest, like autovacuum_vacuum_scale_factor.
const vacuumPercent = 20

// A Version is a heap tuple. All three kinds of concurrency control store their rows this way; under two-phase locking the older versions
// serve as the undo log.
type Version struct {
	ID    int
	Row   int // the ID of the row's first version
	Key   string
	Value int
	Text  string

	Xmin, Xmax XID // who created it, and who replaced, deleted or locked it; an abort clears Xmax
	ShownXmin  XID // the system column, which names the subtransaction; after a crash it is 0, and Xmin is shown
	Cmin, Cmax int // at which of their commands
	LockOnly   bool
	Next       int  // the ID of the write that replaced or deleted it; a deletion has an ID but no Version
	Aborted    bool // Xmin aborted
	Unindexed  bool // an insert that has not passed the uniqueness check

	Defines Catalog // the table of a catalog row, so that its Text is parsed only once

	RowLocks
}

func (v *Version) row() Row {
	return Row{Key: v.Key, Value: v.Value, Text: v.Text, ID: v.Row, Version: v.ID, Writer: v.Xmin}
}

// Superseded reports whether a transaction has replaced or deleted the version, and has not aborted.
func (v *Version) Superseded() bool { return v.Xmax != 0 && !v.LockOnly }

// Latest reports whether the version is a row's newest, committed or not.
func (v *Version) Latest() bool { return !v.Aborted && !v.Unindexed && !v.Superseded() }

// Version finds a version. It returns nil for a deletion. The pointer is valid until the next write.
func (d *DB) Version(id int) *Version {
	if i := Search(len(d.Heap), func(i int) bool { return d.Heap[i].ID >= id }); i < len(d.Heap) && d.Heap[i].ID == id {
		return &d.Heap[i]
	}
	return nil
}

// IsRunning reports whether a transaction has begun and not ended.
func (d *DB) IsRunning(x XID) bool {
	t := d.Txn(x)
	return t != nil && t.State == anomaly.Running
}

// inSnapshot reports whether x committed before t's snapshot. A forgotten transaction did: aborts leave no XID that is asked about.
func (d *DB) inSnapshot(t *Txn, x XID) bool {
	w := d.Txn(x)
	return w == nil || w.State == anomaly.Committed && w.Ended <= t.Snapshot
}

// Visible reports whether a version is in t's snapshot, given all of t's own writes.
func (d *DB) Visible(t *Txn, v *Version) bool { return d.visibleAt(t, v, t.Command+1) }

// visibleAt is Visible for one of t's commands, which doesn't see its own writes.
func (d *DB) visibleAt(t *Txn, v *Version, command int) bool {
	sees := func(x XID, c int) bool { return x == t.ID && c < command || d.inSnapshot(t, x) }
	return !v.Aborted && sees(v.Xmin, v.Cmin) && !(v.Superseded() && sees(v.Xmax, v.Cmax))
}

// create adds a new row, and returns its version.
func (d *DB) create(t *Txn, key string, value anomaly.Value) *Version {
	d.assign(t)
	d.LastVersion++
	id := d.LastVersion
	t.Record(anomaly.Write{Row: id, Key: key, Version: id, After: value})
	t.Touched = append(t.Touched, id)
	return d.store(Version{ID: id, Row: id, Key: key, Value: value.N, Text: value.Text, Xmin: t.ID, ShownXmin: d.currentID(t), Cmin: t.Command})
}

// record adds a change of v to t's history, and returns the write's ID.
func (d *DB) record(t *Txn, v *Version, e effect) int {
	d.LastVersion++
	t.Record(anomaly.Write{Row: v.Row, Key: v.Key, Version: d.LastVersion, Replaces: v.ID, Before: anomaly.Value{Exists: true, N: v.Value, Text: v.Text},
		After: e.After, Columns: e.Columns})
	return d.LastVersion
}

// replace updates or deletes v.
func (d *DB) replace(t *Txn, v *Version, e effect) {
	after := e.After
	v.Xmax, v.Cmax, v.LockOnly, v.Next = t.ID, t.Command, false, d.record(t, v, e)
	if t.Touched = with(t.Touched, v.ID); after.Exists {
		t.Touched = append(t.Touched, v.Next)
		d.store(Version{ID: v.Next, Row: v.Row, Key: v.Key, Value: after.N, Text: after.Text, Xmin: t.ID, ShownXmin: d.currentID(t), Cmin: t.Command})
	}
}

// room fails if t may not insert another row into its statement's table.
func (d *DB) room(t *Txn) (err sql.Error) {
	table, most, rows := &t.Cursor.Statement.Schema, MaxRows, 0
	switch {
	case table.Definition != nil:
		most = MaxCreatedRows
	case d.Options.Tables == nil:
	case len(d.Index) >= MaxVersions:
		return limitExceeded("the database can hold at most %d row versions", MaxVersions)
	default:
		return err
	}
	for _, i := range d.covered(&sql.Where{Prefix: table.Prefix}) {
		if d.Heap[i].Latest() {
			rows++
		}
	}
	for _, c := range t.Buffer {
		if c.Replaces == 0 && table.Has(c.Key) {
			rows++
		}
	}
	if rows >= most {
		err = limitExceeded("the table can hold at most %d rows", most)
	}
	return err
}

// horizon is when the oldest running transaction began, or now.
func (d *DB) horizon() int {
	for i := range d.Txns {
		if d.Txns[i].State == anomaly.Running {
			return d.Txns[i].Began
		}
	}
	return d.Clock
}

// vacuum forgets the transactions that overlap no running one, with their SIREAD locks, and the versions that no snapshot can see.
func (d *DB) vacuum() {
	horizon, before := d.ssiHorizon(), len(d.Txns)
	var touched []int
	d.Txns = slices.DeleteFunc(d.Txns, func(t Txn) bool {
		forget := t.State != anomaly.Running && t.Ended <= horizon
		if forget {
			touched = append(touched, t.Touched...)
		}
		return forget
	})
	if len(d.Txns) == before {
		return
	}
	d.SIREADs = slices.DeleteFunc(d.SIREADs, func(l SIREAD) bool { return d.Txn(l.Txn) == nil })
	if len(d.Heap) <= vacuumThreshold {
		return
	}
	for _, id := range touched {
		d.prune(id)
	}
	if len(d.Heap) <= 2*vacuumThreshold || 100*(len(d.Heap)-len(d.Index)) > vacuumPercent*len(d.Index) {
		d.compact()
	}
}
