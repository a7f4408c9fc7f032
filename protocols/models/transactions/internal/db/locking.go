package db

import (
	"slices"

	"quorumlab/protocols/models/transactions/internal/anomaly"
	"quorumlab/protocols/models/transactions/internal/sql"
)

// runLocking runs a scan, or inserts one row, under two-phase locking. Exclusive locks last until the transaction ends. Read uncommitted
// takes no read locks, read committed holds them for the statement, repeatable read holds them on the rows that it returned, and
// serializable locks the search condition too.
//
// It takes all its locks at once or waits; a real lock manager takes them row by row.
func (d *DB) runLocking(t *Txn) progress {
	c := &t.Cursor
	s := &c.Statement
	var candidates []Row
	for _, i := range d.covered(&s.Where) {
		if v := &d.Heap[i]; v.Latest() {
			candidates = append(candidates, v.row())
		}
	}
	rows, effects, err := d.planAll(t, candidates)
	if p := d.lockConflicts(t, rows, effects); p.stopped() { // an error may come from a row that is not committed
		return p
	}
	if t.Level == sql.ReadUncommitted {
		c.Items = d.dirtyMisses(s, rows)
	}
	if err.Failed() {
		return failed(err)
	}
	keepsReadLocks := d.Options.Bug != EarlyUnlock
	if t.Level == sql.Serializable && keepsReadLocks && d.Options.Bug != NoGapLock && s.Kind != sql.Insert {
		t.addPredicate(s.Where)
	}
	if s.Kind == sql.Insert && rows == nil {
		t.Exclusive = with(t.Exclusive, c.New.Key)
		c.Affected = append(c.Affected, d.create(t, c.New.Key, effects[0].After).row())
	}
	for i, r := range rows {
		if s.Writes() {
			t.Exclusive, t.Shared = with(t.Exclusive, r.Key), slices.DeleteFunc(t.Shared, func(k string) bool { return k == r.Key })
		} else if t.Level >= sql.RepeatableRead && keepsReadLocks && !slices.Contains(t.Exclusive, r.Key) {
			t.Shared = with(t.Shared, r.Key)
		}
		if d.collect(t, r); effects == nil {
			continue
		}
		if key := effects[i].Key; key != r.Key {
			if slices.ContainsFunc(d.chain(key), func(at int32) bool { return d.Heap[at].Latest() }) {
				return failed(s.Schema.Duplicate(key))
			}
			t.Exclusive = with(t.Exclusive, key)
			d.recordUnique(t, key, nil)
		}
		d.apply(t, d.Version(r.Version), effects[i])
	}
	return progress{}
}

// lockConflicts finds the transactions whose locks keep t's statement from running on the matching rows.
func (d *DB) lockConflicts(t *Txn, rows []Row, effects []effect) (p progress) {
	s := &t.Cursor.Statement
	var written []effect // the rows before and after
	if s.Writes() {
		for _, r := range rows {
			written = append(written, storing(r.stored()))
		}
		written = append(written, effects...)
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
		for _, e := range written {
			inRange := func(w sql.Where) bool { return e.After.Exists && w.Matches(e.Key, e.After.N, e.After.Text) }
			if slices.Contains(other.Shared, e.Key) || slices.Contains(other.Exclusive, e.Key) || slices.ContainsFunc(other.Predicates, inRange) {
				block(e.Key)
			}
		}
	}
	return p
}

// dirtyMisses lists the uncommitted writes that keep rows out of a result.
func (d *DB) dirtyMisses(s *sql.Statement, result []Row) (items []anomaly.Item) {
	missed := func(v *Version) bool {
		return !s.Where.Matches(v.Key, v.Value, v.Text) || sorts(s) && !s.InKeyOrder() && !slices.Contains(result, v.row())
	}
	for _, i := range d.covered(&s.Where) {
		switch v := &d.Heap[i]; {
		case v.Latest() && d.IsRunning(v.Xmin) && missed(v):
			items = append(items, anomaly.Item{Row: v.Row, Version: v.ID})
		case !v.Superseded() || !d.IsRunning(v.Xmax):
		case d.Version(v.Next) == nil:
			items = append(items, anomaly.Item{Row: v.Row, Version: v.Next})
		case d.Version(v.Next).Row != v.Row: // the row's deletion came just before its new key
			items = append(items, anomaly.Item{Row: v.Row, Version: v.Next - 1})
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
