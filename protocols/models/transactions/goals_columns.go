package transactions

import (
	"slices"
	"strconv"
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/models/transactions/internal/db"
	"quorumlab/protocols/models/transactions/internal/sql"
)

// A column is a column of a created table, with the committed rows, as a goal reads it.
type column struct {
	Table sql.Table
	Index int
	Rows  []sql.Row
}

// createdColumns returns a column of each created table that has it. An empty name stands for any table, or for the last column.
func createdColumns(g *engine.Global, table, name string) (columns []column) {
	rows := committed(g, sql.Where{Prefix: sql.Created})
	for _, t := range db.CreatedIn(rows) {
		c := column{Table: t, Index: len(t.Columns()) - 1}
		if name != "" {
			c.Index = slices.IndexFunc(t.Columns(), func(c sql.Column) bool { return c.Name == name })
		}
		if c.Index < 0 || table != "" && table != t.Name {
			continue
		}
		for _, r := range rows {
			if t.Has(r.Key) {
				c.Rows = append(c.Rows, sql.Row{Key: r.Key, Text: r.Text})
			}
		}
		columns = append(columns, c)
	}
	return columns
}

func (c *column) cell(row int) string { return c.Table.Cells(c.Rows[row])[c.Index] }

func (c *column) equals(row, value int) bool {
	whole, fraction, _ := strings.Cut(c.cell(row), ".")
	n, ok := Value(whole).number()
	return ok && n == value && strings.Trim(fraction, "0") == ""
}

// sum adds decimals before it drops the fraction. True counts as 1.
func (c *column) sum() (sum int64) {
	quote := func(name string) string { return `"` + strings.ReplaceAll(name, `"`, `""`) + `"` }
	if s, err := sql.Parse("SELECT sum("+quote(c.Table.Columns()[c.Index].Name)+") FROM "+quote(c.Table.Name), c.Table); !err.Failed() {
		if _, cells, err := s.Result(c.Rows, nil); !err.Failed() {
			return wholeNumber(cells[0][0])
		}
	}
	for i := range c.Rows {
		sum += wholeNumber(c.cell(i))
	}
	return sum
}

// wholeNumber reads a cell or a variable without its fraction. True is 1, and anything else that is no number is 0.
func wholeNumber(text string) int64 {
	if text == "t" {
		return 1
	}
	whole, _, _ := strings.Cut(text, ".")
	n, _ := strconv.ParseInt(whole, 10, 64)
	return n
}
