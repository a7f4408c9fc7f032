// Package sql parses and prints the subset of PostgreSQL's SQL that the transactions engine runs. A table has a primary key and one
// other column.
package sql

import (
	"slices"
	"strconv"
	"strings"
)

// A Table is the schema. By default the key column is text and the value column is an integer.
type Table struct {
	Name, Key, Value string
	IntKey           bool // keys are integers, held in decimal
	Boolean          bool // values are booleans, held as 0 and 1
	Text             bool // values are text

	// Prefix is "orders/" in a database of several tables. Outside SQL text, each key starts with it.
	Prefix string
}

// A Kind is a statement's command.
type Kind int

// The commands that access tables. They come after the control statements.
const (
	Select Kind = iota + 32
	Insert
	Update
	Delete
)

// String is the command's keyword.
func (k Kind) String() string {
	if k < Select {
		return k.controlName()
	}
	return [...]string{"SELECT", "INSERT", "UPDATE", "DELETE"}[k-Select]
}

// An Output is a select list.
type Output int

// The select lists.
const (
	AllColumns Output = iota
	KeyColumn
	ValueColumn
	Count
	Sum
)

// A Conflict is what an INSERT does if its key is taken.
type Conflict int

// The ON CONFLICT actions.
const (
	RaiseError Conflict = iota
	DoNothing
	DoUpdate
)

// An Assignment stores Factor × the old value + Value, or Text in a text column.
type Assignment struct {
	Factor, Value int
	Text          string
}

// A Statement is one parsed statement.
type Statement struct {
	Kind  Kind
	Table int // among those given to Parse

	Control
	Locking // Select

	Output    Output // Select, and the list after RETURNING
	Ordered   bool   // Select: ORDER BY the key
	Limit     int    // Select; 0 for none
	Returning bool   // Insert, Update, Delete

	Where Where // Select, Update, Delete

	Key        string // Insert
	Assignment        // Insert, Update

	OnConflict Conflict   // Insert
	Upsert     Assignment // DoUpdate
}

// A Where is a search condition. The zero value matches every row.
type Where struct {
	Prefix string // of the table

	// Keys are in index order. If there are any, the statement uses the primary key index; otherwise it scans the table.
	Keys []string

	// Op is =, <>, <, <=, > or >=, or empty if there is no condition on the value. The condition is value [% Modulus] Op Operand.
	Op               string
	Modulus, Operand int
	Text             string // the operand for a text column
}

// Covers reports whether the statement's scan visits rows with the key.
func (w Where) Covers(key string) bool {
	return len(w.Keys) == 0 && strings.HasPrefix(key, w.Prefix) || slices.Contains(w.Keys, key)
}

// Matches reports whether a row satisfies the condition. Depending on the column's type, either value or text is zero.
func (w Where) Matches(key string, value int, text string) bool {
	if w.Modulus != 0 {
		value %= w.Modulus
	}
	sign := "="
	if value < w.Operand || text < w.Text {
		sign = "<"
	} else if value > w.Operand || text > w.Text {
		sign = ">"
	}
	return w.Covers(key) && (w.Op == "" || strings.Contains(w.Op, sign))
}

// Equal reports whether two conditions are written the same.
func (w Where) Equal(v Where) bool {
	return slices.Equal(w.Keys, v.Keys) && w.Op == v.Op && w.Modulus == v.Modulus && w.Operand == v.Operand && w.Text == v.Text && w.Prefix == v.Prefix
}

// Writes reports whether the statement changes or locks rows.
func (s Statement) Writes() bool { return s.Kind > Select || s.Locks() }

// KeyBefore is the order of the primary key index. Text is in the C collation.
func (t Table) KeyBefore(a, b string) bool {
	if !t.IntKey {
		return a < b
	}
	x, _ := strconv.Atoi(a)
	y, _ := strconv.Atoi(b)
	return x < y
}

// An Error is an ErrorResponse. The zero value is no error.
type Error struct {
	Code                  string // SQLSTATE
	Message, Detail, Hint string
	Position              int // the character of the statement that the error refers to, from 1; 0 if none
}

func (e Error) Error() string { return e.Message }

// Failed reports whether there is an error.
func (e Error) Failed() bool { return e.Code != "" }
