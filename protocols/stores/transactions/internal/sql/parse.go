package sql

import (
	"slices"
	"strings"
)

// MaxLength is the longest statement, in bytes.
const MaxLength = 500

type parser struct {
	tables []Table
	table  Table // the statement's
	source string
	tokens []token
	err    Error // the first; after it, nothing more is consumed
}

// Parse reads one statement, with or without its semicolon. Errors are worded as PostgreSQL's are, but a syntax error may also be valid
// SQL outside the subset, so its hint says what the subset allows at that place.
func Parse(text string, tables ...Table) (Statement, Error) {
	if len(text) > MaxLength {
		return Statement{}, Error{Code: "54000", Message: "statement is too long", Hint: "The limit is 500 bytes."}
	}
	p := parser{tables: tables, source: text, tokens: scan(text)}
	table := p.findTable()
	p.table = tables[table]
	s := p.statement()
	s.Table, s.Where.Prefix = table, p.table.Prefix
	p.accept(";")
	if p.tokens[0].class != end {
		p.expected("the end of the statement")
	}
	if p.err.Failed() {
		return Statement{}, p.err
	}
	return s, Error{}
}

// findTable looks ahead for the statement's table, since a select list comes before it. The default is the first.
func (p *parser) findTable() int {
	for i, t := range p.tokens {
		if t.class == word && (t.text == "from" || t.text == "into" || t.text == "update" || t.text == "table") {
			return max(0, slices.IndexFunc(p.tables, func(table Table) bool { return table.Name == p.tokens[i+1].text }))
		}
	}
	return 0
}

func (p *parser) statement() (s Statement) {
	switch {
	case p.control(&s):
	case p.accept("select"):
		p.query(&s)
	case p.accept("table"):
		s.Kind = Select
		p.relation()
	case p.accept("insert"):
		p.insert(&s)
	case p.accept("update"):
		s.Kind = Update
		p.relation()
		s.Assignment = p.assignment(scope{column: true})
		s.Where = p.where()
	case p.accept("delete"):
		s.Kind = Delete
		p.expect("from")
		p.relation()
		s.Where = p.where()
	default:
		p.expected("BEGIN, SELECT, INSERT, UPDATE, DELETE, COMMIT, ROLLBACK, SET or SHOW")
	}
	if s.Returning = s.Kind > Select && p.accept("returning"); s.Returning && !p.allColumns() {
		s.Output = p.column()
	}
	return s
}

func (p *parser) allColumns() bool { return p.accept("*") || p.accept(p.table.Key, ",", p.table.Value) }

func (p *parser) assignment(in scope) Assignment {
	p.expect("set")
	if at := p.tokens[0]; p.column() == KeyColumn {
		p.fail(at, "0A000", "changing the primary key is not supported", "Delete the row and insert another.")
	}
	p.expect("=")
	return p.expression(in)
}

func (p *parser) query(s *Statement) {
	s.Kind = Select
	switch at := p.tokens[0]; {
	case p.allColumns():
	case p.accept("count", "("):
		if s.Output = Count; !p.accept("*") {
			p.column()
		}
		p.expect(")")
	case p.accept("sum", "("):
		if s.Output = Sum; p.column() != ValueColumn || p.table.Boolean || p.table.Text {
			p.fail(at, "42883", "sum needs an integer column other than the key", "Use count(*) to count rows.")
		}
		p.expect(")")
	default:
		s.Output = p.column()
	}
	p.expect("from")
	p.relation()
	s.Where = p.where()
	if s.Output < Count && p.accept("order", "by") {
		s.Ordered = true
		p.expect(p.table.Key)
	}
	p.limit(s)
	if at := p.tokens[0]; p.locking(s) {
		if s.Output >= Count {
			p.fail(at, "0A000", s.Clause()+" is not allowed with aggregate functions", "")
		}
		p.limit(s)
	}
}

func (p *parser) limit(s *Statement) {
	if at := p.tokens[0]; s.Output < Count && s.Limit == 0 && p.accept("limit") {
		if s.Limit = p.integer(); s.Limit < 1 {
			p.fail(at, "0A000", "a LIMIT below 1 is not supported", "")
		}
	}
}

func (p *parser) insert(s *Statement) {
	s.Kind = Insert
	p.expect("into")
	p.relation()
	if p.accept("(") {
		p.expect(p.table.Key, ",", p.table.Value, ")")
	}
	p.expect("values", "(")
	s.Key = p.key()
	p.expect(",")
	s.Assignment = p.expression(scope{})
	p.expect(")")
	at := p.tokens[0]
	if !p.accept("on", "conflict") {
		return
	}
	named := p.accept("(")
	if named {
		p.expect(p.table.Key, ")")
	}
	switch p.expect("do"); {
	case p.accept("nothing"):
		s.OnConflict = DoNothing
	case !p.accept("update"):
		p.expected("NOTHING or UPDATE")
	case !named:
		p.fail(at, "42601", "ON CONFLICT DO UPDATE requires inference specification or constraint name", "Write ON CONFLICT ("+p.table.Key+").")
	default:
		s.OnConflict, s.Upsert = DoUpdate, p.assignment(scope{column: true, excluded: &s.Assignment})
	}
}

func (p *parser) relation() {
	if t := p.tokens[0]; t.class != word {
		p.expected(p.table.Name)
	} else if !p.accept(p.table.Name) {
		hint := "The only table is "
		if len(p.tables) > 1 {
			hint = "The tables are "
		}
		for _, table := range p.tables {
			hint += table.Name + ", "
		}
		p.fail(t, "42P01", `relation "`+t.text+`" does not exist`, strings.TrimSuffix(hint, ", ")+".")
	}
}

func (p *parser) column() Output {
	switch t := p.tokens[0]; {
	case p.accept(p.table.Key):
		return KeyColumn
	case p.accept(p.table.Value):
	case t.class == word && t.text != "from":
		p.fail(t, "42703", `column "`+t.text+`" does not exist`, "The columns are "+p.table.Key+" and "+p.table.Value+".")
	default:
		p.expected(p.table.Key + " or " + p.table.Value)
	}
	return ValueColumn
}

// accept consumes the given keywords and symbols if they all come next.
func (p *parser) accept(words ...string) bool {
	for i, w := range words {
		if t := p.tokens[i]; p.err.Failed() || t.text != w || t.class != word && t.class != symbol {
			return false
		}
	}
	p.tokens = p.tokens[len(words):]
	return true
}

func (p *parser) expect(words ...string) {
	for _, w := range words {
		switch {
		case p.accept(w):
		case w == p.table.Key || w == p.table.Value || w == "transaction_isolation":
			p.expected(w)
		case inWord(w[0]):
			p.expected(upper(w))
		default:
			p.expected(`"` + w + `"`)
		}
	}
}

func (p *parser) next() {
	if !p.err.Failed() {
		p.tokens = p.tokens[1:]
	}
}

func (p *parser) expected(what string) {
	t := p.tokens[0]
	near := `at or near "` + p.source[t.from:t.to] + `"`
	switch t.class {
	case end:
		near = "at end of input"
	case unterminated:
		p.fail(t, "42601", "unterminated quoted string "+near, "")
	}
	p.fail(t, "42601", "syntax error "+near, "This model runs a subset of SQL. Here it expects "+what+".")
}

func (p *parser) fail(at token, code, message, hint string) {
	if !p.err.Failed() {
		p.err = Error{Code: code, Message: message, Hint: hint, Position: position(p.source, at)}
	}
}

// unsupported refuses SQL that may be valid but is outside the model.
func (p *parser) unsupported(at token, what string) {
	p.fail(at, "0A000", what+" is not supported by this model", "")
}
