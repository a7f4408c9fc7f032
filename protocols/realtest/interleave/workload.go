package main

import (
	"fmt"
	"math/rand/v2"
	"strings"
)

// The table starts with keys 1 to 4. Statements use keys 1 to maxKey.
const (
	createTable = "CREATE TABLE kv (k integer PRIMARY KEY, v integer NOT NULL)"
	resetTable  = "TRUNCATE kv; INSERT INTO kv VALUES (1, 10), (2, 20), (3, 30), (4, 40)"
	maxKey      = 6
	maxSessions = 4
)

var levels = []string{"READ UNCOMMITTED", "READ COMMITTED", "REPEATABLE READ", "SERIALIZABLE"}

// A workload makes up the statements of one run.
type workload struct {
	*rand.Rand
	features
	level string // the default of every session
	mixed bool   // each transaction block picks its own level
	// keyed runs are mostly reads by key. They exercise tuple and page SIREAD locks, which a scan's lock on the table would hide.
	keyed   bool
	created []*table
	crashes bool // the server may crash while a transaction is prepared
	gids    int  // the prepared transactions named so far
}

// newWorkload takes turns: read committed, repeatable read, serializable twice, and mixed levels.
func newWorkload(seed uint64, f features) *workload {
	w := &workload{Rand: rand.New(rand.NewPCG(seed, 0)), level: levels[min(1+seed%5, 3)], mixed: seed%5 == 4, features: f}
	w.keyed = seed%5 == 3 || w.oneIn(5)
	w.crashes = f.prepared && w.oneIn(3)
	if f.tables {
		other := &others[w.IntN(len(others))]
		w.created = [][]*table{{&item}, {other}, {&item, other}}[w.IntN(3)]
		if other.sources != nil && w.created[0] == other { // they read item
			w.created = []*table{other, &item}
		}
	}
	return w
}

func (w *workload) oneIn(n int) bool { return w.IntN(n) == 0 }

func (w *workload) pick(choices ...string) string { return choices[w.IntN(len(choices))] }

// program returns a session's statements: a transaction block, and sometimes another or an autocommit statement before or after it.
func (w *workload) program() []string {
	statements := w.block()
	if w.timeouts && (!w.tables || w.oneIn(4)) {
		statements = append([]string{"SET " + w.lockTimeout()}, statements...)
	}
	switch w.IntN(8) {
	case 0:
		return append([]string{w.access()}, statements...)
	case 1:
		return append(statements, w.access())
	case 2:
		return append(statements, w.block()...)
	}
	return statements
}

func (w *workload) block() []string {
	statements, writes := []string{"BEGIN"}, false
	if w.mixed {
		level := "ISOLATION LEVEL " + levels[min(w.IntN(6), 3)]
		if statements[0] += " " + level; w.oneIn(5) {
			statements = []string{"BEGIN", "SET TRANSACTION " + level}
		}
	}
	var savepoints []string
	for range 2 + w.IntN(3) {
		statements = append(statements, w.controls(&savepoints)...)
		s := w.access()
		statements, writes = append(statements, s), writes || !strings.HasPrefix(s, "SELECT") || strings.Contains(s, " FOR ")
	}
	statements = append(statements, w.controls(&savepoints)...)
	if !writes && w.oneIn(2) || w.oneIn(100) {
		statements[0] += " READ ONLY"
	}
	if w.oneIn(10) {
		return append(statements, "ROLLBACK")
	}
	if w.prepared && !w.oneIn(3) {
		return append(statements, w.prepare())
	}
	return append(statements, "COMMIT")
}

// access returns a statement that reads or writes the table.
func (w *workload) access() string {
	switch {
	case w.tables:
		return w.tableAccess()
	case w.outbox && !w.oneIn(3):
		return w.outboxAccess()
	case w.rowLocks && w.oneIn(2), w.savepoints && w.oneIn(5), w.timeouts && w.oneIn(4), w.prepared && w.oneIn(6):
		return "SELECT * FROM kv" + w.where() + w.pick("", "", "", " ORDER BY k", " ORDER BY k LIMIT 1") + w.lockingClause()
	case (w.rowLocks || w.savepoints || w.timeouts || w.prepared) && w.oneIn(10):
		return w.upsert()
	}
	kind := w.IntN(15)
	if w.keyed && w.oneIn(3) {
		kind = 0
	}
	switch {
	case kind < 5:
		return "SELECT " + w.pick("*", "*", "*", "k", "v") + " FROM kv" + w.where() + w.pick("", "", "", " ORDER BY k")
	case kind < 6:
		return "SELECT " + w.pick("count(*)", "sum(v)") + " FROM kv" + w.where()
	case kind < 7:
		return "SELECT * FROM kv" + w.where() + w.pick("", "", " ORDER BY k") + " FOR UPDATE"
	case kind < 9:
		return fmt.Sprint("UPDATE kv SET v = ", 1+w.IntN(50), w.where())
	case kind < 12:
		return "UPDATE kv SET v = v " + w.pick("+ 1", "+ 7", "+ 10", "- 3", "- 10", "* 2") + w.where()
	case kind < 13 || kind < 14 && w.oneIn(2):
		return fmt.Sprintf("INSERT INTO kv VALUES (%d, %d)", maxKey-w.IntN(4), 1+w.IntN(50))
	}
	return "DELETE FROM kv" + w.where()
}

func (w *workload) where() string {
	switch {
	case w.keyed || !w.oneIn(3):
		if w.oneIn(6) {
			return " WHERE " + w.keyCondition() + " AND " + w.valueCondition()
		}
		return " WHERE " + w.keyCondition()
	case w.oneIn(6):
		return ""
	}
	return " WHERE " + w.valueCondition()
}

func (w *workload) keyCondition() string {
	key := func() int { return 1 + w.IntN(maxKey-w.IntN(2)) }
	switch w.IntN(10) {
	case 0:
		return fmt.Sprintf("k IN (%d, %d)", key(), key())
	case 1:
		return fmt.Sprintf("k IN (%d, %d, %d)", key(), key(), key())
	}
	return fmt.Sprint("k = ", key())
}

func (w *workload) valueCondition() string {
	if w.oneIn(6) {
		return "v % " + w.pick("2", "3") + " = " + w.pick("0", "1")
	}
	return "v " + w.pick("=", "<>", "<", "<=", ">", ">=") + " " + w.pick("10", "20", "30", "40")
}
