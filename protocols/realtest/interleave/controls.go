package main

import (
	"fmt"
	"slices"
	"strings"
)

// The values of lock_timeout, as SHOW prints them. deadlock_timeout is between the first two.
const (
	shortTimeout = "5ms"   // expires before the next statement is sent
	longTimeout  = "600ms" // expires when the recorder sleeps
	neverExpires = "1h"
)

// rarity thins out each feature in the mix, where they would otherwise leave few transactions that commit.
func (w *workload) rarity() int {
	if w.tables {
		return 5
	}
	return 2
}

func (w *workload) lockingClause() string {
	mode := w.pick(" FOR UPDATE", " FOR NO KEY UPDATE", " FOR SHARE", " FOR SHARE", " FOR KEY SHARE")
	if !w.rowLocks {
		return mode
	}
	return mode + w.pick("", "", "", " NOWAIT", " SKIP LOCKED")
}

func (w *workload) lockTimeout() string {
	return "lock_timeout = " + w.pick("'"+shortTimeout+"'", "5", "'"+longTimeout+"'", "'"+longTimeout+"'", "'"+neverExpires+"'", "0")
}

// controls returns what a block runs between two accesses. savepoints are the names that it has defined, outermost first.
func (w *workload) controls(savepoints *[]string) (statements []string) {
	if w.timeouts && w.oneIn(3*w.rarity()) {
		statements = append(statements, w.pick("SET LOCAL "+w.lockTimeout(), "SET LOCAL "+w.lockTimeout(), "SET "+w.lockTimeout(), "RESET lock_timeout"))
	}
	if !w.savepoints {
		return statements
	}
	if n := len(*savepoints); n > 0 && w.oneIn(2) {
		name := (*savepoints)[w.IntN(n)]
		for (*savepoints)[n-1] != name { // a name that is used twice means the newer savepoint
			n--
		}
		if w.oneIn(3) {
			statements, *savepoints = append(statements, "RELEASE "+name), (*savepoints)[:n-1]
		} else {
			statements, *savepoints = append(statements, "ROLLBACK TO "+name), (*savepoints)[:n]
		}
	} else if w.oneIn(100) {
		statements = append(statements, w.pick("RELEASE", "ROLLBACK TO")+" c")
	}
	if w.oneIn(w.rarity()) {
		name := w.pick("a", "b")
		statements, *savepoints = append(statements, "SAVEPOINT "+name), append(*savepoints, name)
	}
	return statements
}

// prepare names a new transaction, or now and then one that may still be prepared.
func (w *workload) prepare() string {
	if w.gids == 0 || !w.oneIn(15) {
		w.gids++
	}
	return fmt.Sprintf("PREPARE TRANSACTION 'g%d'", w.gids)
}

// decide returns the coordinator's statement for a PREPARE TRANSACTION.
func (w *workload) decide(prepare string) string {
	return w.pick("COMMIT", "COMMIT", "COMMIT", "ROLLBACK") + " PREPARED" + strings.TrimPrefix(prepare, "PREPARE TRANSACTION")
}

// blockEnd returns the index of the statement that ends the current transaction block.
func blockEnd(todo []string) int {
	return slices.IndexFunc(todo, func(sql string) bool {
		return sql == "COMMIT" || sql == "ROLLBACK" || strings.HasPrefix(sql, "PREPARE")
	})
}
