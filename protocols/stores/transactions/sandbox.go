package transactions

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/incident"
	"quorumlab/protocols/stores/transactions/internal/db"
)

// opening is what the first two sessions run when the sandbox opens. It starts no transaction, so an incident can queue behind it.
const opening = "SHOW transaction_isolation"

// The sandbox has no load: all other statements are the reader's.
func sandbox() *engine.Sandbox {
	return &engine.Sandbox{
		Question: "Can two correct transactions break a rule?",
		Scenario: "cluster transactions default-transaction-isolation=repeatable-read latency=10ms seed=1\n" +
			"command c1 sql " + engine.Quote(opening) + "\ncommand c2 sql " + engine.Quote(opening) + "\n",
		Settings: []engine.Setting{
			{Param: "default-transaction-isolation", Name: "default_transaction_isolation",
				Choices: []string{"read-uncommitted", "read-committed", "repeatable-read", "serializable"}},
			{Param: "control", Name: "concurrency control", Choices: []string{"mvcc", "2pl", "occ"}},
			{Param: "table", Name: "table", Choices: []string{"doctors", "accounts", "bookings", "test"}},
			{Param: "client", Name: "sessions", Choices: []string{"2", "3", "4"}},
			{Param: "deadlock", Name: "deadlocks", Choices: []string{"detect", "wound-wait"}},
			{Param: "retries", Name: "retries", Choices: []string{"0", "1", "3"}},
		},
		Incidents: []engine.Incident{
			{Title: "Run a race", Chapter: "The transactions race", Icon: "command", Lines: inSessions(maxSessions, "sql", (*Params).race)},
			{Title: "Race step by step", Chapter: "Two scripts are queued", Icon: "command", Lines: inSessions(2, "script", (*Params).race),
				Interactive: true},
			{Title: "Cross two updates", Question: "What if two transactions wait for each other?",
				Chapter: "Two updates cross", Icon: "command", Lines: inSessions(2, "sql", (*Params).crossedUpdates)},
			incident.Asking("What happens to a dead session's locks?", incident.Crash("Kill a session", incident.Status("in-transaction", "blocked", "idle"))),
			incident.Asking("What survives a crash of the server?", incident.Crash("Crash the server", incident.Role("database"))),
			incident.Restart("Restart"),
		},
		Settle: 2 * engine.Second,
		Fixes:  []string{"default-transaction-isolation=serializable"},
	}
}

// inSessions gives a transaction to each idle session, up to most. It takes at least two.
func inSessions(most int, command string, transaction func(*Params, engine.NodeID) string) func(*engine.Snapshot) []string {
	return func(s *engine.Snapshot) (lines []string) {
		p := s.Params.(Params)
		for _, id := range s.OfRole("client") {
			if c, started := engine.Find[*client](&s.Global, id); s.Member(id).Down || started && (c.status != db.Idle || c.query != "" && c.query != opening) {
				continue
			}
			if lines = append(lines, "command "+id.String()+" "+command+" "+engine.Quote(transaction(&p, id))); len(lines) == most {
				break
			}
		}
		if len(lines) < 2 {
			return nil
		}
		return lines
	}
}
