package sql

import (
	"slices"
	"strconv"
	"strings"
)

// A binder resolves a statement's names and types. It takes the clauses in PostgreSQL's order, so that the first error is the same.
type binder struct {
	parser
	terms int // expressions bound so far

	// The scope.
	table    *Table
	alias    string
	columns  []Column
	hidden   bool   // the table's columns can't be used, as in VALUES
	excluded bool   // EXCLUDED can be used
	clause   string // the clause being bound, if it doesn't allow aggregates
}

func (b *binder) bind(s *Statement, c *clauses) {
	switch s.Kind {
	case CreateTable:
		b.define(s, c)
	case Select:
		b.selection(s, c, nil)
	case Insert:
		b.insertion(s, c)
	case Update, Delete:
		b.open(s, c)
		s.Where.Condition = b.condition(c.where, "WHERE")
		b.list(s, c, "RETURNING", nil)
		b.setClause(s, c)
		b.plan(s)
	}
}

func (b *binder) failAt(offset int, code, message string) {
	b.raise(offset, Error{Code: code, Message: message})
}

// open finds the statement's table, and makes it the scope.
func (b *binder) open(s *Statement, c *clauses) {
	if c.table.class != end {
		if i := slices.IndexFunc(b.tables, func(t Table) bool { return t.Name == c.table.text }); i >= 0 {
			s.Table, s.Schema = i, b.tables[i]
		} else {
			b.fail(c.table, "42P01", "relation "+named(c.table.text)+" does not exist", b.tablesHint())
		}
	}
	if s.Where.Prefix = s.Schema.Prefix; s.Kind != Insert {
		s.Where.Text = c.whereText
	}
	b.table, b.alias, b.columns, b.hidden = &s.Schema, s.Alias, s.Schema.Columns(), false
}

func (b *binder) tablesHint() string {
	var names []string
	for _, t := range b.tables {
		names = append(names, t.Name)
	}
	switch len(names) {
	case 0:
		return "There are no tables."
	case 1:
		return "The only table is " + names[0] + "."
	}
	return "The tables are " + strings.Join(names, ", ") + "."
}

// in binds an expression in a clause that doesn't allow aggregates.
func (b *binder) in(clause string, e *Expr) *Expr {
	b.clause = clause
	e = b.expr(e)
	b.clause = ""
	return e
}

func (b *binder) condition(e *Expr, clause string) *Expr {
	if e == nil {
		return nil
	}
	e = b.argument(b.in(clause, e), Boolean, clause)
	if !b.excluded {
		b.selfContained(e, clause)
	}
	return e
}

// selfContained refuses what a stored row alone doesn't determine. Search conditions are evaluated again later, to find anomalies.
func (b *binder) selfContained(e *Expr, clause string) {
	e.walk(func(x *Expr) bool {
		if x.op == opSession || x.op == opColumn && x.column < 0 {
			b.raise(x.at, Unsupported(x.name+" in "+clause))
		}
		return true
	})
}

// list binds a select list or a RETURNING list. String constants become text, unless they are going into the given columns.
func (b *binder) list(s *Statement, c *clauses, clause string, into []Column) {
	for _, o := range c.outputs {
		if o.Expr.op != opStar {
			if o.Name == "" {
				o.Name, _ = columnLabel(o.Expr)
			}
			if o.Expr = b.in(clause, o.Expr); o.Expr.Type == Unknown && into == nil {
				o.Expr = b.coerce(o.Expr, Text)
			}
			s.Outputs = append(s.Outputs, o)
			continue
		}
		if b.qualify(o.Expr); b.columns == nil {
			b.failAt(o.Expr.at, "42601", "SELECT * with no tables specified is not valid")
		}
		for i := range b.columns {
			e := b.table.reference(b.columns, i)
			e.at = o.Expr.at
			s.Outputs = append(s.Outputs, Output{e.name, &e})
		}
	}
}

// columnLabel is the name of an output column that has no alias. A strong name survives a cast.
func columnLabel(e *Expr) (name string, strong bool) {
	switch e.op {
	case opName, opCall, opChoice:
		return e.name, true
	case opCast, opCase:
		if name, strong = columnLabel(e.args[len(e.args)-1]); strong {
			return name, true
		}
		return [...]string{"case", "bool", "int2", "int4", "int8", "numeric", "text", "varchar"}[e.Type], false
	}
	return "?column?", false
}

func (b *binder) selection(s *Statement, c *clauses, into []Column) {
	b.open(s, c)
	b.list(s, c, "", into)
	s.Where.Condition = b.condition(c.where, "WHERE")
	if c.having != nil {
		s.having = b.argument(b.expr(c.having), Boolean, "HAVING")
	}
	for _, k := range c.order {
		k.Expr = b.item(s, k.Expr, "ORDER BY")
		s.Order = append(s.Order, k)
	}
	for _, k := range c.groups {
		s.groups = append(s.groups, SortKey{Expr: b.item(s, k.Expr, "GROUP BY")})
	}
	var computed []*Expr // once per group
	for i, o := range s.Outputs {
		if s.distinct {
			s.Outputs[i].Expr = b.sortable(o.Expr)
		}
		computed = append(computed, s.Outputs[i].Expr)
	}
	for _, k := range s.Order {
		if s.distinct && !slices.ContainsFunc(computed, k.Expr.equal) {
			b.failAt(k.Expr.start(), "42P10", "for SELECT DISTINCT, ORDER BY expressions must appear in select list")
		}
		computed = append(computed, k.Expr)
	}
	offset, limit := b.count(c.offset, "OFFSET"), b.count(c.limit, "LIMIT")
	s.aggregated = s.groups != nil || s.having != nil || slices.ContainsFunc(computed, func(e *Expr) bool { return e.find(opAggregate) != nil })
	if s.Grouped = s.aggregated || s.distinct; s.Grouped && s.Locks() {
		b.failAt(nowhere, "0A000", s.Clause()+" is not allowed with "+s.grouping())
	}
	if s.aggregated {
		for _, e := range append(computed, s.having) {
			b.checkGrouped(s, e)
		}
	}
	b.plan(s)
	s.Offset, _ = b.bound(offset, "OFFSET", "2201X")
	s.Limit, s.Limited = b.bound(limit, "LIMIT", "2201W")
}

// grouping names what makes the statement Grouped.
func (s *Statement) grouping() string {
	switch {
	case s.distinct:
		return "DISTINCT clause"
	case s.groups != nil:
		return "GROUP BY clause"
	case s.having != nil:
		return "HAVING clause"
	}
	return "aggregate functions"
}

// item binds an item of ORDER BY or GROUP BY, which may be the name or the position of an output column.
func (b *binder) item(s *Statement, e *Expr, clause string) *Expr {
	output, grouping := -1, clause == "GROUP BY"
	switch n, err := strconv.Atoi(e.name); {
	case e.op == opNumber && err == nil && InRange(n) && InRange(-n):
		if output = n - 1; n < 1 || n > len(s.Outputs) {
			b.failAt(e.at, "42P10", clause+" position "+strconv.Itoa(n)+" is not in select list")
			return e
		}
	case e.op == opNumber || e.op == opConstant:
		b.failAt(e.at, "42601", "non-integer constant in "+clause)
	case e.op == opName && e.qualifier == "" && (!grouping || columnNamed(b.columns, e.name) < 0):
		for i, o := range s.Outputs {
			if o.Name == e.name && output < 0 {
				output = i
			} else if o.Name == e.name && !o.Expr.equal(s.Outputs[output].Expr) {
				b.failAt(e.at, "42702", clause+" "+named(e.name)+" is ambiguous")
			}
		}
	}
	switch {
	case output < 0 && grouping:
		return b.sortable(b.in(clause, e))
	case output < 0:
		return b.sortable(b.expr(e))
	}
	o := &s.Outputs[output]
	if aggregate := o.Expr.find(opAggregate); aggregate != nil && grouping {
		b.failAt(aggregate.at, "42803", "aggregate functions are not allowed in GROUP BY")
	}
	o.Expr = b.sortable(o.Expr)
	return o.Expr
}

func (b *binder) sortable(e *Expr) *Expr {
	if e.Type == XID {
		b.raise(e.start(), Unsupported("sorting or grouping by a value of type xid"))
	}
	if e.Type == Unknown {
		return b.coerce(e, Text)
	}
	return e
}

// checkGrouped requires e to have one value in each group. Grouping by the primary key determines every column.
func (b *binder) checkGrouped(s *Statement, e *Expr) {
	grouped := func(match func(*Expr) bool) bool {
		return slices.ContainsFunc(s.groups, func(k SortKey) bool { return match(k.Expr) })
	}
	byKey := s.Schema.HasKey()
	for _, column := range s.Schema.KeyColumns() {
		byKey = byKey && grouped(func(g *Expr) bool { return g.is(column) })
	}
	e.walk(func(x *Expr) bool {
		if byKey || x.op == opAggregate || grouped(x.equal) {
			return false
		}
		if x.op == opColumn {
			b.failAt(x.at, "42803", "column "+named(s.Alias+"."+x.name)+" must appear in the GROUP BY clause or be used in an aggregate function")
		}
		return true
	})
}

// count binds the argument of LIMIT or OFFSET.
func (b *binder) count(e *Expr, clause string) *Expr {
	if e == nil {
		return nil
	}
	e = b.argument(b.in(clause, e), BigInt, clause)
	if column := e.find(opColumn); column != nil {
		b.failAt(column.at, "42P10", "argument of "+clause+" must not contain variables")
	}
	b.selfContained(e, clause)
	return e
}

// bound evaluates the argument of LIMIT or OFFSET. NULL is the same as none.
func (b *binder) bound(e *Expr, clause, code string) (n int, ok bool) {
	if e == nil || b.err.Failed() {
		return 0, false
	}
	var v evaluator
	d := v.eval(e)
	if b.raise(nowhere, v.err); d.N < 0 {
		b.failAt(nowhere, code, clause+" must not be negative")
	}
	return d.N, !d.Null
}
