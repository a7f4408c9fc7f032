package db

import (
	"slices"

	"quorumlab/protocols/models/transactions/internal/anomaly"
	"quorumlab/protocols/models/transactions/internal/sql"
)

// A Granularity is how much an SIREAD lock covers.
type Granularity int

// What an SIREAD lock can cover. The first three go from fine to coarse.
const (
	Tuple Granularity = iota
	HeapPage
	Relation
	IndexPage // the gaps between keys: every insert conflicts with it
)

// A Target is what an SIREAD lock covers.
type Target struct {
	Granularity Granularity
	Version     int    // of a Tuple
	Table       string // its prefix
}

// target is a target in the table of t's statement.
func (t *Txn) target(g Granularity, version int) Target {
	return Target{g, version, t.Cursor.Statement.Schema.Prefix}
}

// An SIREAD lock records a serializable transaction's read. It blocks nothing, and it outlives the commit.
type SIREAD struct {
	Txn    XID
	Target Target
}

// lockSIREAD takes a lock unless a coarser one covers it. A coarse lock replaces the finer ones.
func (d *DB) lockSIREAD(t *Txn, target Target) {
	covers := func(a, b Target) bool {
		return a == b || a.Table == b.Table && a.Granularity != IndexPage && a.Granularity > b.Granularity
	}
	if t.Level != sql.Serializable || slices.ContainsFunc(d.SIREADs, func(l SIREAD) bool { return l.Txn == t.ID && covers(l.Target, target) }) {
		return
	}
	d.SIREADs = slices.DeleteFunc(d.SIREADs, func(l SIREAD) bool { return l.Txn == t.ID && covers(target, l.Target) })
	d.SIREADs = append(d.SIREADs, SIREAD{t.ID, target})
	tuples := 0
	for _, l := range d.SIREADs {
		if l.Txn == t.ID && l.Target.Granularity == Tuple && l.Target.Table == target.Table {
			tuples++
		}
	}
	if tuples > d.Options.MaxPredLocksPerPage {
		d.lockSIREAD(t, t.target(HeapPage, 0))
	}
}

// overlaps reports whether other is a serializable transaction that is concurrent with t and may yet be part of a cycle.
func (d *DB) overlaps(t, other *Txn) bool {
	return other != nil && other != t && other.Level == sql.Serializable && other.State != anomaly.Aborted && !other.Doomed && !d.inSnapshot(t, other.ID)
}

// conflictOut runs for every version that a read looks at.
func (d *DB) conflictOut(t *Txn, v *Version, visible bool, env Env) sql.Error {
	if t.Doomed {
		return pivotFailure("conflict out checking")
	}
	writer := v.Xmin
	if visible {
		writer = v.Xmax
	}
	switch w := d.Txn(writer); {
	case t.Level != sql.Serializable || v.Aborted || visible && !v.Superseded() || !d.overlaps(t, w):
		return sql.Error{}
	case w.Recovered:
		env.Note("%s misses %s's write to %s. The crash erased %s's rw-conflicts, so SSI assumes that it is a pivot.", t.ID.String(), w.ID.String(), v.Key, w.ID.String())
		return dependencyFailure("conflict out to old pivot")
	default:
		return d.flagConflict(t, t, w, v.Key, env)
	}
}

// conflictIn runs for every write. It visits the targets in the order given, and their locks in the order taken.
func (d *DB) conflictIn(t *Txn, key string, env Env, targets ...Target) sql.Error {
	if t.Level != sql.Serializable {
		return sql.Error{}
	}
	if t.Doomed {
		return pivotFailure("conflict in checking")
	}
	t.Wrote = true
	for _, target := range targets {
		for _, l := range d.SIREADs {
			if l.Target != target {
				continue
			}
			if r := d.Txn(l.Txn); d.overlaps(t, r) || d.followsPrepared(t, r) {
				if err := d.flagConflict(t, r, t, key, env); err.Failed() {
					return err
				}
			}
		}
	}
	return sql.Error{}
}

// followsPrepared reports whether r committed after a transaction had prepared that t's snapshot doesn't include. That one counts as the
// first to commit, so r can begin a dangerous structure through t even if r ended before t began.
func (d *DB) followsPrepared(t, r *Txn) bool {
	if r.State != anomaly.Committed {
		return false
	}
	for i := range d.Txns {
		if p := &d.Txns[i]; p.PreparedAt != 0 && p.PreparedAt < r.Ended && d.overlaps(t, p) {
			return true
		}
	}
	return false
}

// ssiHorizon is the horizon, moved back to keep the transactions that followsPrepared may ask about.
func (d *DB) ssiHorizon() int {
	running := d.horizon()
	horizon := running
	for i := range d.Txns {
		if p := &d.Txns[i]; p.PreparedAt != 0 && p.Ended > running {
			horizon = min(horizon, p.PreparedAt)
		}
	}
	return horizon
}

// decided returns when t passed the checks for its commit, or 0 if it has not.
func (t *Txn) decided() int {
	if t.PreparedAt == 0 && t.State == anomaly.Committed {
		return t.Ended
	}
	return t.PreparedAt
}

// dangerous reports whether in -rw→ pivot -rw→ out forces an abort: out must have committed or prepared first, and before the snapshot of a
// read-only in. A nil transaction committed before all running ones began.
func dangerous(in, pivot, out *Txn) bool {
	if in == nil || in.Doomed {
		return false
	}
	if out == nil {
		return true
	}
	at := out.decided()
	if pivot.State == anomaly.Committed && (out.Ended > pivot.Ended || out.State == anomaly.Running && in.NeverWrites) {
		return false // the pivot overtook a prepared out
	}
	before := func(t *Txn) bool { return t.State == anomaly.Running || at <= t.Ended }
	return at != 0 && before(in) && before(pivot) && (!in.NeverWrites || at <= in.Snapshot)
}

// flagConflict records r -rw→ w, where t is one of the two. If that completes a dangerous structure, the victim is w, unless w has
// committed or prepared.
func (d *DB) flagConflict(t, r, w *Txn, key string, env Env) sql.Error {
	if slices.Contains(r.Out, w.ID) {
		return sql.Error{}
	}
	env.Note("SSI records the rw-conflict %s → %s: the write to %s falls under %s's read.", r.ID.String(), w.ID.String(), key, r.ID.String())
	var structure []XID
	if i := slices.IndexFunc(w.Out, func(x XID) bool { return dangerous(r, w, d.Txn(x)) }); i >= 0 {
		structure = []XID{r.ID, w.ID, w.Out[i]}
	} else if i := slices.IndexFunc(r.In, func(x XID) bool { return dangerous(d.Txn(x), r, w) }); i >= 0 {
		structure = []XID{r.In[i], r.ID, w.ID}
	}
	switch {
	case structure == nil:
	case t == w:
		noteStructure(env, structure, t.ID, "aborts")
		return pivotFailure("write")
	case w.decided() != 0:
		noteStructure(env, structure, t.ID, "aborts")
		return dependencyFailure("conflict out to pivot " + w.ID.String() + ", during read")
	default:
		noteStructure(env, structure, w.ID, "is doomed")
		w.Doomed = true
	}
	r.Out, w.In = append(r.Out, w.ID), append(w.In, r.ID)
	return sql.Error{}
}

func noteStructure(env Env, s []XID, victim XID, fate string) {
	env.Note("%s → %s → %s is a dangerous structure, and %s commits first. %s %s.", s[0].String(), s[1].String(), s[2].String(), s[2].String(), victim.String(), fate)
}

// precommit dooms each running pivot for which t is the first of the three to commit. If the pivot has prepared, t fails instead.
func (d *DB) precommit(t *Txn, env Env) sql.Error {
	if t.Doomed {
		return pivotFailure("commit attempt")
	}
	for _, x := range t.In { // the order matters: a pivot that is doomed no longer endangers the next
		pivot := d.Txn(x)
		if !d.IsRunning(x) || pivot.Doomed {
			continue
		}
		for _, y := range pivot.In {
			if in := d.Txn(y); in == t || d.IsRunning(y) && !in.Doomed && !in.NeverWrites {
				if pivot.PreparedAt != 0 {
					env.Note("%s → %s → %s is a dangerous structure. The pivot %s has prepared, so %s aborts instead.", y.String(), x.String(), t.ID.String(), x.String(), t.ID.String())
					return dependencyFailure("commit attempt with conflict in from prepared pivot")
				}
				noteStructure(env, []XID{y, x, t.ID}, x, "is doomed")
				pivot.Doomed = true
				break
			}
		}
	}
	return sql.Error{}
}

// releaseSSI runs when t ends. An abort takes its locks and conflicts with it; after a commit they stay until t overlaps no running
// transaction.
func (d *DB) releaseSSI(t *Txn) {
	if t.PreparedAt == 0 { // PostgreSQL assumes that a prepared transaction wrote
		t.NeverWrites = !t.Wrote
	}
	if t.State == anomaly.Aborted || d.Options.Bug == DropsSIREADAtCommit {
		d.SIREADs = slices.DeleteFunc(d.SIREADs, func(l SIREAD) bool { return l.Txn == t.ID })
	}
	if t.State == anomaly.Aborted {
		isT := func(x XID) bool { return x == t.ID }
		for i := range d.Txns {
			other := &d.Txns[i]
			other.In, other.Out = slices.DeleteFunc(other.In, isT), slices.DeleteFunc(other.Out, isT)
		}
		t.In, t.Out = nil, nil
	}
}
