package sql

import (
	"slices"
	"strconv"
)

// tableNames reads the rest of DROP TABLE or TRUNCATE.
func (p *parser) tableNames(s *Statement) {
	for more := true; more; more = p.accept(",") {
		p.outside("only", "")
		if name := p.tableName().text; !slices.Contains(s.Names, name) {
			s.Names = append(s.Names, name)
		}
		p.outside("*", "inheritance")
	}
	if at := p.tokens[0]; s.Kind == Truncate && (p.accept("restart") || p.accept("continue")) {
		s.RestartIdentity = at.text == "restart"
		p.expect("identity")
	}
	if !p.accept("cascade") { // nothing depends on a table
		p.accept("restrict")
	}
}

const tableOptions = "as of partition inherits using with without on tablespace"

func (p *parser) createTable(s *Statement, c *clauses) {
	if s.Kind, s.IfExists = CreateTable, p.accept("if", "not"); s.IfExists {
		p.expect("exists")
	}
	c.table = p.tableName()
	d := &Definition{Source: s.Source}
	s.Alias, s.Schema = c.table.text, Table{Name: c.table.text, Prefix: c.table.text + "/", Definition: d}
	if p.tokens[0].in(tableOptions) {
		p.unsupported(p.tokens[0], "CREATE TABLE with "+upper(p.tokens[0].text))
	}
	p.expect("(")
	p.outside(")", "a table without columns")
	for more := true; more; more = p.accept(",") {
		p.outside("like", "CREATE TABLE with LIKE")
		if t := p.tokens[0]; t.in("exclude") && p.peek(1).in("( using") {
			p.unsupported(t, "EXCLUDE")
		} else if t.isName() {
			p.column(d, c)
		} else if !p.constraint(d, c, nil) {
			p.expected("a column or a constraint")
		}
	}
	if p.expect(")"); p.tokens[0].in(tableOptions) {
		p.unsupported(p.tokens[0], "CREATE TABLE with "+upper(p.tokens[0].text))
	}
}

func (p *parser) column(d *Definition, c *clauses) {
	column := Column{Name: p.name()}
	t := p.tokens[0]
	if t.in(", )") && slices.ContainsFunc(p.tokens, func(t token) bool { return t.in("as") }) {
		p.unsupported(t, "CREATE TABLE with AS")
	}
	for i, names := range [...]string{"smallserial serial2", "serial serial4", "bigserial serial8"} {
		if t.in(names) {
			column.Type, column.Serial, column.NotNull = SmallInt+Type(i), true, true
			p.next()
			p.outside("( [ array .", "this type")
		}
	}
	if !column.Serial {
		column.Type, column.modifier = p.typeName()
	}
	p.outside("compression options", "")
	for p.constraint(d, c, &column) {
	}
	if d.Columns = append(d.Columns, column); len(d.Columns) > maxColumns {
		p.raise(t.from, overLimit("a table", maxColumns, "columns"))
	}
}

// constraint reads a constraint of a column, or of the table if the column is nil. It reports whether there was one.
func (p *parser) constraint(d *Definition, c *clauses, column *Column) bool {
	var name string
	if p.accept("constraint") {
		name = p.name()
	}
	p.outside("references foreign", "a foreign key")
	p.outside("unique collate exclude", "")
	switch at := p.tokens[0]; {
	case p.accept("check"):
		p.expect("(")
		from := p.tokens[0].from
		if e := p.expression(); !p.err.Failed() {
			c.checks = append(c.checks, Constraint{Name: name, Text: p.source[from:p.last], condition: e})
		}
		p.expect(")")
	case p.accept("primary"):
		p.expect("key")
		d.KeyName, c.keys = name, append(c.keys, p.keyNames(column, at))
	case column != nil && p.columnOption(column):
	case name != "":
		p.expected("a constraint")
	default:
		p.outside("deferrable initially", "")
		return false
	}
	if t := p.tokens[0]; t.in("deferrable initially no include with using") || column == nil && t.in("not") {
		p.unsupported(t, "a constraint with "+upper(t.text))
	}
	return !p.err.Failed()
}

func (p *parser) keyNames(column *Column, at token) (names []*Expr) {
	if column != nil {
		return []*Expr{node(opName, column.Name, at)}
	}
	p.outside("using", "USING INDEX")
	p.expect("(")
	for more := true; more; more = p.accept(",") {
		names = append(names, node(opName, p.name(), at))
	}
	p.expect(")")
	return names
}

// columnOption reads NULL, NOT NULL, a default or an identity, if one comes next.
func (p *parser) columnOption(c *Column) bool {
	at, hadDefault := p.tokens[0], c.Serial || c.fallback != nil
	switch {
	case p.accept("not"):
		p.outside("deferrable", "NOT DEFERRABLE")
		p.expect("null")
		c.NotNull = true
	case p.accept("null"):
		c.nullable = true
	case p.accept("default"):
		from := p.tokens[0].from
		if c.fallback = p.restricted(); !p.err.Failed() {
			c.DefaultText = p.source[from:p.last]
		}
	case p.accept("generated"):
		if c.Always = p.accept("always"); !c.Always {
			p.expect("by", "default")
		}
		p.expect("as")
		p.outside("(", "a generated column")
		p.expect("identity")
		p.outside("(", "a sequence option")
		if c.Serial, c.NotNull = true, true; !c.Type.isInteger() {
			p.unsupported(at, "an identity column of this type")
		}
	default:
		return false
	}
	if c.NotNull && c.nullable || hadDefault && at.in("default generated") {
		p.unsupported(at, "a column with conflicting options")
	}
	return true
}

// typeName reads a type, with its length or its precision and scale.
func (p *parser) typeName() (t Type, m modifier) {
	at := p.tokens[0]
	if p.accept("character", "varying") || p.accept("char", "varying") {
		t = Varchar
	} else {
		for i, names := range [...]string{Boolean: "boolean bool", SmallInt: "smallint int2", Integer: "integer int int4",
			BigInt: "bigint int8", Numeric: "numeric decimal dec", Text: "text", Varchar: "varchar"} {
			if at.in(names) {
				t = Type(i)
			}
		}
		if t == Unknown && (at.isName() || at.in(functionNames)) {
			p.unsupported(at, "the type "+at.text)
		} else if t == Unknown {
			p.expected("a type")
		}
		p.next()
	}
	if (t == Numeric || t == Varchar) && p.accept("(") {
		if m.size = p.modifier(1, maxSize(t)); t == Numeric && p.accept(",") {
			m.scale = p.modifier(0, m.size)
		}
		p.expect(")")
	} else if !at.in("boolean smallint integer int bigint") {
		p.outside("( .", "this type")
	}
	p.outside("[ array", "an array")
	return t, m
}

func maxSize(t Type) int {
	if t == Numeric {
		return maxDigits / 2
	}
	return 10485760 // PostgreSQL's limit
}

func (p *parser) modifier(least, most int) int {
	t := p.tokens[0]
	n, err := strconv.Atoi(t.text)
	if t.class != number || err != nil || n < least || n > most || p.peek(1).class != end && !p.peek(1).in(", )") {
		p.unsupported(t, "this type modifier")
	}
	p.next()
	return n
}
