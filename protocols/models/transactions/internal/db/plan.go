package db

import (
	"slices"

	"quorumlab/protocols/models/transactions/internal/sql"
)

// Two-phase locking and optimistic concurrency control find all of a statement's rows before they act on the first.

// planAll returns the rows that t's statement acts on, and its effect on each, if it changes them. An INSERT that finds no row has one
// effect.
func (d *DB) planAll(t *Txn, candidates []Row) (rows []Row, effects []effect, err sql.Error) {
	c := &t.Cursor
	s := &c.Statement
	rows, err = d.choose(t, candidates)
	changing := s.Kind > sql.Insert && !err.Failed()
	if s.Kind == sql.Insert {
		if rows == nil {
			return nil, []effect{storing(c.New)}, err
		}
		changing, err = d.updatesConflicting(t, rows[0])
	}
	for i := 0; changing && i < len(rows); i++ {
		e, err := d.outcome(t, rows[i])
		if err.Failed() {
			return rows, nil, err
		}
		effects = append(effects, e)
	}
	return rows, effects, err
}

// collect adds a row to the statement's result.
func (d *DB) collect(t *Txn, r Row) {
	c := &t.Cursor
	if c.match(r); c.Statement.Kind == sql.Select {
		c.Output = append(c.Output, d.shown(r))
	}
}

// choose returns the rows that t's statement acts on, in order.
func (d *DB) choose(t *Txn, candidates []Row) (rows []Row, err sql.Error) {
	s := &t.Cursor.Statement
	if keys := s.Where.Keys; s.Kind == sql.Select && len(keys) > 1 {
		var inOrder []Row
		for _, key := range keys {
			inOrder = append(inOrder, slices.DeleteFunc(slices.Clone(candidates), func(r Row) bool { return r.Key != key })...)
		}
		candidates = inOrder
	}
	for _, r := range candidates {
		matches, err := s.Where.Test(r.stored())
		if matches {
			rows = append(rows, r)
		}
		if err.Failed() || !sorts(s) && s.Enough(len(rows)) {
			return rows, err
		}
	}
	if sorts(s) {
		rows, err = d.sorted(t, rows)
	}
	for n := range rows {
		if s.Enough(n) {
			return rows[:n], err
		}
	}
	return rows, err
}
