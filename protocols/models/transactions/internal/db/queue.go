package db

import (
	"slices"

	"quorumlab/protocols/engine/order"
	"quorumlab/protocols/models/transactions/internal/sql"
)

// A TupleLock is a place in the queue for a version. A statement holds it only while it waits for the version's lockers, which keeps later
// waiters behind it. A request that conflicts with no locker doesn't queue, so sharers can overtake a waiting writer.
type TupleLock struct {
	Version int
	Txn     XID
	Mode    sql.LockMode
	Granted bool
}

func (d *DB) place(x XID) int {
	return slices.IndexFunc(d.Queue, func(l TupleLock) bool { return l.Txn == x })
}

func (d *DB) enqueue(t *Txn, v *Version, mode sql.LockMode) {
	if d.place(t.ID) < 0 {
		d.Queue = append(d.Queue, TupleLock{Version: v.ID, Txn: t.ID, Mode: mode})
		d.Queue[len(d.Queue)-1].Granted = d.ahead(t) == nil
	}
}

func (d *DB) dequeue(t *Txn) {
	if i := d.place(t.ID); i >= 0 {
		version := d.Queue[i].Version
		d.Queue = slices.Delete(d.Queue, i, i+1)
		d.serve(version)
	}
}

// ahead returns the transactions that keep t from getting its tuple lock: the conflicting holders, and then the earlier waiters.
func (d *DB) ahead(t *Txn) []XID {
	at := d.place(t.ID)
	if at < 0 || d.Queue[at].Granted {
		return nil
	}
	var holders, waiters []XID
	for i, l := range d.Queue {
		switch own := d.Queue[at]; {
		case l.Version != own.Version || !l.Mode.Conflicts(own.Mode):
		case l.Granted:
			holders = append(holders, l.Txn)
		case i < at:
			waiters = append(waiters, l.Txn)
		}
	}
	return append(holders, waiters...)
}

// serve grants a version's tuple lock to the waiters that can have it now.
func (d *DB) serve(version int) {
	for i := range d.Queue {
		if l := &d.Queue[i]; l.Version == version && !l.Granted {
			t := d.Txn(l.Txn)
			ahead := d.ahead(t)
			if l.Granted = ahead == nil; t.Request.Queued && l.Granted {
				t.Request.Woken = true
			} else if t.Request.Queued {
				t.WaitsFor = ahead
			}
		}
	}
}

// races reports whether a version's waiters ignore their order. If they and its lockers all exclude each other, and none has a
// lock_timeout, each waits for the locker directly, and they race when it ends. PostgreSQL's queue allows only some of those orders.
func (d *DB) races(v *Version) bool {
	return !slices.ContainsFunc(v.Lockers, func(l Locker) bool { return l.Mode <= sql.ForShare && d.Holds(l) }) &&
		!slices.ContainsFunc(d.Queue, func(l TupleLock) bool {
			return l.Version == v.ID && (l.Mode <= sql.ForShare || d.Timeout(d.Txn(l.Txn).Session, LockTimeout) != 0)
		})
}

// reorder breaks a cycle of waits without an abort, if it includes a waiter that is only behind another waiter. It moves that one ahead.
func (d *DB) reorder(cycle []XID, env Env) bool {
	for i, x := range cycle {
		blocker := cycle[(i+1)%len(cycle)]
		if from, to := d.place(x), d.place(blocker); d.Txn(x).Request.Queued && !d.Queue[to].Granted {
			l := d.Queue[from]
			env.Note("The deadlock check moves %s ahead of %s in the queue for %s.", x.String(), blocker.String(), d.Txn(x).WaitKey)
			d.Queue = order.Insert(slices.Delete(d.Queue, from, from+1), to, l)
			d.serve(l.Version)
			return true
		}
	}
	return false
}
