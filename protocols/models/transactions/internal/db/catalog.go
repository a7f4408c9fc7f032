package db

import (
	"slices"
	"strconv"
	"strings"

	"quorumlab/protocols/models/transactions/internal/anomaly"
	"quorumlab/protocols/models/transactions/internal/sql"
)

// The catalog is stored as rows, so commits, rollbacks and recovery treat DDL like any other write. A created table has a row whose Value
// is the table's OID and whose Text is its CREATE TABLE statement. A table of Options has no row until it is dropped.
var (
	catalogPrefix = sql.CreatedPrefix(0, "pg_class")
	createdPrefix = catalogPrefix + "+"
	droppedPrefix = catalogPrefix + "-"
)

// InCatalog reports whether a key is a catalog row's.
func InCatalog(key string) bool { return strings.HasPrefix(key, catalogPrefix) }

// A Catalog lists tables: the preset ones first, and then the created ones, oldest first.
type Catalog []sql.Table

// Named finds a table, or returns nil.
func (c Catalog) Named(name string) *sql.Table {
	if i := slices.IndexFunc(c, func(t sql.Table) bool { return t.Name == name }); i >= 0 {
		return &c[i]
	}
	return nil
}

// Of finds the table that a key or a prefix belongs to, or returns nil.
func (c Catalog) Of(key string) *sql.Table {
	if i := slices.IndexFunc(c, func(t sql.Table) bool { return t.Has(key) }); i >= 0 {
		return &c[i]
	}
	return nil
}

// Catalog returns the tables that t can use: the committed ones, with its own DDL applied. As in PostgreSQL, its snapshot does not matter.
// t may be nil.
func (d *DB) Catalog(t *Txn) Catalog {
	reader := Txn{Txn: anomaly.Txn{ID: -1}, Snapshot: d.Clock}
	if t != nil {
		reader.ID, reader.Command = t.ID, t.Command
	}
	return d.catalog(func(v *Version) bool { return d.Visible(&reader, v) })
}

// AllTables returns the committed tables, and those that running transactions have created.
func (d *DB) AllTables() Catalog {
	return d.catalog(func(v *Version) bool {
		if strings.HasPrefix(v.Key, droppedPrefix) {
			return !v.Aborted && !d.IsRunning(v.Xmin)
		}
		return !v.Aborted && (!v.Superseded() || d.IsRunning(v.Xmax))
	})
}

func (d *DB) catalog(counts func(*Version) bool) Catalog {
	tables := Catalog(d.Options.Tables)
	if tables == nil {
		tables = Catalog{d.Options.Table}
	}
	for _, i := range d.covered(&sql.Where{Prefix: catalogPrefix}) {
		v := &d.Heap[i]
		if !counts(v) {
			continue
		}
		if name, dropped := strings.CutPrefix(v.Key, droppedPrefix); dropped {
			tables = slices.DeleteFunc(slices.Clone(tables), func(t sql.Table) bool { return t.Name == name && t.Definition == nil })
			continue
		}
		tables = append(slices.Clip(tables), v.Defines...)
	}
	return tables
}

// CreatedIn returns the tables that the catalog rows among some rows define.
func CreatedIn(rows []Row) (tables Catalog) {
	for _, r := range rows {
		if strings.HasPrefix(r.Key, createdPrefix) {
			s, _ := sql.Parse(r.Text)
			s.Schema.Prefix = sql.CreatedPrefix(r.Value, s.Schema.Name)
			tables = append(tables, s.Schema)
		}
	}
	return tables
}

// Creator returns the transaction that created a table, or 0.
func (d *DB) Creator(table *sql.Table) XID {
	for _, i := range d.chain(createdPrefix + table.Name) {
		if v := &d.Heap[i]; sql.CreatedPrefix(v.Value, table.Name) == table.Prefix {
			return v.Xmin
		}
	}
	return 0
}

// WriteText describes a write for a sentence: "alice = 100". It is empty for a row that goes with its table.
func (c Catalog) WriteText(w *anomaly.Write) string {
	table := c.Of(w.Key)
	switch name := w.Key[min(len(createdPrefix), len(w.Key)):]; {
	case strings.HasPrefix(w.Key, createdPrefix) && w.After.Exists:
		return "the creation of table " + name
	case InCatalog(w.Key):
		return "the removal of table " + name
	case w.DDL || table == nil:
		return ""
	case !w.After.Exists:
		return "the deletion of " + sql.RowName(w.Key)
	case len(table.Columns())-len(table.KeyColumns()) != 1:
		return sql.RowName(w.Key) + " = (" + table.ValueText(w.After.N, w.After.Text) + ")"
	}
	return sql.RowName(w.Key) + " = " + table.ValueText(w.After.N, w.After.Text)
}

// define runs CREATE TABLE, DROP TABLE and TRUNCATE. The statement has its table locks.
func (d *DB) define(t *Txn, env Env) progress {
	c := &t.Cursor
	s := &c.Statement
	if s.Kind == sql.CreateTable {
		return d.createTable(t)
	}
	if s.RestartIdentity && d.Session(t.Session).Status != Idle {
		return failed(sql.Unsupported("RESTART IDENTITY in a transaction block"))
	}
	catalog := d.Catalog(t)
	for i, name := range s.Names {
		table := catalog.Named(name)
		switch {
		case table == nil && s.Kind == sql.Truncate:
			return failed(sql.Error{Code: "42P01", Message: `relation "` + name + `" does not exist`})
		case table == nil && !s.IfExists:
			return failed(sql.Error{Code: "42P01", Message: `table "` + name + `" does not exist`})
		case table == nil:
			c.Notices = append(c.Notices, `table "`+name+`" does not exist, skipping`)
		case !slices.Contains(s.Names[:i], name):
			if err := d.remove(t, table, env); err.Failed() {
				return failed(err)
			}
		}
	}
	return progress{}
}

// createTable waits for a transaction that is creating a table of the same name. PostgreSQL finds that one in a unique index of its catalog.
func (d *DB) createTable(t *Txn) progress {
	c := &t.Cursor
	name, catalog := c.Statement.Schema.Name, d.Catalog(t)
	exists := `relation "` + name + `" already exists`
	switch taken := catalog.Named(name); {
	case taken != nil && c.Pending: // it appeared during the wait
		return failed(sql.Error{Code: UniqueViolation, Message: `duplicate key value violates unique constraint "pg_type_typname_nsp_index"`,
			Detail: "Key (typname, typnamespace)=(" + name + ", 2200) already exists."})
	case taken != nil && c.Statement.IfExists:
		c.Notices = append(c.Notices, exists+", skipping")
		return progress{}
	case taken != nil && taken.Definition == nil:
		return failed(sql.Error{Code: "42P07", Message: exists, Hint: "The model starts with this table. Run DROP TABLE " + name + "; first."})
	case taken != nil:
		return failed(sql.Error{Code: "42P07", Message: exists})
	case len(d.AllTables()) >= MaxTables:
		return failed(limitExceeded("the database can hold at most %d tables", MaxTables))
	}
	c.Pending = true
	if _, p := d.holder(t, createdPrefix+name); p.stopped() {
		p.key = "table " + name
		return p
	}
	oid := d.LastVersion + 1
	d.create(t, createdPrefix+name, anomaly.Value{Exists: true, N: oid, Text: c.Statement.Schema.Create()})
	t.Exempt(oid)
	t.Tables = append(t.Tables, TableLock{Table: sql.CreatedPrefix(oid, name), Name: name, Exclusive: true, Command: t.Command})
	return progress{}
}

// remove deletes all of a table's rows, whatever t's snapshot. DROP TABLE also takes the table out of the catalog.
func (d *DB) remove(t *Txn, table *sql.Table, env Env) sql.Error {
	var targets []Target
	for _, l := range d.SIREADs {
		if l.Target.Table == table.Prefix {
			targets = with(targets, l.Target)
		}
	}
	if err := d.conflictIn(t, "table "+table.Name, env, targets...); err.Failed() {
		return err
	}
	whole := sql.Where{Prefix: table.Prefix}
	positions := slices.DeleteFunc(d.covered(&whole), func(i int) bool { return !d.Heap[i].Latest() })
	if len(positions) > MaxMatches {
		return limitExceeded("a statement can match at most %d rows", MaxMatches)
	}
	s := &t.Cursor.Statement
	switch {
	case s.Kind == sql.Truncate && s.RestartIdentity:
		d.Sequences = slices.DeleteFunc(d.Sequences, func(q Sequence) bool { return q.Table == table.Prefix })
	case s.Kind == sql.Truncate:
	case table.Definition == nil:
		t.Exempt(d.create(t, droppedPrefix+table.Name, anomaly.Value{Exists: true}).Row)
	default:
		v, _ := d.holder(t, createdPrefix+table.Name)
		d.replace(t, v, effect{})
		t.Exempt(v.Row)
	}
	t.Buffer = slices.DeleteFunc(slices.Clone(t.Buffer), func(b Change) bool { return whole.Covers(b.Key) })
	for _, i := range positions {
		v := &d.Heap[i]
		d.replace(t, v, effect{})
		if t.Exempt(v.Row); d.Options.Control == Optimistic {
			t.Exclusive = with(t.Exclusive, v.Key)
		}
	}
	return sql.Error{}
}

// truncatedSince reports whether a transaction has truncated a table and committed after t's snapshot. TRUNCATE is not MVCC-safe: the table
// then appears empty.
func (d *DB) truncatedSince(t *Txn, table string) bool {
	for i := range d.Txns {
		if other := &d.Txns[i]; other.State == anomaly.Committed && other.Ended > t.Snapshot && other.locksTable(table, true) {
			return true
		}
	}
	return false
}

// A Sequence supplies the values of a serial column. As in PostgreSQL, a rollback does not return them.
type Sequence struct {
	Table        string // its prefix
	Column, Last int
}

func (d *DB) nextValue(table string, column int) int {
	i := slices.IndexFunc(d.Sequences, func(q Sequence) bool { return q.Table == table && q.Column == column })
	if i < 0 {
		tables := d.AllTables()
		d.Sequences = slices.DeleteFunc(d.Sequences, func(q Sequence) bool { return tables.Of(q.Table) == nil })
		i, d.Sequences = len(d.Sequences), append(d.Sequences, Sequence{Table: table, Column: column})
	}
	d.Sequences[i].Last++
	return d.Sequences[i].Last
}

// rowNumber returns the key of a new row in a table that has no primary key.
func (d *DB) rowNumber(prefix string) string {
	last := 0
	note := func(key string) {
		if number, found := strings.CutPrefix(key, prefix); found {
			n, _ := strconv.Atoi(number)
			last = max(last, n)
		}
	}
	for _, i := range d.covered(&sql.Where{Prefix: prefix}) {
		note(d.Heap[i].Key)
	}
	for i := range d.Txns {
		for _, key := range d.Txns[i].Exclusive { // of rows that are still buffered
			note(key)
		}
	}
	return prefix + strconv.Itoa(last+1)
}
