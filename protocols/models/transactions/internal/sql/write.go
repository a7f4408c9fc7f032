package sql

import "strings"

// NewRow computes the ith row of an INSERT, and checks its constraints. If the table has no primary key, the row's key is only the prefix.
func (s *Statement) NewRow(i int, session Session) (Row, Error) {
	v, columns := evaluator{session: session}, s.Schema.Columns()
	values := make([]Datum, len(columns))
	for n, e := range s.Values[i] {
		if e == nil {
			e = columns[n].defaultValue()
		}
		values[n] = v.eval(e)
	}
	return s.Schema.store(columns, values, &v)
}

// Fill sets the Values of INSERT ... SELECT from the rows that its Query has matched.
func (s *Statement) Fill(matched []Row, session Session) Error {
	v, columns := evaluator{session: session}, s.Schema.Columns()
	s.Values = nil
	for _, values := range s.Query.compute(matched, &v) {
		row := make([]*Expr, len(columns))
		for i, target := range s.targets {
			row[target] = columns[target].stored(constant(s.Query.Outputs[i].Expr.Type, values[i]))
		}
		s.Values = append(s.Values, row)
	}
	return v.err
}

// Updates evaluates the WHERE of DO UPDATE, if there is one.
func (s *Statement) Updates(old, excluded Row, session Session) (bool, Error) {
	v := evaluator{row: old, excluded: excluded, session: session}
	ok := s.onlyIf == nil || v.eval(s.onlyIf).isTrue()
	return ok && !v.err.Failed(), v.err
}

// Updated computes what UPDATE or DO UPDATE makes of a row, and checks its constraints. Only UPDATE can change the key.
func (s *Statement) Updated(old, excluded Row, session Session) (Row, Error) {
	v, columns := evaluator{row: old, excluded: excluded, session: session}, s.Schema.Columns()
	values := s.Schema.decode(columns, &old)
	for _, a := range s.Set {
		values[a.Column] = v.eval(a.Expr)
	}
	r, err := s.Schema.store(columns, values, &v)
	if !s.Schema.HasKey() {
		r.Key = old.Key
	}
	return r, err
}

func (c *Column) defaultValue() *Expr {
	if c.fallback == nil {
		return constant(c.Type, null())
	}
	return c.fallback
}

// stored casts a value for assignment to the column.
func (c *Column) stored(e *Expr) *Expr {
	if e.Type == c.Type && c.size == 0 {
		return e
	}
	return &Expr{op: opCast, Type: c.Type, modifier: c.modifier, args: []*Expr{e}, at: e.at}
}

// store encodes a row that satisfies the table's constraints.
func (t *Table) store(columns []Column, values []Datum, v *evaluator) (Row, Error) {
	violation := func(code, message string) {
		cells := make([]string, len(values))
		for i, d := range values {
			if cells[i] = columns[i].Type.print(d); d.Null {
				cells[i] = "null"
			}
		}
		v.fail(Error{Code: code, Message: message, Detail: "Failing row contains (" + strings.Join(cells, ", ") + ")."})
	}
	for i, d := range values {
		switch c := &columns[i]; {
		case v.err.Failed():
			return Row{}, v.err
		case d.Null && c.NotNull:
			violation("23502", "null value in column "+named(c.Name)+" of relation "+named(t.Name)+" violates not-null constraint")
		default:
			v.fail(t.checkLength(columns, i, d))
		}
	}
	v.row = t.encode(columns, values)
	if t.Definition != nil {
		for _, check := range t.Definition.Checks {
			if v.eval(check.condition).isFalse() {
				violation("23514", "new row for relation "+named(t.Name)+" violates check constraint "+named(check.Name))
			}
		}
	}
	return v.row, v.err
}

func (t *Table) checkLength(columns []Column, i int, d Datum) Error {
	switch {
	case t.Definition == nil && i == 0 && len(d.Text) > MaxKeyLength:
		return overLimit("a key", MaxKeyLength, "bytes")
	case t.Prefix == "" && i == 0 && strings.HasPrefix(d.Text, Created):
		return Unsupported("a key that starts with " + Created)
	case columns[i].Type.isText() && len(d.Text) > MaxTextLength:
		return overLimit("a stored value", MaxTextLength, "bytes")
	}
	return Error{}
}
