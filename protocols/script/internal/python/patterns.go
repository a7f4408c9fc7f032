package python

import (
	"maps"
	"slices"
	"strconv"

	"go.starlark.net/syntax"
)

// A pattern returns the condition that matches a subject and assigns the captures.
// subject returns a new expression each time, and depth counts the enclosing
// patterns that have taken their subject apart.
type pattern func(subject func() syntax.Expr, depth int) syntax.Expr

// A patternParser parses the pattern of one case.
type patternParser struct {
	*parser
	captures map[string]bool
	catchAll bool // the pattern that was parsed last matches everything
}

// capturePrefix starts the name of the variable that holds a capture until the whole pattern has matched.
const capturePrefix = "$capture."

// matchStatement lowers match to a chain of if and elif.
func (p *parser) matchStatement() []syntax.Stmt {
	const subject = "$subject"
	pos := p.next().pos
	first := assignment(pos, ident(pos, subject), p.sequence(p.namedExpression))
	var cases []syntax.Stmt
	rest := &cases
	var catchAll *syntax.IfStmt
	defer func(depth int) { p.chained = depth }(p.chained)
	failed := p.suite(func() []syntax.Stmt {
		if p.tok.kind != name || p.tok.text != "case" {
			p.unexpected("'case'")
		}
		if p.chain(); catchAll != nil {
			p.refuse(catchAll.If, "this pattern matches everything, so the cases below it never run; compare with a constant by a dotted name, such as Kind.PING")
		}
		c, q := &syntax.IfStmt{If: p.next().pos}, &patternParser{parser: p, captures: map[string]bool{}}
		c.Cond, catchAll = q.group(c.If, ":")(func() syntax.Expr { return ident(c.If, subject) }, 0), nil
		for _, name := range slices.Sorted(maps.Keys(q.captures)) {
			c.Cond = binary(c.If, c.Cond, syntax.AND, tuple(c.If, p.assignInExpression(ident(c.If, name), ident(c.If, capturePrefix+name))))
		}
		if p.accept("if") {
			c.Cond = binary(c.If, c.Cond, syntax.AND, p.namedExpression())
		} else if q.catchAll {
			catchAll = c
		}
		c.True = p.block()
		*rest = []syntax.Stmt{c}
		rest = &c.False
		return nil
	})
	return append(append([]syntax.Stmt{first}, cases...), failed...)
}

// group parses patterns up to the symbol end. They form a sequence if they are in
// square brackets, or have a comma or a star.
func (p *patternParser) group(pos syntax.Position, end string) pattern {
	var elements []pattern
	star, comma := -1, false
	for end == ":" && elements == nil || !p.tok.is(end) && !p.tok.is("if") {
		if p.accept("*") {
			if star >= 0 {
				fail(pos, "a sequence pattern may have only one starred name")
			}
			star, elements = len(elements), append(elements, p.capture(p.name()))
		} else {
			elements = append(elements, p.pattern())
		}
		if !p.accept(",") {
			break
		}
		comma = true
	}
	if end != "]" && len(elements) == 1 && !comma && star < 0 {
		return elements[0]
	}
	return p.parts(pos, elements, HelperMatchSequence, intLiteral(pos, len(elements)), intLiteral(pos, star))
}

// parts returns a pattern whose helper takes the subject apart, into one part for each element.
func (p *patternParser) parts(pos syntax.Position, elements []pattern, helper string, args ...syntax.Expr) pattern {
	p.catchAll = false
	return func(subject func() syntax.Expr, depth int) syntax.Expr {
		variable := "$parts" + strconv.Itoa(depth)
		parts := call(pos, helper, append([]syntax.Expr{subject()}, args...)...)
		if elements != nil {
			parts = p.assignInExpression(ident(pos, variable), parts)
		}
		condition := binary(pos, parts, syntax.NEQ, ident(pos, "None"))
		for n, element := range elements {
			part := func() syntax.Expr {
				return &syntax.IndexExpr{X: ident(pos, variable), Lbrack: pos, Y: intLiteral(pos, n), Rbrack: pos}
			}
			condition = binary(pos, condition, syntax.AND, element(part, depth+1))
		}
		return condition
	}
}

// pattern parses alternatives, and an optional "as name".
func (p *patternParser) pattern() pattern {
	p.enter()
	defer p.leave()
	pos, outer := p.tok.pos, p.captures
	var alternatives []pattern
	var first map[string]bool
	for more := true; more; more = p.accept("|") {
		if alternatives != nil && p.catchAll {
			p.refuse(pos, "a name matches everything, so the alternatives after it are never tried; compare with a constant by a dotted name, such as Kind.PING")
		}
		p.captures = map[string]bool{}
		if alternatives = append(alternatives, p.closedPattern()); first == nil {
			first = p.captures
		} else if !maps.Equal(first, p.captures) {
			p.refuse(pos, "alternative patterns bind different names")
		}
	}
	size := len(outer) + len(first)
	if maps.Copy(outer, first); len(outer) < size {
		p.refuse(pos, repeatedCapture)
	}
	p.captures = outer
	var as pattern
	if catchAll := p.catchAll; p.accept("as") {
		as, p.catchAll = p.capture(p.name()), catchAll
	}
	return func(subject func() syntax.Expr, depth int) syntax.Expr {
		condition := alternatives[0](subject, depth)
		for _, alternative := range alternatives[1:] {
			condition = binary(pos, condition, syntax.OR, alternative(subject, depth))
		}
		if as != nil {
			condition = binary(pos, condition, syntax.AND, as(subject, depth))
		}
		return condition
	}
}

const repeatedCapture = "a pattern may bind a name only once; use a second name and a guard: if a == b"

func (p *patternParser) capture(id *syntax.Ident) pattern {
	pos := id.NamePos
	if id.Name == "_" {
		return func(func() syntax.Expr, int) syntax.Expr { return ident(pos, "True") }
	}
	if p.captures[id.Name] {
		p.refuse(pos, repeatedCapture)
	}
	p.captures[id.Name] = true
	return func(subject func() syntax.Expr, _ int) syntax.Expr {
		return tuple(pos, p.assignInExpression(ident(pos, capturePrefix+id.Name), subject())) // always true
	}
}

func (p *patternParser) closedPattern() pattern {
	t := p.tok
	p.catchAll = false
	switch {
	case p.accept("("), p.accept("["):
		end := map[string]string{"(": ")", "[": "]"}[t.text]
		group := p.group(t.pos, end)
		p.close(end)
		return group
	case p.accept("{"):
		return p.mapping(t.pos)
	case t.kind == name && !p.before(".") && !p.before("("):
		p.catchAll = true
		return p.capture(p.name())
	}
	value := p.value()
	if t.kind == name && p.accept("(") {
		return p.instance(t.pos, value)
	}
	return func(subject func() syntax.Expr, _ int) syntax.Expr {
		if t.is("None") || t.is("True") || t.is("False") {
			return call(t.pos, HelperIs, subject(), value)
		}
		return binary(t.pos, subject(), syntax.EQL, value)
	}
}

// value parses a literal or a dotted name.
func (p *patternParser) value() syntax.Expr {
	switch t := p.tok; {
	case t.kind == name:
		var x syntax.Expr = p.name()
		for p.tok.is(".") {
			dot, id := p.next().pos, p.name()
			x = &syntax.DotExpr{X: x, Dot: dot, NamePos: id.NamePos, Name: id}
		}
		return x
	case t.is("-") && p.tokens[0].kind == number:
		return unary(p.next().pos, syntax.MINUS, p.atom())
	case t.kind != number && t.kind != text && !t.is("None") && !t.is("True") && !t.is("False"):
		p.unexpected("a pattern")
	}
	return p.atom()
}

func (p *patternParser) mapping(pos syntax.Position) pattern {
	var keys []syntax.Expr
	var elements []pattern
	rest := "False"
	for rest == "False" && !p.tok.is("}") {
		if p.accept("**") {
			rest, elements = "True", append(elements, p.capture(p.name()))
		} else {
			if p.tok.kind == name && !p.before(".") {
				p.unexpected("a literal or a dotted name as the key")
			}
			keys = append(keys, p.value())
			p.expect(":")
			elements = append(elements, p.pattern())
		}
		if !p.accept(",") {
			break
		}
	}
	p.close("}")
	return p.parts(pos, elements, HelperMatchMapping, tuple(pos, keys...), ident(pos, rest))
}

// instance parses the arguments of a class pattern.
func (p *patternParser) instance(pos syntax.Position, class syntax.Expr) pattern {
	var names []syntax.Expr
	var elements []pattern
	for !p.tok.is(")") {
		if p.before("=") {
			names = append(names, stringLiteral(pos, p.name().Name))
			p.next()
		} else if names != nil {
			fail(p.tok.pos, "a positional pattern cannot follow a keyword pattern")
		}
		if elements = append(elements, p.pattern()); !p.accept(",") {
			break
		}
	}
	p.close(")")
	return p.parts(pos, elements, HelperMatchClass, class, intLiteral(pos, len(elements)-len(names)), tuple(pos, names...))
}
