package db

import (
	"slices"

	"quorumlab/protocols/models/transactions/internal/anomaly"
	"quorumlab/protocols/models/transactions/internal/sql"
)

// A TableLock lasts until its transaction ends, under every kind of concurrency control. DDL takes it in ACCESS EXCLUSIVE mode. The modes
// of the other statements conflict only with that one, so the model doesn't tell them apart.
type TableLock struct {
	Table     string // its prefix
	Name      string
	Exclusive bool
	Command   int // that took it; a rollback to an earlier savepoint releases it
}

func (t *Txn) locksTable(table string, exclusive bool) bool {
	return slices.ContainsFunc(t.Tables, func(l TableLock) bool { return l.Table == table && (l.Exclusive || !exclusive) })
}

// tablesUsed names the existing tables that a statement needs.
func tablesUsed(s *sql.Statement) []string {
	switch {
	case s.Kind == sql.CreateTable:
		return nil
	case s.Names != nil:
		return s.Names
	case s.Query != nil:
		return []string{s.Schema.Name, s.Query.Schema.Name}
	}
	return []string{s.Schema.Name}
}

// lockTables takes the table locks of t's statement, in the order in which it names the tables.
func (d *DB) lockTables(t *Txn) progress {
	c := &t.Cursor
	catalog := d.Catalog(t)
	for _, name := range tablesUsed(&c.Statement) {
		table := catalog.Named(name)
		if table == nil {
			continue
		}
		l := TableLock{Table: table.Prefix, Name: name, Exclusive: c.Statement.Kind > sql.Delete, Command: t.Command}
		if t.locksTable(l.Table, l.Exclusive) {
			continue
		}
		c.Wants = l
		if blockers := d.tableBlockers(t); blockers != nil {
			return progress{blockers: blockers, key: "table " + name}
		}
		t.Tables, c.Wants = append(t.Tables, l), TableLock{}
	}
	return progress{}
}

// tableHolders returns the transactions whose locks conflict with the one that t wants.
func (d *DB) tableHolders(t *Txn) (holders []XID) {
	l := &t.Cursor.Wants
	for i := range d.Txns {
		if other := &d.Txns[i]; other != t && other.State == anomaly.Running && other.locksTable(l.Table, !l.Exclusive) {
			holders = append(holders, other.ID)
		}
	}
	return holders
}

// tableBlockers adds the queue to tableHolders: even a SELECT waits behind a DROP TABLE that is itself waiting.
func (d *DB) tableBlockers(t *Txn) []XID {
	c := &t.Cursor
	if holders := d.tableHolders(t); holders != nil || c.Overtakes || t.locksTable(c.Wants.Table, false) {
		return holders
	}
	for _, x := range d.Waiters {
		if x == t.ID {
			break
		}
		if l := d.Txn(x).Cursor.Wants; l.Name != "" && l.Table == c.Wants.Table && (l.Exclusive || c.Wants.Exclusive) {
			return []XID{x}
		}
	}
	return nil
}

// updateTableWaits brings the waits for table locks up to date, and ends those that are over.
func (d *DB) updateTableWaits() {
	for _, x := range d.Waiters {
		if t := d.Txn(x); t.Cursor.Wants.Name != "" {
			blockers := d.tableBlockers(t)
			if t.Request.Woken = blockers == nil; blockers != nil {
				t.WaitsFor = blockers
			}
		}
	}
}

// overtake resolves a cycle of waits without an abort, if one of its transactions only queues behind another waiter. PostgreSQL's deadlock
// detector also reorders the queue then.
func (d *DB) overtake(cycle []XID, env Env) bool {
	for _, x := range cycle {
		if t := d.Txn(x); t.Cursor.Wants.Name != "" && d.tableHolders(t) == nil {
			env.Note("%s moves ahead of %s in the queue for %s, which avoids a deadlock.", x.String(), Names(t.WaitsFor), t.WaitKey)
			t.Cursor.Overtakes = true
			return true
		}
	}
	return false
}
