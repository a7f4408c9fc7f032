package python

import (
	"math/big"

	"go.starlark.net/syntax"
)

// expression parses a lambda, a conditional expression or anything that binds
// more tightly.
func (p *parser) expression() syntax.Expr {
	p.enter()
	defer p.leave()
	if p.tok.is("lambda") {
		lambda := &syntax.LambdaExpr{Lambda: p.next().pos, Params: p.parameters(":")}
		p.expect(":")
		outer := p.scope
		p.scope = &scope{function: true, lambda: true}
		lambda.Body = withPositional(lambda, p.expression())
		p.scope = outer
		return lambda
	}
	x := p.or()
	if !p.tok.is("if") {
		return x
	}
	return &syntax.CondExpr{True: x, If: p.next().pos, Cond: p.or(), ElsePos: p.expect("else"), False: p.expression()}
}

func (p *parser) or() syntax.Expr {
	x := p.and()
	for p.tok.is("or") {
		x = binary(p.next().pos, x, syntax.OR, p.and())
	}
	return x
}

func (p *parser) and() syntax.Expr {
	x := p.not()
	for p.tok.is("and") {
		x = binary(p.next().pos, x, syntax.AND, p.not())
	}
	return x
}

func (p *parser) not() syntax.Expr {
	if !p.tok.is("not") {
		return p.comparison()
	}
	p.enter()
	defer p.leave()
	return unary(p.next().pos, syntax.NOT, p.not())
}

var comparisons = map[string]syntax.Token{
	"==": syntax.EQL, "!=": syntax.NEQ, "<": syntax.LT, "<=": syntax.LE, ">": syntax.GT, ">=": syntax.GE,
	"in": syntax.IN, "not": syntax.NOT_IN, "is": syntax.EQL,
}

// A link is one operator of a chained comparison, with its right operand.
type link struct {
	pos      syntax.Position
	op       syntax.Token
	identity bool // is, is not
	operand  syntax.Expr
}

func (p *parser) comparison() syntax.Expr {
	x := p.binary(0)
	var links []link
	for p.tok.kind == symbol && comparisons[p.tok.text] != syntax.ILLEGAL {
		t := p.next()
		l := link{pos: t.pos, op: comparisons[t.text], identity: t.text == "is"}
		if l.op == syntax.NOT_IN {
			p.expect("in")
		} else if l.identity && p.accept("not") {
			l.op = syntax.NEQ
		}
		l.operand = p.binary(0)
		if links = append(links, l); len(links) > nestingMax {
			fail(t.pos, tooDeep)
		}
	}
	if links == nil {
		return x
	}
	return chain(x, links)
}

// chain lowers a < b < c to a < b and b < c. Unless b is a name or a literal, a
// comprehension holds its value, so that it is evaluated only once.
func chain(x syntax.Expr, links []link) syntax.Expr {
	l, pos := links[0], links[0].pos
	if len(links) == 1 {
		return l.compare(x, l.operand)
	}
	switch y := l.operand.(type) {
	case *syntax.Ident:
		return binary(pos, l.compare(x, y), syntax.AND, chain(ident(y.NamePos, y.Name), links[1:]))
	case *syntax.Literal:
		return binary(pos, l.compare(x, y), syntax.AND, chain(y, links[1:]))
	}
	const left, right = "$left", "$right"
	body := binary(pos, l.compare(ident(pos, left), ident(pos, right)), syntax.AND, chain(ident(pos, right), links[1:]))
	clause := &syntax.ForClause{
		For: pos, Vars: tuple(pos, ident(pos, left), ident(pos, right)),
		In: pos, X: list(pos, tuple(pos, x, l.operand)),
	}
	once := &syntax.Comprehension{Lbrack: pos, Body: body, Clauses: []syntax.Node{clause}, Rbrack: pos}
	return &syntax.IndexExpr{X: once, Lbrack: pos, Y: intLiteral(pos, 0), Rbrack: pos}
}

func (l link) compare(x, y syntax.Expr) syntax.Expr {
	if l.identity && !isName(y, "None") {
		if l.op == syntax.NEQ {
			return unary(l.pos, syntax.NOT, call(l.pos, HelperIs, x, y))
		}
		return call(l.pos, HelperIs, x, y)
	}
	if !l.identity && isName(y, "None") { // a bare None would mean identity, and skip __eq__
		y = &syntax.ParenExpr{Lparen: l.pos, X: y, Rparen: l.pos}
	}
	return binary(l.pos, x, l.op, y)
}

var binaryOperators = map[string]struct {
	op         syntax.Token
	precedence int
}{
	"|": {syntax.PIPE, 1}, "^": {syntax.CIRCUMFLEX, 2}, "&": {syntax.AMP, 3},
	"<<": {syntax.LTLT, 4}, ">>": {syntax.GTGT, 4},
	"+": {syntax.PLUS, 5}, "-": {syntax.MINUS, 5},
	"*": {syntax.STAR, 6}, "/": {syntax.SLASH, 6},
	"//": {syntax.SLASHSLASH, 6}, "%": {syntax.PERCENT, 6},
}

// binary parses the operators whose precedence is above the given one.
func (p *parser) binary(above int) syntax.Expr {
	x := p.factor()
	for p.tok.kind == symbol && binaryOperators[p.tok.text].precedence > above {
		t := p.next()
		o := binaryOperators[t.text]
		if (t.text == "&" || t.text == "|") && p.tok.is(t.text) {
			fail(t.pos, "write 'and' for &&, and 'or' for ||")
		}
		if t.text == "+" && p.tok.is("+") && p.tokens[0].kind == newline {
			fail(t.pos, "there is no ++; write += 1")
		}
		y := p.binary(o.precedence)
		x = binary(t.pos, x, o.op, y)
	}
	return x
}

var prefixOperators = map[string]syntax.Token{"-": syntax.MINUS, "+": syntax.PLUS, "~": syntax.TILDE}

// factor parses prefix operators and powers.
func (p *parser) factor() syntax.Expr {
	if p.tok.kind == symbol && prefixOperators[p.tok.text] != syntax.ILLEGAL {
		p.enter()
		defer p.leave()
		t := p.next()
		x := p.factor()
		if l, ok := x.(*syntax.Literal); ok && t.text == "-" && negate(l) {
			return l
		}
		return unary(t.pos, prefixOperators[t.text], x)
	}
	x := p.primary()
	if !p.tok.is("**") {
		return x
	}
	p.enter()
	defer p.leave()
	return binary(p.next().pos, x, syntax.STARSTAR, p.factor())
}

// negate negates a number in place. It leaves 0.0 alone, because Starlark's
// compiler would merge the constants 0.0 and -0.0.
func negate(l *syntax.Literal) bool {
	switch v := l.Value.(type) {
	case int64:
		l.Value = integer(new(big.Int).Neg(big.NewInt(v)))
	case *big.Int:
		l.Value = integer(new(big.Int).Neg(v))
	case float64:
		if v == 0 {
			return false
		}
		l.Value = -v
	default:
		return false
	}
	return true
}
