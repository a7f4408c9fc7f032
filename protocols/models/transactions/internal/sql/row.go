package sql

import (
	"slices"
	"strconv"
	"strings"
)

// A Row is a row as it is stored. Key is the table's prefix and the primary key, or a row number if there is none. A preset table's other
// column is in Value or Text. A created table has all its columns in Text, as fields.
type Row struct {
	Key        string
	Value      int
	Text       string
	Xmin, Xmax int
}

// Fields are printed values, separated by bars. A bar within a value is written \!, and a backslash \/.
const nullField = `\N`

func appendField(fields []byte, t Type, d Datum) []byte {
	if d.Null {
		return append(fields, nullField+"|"...)
	}
	return append(append(fields, strings.ReplaceAll(strings.ReplaceAll(t.print(d), `\`, `\/`), "|", `\!`)...), '|')
}

func field(fields string, i int, t Type) Datum {
	for ; i > 0; i-- {
		_, fields, _ = strings.Cut(fields, "|")
	}
	text, _, _ := strings.Cut(fields, "|")
	if text == nullField {
		return null()
	}
	return t.load(strings.ReplaceAll(strings.ReplaceAll(text, `\!`, "|"), `\/`, `\`))
}

// reference is the expression for one of the table's columns.
func (t *Table) reference(columns []Column, i int) Expr {
	e := Expr{op: opColumn, Type: columns[i].Type, name: columns[i].Name, column: i}
	switch {
	case t.Definition != nil:
	case i == 0:
		e.place, e.prefix = inKey, len(t.Prefix)
	case t.Text:
		e.place = inText
	default:
		e.place = inValue
	}
	return e
}

// read returns the column e of a row.
func (e *Expr) read(r *Row) Datum {
	switch e.place {
	case inKey:
		return e.Type.load(r.Key[min(e.prefix, len(r.Key)):])
	case inValue:
		return Datum{N: r.Value}
	case inText:
		return Datum{Text: r.Text}
	case inXmin:
		return Datum{N: r.Xmin}
	case inXmax:
		return Datum{N: r.Xmax}
	}
	return field(r.Text, e.column, e.Type)
}

func (t *Table) decode(columns []Column, r *Row) []Datum {
	values := make([]Datum, len(columns))
	for i := range columns {
		e := t.reference(columns, i)
		values[i] = e.read(r)
	}
	return values
}

func (t *Table) encode(columns []Column, values []Datum) Row {
	r := Row{Key: t.key(columns, values)}
	if t.Definition == nil {
		r.Value, r.Text = values[1].N, values[1].Text
		return r
	}
	var fields []byte
	for i, c := range columns {
		fields = appendField(fields, c.Type, values[i])
	}
	r.Text = string(fields[:len(fields)-1])
	return r
}

// key encodes a row's primary key. Equal values give the same key. The columns of a composite key are fields.
func (t *Table) key(columns []Column, values []Datum) string {
	var fields []byte
	key := t.KeyColumns()
	for _, i := range key {
		d := values[i]
		if columns[i].Type == Numeric && strings.Contains(d.Text, ".") {
			d.Text = strings.TrimSuffix(strings.TrimRight(d.Text, "0"), ".")
		}
		if len(key) == 1 {
			return t.Prefix + columns[i].Type.print(d)
		}
		fields = appendField(fields, columns[i].Type, d)
	}
	return t.Prefix + strings.TrimSuffix(string(fields), "|")
}

// keyPart decodes the nth column of a key.
func (t *Table) keyPart(key string, n int, of Type) Datum {
	if len(t.KeyColumns()) > 1 {
		return field(t.KeyText(key), n, of)
	}
	return of.load(t.KeyText(key))
}

// KeyBefore is the order of the primary key index, or of the row numbers. Text is in the C collation.
func (t Table) KeyBefore(a, b string) bool {
	if t.IntKey || !t.HasKey() {
		x, _ := strconv.Atoi(t.KeyText(a))
		y, _ := strconv.Atoi(t.KeyText(b))
		return x < y
	}
	if t.Definition == nil {
		return a < b
	}
	for n, i := range t.Definition.Key {
		of := t.Definition.Columns[i].Type
		if order := of.compare(t.keyPart(a, n, of), t.keyPart(b, n, of)); order != 0 {
			return order < 0
		}
	}
	return false
}

// Cells returns a row's columns as psql prints them.
func (t Table) Cells(r Row) (cells []string) {
	columns := t.Columns()
	for i, d := range t.decode(columns, &r) {
		cells = append(cells, columns[i].Type.print(d))
	}
	return cells
}

// Duplicate is the error for a key that is taken.
func (t Table) Duplicate(key string) Error {
	var names, values []string
	columns := t.Columns()
	for n, i := range t.KeyColumns() {
		c := &columns[i]
		d := t.keyPart(key, n, c.Type)
		if c.scale > 0 {
			d.Text = decimalOf(d).round(c.scale).String()
		}
		names, values = append(names, quoteName(c.Name)), append(values, c.Type.print(d))
	}
	return Error{Code: "23505", Message: "duplicate key value violates unique constraint " + named(t.KeyName()),
		Detail: "Key (" + strings.Join(names, ", ") + ")=(" + strings.Join(values, ", ") + ") already exists."}
}

// quoteName adds double quotes to a name that needs them.
func quoteName(name string) string {
	if tokens := scan(name); !slices.Equal(tokens[:1], []token{{word, name, 0, len(name)}}) || !tokens[0].isName() {
		return named(strings.ReplaceAll(name, `"`, `""`))
	}
	return name
}
