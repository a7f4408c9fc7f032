package transactions

import (
	"slices"
	"strconv"
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/models/transactions/internal/db"
	"quorumlab/protocols/models/transactions/internal/sql"
)

// Schema returns the definition of the first table.
func (p *Params) Schema() sql.Table { return p.schemas()[0] }

func (p *Params) schemas() []sql.Table {
	if tables, _ := p.Tables.parse(); tables != nil {
		return tables
	}
	schema, _ := p.table()
	return []sql.Table{schema}
}

// schemaNamed finds a table; "" is the first. For an unknown name it returns a table that the parser will reject.
func (p *Params) schemaNamed(name string) sql.Table {
	tables := p.schemas()
	if i := slices.IndexFunc(tables, func(t sql.Table) bool { return name == "" || t.Name == name }); i >= 0 {
		return tables[i]
	}
	tables[0].Name = name
	return tables[0]
}

// tableRows counts the rows of a checkpoint that are not the catalog's.
func tableRows(c db.Checkpoint) int {
	return len(slices.DeleteFunc(slices.Clone(c.Rows), func(r db.Row) bool { return db.InCatalog(r.Key) }))
}

// A TableList is a list of tables as a scenario writes it: "orders,stock:integer".
type TableList string

const maxTables = 8

func (l TableList) String() string { return string(l) }

// ParseLiteral implements engine.Literal.
func (l *TableList) ParseLiteral(s string) error {
	*l = TableList(s)
	_, err := l.parse()
	return err
}

func (l TableList) parse() (tables []sql.Table, err error) {
	for rest, more := string(l), l != ""; more; {
		var item string
		item, rest, more = strings.Cut(rest, ",")
		name, kind, typed := strings.Cut(item, ":")
		switch {
		case !isName(name) || typed && kind != "text" && kind != "integer":
			return nil, say.Errorf("expected NAME, NAME:text or NAME:integer, with a name of at most %d lowercase letters and underscores, not %s", sql.MaxKeyLength, engine.Quote(item))
		case slices.ContainsFunc(tables, func(t sql.Table) bool { return t.Name == name }):
			return nil, say.Errorf("the table %s is given twice", name)
		case len(tables) == maxTables:
			return nil, say.Errorf("expected at most %d tables", maxTables)
		}
		tables = append(tables, sql.Table{Name: name, Key: "id", Value: "value", Text: kind != "integer", Prefix: name + "/"})
	}
	return tables, nil
}

func isName(s string) bool {
	for _, c := range s {
		if c != '_' && (c < 'a' || c > 'z') {
			return false
		}
	}
	return s != "" && len(s) <= sql.MaxKeyLength
}

func (p *Params) table() (sql.Table, RowList) {
	switch p.Table {
	case "accounts":
		return sql.Table{Name: p.Table, Key: "name", Value: "balance"}, "alice:100,bob:100"
	case "bookings":
		return sql.Table{Name: p.Table, Key: "name", Value: "room"}, "erin:102"
	case "counters":
		return sql.Table{Name: p.Table, Key: "name", Value: "value"}, "x:0,y:0"
	case "test":
		return sql.Table{Name: p.Table, Key: "id", Value: "value", IntKey: true}, "1:10,2:20"
	}
	return sql.Table{Name: p.Table, Key: "name", Value: "on_call", Boolean: true}, "alice:true,bob:true"
}

// FirstRows returns the rows with which the table is loaded, and the keys of those in Rows that fit no table.
func (p *Params) FirstRows() (rows []db.Row, rejected []string) {
	_, list := p.table()
	if p.Rows != "" || p.Tables != "" {
		list = p.Rows
	}
	all, _ := list.parse()
	options := p.options()
	for _, r := range all {
		schema := options.TableOf(r.Key)
		n, _ := strconv.Atoi(r.Key)
		value, isNumber := Value(r.Text).number()
		if !schema.Has(r.Key) || !schema.Text && !isNumber || schema.IntKey && (strconv.Itoa(n) != r.Key || !sql.InRange(n)) {
			rejected = append(rejected, r.Key)
			continue
		}
		if !schema.Text {
			r.Value, r.Text = value, ""
		}
		if schema.Boolean && r.Value != 0 {
			r.Value = 1
		}
		rows = append(rows, r)
	}
	return rows, rejected
}

// A RowList is a list of rows as a scenario writes it: "alice:100,bob:50", or "none".
type RowList string

func (l RowList) String() string { return string(l) }

// ParseLiteral implements engine.Literal.
func (l *RowList) ParseLiteral(s string) error {
	*l = RowList(s)
	_, err := l.parse()
	return err
}

// parse returns each value as text. Only a key that names its table can have a value that is no number.
func (l RowList) parse() (rows []db.Row, err error) {
	if l == "" || l == "none" {
		return nil, nil
	}
	for _, item := range strings.Split(string(l), ",") {
		key, text, _ := strings.Cut(item, ":")
		_, ok := Value(text).number()
		switch {
		case !ok && !strings.Contains(key, "/") || len(text) > sql.MaxTextLength || key == "" || len(key) > sql.MaxKeyLength:
			return nil, say.Errorf("expected KEY:VALUE with a key of at most %d bytes and an integer, true or false, not %s", sql.MaxKeyLength, engine.Quote(item))
		case slices.ContainsFunc(rows, func(r db.Row) bool { return r.Key == key }):
			return nil, say.Errorf("the key %s is given twice", engine.Quote(key))
		case len(rows) == db.MaxRows:
			return nil, say.Errorf("expected at most %d rows", db.MaxRows)
		}
		rows = append(rows, db.Row{Key: key, Text: text})
	}
	return rows, nil
}

// A Value is a column's value as a scenario writes it: an integer, true or false.
type Value string

func (v Value) String() string { return string(v) }

// ParseLiteral implements engine.Literal.
func (v *Value) ParseLiteral(s string) error {
	*v = Value(s)
	if _, ok := v.number(); !ok && s != "" {
		return say.Errorf("expected an integer, true or false, not %s", engine.Quote(s))
	}
	return nil
}

func (v Value) number() (int, bool) {
	if i := slices.Index([]Value{"false", "true", "f", "t"}, v); i >= 0 {
		return i % 2, true
	}
	n, err := strconv.Atoi(string(v))
	return n, err == nil && sql.InRange(n)
}
