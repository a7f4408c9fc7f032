package python

import (
	"fmt"
	"slices"
	"strings"

	"go.starlark.net/syntax"
)

// argumentsMax is the most arguments or parameters that Starlark can compile.
const argumentsMax = 255

func (p *parser) topLevel() {
	m := p.module
	for p.tok.kind != endOfFile {
		stmts := p.recovering(func() []syntax.Stmt {
			if !p.tok.is("def") && !p.tok.is("@") {
				return p.statement()
			}
			f, stmts := p.definition()
			if f != nil {
				m.Functions = append(m.Functions, f)
			}
			return stmts
		})
		m.File.Stmts = append(m.File.Stmts, stmts...)
	}
	m.Doc = docstring(m.File.Stmts)
	for _, stmt := range m.File.Stmts {
		if c, ok := constant(stmt); ok && p.bound[c.Name] == 1 {
			m.Constants = append(m.Constants, c)
		}
	}
	for _, c := range m.Classes {
		if p.bound[c.Name] > 1 {
			p.refuse(syntax.MakePosition(&filename, int32(c.Line), 1), "'%s' is defined more than once; rename one of them", c.Name)
		}
	}
}

// bind records that a statement binds a name.
func (p *parser) bind(id *syntax.Ident) {
	if keywords[id.Name] {
		fail(id.NamePos, "cannot assign to %s", id.Name)
	}
	if !p.scope.function {
		p.bound[id.Name]++
	}
}

// constant recognizes the statement name = literal.
func constant(stmt syntax.Stmt) (Constant, bool) {
	if a, ok := stmt.(*syntax.AssignStmt); ok && a.Op == syntax.EQ {
		if id, ok := a.LHS.(*syntax.Ident); ok && targets(id) != nil {
			value, ok := Literal(a.RHS)
			return Constant{Name: id.Name, Line: int(id.NamePos.Line), Value: value}, ok
		}
	}
	return Constant{}, false
}

// decoratorPrefix starts the names of the variables that hold decorators.
const decoratorPrefix = "$decorator"

// definition parses a def or a class with its decorators. It also returns the
// function, if it is one.
func (p *parser) definition() (f *Function, stmts []syntax.Stmt) {
	var decorators []*syntax.Ident
	var names []string
	for p.tok.is("@") {
		pos := p.next().pos
		e := p.namedExpression()
		if p.tok.kind != newline {
			p.unexpected("the end of the line")
		}
		p.next()
		// A decorator is evaluated first, because it may use the name that is being defined.
		variable := fmt.Sprintf("%s%d.%d", decoratorPrefix, p.nesting, len(decorators))
		stmts = append(stmts, assignment(pos, ident(pos, variable), e))
		decorators, names = append(decorators, ident(pos, variable)), append(names, lastName(e))
	}
	var id *syntax.Ident
	switch {
	case p.tok.is("def"):
		f = p.function()
		id, f.Decorators, stmts = f.Def.Name, names, append(stmts, f.Def)
		if p.scope.class != nil {
			p.scope.class.addMethod(f)
		}
	case p.tok.is("class"):
		var class []syntax.Stmt
		id, class = p.class(names)
		stmts = append(stmts, class...)
	default:
		p.unexpected("def or class after a decorator")
	}
	p.bind(id)
	for _, d := range slices.Backward(decorators) {
		pos := d.NamePos
		stmts = append(stmts, assignment(pos, ident(pos, id.Name), call(pos, d.Name, ident(pos, id.Name))))
	}
	return f, stmts
}

func (p *parser) function() *Function {
	def := &syntax.DefStmt{Def: p.next().pos, Name: p.name()}
	p.typeParameters()
	def.Lparen = p.expect("(")
	def.Params = p.parameters(")")
	def.Rparen = p.expect(")")
	if p.accept("->") {
		p.expression()
	}
	f := &Function{Name: def.Name.Name, Line: int(def.Def.Line), Def: def}
	defer func(qualifier string) { p.qualifier = qualifier }(p.qualifier)
	p.qualifier += f.Name + ".<locals>."
	f.Doc, f.Generator = p.functionBody(def)
	for _, e := range def.Params {
		if _, f.Variadic = e.(*syntax.UnaryExpr); f.Variadic {
			break
		}
		param := Param{Name: strings.TrimSuffix(parameterIdent(e).Name, PositionalOnly)}
		_, param.HasDefault = e.(*syntax.BinaryExpr)
		f.Params = append(f.Params, param)
	}
	return f
}

// typeParameters skips the [T, U] after the name of a def, a class or a type.
func (p *parser) typeParameters() {
	if !p.accept("[") {
		return
	}
	for more := true; more; more = p.accept(",") && !p.tok.is("]") {
		_ = p.accept("*") || p.accept("**")
		if p.name(); p.accept(":") {
			p.expression()
		}
	}
	p.close("]")
}

// parameters parses the parameters of a def, which end at ")", or of a lambda,
// which end at ":".
func (p *parser) parameters(end string) (params []syntax.Expr) {
	seen := map[string]bool{}
	var optional, slash, star, keywords bool
	parameter := func() *syntax.Ident {
		id := p.name()
		if seen[id.Name] {
			fail(id.NamePos, "duplicate parameter '%s'", id.Name)
		}
		seen[id.Name] = true
		if end == ")" && p.accept(":") {
			p.expression()
		}
		return id
	}
	for !p.tok.is(end) {
		pos := p.tok.pos
		switch {
		case len(params) == argumentsMax:
			fail(pos, "more than %d parameters; pass a list or a dict", argumentsMax)
		case keywords:
			fail(pos, "no parameter may follow the one with **")
		case !star && !slash && params != nil && p.accept("/"):
			slash = true
			for _, e := range params {
				parameterIdent(e).Name += PositionalOnly
			}
		case p.accept("**"):
			params, keywords = append(params, unary(pos, syntax.STARSTAR, parameter())), true
		case !star && p.accept("*"):
			star = true
			if !p.tok.is(",") {
				params = append(params, unary(pos, syntax.STAR, parameter()))
			} else if p.tokens[0].kind == name {
				params = append(params, unary(pos, syntax.STAR, nil))
			} else {
				fail(pos, "a bare * must be followed by named parameters")
			}
		default:
			var param syntax.Expr = parameter()
			if p.accept("=") {
				param, optional = binary(pos, param, syntax.EQ, p.expression()), true
			} else if optional && !star {
				fail(pos, "a parameter without a default cannot follow one with a default")
			}
			params = append(params, param)
		}
		if !p.accept(",") {
			break
		}
	}
	return params
}
