// Package sql is the part of PostgreSQL 15's SQL that the transactions engine runs: statements on one table, with expressions,
// aggregates and constraints. It parses a statement, resolves its names and types, and computes rows and results. Finding, locking and
// storing rows is the job of package db.
//
// An error has the SQLSTATE that PostgreSQL would give. Valid SQL outside the model gets 0A000, and so does anything that might be valid.
package sql

import "slices"

// A Kind is a statement's command.
type Kind int

// The commands that access tables. They come after the control statements.
const (
	Select Kind = iota + 32
	Insert
	Update
	Delete
	CreateTable
	DropTable
	Truncate
)

// String is the command's name, as in its command tag.
func (k Kind) String() string {
	if k < Select {
		return k.controlName()
	}
	return [...]string{"SELECT", "INSERT", "UPDATE", "DELETE", "CREATE TABLE", "DROP TABLE", "TRUNCATE TABLE"}[k-Select]
}

// A Conflict is what an INSERT does if its key is taken.
type Conflict int

// The ON CONFLICT actions.
const (
	RaiseError Conflict = iota
	DoNothing
	DoUpdate
)

// A Statement is one parsed statement. It is plain data.
type Statement struct {
	Kind   Kind
	Source string // the text that was parsed
	Control

	Names  []string // the tables that it mentions
	Table  int      // among those given to Parse
	Schema Table    // that table, or the one that CreateTable defines; it has no name in a SELECT without FROM
	Alias  string   // what the statement calls the table
	Where  Where    // Select, Update, Delete

	Outputs   []Output // the select list, or the list after RETURNING
	Returning bool

	// Select.
	Locking
	Grouped       bool // it has aggregates, GROUP BY, HAVING or DISTINCT
	Order         []SortKey
	Limited       bool
	Limit, Offset int
	aggregated    bool // Grouped, and not just by DISTINCT
	distinct      bool
	groups        []SortKey
	having        *Expr

	// Insert.
	Values     [][]*Expr  // an expression for each column of each row; nil for the default
	Query      *Statement // of INSERT ... SELECT
	targets    []int      // the columns that Query fills
	OnConflict Conflict
	onlyIf     *Expr // DO UPDATE's WHERE

	Set []Assignment // Update, DoUpdate

	IfExists        bool // DropTable; in CreateTable, IF NOT EXISTS
	RestartIdentity bool // Truncate
}

// An Output is a column of a result.
type Output struct {
	Name string
	Expr *Expr
}

// A SortKey is an item of ORDER BY.
type SortKey struct {
	Expr                   *Expr
	Descending, NullsFirst bool
}

// An Assignment is an item of SET.
type Assignment struct {
	Column int
	Expr   *Expr
}

// A Session provides the values that don't come from a row.
type Session interface {
	// Setting is current_setting.
	Setting(name string) (string, Error)
	// TransactionID is txid_current and pg_current_xact_id.
	TransactionID() int
	// NextValue advances the sequence of a serial column of the statement's table.
	NextValue(column int) int
}

// SQL is the statement's text. A control statement is printed from its fields.
func (s Statement) SQL(Table) string {
	if s.Kind < Select {
		return s.controlSQL()
	}
	return s.Source
}

// Writes reports whether the statement changes or locks rows.
func (s Statement) Writes() bool { return s.Kind > Select || s.Locks() }

// Counts reports whether the result is one count.
func (s *Statement) Counts() bool {
	return len(s.Outputs) == 1 && s.Outputs[0].Expr.op == opAggregate && s.Outputs[0].Expr.name == "count" && s.groups == nil
}

// Numeric reports for each column of the result whether it holds numbers.
func (s *Statement) Numeric() []bool {
	numeric := make([]bool, len(s.Outputs))
	for i, o := range s.Outputs {
		numeric[i] = o.Expr.Type.IsNumber()
	}
	return numeric
}

// Shows reports whether the result has a column of the table, unchanged.
func (s *Statement) Shows(column int) bool {
	for _, o := range s.Outputs {
		if o.Expr.is(column) {
			return true
		}
	}
	return false
}

// Reads returns a bit for each column of the table that the statement uses in an expression.
func (s *Statement) Reads() (columns uint64) {
	add := func(e *Expr) bool {
		if e.op == opColumn && e.column >= 0 && !e.excluded {
			columns |= 1 << e.column
		}
		return true
	}
	for _, o := range s.Outputs {
		o.Expr.walk(add)
	}
	for _, k := range slices.Concat(s.Order, s.groups) {
		k.Expr.walk(add)
	}
	for _, a := range s.Set {
		a.Expr.walk(add)
	}
	for _, e := range [...]*Expr{s.Where.Condition, s.having, s.onlyIf} {
		e.walk(add)
	}
	return columns
}

// Assigns returns a bit for each column in SET.
func (s *Statement) Assigns() (columns uint64) {
	for _, a := range s.Set {
		columns |= 1 << a.Column
	}
	return columns
}

// Increments reports whether the statement adds 1 to a column.
func (s *Statement) Increments() bool {
	for _, a := range s.Set {
		for i, arg := range a.Expr.args {
			if a.Expr.name != "+" || len(a.Expr.args) != 2 || !arg.is(a.Column) {
				continue
			}
			other := a.Expr.args[1-i]
			if other.op == opColumn && other.excluded && len(s.Values) == 1 {
				other = s.Values[0][other.column]
			}
			if other != nil && other.op == opConstant && other.value.N == 1 {
				return true
			}
		}
	}
	return false
}
