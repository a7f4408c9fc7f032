package sql

import "strings"

// Operator precedence, loosest first.
const (
	labeled = iota // a whole item of a select list, where a keyword such as AND can also be a label
	precOr
	precAnd
	precNot
	precIs
	precCompare
	precLike
	precOther
	precAdd
	precMultiply
	precSign
	precCast
)

const (
	aggregates = "count sum avg min max"
	choices    = "coalesce nullif greatest least"
	functions  = aggregates + " abs round mod length lower upper current_setting txid_current pg_current_xact_id"
)

func node(kind op, name string, at token, args ...*Expr) *Expr {
	return &Expr{op: kind, name: name, at: at.from, args: args}
}

func (p *parser) expression() *Expr { return p.operation(precOr) }

func (p *parser) expressions() (list []*Expr) {
	for more := true; more; more = p.accept(",") {
		list = append(list, p.expression())
	}
	return list
}

// restricted reads an expression where AND or NOT comes next for another purpose: in BETWEEN, and after DEFAULT.
func (p *parser) restricted() *Expr {
	if p.tokens[0].in("not default") {
		p.expected("a value")
	}
	e := p.operation(precOther)
	if level := p.precedence(); level == precIs || level == precCompare {
		p.unsupported(p.tokens[0], "a comparison without parentheses in this place")
	}
	return e
}

// negatesOperator reports whether the next token is the NOT of an operator such as NOT IN.
func (p *parser) negatesOperator() bool {
	return p.tokens[0].in("not") && p.peek(1).in("between in like ilike similar")
}

// precedence returns the next token's precedence as an operator after an operand, or 0.
func (p *parser) precedence() int {
	t := &p.tokens[0]
	if t.class != word && t.class != symbol || p.err.Failed() {
		return 0
	}
	switch t.text {
	case "or":
		return precOr
	case "and":
		return precAnd
	case "is", "isnull", "notnull":
		return precIs
	case "=", "<>", "!=", "<", "<=", ">", ">=":
		return precCompare
	case "between", "in", "like", "ilike", "similar":
		return precLike
	case "+", "-":
		return precAdd
	case "*", "/", "%":
		return precMultiply
	case "::", "[", "collate", "at", "operator":
		return precCast
	case "not":
		if p.negatesOperator() {
			return precLike
		}
	}
	if isOperator(*t) {
		return precOther
	}
	return 0
}

func isOperator(t token) bool {
	return t.class == symbol && t.text != "=>" && strings.IndexByte(operatorChars, t.text[0]) >= 0
}

// nest counts a level of nesting. Unless it fails, the caller restores the depth.
func (p *parser) nest(offset int) bool {
	if p.depth++; p.depth > maxDepth {
		p.raise(offset, overLimit("an expression", maxDepth, "levels"))
	}
	return !p.err.Failed()
}

// operation reads an expression whose operators have at least the given precedence.
func (p *parser) operation(least int) *Expr {
	if !p.nest(p.tokens[0].from) {
		return &Expr{}
	}
	e := p.operand()
	for level := p.precedence(); level >= max(least, precOr); level = p.precedence() {
		if t := p.tokens[0]; t.class == word && !t.in(needAS) && p.endsList(1) && (least == labeled || level == precCast) {
			break
		}
		e = p.operator(e, level)
	}
	p.depth--
	return e
}

// right reads the right operand of an operator. Some operators can't be chained, as in a < b < c.
func (p *parser) right(level int) *Expr {
	if level >= precCompare {
		p.outside("any some all", "")
	}
	e := p.operation(level + 1)
	if precIs <= level && level <= precLike && p.precedence() == level {
		p.expected("AND or OR between two comparisons")
	}
	return e
}

// operator reads an operator and what follows it.
func (p *parser) operator(left *Expr, level int) *Expr {
	t := p.tokens[0]
	p.next()
	switch {
	case level == precOr || level == precAnd:
		kind := opAnd
		if level == precOr {
			kind = opOr
		}
		if left.op != kind {
			left = node(kind, upper(t.text), t, left)
		}
		left.args = append(left.args, p.right(level))
		return left
	case level == precIs:
		return p.test(left, t)
	case level == precLike:
		return p.membership(left, t)
	case t.text == "::":
		return p.castTo(left, t)
	case level == precCast:
		p.unsupported(t, named(p.source[t.from:t.to])+" after an expression")
	case level == precOther && !t.in("|| == =<"):
		p.unsupported(t, "the operator "+t.text)
	case t.text == "!=":
		t.text = "<>"
	}
	return node(opOperator, t.text, t, left, p.right(level))
}

func negated(e *Expr, not bool) *Expr {
	if not {
		return &Expr{op: opNot, name: "NOT", at: e.at, args: []*Expr{e}}
	}
	return e
}

// test reads what follows IS.
func (p *parser) test(left *Expr, at token) *Expr {
	if at.text != "is" {
		return negated(node(opIs, "null", at, left), at.text == "notnull")
	}
	not := p.accept("not")
	t := p.tokens[0]
	if p.accept("distinct") {
		p.expect("from")
		return negated(node(opDistinct, "=", at, left, p.right(precIs)), not)
	}
	p.outside("document normalized nfc nfd nfkc nfkd", "")
	if !t.in("null unknown true false") {
		p.expected("NULL, TRUE, FALSE or DISTINCT FROM")
	}
	p.next()
	e := node(opIs, t.text, at, left)
	if not {
		e.qualifier = "NOT "
	}
	return negated(e, not)
}

// membership reads what follows IN, BETWEEN or LIKE.
func (p *parser) membership(left *Expr, at token) *Expr {
	keyword, not := at.text, at.text == "not"
	if not {
		keyword = p.label().text
	}
	pick := func(plain, opposite string) string {
		if not {
			return opposite
		}
		return plain
	}
	switch keyword {
	case "in":
		p.noSubquery()
		p.expect("(")
		e := node(opIn, pick("=", "<>"), at, append([]*Expr{left}, p.expressions()...)...)
		p.expect(")")
		return e
	case "between":
		p.outside("symmetric asymmetric", "")
		low := node(opOperator, pick(">=", "<"), at, left, p.restricted())
		p.expect("and")
		e := node(opAnd, "AND", at, low, node(opOperator, pick("<=", ">"), at, left, p.right(precLike)))
		if not {
			e.op, e.name = opOr, "OR"
		}
		return e
	case "similar":
		p.unsupported(at, "SIMILAR TO")
	}
	name := pick("~~", "!~~")
	if keyword == "ilike" {
		name += "*"
	}
	e := node(opOperator, name, at, left, p.right(precLike))
	p.outside("escape", "")
	return e
}

func (p *parser) startsSubquery() bool {
	return p.tokens[0].in("(") && (p.peek(1).in("select with table") || p.peek(1).in("values") && p.peek(2).in("("))
}

func (p *parser) noSubquery() {
	if p.startsSubquery() {
		p.unsupported(p.peek(1), "a subquery")
	}
}

func (p *parser) operand() *Expr {
	t := p.tokens[0]
	e := &Expr{at: t.from}
	switch {
	case t.class == number:
		e.op, e.name = opNumber, t.text
		p.next()
	case t.class == literal:
		e.value.Text = t.text
		p.next()
	case t.isName() || t.in(functionNames):
		p.reference(e)
	case p.accept("null"):
		e.value = null()
	case p.accept("true") || p.accept("false"):
		e.Type, e.value = Boolean, truth(t.text == "true")
	case p.accept("default"):
		e.op = opDefault
	case p.accept("not"):
		e = node(opNot, "NOT", t, p.operation(precNot))
	case p.accept("-") || p.accept("+"):
		return signed(t, p.operation(precSign))
	case p.accept("case"):
		return p.conditional(t)
	case p.accept("cast"):
		p.expect("(")
		e = p.expression()
		p.expect("as")
		e = p.castTo(e, t)
		p.expect(")")
	case t.in("("):
		p.noSubquery()
		p.next()
		e = p.expression()
		p.outside(",", "a row constructor")
		p.expect(")")
		p.outside(".", "field selection")
	default:
		p.outside("array unique "+niladic, "")
		if p.precedence() == precOther && !t.in("^") {
			p.unsupported(t, "the prefix operator "+t.text)
		}
		p.expected("an expression")
	}
	return e
}

// signed applies a sign. A minus becomes part of a number, so that -2147483648 is an integer.
func signed(sign token, e *Expr) *Expr {
	if e.op != opNumber || sign.text == "+" {
		return node(opOperator, sign.text, sign, e)
	}
	return node(opNumber, strings.TrimPrefix("-"+e.name, "--"), sign)
}

// reference reads what starts with a name: a column or a function call.
func (p *parser) reference(e *Expr) {
	t := p.label()
	e.op, e.name = opName, t.text
	if p.accept(".") {
		if e.qualifier = t.text; p.accept("*") {
			e.op = opStar
		} else {
			e.name = p.label().text
		}
		p.outside(". (", "a name with a schema")
	}
	switch next := p.tokens[0]; {
	case next.class == literal || next.in("precision varying with without character char") &&
		t.in("double time timestamp character char nchar national bit"):
		p.unsupported(t, "a constant after a type name")
	case next.in("("):
		p.call(e, t)
	case t.in("collation"):
		p.unsupported(t, "COLLATION FOR")
	case t.in(functionNames):
		p.expected(`"("`)
	}
}

func (p *parser) call(e *Expr, name token) {
	if name.in("exists") {
		p.noSubquery()
	}
	choice := name.in(choices)
	if !choice && !listed(functions, name.text) {
		p.unsupported(name, "the function "+name.text)
	}
	p.expect("(")
	e.op = opCall
	switch {
	case choice:
		e.op, e.args = opChoice, p.expressions()
		if e.name == "nullif" && len(e.args) != 2 {
			p.fail(p.tokens[0], "42601", "syntax error at or near "+named(p.tokens[0].text), "NULLIF takes two arguments.")
		}
	case p.accept("*"):
		e.qualifier = "*"
	case !p.tokens[0].in(")"):
		e.distinct = !p.accept("all") && p.accept("distinct")
		p.outside("variadic", "")
		for more := true; more; more = p.accept(",") {
			if p.peek(1).in("=> :=") || p.tokens[0].in("variadic") {
				p.unsupported(p.tokens[0], "a named or variadic argument")
			}
			e.args = append(e.args, p.expression())
		}
		p.outside("order", "ORDER BY in an aggregate")
	}
	p.expect(")")
	p.outside("over", "a window function")
	if p.outside("filter within", ""); p.tokens[0].class == literal {
		p.unsupported(name, "a constant after a type name")
	}
}

// conditional reads what follows CASE.
func (p *parser) conditional(at token) *Expr {
	e := node(opCase, "CASE", at)
	var subject *Expr
	if !p.tokens[0].in("when") {
		if subject = p.expression(); subject.op == opConstant && subject.Type == Unknown {
			subject.Type = Text
		}
	}
	for t := p.tokens[0]; e.args == nil || t.in("when") && !p.err.Failed(); t = p.tokens[0] {
		p.expect("when")
		condition := p.expression()
		if subject != nil {
			condition = node(opOperator, "=", t, subject, condition)
		}
		p.expect("then")
		e.args = append(e.args, condition, p.expression())
	}
	otherwise := constant(Unknown, null())
	if p.accept("else") {
		otherwise = p.expression()
	}
	p.expect("end")
	e.args = append(e.args, otherwise)
	return e
}

func (p *parser) castTo(arg *Expr, at token) *Expr {
	e := node(opCast, "", at, arg)
	e.explicit = true
	e.Type, e.modifier = p.typeName()
	return e
}
