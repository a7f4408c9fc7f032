package db

import (
	"slices"

	"quorumlab/protocols/models/transactions/internal/anomaly"
	"quorumlab/protocols/models/transactions/internal/sql"
)

// MaxSavepoints is how deep subtransactions can nest.
const MaxSavepoints = 32

// A Savepoint is an open subtransaction, with what its rollback restores. Versions and row locks carry their command's number, which
// says whether they came after it.
type Savepoint struct {
	Name    string
	Command int // the last one before it
	Order   int // see Txn.Order
	ID      XID // for the columns xmin and xmax; 0 until it writes or locks

	Reads    int
	Writes   []anomaly.Write
	ReadOnly bool
	Settings Scoped
}

// A span is the commands of a subtransaction.
type span struct{ After, Through int }

func within(spans []span, command int) bool {
	return slices.ContainsFunc(spans, func(s span) bool { return s.After < command && command <= s.Through })
}

// since adds the commands after one to a list of spans.
func (t *Txn) since(spans []span, after int) []span {
	if after == t.Command {
		return spans
	}
	return append(spans, span{after, t.Command})
}

// currentID returns the ID that t stores in a version's header: its innermost subtransaction's, or its own. As in PostgreSQL, a
// subtransaction gets its ID when it first needs one.
func (d *DB) currentID(t *Txn) XID {
	id := t.ID
	for i := range t.Savepoints {
		p := &t.Savepoints[i]
		if p.ID == 0 {
			d.LastXID++
			p.ID = d.LastXID
		}
		id = p.ID
	}
	return id
}

func cloneWrites(writes []anomaly.Write) []anomaly.Write {
	writes = slices.Clone(writes)
	for i := range writes {
		writes[i].Intermediate = slices.Clone(writes[i].Intermediate)
	}
	return writes
}

// savepoint runs SAVEPOINT, RELEASE and ROLLBACK TO. A name means the newest savepoint that has it.
func (d *DB) savepoint(s *Session, kind sql.Kind, name string, env Env) {
	t, i := d.Txn(s.Txn), -1
	for n := 0; t != nil && n < len(t.Savepoints); n++ {
		if t.Savepoints[n].Name == name {
			i = n
		}
	}
	switch {
	case s.Status == Idle:
		d.reject(s.ID, needsBlock(kind.String()), env)
	case d.Options.Control != MVCC:
		d.reject(s.ID, needsMVCC(kind.String()), env)
	case kind == sql.Savepoint && len(t.Savepoints) == MaxSavepoints:
		d.fail(t, limitExceeded("a transaction can have at most %d open savepoints", MaxSavepoints), env)
	case kind == sql.Savepoint:
		t.Savepoints = append(t.Savepoints, Savepoint{Name: name, Command: t.Command, Reads: len(t.Reads), Writes: cloneWrites(t.Writes),
			ReadOnly: t.ReadOnly, Settings: s.Settings})
		d.reply(s, t, Result{Tag: "SAVEPOINT"}, env)
	case i < 0:
		d.reject(s.ID, sql.Error{Code: "3B001", Message: `savepoint "` + name + `" does not exist`}, env)
	case kind == sql.Release:
		t.ReadOnly = t.Savepoints[i].ReadOnly
		d.release(t, i, env)
		d.reply(s, t, Result{Tag: "RELEASE"}, env)
	default:
		d.rollBackTo(t, i)
		s.Status = InTransaction
		d.reply(s, t, Result{Tag: "ROLLBACK"}, env)
	}
}

// release commits savepoint i and those inside it. As in PostgreSQL, a statement that waits for one of them then waits for the whole
// transaction, even if an outer savepoint is rolled back.
func (d *DB) release(t *Txn, i int, env Env) {
	if i >= len(t.Savepoints) {
		return
	}
	after := t.Savepoints[i].Command
	t.Savepoints, t.Released = t.Savepoints[:i], t.since(t.Released, after)
	for _, w := range d.waitersAfter(t, after) {
		w.Request.Command = 0
		env.Blocked(w.Session)
	}
}

// rollBackTo aborts savepoint i and those inside it, and starts it again. SIREAD locks and rw-conflicts stay, because the client has
// seen what was read.
func (d *DB) rollBackTo(t *Txn, i int) {
	p := &t.Savepoints[i]
	d.abandon(t)
	t.Undone = t.since(t.Undone, p.Command)
	d.undo(t, p.Command)
	d.unlock(t)
	t.Tables = slices.DeleteFunc(t.Tables, func(l TableLock) bool { return l.Command > p.Command })
	for _, w := range d.waitersAfter(t, p.Command) {
		w.Request.Woken = true
	}
	for n := p.Reads; n < len(t.Reads); n++ { // an INSERT takes no SIREAD lock, and its write no longer protects what it read
		t.Reads[n].Unlocked = t.Reads[n].Unlocked || t.Reads[n].Unique && t.Level == sql.Serializable
	}
	t.Writes, t.ReadOnly, d.Session(t.Session).Settings = cloneWrites(p.Writes), p.ReadOnly, p.Settings
	p.Command, p.Order, p.ID, t.Savepoints = t.Command, 0, 0, t.Savepoints[:i+1]
}

// waitersAfter returns the transactions that wait for a subtransaction of t that ran a later command.
func (d *DB) waitersAfter(t *Txn, command int) (waiters []*Txn) {
	for _, x := range d.Waiters {
		if w := d.Txn(x); w.WaitsFor[0] == t.ID && w.Request.Command > command {
			waiters = append(waiters, w)
		}
	}
	return waiters
}

// undo makes the writes of t's commands after one invisible.
func (d *DB) undo(t *Txn, after int) {
	for _, id := range t.Touched {
		v := d.Version(id)
		if v == nil { // an earlier rollback left it to vacuum
			continue
		}
		v.Aborted = v.Aborted || v.Xmin == t.ID && v.Cmin > after
		if v.Xmax == t.ID && v.Superseded() && v.Cmax > after {
			v.Xmax, v.Cmax, v.Next = 0, 0, 0
		}
	}
}
