package python

import (
	"slices"
	"strings"

	"go.starlark.net/syntax"
)

// Starlark cannot assign a variable in an expression or from a nested function,
// and cannot unbind one. A variable that needs any of this is boxed: its scope
// starts with x = $variable("x"), and package meter turns each use into x.value.

// PositionalOnly ends the name of a parameter that precedes a /, so that no
// keyword argument matches it.
const PositionalOnly = "/"

// box records that a variable of the current scope needs a box.
func (p *parser) box(id *syntax.Ident) {
	switch {
	case p.scope.lambda:
		fail(id.NamePos, "this is not supported in a lambda or a class body; move it into a def")
	case p.scope.function:
		p.scope.boxed = append(p.scope.boxed, id)
	default:
		p.boxedGlobals = append(p.boxedGlobals, id)
	}
}

// assignInExpression returns id := value.
func (p *parser) assignInExpression(id *syntax.Ident, value syntax.Expr) syntax.Expr {
	p.bind(id)
	p.box(id)
	return call(id.NamePos, HelperAssign, id, value)
}

// functionBody parses the block of a def, sets its Body and returns its docstring.
func (p *parser) functionBody(def *syntax.DefStmt) (doc string, generator bool) {
	outer, s := p.scope, &scope{function: true}
	p.scope = s
	body := p.block()
	doc = docstring(body)
	if s.yields != nil {
		body = p.generator(def, body)
	}
	p.scope = outer

	local, params := map[string]bool{}, map[string]bool{}
	for _, id := range append(boundNames(body), s.boxed...) {
		local[id.Name] = true
	}
	def.Body = nil
	for _, e := range def.Params {
		if id := parameterIdent(e); id != nil {
			name, positional := strings.CutSuffix(id.Name, PositionalOnly)
			if local[name], params[name] = true, true; positional {
				def.Body = append(def.Body, assignment(def.Def, ident(def.Def, name), ident(def.Def, id.Name)))
			}
		}
	}
	for _, id := range s.globals {
		if local[id.Name] {
			p.refuse(id.NamePos, "the global '%s' cannot be changed, because nodes share no memory; keep the value in self, or send it in a message", id.Name)
		}
		outer.innerGlobals = append(outer.innerGlobals, id)
	}
	declared := map[string]bool{}
	for _, id := range s.nonlocals {
		if params[id.Name] {
			p.refuse(id.NamePos, "name '%s' is parameter and nonlocal", id.Name)
		}
		declared[id.Name], local[id.Name] = true, false
	}
	for _, id := range s.innerGlobals {
		if local[id.Name] {
			p.refuse(id.NamePos, "the global '%s' is hidden by a variable of an enclosing function; rename that variable", id.Name)
		}
		outer.innerGlobals = append(outer.innerGlobals, id)
	}
	for _, id := range append(s.innerNonlocals, s.nonlocals...) {
		switch {
		case local[id.Name]:
			s.boxed = append(s.boxed, id)
		case outer.function && !outer.lambda:
			outer.innerNonlocals = append(outer.innerNonlocals, id)
		default:
			p.refuse(id.NamePos, "no binding for nonlocal '%s' found; it must be a variable of an enclosing function", id.Name)
		}
	}
	def.Body = append(def.Body, shared(def.Def, s.nonlocals)...)
	for _, id := range s.boxed {
		if !declared[id.Name] {
			declared[id.Name] = true
			def.Body = append(def.Body, declaration(def.Def, id.Name, params[id.Name]))
		}
	}
	def.Body = append(def.Body, body...)
	return doc, s.yields != nil
}

// declareGlobals starts the file with the boxes of its globals.
func (p *parser) declareGlobals() {
	var stmts []syntax.Stmt
	declared := map[string]bool{}
	for _, id := range p.boxedGlobals {
		if !declared[id.Name] {
			declared[id.Name] = true
			stmts = append(stmts, declaration(id.NamePos, id.Name, false))
		}
	}
	p.module.File.Stmts = append(stmts, p.module.File.Stmts...)
}

func declaration(pos syntax.Position, name string, hasValue bool) syntax.Stmt {
	args := []syntax.Expr{stringLiteral(pos, name)}
	if hasValue {
		args = append(args, ident(pos, name))
	}
	return assignment(pos, ident(pos, name), call(pos, HelperVariable, args...))
}

// shared returns the statement, if one is needed, which says that the names are
// boxes of an enclosing scope.
func shared(pos syntax.Position, ids []*syntax.Ident) []syntax.Stmt {
	if ids == nil {
		return nil
	}
	names := make([]syntax.Expr, len(ids))
	for n, id := range ids {
		names[n] = ident(pos, id.Name)
	}
	return []syntax.Stmt{effect(pos, HelperNonlocal, list(pos, names...))}
}

// closure moves statements into a function that shares the current scope's variables.
func (p *parser) closure(pos syntax.Position, name string, body []syntax.Stmt) *syntax.DefStmt {
	ids := boundNames(body)
	for _, id := range ids {
		p.box(id)
	}
	return &syntax.DefStmt{Def: pos, Name: ident(pos, name), Lparen: pos, Rparen: pos, Body: append(shared(pos, ids), body...)}
}

// boundNames returns the names that statements assign.
func boundNames(stmts []syntax.Stmt) (ids []*syntax.Ident) {
	for _, stmt := range stmts {
		switch s := stmt.(type) {
		case *syntax.AssignStmt:
			ids = append(ids, TargetNames(s.LHS)...)
		case *syntax.DefStmt:
			if s.Name.Name != BlockName {
				ids = append(ids, s.Name)
			}
		case *syntax.ForStmt:
			ids = slices.Concat(ids, TargetNames(s.Vars), boundNames(s.Body))
		case *syntax.WhileStmt:
			ids = append(ids, boundNames(s.Body)...)
		case *syntax.IfStmt:
			ids = append(append(ids, boundNames(s.True)...), boundNames(s.False)...)
		}
	}
	return ids
}

// TargetNames returns the variables in a lowered assignment target.
func TargetNames(target syntax.Expr) (ids []*syntax.Ident) {
	switch t := target.(type) {
	case *syntax.Ident:
		ids = append(ids, t)
	case *syntax.TupleExpr:
		for _, e := range t.List {
			ids = append(ids, TargetNames(e)...)
		}
	}
	return ids
}

// parameterIdent returns the name of a parameter, or nil for a bare *.
func parameterIdent(e syntax.Expr) *syntax.Ident {
	switch e := e.(type) {
	case *syntax.Ident:
		return e
	case *syntax.BinaryExpr:
		return parameterIdent(e.X)
	case *syntax.UnaryExpr:
		return parameterIdent(e.X)
	}
	return nil
}

// withPositional returns the body of a lambda, in which its positional-only
// parameters have their own names again.
func withPositional(lambda *syntax.LambdaExpr, body syntax.Expr) syntax.Expr {
	pos := lambda.Lambda
	inner := &syntax.LambdaExpr{Lambda: pos, Body: body}
	c := &syntax.CallExpr{Fn: inner, Lparen: pos, Rparen: pos}
	for _, e := range lambda.Params {
		if id := parameterIdent(e); id != nil && strings.HasSuffix(id.Name, PositionalOnly) {
			inner.Params = append(inner.Params, ident(pos, strings.TrimSuffix(id.Name, PositionalOnly)))
			c.Args = append(c.Args, ident(pos, id.Name))
		}
	}
	if c.Args == nil {
		return body
	}
	return c
}

// names parses the list that follows global or nonlocal.
func (p *parser) names() (ids []*syntax.Ident) {
	for more := true; more; more = p.accept(",") {
		ids = append(ids, p.name())
	}
	return ids
}
