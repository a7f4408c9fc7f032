package sql

import "strings"

// A parser reads a statement in two passes, as PostgreSQL does, so that a syntax error comes before any other. The grammar leaves names
// unresolved. Binding then resolves them, and gives each expression its type.
//
// Wherever PostgreSQL's grammar allows more than the model's, the parser must call outside or unsupported before it calls expected.
type parser struct {
	tables []Table
	source string
	tokens []token
	last   int   // where the last consumed token ends
	depth  int   // of the expression being read or bound
	err    Error // the first; after it, nothing more is consumed
}

// Parse reads one statement, with or without its semicolon, and resolves its names among the tables. It doesn't look up the names in
// CREATE TABLE, DROP TABLE and TRUNCATE. After an error in binding, the result has only its Kind, Source, Locking and Names.
func Parse(text string, tables ...Table) (Statement, Error) {
	b := binder{parser: parser{tables: tables}}
	var s Statement
	var c clauses
	if b.read(text, &s, &c); b.err.Failed() {
		return Statement{}, b.err
	}
	if b.bind(&s, &c); b.err.Failed() {
		return Statement{Kind: s.Kind, Source: text, Locking: s.Locking, Names: s.Names}, b.err
	}
	return s, Error{}
}

// Check finds the errors that don't depend on the tables. The result has only its Kind, Source, Control, Locking, Returning and Names.
func Check(text string) (Statement, Error) {
	var p parser
	var s Statement
	if p.read(text, &s, new(clauses)); p.err.Failed() {
		return Statement{}, p.err
	}
	return Statement{Kind: s.Kind, Source: text, Control: s.Control, Locking: s.Locking, Returning: s.Returning, Names: s.Names}, Error{}
}

func (p *parser) read(text string, s *Statement, c *clauses) {
	if len(text) > MaxLength {
		p.err = overLimit("a statement", MaxLength, "bytes")
		return
	}
	p.source, p.tokens, s.Source = text, scan(text), text
	p.quotePresets()
	p.statement(s, c)
	for ; c != nil; c = c.query {
		if c.table.class != end {
			s.Names = append(s.Names, c.table.text)
		}
	}
	if p.accept(";") && p.tokens[0].class != end {
		p.unsupported(p.tokens[0], "more than one statement in a query")
	}
	if p.tokens[0].class != end {
		p.expected("the end of the statement")
	}
}

// quotePresets lets a scenario give a table a reserved name, such as order or user, and write it without quotes.
func (p *parser) quotePresets() {
	for i := 1; i < len(p.tokens); i++ {
		if t := &p.tokens[i]; t.class == word && p.isPreset(t.text) && (p.tokens[i-1].in("from into update table") || p.peek(i+1).in(".")) {
			t.class = identifier
		}
	}
}

func (p *parser) isPreset(name string) bool {
	for i := range p.tables {
		if p.tables[i].Name == name && (p.tables[i].Definition == nil || strings.HasPrefix(name, "pg_")) { // or a system view
			return true
		}
	}
	return false
}

func (p *parser) statement(s *Statement, c *clauses) {
	switch at := p.tokens[0]; {
	case at.in("select table"):
		p.query(s, c)
	case p.accept("insert"):
		p.insert(s, c)
	case p.accept("update"):
		p.update(s, c)
	case p.accept("delete"):
		p.delete(s, c)
	case p.control(s):
	case p.accept("create", "table"):
		p.createTable(s, c)
	case p.accept("drop", "table"):
		s.Kind, s.IfExists = DropTable, p.accept("if", "exists")
		p.tableNames(s)
	case p.accept("truncate"):
		s.Kind = Truncate
		p.accept("table")
		p.tableNames(s)
	case p.accept("create") || p.accept("drop"):
		if p.tokens[0].in(objects) {
			p.unsupported(at, upper(at.text+" "+p.tokens[0].text))
		}
		p.expected("TABLE")
	case at.class == end || at.in(";"):
		p.unsupported(at, "an empty statement")
	default:
		p.outside("(", "a query in parentheses")
		p.outside(commands, "")
		p.expected("a command, such as BEGIN, SELECT, INSERT, UPDATE, DELETE or COMMIT")
	}
}

// peek returns the token that is n ahead, or the end.
func (p *parser) peek(n int) token { return p.tokens[min(n, len(p.tokens)-1)] }

// accept consumes the given keywords and symbols if they all come next.
func (p *parser) accept(words ...string) bool {
	for i, w := range words {
		if t := &p.tokens[i]; t.text != w || t.class != word && t.class != symbol || p.err.Failed() {
			return false
		}
	}
	p.last, p.tokens = p.tokens[len(words)-1].to, p.tokens[len(words):]
	return true
}

func (p *parser) expect(words ...string) {
	for _, w := range words {
		switch {
		case p.accept(w):
		case inWord(w[0]):
			p.expected(upper(w))
		default:
			p.expected(named(w))
		}
	}
}

func (p *parser) next() {
	if !p.err.Failed() && len(p.tokens) > 1 {
		p.last, p.tokens = p.tokens[0].to, p.tokens[1:]
	}
}

// name reads an identifier, with or without quotes.
func (p *parser) name() string { return p.nameToken().text }

func (p *parser) nameToken() token {
	t := p.tokens[0]
	if !t.isName() {
		p.expected("a name")
	}
	p.next()
	return t
}

// label reads a name where even a reserved word is allowed: after AS or a dot.
func (p *parser) label() token {
	t := p.tokens[0]
	if t.class != word && t.class != identifier {
		p.expected("a name")
	}
	p.next()
	return t
}

// tableName reads a name that may be qualified by the schema public.
func (p *parser) tableName() token {
	t := p.nameToken()
	if p.accept(".") {
		if t.text != "public" || p.peek(1).in(". [") {
			p.unsupported(t, "a schema other than public")
		}
		t.text = p.label().text
	}
	switch {
	case p.isPreset(t.text):
	case t.text == "pg_locks":
		p.fail(t, "0A000", "the system catalog pg_locks"+unmodeled, "The Locks panel shows who holds and who waits for each lock.")
	case strings.HasPrefix(t.text, "pg_"):
		p.unsupported(t, "the system catalog "+t.text)
	case strings.HasSuffix(t.text, "_pkey") || strings.HasSuffix(t.text, "_seq"):
		p.unsupported(t, "access to an index or a sequence")
	case strings.Contains(t.text, "/"):
		p.unsupported(t, "a table name with a slash")
	}
	p.outside("[", "a subscript")
	return t
}

// expected reports a syntax error at the next token.
func (p *parser) expected(what string) {
	t := p.tokens[0]
	near := " at or near " + named(p.source[t.from:t.to])
	switch t.class {
	case end:
		near = " at end of input"
	case malformed:
		p.fail(t, "42601", t.text+near, "")
	case foreign:
		p.unsupported(t, t.text)
	case variable:
		if p.source[t.from] == '$' {
			p.unsupported(t, "a parameter")
		}
		near = ` at or near ":"`
	}
	p.fail(t, "42601", "syntax error"+near, "Expected "+what+".")
}

// outside refuses the next token if it is listed. By default, the message names the token.
func (p *parser) outside(list, what string) {
	if t := p.tokens[0]; t.in(list) {
		if what == "" {
			what = upper(t.text)
		}
		p.unsupported(t, what)
	}
}

// unsupported refuses SQL that may be valid but is outside the model.
func (p *parser) unsupported(at token, what string) { p.raise(at.from, Unsupported(what)) }

func (p *parser) fail(at token, code, message, hint string) {
	p.raise(at.from, Error{Code: code, Message: message, Hint: hint})
}

// nowhere is the offset of an error that has no position.
const nowhere = -1

// raise records an error at an offset of the source, unless there is one already.
func (p *parser) raise(offset int, err Error) {
	if !p.err.Failed() && err.Failed() {
		if p.err = err; offset != nowhere {
			p.err.Position = position(p.source, token{from: offset})
		}
	}
}
