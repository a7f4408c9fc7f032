package db

import (
	"slices"

	"quorumlab/protocols/models/transactions/internal/anomaly"
	"quorumlab/protocols/models/transactions/internal/sql"
)

// An effect is what a statement makes of a row.
type effect struct {
	Key     string
	After   anomaly.Value
	Columns anomaly.Columns // that an update assigns
}

func storing(r sql.Row) effect {
	return effect{Key: r.Key, After: anomaly.Value{Exists: true, N: r.Value, Text: r.Text}}
}

// outcome computes the effect of t's statement on a row that it changes.
func (d *DB) outcome(t *Txn, old Row) (effect, sql.Error) {
	c := &t.Cursor
	if c.Statement.Kind == sql.Delete {
		return effect{Key: old.Key}, sql.Error{}
	}
	r, err := c.Statement.Updated(d.shown(old), c.New, d.functions(t))
	e := storing(r)
	e.Columns = partial(&c.Statement.Schema, c.Statement.Assigns())
	return e, err
}

// plan computes the effect of an UPDATE or a DELETE on its current target.
func (d *DB) plan(t *Txn, old Row) (err sql.Error) {
	if c := &t.Cursor; c.Statement.Kind > sql.Insert {
		c.Planned, err = d.outcome(t, old)
	}
	return err
}

// writeMode is the lock that t's UPDATE or DELETE needs on a version.
func (d *DB) writeMode(t *Txn, v *Version) sql.LockMode {
	if e := &t.Cursor.Planned; !e.After.Exists || e.Key != v.Key {
		return sql.ForUpdate
	}
	return sql.ForNoKeyUpdate
}

// modify returns, updates or deletes a version that t has locked.
func (d *DB) modify(t *Txn, v *Version, env Env) progress {
	c := &t.Cursor
	s := &c.Statement
	var err sql.Error
	switch {
	case s.Kind == sql.Insert:
		c.Planned, err = d.outcome(t, v.row())
	case v.ID != c.Found: // EvalPlanQual
		var matches bool
		if matches, err = s.Where.Test(v.row().stored()); !matches { // the newer version no longer qualifies, but stays locked
			c.Items = append(c.Items, anomaly.Item{Row: v.Row, Version: v.ID})
			return failed(err)
		}
		err = d.plan(t, v.row())
	}
	if err.Failed() {
		return failed(err)
	}
	if c.match(v.row()); s.Kind == sql.Select {
		shown := d.shown(v.row())
		if v.ID == c.Found { // the select list is computed before the lock is taken
			shown.Xmax = c.FoundXmax
		}
		c.Output = append(c.Output, shown)
		return progress{}
	}
	tuple := t.target(Tuple, v.ID)
	if err := d.conflictIn(t, v.Key, env, tuple, t.target(HeapPage, 0), t.target(Relation, 0)); err.Failed() {
		d.record(t, v, c.Planned) // so that the graph can show the edge that it would have added
		return failed(err)
	}
	if len(t.Savepoints) == 0 { // the write lock covers it, unless a rollback to a savepoint may release that
		d.SIREADs = slices.DeleteFunc(d.SIREADs, func(l SIREAD) bool { return l == SIREAD{t.ID, tuple} })
	}
	key := v.Key
	if next := d.apply(t, v, c.Planned); next.Key != key {
		next.Unindexed, c.Inserted, c.New.Key = true, next.ID, next.Key
	}
	return progress{}
}

// apply updates or deletes v, and returns the version that RETURNING shows. A new key makes a new row, which the old version points to.
func (d *DB) apply(t *Txn, v *Version, e effect) *Version {
	id := v.ID
	if e.Key == v.Key {
		if d.replace(t, v, e); e.After.Exists {
			id = d.LastVersion
		}
	} else {
		d.replace(t, v, effect{})
		v.Next = d.LastVersion + 1
		id = d.create(t, e.Key, e.After).ID
	}
	v = d.Version(id)
	t.Cursor.Affected = append(t.Cursor.Affected, v.row())
	return v
}
