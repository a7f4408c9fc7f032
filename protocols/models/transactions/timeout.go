package transactions

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/models/transactions/internal/db"
	"quorumlab/protocols/models/transactions/internal/sql"
)

// A timeout is a session's lock_timeout, statement_timeout or idle_in_transaction_session_timeout.
type timeout struct {
	Client    engine.NodeID
	Parameter sql.Parameter
}

func (t timeout) timer() any {
	switch t.Parameter {
	case db.LockTimeout:
		return lockTimeout{t.Client}
	case db.StatementTimeout:
		return statementTimeout{t.Client}
	}
	return idleTimeout{t.Client}
}

// startTimer starts or restarts a timeout, unless it is off in the session.
func (s *step) startTimer(b *backend, p sql.Parameter) {
	if t, after := (timeout{b.Client, p}), s.db.Timeout(b.Client.Index(), p); after > 0 {
		if s.out.SetTimer(t.timer(), after); !slices.Contains(s.timeouts, t) {
			s.timeouts = append(s.timeouts, t)
		}
	}
}

func (s *step) stopTimers(b *backend) {
	s.timeouts = slices.DeleteFunc(s.timeouts, func(t timeout) bool {
		if t.Client == b.Client {
			s.out.CancelTimer(t.timer())
		}
		return t.Client == b.Client
	})
}

// timeWait runs whenever a statement begins a wait. Only waits take time, so the first one starts statement_timeout, while lock_timeout
// applies to each. If the two are equal, statement_timeout has begun earlier.
func (s *step) timeWait(b *backend) {
	if !slices.Contains(s.timeouts, timeout{b.Client, db.StatementTimeout}) {
		s.startTimer(b, db.StatementTimeout)
	}
	if session := b.Client.Index(); s.db.Timeout(session, db.LockTimeout) != s.db.Timeout(session, db.StatementTimeout) {
		s.startTimer(b, db.LockTimeout)
	}
}

// expire cancels a waiting statement. As in PostgreSQL, a deadlock check that is due at the same moment comes first.
func (s *step) expire(b *backend, p sql.Parameter) {
	session := b.Client.Index()
	if b.CheckDue && p == db.LockTimeout && s.db.Timeout(session, db.DeadlockTimeout) == s.db.Timeout(session, p) {
		b.CheckDue = false
		s.out.CancelTimer(deadlockTimeout{b.Client})
		s.db.CheckDeadlock(session, s)
	}
	s.db.Expire(session, p, s)
}

// endIdle ends a session after idle_in_transaction_session_timeout.
func (s *step) endIdle(b *backend) {
	s.out.Send(b.Client, Fatal{Conn: b.Conn, Error: sql.Error{Code: "25P03", Message: "terminating connection due to idle-in-transaction timeout"}})
	if t := s.txnOf(b.Client); t != nil {
		s.out.Remember(idleTopic, b.Client.String(), int64(t.ID))
	}
	s.close(b, "has been idle in a transaction for idle_in_transaction_session_timeout")
}
