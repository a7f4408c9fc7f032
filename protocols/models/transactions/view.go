package transactions

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/models/transactions/internal/db"
	"quorumlab/protocols/models/transactions/internal/sql"
)

const panelVersions = "versions"

func panels() []engine.Panel {
	return []engine.Panel{{Name: panelVersions, Kind: engine.TablePanel, OnStage: true,
		Legend: "each row's versions, oldest first, with the transaction that wrote each; uncommitted ones are marked as in doubt"}}
}

// A client's statuses are the states in pg_stat_activity.
func statuses() []engine.Status {
	return []engine.Status{
		{Name: "serving", Shape: engine.Circle, Means: "the database accepts statements", AtOnce: true},
		{Name: "idle", Shape: engine.Pill, Means: "the session has no open transaction", AtOnce: true},
		{Name: "active", Shape: engine.Pill, Means: "the session has a statement in flight", AtOnce: true},
		{Name: "in-transaction", Label: "in transaction", Shape: engine.Hexagon, Means: "the session is idle in an open transaction", AtOnce: true},
		{Name: "blocked", Shape: engine.Diamond, Means: "the session's statement waits for a lock", AtOnce: true},
		{Name: "aborted", Shape: engine.Octagon, Means: "the session's transaction has failed, and ignores statements until it ends", AtOnce: true},
	}
}

func kinds() []engine.Kind {
	return []engine.Kind{
		{Name: "Query", Intent: engine.Ask, Means: "one SQL statement", Bulk: true},
		{Name: "Rows", Intent: engine.Tell, Means: "a query's result, with the write that produced each row", Bulk: true},
		{Name: "Description", Intent: engine.Tell, Means: `the tables' definitions, for \d and \dt`},
		{Name: "CommandComplete", Intent: engine.Yes, Means: "the statement succeeded", Bulk: true},
		{Name: "ErrorResponse", Intent: engine.No, Means: "the statement failed, and its transaction or innermost savepoint has aborted", Bulk: true},
		{Name: "Waiting", Intent: engine.Ack, Means: "the statement has arrived and waits for a lock; it stands for a TCP acknowledgment"},
		{Name: "Keepalive", Intent: engine.Beat, Means: "a TCP keepalive probe of a silent client, or its answer"},
		{Name: "Fatal", Intent: engine.No, Means: "the server ends the session, which was idle in a transaction for too long"},
		{Name: "Reset", Intent: engine.No, Means: "the sender has closed the connection, or does not know it"},
		{Name: "Closed", Intent: engine.Tell, Means: "the connection was reset or refused, or has timed out"},
	}
}

// View draws the server and its version chains.
func (s *server) View(v *engine.View) {
	if v.Status("serving"); v.Brief() {
		return
	}
	v.Field("commits", s.commits)
	v.Field("aborts", s.aborts)
	v.Field("anomalies", s.graph.Total)
	if a := s.graph.Last; a.Kind != 0 {
		v.Fieldf("last anomaly", "%: %", a.Title(), a.Witness())
	}
	var row *engine.Row
	tables := s.db.AllTables()
	versions := s.versionsShown(tables, db.MaxRows)
	for i, version := range versions {
		if i == 0 || version.Row != versions[i-1].Row {
			row = v.Row(panelVersions)
			row.Name = engine.Plain(sql.RowName(version.Key))
		}
		row.Cell(engine.Plain(tables.Of(version.Key).ValueText(version.Value, version.Text))+" by "+version.Xmin.String(), 0, s.markOf(version.Xmin, version.Aborted))
	}
}

// View draws a client and its variables.
func (c *client) View(v *engine.View) {
	switch {
	case len(c.waiting.For) > 0:
		v.Status("blocked")
	case c.query != "":
		v.Status("active")
	default:
		v.Status([...]string{"idle", "in-transaction", "aborted"}[c.status])
	}
	if v.Tier(1); v.Brief() {
		return
	}
	if c.query != "" {
		v.Field("statement", c.query)
	}
	if c.lastError != "" {
		v.Field("last error", c.lastError)
	}
	for _, variable := range c.variables {
		v.Field(":"+engine.Plain(variable.Name), variable.Value)
	}
}
