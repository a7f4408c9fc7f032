package python

import (
	"strconv"
	"strings"

	"go.starlark.net/syntax"
)

// statement parses a compound statement or a line of simple ones.
func (p *parser) statement() []syntax.Stmt {
	switch t := p.tok; {
	case t.is("if"):
		return p.ifStatement()
	case t.is("while"):
		loop := &syntax.WhileStmt{While: p.next().pos, Cond: p.namedExpression()}
		return p.loop(t.pos, loop, &loop.Body)
	case t.is("for"):
		clause := p.forClause(true)
		loop := &syntax.ForStmt{For: t.pos, Vars: clause.Vars, X: clause.X}
		return p.loop(t.pos, loop, &loop.Body)
	case t.is("def"), t.is("class"), t.is("@"):
		_, stmts := p.definition()
		return stmts
	case t.kind == name && t.text == "match" && p.lineEndsWithColon():
		return p.matchStatement()
	case t.is("try"):
		return p.tryStatement()
	case t.is("with"):
		return p.withStatement()
	}
	var stmts []syntax.Stmt
	for {
		stmts = append(stmts, p.simpleStatement()...)
		if !p.accept(";") || p.tok.kind == newline {
			break
		}
	}
	if p.tok.kind != newline {
		p.unexpected("the end of the line")
	}
	p.next()
	return stmts
}

func (p *parser) lineEndsWithColon() bool {
	last := p.tok
	for _, t := range p.tokens {
		if t.kind == newline {
			break
		}
		last = t
	}
	return last.is(":")
}

func (p *parser) block() []syntax.Stmt { return p.suite(p.statement) }

// suite parses a colon and the statements that belong to it.
func (p *parser) suite(statement func() []syntax.Stmt) []syntax.Stmt {
	colon := p.expect(":")
	if p.tok.kind != newline {
		p.enter()
		defer p.leave()
		return statement()
	}
	if p.next(); p.tok.kind != indent {
		fail(colon, "expected an indented block after this line; write pass for an empty one")
	}
	return p.indented(statement)
}

// indented parses the statements from the current token, an indent, to its dedent.
func (p *parser) indented(statement func() []syntax.Stmt) (stmts []syntax.Stmt) {
	p.enter()
	defer p.leave()
	for p.next(); p.tok.kind != dedent; {
		stmts = append(stmts, p.recovering(statement)...)
	}
	p.next()
	return stmts
}

func (p *parser) ifStatement() []syntax.Stmt {
	var first []syntax.Stmt
	rest := &first
	defer func(depth int) { p.chained = depth }(p.chained)
	for more := true; more; more = p.tok.is("elif") {
		p.chain()
		stmt := p.skipMainGuard()
		if stmt == nil {
			stmt = &syntax.IfStmt{If: p.next().pos, Cond: p.namedExpression(), True: p.block()}
		}
		*rest = []syntax.Stmt{stmt}
		rest = &stmt.False
	}
	if p.accept("else") {
		if p.tok.is("if") {
			fail(p.tok.pos, "write elif instead of else if")
		}
		*rest = p.block()
	}
	return first
}

// loop parses a loop's body and its else block, which becomes a test of a flag
// that each break clears.
func (p *parser) loop(pos syntax.Position, loop syntax.Stmt, body *[]syntax.Stmt) []syntax.Stmt {
	p.scope.loops++
	*body = p.block()
	p.scope.loops--
	if !p.accept("else") {
		return []syntax.Stmt{loop}
	}
	flag := "$finished" + strconv.Itoa(p.nesting)
	*body = clearOnBreak(*body, flag)
	return []syntax.Stmt{
		assignment(pos, ident(pos, flag), ident(pos, "True")),
		loop,
		&syntax.IfStmt{If: pos, Cond: ident(pos, flag), True: p.block()},
	}
}

func clearOnBreak(body []syntax.Stmt, flag string) (out []syntax.Stmt) {
	for _, stmt := range body {
		switch s := stmt.(type) {
		case *syntax.IfStmt:
			s.True, s.False = clearOnBreak(s.True, flag), clearOnBreak(s.False, flag)
		case *syntax.BranchStmt:
			if s.Token == syntax.BREAK {
				out = append(out, assignment(s.TokenPos, ident(s.TokenPos, flag), ident(s.TokenPos, "False")))
			}
		}
		out = append(out, stmt)
	}
	return out
}

func (p *parser) simpleStatement() []syntax.Stmt {
	t := p.tok
	var stmt syntax.Stmt
	switch {
	case p.accept("pass"):
		stmt = pass(t.pos)
	case p.accept("break"), p.accept("continue"):
		if p.scope.loops == 0 {
			fail(t.pos, "'%s' is not inside a loop", t.text)
		}
		branch := &syntax.BranchStmt{Token: syntax.BREAK, TokenPos: t.pos}
		if t.text == "continue" {
			branch.Token = syntax.CONTINUE
		}
		stmt = branch
	case p.accept("return"):
		if !p.scope.function {
			fail(t.pos, "'return' is not inside a function")
		}
		ret := &syntax.ReturnStmt{Return: t.pos}
		if p.startsExpression() {
			ret.Result = p.expressions()
		}
		stmt = ret
	case p.accept("assert"):
		stmt = p.assert(t)
	case t.is("import"), t.is("from"):
		return p.importStatement()
	case p.accept("raise"):
		stmt = p.raise(t.pos)
	case p.accept("global"):
		p.scope.globals, stmt = append(p.scope.globals, p.names()...), pass(t.pos)
	case p.accept("nonlocal"):
		if !p.scope.function || p.scope.lambda {
			fail(t.pos, "'nonlocal' is not inside a function")
		}
		p.scope.nonlocals, stmt = append(p.scope.nonlocals, p.names()...), pass(t.pos)
	case t.kind == name && t.text == "type" && p.tokens[0].kind == name:
		p.next()
		id := p.name()
		p.typeParameters()
		p.expect("=")
		p.expression() // Python evaluates it only on demand
		stmt = p.assign(t.pos, id, call(t.pos, HelperAlias, stringLiteral(t.pos, id.Name)))
	case p.accept("del"):
		return p.delete(t.pos, p.expressions())
	case t.kind == name && t.text == "print" && (p.tokens[0].kind == text || p.tokens[0].kind == name):
		fail(t.pos, "print needs parentheses: print(...)")
	default:
		return p.assignmentOrExpression()
	}
	return []syntax.Stmt{stmt}
}

func (p *parser) assert(keyword token) syntax.Stmt {
	pos := keyword.pos
	condition := p.expression()
	if t, ok := condition.(*syntax.TupleExpr); ok && len(t.List) > 0 {
		fail(pos, "this assertion is always true; remove the parentheses: assert condition, message")
	}
	source := strings.Join(strings.Fields(p.source[keyword.offset:p.tok.offset]), " ")
	source = strings.TrimSpace(source[:commentStart(source)])
	args := []syntax.Expr{stringLiteral(pos, source+" failed")}
	if p.accept(",") {
		args = append(args, p.expression())
	}
	failure := effect(pos, HelperAssert, args...)
	return &syntax.IfStmt{If: pos, Cond: unary(pos, syntax.NOT, condition), True: []syntax.Stmt{failure}}
}

// commentStart returns the offset of the first # outside quotes, or the length.
func commentStart(line string) int {
	var quote rune
	for n, r := range line {
		switch {
		case r == quote:
			quote = 0
		case quote == 0 && (r == '"' || r == '\''):
			quote = r
		case quote == 0 && r == '#':
			return n
		}
	}
	return len(line)
}

func (p *parser) delete(pos syntax.Position, target syntax.Expr) (stmts []syntax.Stmt) {
	switch t := target.(type) {
	case *syntax.IndexExpr:
		return []syntax.Stmt{&syntax.ExprStmt{X: call(pos, HelperDelete, t.X, t.Y)}}
	case *syntax.Ident:
		p.bind(t)
		p.box(t)
		return []syntax.Stmt{&syntax.ExprStmt{X: t}, effect(pos, HelperUnbind, ident(pos, t.Name))} // reading it fails if it is unbound
	case *syntax.DotExpr:
		return []syntax.Stmt{effect(pos, HelperDelattr, t.X, stringLiteral(pos, t.Name.Name))}
	case *syntax.ListExpr:
		return p.delete(pos, tuple(pos, t.List...))
	case *syntax.TupleExpr:
		for _, e := range t.List {
			stmts = append(stmts, p.delete(pos, e)...)
		}
	}
	if stmts == nil {
		fail(pos, "cannot delete this; del takes an item such as d[key]")
	}
	return stmts
}
