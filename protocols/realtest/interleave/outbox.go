package main

import "fmt"

// outboxAccess returns a statement with one of the clauses that an outbox needs: LIMIT, SKIP LOCKED, ON CONFLICT or RETURNING.
func (w *workload) outboxAccess() string {
	switch kind := w.IntN(10); {
	case kind < 4:
		return w.poll()
	case kind < 8:
		return w.upsert()
	}
	return w.pick("DELETE FROM kv", "UPDATE kv SET v = v + 10", "UPDATE kv SET v = 20") + w.where() + w.returning()
}

// poll returns a SELECT with a LIMIT, SKIP LOCKED or both.
func (w *workload) poll() string {
	where := w.where()
	if !w.keyed && w.oneIn(2) {
		where = ""
	} else if w.oneIn(2) { // enough keys for a LIMIT to stop the index scan early
		where = fmt.Sprintf(" WHERE k IN (%d, %d, %d)", 1+w.IntN(2), 3+w.IntN(2), 1+w.IntN(maxKey)) + w.pick("", " AND "+w.valueCondition())
	}
	query := "SELECT " + w.pick("*", "*", "k") + " FROM kv" + where + w.pick("", " ORDER BY k")
	if w.oneIn(6) {
		return query + " FOR UPDATE SKIP LOCKED"
	}
	return query + " LIMIT " + w.pick("1", "1", "2", "3") + w.pick("", " FOR UPDATE", " FOR UPDATE SKIP LOCKED", " FOR UPDATE SKIP LOCKED")
}

func (w *workload) upsert() string {
	insert := fmt.Sprintf("INSERT INTO kv VALUES (%d, %d) ON CONFLICT ", maxKey-w.IntN(3+w.IntN(4)), 1+w.IntN(50))
	action := w.pick("DO NOTHING", "(k) DO UPDATE SET v = "+w.pick("kv.v + 1", "excluded.v", "kv.v + excluded.v"))
	return insert + action + w.pick("", w.returning())
}

func (w *workload) returning() string { return " RETURNING " + w.pick("*", "*", "k", "v") }
