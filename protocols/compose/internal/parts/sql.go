package parts

import (
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/models/transactions"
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
			isWrite := !strings.HasPrefix(done.Tag, "SELECT")
			return Output{Values: done.Values(), Unchanged: isWrite && strings.HasSuffix(done.Tag, " 0")}
		},
		access: sqlAccess,
		declines: func(result any) bool {
			failed, _ := result.(transactions.Failed)
			return failed.Code == uniqueViolation
		}}
}

const uniqueViolation = "23505"

func sqlAccess(command any) Access {
	switch c := command.(type) {
	case transactions.Select:
		return Looks
	case transactions.Insert:
		return Claims
	case transactions.Delete:
		return Deletes
	case transactions.Update:
		if c.Add != 0 {
			return Accumulates
		}
		return Overwrites
	case transactions.SQL:
		return statementAccess(strings.Join(strings.Fields(strings.ToUpper(c.Text)), " "))
	}
	return 0
}

// statementAccess classifies a statement in upper case, with single spaces.
func statementAccess(text string) Access {
	verb, _, _ := strings.Cut(text, " ")
	_, update, updates := strings.Cut(text, " SET ")
	assigned, condition, _ := strings.Cut(update, " WHERE ")
	condition, _, _ = strings.Cut(condition, " RETURNING ")
	assigned, _, _ = strings.Cut(assigned, " RETURNING ")
	_, expression, _ := strings.Cut(assigned, "=")
	switch {
	case verb == "SELECT" && !strings.Contains(text, "COUNT("):
		return Looks
	case verb == "DELETE":
		return Deletes
	case verb != "INSERT" && verb != "UPDATE":
		return 0
	case !updates:
		return Claims
	case strings.Contains(strings.ReplaceAll(expression, "EXCLUDED.VALUE", ""), "VALUE"):
		return Accumulates
	case strings.Contains(condition, "VALUE"):
		return Claims
	}
	return Overwrites
}

// KeyInSQL returns the literal that a statement has for a row's key: the first value of an INSERT, or what id is compared with.
func KeyInSQL(text string) string {
	pieces := strings.Split(text, "'") // the odd ones are literals
	for i := 1; i < len(pieces); i += 2 {
		before := strings.ToUpper(strings.Join(strings.Fields(pieces[i-1]), ""))
		if strings.HasSuffix(before, "VALUES(") || strings.HasSuffix(before, "ID=") {
			return pieces[i]
		}
	}
	return ""
}
