package db

import (
	"slices"

	"quorumlab/protocols/stores/transactions/internal/anomaly"
	"quorumlab/protocols/stores/transactions/internal/sql"
)

// writeMode is the lock that t's UPDATE or DELETE needs on a version.
func (d *DB) writeMode(t *Txn, _ *Version) sql.LockMode {
	if t.Cursor.Statement.Kind == sql.Delete {
		return sql.ForUpdate
	}
	return sql.ForNoKeyUpdate
}

// modify returns, updates or deletes a version that t has locked.
func (d *DB) modify(t *Txn, v *Version, env Env) progress {
	c := &t.Cursor
	s := &c.Statement
	if !s.Where.Matches(v.Key, v.Value, v.Text) { // the newer version no longer qualifies, but stays locked
		c.Items = append(c.Items, anomaly.Item{Row: v.Row, Version: v.ID})
		return progress{}
	}
	if c.match(v.row()); s.Locks() {
		return progress{}
	}
	after, err := outcome(s, v.row())
	if err.Failed() {
		return failed(err)
	}
	tuple := t.target(Tuple, v.ID)
	if err := d.conflictIn(t, v.Key, env, tuple, t.target(HeapPage, 0), t.target(Relation, 0)); err.Failed() {
		d.record(t, v, after) // so that the graph can show the edge that it would have added
		return failed(err)
	}
	if len(t.Savepoints) == 0 { // the write lock covers it, unless a rollback to a savepoint may release that
		d.SIREADs = slices.DeleteFunc(d.SIREADs, func(l SIREAD) bool { return l == SIREAD{t.ID, tuple} })
	}
	d.replace(t, v, after)
	return progress{}
}
