package bank

import "quorumlab/protocols/engine"

// The names of statuses and panels.
const (
	StatusWorking      = "working"
	StatusPrepared     = "prepared"
	StatusPrecommitted = "precommitted"
	StatusBlocked      = "blocked"
	StatusCommitted    = "committed"
	StatusAborted      = "aborted"
	statusIdle         = "idle"
	statusWaiting      = "waiting"

	PanelLog    = "write-ahead log"
	PanelLedger = "ledger"
)

// Statuses are those of participants and clients.
func Statuses() []engine.Status {
	return []engine.Status{
		{Name: StatusWorking, Shape: engine.Circle, Means: "has not voted on a transaction"},
		{Name: StatusPrepared, Shape: engine.Diamond, Means: "voted yes and is waiting for the decision"},
		{Name: StatusBlocked, Shape: engine.Diamond, Means: "is in doubt, has asked for the outcome and is still waiting"},
		{Name: StatusCommitted, Shape: engine.Square, Means: "committed its latest transaction"},
		{Name: StatusAborted, Shape: engine.Octagon, Means: "aborted its latest transaction"},
		{Name: statusIdle, Shape: engine.Pill, Means: "a client with no pending request"},
		{Name: statusWaiting, Shape: engine.Pill, Means: "a client waiting for a response"},
	}
}

// Panels are the logs and the accounts.
func Panels() []engine.Panel {
	return []engine.Panel{
		{Name: PanelLog, Kind: engine.LogPanel, OnStage: true, Legend: "log records since each node's last checkpoint; commit records are filled"},
		{Name: PanelLedger, Kind: engine.LedgerPanel, OnStage: true, Legend: "account balances, with the pending changes of in-doubt transactions"},
	}
}

// Spans are those of participants in doubt.
func Spans() []engine.Span {
	return []engine.Span{{Name: "doubt", Means: "voted yes and holds its locks until it learns the decision", Label: "in doubt", Costs: engine.Locks,
		Holds: engine.SpanOf(func(p Participant) (bool, engine.Time) { return len(p.Kept().Doubts) > 0, 0 })}}
}
