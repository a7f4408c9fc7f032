package parts

import (
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/stores/transactions"
)

// A Transaction has the client's commands for a transaction block.
type Transaction struct {
	Begin, Commit, Rollback any

	*TwoPhase
}

// TwoPhase has the client's commands for two-phase commit. InDoubt lists the global identifiers of the prepared transactions.
type TwoPhase struct {
	Prepare func(gid string) any
	Resolve func(gid string, commit bool) any
	InDoubt any
	// Resolved reports whether a result of Resolve shows that the transaction is no longer prepared.
	Resolved func(result any) bool
	// Explain words a failure, with the server's message.
	Explain func(result any) string
}

// PreparedShare names a database's prepared transactions in an audit's survey.
const PreparedShare = transactions.PreparedShare

func explainSQL(result any) string {
	if f, ok := result.(transactions.Failed); ok {
		return f.Verbatim()
	}
	return engine.TextOf(result)
}

func transactionsKind() *Kind {
	return &Kind{Protocol: &transactions.Protocol, Title: "PostgreSQL", Icon: engine.DatabaseIcon, Client: "client", Headline: "count", Caption: "rows: %",
		Defaults: "tables=orders,outbox,counters:integer pooled=true",
		Transaction: &Transaction{Begin: transactions.Begin{}, Commit: transactions.Commit{}, Rollback: transactions.Rollback{},
			TwoPhase: &TwoPhase{Prepare: transactions.PrepareCommand, Resolve: transactions.ResolveCommand, InDoubt: transactions.ListPrepared(),
				Resolved: transactions.IsResolved, Explain: explainSQL}},
		Instead: func(measure func(string) int64) string {
			if n := measure("prepared"); n > 0 {
				return engine.Sprint("prepared: %", int(n))
			}
			return ""
		},
		Routine: func(input any) bool { _, ok := input.(transactions.Query); return ok },
		Trail: Trail{Stored: func(w Write) string {
			switch query, _ := w.Input.(transactions.Query); {
			case w.Key == "checkpoint":
				return "includes it in a checkpoint"
			case w.Key != "twophase":
				return "commits it to its write-ahead log"
			case strings.HasPrefix(query.SQL, "PREPARE") && strings.HasSuffix(query.SQL, " "+w.ID+"'"):
				return "prepares its transaction. That is on disk but not committed, and keeps its locks"
			}
			return "" // the file also has the history around other requests' transactions
		}},
		Check: func(params, command any) error {
			p := params.(transactions.Params)
			return p.CheckPooled(command)
		},
		Use: func(params, command any) Use {
			p := params.(transactions.Params)
			return Use(p.UsageOf(command))
		},
		Read: func(result any) Output {
			done, _ := result.(transactions.Done)
			return Output{Values: done.Values()}
		}}
}
