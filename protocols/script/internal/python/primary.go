package python

import "go.starlark.net/syntax"

var expressionStarters = wordSet(`( [ { - + ~ * ... not lambda yield await None True False`)

func (p *parser) startsExpression() bool {
	switch p.tok.kind {
	case name, number, text, fstringStart, refused:
		return true
	}
	return p.tok.kind == symbol && expressionStarters[p.tok.text]
}

// expressions parses an expression or a tuple without parentheses.
func (p *parser) expressions() syntax.Expr { return p.sequence(p.expression) }

// sequence parses one item, or a tuple of items separated by commas.
func (p *parser) sequence(item func() syntax.Expr) syntax.Expr {
	pos := p.tok.pos
	return p.tupleFrom(pos, p.element(item), item)
}

func (p *parser) tupleFrom(pos syntax.Position, first syntax.Expr, item func() syntax.Expr) syntax.Expr {
	if p.tok.is(",") {
		return p.display(pos, p.elementsFrom(first, item), true)
	}
	if _, star := unstar(first); star {
		fail(pos, "a starred expression must be in a list, a tuple or a call")
	}
	return first
}

// element parses an item that may be starred.
func (p *parser) element(item func() syntax.Expr) syntax.Expr {
	if p.tok.is("*") {
		p.enter()
		defer p.leave()
		return unary(p.next().pos, syntax.STAR, p.binary(0))
	}
	return item()
}

func (p *parser) elementsFrom(first syntax.Expr, item func() syntax.Expr) []syntax.Expr {
	elements := []syntax.Expr{first}
	for p.accept(",") && p.startsExpression() {
		elements = append(elements, p.element(item))
	}
	return elements
}

func unstar(e syntax.Expr) (x syntax.Expr, star bool) {
	if u, ok := e.(*syntax.UnaryExpr); ok && u.Op == syntax.STAR {
		return u.X, true
	}
	return e, false
}

// display makes a list or a tuple of elements that may be starred.
func (p *parser) display(pos syntax.Position, elements []syntax.Expr, isTuple bool) syntax.Expr {
	parts := make([]syntax.Expr, len(elements))
	starred := false
	for n, e := range elements {
		if x, star := unstar(e); star {
			parts[n], starred = x, true
		} else {
			parts[n] = tuple(pos, x)
		}
	}
	switch {
	case !starred && isTuple:
		return tuple(pos, elements...)
	case !starred:
		return list(pos, elements...)
	}
	e := call(pos, HelperConcat, list(pos, parts...))
	if isTuple {
		e = call(pos, HelperTuple, e)
	}
	p.starred[e] = elements
	return e
}

// primary parses an atom with its attributes, calls and subscripts.
func (p *parser) primary() syntax.Expr {
	x := p.atom()
	for {
		pos := p.tok.pos
		switch {
		case p.accept("."):
			id := p.name()
			x = &syntax.DotExpr{X: x, Dot: pos, NamePos: id.NamePos, Name: id}
		case p.accept("("):
			x = &syntax.CallExpr{Fn: x, Lparen: pos, Args: p.arguments(pos), Rparen: p.close(")")}
		case p.accept("["):
			x = &syntax.IndexExpr{X: x, Lbrack: pos, Y: p.sequence(p.subscript), Rbrack: p.close("]")}
		default:
			return x
		}
	}
}

// close consumes the bracket that ends a list of items.
func (p *parser) close(bracket string) syntax.Position {
	if !p.tok.is(bracket) {
		p.unexpected("',' or '" + bracket + "'")
	}
	return p.next().pos
}

func (p *parser) subscript() syntax.Expr {
	pos := p.tok.pos
	bounds := []syntax.Expr{ident(pos, "None"), ident(pos, "None"), ident(pos, "None")}
	if !p.tok.is(":") {
		if bounds[0] = p.namedExpression(); !p.tok.is(":") {
			return bounds[0]
		}
	}
	for n := 1; n < len(bounds) && p.accept(":"); n++ {
		if p.startsExpression() {
			bounds[n] = p.expression()
		}
	}
	if p.tok.is(",") {
		fail(pos, "a slice cannot be part of a tuple; index one dimension at a time")
	}
	return call(pos, HelperSlice, bounds...)
}

// arguments parses the arguments of a call, and puts them in the order that
// Starlark requires: positional, named, one *, one **. Python evaluates named
// arguments after those with *, so they join the ** where the order can matter.
func (p *parser) arguments(open syntax.Position) []syntax.Expr {
	var args, spread, named, dicts []syntax.Expr
	var ordered []syntax.Expr // named and dicts, as dicts in the order of the source
	seen, plain := map[string]bool{}, true
	for !p.tok.is(")") {
		pos := p.tok.pos
		switch {
		case p.accept("**"):
			x := p.expression()
			dicts, ordered = append(dicts, x), append(ordered, x)
		case p.accept("*"):
			spread = append(spread, unary(pos, syntax.STAR, p.expression()))
		case p.before("=") && (p.tok.kind == name || keywords[p.tok.text]):
			id := p.name()
			if p.next(); seen[id.Name] {
				fail(pos, "the argument '%s' is repeated", id.Name)
			}
			seen[id.Name] = true
			x := p.expression()
			named = append(named, binary(pos, id, syntax.EQ, x))
			entry := &syntax.DictEntry{Key: stringLiteral(pos, id.Name), Colon: pos, Value: x}
			ordered = append(ordered, &syntax.DictExpr{Lbrace: pos, List: []syntax.Expr{entry}, Rbrace: pos})
			_, literal := Literal(x)
			plain = plain && literal
		default:
			x := p.namedExpression()
			if named != nil || dicts != nil {
				fail(pos, "a positional argument cannot follow a keyword argument")
			}
			if p.tok.is("for") {
				x = call(pos, HelperGenerator, p.comprehension(pos, x))
			}
			if spread != nil {
				spread = append(spread, x)
			} else {
				args = append(args, x)
			}
		}
		if !p.accept(",") {
			break
		}
	}
	if dicts != nil || spread != nil && !plain {
		named, dicts = nil, ordered
	}
	if args = append(args, named...); len(args) > argumentsMax {
		fail(open, "more than %d arguments; pass a list or a dict", argumentsMax)
	}
	if spread != nil {
		args = append(args, unary(open, syntax.STAR, p.display(open, spread, false)))
	}
	if dicts != nil {
		args = append(args, unary(open, syntax.STARSTAR, call(open, HelperKeywords, list(open, dicts...))))
	}
	return args
}

func (p *parser) atom() syntax.Expr {
	t := p.tok
	switch {
	case t.kind == name, t.is("None"), t.is("True"), t.is("False"):
		return ident(p.next().pos, t.text)
	case t.kind == number:
		l := &syntax.Literal{Token: syntax.INT, TokenPos: p.next().pos, Raw: t.text, Value: t.value}
		if _, ok := t.value.(float64); ok {
			l.Token = syntax.FLOAT
		}
		return l
	case t.kind == text, t.kind == fstringStart:
		return p.strings()
	case t.is("yield"):
		return p.yield()
	case p.accept("..."):
		return ident(t.pos, Ellipsis)
	case p.accept("("):
		return p.closed(p.parenthesized(t.pos), ")")
	case p.accept("["):
		if p.accept("]") {
			return list(t.pos)
		}
		return p.closed(p.listFrom(t.pos, p.element(p.namedExpression)), "]")
	case p.accept("{"):
		return p.closed(p.dictOrSet(t.pos), "}")
	}
	p.unexpected("an expression")
	return nil
}

func (p *parser) closed(x syntax.Expr, bracket string) syntax.Expr {
	p.close(bracket)
	return x
}

func (p *parser) parenthesized(pos syntax.Position) syntax.Expr {
	if p.tok.is(")") {
		return tuple(pos)
	}
	first := p.element(p.namedExpression)
	if p.tok.is("for") {
		return call(pos, HelperGenerator, p.comprehension(pos, first))
	}
	return p.tupleFrom(pos, first, p.namedExpression)
}

func (p *parser) listFrom(pos syntax.Position, first syntax.Expr) syntax.Expr {
	if p.tok.is("for") {
		return p.comprehension(pos, first)
	}
	return p.display(pos, p.elementsFrom(first, p.namedExpression), false)
}

func (p *parser) dictOrSet(pos syntax.Position) syntax.Expr {
	dict := &syntax.DictExpr{Lbrace: pos, Rbrace: pos}
	var parts []syntax.Expr // what precedes dict, if there is a **
	for first := true; !p.tok.is("}"); first = false {
		if p.accept("**") {
			parts = append(parts, dict, p.binary(0))
			dict = &syntax.DictExpr{Lbrace: pos, Rbrace: pos}
		} else {
			key := p.element(p.namedExpression)
			if _, star := unstar(key); first && (star || !p.tok.is(":")) {
				return call(pos, HelperSet, p.listFrom(pos, key))
			} else if star {
				fail(pos, "use ** to unpack a dict into a dict")
			}
			entry := &syntax.DictEntry{Key: key, Colon: p.expect(":"), Value: p.expression()}
			if first && p.tok.is("for") {
				c := p.comprehension(pos, entry)
				c.Curly = true
				return c
			}
			dict.List = append(dict.List, entry)
		}
		if !p.accept(",") {
			break
		}
	}
	if parts == nil {
		return dict
	}
	return call(pos, HelperMerge, list(pos, append(parts, dict)...))
}

func (p *parser) comprehension(pos syntax.Position, body syntax.Expr) *syntax.Comprehension {
	if _, star := unstar(body); star {
		fail(pos, "a comprehension cannot unpack with *; add a second for")
	}
	c := &syntax.Comprehension{Lbrack: pos, Body: body, Rbrack: pos}
	for p.tok.is("for") || p.tok.is("if") {
		if len(c.Clauses) == nestingMax {
			fail(pos, tooDeep)
		}
		if p.tok.is("for") {
			c.Clauses = append(c.Clauses, p.forClause(false))
		} else {
			c.Clauses = append(c.Clauses, &syntax.IfClause{If: p.next().pos, Cond: p.or()})
		}
	}
	return c
}
