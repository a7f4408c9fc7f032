package db

import (
	"slices"

	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/stores/transactions/internal/anomaly"
	"quorumlab/protocols/stores/transactions/internal/sql"
)

// A Change is a buffered write.
type Change struct {
	Key      string
	Replaces int // a version in the snapshot, or 0 for an insert
	After    anomaly.Value
}

// runOptimistic runs a statement on the snapshot and the transaction's own buffered writes. It takes no locks, so it never waits, and FOR
// UPDATE adds nothing to a read.
func (d *DB) runOptimistic(t *Txn) progress {
	c := &t.Cursor
	s := &c.Statement
	t.addPredicate(s.Where)
	var rows []Row
	for _, i := range d.covered(&s.Where) {
		v := &d.Heap[i]
		if s.Where.Matches(v.Key, v.Value, v.Text) && d.Visible(t, v) && !slices.ContainsFunc(t.Buffer, func(b Change) bool { return b.Replaces == v.ID }) {
			rows = append(rows, v.row())
		}
	}
	for _, b := range t.Buffer {
		if b.After.Exists && s.Where.Matches(b.Key, b.After.N, b.After.Text) {
			rows = append(rows, Row{Key: b.Key, Value: b.After.N, Text: b.After.Text, Writer: t.ID})
		}
	}
	for _, r := range d.limited(s, rows) {
		c.match(r)
	}
	switch {
	case s.Kind == sql.Insert && c.Rows != nil && s.OnConflict == sql.RaiseError:
		return failed(d.duplicate(s.Where.Keys[0]))
	case s.Kind == sql.Insert && c.Rows == nil:
		t.Buffer = append(t.Buffer, Change{Key: s.Where.Keys[0], After: inserted(s)})
		t.Exclusive = with(t.Exclusive, s.Where.Keys[0])
	case changes(s):
		for _, r := range c.Rows {
			after, err := outcome(s, r)
			if err.Failed() {
				return failed(err)
			}
			if r.Version == 0 {
				t.Buffer[slices.IndexFunc(t.Buffer, func(b Change) bool { return b.Key == r.Key && b.After.Exists })].After = after
			} else {
				t.Buffer = append(t.Buffer, Change{Key: r.Key, Replaces: r.Version, After: after})
			}
			t.Exclusive = with(t.Exclusive, r.Key)
		}
	}
	return progress{}
}

// validate checks t's read set against the write sets committed since its snapshot, and then installs its writes. A scan reads every key.
// A transaction that wrote nothing is serialized at its snapshot, and always passes.
func (d *DB) validate(t *Txn, env Env) sql.Error {
	if t.Buffer == nil {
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
				why := say.Sprintf("%s wrote %s, which is in %s's read set, and committed first.", other.ID.String(), key, t.ID.String())
				env.Note("%s fails validation: %s", t.ID.String(), why)
				return sql.Error{Code: SerializationFailure, Message: "transaction failed validation", Detail: why, Hint: retryHint}
			}
		}
	}
	for _, b := range t.Buffer {
		if b.Replaces != 0 {
			d.replace(t, d.Version(b.Replaces), b.After)
		} else if b.After.Exists {
			d.create(t, b.Key, b.After)
		}
	}
	return sql.Error{}
}
