package db

import (
	"slices"

	"quorumlab/protocols/models/transactions/internal/anomaly"
	"quorumlab/protocols/models/transactions/internal/sql"
)

// insert runs an INSERT one row at a time, so it can wait or fail between two rows.
func (d *DB) insert(t *Txn, env Env) (p progress) {
	c := &t.Cursor
	for s := &c.Statement; c.Next < len(s.Values); c.Next++ {
		if !c.Pending {
			if err := d.nextRow(t); err.Failed() {
				return failed(err)
			}
		}
		switch {
		case d.Options.Control == Locking:
			p = d.runLocking(t)
		case d.Options.Control == Optimistic:
			p = d.runOptimistic(t)
		case s.OnConflict != sql.RaiseError && c.Inserted == 0:
			p = d.upsert(t, env)
		default:
			p = d.insertTuple(t, env)
		}
		if p.stopped() {
			return p
		}
		if s.Schema.HasKey() {
			d.recordUnique(t, c.New.Key, c.Items)
		}
		c.Pending, c.Items, c.Targets, t.Request = false, nil, nil, Request{}
	}
	return p
}

// nextRow computes the INSERT's current row, and makes its key the search condition.
func (d *DB) nextRow(t *Txn) (err sql.Error) {
	c := &t.Cursor
	s := &c.Statement
	if err = d.room(t); err.Failed() {
		return err
	}
	if c.New, err = s.NewRow(c.Next, d.functions(t)); !s.Schema.HasKey() {
		c.New.Key = d.rowNumber(s.Schema.Prefix)
	}
	s.Where, c.Pending = sql.Where{Prefix: s.Schema.Prefix, Keys: []string{c.New.Key}}, true
	return err
}

// recordUnique adds a uniqueness check to t's history.
func (d *DB) recordUnique(t *Txn, key string, found []anomaly.Item) {
	s := &t.Cursor.Statement
	read := anomaly.Read{Where: sql.Where{Prefix: s.Schema.Prefix, Keys: []string{key}}, Snapshot: d.Clock, Items: found, Unique: true}
	if d.Options.Control == Optimistic {
		read.Snapshot = t.Snapshot
	}
	written := slices.ContainsFunc(t.Cursor.Affected, func(r Row) bool { return r.Key == key })
	read.Unlocked = d.Options.Control == MVCC && t.Level == sql.Serializable && (s.OnConflict == sql.DoNothing || !written)
	t.Reads = append(t.Reads, read)
}

// updatesConflicting decides whether ON CONFLICT changes the row that has the key.
func (d *DB) updatesConflicting(t *Txn, old Row) (bool, sql.Error) {
	c := &t.Cursor
	switch s := &c.Statement; {
	case s.OnConflict == sql.RaiseError:
		return false, s.Schema.Duplicate(old.Key)
	case s.OnConflict == sql.DoNothing:
		return false, sql.Error{}
	case slices.ContainsFunc(c.Affected, func(r Row) bool { return r.Key == old.Key }):
		return false, sql.Error{Code: "21000", Message: "ON CONFLICT DO UPDATE command cannot affect row a second time",
			Hint: "Ensure that no rows proposed for insertion within the same command have duplicate constrained values."}
	}
	return c.Statement.Updates(d.shown(old), c.New, d.functions(t))
}

// insertTuple inserts a row under MVCC. The heap tuple comes first, and the index entry after the uniqueness check.
func (d *DB) insertTuple(t *Txn, env Env) progress {
	c := &t.Cursor
	if c.Inserted == 0 {
		v := d.create(t, c.New.Key, storing(c.New).After)
		if c.Affected = append(c.Affected, v.row()); c.Statement.Schema.HasKey() {
			v.Unindexed, c.Inserted = true, v.ID
		}
		if err := d.conflictIn(t, c.New.Key, env, t.target(Relation, 0)); err.Failed() || c.Inserted == 0 {
			return failed(err)
		}
	}
	return d.checkUnique(t, env)
}

// holder finds the version that has a key, if any. It checks the latest state, not the snapshot, and waits for a transaction that may yet
// take or free the key.
func (d *DB) holder(t *Txn, key string) (*Version, progress) {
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

// checkUnique adds the index entry of a version that has a new key.
func (d *DB) checkUnique(t *Txn, env Env) progress {
	c := &t.Cursor
	v, p := d.holder(t, c.New.Key)
	if p.stopped() {
		return p
	}
	if err := d.conflictIn(t, c.New.Key, env, t.target(IndexPage, 0)); err.Failed() {
		return failed(err)
	}
	if v != nil {
		if len(t.Savepoints) > 0 { // the transaction may yet commit, having learned that the key is taken
			d.recordUnique(t, c.New.Key, []anomaly.Item{{Row: v.Row, Version: v.ID, Matched: true}})
		}
		return failed(c.Statement.Schema.Duplicate(c.New.Key))
	}
	d.Version(c.Inserted).Unindexed, c.Inserted = false, 0
	return progress{}
}

// upsert runs INSERT ON CONFLICT. At read committed it acts on the latest version, even one that its snapshot can't see. The higher
// levels fail instead.
func (d *DB) upsert(t *Txn, env Env) progress {
	c := &t.Cursor
	if c.Targets != nil { // it has waited for the row's lock
		return d.updateConflicting(t, d.Version(c.Targets[0]), env)
	}
	switch v, p := d.holder(t, c.New.Key); {
	case p.stopped():
		return p
	case v == nil:
		return d.insertTuple(t, env)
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
	c := &t.Cursor
	c.Targets = []int{v.ID}
	switch held, p := d.lockRow(t, v, sql.ForNoKeyUpdate); {
	case p.stopped():
		return p
	case held && (t.Level < sql.RepeatableRead || d.Visible(t, v)):
		if updates, err := d.updatesConflicting(t, v.row()); !updates { // the row stays locked
			c.match(v.row())
			return failed(err)
		}
		return d.change(t, v, sql.ForNoKeyUpdate, env)
	case t.Level < sql.RepeatableRead:
		c.Targets = nil
		return d.upsert(t, env)
	case !held && d.Version(v.Next) == nil:
		return failed(concurrent("delete"))
	}
	return failed(concurrent("update"))
}
