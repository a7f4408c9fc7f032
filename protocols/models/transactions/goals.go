package transactions

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/models/transactions/internal/anomaly"
	"quorumlab/protocols/models/transactions/internal/db"
	"quorumlab/protocols/models/transactions/internal/sql"
)

type (
	noForm      struct{}
	anomalyForm struct {
		Kind string `arg:"true" optional:"true" help:"a phenomenon; by default, any" oneof:"G0 G1a G1b G1c OTV PMP P4 G-single G2-item G2 dirty-read non-repeatable-read read-skew write-skew phantom read-only-anomaly lost-update"`
	}
	clientForm struct {
		Node engine.NodeID `arg:"true" optional:"true"`
	}
	errorForm struct {
		Node engine.NodeID `arg:"true" optional:"true"`
		Code string        `help:"SQLSTATE, such as 40001; by default, any"`
	}
	readForm struct {
		Node engine.NodeID `arg:"true"`
		Name string        `arg:"true" help:"a key, count, sum or ROW_COUNT"`
	}
	keyForm struct {
		Key    string `arg:"true" help:"with several tables, TABLE/KEY; in a table without a primary key, the row's number"`
		Column string `help:"of a created table; by default, the last"`
	}
	countForm struct {
		Value  Value  `help:"only rows with this value"`
		Table  string `help:"with several tables, only this one"`
		Column string `help:"the column of a created table that value applies to; by default, the last"`
	}
	sumForm struct {
		Table  string `help:"with several tables, only this one"`
		Column string `help:"of a created table; by default, the last"`
	}
)

func goals() []engine.Goal {
	return []engine.Goal{
		engine.Measure("anomaly", "how many transactions completed an anomaly, whether or not their level allows it", func(g *engine.Global, f anomalyForm) int64 {
			kind, c := anomaly.Kind(anomaly.Any), totals(g)
			if f.Kind != "" {
				kind = anomaly.Named(f.Kind)
			}
			return int64(c.History.Count(kind))
		}).Labeled("anomalies").Said("anomalies[ of the kind {kind}]").Aliased("anomalies"),
		engine.Measure("commits", "how many transactions have committed", func(g *engine.Global, _ noForm) int64 {
			return int64(totals(g).Commits)
		}).Labeled("committed transactions").Said("committed transactions"),
		engine.Measure("aborts", "how many transactions have failed or rolled back, not counting those open at a server crash", func(g *engine.Global, _ noForm) int64 {
			return int64(totals(g).Aborts)
		}).Labeled("aborted transactions").Said("aborted transactions"),
		engine.Measure("value", "a row's committed value: 1 for true, and 0 for false, for NULL or if there is no such row; a fraction is dropped", func(g *engine.Global, f keyForm) int64 {
			if rows := committed(g, sql.Where{Keys: []string{f.Key}}); len(rows) > 0 {
				return int64(rows[0].Value)
			}
			for _, c := range createdColumns(g, "", f.Column) {
				if i := slices.IndexFunc(c.Rows, func(r sql.Row) bool { return sql.RowName(r.Key) == f.Key || c.Table.KeyText(r.Key) == f.Key }); i >= 0 {
					return wholeNumber(c.cell(i))
				}
			}
			return 0
		}).Labeled("committed value of a row").Said("the committed value of {key}[ in the column {column}]"),
		engine.Measure("count", "how many committed rows the table has", func(g *engine.Global, f countForm) (n int64) {
			value, filtered := f.Value.number()
			for _, r := range committed(g, wholeTable(f.Table)) {
				if !filtered || r.Text == "" && r.Value == value || r.Text == string(f.Value) {
					n++
				}
			}
			for _, c := range createdColumns(g, f.Table, f.Column) {
				for i := range c.Rows {
					if !filtered || c.equals(i, value) {
						n++
					}
				}
			}
			return n
		}).Labeled("committed rows").Said("committed rows[ in {table}][ with the value {value}]"),
		engine.Measure("sum", "the sum of the committed values", func(g *engine.Global, f sumForm) (sum int64) {
			for _, r := range committed(g, wholeTable(f.Table)) {
				sum += int64(r.Value)
			}
			for _, c := range createdColumns(g, f.Table, f.Column) {
				sum += c.sum()
			}
			return sum
		}).Labeled("sum of the committed values").Said("the sum of the committed values[ in {table}]"),
		engine.Measure("read", "the value that a client last read for a key, count or sum; 0 if it has read none", func(g *engine.Global, f readForm) int64 {
			if c, ok := engine.Find[*client](g, f.Node); ok {
				text, _ := c.lookup(f.Name)
				return wholeNumber(text)
			}
			return 0
		}).Now().Labeled("value that a client last read").Said("{node}'s last read of {name}"),
		engine.When("error", "whether a client's last error has this SQLSTATE; 25P02 does not replace the error that caused it", func(g *engine.Global, f errorForm) bool {
			return anyClient(g, f.Node, func(c *client) bool { return c.lastError != "" && (f.Code == "" || c.lastError == f.Code) })
		}).Now().Labeled("a statement fails").Said("{node|a client} gets an error[ with code {code}] / {node|a client} gets no error[ with code {code}]"),
		engine.When("blocked", "whether a client's statement is waiting for a lock", func(g *engine.Global, f clientForm) bool {
			return anyWaiter(g, func(s *server, x db.XID) bool { return f.Node == 0 || f.Node == engine.ID('c', s.db.Txn(x).Session) })
		}).Now().Labeled("a statement waits for a lock").Said("{node|a client} waits for a lock / {node|a client} does not wait for a lock"),
		engine.When("deadlocked", "whether the waits-for graph has a cycle", func(g *engine.Global, _ noForm) bool {
			return anyWaiter(g, func(s *server, x db.XID) bool { return s.db.WaitCycle(x) != nil })
		}).Now().Labeled("transactions deadlock").Said("transactions are deadlocked / there is no deadlock"),
		engine.Measure("prepared", "how many transactions are prepared and unresolved, as in pg_prepared_xacts", func(g *engine.Global, _ noForm) int64 {
			if s, ok := engine.Find[*server](g, databaseID); ok {
				return int64(len(s.db.Prepared))
			}
			return int64(len(preparedOnDisk(g).Txns))
		}).Now().Labeled("prepared transactions").Said("prepared transactions"),
		engine.When("finished", "whether a client, or by default every client, has run all its statements and has no open transaction", func(g *engine.Global, f clientForm) bool {
			return !anyClient(g, f.Node, func(c *client) bool { return c.seq == 0 || c.query != "" || len(c.script) > 0 || c.status != db.Idle })
		}).Now().Labeled("the clients have finished").Said("{node|every client} has finished"),
	}
}

func wholeTable(name string) (w sql.Where) {
	if name != "" {
		w.Prefix = name + "/"
	}
	return w
}

// committed returns the committed rows that a condition covers.
func committed(g *engine.Global, w sql.Where) []db.Row {
	if s, ok := engine.Find[*server](g, databaseID); ok {
		return s.db.Committed(w)
	}
	return slices.DeleteFunc(onDisk(g).Rows, func(r db.Row) bool { return !w.Covers(r.Key) })
}

func totals(g *engine.Global) checkpoint {
	if s, ok := engine.Find[*server](g, databaseID); ok {
		return s.counters()
	}
	return onDisk(g)
}

// onDisk is the state of a server that is down.
func onDisk(g *engine.Global) (c checkpoint) {
	if i := slices.Index(g.IDs, databaseID); i >= 0 && g.Disk(i) != nil {
		c, _ = recoverFrom(g.Disk(i))
	}
	return c
}

func anyClient(g *engine.Global, only engine.NodeID, match func(*client) bool) bool {
	for id, c := range engine.Each[*client](g) {
		if (only == 0 || id == only) && match(c) {
			return true
		}
	}
	return false
}

func anyWaiter(g *engine.Global, match func(*server, db.XID) bool) bool {
	s, ok := engine.Find[*server](g, databaseID)
	return ok && slices.ContainsFunc(s.db.Waiters, func(x db.XID) bool { return match(s, x) })
}
