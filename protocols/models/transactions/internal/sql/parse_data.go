package sql

// clauses are the parts of a statement as the grammar leaves them, before binding.
type clauses struct {
	table     token
	outputs   []Output
	where     *Expr
	whereText string

	// SELECT.
	groups, order         []SortKey
	having, limit, offset *Expr

	// INSERT.
	columns    []*Expr
	values     [][]*Expr
	query      *clauses
	arbiter    []*Expr // the columns after ON CONFLICT
	constraint token   // after ON CONSTRAINT
	conflictAt int

	// SET, in pairs.
	assigned, assignments []*Expr

	// CREATE TABLE.
	keys   [][]*Expr
	checks []Constraint
}

// query reads SELECT or TABLE.
func (p *parser) query(s *Statement, c *clauses) {
	s.Kind = Select
	if at := p.tokens[0]; p.accept("table") {
		c.outputs = []Output{{Expr: &Expr{op: opStar, at: at.from}}}
		p.relation(s, c)
	} else {
		p.selectClauses(s, c)
	}
	p.outside("union intersect except", "")
	if p.accept("order") {
		p.expect("by")
		for more := true; more; more = p.accept(",") {
			c.order = append(c.order, p.sortKey())
		}
	}
	locks := p.locking(s)
	if p.limits(c); !locks {
		p.locking(s)
	}
}

func (p *parser) selectClauses(s *Statement, c *clauses) {
	p.expect("select")
	if s.distinct = p.accept("distinct"); s.distinct {
		p.outside("on", "DISTINCT ON")
	} else if p.accept("all"); p.endsList(0) && !p.tokens[0].in(",") {
		p.unsupported(p.tokens[0], "an empty select list")
	}
	p.outputs(c)
	p.outside("into", "SELECT INTO")
	if p.accept("from") {
		p.from(s, c)
	}
	p.where(c)
	if p.accept("group") {
		p.expect("by")
		p.outside("all distinct", "GROUP BY with ALL or DISTINCT")
		for more := true; more; more = p.accept(",") {
			if at := p.tokens[0]; p.accept("(", ")") || p.accept("grouping", "sets") {
				p.unsupported(at, "a grouping set")
			}
			c.groups = append(c.groups, SortKey{Expr: p.expression()})
		}
	}
	if p.accept("having") {
		c.having = p.expression()
	}
	p.outside("window", "")
}

// endsList reports whether the token that is n ahead ends an item of a select list.
func (p *parser) endsList(n int) bool {
	t := p.peek(n)
	return t.class == end || t.in(", ; ) "+afterList)
}

func (p *parser) outputs(c *clauses) {
	for more := true; more; more = p.accept(",") {
		var o Output
		if at := p.tokens[0]; p.accept("*") {
			o.Expr = &Expr{op: opStar, at: at.from}
		} else if o.Expr = p.operation(labeled); p.accept("as") {
			o.Name = p.label().text
		} else if t := p.tokens[0]; t.class == identifier || t.class == word && !t.in(needAS) && !p.negatesOperator() {
			o.Name = p.label().text
		}
		c.outputs = append(c.outputs, o)
	}
}

func (p *parser) from(s *Statement, c *clauses) {
	p.outside("(", "a subquery or join in FROM")
	p.outside("lateral", "")
	if t := p.tokens[0]; t.in("cast collation "+niladic) || p.peek(1).in("(") && (t.isName() || t.in(functionNames)) || p.accept("rows", "from") {
		p.unsupported(t, "a function in FROM")
	}
	p.relation(s, c)
	p.outside("(", "a function in FROM")
	if p.accept("as") || p.tokens[0].isName() {
		s.Alias = p.name()
		p.outside("(", "a list of column aliases")
	}
	p.outside(", join cross inner left right full natural", "a join")
	p.outside("tablesample", "")
}

func (p *parser) relation(s *Statement, c *clauses) {
	p.outside("only", "")
	c.table = p.tableName()
	s.Alias = c.table.text
	p.outside("*", "inheritance")
}

func (p *parser) where(c *clauses) {
	if !p.accept("where") {
		return
	}
	at := p.tokens[0]
	if p.accept("current", "of") {
		p.unsupported(at, "WHERE CURRENT OF")
	}
	if c.where = p.expression(); !p.err.Failed() {
		c.whereText = p.source[at.from:p.last]
	}
}

func (p *parser) sortKey() SortKey {
	k := SortKey{Expr: p.expression()}
	p.outside("using", "ORDER BY with USING")
	k.Descending = !p.accept("asc") && p.accept("desc")
	k.NullsFirst = p.accept("nulls", "first") || !p.accept("nulls", "last") && k.Descending
	return k
}

// limits reads LIMIT and OFFSET, in either order.
func (p *parser) limits(c *clauses) {
	for {
		switch at := p.tokens[0]; {
		case c.limit == nil && p.accept("limit", "all"):
			c.limit = constant(Unknown, null())
		case c.limit == nil && p.accept("limit"):
			if c.limit = p.expression(); p.accept(",") {
				p.expression()
				p.fail(at, "42601", "LIMIT #,# syntax is not supported", "Use separate LIMIT and OFFSET clauses.")
			}
		case c.offset == nil && p.accept("offset"):
			c.offset = p.expression()
			p.outside("row rows", "OFFSET with ROWS")
		default:
			p.outside("fetch", "FETCH FIRST")
			return
		}
	}
}

func (p *parser) insert(s *Statement, c *clauses) {
	s.Kind = Insert
	p.expect("into")
	c.table = p.tableName()
	if s.Alias = c.table.text; p.accept("as") {
		s.Alias = p.name()
	}
	if !p.startsSubquery() && p.accept("(") {
		p.outside("(", "a query in parentheses")
		for more := true; more; more = p.accept(",") {
			c.columns = append(c.columns, p.target())
		}
		p.expect(")")
	}
	p.outside("(", "a query in parentheses")
	p.outside("overriding with", "")
	switch {
	case c.columns == nil && p.accept("default"):
		p.expect("values")
		c.values = [][]*Expr{nil}
	case p.tokens[0].in("select table"):
		s.Query, c.query = &Statement{Source: s.Source}, new(clauses)
		p.query(s.Query, c.query)
	default:
		p.expect("values")
		for more := true; more; more = p.accept(",") {
			p.expect("(")
			c.values = append(c.values, p.expressions())
			p.expect(")")
		}
		p.outside("order limit offset fetch for union intersect except", "a clause after VALUES")
	}
	if c.conflictAt = p.tokens[0].from; p.accept("on") {
		p.onConflict(s, c)
	}
	p.returning(s, c)
}

func (p *parser) onConflict(s *Statement, c *clauses) {
	p.expect("conflict")
	if p.accept("on") {
		p.expect("constraint")
		c.constraint = p.nameToken()
	} else if at := p.tokens[0]; p.accept("(") {
		for more := true; more; more = p.accept(",") {
			if t := p.tokens[0]; !t.in(")") && (!t.isName() || !p.peek(1).in(", ) do")) {
				p.unsupported(t, "a conflict target other than a list of columns")
			}
			c.arbiter = append(c.arbiter, &Expr{op: opName, name: p.name(), at: at.from})
		}
		p.outside("do", "a conflict target other than a list of columns")
		p.expect(")")
		p.outside("where", "a partial index")
	}
	if p.expect("do"); p.accept("nothing") {
		s.OnConflict = DoNothing
		return
	}
	s.OnConflict = DoUpdate
	p.expect("update")
	p.setList(c)
	p.where(c)
}

// target reads a column that is assigned to. If a field follows, as in t.c, it is recorded as the qualifier.
func (p *parser) target() *Expr {
	t := p.nameToken()
	e := &Expr{op: opName, name: t.text, at: t.from}
	if p.accept(".") {
		p.outside("*", "assigning to a whole row")
		e.qualifier = p.label().text
	}
	p.outside(". [", "assigning to a part of a column")
	return e
}

func (p *parser) setList(c *clauses) {
	p.expect("set")
	for more := true; more; more = p.accept(",") {
		p.outside("(", "assigning to a list of columns")
		c.assigned = append(c.assigned, p.target())
		p.expect("=")
		c.assignments = append(c.assignments, p.expression())
	}
}

// changed reads the table of UPDATE or DELETE.
func (p *parser) changed(s *Statement, c *clauses) {
	if p.relation(s, c); p.accept("as") || !p.tokens[0].in("set") && p.tokens[0].isName() {
		s.Alias = p.name()
	}
}

func (p *parser) update(s *Statement, c *clauses) {
	s.Kind = Update
	p.changed(s, c)
	p.setList(c)
	p.outside("from", "a join")
	p.where(c)
	p.returning(s, c)
}

func (p *parser) delete(s *Statement, c *clauses) {
	s.Kind = Delete
	p.expect("from")
	p.changed(s, c)
	p.outside("using", "a join")
	p.where(c)
	p.returning(s, c)
}

func (p *parser) returning(s *Statement, c *clauses) {
	if s.Returning = p.accept("returning"); s.Returning {
		p.outputs(c)
	}
}
