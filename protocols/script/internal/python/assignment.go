package python

import (
	"strings"

	"go.starlark.net/syntax"
)

var augmented = map[string]syntax.Token{
	"+=": syntax.PLUS_EQ, "-=": syntax.MINUS_EQ, "*=": syntax.STAR_EQ, "/=": syntax.SLASH_EQ,
	"//=": syntax.SLASHSLASH_EQ, "%=": syntax.PERCENT_EQ, "&=": syntax.AMP_EQ, "|=": syntax.PIPE_EQ,
	"^=": syntax.CIRCUMFLEX_EQ, "<<=": syntax.LTLT_EQ, ">>=": syntax.GTGT_EQ, "**=": syntax.STARSTAR,
}

func (p *parser) assignmentOrExpression() []syntax.Stmt {
	pos := p.tok.pos
	p.annotate()
	value := p.expressions()
	if op, ok := augmented[p.tok.text]; ok && p.tok.kind == symbol {
		operator := p.next().text
		target, shape := p.target(pos, value, true)
		if shape != "." {
			fail(pos, "%s needs a single target", operator)
		}
		return []syntax.Stmt{&syntax.AssignStmt{OpPos: pos, Op: op, LHS: target, RHS: p.expressions()}}
	}
	if p.accept(":") {
		if p.expression(); !p.tok.is("=") {
			p.target(pos, value, false)
			return []syntax.Stmt{pass(pos)}
		}
	}
	var targets []syntax.Expr
	for p.accept("=") {
		targets, value = append(targets, value), p.expressions()
	}
	switch len(targets) {
	case 0:
		return []syntax.Stmt{&syntax.ExprStmt{X: value}}
	case 1:
		return []syntax.Stmt{p.assign(pos, targets[0], value)}
	}
	const temporary = "$value"
	stmts := []syntax.Stmt{assignment(pos, ident(pos, temporary), value)}
	for _, target := range targets {
		stmts = append(stmts, p.assign(pos, target, ident(pos, temporary)))
	}
	return stmts
}

func (p *parser) assign(pos syntax.Position, e, value syntax.Expr) syntax.Stmt {
	target, shape := p.target(pos, e, true)
	t, isTuple := value.(*syntax.TupleExpr)
	if fits := shape == "." || isTuple && shape == "("+strings.Repeat(".", len(t.List))+")"; !fits {
		value = call(pos, HelperUnpack, value, stringLiteral(pos, shape))
	}
	return assignment(pos, target, value)
}

// target converts an expression to an assignment target without stars, and
// returns its shape. binds says whether its names belong to the current scope.
func (p *parser) target(pos syntax.Position, e syntax.Expr, binds bool) (syntax.Expr, string) {
	elements, ok := p.starred[e]
	switch e := e.(type) {
	case *syntax.Ident:
		if binds || keywords[e.Name] {
			p.bind(e)
		}
		return e, "."
	case *syntax.DotExpr:
		return e, "."
	case *syntax.IndexExpr:
		return e, "."
	case *syntax.TupleExpr:
		elements, ok = e.List, true
	case *syntax.ListExpr:
		elements, ok = e.List, true
	}
	if !ok {
		fail(pos, "cannot assign to this expression; use == to compare")
	}
	targets := make([]syntax.Expr, len(elements))
	shapes := make([]string, len(elements))
	stars := 0
	for n, element := range elements {
		x, star := unstar(element)
		targets[n], shapes[n] = p.target(pos, x, binds)
		if star {
			if stars++; stars > 1 || shapes[n] != "." {
				fail(pos, "an assignment may have only one starred name")
			}
			shapes[n] = "*"
		}
	}
	return tuple(pos, targets...), "(" + strings.Join(shapes, "") + ")"
}

// forClause parses "for targets in values", in a statement or a comprehension.
func (p *parser) forClause(statement bool) *syntax.ForClause {
	pos := p.next().pos
	target, shape := p.target(pos, p.sequence(func() syntax.Expr { return p.binary(0) }), statement)
	clause := &syntax.ForClause{For: pos, Vars: target, In: p.expect("in")}
	if statement {
		clause.X = p.expressions()
	} else {
		clause.X = p.or()
	}
	if shape != "." {
		clause.X = call(pos, HelperUnpackEach, clause.X, stringLiteral(pos, shape))
	}
	return clause
}

// namedExpression parses an expression that may be name := value.
func (p *parser) namedExpression() syntax.Expr {
	if p.tok.kind != name || !p.before(":=") {
		return p.expression()
	}
	id := p.name()
	if p.next(); p.scope.lambda {
		fail(id.NamePos, ":= is not supported in a lambda or a class body; assign on a line of its own")
	}
	return p.assignInExpression(id, p.expression())
}
