package db

import (
	"slices"

	"quorumlab/protocols/engine/order"
	"quorumlab/protocols/models/transactions/internal/anomaly"
	"quorumlab/protocols/models/transactions/internal/sql"
)

// RowLocks are the locks in a version's header. Several of them make a multixact.
type RowLocks struct {
	Lockers     []Locker // by Order, including the writer; one that has ended may stay while another runs
	KeysUpdated bool     // one of them took ForUpdate, so a write conflicts with ForKeyShare
	RawXmax     int      // the last value stored in xmax: a transaction's ID or a multixact's
}

// A Locker is a transaction or subtransaction that has locked a version.
type Locker struct {
	Txn     XID
	Command int
	Order   int
	Mode    sql.LockMode
}

// A Request is a statement's progress in locking a row.
type Request struct {
	Sleeping bool     // it has begun to wait for the row's lockers
	Awaited  []Locker // those that conflicted then, for which it waits one at a time
	Followed bool     // the row is a newer version than the snapshot's
	Chaining bool     // it is a SELECT that has waited for the row's writer
	Fetching bool     // it has yet to find the newest version

	// The current wait.
	Command int  // of the blocker's open subtransaction; 0 if it waits for the whole transaction
	Queued  bool // it waits for the tuple lock
	Woken   bool // it is over, although the blocker still runs
}

func (r *Request) endWait() { r.Command, r.Queued, r.Woken = 0, false, false }

// ShownXmax is the system column xmax. As in PostgreSQL, it stays after its transaction has ended.
func (v *Version) ShownXmax() int {
	if v.RawXmax == 0 {
		return int(v.Xmax)
	}
	return v.RawXmax
}

// Holds reports whether a lock is still in force.
func (d *DB) Holds(l Locker) bool {
	t := d.Txn(l.Txn)
	return t != nil && t.State == anomaly.Running && !within(t.Undone, l.Command)
}

// holders returns the locks in force on a version.
func (d *DB) holders(v *Version) (held []Locker) {
	for _, l := range v.Lockers {
		if d.Holds(l) {
			held = append(held, l)
		}
	}
	return held
}

// HeldMode returns the strongest lock that a transaction has on a version, or 0.
func (d *DB) HeldMode(x XID, v *Version) (mode sql.LockMode) {
	for _, l := range v.Lockers {
		if l.Txn == x && d.Holds(l) {
			mode = max(mode, l.Mode)
		}
	}
	return mode
}

// conflicts returns the locks that keep t from locking a version.
func (d *DB) conflicts(t *Txn, v *Version, mode sql.LockMode) (found []Locker) {
	for _, l := range v.Lockers {
		if l.Txn != t.ID && l.Mode.Conflicts(mode) && d.Holds(l) {
			found = append(found, l)
		}
	}
	return found
}

// assign numbers t and its open subtransactions when they first write or lock, and returns the innermost one's number.
func (d *DB) assign(t *Txn) (innermost int) {
	number := func(n *int) {
		if *n == 0 {
			d.LastOrder++
			*n = d.LastOrder
		}
		innermost = *n
	}
	number(&t.Order)
	for i := range t.Savepoints {
		number(&t.Savepoints[i].Order)
	}
	return innermost
}

// addLocker adds t's lock to a version, like compute_new_xmax_infomask.
func (d *DB) addLocker(t *Txn, v *Version, mode sql.LockMode) {
	own, held := Locker{t.ID, t.Command, d.assign(t), mode}, d.holders(v)
	if len(held) == 1 && held[0].Order == own.Order {
		own.Mode, held = max(mode, held[0].Mode), nil
	}
	at := Search(len(held), func(i int) bool { return held[i].Order > own.Order })
	v.Lockers, v.RawXmax, t.Touched = order.Insert(held, at, own), int(d.currentID(t)), with(t.Touched, v.ID)
	v.KeysUpdated = slices.ContainsFunc(v.Lockers, func(l Locker) bool { return l.Mode == sql.ForUpdate })
	if len(v.Lockers) > 1 || v.Superseded() {
		d.LastMultiXact++
		v.RawXmax = d.LastMultiXact
	}
	if !v.Superseded() {
		v.Xmax, v.LockOnly = t.ID, true
	}
}

// unlock tidies the versions that t has locked, after it or one of its subtransactions has ended.
func (d *DB) unlock(t *Txn) {
	for _, id := range t.Touched {
		if v := d.Version(id); v != nil {
			d.tidy(v)
		}
	}
}

func (d *DB) tidy(v *Version) {
	var holder XID
	if i := slices.IndexFunc(v.Lockers, d.Holds); i >= 0 {
		holder = v.Lockers[i].Txn
	} else {
		v.Lockers = nil
	}
	if !v.Superseded() {
		v.Xmax, v.LockOnly = holder, holder != 0
	}
}

// waitFor makes t wait for the transaction that ran a command, or for its subtransaction if that is still open.
func (d *DB) waitFor(t *Txn, x XID, command int, key string) progress {
	if b := d.Txn(x); len(b.Savepoints) > 0 && command > b.Savepoints[0].Command && !within(b.Released, command) {
		t.Request.Command = command
	}
	return progress{blockers: []XID{x}, key: key}
}

// replaced reports whether a committed transaction has updated or deleted a version.
func (d *DB) replaced(v *Version) bool { return v.Superseded() && !d.IsRunning(v.Xmax) }

// mustSleep reports whether a request has to take the tuple lock and wait. PostgreSQL decides this from the header's flags, so in a
// multixact a member that has ended can count.
func (d *DB) mustSleep(t *Txn, v *Version, mode sql.LockMode) bool {
	if !slices.ContainsFunc(v.Lockers, d.Holds) || mode <= d.HeldMode(t.ID, v) {
		return false
	}
	return d.conflicts(t, v, mode) != nil || mode > sql.ForKeyShare && d.replaced(v) ||
		mode <= sql.ForShare && slices.ContainsFunc(v.Lockers, func(l Locker) bool { return l.Mode.Conflicts(mode) })
}

// await waits until no other transaction has a conflicting lock on a version, as heap_lock_tuple and heap_update do. A transaction that
// already has a lock on it skips the queue, where it would deadlock with those that wait for it.
func (d *DB) await(t *Txn, v *Version, mode sql.LockMode) progress {
	for r := &t.Request; r.Sleeping || d.mustSleep(t, v, mode); {
		if !r.Sleeping {
			if r.Sleeping, r.Awaited = true, d.conflicts(t, v, mode); d.HeldMode(t.ID, v) == 0 {
				d.enqueue(t, v, mode)
			}
		}
		if ahead := d.ahead(t); ahead != nil && !d.races(v) {
			r.Queued = true
			return progress{blockers: ahead, key: v.Key}
		}
		if i := slices.IndexFunc(r.Awaited, d.Holds); i >= 0 {
			return d.waitFor(t, r.Awaited[i].Txn, r.Awaited[i].Command, v.Key)
		}
		if r.Sleeping, r.Awaited = false, nil; d.conflicts(t, v, mode) == nil {
			break
		}
	}
	return progress{}
}

// shareKeys extends a ForKeyShare lock to the newer versions of a row, unless a committed write has changed its key or deleted it.
func (d *DB) shareKeys(t *Txn, v *Version) (intact bool, p progress) {
	for v.Superseded() {
		if v.KeysUpdated || d.Version(v.Next) == nil {
			return false, progress{}
		}
		v = d.Version(v.Next)
		if c := d.conflicts(t, v, sql.ForKeyShare); c != nil {
			return false, d.waitFor(t, c[0].Txn, c[0].Command, v.Key)
		}
		if d.HeldMode(t.ID, v) == 0 && !(v.Superseded() && v.KeysUpdated) {
			d.addLocker(t, v, sql.ForKeyShare)
		}
	}
	return true, progress{}
}

// lockSuccessor locks the next version of a row that t has waited for, like heap_lock_updated_tuple. PostgreSQL does so even though the
// statement is about to fail. Where the waiters for FOR UPDATE race, t does not wait again: it fails as if it had run first.
func (d *DB) lockSuccessor(t *Txn, v *Version, mode sql.LockMode) progress {
	next := d.Version(v.Next)
	if next == nil || d.replaced(next) {
		return progress{}
	}
	if c := d.conflicts(t, next, mode); c == nil {
		d.lock(t, next, mode)
	} else if mode != sql.ForUpdate || !d.races(v) {
		return d.waitFor(t, c[0].Txn, c[0].Command, v.Key)
	}
	return progress{}
}

// A grant is the outcome of a request for a row lock.
type grant int

const (
	granted  grant = iota
	outdated       // a committed transaction has replaced the version
	busy           // the request has to wait, unless it has NOWAIT or SKIP LOCKED
	blocked        // it has to wait even then
)

// request gets t to the point where it may lock a version.
func (d *DB) request(t *Txn, v *Version, mode sql.LockMode) (grant, progress) {
	r := &t.Request
	if !r.Sleeping && !d.replaced(v) {
		r.Chaining = v.Superseded() && t.Cursor.Statement.Locks()
	}
	if p := d.await(t, v, mode); p.stopped() {
		return busy, p
	}
	current := !d.replaced(v)
	if !current && r.Chaining && mode > sql.ForKeyShare && t.Level >= sql.RepeatableRead {
		if p := d.lockSuccessor(t, v, mode); p.stopped() {
			return blocked, p
		}
	}
	if mode == sql.ForKeyShare {
		var p progress
		if current = d.HeldMode(t.ID, v) != 0; !current {
			if current, p = d.shareKeys(t, v); p.stopped() {
				return blocked, p
			}
		}
	}
	if d.dequeue(t); !current {
		return outdated, progress{}
	}
	return granted, progress{}
}

// lockRow locks the row that ON CONFLICT DO UPDATE has found, unless a committed transaction has replaced that version.
func (d *DB) lockRow(t *Txn, v *Version, mode sql.LockMode) (held bool, p progress) {
	g, p := d.request(t, v, mode)
	if g == granted {
		d.lock(t, v, mode)
	}
	return g == granted, p
}

func (d *DB) lock(t *Txn, v *Version, mode sql.LockMode) {
	if d.HeldMode(t.ID, v) < mode {
		d.addLocker(t, v, mode)
	}
}

// process reads, locks, updates or deletes the first target.
func (d *DB) process(t *Txn, env Env) progress {
	c := &t.Cursor
	if !c.Statement.Writes() {
		d.collect(t, d.Version(c.Targets[0]).row())
		return progress{}
	}
	p := d.lockNewest(t, env)
	if p.blockers == nil {
		d.dequeue(t)
		t.Request = Request{}
	}
	return p
}

// lockNewest locks the first target. At read committed it follows the committed updates to the newest version, like heapam_tuple_lock.
func (d *DB) lockNewest(t *Txn, env Env) progress {
	c, r := &t.Cursor, &t.Request
	s, v := &c.Statement, d.Version(c.Targets[0])
	mode := s.Mode
	if !s.Locks() {
		mode = d.writeMode(t, v)
		d.assign(t)
	}
	for !v.Superseded() || v.Xmax != t.ID { // only NoFirstUpdaterWins meets a version that it has itself replaced
		g, p := outdated, progress{}
		if r.Fetching = r.Fetching && v.Superseded(); !r.Fetching {
			g, p = d.request(t, v, mode)
		} else if d.IsRunning(v.Xmax) {
			g, p = busy, d.waitFor(t, v.Xmax, v.Cmax, v.Key)
		}
		switch {
		case g == busy && s.SkipLocked:
			return progress{}
		case g == busy && s.NoWait:
			return failed(d.notAvailable(t, p, env))
		case g >= busy:
			return p
		case g == granted && s.Locks():
			d.lock(t, v, mode)
			return d.modify(t, v, env)
		case g == granted:
			if r.Followed {
				d.lock(t, v, mode)
			}
			return d.change(t, v, mode, env)
		}
		next := d.Version(v.Next)
		if t.Level >= sql.RepeatableRead && d.Options.Bug != NoFirstUpdaterWins {
			env.Note("%s changed %s after %s's snapshot. The first updater wins, so %s aborts.", v.Xmax.String(), v.Key, t.ID.String(), t.ID.String())
			if next == nil && !s.Locks() {
				return failed(concurrent("delete"))
			}
			return failed(concurrent("update"))
		}
		if next == nil {
			env.Note("%s skips %s: %s has deleted it.", t.ID.String(), v.Key, v.Xmax.String())
			c.Items = append(c.Items, anomaly.Item{Row: v.Row, Version: v.Next})
			break
		}
		env.Note("%s evaluates its statement again on the version of %s that %s committed.", t.ID.String(), v.Key, v.Xmax.String())
		v, c.Targets[0], r.Followed, r.Fetching = next, next.ID, true, true
	}
	return progress{}
}

// change updates or deletes a version that t may lock. The new version inherits the locks that were on it.
func (d *DB) change(t *Txn, v *Version, mode sql.LockMode, env Env) progress {
	id, inherited := v.ID, RowLocks{Lockers: d.holders(v), RawXmax: v.RawXmax}
	if len(inherited.Lockers) == 1 {
		inherited.Lockers[0].Mode = sql.ForKeyShare
	}
	d.addLocker(t, v, mode)
	p := d.modify(t, v, env)
	if v = d.Version(id); p.err.Failed() && !v.Superseded() { // PostgreSQL fails before it stores xmax
		v.RawXmax = inherited.RawXmax
	}
	if next := d.Version(v.Next); next != nil && inherited.Lockers != nil {
		next.RowLocks = inherited
		for _, l := range inherited.Lockers {
			holder := d.Txn(l.Txn)
			holder.Touched, next.KeysUpdated = with(holder.Touched, next.ID), next.KeysUpdated || l.Mode == sql.ForUpdate
		}
		d.tidy(next)
	}
	return p
}

func (d *DB) notAvailable(t *Txn, p progress, env Env) sql.Error {
	env.Note("%s does not wait: its lock on %s conflicts with %s, and it asked for NOWAIT.", t.ID.String(), p.key, Names(p.blockers))
	return sql.Error{Code: LockNotAvailable, Message: `could not obtain lock on row in relation "` + t.Cursor.Statement.Schema.Name + `"`}
}
