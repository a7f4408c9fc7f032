package sql

import (
	"slices"
	"strings"
)

// A Where is a search condition. It can be evaluated without its table. The zero value matches every row.
type Where struct {
	Prefix string // of the table

	// Keys are in index order. If there are any, the statement uses the primary key index; otherwise it scans the table.
	Keys []string
	// Never says that the condition is constantly false or NULL. PostgreSQL then scans nothing.
	Never bool

	Condition *Expr  // what a row must satisfy besides having one of the Keys; nil if nothing
	Text      string // the whole condition, as it was written
}

// Covers reports whether the statement's scan visits rows with the key.
func (w Where) Covers(key string) bool {
	return hasPrefix(key, w.Prefix) && (len(w.Keys) == 0 && !w.Never || slices.Contains(w.Keys, key))
}

// Test reports whether a row satisfies the condition.
func (w Where) Test(r Row) (bool, Error) {
	if covered := w.Covers(r.Key); !covered || w.Condition == nil {
		return covered, Error{}
	}
	v := evaluator{row: r}
	terms := []*Expr{w.Condition}
	if w.Condition.op == opAnd {
		terms = w.Condition.args
	}
	for _, term := range terms { // unlike AND, a scan also stops at NULL
		if !v.eval(term).isTrue() || v.err.Failed() {
			return false, v.err
		}
	}
	return true, Error{}
}

// Matches reports whether a row would affect the statement: it satisfies the condition, or makes it fail.
func (w Where) Matches(key string, value int, text string) bool {
	ok, err := w.Test(Row{Key: key, Value: value, Text: text})
	return ok || err.Failed()
}

// Filters reports whether the condition does more than name keys.
func (w Where) Filters() bool { return w.Condition != nil || w.Never }

// Equal reports whether two conditions are the same.
func (w Where) Equal(v Where) bool {
	return w.Prefix == v.Prefix && w.Never == v.Never && slices.Equal(w.Keys, v.Keys) &&
		(w.Condition == v.Condition || w.Condition != nil && v.Condition != nil && w.Condition.equal(v.Condition))
}

// SQL prints the condition without the keyword. It is empty for a condition that matches every row.
func (w Where) SQL(t Table) string {
	if w.Text != "" || w.Keys == nil {
		return w.Text
	}
	var terms []string
	columns := t.Columns()
	for _, key := range w.Keys {
		var parts []string
		for n, i := range t.KeyColumns() {
			c := &columns[i]
			value := c.Type.print(t.keyPart(key, n, c.Type))
			if !c.Type.isArithmetic() {
				value = quote(value)
			}
			parts = append(parts, c.Name+" = "+value)
		}
		terms = append(terms, strings.Join(parts, " AND "))
	}
	return strings.Join(terms, " OR ")
}
