package db

import (
	"slices"

	"quorumlab/protocols/stores/transactions/internal/sql"
)

// openScan is the part of a statement that never waits. A condition on the key uses the index; any other scans the table.
func (d *DB) openScan(t *Txn, env Env) progress {
	c := &t.Cursor
	s := &c.Statement
	switch {
	case s.OnConflict != sql.RaiseError: // it looks for the key first
	case s.Kind == sql.Insert:
		return d.insertTuple(t, env)
	case s.Where.Keys != nil:
		if d.Options.Bug != NoGapLock {
			d.lockSIREAD(t, t.target(IndexPage, 0))
		}
		for _, key := range s.Where.Keys {
			first := len(c.Index)
			for _, i := range d.chain(key) {
				if v := &d.Heap[i]; !v.Unindexed && !slices.Contains(c.Index[first:], entry{key, v.Row}) {
					c.Index = append(c.Index, entry{key, v.Row})
				}
			}
		}
	default: // a sequential scan decides the visibility of the whole page first
		d.lockSIREAD(t, t.target(Relation, 0))
		for _, i := range d.covered(&s.Where) {
			if _, err := d.examine(t, &d.Heap[i], env); err.Failed() {
				return failed(err)
			}
		}
		if ids := c.Targets; s.Sorts() {
			d.sortByKey(len(ids), func(i int) string { return d.Version(ids[i]).Key }, func(i, j int) { ids[i], ids[j] = ids[j], ids[i] })
		}
	}
	return progress{}
}

// examine makes a version a target if it is visible and matches.
func (d *DB) examine(t *Txn, v *Version, env Env) (visible bool, err sql.Error) {
	visible = d.visibleAt(t, v, t.Command)
	if c := &t.Cursor; visible && c.Statement.Where.Matches(v.Key, v.Value, v.Text) {
		c.Targets = append(c.Targets, v.ID)
	}
	return visible, d.conflictOut(t, v, visible, env)
}

func (d *DB) runMVCC(t *Txn, env Env) progress {
	c := &t.Cursor
	if c.Statement.OnConflict != sql.RaiseError {
		return d.upsert(t, env)
	}
	if c.Statement.Kind == sql.Insert {
		return d.checkUnique(t, env)
	}
	for {
		for ; len(c.Targets) > 0; c.Targets = c.Targets[1:] {
			if p := d.process(t, env); p.stopped() {
				return p
			}
			if c.Statement.Enough(len(c.Rows)) {
				return progress{}
			}
		}
		if len(c.Index) == 0 {
			return progress{}
		}
		if err := d.followChain(t, c.Index[0], env); err.Failed() {
			return failed(err)
		}
		c.Index = c.Index[1:]
	}
}

// followChain goes through a row's versions, oldest first, until one is visible.
func (d *DB) followChain(t *Txn, e entry, env Env) sql.Error {
	for _, i := range d.chain(e.Key) {
		if v := &d.Heap[i]; v.Row == e.Row {
			visible, err := d.examine(t, v, env)
			if visible && v.Xmin != t.ID {
				d.lockSIREAD(t, t.target(Tuple, v.ID))
			}
			if visible || err.Failed() {
				return err
			}
		}
	}
	return sql.Error{}
}
