package transactions

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/models/transactions/internal/anomaly"
	"quorumlab/protocols/models/transactions/internal/db"
	"quorumlab/protocols/models/transactions/internal/sql"
)

// drawLocks shows the waiters and then the locks held. Under optimistic concurrency control it shows the read and write sets.
func (s *server) drawLocks(card *engine.Card) {
	d, kind, empty := &s.db, "lock", "no locks"
	if d.Options.Control == db.Optimistic {
		kind, empty = "set", "nothing to validate"
	}
	w := card.Table(tableLines, engine.Column{Name: "txn", Chars: 3}, engine.Column{Name: kind, Chars: 8}, engine.Column{Name: "on", Chars: 14})
	w.Text = empty
	tables := d.AllTables()
	for _, x := range d.Waiters {
		t := d.Txn(x)
		w.Row(x.String(), "waiting", t.WaitKey+", for "+db.Names(t.WaitsFor)).Cells[1].Mark = engine.Doubtful
	}
	for i := range d.Txns {
		t := &d.Txns[i]
		add := func(mode string, targets ...string) {
			for _, target := range targets {
				w.Row(t.ID.String(), mode, plainLine(sql.RowName(target)))
			}
		}
		if d.IsPrepared(t.ID) {
			w.Row(t.ID.String(), "prepared", gidOf(t)).Cells[1].Mark = engine.Doubtful
		}
		add("table", s.tableLocks(t)...)
		switch d.Options.Control {
		case db.MVCC:
			keys, modes := s.rowLocks(t)
			for i, key := range keys {
				add([...]string{sql.ForKeyShare: "key share", sql.ForShare: "share", sql.ForNoKeyUpdate: "row lock", sql.ForUpdate: "row lock"}[modes[i]], key)
			}
			add("SIREAD", s.sireadTargets(t, tables)...)
		case db.Locking:
			add("exclusive", t.Exclusive...)
			add("shared", t.Shared...)
			add("predicate", conditions(t.Predicates, tables)...)
		case db.Optimistic:
			add("read", conditions(t.Predicates, tables)...)
			for _, change := range t.Buffer {
				if table := tables.Of(change.Key); table != nil && change.After.Exists {
					add("write", change.Key+" = "+table.ValueText(change.After.N, change.After.Text))
				} else {
					add("delete", change.Key)
				}
			}
			if t.State == anomaly.Committed {
				add("wrote", t.Exclusive...)
			}
		}
	}
}

// tableLocks lists the locks of DDL, and the weaker table locks that a statement waits for.
func (s *server) tableLocks(t *db.Txn) (texts []string) {
	for _, l := range t.Tables {
		awaited := slices.ContainsFunc(s.db.Waiters, func(x db.XID) bool {
			return x != t.ID && s.db.Txn(x).Cursor.Wants.Table == l.Table && s.db.Txn(x).Cursor.Wants.Exclusive
		})
		switch {
		case t.State != anomaly.Running:
		case l.Exclusive:
			texts = append(texts, l.Name+", exclusive")
		case awaited:
			texts = append(texts, l.Name+", in use")
		}
	}
	return texts
}

// rowLocks lists the keys that a transaction has written or locked, each with its strongest mode. PostgreSQL keeps these locks in the rows
// themselves.
func (s *server) rowLocks(t *db.Txn) (keys []string, modes []sql.LockMode) {
	if t.State != anomaly.Running {
		return nil, nil
	}
	for i := range s.db.Heap {
		v := &s.db.Heap[i]
		mode := s.db.HeldMode(t.ID, v)
		if v.Xmin == t.ID && !v.Unindexed || v.Xmax == t.ID && v.Superseded() {
			mode = max(mode, sql.ForNoKeyUpdate)
		}
		switch at := slices.Index(keys, v.Key); {
		case mode == 0 || v.Aborted || db.InCatalog(v.Key):
		case at < 0:
			keys, modes = append(keys, v.Key), append(modes, mode)
		default:
			modes[at] = max(modes[at], mode)
		}
	}
	return keys, modes
}

// lockers names the transactions that have locked a version, in the room of the column xmax.
func (s *server) lockers(v *db.Version) string {
	var names []string
	for _, l := range v.Lockers {
		if s.db.Holds(l) && !slices.Contains(names, l.Txn.String()) {
			names = append(names, l.Txn.String())
		}
	}
	if len(names) > 1 {
		return engine.Sprint("% locks", len(names))
	}
	return v.Xmax.String() + " lock"
}

func (s *server) sireadTargets(t *db.Txn, tables db.Catalog) (targets []string) {
	for _, l := range s.db.SIREADs {
		if l.Txn != t.ID {
			continue
		}
		target := [...]string{db.Tuple: "a dead row", db.HeapPage: "table page", db.Relation: "whole table", db.IndexPage: "index page"}[l.Target.Granularity]
		if table := tables.Of(l.Target.Table); table == nil {
			target = "a dropped table"
		} else if table.Definition != nil && l.Target.Granularity != db.Tuple {
			target = [...]string{db.HeapPage: "page of ", db.Relation: "all of ", db.IndexPage: "index of "}[l.Target.Granularity] + table.Name
		}
		if v := s.db.Version(l.Target.Version); v != nil {
			target = v.Key
		}
		targets = append(targets, target)
	}
	return targets
}

func conditions(predicates []sql.Where, tables db.Catalog) (texts []string) {
	for _, w := range predicates {
		table := tables.Of(w.Prefix)
		if table == nil {
			continue
		}
		text := w.SQL(*table)
		switch {
		case text != "":
		case table.Definition != nil:
			text = "all of " + table.Name
		default:
			text = "whole table"
		}
		texts = append(texts, text)
	}
	return texts
}
