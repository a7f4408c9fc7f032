package sql

import (
	"slices"
	"strconv"
	"strings"
)

// A Table is a table's schema. A preset table has a primary key and one other column: by default, text and an integer. A table from
// CREATE TABLE has only a Name, a Prefix and a Definition.
type Table struct {
	Name, Key, Value string
	IntKey           bool // keys are integers, held in decimal
	Boolean          bool // values are booleans, held as 0 and 1
	Text             bool // values are text

	// Prefix is "orders/" in a database of several tables. Outside SQL text, each key starts with it.
	Prefix string

	Definition *Definition
}

// Created starts the prefix of every table from CREATE TABLE. No key of a preset table starts with it.
const Created = "§"

// CreatedPrefix is the prefix of a created table. Its OID tells it from a dropped table of the same name.
func CreatedPrefix(oid int, name string) string {
	return Created + strconv.Itoa(oid) + "/" + name + "/"
}

// RowName is a key as it is shown: TABLE/KEY for a created table.
func RowName(key string) string {
	if strings.HasPrefix(key, Created) {
		_, key, _ = strings.Cut(key, "/")
	}
	return key
}

// Has reports whether a key is in the table.
func (t Table) Has(key string) bool { return hasPrefix(key, t.Prefix) }

func hasPrefix(key, prefix string) bool {
	return strings.HasPrefix(key, prefix) && (prefix != "" || !strings.HasPrefix(key, Created))
}

// A Definition is what CREATE TABLE declares.
type Definition struct {
	Columns []Column
	Key     []int // the columns of the primary key, if there is one
	KeyName string
	Checks  []Constraint // by name, which is the order in which they are checked
	Source  string
}

// A Column is a column of a table.
type Column struct {
	Name string
	Type Type
	modifier
	NotNull     bool
	nullable    bool // declared NULL
	Serial      bool // or an identity
	Always      bool // GENERATED ALWAYS
	DefaultText string
	fallback    *Expr // the default
}

// A Constraint is a CHECK constraint.
type Constraint struct {
	Name, Text string
	condition  *Expr
}

// TypeName is the column's type as psql's \d prints it.
func (c Column) TypeName() string {
	switch {
	case c.size == 0:
		return c.Type.String()
	case c.Type == Numeric:
		return "numeric(" + strconv.Itoa(c.size) + "," + strconv.Itoa(c.scale) + ")"
	}
	return c.Type.String() + "(" + strconv.Itoa(c.size) + ")"
}

// Columns returns the table's columns, which the caller must not change.
func (t Table) Columns() []Column {
	switch {
	case t.Definition != nil:
		return t.Definition.Columns
	case t.Name == "":
		return nil
	}
	key, value := Text, Integer
	if t.IntKey {
		key = Integer
	}
	if t.Boolean {
		value = Boolean
	}
	if t.Text {
		value = Text
	}
	return []Column{{Name: t.Key, Type: key, NotNull: true}, {Name: t.Value, Type: value, NotNull: true}}
}

func columnNamed(columns []Column, name string) int {
	return slices.IndexFunc(columns, func(c Column) bool { return c.Name == name })
}

// KeyColumns returns the columns of the primary key.
func (t Table) KeyColumns() []int {
	if t.Definition != nil {
		return t.Definition.Key
	}
	return []int{0}
}

// KeyName is the name of the primary key constraint.
func (t Table) KeyName() string {
	if t.Definition != nil && t.Definition.KeyName != "" {
		return t.Definition.KeyName
	}
	return t.Name + "_pkey"
}

// HasKey reports whether the table has a primary key.
func (t Table) HasKey() bool { return t.Definition == nil || t.Definition.Key != nil }

// Create is the table's CREATE TABLE statement.
func (t Table) Create() string {
	if t.Definition != nil {
		return t.Definition.Source
	}
	key, value := t.Types()
	return "CREATE TABLE " + t.Name + " (" + t.Key + " " + key + " PRIMARY KEY, " + t.Value + " " + value + " NOT NULL)"
}

// Types returns the types of a preset table's columns.
func (t Table) Types() (key, value string) {
	columns := t.Columns()
	return columns[0].TypeName(), columns[1].TypeName()
}

// KeyLiteral is a preset table's key as a statement writes it.
func (t Table) KeyLiteral(key string) string {
	if t.IntKey {
		return key
	}
	return quote(t.KeyText(key))
}

// KeyText is a key as psql prints it.
func (t Table) KeyText(key string) string { return strings.TrimPrefix(key, t.Prefix) }

func quote(text string) string { return "'" + strings.ReplaceAll(text, "'", "''") + "'" }

// Literal is a preset table's value as a statement writes it.
func (t Table) Literal(value int, text string) string {
	if t.Text {
		return quote(text)
	}
	if t.Boolean {
		return strconv.FormatBool(value != 0)
	}
	return strconv.Itoa(value)
}

// ValueText is a value as psql prints it. For a created table, it is the columns that aren't in the key.
func (t Table) ValueText(value int, text string) string {
	switch {
	case t.Definition != nil:
		var cells []string
		for i, cell := range t.Cells(Row{Text: text}) {
			if !slices.Contains(t.Definition.Key, i) {
				cells = append(cells, cell)
			}
		}
		return strings.Join(cells, ", ")
	case t.Text:
		return text
	case t.Boolean:
		return t.Literal(value, "")[:1]
	}
	return strconv.Itoa(value)
}
