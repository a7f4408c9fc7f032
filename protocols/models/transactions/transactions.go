package transactions

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/realkeys"
)

// Protocol is the transactions engine.
var Protocol = engine.Protocol{
	Name:  "transactions",
	Title: "Transactions and isolation levels",
	About: "One database runs the SQL of up to four sessions, under PostgreSQL's multiversion concurrency control, two-phase locking or optimistic " +
		"concurrency control. You interleave the statements, and a checker draws the dependency cycle of each anomaly that the isolation level lets through.",
	RealKeys: []engine.RealKeys{
		{System: "PostgreSQL", Names: "transaction_isolation", Advice: "use default_transaction_isolation, or BEGIN ISOLATION LEVEL"},
		realkeys.PostgreSQL.Of("PostgreSQL"),
	},
	Roles: []engine.Role{
		{Name: "database", Letter: 'n', Min: 1, Default: 1, Max: 1, Help: "stores the data and runs the transactions",
			NoAdd: "there is only one database server", NoRemove: "there is only one database server",
			New: engine.New(func(c engine.Config[Params]) engine.Node { return &server{Config: c} })},
		{Name: "client", Letter: 'c', Min: 1, Default: 2, Max: maxSessions, Help: "a psql session, which runs one statement at a time",
			Commands:   []any{SQL{}, Script{}, Next{}, Begin{}, Select{}, Update{}, Insert{}, Delete{}, Commit{}, Rollback{}},
			Sequential: true, Outside: true,
			New: engine.New(func(c engine.Config[Params]) engine.Node { return &client{Config: c} })},
	},
	Params: defaults(),
	Messages: []any{Query{}, Rows{}, CommandComplete{}, ErrorResponse{}, Waiting{}, Keepalive{}, Reset{}, engine.Closed{}, Fatal{},
		Description{}},
	Timers:     []any{deadlockTimeout{}, probe{}, retransmit{}, lockTimeout{}, statementTimeout{}, idleTimeout{}},
	Results:    []any{Done{}, Failed{}, Indeterminate{}},
	Facts:      []any{ended{}, opened{}, prepared{}},
	Invariants: invariants(),
	Monitors:   monitors(),
	Audit:      auditor(),
	Goals:      goals(),
	Assumes:    engine.Assumptions{FIFO: true, Connections: true},
	Explore:    exploration(),

	Layout:   engine.Star,
	Stage:    stage,
	Sandbox:  sandbox(),
	Answer:   answer,
	Statuses: statuses(),
	Kinds:    kinds(),
	Panels:   panels(),
}

// databaseID is the only server.
var databaseID = engine.ID('n', 1)

// exploration is the default search: every interleaving of the two doctors' transactions at serializable. The timeout lets the server
// resolve a deadlock.
func exploration() engine.Exploration {
	p := defaults()
	p.DefaultTransactionIsolation = "serializable"
	return engine.Exploration{Params: p, Faults: engine.Faults{Timeouts: 1},
		Commands: func(members []engine.NodeID) (asked []engine.Asked) {
			for _, id := range members {
				if id.Letter() == 'c' {
					asked = append(asked, engine.Asked{To: id, Event: SQL{Text: p.race(id)}})
				}
			}
			return asked
		}}
}
