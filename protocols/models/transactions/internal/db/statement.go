package db

import (
	"slices"
	"strconv"
	"strings"

	"quorumlab/protocols/models/transactions/internal/anomaly"
	"quorumlab/protocols/models/transactions/internal/sql"
)

// A Cursor is a statement's progress. It can be resumed, because a statement may block in the middle of a scan or of an INSERT's rows.
type Cursor struct {
	Statement sql.Statement
	Into      *sql.Statement // an INSERT, while its query runs as the Statement

	Wants     TableLock // the table lock that it waits for
	Overtakes bool      // it may pass the queue for that lock
	Open      bool      // it has its table locks and its snapshot

	Scanning  bool
	Truncated bool      // the table was truncated after the snapshot
	Index     []entry   // rows found in the index and not yet visited
	Targets   []int     // matching versions not yet processed
	Found     int       // the first target as the snapshot has it, once work on that target has begun
	FoundXmax int       // that version's xmax before the statement locked it
	Planned   effect    // on the first target
	Err       sql.Error // of a row that the scan reaches after Targets

	Next     int     // the INSERT's current row
	New      sql.Row // that row's content, if Pending
	Pending  bool
	Inserted int // a new version, while its key is checked for uniqueness

	Items    []anomaly.Item
	Rows     []Row     // that matched
	Output   []sql.Row // of a SELECT
	Affected []Row     // inserted and updated rows as they are now, and deleted ones
	Notices  []string
}

// An entry is a row in the index.
type entry struct {
	Key string
	Row int
}

// A progress says why a statement stopped. The zero value means that it is complete.
type progress struct {
	err      sql.Error
	blockers []XID
	key      string // what it waits for
}

func failed(err sql.Error) progress { return progress{err: err} }
func (p progress) stopped() bool    { return p.err.Failed() || p.blockers != nil }

// start begins a statement that is not a control statement.
func (d *DB) start(t *Txn, s sql.Statement, env Env) {
	if t.Command == MaxStatements {
		d.fail(t, limitExceeded("a transaction can run at most %d statements", MaxStatements), env)
		return
	}
	if t.Command == 0 { // the first snapshot comes before any wait for a table lock
		t.NeverWrites, t.Snapshot = t.ReadOnly, d.Clock
	}
	t.Command++
	t.Cursor = Cursor{Statement: s}
	d.resume(t, env)
}

// open takes the statement's table locks, and then its snapshot.
func (d *DB) open(t *Txn) progress {
	c := &t.Cursor
	s := &c.Statement
	if c.Wants.Name != "" { // the tables may have changed during the wait
		again, err := sql.Parse(s.Source, d.Catalog(t)...)
		if !err.Failed() {
			*s = again
		} else if !d.changing(t, tablesUsed(s)) {
			return failed(err)
		}
		c.Wants = TableLock{}
	}
	if p := d.lockTables(t); p.stopped() {
		return p
	}
	if c.Open = true; t.Level <= sql.ReadCommitted || t.Command == 1 && d.Options.Control == Optimistic {
		t.Snapshot = d.Clock
	}
	if s.Writes() && t.ReadOnly {
		command := s.Kind.String()
		if s.Locks() {
			command += " " + s.Clause()
		}
		return failed(sql.Error{Code: "25006", Message: "cannot execute " + command + " in a read-only transaction"})
	}
	if s.Query != nil {
		into := *s
		*s, c.Into = *into.Query, &into
	}
	switch {
	case d.Options.Control != Locking:
	case s.SkipLocked:
		return failed(needsMVCC("SKIP LOCKED"))
	case s.NoWait || s.Locks() && s.Mode != sql.ForUpdate:
		return failed(needsMVCC("a locking clause other than FOR UPDATE"))
	}
	return progress{}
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
	c := &t.Cursor
	if !c.Open {
		if p := d.open(t); p.stopped() {
			return p
		}
	}
	switch {
	case c.Statement.Kind > sql.Delete:
		return d.define(t, env)
	case c.Statement.Kind == sql.Insert:
		return d.insert(t, env)
	}
	if p := d.scan(t, env); p.stopped() || c.Into == nil {
		return p
	}
	rows := c.Output
	*c = Cursor{Statement: *c.Into, Open: true}
	if err := c.Statement.Fill(rows, d.functions(t)); err.Failed() {
		return failed(err)
	}
	return d.insert(t, env)
}

// scan runs a SELECT, an UPDATE or a DELETE.
func (d *DB) scan(t *Txn, env Env) (p progress) {
	c := &t.Cursor
	switch s := &c.Statement; {
	case s.Where.Never || s.Enough(0):
		return p
	case s.Schema.Name == "":
		matches, err := s.Where.Test(sql.Row{})
		if matches {
			c.Output = []sql.Row{{}}
		}
		return failed(err)
	case s.Schema.Name == preparedXacts && s.Schema.Definition != nil:
		return d.scanPrepared(t)
	case d.Options.Control == Locking:
		p = d.runLocking(t)
	case d.Options.Control == Optimistic:
		p = d.runOptimistic(t)
	default:
		p = d.runMVCC(t, env)
	}
	if !p.stopped() {
		d.recordScan(t)
	}
	return p
}

// recordScan adds a finished scan to t's history.
func (d *DB) recordScan(t *Txn) {
	c := &t.Cursor
	s := &c.Statement
	read := anomaly.Read{Where: s.Where, Snapshot: t.Snapshot, Items: c.Items, Columns: columnsRead(s)}
	if d.Options.Control == Locking {
		read.Snapshot = d.Clock
	}
	if n := len(c.Rows); s.Enough(n) { // it stopped at its last row
		last := c.Rows[n-1]
		if v := d.Version(c.Found); v != nil {
			last = v.row()
		}
		if keys := s.Where.Keys; sorts(s) {
			read.Top = &anomaly.Top{Query: *s, Last: last.stored()}
		} else if keys != nil {
			read.Where.Keys = keys[:slices.Index(keys, last.Key)+1]
		}
	}
	t.Reads = append(t.Reads, read)
}

// partial returns some of a table's columns, for the checker. In a table with one column besides its key, and in one whose CHECK
// constraints may connect the columns, the unit is the row.
func partial(table *sql.Table, mask uint64) anomaly.Columns {
	def := table.Definition
	if def == nil || len(def.Columns)-len(def.Key) < 2 || def.Checks != nil {
		return anomaly.Columns{}
	}
	return anomaly.Columns{Partial: true, Mask: mask}
}

// columnsRead is partial for the columns that a statement uses.
func columnsRead(s *sql.Statement) anomaly.Columns {
	mask := s.Reads()
	for _, i := range s.Schema.KeyColumns() {
		mask |= 1 << i
	}
	if s.Schema.Definition == nil || mask == 1<<len(s.Schema.Definition.Columns)-1 {
		return anomaly.Columns{}
	}
	return partial(&s.Schema, s.Reads())
}

func (d *DB) complete(t *Txn, env Env) {
	r, s := d.result(t), d.Session(t.Session)
	if r.Err.Failed() {
		d.fail(t, r.Err, env)
		return
	}
	t.Cursor = Cursor{}
	d.stopWaiting(t)
	if s.Status == Idle {
		r = d.commit(t, r, env)
	}
	d.reply(s, t, r, env)
}

func (d *DB) result(t *Txn) Result {
	c := &t.Cursor
	s := &c.Statement
	r := Result{Tag: s.Kind.String(), Rows: c.Rows, Warning: strings.Join(c.Notices, "\n")}
	if s.Kind > sql.Delete {
		return r
	}
	count := len(c.Affected)
	for i := 0; s.Returning && i < count; i++ {
		c.Output = append(c.Output, d.shown(c.Affected[i]))
	}
	if s.Kind == sql.Select || s.Returning {
		var err sql.Error
		if r.Columns, r.Cells, err = s.Result(c.Output, d.functions(t)); err.Failed() {
			return Result{Err: err}
		}
		if count = len(r.Cells); s.Schema.Name == "" || s.Schema.Definition != nil || s.Query != nil {
			r.Numeric = s.Numeric()
		}
	}
	if s.Kind == sql.Insert {
		r.Tag += " 0"
	}
	r.Tag += " " + strconv.Itoa(count)
	return r
}

// match adds a row that satisfies the search condition to the statement's result.
func (c *Cursor) match(r Row) {
	c.Rows = append(c.Rows, r)
	if r.Version != 0 {
		c.Items = append(c.Items, anomaly.Item{Row: r.ID, Version: r.Version, Matched: true})
	}
}

// sorts reports whether a statement needs all of its rows before it knows the first. An index scan returns them in key order.
func sorts(s *sql.Statement) bool { return s.Sorts() && !(s.Where.Keys != nil && s.InKeyOrder()) }

// sorted puts rows in the order of ORDER BY.
func (d *DB) sorted(t *Txn, rows []Row) ([]Row, sql.Error) {
	shown := make([]sql.Row, len(rows))
	for i, r := range rows {
		shown[i] = d.shown(r)
	}
	order, err := t.Cursor.Statement.Sort(shown, d.functions(t))
	result := make([]Row, len(order))
	for i, from := range order {
		result[i] = rows[from]
	}
	return result, err
}

func (r Row) stored() sql.Row { return sql.Row{Key: r.Key, Value: r.Value, Text: r.Text} }

// shown adds a row's system columns.
func (d *DB) shown(r Row) sql.Row {
	shown := r.stored()
	shown.Xmin = int(r.Writer)
	if v := d.Version(r.Version); v != nil {
		shown.Xmin, shown.Xmax = int(max(v.Xmin, v.ShownXmin)), v.ShownXmax()
	}
	return shown
}

// functions answers the SQL functions of a statement. It implements sql.Session.
type functions struct {
	d *DB
	t *Txn
}

func (d *DB) functions(t *Txn) sql.Session { return functions{d, t} }

func (f functions) Setting(name string) (string, sql.Error) { return f.d.Setting(f.t.Session, name) }
func (f functions) TransactionID() int                      { return int(f.t.ID) }

func (f functions) NextValue(column int) int {
	return f.d.nextValue(f.t.Cursor.Statement.Schema.Prefix, column)
}
