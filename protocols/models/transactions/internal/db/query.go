package db

import (
	"slices"

	"quorumlab/protocols/models/transactions/internal/anomaly"
	"quorumlab/protocols/models/transactions/internal/sql"
)

// Query parses a statement against the session's catalog, and runs it as [DB.Exec] does. An error in the text aborts the transaction, as any
// error does. SQL that is outside the model leaves the transaction as it was, because PostgreSQL might have run it.
func (d *DB) Query(session int, text string, env Env) {
	s := d.connect(session)
	t := d.Txn(s.Txn)
	statement, err := d.parse(t, text)
	switch {
	case !err.Failed():
		d.Exec(session, statement, env)
	case err.Unmodeled():
		d.reply(s, t, Result{Err: err}, env)
	case statement.Kind != 0 && (s.Status == InFailedTransaction || s.Pending.Failed() || d.changing(t, statement.Names)):
		d.Exec(session, sql.Statement{Kind: sql.Select, Source: text, Names: statement.Names}, env) // it fails or waits before it needs more
	default:
		d.reject(session, err, env)
		d.settle(env)
	}
}

// changing reports whether a transaction other than t is dropping or truncating one of the tables.
func (d *DB) changing(t *Txn, names []string) bool {
	catalog := d.Catalog(t)
	for i := range d.Txns {
		other := &d.Txns[i]
		if other != t && other.State == anomaly.Running && slices.ContainsFunc(catalog, func(table sql.Table) bool {
			return slices.Contains(names, table.Name) && other.locksTable(table.Prefix, true)
		}) {
			return true
		}
	}
	return false
}
