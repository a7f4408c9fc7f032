package db

import (
	"slices"

	"quorumlab/protocols/stores/transactions/internal/anomaly"
	"quorumlab/protocols/stores/transactions/internal/sql"
)

// process reads, locks, updates or deletes the first target.
func (d *DB) process(t *Txn, env Env) progress {
	c := &t.Cursor
	s, v := &c.Statement, d.Version(c.Targets[0])
	if !s.Writes() {
		c.match(v.row())
		return progress{}
	}
	for v.Xmax != 0 && v.Xmax != t.ID {
		if d.IsRunning(v.Xmax) && s.SkipLocked {
			return progress{}
		}
		if d.IsRunning(v.Xmax) {
			return progress{blockers: []XID{v.Xmax}, key: v.Key}
		}
		if v.LockOnly {
			break
		}
		next := d.Version(v.Next)
		if t.Level >= sql.RepeatableRead && d.Options.Bug != NoFirstUpdaterWins {
			env.Note("%s changed %s after %s's snapshot. The first updater wins, so %s aborts.", v.Xmax.String(), v.Key, t.ID.String(), t.ID.String())
			if next == nil && !s.ForUpdate {
				return failed(concurrent("delete"))
			}
			return failed(concurrent("update"))
		}
		if next == nil {
			env.Note("%s skips %s: %s has deleted it.", t.ID.String(), v.Key, v.Xmax.String())
			c.Items = append(c.Items, anomaly.Item{Row: v.Row, Version: v.Next})
			return progress{}
		}
		env.Note("%s evaluates its statement again on the version of %s that %s committed.", t.ID.String(), v.Key, v.Xmax.String())
		v, c.Targets[0] = next, next.ID
	}
	if v.Superseded() {
		return progress{} // only NoFirstUpdaterWins gets here: it sees an old version of a row that it has itself replaced
	}
	v.Xmax, v.LockOnly, t.Touched = t.ID, true, with(t.Touched, v.ID)
	if !s.Where.Matches(v.Key, v.Value, v.Text) { // the newer version no longer qualifies, but stays locked
		c.Items = append(c.Items, anomaly.Item{Row: v.Row, Version: v.ID})
		return progress{}
	}
	if c.match(v.row()); s.ForUpdate {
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
	d.SIREADs = slices.DeleteFunc(d.SIREADs, func(l SIREAD) bool { return l == SIREAD{t.ID, tuple} }) // the write lock covers it
	d.replace(t, v, after)
	return progress{}
}
