package db

import (
	"slices"

	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/models/transactions/internal/anomaly"
	"quorumlab/protocols/models/transactions/internal/sql"
)

// A Change is a buffered write.
type Change struct {
	Key      string
	Replaces int // a version in the snapshot, or 0 for an insert
	After    anomaly.Value
	Columns  anomaly.Columns
}

// runOptimistic runs a scan, or inserts one row, on the snapshot and the transaction's own buffered writes. It takes no row locks, so it never
// waits, and FOR UPDATE adds nothing to a read.
func (d *DB) runOptimistic(t *Txn) progress {
	c := &t.Cursor
	s := &c.Statement
	if s.Kind != sql.Insert || s.Schema.HasKey() {
		t.addPredicate(s.Where)
	}
	rows, effects, err := d.planAll(t, d.buffered(t, &s.Where))
	if err.Failed() {
		return failed(err)
	}
	if s.Kind == sql.Insert && rows == nil {
		c.Affected = append(c.Affected, t.buffer(Row{}, effects[0]))
	}
	for i, r := range rows {
		if d.collect(t, r); effects == nil {
			continue
		}
		e, old := effects[i], r
		if e.Key != r.Key {
			t.buffer(r, effect{Key: r.Key})
			w := sql.Where{Prefix: s.Schema.Prefix, Keys: []string{e.Key}}
			if t.addPredicate(w); d.buffered(t, &w) != nil {
				return failed(s.Schema.Duplicate(e.Key))
			}
			d.recordUnique(t, e.Key, nil)
			old, e.Columns = Row{}, anomaly.Columns{}
		}
		if after := t.buffer(old, e); e.After.Exists {
			r = after
		}
		c.Affected = append(c.Affected, r)
	}
	return progress{}
}

// buffered returns the rows that a condition covers: those in t's snapshot, with its buffered writes applied.
func (d *DB) buffered(t *Txn, w *sql.Where) (rows []Row) {
	for _, i := range d.covered(w) {
		if v := &d.Heap[i]; d.Visible(t, v) && !slices.ContainsFunc(t.Buffer, func(b Change) bool { return b.Replaces == v.ID }) {
			rows = append(rows, v.row())
		}
	}
	for _, b := range t.Buffer {
		if b.After.Exists && w.Covers(b.Key) {
			rows = append(rows, Row{Key: b.Key, Value: b.After.N, Text: b.After.Text, Writer: t.ID})
		}
	}
	return rows
}

// buffer adds a write to the buffer, and returns the new row. old is the zero Row for an insert.
func (t *Txn) buffer(old Row, e effect) Row {
	if old.Version == 0 && old.Writer == t.ID {
		b := &t.Buffer[slices.IndexFunc(t.Buffer, func(b Change) bool { return b.Key == e.Key && b.After.Exists })]
		b.After, b.Columns = e.After, b.Columns.With(e.Columns)
	} else {
		t.Buffer = append(t.Buffer, Change{Key: e.Key, Replaces: old.Version, After: e.After, Columns: e.Columns})
	}
	t.Exclusive = with(t.Exclusive, e.Key)
	return Row{Key: e.Key, Value: e.After.N, Text: e.After.Text, Writer: t.ID}
}

// validate checks t's read set against the write sets committed since its snapshot, and then installs its writes. A scan reads every key.
// A transaction that wrote nothing is serialized at its snapshot, and always passes.
func (d *DB) validate(t *Txn, env Env) sql.Error {
	if t.Buffer == nil && t.Exclusive == nil {
		return sql.Error{}
	}
	for i := range d.Txns {
		other := &d.Txns[i]
		if other.State != anomaly.Committed || other.Ended <= t.Snapshot {
			continue
		}
		for _, key := range other.Exclusive {
			conflict := slices.ContainsFunc(t.Predicates, func(w sql.Where) bool { return w.Covers(key) })
			if d.Options.Bug == ValidatesWritesOnly {
				conflict = slices.Contains(t.Exclusive, key)
			}
			if conflict {
				why := say.Sprintf("%s wrote %s, which is in %s's read set, and committed first.", other.ID.String(), sql.RowName(key), t.ID.String())
				env.Note("%s fails validation: %s", t.ID.String(), why)
				return sql.Error{Code: SerializationFailure, Message: "transaction failed validation", Detail: why, Hint: retryHint}
			}
		}
	}
	for _, b := range t.Buffer {
		if b.Replaces != 0 {
			d.replace(t, d.Version(b.Replaces), effect{After: b.After, Columns: b.Columns})
		} else if b.After.Exists {
			d.create(t, b.Key, b.After)
		}
	}
	return sql.Error{}
}
