package transactions

import (
	"slices"
	"strconv"

	"quorumlab/protocols/stores/transactions/internal/db"
	"quorumlab/protocols/stores/transactions/internal/sql"
)

// A variable is a value that a client has read.
type variable struct {
	Name  string
	Value int
}

// rowCount is psql's variable for the number of rows that the last statement returned or affected.
const rowCount = "ROW_COUNT"

// maxVariables bounds a client's variables. The one that was set longest ago gives way.
const maxVariables = 2 * db.MaxRows

func (c *client) lookup(name string) (int, bool) {
	for _, v := range c.variables {
		if v.Name == name {
			return v.Value, true
		}
	}
	return 0, false
}

func (c *client) unset(name string) {
	c.variables = slices.DeleteFunc(c.variables, func(v variable) bool { return v.Name == name })
}

func (c *client) set(name string, value int) {
	if c.unset(name); len(c.variables) == maxVariables {
		c.variables = slices.Delete(c.variables, 0, 1)
	}
	c.variables = append(c.variables, variable{name, value})
}

// remember sets variables from the result of the statement in flight: one for each row's key, and one for the column of a single value.
func (c *client) remember(r *Rows, statement *sql.Statement, table *sql.Table) {
	c.set(rowCount, len(r.Cells))
	switch {
	case statement.Kind != sql.Select:
	case statement.Grouped && len(r.Cells) == 1:
		n, _ := strconv.Atoi(r.Cells[0][0]) // NULL counts as 0
		c.set(r.Columns[0], n)
	case table.Text || !statement.Shows(1): // variables are integers
	default:
		for _, key := range statement.Where.Keys {
			c.unset(table.KeyText(key))
		}
		c.unset(table.Value)
		for _, row := range r.Rows {
			c.set(table.KeyText(row.Key), row.Value)
		}
		if len(r.Rows) == 1 {
			c.set(table.Value, r.Rows[0].Value)
		}
	}
}
