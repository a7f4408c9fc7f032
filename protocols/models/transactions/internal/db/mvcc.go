package db

import (
	"slices"

	"quorumlab/protocols/models/transactions/internal/anomaly"
	"quorumlab/protocols/models/transactions/internal/sql"
)

// openScan is the part of a scan that never waits. A condition on the key uses the index; any other scans the table.
func (d *DB) openScan(t *Txn, env Env) (err sql.Error) {
	c := &t.Cursor
	s := &c.Statement
	c.Scanning, c.Truncated = true, d.truncatedSince(t, s.Where.Prefix)
	if s.Where.Keys != nil {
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
	} else { // a sequential scan decides the visibility of the whole page first
		d.lockSIREAD(t, t.target(Relation, 0))
		for _, i := range d.covered(&s.Where) {
			if _, err := d.examine(t, &d.Heap[i], env); err.Failed() {
				return err
			}
		}
	}
	if sorts(s) {
		return d.sortTargets(t, env)
	}
	return err
}

// sortTargets finishes the scan and applies ORDER BY. That comes before any row is locked, so the rows that read committed then returns may
// be out of order.
func (d *DB) sortTargets(t *Txn, env Env) sql.Error {
	c := &t.Cursor
	for ; len(c.Index) > 0 && !c.Err.Failed(); c.Index = c.Index[1:] {
		if err := d.followChain(t, c.Index[0], env); err.Failed() {
			return err
		}
	}
	if c.Err.Failed() {
		return c.Err
	}
	rows := make([]Row, len(c.Targets))
	for i, id := range c.Targets {
		rows[i] = d.Version(id).row()
	}
	rows, err := d.sorted(t, rows)
	for i, r := range rows {
		c.Targets[i] = r.Version
	}
	return err
}

// examine makes a version a target if it is visible and matches.
func (d *DB) examine(t *Txn, v *Version, env Env) (visible bool, err sql.Error) {
	c := &t.Cursor
	if c.Truncated && v.Xmin != t.ID && d.inSnapshot(t, v.Xmin) {
		return false, err
	}
	if visible = d.visibleAt(t, v, t.Command); visible && !c.Err.Failed() {
		var matches bool
		if matches, c.Err = c.Statement.Where.Test(v.row().stored()); matches {
			c.Targets = append(c.Targets, v.ID)
		}
	}
	return visible, d.conflictOut(t, v, visible, env)
}

func (d *DB) runMVCC(t *Txn, env Env) progress {
	c := &t.Cursor
	if !c.Scanning {
		if err := d.openScan(t, env); err.Failed() {
			return failed(err)
		}
	}
	for {
		for ; len(c.Targets) > 0; c.Targets, c.Found = c.Targets[1:], 0 {
			if p := d.visit(t, env); p.stopped() || c.Statement.Enough(len(c.Rows)) {
				return p
			}
		}
		if len(c.Index) == 0 || c.Err.Failed() {
			return failed(c.Err)
		}
		if err := d.followChain(t, c.Index[0], env); err.Failed() {
			return failed(err)
		}
		c.Index = c.Index[1:]
	}
}

// visit runs the statement on its first target.
func (d *DB) visit(t *Txn, env Env) progress {
	c := &t.Cursor
	if v := d.Version(c.Targets[0]); c.Found == 0 {
		c.Found, c.FoundXmax = v.ID, v.ShownXmax()
		if err := d.plan(t, v.row()); err.Failed() { // PostgreSQL computes and checks the new row before it waits for the old one
			return failed(err)
		}
	}
	if c.Inserted == 0 {
		if p := d.process(t, env); p.stopped() {
			return p
		}
	}
	if c.Inserted != 0 { // the update has changed the key
		if p := d.checkUnique(t, env); p.stopped() {
			return p
		}
		d.recordUnique(t, c.New.Key, nil)
	}
	// To the checker a new key makes a new row, so a statement that has followed such an update has also seen the old row's deletion.
	for v := d.Version(c.Found); v.ID != c.Targets[0]; v = d.Version(v.Next) {
		if d.Version(v.Next).Row != v.Row {
			c.Items = append(c.Items, anomaly.Item{Row: v.Row, Version: v.Next})
		}
	}
	return progress{}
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
