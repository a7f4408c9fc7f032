package python

import (
	"strings"

	"go.starlark.net/syntax"
)

// argumentsMax is the most arguments or parameters that Starlark can compile.
const argumentsMax = 255

func (p *parser) topLevel() {
	m := p.module
	for p.tok.kind != endOfFile {
		stmts := p.recovering(func() []syntax.Stmt {
			switch {
			case p.tok.is("class"):
				p.class()
				return nil
			case p.tok.is("def"):
				f := p.function()
				p.bind(f.Def.Name)
				m.Functions = append(m.Functions, f)
				return []syntax.Stmt{f.Def}
			}
			return p.statement()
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
		if id, ok := a.LHS.(*syntax.Ident); ok && id.Name[0] != '$' {
			value, ok := Literal(a.RHS)
			return Constant{Name: id.Name, Line: int(id.NamePos.Line), Value: value}, ok
		}
	}
	return Constant{}, false
}

func (p *parser) class() {
	pos := p.next().pos
	id := p.name()
	if p.bind(id); builtins[id.Name] {
		fail(pos, "'%s' is built in and cannot name a class; choose another name", id.Name)
	}
	c := &Class{Name: id.Name, Line: int(pos.Line)}
	if p.accept("(") {
		if p.tok.kind == name && p.tok.text == "object" {
			p.next()
		}
		if !p.accept(")") {
			fail(pos, "inheritance is not supported; put shared code in a function that takes self")
		}
	}
	p.scope = &scope{function: true, lambda: true} // binds no globals and allows no :=
	members := map[string]bool{}
	add := func(pos syntax.Position, name string) {
		if members[name] {
			fail(pos, "%s.%s is defined more than once; remove or rename one of them", c.Name, name)
		}
		members[name] = true
	}
	body := p.suite(func() []syntax.Stmt {
		pos := p.tok.pos
		if p.tok.is("def") {
			f := p.method(c)
			add(pos, f.Name)
			return []syntax.Stmt{f.Def}
		}
		stmts := p.statement()
		for _, stmt := range stmts {
			if a, ok := constant(stmt); ok {
				add(pos, a.Name)
				c.Attributes = append(c.Attributes, a)
			} else if !doesNothing(stmt) {
				fail(pos, "a class body may hold only methods and literal attributes such as count = 3; set state in __init__")
			}
		}
		return stmts
	})
	p.scope = &scope{}
	c.Doc = docstring(body)
	p.module.Classes = append(p.module.Classes, c)
}

func doesNothing(stmt syntax.Stmt) bool {
	switch stmt := stmt.(type) {
	case *syntax.BranchStmt:
		return true
	case *syntax.ExprStmt:
		_, ok := Literal(stmt.X)
		return ok
	}
	return false
}

func (p *parser) method(c *Class) *Function {
	f := p.function()
	if f.Name != "__init__" && strings.HasPrefix(f.Name, "__") && strings.HasSuffix(f.Name, "__") {
		fail(f.Def.Def, "the only special method is __init__; give %s an ordinary name and call it", f.Name)
	}
	f.Def.Name.Name = c.Name + "." + f.Name
	c.Methods = append(c.Methods, f)
	p.module.File.Stmts = append(p.module.File.Stmts, f.Def)
	return f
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
	f.Doc, f.Generator = p.functionBody(def)
	for _, e := range def.Params {
		if _, f.Variadic = e.(*syntax.UnaryExpr); f.Variadic {
			break
		}
		param := Param{Name: strings.TrimSuffix(parameterIdent(e).Name, PositionalOnly)}
		if b, ok := e.(*syntax.BinaryExpr); ok {
			param.HasDefault = true
			param.Default, param.Literal = Literal(b.Y)
		}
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
