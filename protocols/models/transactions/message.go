package transactions

import (
	"cmp"
	"slices"
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/models/transactions/internal/db"
	"quorumlab/protocols/models/transactions/internal/sql"
)

// Each message names its connection. A client numbers its connections in increasing order, and the statements of each from 1.
type (
	// Query asks the server to run one statement.
	Query struct {
		Conn int `id:"true"`
		Seq  int
		SQL  string
	}
	// Rows is the response to a SELECT or SHOW. It stands for PostgreSQL's RowDescription, DataRow, CommandComplete and ReadyForQuery.
	Rows struct {
		Conn    int `id:"true"`
		Seq     int
		Tag     string
		Columns []string
		Numeric []bool // for each column; nil if the statement is on a table in the settings, whose types the client knows
		Cells   [][]string
		Rows    []db.Row // the versions read, each with the ID of its write
		Status  db.Status
	}
	// Description is the response to \d and \dt. It stands for psql's queries of the catalog.
	Description struct {
		Conn   int `id:"true"`
		Seq    int
		Output string
		Status db.Status
	}
	// CommandComplete is the response to any other statement that succeeds.
	CommandComplete struct {
		Conn    int `id:"true"`
		Seq     int
		Tag     string
		Count   int // rows changed
		Warning string
		Status  db.Status
	}
	// ErrorResponse is the response to a statement that fails.
	ErrorResponse struct {
		Conn   int `id:"true"`
		Seq    int
		Error  sql.Error
		Status db.Status
	}
	// Waiting acknowledges a Query that is blocked, so that the client stops retransmitting it.
	Waiting struct {
		Conn int `id:"true"`
		Seq  int
		Key  string
		For  []db.XID
	}
	// Keepalive is the server's probe of a silent client, and the client's answer.
	Keepalive struct {
		Conn int `id:"true"`
	}
	// Fatal is the error with which the server ends a session that has no statement in flight.
	Fatal struct {
		Conn  int `id:"true"`
		Error sql.Error
	}
	// Reset says that the sender has closed the connection, or doesn't know it.
	Reset struct {
		Conn int `id:"true"`
	}
)

// The timers.
type (
	deadlockTimeout  struct{ Client engine.NodeID }
	lockTimeout      struct{ Client engine.NodeID }
	statementTimeout struct{ Client engine.NodeID }
	idleTimeout      struct{ Client engine.NodeID }
	probe            struct{ Client engine.NodeID }
	retransmit       struct{}
)

// Label implements engine.Labeler.
func (q Query) Label() string {
	keyword, _, _ := strings.Cut(plainLine(q.SQL), " ")
	return keyword
}

// Label implements engine.Labeler.
func (r Rows) Label() string { return shorten(cellsText(r.Cells), 24) }

// Label implements engine.Labeler.
func (c CommandComplete) Label() string { return c.Tag }

// Label implements engine.Labeler.
func (e ErrorResponse) Label() string { return e.Error.Code }

// Label implements engine.Labeler.
func (f Fatal) Label() string { return f.Error.Code }

// Label implements engine.Labeler.
func (w Waiting) Label() string { return "for " + db.Names(w.For) }

// Text implements engine.Texter.
func (q Query) Text() string { return "Query " + plainLine(q.SQL) }

// Text implements engine.Texter.
func (r Rows) Text() string {
	text := "Rows " + cellsText(r.Cells)
	for _, row := range r.Rows {
		text += engine.Sprint("; % is version %, written by %", sql.RowName(row.Key), row.Version, row.Writer.String())
	}
	return text
}

// Text implements engine.Texter.
func (c CommandComplete) Text() string { return "CommandComplete " + c.Tag }

// Text implements engine.Texter.
func (e ErrorResponse) Text() string {
	return engine.Sprint("ErrorResponse %: %", e.Error.Code, e.Error.Message)
}

// cellsText prints a result on one line: "alice = t, bob = f", or "(1, 10, t), (2, NULL, f)" for more than two columns.
func cellsText(cells [][]string) string {
	if len(cells) == 0 {
		return "no rows"
	}
	rows := make([]string, len(cells))
	for i, row := range cells {
		row = slices.Clone(row)
		for j := range row {
			row[j] = cmp.Or(row[j], "NULL")
		}
		if rows[i] = strings.Join(row, " = "); len(row) > 2 {
			rows[i] = "(" + strings.Join(row, ", ") + ")"
		}
	}
	return engine.Plain(strings.Join(rows, ", "))
}

// plainLine makes typed text printable on one line.
func plainLine(text string) string {
	for _, space := range [...]string{"\r", "\n", "\t"} {
		text = strings.ReplaceAll(text, space, " ")
	}
	return engine.Plain(text)
}

func shorten(text string, most int) string {
	if runes := []rune(text); len(runes) > most {
		return string(runes[:most-1]) + "…"
	}
	return text
}
