package transactions

import (
	"slices"
	"strconv"

	"quorumlab/protocols/models/transactions/internal/db"
	"quorumlab/protocols/models/transactions/internal/sql"
)

// A variable is a number that a client has read.
type variable struct{ Name, Value string }

// rowCount is psql's variable for the number of rows that the last statement returned or affected.
const rowCount = "ROW_COUNT"

// maxVariables bounds a client's variables. The one that was set longest ago gives way.
const maxVariables = 2 * db.MaxRows

func (c *client) lookup(name string) (string, bool) {
	for _, v := range c.variables {
		if v.Name == name {
			return v.Value, true
		}
	}
	return "", false
}

func (c *client) unset(name string) {
	c.variables = slices.DeleteFunc(c.variables, func(v variable) bool { return v.Name == name })
}

func (c *client) set(name string, value int) { c.setText(name, strconv.Itoa(value)) }

func (c *client) setText(name, value string) {
	if c.unset(name); len(c.variables) == maxVariables {
		c.variables = slices.Delete(c.variables, 0, 1)
	}
	c.variables = append(c.variables, variable{name, value})
}

// rememberColumns sets a variable for each number in a result of one row, and unsets it after any other result.
func (c *client) rememberColumns(r *Rows) {
	for i, name := range r.Columns {
		switch c.unset(name); {
		case len(r.Cells) != 1 || !r.Numeric[i]:
		case r.Cells[0][i] != "":
			c.setText(name, r.Cells[0][i])
		case name == "sum": // of no rows
			c.set(name, 0)
		}
	}
}

// rememberPairs sets a variable for each row of a result whose two columns are a name and a number.
func (c *client) rememberPairs(r *Rows) {
	for _, row := range r.Cells {
		if len(row) == 2 && r.Numeric[1] && row[1] != "" {
			c.setText(row[0], row[1])
		}
	}
}

// rememberKeys sets a variable for the key of each row that a SELECT on a preset table has returned with its value.
func (c *client) rememberKeys(r *Rows, s *sql.Statement) {
	table := &s.Schema
	if table.Name == "" || table.Text || s.Grouped || !s.Shows(1) {
		return
	}
	for _, key := range s.Where.Keys {
		c.unset(table.KeyText(key))
	}
	rows := r.Rows[min(s.Offset, len(r.Rows)):]
	for _, row := range rows {
		c.set(table.KeyText(row.Key), row.Value)
	}
	if c.unset(table.Value); len(rows) == 1 {
		c.set(table.Value, rows[0].Value)
	}
}
