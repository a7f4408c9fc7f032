package db

import (
	"slices"

	"quorumlab/protocols/engine/order"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/models/transactions/internal/anomaly"
	"quorumlab/protocols/models/transactions/internal/sql"
)

// maxGID is the longest global identifier, in bytes.
const maxGID = 199

// maxWhilePrepared bounds the history that is kept for a prepared transaction. An ordinary one is aborted instead.
const maxWhilePrepared = 2 * MaxOverlap

// forgotten returns a transaction that has been prepared for so long that no other may begin, or nil.
func (d *DB) forgotten() *Txn {
	for _, x := range d.Prepared {
		if t := d.Txn(x); d.Clock-t.Began > maxWhilePrepared {
			return t
		}
	}
	return nil
}

// IsPrepared reports whether a transaction has prepared, and has not been committed or rolled back.
func (d *DB) IsPrepared(x XID) bool { return slices.Contains(d.Prepared, x) }

func (d *DB) findPrepared(gid string) int {
	return slices.IndexFunc(d.Prepared, func(x XID) bool { return d.Txn(x).GID == gid })
}

// prepare runs PREPARE TRANSACTION: it makes every check of a commit, and detaches t from its session. t keeps its locks, and nothing but
// ROLLBACK PREPARED can abort it. If a check fails, t aborts.
func (d *DB) prepare(s *Session, t *Txn, gid string, env Env) Result {
	d.release(t, 0, env)
	err := d.precommit(t, env)
	switch {
	case err.Failed():
	case len(gid) > maxGID:
		err = sql.Error{Code: invalidParameterValue, Message: `transaction identifier "` + gid + `" is too long`}
	case d.Options.MaxPrepared == 0:
		err = sql.Error{Code: "55000", Message: "prepared transactions are disabled", Hint: "Set max_prepared_transactions to a nonzero value."}
	case d.findPrepared(gid) >= 0:
		err = sql.Error{Code: "42710", Message: `transaction identifier "` + gid + `" is already in use`}
	case len(d.Prepared) >= d.Options.MaxPrepared:
		err = sql.Error{Code: "53200", Message: "maximum number of prepared transactions reached",
			Hint: say.Sprintf("Increase max_prepared_transactions (currently %d).", d.Options.MaxPrepared)}
	}
	if err.Failed() {
		d.end(t, anomaly.Aborted, env)
		return Result{Err: err}
	}
	d.Clock++
	t.GID, t.PreparedAt, d.Prepared, s.Txn = gid, d.Clock, append(d.Prepared, t.ID), 0
	s.Settings.finish(true)
	return Result{Tag: sql.Prepare.String()}
}

// resolve runs COMMIT PREPARED and ROLLBACK PREPARED, which any session may send.
func (d *DB) resolve(s *Session, kind sql.Kind, gid string, env Env) {
	switch i := d.findPrepared(gid); {
	case s.Status != Idle:
		d.reject(s.ID, sql.Error{Code: activeTransaction, Message: kind.String() + " cannot run inside a transaction block"}, env)
	case i < 0:
		d.reject(s.ID, sql.Error{Code: "42704", Message: `prepared transaction with identifier "` + gid + `" does not exist`}, env)
	default:
		t, last, state := d.Txn(d.Prepared[i]), len(d.Prepared)-1, anomaly.Aborted
		if kind == sql.CommitPrepared {
			state = anomaly.Committed
		}
		d.Prepared[i] = d.Prepared[last] // which is the order of pg_prepared_xacts
		d.Prepared = d.Prepared[:last]
		d.end(t, state, env)
		d.reply(s, t, Result{Tag: kind.String()}, env)
	}
}

// TwoPhase is what survives a crash besides the Checkpoint: the prepared transactions, with their writes and locks.
type TwoPhase struct {
	Txns          []Txn
	Versions      []Version // those that they have created, replaced or locked
	SIREADs       []SIREAD
	LastOrder     int
	LastMultiXact int
}

// TwoPhase returns the state of the prepared transactions. It shares with the DB only slices that no longer change.
func (d *DB) TwoPhase() (p TwoPhase) {
	var touched []int
	for _, x := range d.Prepared {
		t := *d.Txn(x)
		t.In, t.Out = nil, nil
		t.Touched = slices.Clone(t.Touched)
		p.Txns, p.LastOrder, p.LastMultiXact = append(p.Txns, t), d.LastOrder, d.LastMultiXact
		touched = append(touched, t.Touched...)
	}
	order.Numbers(touched)
	for _, id := range slices.Compact(touched) {
		stored := d.Version(id)
		if stored == nil || stored.Aborted || d.replaced(stored) || d.IsRunning(stored.Xmin) && !d.IsPrepared(stored.Xmin) {
			continue
		}
		v := *stored
		v.Defines = nil
		v.Lockers = slices.DeleteFunc(d.holders(stored), func(l Locker) bool { return !d.IsPrepared(l.Txn) })
		if !d.IsPrepared(v.Xmax) {
			v.Xmax, v.Cmax, v.Next = 0, 0, 0
		}
		p.Versions = append(p.Versions, v)
	}
	for _, l := range d.SIREADs {
		if d.IsPrepared(l.Txn) {
			p.SIREADs = append(p.SIREADs, l)
		}
	}
	return p
}

// Recover restores the prepared transactions in a DB that has just been opened. Their rw-conflicts were only in memory, so SSI assumes
// from now on that each has one in both directions.
func (d *DB) Recover(p TwoPhase) {
	if len(p.Txns) == 0 {
		return
	}
	for _, t := range p.Txns {
		t.Recovered, t.Snapshot = true, 0
		d.Txns = order.Insert(d.Txns, Search(len(d.Txns), func(i int) bool { return d.Txns[i].ID > t.ID }), t)
		d.Prepared = append(d.Prepared, t.ID)
	}
	d.SIREADs, d.LastOrder, d.LastMultiXact = p.SIREADs, p.LastOrder, p.LastMultiXact
	committed := d.Heap
	d.Heap, d.Index = nil, nil
	for _, v := range p.Versions {
		for ; len(committed) > 0 && committed[0].ID <= v.ID; committed = committed[1:] {
			if committed[0].ID < v.ID {
				d.store(committed[0])
			}
		}
		d.tidy(d.store(v))
	}
	for _, v := range committed {
		d.store(v)
	}
}
