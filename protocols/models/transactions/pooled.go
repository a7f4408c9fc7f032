package transactions

import (
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/models/transactions/internal/sql"
)

// CheckPooled rejects a command that an application can't give to a pooled connection: anything but one valid statement that leaves the
// session as it found it.
func (p *Params) CheckPooled(command any) error {
	if _, rejected := p.FirstRows(); rejected != nil {
		return say.Errorf("the database's rows= has %s, which fits no table; write TABLE/KEY:VALUE, with a value of that table's type", engine.Quote(rejected[0]))
	}
	var lines []string
	switch c := command.(type) {
	case SQL:
		lines = splitInput(c.Text)
	case shorthand:
		lines = splitInput(p.expand(c))
	}
	if len(lines) != 1 || isMeta(lines[0]) {
		return say.Errorf("expected one SQL statement; put several in a transaction block, one in each call")
	}
	switch statement, err := sql.Parse(lines[0], p.schemas()...); {
	case err.Failed():
		return say.Errorf("%s", plainLine(strings.TrimSpace(err.Message+". "+err.Hint)))
	case statement.Kind > sql.Delete:
		return say.Errorf("%s can't be called on a pooled connection; list the tables in the setting tables=", statement.Kind.String())
	case statement.Kind == sql.SetDefault || statement.Kind == sql.Reset || statement.Kind == sql.Set && !statement.Local && statement.Parameter < sql.TransactionIsolation:
		return say.Errorf("this would change a pooled connection for later requests; use SET LOCAL, SET TRANSACTION, or a setting such as isolation=")
	case sql.Prepare <= statement.Kind && statement.Kind <= sql.RollbackPrepared:
		return say.Errorf("%s can't be called on a pooled connection; for two-phase commit, use a block such as `transaction orders stock`", statement.Kind.String())
	case statement.Kind == sql.Begin || statement.Kind == sql.Commit || statement.Kind == sql.Rollback || sql.Prepare <= statement.Kind && statement.Kind < sql.Select:
		return say.Errorf("%s can't be called on a pooled connection; use a transaction block, and fail to roll it back", statement.Kind.String())
	}
	return nil
}
