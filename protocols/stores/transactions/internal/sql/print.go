package sql

import (
	"strconv"
	"strings"
)

// SQL prints the statement without a semicolon. Parse and PostgreSQL both accept the text.
func (s Statement) SQL(t Table) string {
	switch s.Kind {
	case Select:
		text := "SELECT " + s.list(t) + " FROM " + t.Name + s.where(t)
		if s.Ordered {
			text += " ORDER BY " + t.Key
		}
		if s.Limit != 0 {
			text += " LIMIT " + strconv.Itoa(s.Limit)
		}
		if s.Locks() {
			text += " " + s.Clause()
		}
		if s.SkipLocked {
			text += " SKIP LOCKED"
		}
		return text
	case Insert:
		return "INSERT INTO " + t.Name + " VALUES (" + t.KeyLiteral(s.Key) + ", " + t.Literal(s.Value, s.Text) + ")" + s.onConflict(t) + s.returning(t)
	case Update:
		return "UPDATE " + t.Name + " SET " + t.Value + " = " + s.expression(t, t.Value) + s.where(t) + s.returning(t)
	case Delete:
		return "DELETE FROM " + t.Name + s.where(t) + s.returning(t)
	}
	return s.controlSQL()
}

func (s Statement) list(t Table) string {
	return [...]string{"*", t.Key, t.Value, "count(*)", "sum(" + t.Value + ")"}[s.Output]
}

func (s Statement) returning(t Table) string {
	if !s.Returning {
		return ""
	}
	return " RETURNING " + s.list(t)
}

func (s Statement) onConflict(t Table) string {
	switch s.OnConflict {
	case DoNothing:
		return " ON CONFLICT DO NOTHING"
	case DoUpdate:
		return " ON CONFLICT (" + t.Key + ") DO UPDATE SET " + t.Value + " = " + s.Upsert.expression(t, t.Name+"."+t.Value)
	}
	return ""
}

func (s Statement) where(t Table) string {
	if condition := s.Where.SQL(t); condition != "" {
		return " WHERE " + condition
	}
	return ""
}

func (s Assignment) expression(t Table, column string) string {
	if s.Factor == 0 {
		return t.Literal(s.Value, s.Text)
	}
	text := column
	if s.Factor != 1 {
		text += " * " + strconv.Itoa(s.Factor)
	}
	switch {
	case s.Value > 0:
		text += " + " + strconv.Itoa(s.Value)
	case s.Value < 0:
		text += " - " + strconv.Itoa(-s.Value)
	}
	return text
}

// SQL prints the condition without the keyword. It is empty for a condition that matches every row.
func (w Where) SQL(t Table) string {
	var terms, keys []string
	for _, k := range w.Keys {
		keys = append(keys, t.KeyLiteral(k))
	}
	if len(keys) == 1 {
		terms = append(terms, t.Key+" = "+keys[0])
	} else if len(keys) > 1 {
		terms = append(terms, t.Key+" IN ("+strings.Join(keys, ", ")+")")
	}
	if w.Op != "" {
		column := t.Value
		if w.Modulus != 0 {
			column += " % " + strconv.Itoa(w.Modulus)
		}
		terms = append(terms, column+" "+w.Op+" "+t.Literal(w.Operand, w.Text))
	}
	return strings.Join(terms, " AND ")
}

// KeyLiteral is a key as a statement writes it.
func (t Table) KeyLiteral(key string) string {
	if t.IntKey {
		return key
	}
	return quote(t.KeyText(key))
}

// KeyText is a key as psql prints it.
func (t Table) KeyText(key string) string { return strings.TrimPrefix(key, t.Prefix) }

func quote(text string) string { return "'" + strings.ReplaceAll(text, "'", "''") + "'" }

// Literal is a value as a statement writes it.
func (t Table) Literal(value int, text string) string {
	if t.Text {
		return quote(text)
	}
	if t.Boolean {
		return strconv.FormatBool(value != 0)
	}
	return strconv.Itoa(value)
}

// ValueText is a value as psql prints it.
func (t Table) ValueText(value int, text string) string {
	if t.Text {
		return text
	}
	if t.Boolean {
		return t.Literal(value, "")[:1]
	}
	return strconv.Itoa(value)
}

// Types returns the types of the two columns.
func (t Table) Types() (key, value string) {
	key, value = "text", "integer"
	if t.IntKey {
		key = "integer"
	}
	if t.Boolean {
		value = "boolean"
	}
	if t.Text {
		value = "text"
	}
	return key, value
}

// Create is the table's CREATE TABLE statement.
func (t Table) Create() string {
	key, value := t.Types()
	return "CREATE TABLE " + t.Name + " (" + t.Key + " " + key + " PRIMARY KEY, " + t.Value + " " + value + " NOT NULL)"
}
