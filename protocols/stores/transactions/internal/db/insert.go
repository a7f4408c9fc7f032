package db

import "quorumlab/protocols/stores/transactions/internal/sql"

// insertTuple starts an insert under MVCC. The heap tuple comes first, and the index entry after the uniqueness check.
func (d *DB) insertTuple(t *Txn, env Env) progress {
	s := &t.Cursor.Statement
	v := d.create(t, s.Where.Keys[0], inserted(s))
	v.Unindexed, t.Cursor.Inserted = true, v.ID
	return failed(d.conflictIn(t, s.Where.Keys[0], env, t.target(Relation, 0)))
}

// holder finds the version that has the key of t's insert, if any. It checks the latest state, not the snapshot, and waits for a
// transaction that may yet take or free the key.
func (d *DB) holder(t *Txn) (*Version, progress) {
	key := t.Cursor.Statement.Where.Keys[0]
	for _, i := range d.chain(key) {
		switch v := &d.Heap[i]; {
		case v.Aborted || v.Unindexed:
		case v.Xmin != t.ID && d.IsRunning(v.Xmin):
			return nil, d.waitFor(t, v.Xmin, v.Cmin, key)
		case v.Superseded() && v.Xmax != t.ID && d.IsRunning(v.Xmax):
			return nil, d.waitFor(t, v.Xmax, v.Cmax, key)
		case !v.Superseded():
			return v, progress{}
		}
	}
	return nil, progress{}
}

// checkUnique finishes an insert.
func (d *DB) checkUnique(t *Txn, env Env) progress {
	key := t.Cursor.Statement.Where.Keys[0]
	v, p := d.holder(t)
	if p.stopped() {
		return p
	}
	if err := d.conflictIn(t, key, env, t.target(IndexPage, 0)); err.Failed() {
		return failed(err)
	}
	if v != nil {
		return failed(d.duplicate(key))
	}
	d.Version(t.Cursor.Inserted).Unindexed = false
	return progress{}
}

// upsert runs INSERT ON CONFLICT. At read committed it acts on the latest version, even one that its snapshot can't see. The higher
// levels fail instead.
func (d *DB) upsert(t *Txn, env Env) progress {
	c := &t.Cursor
	if c.Targets != nil { // it has waited for the row's lock
		return d.updateConflicting(t, d.Version(c.Targets[0]), env)
	}
	switch v, p := d.holder(t); {
	case p.stopped():
		return p
	case v == nil:
		if p = d.insertTuple(t, env); p.stopped() {
			return p
		}
		return d.checkUnique(t, env)
	case c.Statement.OnConflict == sql.DoUpdate:
		return d.updateConflicting(t, v, env)
	case t.Level >= sql.RepeatableRead && !d.Visible(t, v):
		return failed(concurrent("update"))
	default: // PostgreSQL takes no SIREAD lock on the row that DO NOTHING finds
		c.match(v.row())
		return progress{}
	}
}

// updateConflicting runs DO UPDATE. It waits for the row's lock before it asks whether the snapshot can see the row.
func (d *DB) updateConflicting(t *Txn, v *Version, env Env) progress {
	t.Cursor.Targets = []int{v.ID}
	switch held, p := d.lockRow(t, v, sql.ForNoKeyUpdate); {
	case p.stopped():
		return p
	case held && (t.Level < sql.RepeatableRead || d.Visible(t, v)):
		return d.change(t, v, sql.ForNoKeyUpdate, env)
	case t.Level < sql.RepeatableRead:
		t.Cursor.Targets = nil
		return d.upsert(t, env)
	case !held && d.Version(v.Next) == nil:
		return failed(concurrent("delete"))
	}
	return failed(concurrent("update"))
}
