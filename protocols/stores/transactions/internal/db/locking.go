package db

import (
	"slices"

	"quorumlab/protocols/stores/transactions/internal/anomaly"
	"quorumlab/protocols/stores/transactions/internal/sql"
)

// runLocking runs a statement under two-phase locking. Exclusive locks last until the transaction ends. Read uncommitted takes no read
// locks, read committed holds them for the statement, repeatable read holds them on the rows that it returned, and serializable locks the
// search condition too.
//
// A statement takes all its locks at once or waits; a real lock manager takes them row by row.
func (d *DB) runLocking(t *Txn) progress {
	c := &t.Cursor
	s := &c.Statement
	var rows []Row
	for _, i := range d.covered(&s.Where) {
		if v := &d.Heap[i]; v.Latest() && s.Where.Matches(v.Key, v.Value, v.Text) {
			rows = append(rows, v.row())
		}
	}
	rows = d.limited(s, rows)
	if p := d.lockConflicts(t, rows); p.stopped() {
		return p
	}
	if t.Level == sql.ReadUncommitted {
		c.Items = d.dirtyMisses(&s.Where)
	}
	keepsReadLocks := d.Options.Bug != EarlyUnlock
	if t.Level == sql.Serializable && keepsReadLocks && d.Options.Bug != NoGapLock && s.Kind != sql.Insert {
		t.addPredicate(s.Where)
	}
	if s.Kind == sql.Insert && (rows == nil || s.OnConflict == sql.RaiseError) {
		if rows != nil {
			return failed(d.duplicate(s.Where.Keys[0]))
		}
		t.Exclusive = with(t.Exclusive, s.Where.Keys[0])
		d.create(t, s.Where.Keys[0], inserted(s))
	}
	for _, r := range rows {
		c.match(r)
		if s.Writes() {
			t.Exclusive, t.Shared = with(t.Exclusive, r.Key), slices.DeleteFunc(t.Shared, func(k string) bool { return k == r.Key })
		} else if t.Level >= sql.RepeatableRead && keepsReadLocks && !slices.Contains(t.Exclusive, r.Key) {
			t.Shared = with(t.Shared, r.Key)
		}
		if changes(s) {
			after, err := outcome(s, r)
			if err.Failed() {
				return failed(err)
			}
			d.replace(t, d.Version(r.Version), after)
		}
	}
	return progress{}
}

// lockConflicts finds the transactions whose locks keep t's statement from running on the matching rows.
func (d *DB) lockConflicts(t *Txn, rows []Row) (p progress) {
	s := &t.Cursor.Statement
	if s.Kind == sql.Insert && rows == nil {
		rows = []Row{{Key: s.Where.Keys[0], Value: inserted(s).N, Text: inserted(s).Text}}
	}
	for i := range d.Txns {
		other := &d.Txns[i]
		if other == t || other.State != anomaly.Running {
			continue
		}
		block := func(key string) {
			if p.blockers == nil {
				p.key = key
			}
			p.blockers = with(p.blockers, other.ID)
		}
		for _, key := range other.Exclusive {
			if s.Where.Covers(key) && (s.Writes() || t.Level > sql.ReadUncommitted) {
				block(key)
			}
		}
		for _, r := range rows {
			after, _ := outcome(s, r)
			inRange := func(w sql.Where) bool {
				return w.Matches(r.Key, r.Value, r.Text) || changes(s) && after.Exists && w.Matches(r.Key, after.N, after.Text)
			}
			if s.Writes() && (slices.Contains(other.Shared, r.Key) || slices.ContainsFunc(other.Predicates, inRange)) {
				block(r.Key)
			}
		}
	}
	return p
}

// dirtyMisses lists the uncommitted writes that keep rows out of a result.
func (d *DB) dirtyMisses(w *sql.Where) (items []anomaly.Item) {
	for _, i := range d.covered(w) {
		switch v := &d.Heap[i]; {
		case v.Latest() && d.IsRunning(v.Xmin) && !w.Matches(v.Key, v.Value, v.Text):
			items = append(items, anomaly.Item{Row: v.Row, Version: v.ID})
		case v.Superseded() && d.IsRunning(v.Xmax) && d.Version(v.Next) == nil:
			items = append(items, anomaly.Item{Row: v.Row, Version: v.Next})
		}
	}
	return items
}

func (t *Txn) addPredicate(w sql.Where) {
	if !slices.ContainsFunc(t.Predicates, w.Equal) {
		t.Predicates = append(t.Predicates, w)
	}
}

// with adds an element to a set.
func with[E comparable](set []E, e E) []E {
	if slices.Contains(set, e) {
		return set
	}
	return append(set, e)
}
