package db

import (
	"slices"
	"strconv"

	"quorumlab/protocols/engine/order"
	"quorumlab/protocols/stores/transactions/internal/anomaly"
	"quorumlab/protocols/stores/transactions/internal/sql"
)

// A progress says why a statement stopped. The zero value means that it is complete.
type progress struct {
	err      sql.Error
	blockers []XID
	key      string // what it waits for
}

func failed(err sql.Error) progress { return progress{err: err} }
func (p progress) stopped() bool    { return p.err.Failed() || p.blockers != nil }

// start begins a statement that accesses the table.
func (d *DB) start(t *Txn, s sql.Statement, env Env) {
	var p progress
	if s.Kind == sql.Insert {
		p.err = d.room(t)
	}
	switch {
	case s.Writes() && t.ReadOnly:
		command := s.Kind.String()
		if s.Locks() {
			command += " " + s.Clause()
		}
		p.err = sql.Error{Code: "25006", Message: "cannot execute " + command + " in a read-only transaction"}
	case !s.Simple():
		p.err = sql.Error{Code: "0A000", Message: "this statement is not supported by this model"}
	case t.Command == MaxStatements:
		p.err = limitExceeded("a transaction can run at most %d statements", MaxStatements)
	case s.SkipLocked && d.Options.Control == Locking:
		p.err = sql.Error{Code: "0A000", Message: "SKIP LOCKED is not supported under two-phase locking"}
	case d.Options.Control == Locking && (s.NoWait || s.Locks() && s.Mode != sql.ForUpdate):
		p.err = needsMVCC("a locking clause other than FOR UPDATE")
	case p.stopped():
	default:
		if t.Command == 0 {
			t.NeverWrites = t.ReadOnly
		}
		if t.Command == 0 || t.Level <= sql.ReadCommitted {
			t.Snapshot = d.Clock
		}
		if s.Kind == sql.Insert {
			row, err := s.NewRow(0, nil)
			if s.Where.Keys = []string{row.Key}; err.Failed() {
				d.fail(t, err, env)
				return
			}
		}
		t.Command++
		t.Cursor = Cursor{Statement: s}
		if d.Options.Control == MVCC {
			p = d.openScan(t, env)
		}
	}
	if p.stopped() {
		d.fail(t, p.err, env)
		return
	}
	d.resume(t, env)
}

// resume runs t's statement until it completes, fails or has to wait.
func (d *DB) resume(t *Txn, env Env) {
	p := d.attempt(t, env)
	for p.blockers != nil && d.wound(t, p, env) {
		p = d.attempt(t, env)
	}
	switch {
	case p.blockers != nil:
		d.wait(t, p, env)
	case p.err.Failed():
		d.fail(t, p.err, env)
	case len(t.Cursor.Rows) > MaxMatches:
		d.fail(t, limitExceeded("a statement can match at most %d rows", MaxMatches), env)
	default:
		d.complete(t, env)
	}
}

func (d *DB) attempt(t *Txn, env Env) progress {
	switch d.Options.Control {
	case Locking:
		return d.runLocking(t)
	case Optimistic:
		return d.runOptimistic(t)
	}
	return d.runMVCC(t, env)
}

func (d *DB) complete(t *Txn, env Env) {
	c, s := &t.Cursor, d.Session(t.Session)
	read := anomaly.Read{Where: c.Statement.Where, Snapshot: t.Snapshot, Items: c.Items, Unique: c.Statement.Kind == sql.Insert}
	if d.Options.Control == Locking || d.Options.Control == MVCC && read.Unique {
		read.Snapshot = d.Clock
	}
	read.Unlocked = d.Options.Control == MVCC && t.Level == sql.Serializable && c.Statement.OnConflict == sql.DoNothing
	r := d.result(&c.Statement, c.Rows)
	if r.Err.Failed() {
		d.fail(t, r.Err, env)
		return
	}
	if keys, n := read.Where.Keys, c.Statement.Limit; keys != nil && n != 0 && !c.Statement.Grouped && len(r.Rows) == n { // the scan stopped at its last row
		read.Where.Keys = keys[:slices.Index(keys, r.Rows[n-1].Key)+1]
	}
	t.Reads = append(t.Reads, read)
	t.Cursor = Cursor{}
	d.stopWaiting(t)
	if s.Status == Idle {
		r = d.commit(t, r, env)
	}
	d.reply(s, t, r, env)
}

// match adds a row that satisfies the search condition to the statement's result.
func (c *Cursor) match(r Row) {
	c.Rows = append(c.Rows, r)
	if r.Version != 0 {
		c.Items = append(c.Items, anomaly.Item{Row: r.ID, Version: r.Version, Matched: true})
	}
}

// sortByKey puts n things in index order. Things with equal keys keep their order, if there are few.
func (d *DB) sortByKey(n int, key func(int) string, swap func(i, j int)) {
	order.Sort(n, func(i, j int) bool { return d.Options.Table.KeyBefore(key(i), key(j)) }, swap)
}

// ordered puts rows in the order in which a SELECT returns them.
func (d *DB) ordered(s *sql.Statement, rows []Row) []Row {
	if s.Sorts() || s.Where.Keys != nil {
		d.sortByKey(len(rows), func(i int) string { return rows[i].Key }, func(i, j int) { rows[i], rows[j] = rows[j], rows[i] })
	}
	return rows
}

// limited returns the matching rows that are within a statement's LIMIT.
func (d *DB) limited(s *sql.Statement, rows []Row) []Row {
	if s.Limit == 0 || s.Grouped || len(rows) <= s.Limit {
		return rows
	}
	return d.ordered(s, rows)[:s.Limit]
}

// affected returns the rows that a write has inserted, updated or deleted, as RETURNING shows them.
func affected(s *sql.Statement, matched []Row) (rows []Row) {
	if s.Kind == sql.Insert && matched == nil {
		return []Row{{Key: s.Where.Keys[0], Value: inserted(s).N, Text: inserted(s).Text}}
	}
	for _, r := range matched {
		if after, _ := outcome(s, r); after.Exists {
			r.Value, r.Text = after.N, after.Text
		}
		if changes(s) {
			rows = append(rows, r)
		}
	}
	return rows
}

func (d *DB) result(s *sql.Statement, rows []Row) Result {
	r := Result{Tag: s.Kind.String() + " ", Rows: rows}
	if s.Kind == sql.Insert {
		r.Tag += "0 "
	}
	if s.Kind == sql.Select {
		d.ordered(s, rows)
	} else if rows = affected(s, rows); !s.Returning {
		r.Tag += strconv.Itoa(len(rows))
		return r
	}
	stored := make([]sql.Row, len(rows))
	for i, row := range rows {
		stored[i] = sql.Row{Key: row.Key, Value: row.Value, Text: row.Text}
	}
	if r.Columns, r.Cells, r.Err = s.Result(stored, nil); r.Err.Failed() {
		return r
	}
	r.Tag += strconv.Itoa(len(r.Cells))
	return r
}
