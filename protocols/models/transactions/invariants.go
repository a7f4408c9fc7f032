package transactions

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/order"
	"quorumlab/protocols/models/transactions/internal/anomaly"
	"quorumlab/protocols/models/transactions/internal/db"
)

// The facts that the server reports.
type (
	ended struct {
		Txn      anomaly.Txn
		Weakened bool // it chose a level below default_transaction_isolation
	}
	opened struct {
		From     db.Checkpoint
		Prepared []anomaly.Txn
	}
	prepared struct {
		Txn   db.XID
		Clock int
	}
)

func invariants() []engine.Invariant {
	return []engine.Invariant{
		{Name: "one writer", Title: "No two running transactions have written the same row", Check: oneWriter},
		{Name: "no lasting deadlock", Title: "Every deadlock has a pending check that will break it", Check: noLastingDeadlock},
	}
}

func monitors() []engine.Monitor {
	return []engine.Monitor{
		{Name: "isolation", Title: "No anomaly occurs that the isolation level forbids", New: func() engine.Observer { return &isolation{} }},
		{Name: "serializability", Title: "Transactions at the default level have a serial order", New: func() engine.Observer { return &isolation{Strict: true} },
			Guaranteed: engine.Unless(func(p Params) string {
				if p.DefaultTransactionIsolation == "serializable" || p.control() == db.Optimistic {
					return ""
				}
				return "default-transaction-isolation=" + p.DefaultTransactionIsolation
			})},
		{Name: "durability", Counterpart: engine.Counterpart{Counter: "lost-writes",
			OnlyInvariant: "A commit counts as lost only if its command succeeded."},
			Title: "Committed data survives a crash", New: func() engine.Observer { return &durability{} }},
	}
}

func oneWriter(g *engine.Global) error {
	for _, s := range engine.Changed[*server](g) {
		running := s.db.Running()
		for i, t := range running {
			for _, other := range running[:i] {
				for _, w := range t.Writes {
					if slices.ContainsFunc(other.Writes, func(o anomaly.Write) bool { return o.Row == w.Row }) {
						return engine.Violated("%v and %v have both written %s, and neither has ended", other.ID, t.ID, engine.Plain(w.Key))
					}
				}
			}
		}
	}
	return nil
}

// noLastingDeadlock is a safety property: a wait that can't end by itself is a violation at once, unless a deadlock check is pending.
func noLastingDeadlock(g *engine.Global) error {
	for _, s := range engine.Changed[*server](g) {
		checks := func(x db.XID) bool {
			return slices.ContainsFunc(s.backends, func(b backend) bool { return b.CheckDue && b.Client.Index() == s.db.Txn(x).Session })
		}
		for _, x := range s.db.Waiters {
			if blockers := s.db.Txn(x).WaitsFor; !slices.ContainsFunc(blockers, s.db.IsRunning) {
				return engine.Violated("%v still waits, although %s ended", x, db.Names(blockers))
			}
			if cycle := s.db.WaitCycle(x); cycle != nil && !slices.ContainsFunc(cycle, checks) {
				return engine.Violated("%s wait for each other, and no deadlock check is pending", db.Names(cycle))
			}
		}
	}
	return nil
}

type isolation struct {
	Graph  anomaly.Graph
	Strict bool // forbid every anomaly, unless a transaction in it chose a weaker level than the default
}

func (m *isolation) Observe(_ engine.NodeID, fact any) error {
	switch f := fact.(type) {
	case opened:
		if len(f.Prepared) == 0 { // no other transaction spans a crash, so no cycle does
			m.Graph = anomaly.Graph{}
		}
	case ended:
		if m.Strict && !f.Weakened {
			f.Txn.Forbids = anomaly.Any
		}
		if m.Graph.Add(f.Txn); m.Graph.Violation.Kind != 0 {
			a := m.Graph.Violation
			return engine.Violated("%s at %v: %s", a.Title(), f.Txn.Level, engine.Plain(a.Witness()))
		}
	}
	return nil
}

// durability replays the committed writes, and compares the result with what the server recovers.
type durability struct {
	Rows     []db.Row // by ID
	Prepared []db.XID
	Clock    int
}

// findRow returns the place of a row among rows that are sorted by ID.
func findRow(rows []db.Row, id int) (int, bool) {
	i := db.Search(len(rows), func(i int) bool { return rows[i].ID >= id })
	return i, i < len(rows) && rows[i].ID == id
}

func (m *durability) Observe(_ engine.NodeID, fact any) error {
	switch f := fact.(type) {
	case prepared:
		m.Prepared, m.Clock = append(m.Prepared, f.Txn), f.Clock
	case ended:
		m.Prepared = slices.DeleteFunc(m.Prepared, func(x db.XID) bool { return x == f.Txn.ID })
		if m.Clock = f.Txn.Ended; f.Txn.State != anomaly.Committed {
			break
		}
		for _, w := range f.Txn.Writes {
			switch i, found := findRow(m.Rows, w.Row); {
			case w.After.Exists && found:
				m.Rows[i] = db.Written(f.Txn.ID, &w)
			case w.After.Exists:
				m.Rows = order.Insert(m.Rows, i, db.Written(f.Txn.ID, &w))
			case found:
				m.Rows = slices.Delete(m.Rows, i, i+1)
			}
		}
	case opened:
		rows := slices.Clone(f.From.Rows)
		order.Sort(len(rows), func(i, j int) bool { return rows[i].ID < rows[j].ID }, func(i, j int) { rows[i], rows[j] = rows[j], rows[i] })
		if err := m.compare(rows, f.From.Clock); err != nil {
			return err
		}
		var recovered []db.XID
		for _, t := range f.Prepared {
			recovered = append(recovered, t.ID)
		}
		for _, x := range m.Prepared {
			if !slices.Contains(recovered, x) && f.From.Clock <= m.Clock {
				return engine.Violated("%v was prepared, and is gone after recovery", x)
			}
		}
		m.Rows, m.Prepared, m.Clock = rows, recovered, f.From.Clock
	}
	return nil
}

func (m *durability) compare(recovered []db.Row, clock int) error {
	// A crash can come between a commit's write and its report. That commit may have replaced, deleted or inserted rows.
	unreported := clock > m.Clock
	for _, r := range m.Rows {
		i, found := findRow(recovered, r.ID)
		if !(found && recovered[i] == r) && !(unreported && (!found || recovered[i].Version > r.Version)) {
			return engine.Violated("%v committed a version of %s that is gone after recovery", r.Writer, engine.Plain(r.Key))
		}
	}
	for _, r := range recovered {
		if i, found := findRow(m.Rows, r.ID); m.Clock > 0 && !unreported && !(found && m.Rows[i] == r) {
			return engine.Violated("recovery brings back a version of %s that was deleted or never committed", engine.Plain(r.Key))
		}
	}
	return nil
}
