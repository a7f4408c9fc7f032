package transactions

import (
	"strconv"
	"strings"

	"quorumlab/protocols/models/transactions/internal/sql"
)

// The commands of a client. Those from Begin on are shorthands for one statement each.
type (
	// SQL runs statements, one after the other.
	SQL struct {
		Text string `arg:"true" help:"statements, separated by semicolons" max:"4000"`
	}
	// Script replaces the statements that are queued for Next.
	Script struct {
		Text string `arg:"true" help:"statements to queue, separated by semicolons; next runs them" max:"4000"`
	}
	// Next runs the first queued statement, if there is one.
	Next struct {
		All bool `help:"run all queued statements, one after the other"`
	}
	// Begin starts a transaction block.
	Begin struct {
		Isolation string `help:"isolation level; by default, default-transaction-isolation" oneof:"read-uncommitted read-committed repeatable-read serializable" optional:"true"`
		ReadOnly  bool   `help:"reject writes"`
	}
	// Select reads rows.
	Select struct {
		Key       string `help:"only the row with this key" max:"32"`
		Min       int    `help:"only rows with at least this value; 0 for no condition"`
		ForUpdate bool   `help:"lock the rows"`
		Table     string `help:"the table; by default, the first" max:"32"`
	}
	// Update changes rows.
	Update struct {
		Key   string `help:"only the row with this key" max:"32"`
		Min   int    `help:"only rows with at least this value; 0 for no condition"`
		Set   string `help:"new value; $x stands for the value of x that this client last read, as in $x+1" max:"100"`
		Add   int    `help:"amount to add to the value"`
		Table string `help:"the table; by default, the first" max:"32"`
	}
	// Insert adds a row.
	Insert struct {
		Key   string `help:"the new row's key" required:"true" max:"32"`
		Value string `help:"the new row's value" required:"true" max:"100"`
		Table string `help:"the table; by default, the first" max:"32"`
	}
	// Delete removes rows.
	Delete struct {
		Key   string `help:"only the row with this key" max:"32"`
		Min   int    `help:"only rows with at least this value; 0 for no condition"`
		Table string `help:"the table; by default, the first" max:"32"`
	}
	// Commit commits the transaction block.
	Commit struct{}
	// Rollback aborts the transaction block.
	Rollback struct{}
)

// A shorthand is a command that stands for one statement.
type shorthand interface{ statement(t sql.Table) string }

// expand returns the statement that a shorthand stands for.
func (p *Params) expand(command shorthand) string {
	var table string
	switch c := command.(type) {
	case Select:
		table = c.Table
	case Update:
		table = c.Table
	case Insert:
		table = c.Table
	case Delete:
		table = c.Table
	}
	return command.statement(p.schemaNamed(table))
}

func (b Begin) statement(t sql.Table) string {
	level, _ := sql.LevelNamed(b.Isolation)
	return sql.Statement{Kind: sql.Begin, Control: sql.Control{Level: level, ReadOnly: b.ReadOnly}}.SQL(t)
}

func (s Select) statement(t sql.Table) string {
	text := "SELECT * FROM " + t.Name + where(t, s.Key, s.Min)
	if s.ForUpdate {
		text += " FOR UPDATE"
	}
	return text
}

func (u Update) statement(t sql.Table) string {
	value := t.Value
	if u.Set != "" {
		value = expression(t, u.Set)
	}
	text := "UPDATE " + t.Name + " SET " + t.Value + " = " + value
	if amount := strconv.Itoa(u.Add); u.Add > 0 {
		text += " + " + amount
	} else if u.Add < 0 {
		text += " - " + strings.TrimPrefix(amount, "-")
	}
	return text + where(t, u.Key, u.Min)
}

func (i Insert) statement(t sql.Table) string {
	return "INSERT INTO " + t.Name + " VALUES (" + t.KeyLiteral(t.Prefix+i.Key) + ", " + expression(t, i.Value) + ")"
}

func (d Delete) statement(t sql.Table) string {
	return "DELETE FROM " + t.Name + where(t, d.Key, d.Min)
}

func (Commit) statement(sql.Table) string   { return "COMMIT" }
func (Rollback) statement(sql.Table) string { return "ROLLBACK" }

func where(t sql.Table, key string, least int) string {
	var terms []string
	if key != "" {
		terms = append(terms, t.Key+" = "+t.KeyLiteral(t.Prefix+key))
	}
	if least != 0 {
		terms = append(terms, t.Value+" >= "+t.Literal(least, strconv.Itoa(least)))
	}
	if terms == nil {
		return ""
	}
	return " WHERE " + strings.Join(terms, " AND ")
}

// expression lets a shorthand write a boolean as 0 or 1, and text without quotes.
func expression(t sql.Table, text string) string {
	if n, ok := Value(text).number(); ok || t.Text {
		return t.Literal(n, text)
	}
	return text
}

// The results of a command. If it has several statements, the result is that of the first to fail, or else of the last.
type (
	// Done is a statement's command tag and rows.
	Done struct {
		Tag       string
		Cells     [][]string
		Returning bool // the statement is a write with RETURNING
	}
	// Failed is an error, with its SQLSTATE.
	Failed struct{ Code, Message string }
	// Indeterminate means that the connection was lost during a commit, which may or may not have taken effect.
	Indeterminate struct{}
)

// Values returns what an application reads from the result: the last column of each row, or else the number of rows that a write
// without RETURNING has affected.
func (d Done) Values() (values []string) {
	for _, row := range d.Cells {
		values = append(values, row[len(row)-1])
	}
	if !d.Returning && strings.Contains(d.Tag, " ") && !strings.HasPrefix(d.Tag, "SELECT") {
		return []string{strconv.Itoa(rowsIn(d.Tag))}
	}
	return values
}

// rowsIn returns the number at the end of a command tag, or 0.
func rowsIn(tag string) int {
	n, _ := strconv.Atoi(tag[strings.LastIndexByte(tag, ' ')+1:])
	return n
}

// Refuses implements engine.Refusal.
func (Failed) Refuses() {}

// Unsure implements engine.Unsure.
func (Indeterminate) Unsure() {}

// Text implements engine.Texter.
func (d Done) Text() string {
	switch {
	case d.Cells != nil:
		return cellsText(d.Cells)
	case d.Tag == "":
		return "ok"
	}
	return d.Tag
}

// Text implements engine.Texter.
func (f Failed) Text() string { return "ERROR " + f.Code }

// Verbatim is what package conformance compares with PostgreSQL's error. A lost connection is worded by the client, not the server.
func (f Failed) Verbatim() string {
	if f.Code == connectionFailure {
		return "connection lost"
	}
	return f.Text() + ": " + f.Message
}

// Text implements engine.Texter.
func (Indeterminate) Text() string { return "outcome unknown" }

// Does implements engine.Doer.
func (s SQL) Does() string { return "run " + shorten(strings.TrimSuffix(plainLine(s.Text), ";"), 100) }

// Does implements engine.Doer.
func (Script) Does() string { return "queue a script" }

// Does implements engine.Doer.
func (n Next) Does() string {
	if n.All {
		return "run the rest of its script"
	}
	return "run its next statement"
}
