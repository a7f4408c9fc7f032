package db

import (
	"quorumlab/protocols/engine/order"
	"quorumlab/protocols/models/transactions/internal/anomaly"
	"quorumlab/protocols/models/transactions/internal/sql"
)

// A Checkpoint is what survives a crash: the committed rows, and the counters that keep IDs unique.
type Checkpoint struct {
	Rows        []Row // in physical order, including the catalog's
	Clock       int
	LastXID     XID
	LastVersion int
}

// Load makes the checkpoint of a new table. Only the rows' keys and values are used.
func Load(rows []Row) Checkpoint {
	c := Checkpoint{LastVersion: len(rows)}
	for i, r := range rows {
		c.Rows = append(c.Rows, Row{Key: r.Key, Value: r.Value, Text: r.Text, ID: i + 1, Version: i + 1})
	}
	return c
}

// Open starts a server from a checkpoint.
func Open(o Options, c Checkpoint) DB {
	d := DB{Options: o, Clock: c.Clock, LastXID: c.LastXID, LastVersion: c.LastVersion}
	for _, r := range c.Rows {
		d.store(Version{ID: r.Version, Row: r.ID, Key: r.Key, Value: r.Value, Text: r.Text, Xmin: r.Writer})
	}
	return d
}

// Checkpoint returns the committed state.
func (d *DB) Checkpoint() Checkpoint {
	rows := append(d.Committed(sql.Where{}), d.Committed(sql.Where{Prefix: sql.Created})...)
	order.Sort(len(rows), func(i, j int) bool { return rows[i].Version < rows[j].Version }, func(i, j int) { rows[i], rows[j] = rows[j], rows[i] })
	return Checkpoint{Rows: rows, Clock: d.Clock, LastXID: d.LastXID, LastVersion: d.LastVersion}
}

// Committed returns the committed rows that a condition covers, in physical order.
func (d *DB) Committed(w sql.Where) (rows []Row) {
	reader := Txn{Txn: anomaly.Txn{ID: -1}, Snapshot: d.Clock}
	for _, i := range d.covered(&w) {
		if v := &d.Heap[i]; d.Visible(&reader, v) {
			rows = append(rows, v.row())
		}
	}
	return rows
}

// Written returns the row that a committed write leaves, unless it is a deletion.
func Written(writer XID, w *anomaly.Write) Row {
	return Row{Key: w.Key, Value: w.After.N, Text: w.After.Text, ID: w.Row, Version: w.Version, Writer: writer}
}
