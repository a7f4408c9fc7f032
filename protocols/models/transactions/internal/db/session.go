package db

import (
	"slices"

	"quorumlab/protocols/models/transactions/internal/anomaly"
	"quorumlab/protocols/models/transactions/internal/sql"
)

// Exec runs a session's next statement, and then the statements that this unblocks. The session must have had the result of its last one.
// Outside a transaction block, a statement is a transaction of its own.
func (d *DB) Exec(session int, statement sql.Statement, env Env) {
	s := d.connect(session)
	kind := statement.Kind
	ends := kind == sql.Commit || kind == sql.Rollback || kind == sql.Prepare
	switch pending := s.Pending; {
	case pending.Failed() && kind != sql.Rollback:
		if s.Pending, s.Status = (sql.Error{}), InFailedTransaction; ends {
			s.Status = Idle
		}
		d.reply(s, nil, Result{Err: pending}, env)
	case kind == sql.Prepare && d.Options.Control != MVCC:
		d.reject(session, needsMVCC(kind.String()), env)
	case ends:
		d.endBlock(s, kind, &statement.Control, env)
	case s.Status == InFailedTransaction && kind != sql.RollbackTo:
		d.reply(s, nil, Result{Err: sql.Error{Code: InFailedSQL, Message: "current transaction is aborted, commands ignored until end of transaction block"}}, env)
	case kind == sql.Savepoint || kind == sql.Release || kind == sql.RollbackTo:
		d.savepoint(s, kind, statement.Control.Name, env)
	case kind == sql.CommitPrepared || kind == sql.RollbackPrepared:
		d.resolve(s, kind, statement.Control.Name, env)
	case s.Txn == 0 && (kind == sql.Begin || kind >= sql.Select) && statement.Schema.Name != preparedXacts && d.forgotten() != nil:
		err := limitExceeded("at most %d transactions can end while one is prepared", maxWhilePrepared)
		err.Detail = "Commit or roll back the prepared transaction " + sql.QuoteLiteral(d.forgotten().GID) + "."
		d.reject(session, err, env)
	case kind < sql.Select:
		d.configure(s, kind, &statement.Control, env)
	default:
		if s.Txn == 0 {
			d.begin(s)
		}
		d.start(d.Txn(s.Txn), statement, env)
	}
	d.settle(env)
}

func (d *DB) connect(session int) *Session {
	if d.Session(session) == nil {
		d.Sessions = append(d.Sessions, Session{ID: session})
	}
	return d.Session(session)
}

// Disconnect ends a session and aborts its transaction. A blocked statement gets no result.
func (d *DB) Disconnect(session int, env Env) {
	if s := d.Session(session); s != nil && s.Txn != 0 {
		d.end(d.Txn(s.Txn), anomaly.Aborted, env)
	}
	d.Sessions = slices.DeleteFunc(d.Sessions, func(s Session) bool { return s.ID == session })
	d.settle(env)
}

func (d *DB) reply(s *Session, t *Txn, r Result, env Env) {
	if r.Status = s.Status; t != nil {
		r.Txn, r.Level = t.ID, t.Level
	}
	env.Done(s.ID, r)
}

func (d *DB) begin(s *Session) {
	d.LastXID++
	t := Txn{Txn: anomaly.Txn{ID: d.LastXID, Session: s.ID, Began: d.Clock}, Priority: d.LastXID, ReadOnly: s.Settings.Current.ReadOnly}
	if s.Priority != 0 {
		t.Priority = s.Priority
	}
	d.setLevel(&t, d.defaultLevel(s))
	d.Txns = append(d.Txns, t)
	s.Txn, s.Priority = t.ID, 0
}

func (d *DB) setLevel(t *Txn, level sql.Level) {
	if d.Options.Control == Optimistic {
		level = sql.Serializable // it has no other
	}
	t.Level, t.Forbids = level, Forbids(d.Options.Control, level)
}

// configure runs BEGIN, SET, RESET and SHOW.
func (d *DB) configure(s *Session, kind sql.Kind, c *sql.Control, env Env) {
	r := Result{Tag: kind.String()}
	if c.Start {
		r.Tag = "START TRANSACTION"
	}
	if kind == sql.Begin && s.Txn == 0 {
		d.begin(s)
		s.Status = InTransaction
	} else if kind == sql.Begin {
		r.Warning = "there is already a transaction in progress"
	}
	switch t := d.Txn(s.Txn); {
	case kind == sql.Show:
		r.Columns, r.Cells = []string{c.Parameter.String()}, [][]string{{d.show(s, c.Parameter)}}
	case kind == sql.Set || kind == sql.Reset:
		r.Warning, r.Err = d.set(s, c)
	case kind == sql.SetDefault:
		s.change(c.Local, func(to *Settings) {
			if to.ReadOnly = c.ReadOnly || to.ReadOnly && !c.ReadWrite; c.Level != sql.DefaultLevel {
				to.Level = c.Level
			}
		})
	case t == nil:
		r.Warning = "SET TRANSACTION can only be used in transaction blocks"
	default:
		r.Err = d.setModes(t, c)
	}
	if r.Err.Failed() {
		d.reject(s.ID, r.Err, env)
		return
	}
	d.reply(s, d.Txn(s.Txn), r, env)
}

// endBlock runs COMMIT, ROLLBACK and PREPARE TRANSACTION.
func (d *DB) endBlock(s *Session, kind sql.Kind, c *sql.Control, env Env) {
	t, r := d.Txn(s.Txn), Result{Tag: "ROLLBACK"}
	switch {
	case s.Status == Idle && c.Chain:
		r = Result{Err: needsBlock(kind.String() + " AND CHAIN")}
	case s.Status == Idle:
		if r.Warning = "there is no transaction in progress"; kind == sql.Commit {
			r.Tag = "COMMIT"
		}
	case t == nil: // it has already aborted
	case kind == sql.Rollback || s.Status == InFailedTransaction:
		d.end(t, anomaly.Aborted, env)
	case kind == sql.Prepare:
		r = d.prepare(s, t, c.Name, env)
	default:
		r = d.commit(t, Result{Tag: "COMMIT"}, env)
	}
	s.Status, s.Pending = Idle, sql.Error{}
	if c.Chain && !r.Err.Failed() {
		d.begin(s)
		if s.Status = InTransaction; t != nil {
			next := d.Txn(s.Txn)
			d.setLevel(next, t.Level)
			next.ReadOnly = t.ReadOnly
		}
	}
	d.reply(s, t, r, env)
}

// commit returns r, or the error that aborted t instead.
func (d *DB) commit(t *Txn, r Result, env Env) Result {
	var err sql.Error
	switch d.Options.Control {
	case MVCC:
		err = d.precommit(t, env)
	case Optimistic:
		err = d.validate(t, env)
	}
	if err.Failed() {
		d.end(t, anomaly.Aborted, env)
		return Result{Err: err}
	}
	d.end(t, anomaly.Committed, env)
	return r
}

// reject gives a session an error for a statement that has not started.
func (d *DB) reject(session int, err sql.Error, env Env) {
	if s := d.Session(session); s.Txn != 0 && s.Status != InFailedTransaction {
		d.fail(d.Txn(s.Txn), err, env)
	} else {
		d.reply(s, nil, Result{Err: err}, env)
	}
}

// fail aborts t, or only its innermost subtransaction, and gives its session the error. As in PostgreSQL, the locks go at once, not at
// ROLLBACK.
func (d *DB) fail(t *Txn, err sql.Error, env Env) {
	s := d.Session(t.Session)
	if n := len(t.Savepoints); n > 0 {
		d.rollBackTo(t, n-1)
	} else {
		d.end(t, anomaly.Aborted, env)
	}
	if s.Status == InTransaction {
		s.Status = InFailedTransaction
	}
	d.reply(s, t, Result{Err: err}, env)
}

// cancel aborts a whole transaction on behalf of another. If it is between statements, the next one gets the error.
func (d *DB) cancel(t *Txn, err sql.Error, env Env) {
	if t.Savepoints = nil; t.WaitsFor != nil {
		d.fail(t, err, env)
		return
	}
	d.Session(t.Session).Pending = err
	d.end(t, anomaly.Aborted, env)
}

func (d *DB) end(t *Txn, state anomaly.State, env Env) {
	d.Clock++
	t.State, t.Ended = state, d.Clock
	t.Horizon = d.horizon()
	if t.PreparedAt == 0 {
		s := d.Session(t.Session)
		s.Txn = 0
		s.Settings.finish(state == anomaly.Committed)
	}
	d.abandon(t)
	d.releaseSSI(t)
	if state == anomaly.Aborted {
		d.undo(t, 0)
	}
	d.unlock(t)
	if state == anomaly.Aborted || d.Options.Control != Optimistic {
		t.Exclusive = nil // later validations need a committed write set
	}
	record := t.Txn
	t.Reads, t.Writes, t.Shared, t.Predicates, t.Buffer = nil, nil, nil, nil, nil
	t.Savepoints, t.Released, t.Undone, t.Order = nil, nil, nil, 0
	env.Ended(record)
}
