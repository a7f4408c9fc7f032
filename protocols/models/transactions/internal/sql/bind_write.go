package sql

import "slices"

func (b *binder) insertion(s *Statement, c *clauses) {
	b.open(s, c)
	var targets []int
	for _, name := range c.columns {
		i := b.targetColumn(name)
		if slices.Contains(targets, i) {
			b.failAt(name.at, "42701", "column "+named(name.name)+" specified more than once")
		}
		targets = append(targets, i)
	}
	if c.columns == nil {
		for i := range b.columns {
			targets = append(targets, i)
		}
	}
	if s.Query != nil && !b.err.Failed() {
		b.selection(s.Query, c.query, b.columns)
		b.open(s, c)
		var outputs []*Expr
		for _, o := range s.Query.Outputs {
			outputs = append(outputs, o.Expr)
		}
		if row := b.row(c, targets, outputs); !b.err.Failed() {
			s.targets = targets[:len(outputs)]
			for i, e := range outputs {
				if e.Type == Unknown { // Fill casts the others
					s.Query.Outputs[i].Expr = row[targets[i]]
				}
			}
		}
	}
	b.hidden = true
	for _, raw := range c.values {
		values := b.values(raw, "VALUES")
		if len(raw) != len(c.values[0]) {
			b.failAt(raw[0].start(), "42601", "VALUES lists must all be the same length")
		}
		s.Values = append(s.Values, b.row(c, targets, values))
	}
	b.hidden = false
	matches := b.conflict(s, c)
	b.list(s, c, "RETURNING", nil)
	for i := range b.columns {
		given := slices.Contains(s.targets, i) || slices.ContainsFunc(s.Values, func(row []*Expr) bool { return row != nil && row[i] != nil })
		if given && b.columns[i].Always {
			b.alwaysGenerated(i, "cannot insert a non-DEFAULT value into column "+named(b.columns[i].Name))
		}
	}
	if b.plan(s); !matches {
		b.failAt(nowhere, "42P10", "there is no unique or exclusion constraint matching the ON CONFLICT specification")
	}
}

func (b *binder) alwaysGenerated(column int, message string) {
	b.raise(nowhere, Error{Code: "428C9", Message: message,
		Detail: "Column " + named(b.columns[column].Name) + " is an identity column defined as GENERATED ALWAYS."})
}

// values binds expressions that may be DEFAULT.
func (b *binder) values(raw []*Expr, clause string) []*Expr {
	values := slices.Clone(raw)
	for i, e := range raw {
		if e.op != opDefault {
			values[i] = b.in(clause, e)
		}
	}
	return values
}

// row puts the values of an INSERT in the order of the table's columns.
func (b *binder) row(c *clauses, targets []int, values []*Expr) []*Expr {
	if len(values) > len(targets) {
		b.failAt(values[len(targets)].start(), "42601", "INSERT has more expressions than target columns")
	} else if len(values) < len(c.columns) {
		b.failAt(c.columns[len(values)].at, "42601", "INSERT has more target columns than expressions")
	}
	if b.err.Failed() {
		return nil
	}
	row := make([]*Expr, len(b.columns))
	for i, e := range values {
		if e.op != opDefault {
			row[targets[i]] = b.assign(e, &b.columns[targets[i]], "expression")
		}
	}
	return row
}

// conflict binds ON CONFLICT. It reports whether the conflict target, if there is one, is the primary key.
func (b *binder) conflict(s *Statement, c *clauses) (matches bool) {
	key, hasName := s.Schema.KeyColumns(), c.constraint.class != end
	if s.OnConflict == DoUpdate && c.arbiter == nil && !hasName {
		b.raise(c.conflictAt, Error{Code: "42601", Message: "ON CONFLICT DO UPDATE requires inference specification or constraint name",
			Hint: "For example, ON CONFLICT (column_name)."})
	}
	if hasName && (key == nil || c.constraint.text != s.Schema.KeyName()) {
		b.unsupported(c.constraint, "ON CONSTRAINT with anything but the primary key")
	}
	var columns []int
	matches = true
	for _, name := range c.arbiter {
		i := b.expr(name).column
		columns, matches = append(columns, i), matches && slices.Contains(key, i)
	}
	for _, i := range key {
		matches = matches && (columns == nil || slices.Contains(columns, i))
	}
	if b.excluded = s.OnConflict == DoUpdate; b.excluded && b.alias == "excluded" {
		b.unsupported(c.table, "a table named excluded")
	}
	b.setClause(s, c)
	s.onlyIf = b.condition(c.where, "WHERE")
	b.excluded = false
	return matches
}

// targetColumn finds a column that is assigned to.
func (b *binder) targetColumn(name *Expr) int {
	i := columnNamed(b.columns, name.name)
	if i < 0 && !listed(systemColumns, name.name) {
		b.raise(name.at, Error{Code: "42703", Message: "column " + named(name.name) + " of relation " + named(b.table.Name) + " does not exist",
			Hint: b.columnsHint()})
	} else if i < 0 || name.qualifier != "" {
		b.raise(name.at, Unsupported("assigning to a system column or a field"))
	}
	return i
}

func (b *binder) setClause(s *Statement, c *clauses) {
	for n, e := range b.values(c.assignments, "UPDATE") {
		i := b.targetColumn(c.assigned[n])
		if b.err.Failed() {
			return
		}
		if e.op == opDefault {
			e = b.columns[i].defaultValue()
		} else {
			e = b.assign(e, &b.columns[i], "expression")
		}
		s.Set = append(s.Set, Assignment{i, e})
	}
	for n, a := range s.Set {
		switch column := &b.columns[a.Column]; {
		case slices.ContainsFunc(s.Set[:n], func(other Assignment) bool { return other.Column == a.Column }):
			b.failAt(nowhere, "42601", "multiple assignments to same column "+named(column.Name))
		case column.Always && a.Expr != column.fallback:
			b.alwaysGenerated(a.Column, "column "+named(column.Name)+" can only be updated to DEFAULT")
		case s.Kind == Insert && slices.Contains(s.Schema.KeyColumns(), a.Column):
			b.raise(c.assigned[n].at, Unsupported("assigning to the primary key in DO UPDATE"))
		}
	}
}

// assign applies an assignment cast.
func (b *binder) assign(e *Expr, c *Column, what string) *Expr {
	switch {
	case e.Type == Unknown:
		e = b.coerce(e, c.Type)
	case !e.Type.like(c.Type) && !c.Type.isText():
		b.raise(e.start(), Error{Code: "42804", Hint: "You will need to rewrite or cast the expression.",
			Message: "column " + named(c.Name) + " is of type " + c.Type.String() + " but " + what + " is of type " + e.Type.String()})
	}
	return c.stored(e)
}
