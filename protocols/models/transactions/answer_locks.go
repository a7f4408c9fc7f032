package transactions

import (
	"slices"
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/models/transactions/internal/db"
)

// behindPrepared finds a live session that waits for a prepared transaction, directly or behind other waiters.
func (s *server) behindPrepared(blocked []engine.NodeID) (engine.NodeID, *db.Txn) {
	for _, id := range blocked {
		t := s.txnOf(id)
		if t == nil {
			continue
		}
		for reached, i := slices.Clone(t.WaitsFor), 0; i < len(reached); i++ {
			blocker := s.db.Txn(reached[i])
			if s.db.IsPrepared(blocker.ID) {
				return id, blocker
			}
			for _, x := range blocker.WaitsFor {
				if !slices.Contains(reached, x) {
					reached = append(reached, x)
				}
			}
		}
	}
	return 0, nil
}

// explainPrepared concludes that t is prepared and unresolved. waiter is a session that it blocks, or 0.
func explainPrepared(a *engine.Answer, s *server, t *db.Txn, waiter engine.NodeID) {
	gid := shorten(gidOf(t), maxQuoted)
	if waiter != 0 {
		a.Conclude(engine.Degraded, "Blocked", "% is blocked by the unresolved prepared transaction %", waiter, gid)
	} else {
		a.Conclude(engine.Degraded, "In doubt", "The prepared transaction % is still unresolved", gid)
	}
	a.Explain("It keeps any locks that it took, even if its session ends or the server restarts.")
	a.Explain("Only COMMIT PREPARED % or ROLLBACK PREPARED % ends it, from any session.", gid, gid)
	if others := len(s.db.Prepared) - 1; others > 0 {
		a.Explain("pg_prepared_xacts lists %.", say.Count(others, "other", "others"))
	}
	preparation := a.Past.Remembered(prepareTopic).Last(of(t.ID))
	if step := a.Past.Remembered(stepTopic).Last(of(t.ID)); !t.Recovered || waiter == 0 {
		a.Because(step, "", "%", step.Text)
	}
	a.Because(preparation, engine.AtName("locks"), "% prepares as %, so the server can no longer abort it", t.ID.String(), gid)
	if t.Recovered {
		a.Because(lastAtServer(a, "restart"), engine.At(databaseID), "The server restarts, and recovers % and its locks from disk", t.ID.String())
	}
	if c, ok := engine.Find[*client](&a.Global, waiter); ok {
		a.Because(a.Past.Sent(Query{}).Last(func(m engine.Moment) bool { return m.Node == waiter }), "", "% sends %", waiter, shorten(plainLine(c.query), maxQuoted))
	}
	a.Because(a.Past.Present(), engine.AtName("locks"), "No session has committed % or rolled it back", gid)
}

// explainCanceled concludes with a statement that has failed without a deadlock or a serialization failure ending its transaction: it gave
// up on a lock, or a savepoint contained the error.
func explainCanceled(a *engine.Answer, s *server, failure engine.Moment) {
	victim := db.XID(failure.N)
	code, message, _ := strings.Cut(failure.Text, ": ")
	switch code {
	case db.LockNotAvailable, db.QueryCanceled:
		a.Conclude(engine.Good, "Wait canceled", "% failed instead of waiting any longer for a lock", victim.String())
	default:
		a.Conclude(engine.Good, "No anomaly", "A statement of % failed after a savepoint, and no anomaly committed", victim.String())
	}
	a.Explain("Its session got error %: %.", code, message)
	if s.db.IsRunning(victim) {
		a.Explain("The transaction is still open, with the locks that it took before its savepoint.")
	}
	other := a.Past.Remembered(stepTopic).Before(failure).Last(func(m engine.Moment) bool { return m.N != failure.N })
	a.Because(other, "", "%", other.Text)
	a.Because(failure, engine.AtName("locks"), "% gets error %", victim.String(), code)
	becauseSteps(a, a.Past.Remembered(commitTopic).From(failure), 2)
	becauseAccepting(a)
}

// explainOrphan is for a transaction that the server has aborted because its connection closed.
func explainOrphan(a *engine.Answer, orphan engine.Moment) {
	victim := db.XID(orphan.N)
	a.Conclude(engine.Good, "Session lost", "The server aborted %'s transaction, and released its locks", orphan.Text)
	step := a.Past.Remembered(stepTopic).Last(of(victim))
	a.Because(step, "", "%", step.Text)
	a.Because(orphan, engine.AtName("locks"), "The connection closes, so the server aborts %", victim.String())
	becauseSteps(a, a.Past.Remembered(commitTopic).From(orphan), 1)
	becauseAccepting(a)
}

func explainIdle(a *engine.Answer, ended engine.Moment) {
	victim := db.XID(ended.N)
	a.Conclude(engine.Good, "Rolled back", "The server ended %'s idle session, and released its locks", ended.Text)
	a.Explain("% was open without a statement for idle_in_transaction_session_timeout.", victim.String())
	step := a.Past.Remembered(stepTopic).Last(of(victim))
	a.Because(step, "", "%", step.Text)
	a.Because(ended, engine.AtName("locks"), "The timeout expires, so the server aborts %", victim.String())
	becauseAccepting(a)
}

func explainBlocked(a *engine.Answer, id engine.NodeID) {
	c, ok := engine.Find[*client](&a.Global, id)
	if !ok || len(c.waiting.For) == 0 {
		return
	}
	a.Conclude(engine.Degraded, "Blocked", "% is waiting for % to release %", id, db.Names(c.waiting.For), c.waiting.Key)
	a.Explain("A transaction holds its locks until it commits or aborts.")
	holder := a.Past.Remembered(stepTopic).Last(of(c.waiting.For[0]))
	a.Because(holder, "", "%", holder.Text)
	a.Because(a.Past.Sent(Query{}).Last(func(m engine.Moment) bool { return m.Node == id }), "", "% sends %", id, shorten(plainLine(c.query), maxQuoted))
	a.Because(a.Past.Present(), engine.AtName("locks"), "The statement still waits for its lock")
}
