package sql

import (
	"slices"
	"strconv"

	"quorumlab/protocols/engine/order"
)

// define completes the Definition of CREATE TABLE.
func (b *binder) define(s *Statement, c *clauses) {
	d := s.Schema.Definition
	b.table, b.alias, b.columns = &s.Schema, s.Alias, d.Columns
	for n, names := range c.keys {
		if n > 0 {
			b.failAt(names[0].at, "42P16", "multiple primary keys for table "+named(s.Alias)+" are not allowed")
		}
		for _, name := range names {
			switch i := columnNamed(d.Columns, name.name); {
			case listed(systemColumns, name.name):
				b.raise(name.at, Unsupported("a system column in a key"))
			case i < 0:
				b.failAt(name.at, "42703", "column "+named(name.name)+" named in key does not exist")
			case slices.Contains(d.Key, i):
				b.failAt(name.at, "42701", "column "+named(name.name)+" appears twice in primary key constraint")
			default:
				d.Key, d.Columns[i].NotNull = append(d.Key, i), true
			}
		}
	}
	for i, column := range d.Columns {
		if columnNamed(d.Columns, column.Name) < i {
			b.failAt(nowhere, "42701", "column "+named(column.Name)+" specified more than once")
		} else if listed(systemColumns, column.Name) {
			b.failAt(nowhere, "42701", "column name "+named(column.Name)+" conflicts with a system column name")
		}
	}
	if d.Columns == nil {
		b.unsupported(c.table, "a table without columns")
	}
	for i := range d.Columns {
		if column := &d.Columns[i]; column.Serial {
			column.fallback = column.stored(&Expr{op: opSession, Type: BigInt, name: "nextval", column: i})
		} else if column.fallback != nil {
			if column.fallback = b.assign(b.in(inDefault, column.fallback), column, "default expression"); b.err.Code == "42804" {
				b.err.Position = 0
			}
		}
	}
	for _, check := range c.checks {
		check.condition = b.argument(b.in("check constraints", check.condition), Boolean, "CHECK")
		b.selfContained(check.condition, "CHECK")
		taken := func(name string) bool {
			return name == s.Schema.KeyName() || slices.ContainsFunc(d.Checks, func(other Constraint) bool { return other.Name == name })
		}
		if check.Name == "" {
			check.Name = checkName(s.Alias, check.condition, taken)
		}
		if taken(check.Name) || len(check.Name) > maxNameLength {
			b.unsupported(c.table, "the constraint name "+named(check.Name))
		}
		d.Checks = append(d.Checks, check)
	}
	checks := d.Checks
	order.Sort(len(checks), func(i, j int) bool { return checks[i].Name < checks[j].Name }, func(i, j int) { checks[i], checks[j] = checks[j], checks[i] })
}

const inDefault = "DEFAULT expressions"

// checkName names a constraint as PostgreSQL does: after its table and, if it uses only one, its column.
func checkName(table string, condition *Expr, taken func(string) bool) string {
	var columns []string
	condition.walk(func(e *Expr) bool {
		if e.op == opColumn && !slices.Contains(columns, e.name) {
			columns = append(columns, e.name)
		}
		return true
	})
	if len(columns) == 1 {
		table += "_" + columns[0]
	}
	name := table + "_check"
	for n := 1; taken(name); n++ {
		name = table + "_check" + strconv.Itoa(n)
	}
	return name
}
