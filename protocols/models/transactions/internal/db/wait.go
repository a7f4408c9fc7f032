package db

import (
	"slices"
	"strings"

	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/models/transactions/internal/anomaly"
	"quorumlab/protocols/models/transactions/internal/sql"
)

// Names lists transactions for a sentence: "T1 and T2".
func Names(txns []XID) string {
	names := make([]string, len(txns))
	for i, x := range txns {
		names[i] = x.String()
	}
	return strings.Join(names, " and ")
}

func (d *DB) wait(t *Txn, p progress, env Env) {
	p.key = sql.RowName(p.key)
	if d.Options.Control != MVCC && slices.Equal(t.WaitsFor, p.blockers) {
		t.WaitKey = p.key
		return
	}
	if d.Options.Control == MVCC {
		d.stopWaiting(t) // it waits for another transaction now, at the back of that one's queue
	}
	if t.WaitsFor == nil {
		d.Waiters = append(d.Waiters, t.ID)
	}
	t.WaitsFor, t.WaitKey = p.blockers, p.key
	switch b := d.Txn(p.blockers[0]); {
	case t.Request.Queued:
		env.Note("%s blocks: it queues for %s behind %s.", t.ID.String(), p.key, Names(p.blockers))
	case b.PreparedAt != 0:
		env.Note("%s blocks: its lock on %s conflicts with %s, which is prepared as %s.", t.ID.String(), p.key, b.ID.String(), sql.QuoteLiteral(b.GID))
	default:
		env.Note("%s blocks: its lock on %s conflicts with %s.", t.ID.String(), p.key, Names(p.blockers))
	}
	env.Blocked(t.Session)
}

func (d *DB) stopWaiting(t *Txn) {
	t.WaitsFor, t.WaitKey = nil, ""
	d.Waiters = slices.DeleteFunc(d.Waiters, func(x XID) bool { return x == t.ID })
}

// abandon gives up t's statement.
func (d *DB) abandon(t *Txn) {
	d.stopWaiting(t)
	d.dequeue(t)
	t.Cursor, t.Request = Cursor{}, Request{}
}

// wound aborts the blockers that are younger than t, under wound-wait. It reports whether there were any. A prepared transaction
// can't be aborted, but it waits for nothing either.
func (d *DB) wound(t *Txn, p progress, env Env) (wounded bool) {
	for _, x := range p.blockers {
		if holder := d.Txn(x); d.Options.WoundWait && t.Priority < holder.Priority && holder.PreparedAt == 0 {
			env.Note("%s wounds %s: it is older, and needs the lock on %s.", t.ID.String(), x.String(), p.key)
			d.Session(holder.Session).Priority, wounded = holder.Priority, true
			d.cancel(holder, sql.Error{Code: SerializationFailure, Message: "transaction was wounded by an older transaction",
				Detail: say.Sprintf("%s needed its lock on %s.", t.ID.String(), sql.RowName(p.key)), Hint: retryHint}, env)
		}
	}
	if wounded {
		t.Request.endWait()
	}
	return wounded
}

// settle resumes the statements that can go on, and cleans up.
func (d *DB) settle(env Env) {
	for d.wake(env) || d.expire(env) {
	}
	d.vacuum()
}

// wake resumes waiters, and reports whether that may have released others.
func (d *DB) wake(env Env) bool {
	if d.Options.Control == Locking { // the lock manager serves waiters in order
		clock := d.Clock
		for _, x := range slices.Clone(d.Waiters) {
			t := d.Txn(x)
			if d.resume(t, env); t.WaitsFor == nil || d.Clock != clock {
				return true
			}
		}
		return false
	}
	// In PostgreSQL, the backends that wait for a transaction all wake when it ends, and race.
	d.updateTableWaits()
	var released []XID
	for _, x := range d.Waiters {
		if t := d.Txn(x); t.Request.Woken || !d.IsRunning(t.WaitsFor[0]) {
			released = append(released, x)
		}
	}
	if released == nil {
		return false
	}
	first := 0
	if len(released) > 1 {
		first = env.Choose(len(released))
	}
	t := d.Txn(released[first])
	t.Request.endWait()
	d.resume(t, env)
	return true
}

// expire aborts a transaction that has been open for so long that what is kept for it would grow without bound.
func (d *DB) expire(env Env) bool {
	if d.Clock-d.horizon() < MaxOverlap {
		return false
	}
	i := slices.IndexFunc(d.Txns, func(t Txn) bool { return t.State == anomaly.Running && t.PreparedAt == 0 })
	if i < 0 || d.Clock-d.Txns[i].Began < MaxOverlap {
		return false
	}
	t := &d.Txns[i]
	env.Note("%s is aborted: %d transactions have ended since it began.", t.ID.String(), MaxOverlap)
	d.cancel(t, limitExceeded("a transaction can stay open while at most %d others end", MaxOverlap), env)
	return true
}

// WaitCycle returns a cycle of the waits-for graph that starts at x, or nil.
func (d *DB) WaitCycle(x XID) []XID {
	var seen []XID
	var extend func(path []XID) []XID
	extend = func(path []XID) []XID {
		last := d.Txn(path[len(path)-1])
		if last.Request.Woken {
			return nil
		}
		for _, y := range last.WaitsFor {
			if y == x {
				return path
			}
			if !slices.Contains(seen, y) {
				seen = append(seen, y)
				if cycle := extend(append(path, y)); cycle != nil {
					return cycle
				}
			}
		}
		return nil
	}
	return extend([]XID{x})
}

// CheckDeadlock runs when a session has waited for deadlock_timeout. As in PostgreSQL, the transaction that finds a cycle is the victim.
func (d *DB) CheckDeadlock(session int, env Env) {
	s := d.Session(session)
	if s == nil || s.Txn == 0 || d.Txn(s.Txn).WaitsFor == nil {
		return
	}
	x := s.Txn
	cycle := d.WaitCycle(x)
	for tries := len(d.Queue); tries > 0 && d.reorder(cycle, env); tries-- {
		if cycle = d.WaitCycle(s.Txn); cycle == nil {
			d.settle(env)
			return
		}
	}
	for d.overtake(cycle, env) {
		if d.settle(env); !d.IsRunning(x) || d.Txn(x).WaitsFor == nil {
			return
		}
		cycle = d.WaitCycle(x)
	}
	if cycle == nil {
		env.Note("%s has waited for deadlock_timeout. It finds no cycle, and keeps waiting.", s.Txn.String())
		return
	}
	var waits []string
	for i, x := range cycle {
		waits = append(waits, say.Sprintf("%s waits for a lock on %s; blocked by %s.", x.String(), d.Txn(x).WaitKey, cycle[(i+1)%len(cycle)].String()))
	}
	env.Note("%s has waited for deadlock_timeout. It finds a cycle with %s, and aborts.", s.Txn.String(), Names(cycle[1:]))
	d.fail(d.Txn(s.Txn), sql.Error{Code: DeadlockDetected, Message: "deadlock detected", Detail: strings.Join(waits, "\n")}, env)
	d.settle(env)
}

// Expire cancels a session's statement, which has waited for LockTimeout or has run for StatementTimeout.
func (d *DB) Expire(session int, timeout sql.Parameter, env Env) {
	s := d.Session(session)
	if s == nil || s.Txn == 0 || d.Txn(s.Txn).WaitsFor == nil {
		return
	}
	t, err := d.Txn(s.Txn), sql.Error{Code: LockNotAvailable, Message: "canceling statement due to lock timeout"}
	if timeout == StatementTimeout {
		err = sql.Error{Code: QueryCanceled, Message: "canceling statement due to statement timeout"}
	}
	env.Note("%s's %s expires while it waits for %s to release %s.", t.ID.String(), timeout.String(), Names(t.WaitsFor), t.WaitKey)
	d.fail(t, err, env)
	d.settle(env)
}
