package parts

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/stores/transactions"
)

func transactionsKind() *Kind {
	return &Kind{Protocol: &transactions.Protocol, Title: "PostgreSQL", Icon: engine.DatabaseIcon, Client: "client", Headline: "count", Caption: "rows: %",
		Defaults:    "tables=orders,outbox,counters:integer pooled=true",
		KeepsLater:  true,
		Transaction: &Transaction{Begin: transactions.Begin{}, Commit: transactions.Commit{}, Rollback: transactions.Rollback{}},
		Routine:     func(input any) bool { _, ok := input.(transactions.Query); return ok },
		Trail: Trail{Stored: func(w Write) string {
			if w.Key == "checkpoint" {
				return "includes it in a checkpoint"
			}
			return "commits it to its write-ahead log"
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
