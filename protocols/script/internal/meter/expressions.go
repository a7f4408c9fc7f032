package meter

import (
	"fmt"
	"slices"

	"go.starlark.net/resolve"
	"go.starlark.net/syntax"

	"quorumlab/protocols/script/internal/python"
)

// expr rewrites an expression or an assignment target, and counts its nodes.
func (m *meter) expr(e syntax.Expr) syntax.Expr {
	if e == nil {
		return nil
	}
	if p, ok := e.(*syntax.ParenExpr); ok {
		e = p.X
	}
	m.units++
	m.total++
	switch e := e.(type) {
	case *syntax.Literal:
		return e
	case *syntax.Ident:
		pos := e.NamePos
		if m.isBoxed(e) {
			return &syntax.DotExpr{X: name(pos, e.Name), Dot: pos, Name: name(pos, "value")}
		}
		return name(pos, e.Name)
	case *syntax.DotExpr:
		return &syntax.DotExpr{X: operation(e.Dot, OpAttribute, m.expr(e.X)), Dot: e.Dot, Name: e.Name}
	case *syntax.IndexExpr:
		return operation(e.Lbrack, OpItem, m.expr(e.X), m.expr(e.Y))
	case *syntax.UnaryExpr:
		if e.Op == syntax.NOT || e.Op == syntax.STAR || e.Op == syntax.STARSTAR {
			// The operand of * or ** in a call is a copy that a helper has charged for.
			return &syntax.UnaryExpr{OpPos: e.OpPos, Op: e.Op, X: m.expr(e.X)}
		}
		return operation(e.OpPos, Unary(e.Op), m.expr(e.X))
	case *syntax.BinaryExpr:
		return m.binary(e)
	case *syntax.CondExpr:
		return &syntax.CondExpr{If: e.If, Cond: m.expr(e.Cond), True: m.expr(e.True), False: m.expr(e.False)}
	case *syntax.ListExpr:
		m.units += displayUnits
		return &syntax.ListExpr{Lbrack: e.Lbrack, List: m.exprs(e.List), Rbrack: e.Rbrack}
	case *syntax.TupleExpr:
		m.units++
		return &syntax.TupleExpr{Lparen: e.Lparen, List: m.exprs(e.List), Rparen: e.Rparen}
	case *syntax.DictEntry:
		return &syntax.TupleExpr{Lparen: e.Colon, List: []syntax.Expr{m.expr(e.Key), m.expr(e.Value)}, Rparen: e.Colon}
	case *syntax.DictExpr:
		return operation(e.Lbrace, OpDict, &syntax.ListExpr{Lbrack: e.Lbrace, List: m.exprs(e.List), Rbrack: e.Rbrace})
	case *syntax.Comprehension:
		if e.Curly {
			return operation(e.Lbrack, OpDict, m.scoped(e))
		}
		return m.scoped(e)
	case *syntax.LambdaExpr:
		lambda := &syntax.LambdaExpr{Lambda: e.Lambda, Params: m.exprs(e.Params)}
		entry := m.function(e.Lambda, len(e.Params), func() { lambda.Body = m.expr(e.Body) })
		lambda.Body = and(e.Lambda, entry, lambda.Body)
		return lambda
	case *syntax.CallExpr:
		return m.call(e)
	}
	panic(fmt.Sprintf("meter: package python does not produce %T", e))
}

func (m *meter) exprs(list []syntax.Expr) []syntax.Expr {
	out := make([]syntax.Expr, len(list))
	for n, e := range list {
		out[n] = m.expr(e)
	}
	return out
}

func (m *meter) binary(e *syntax.BinaryExpr) syntax.Expr {
	id, ok := e.Y.(*syntax.Ident)
	isNone := ok && id.Name == "None" && (e.Op == syntax.EQL || e.Op == syntax.NEQ) // "is None"; "== None" has parentheses
	switch {
	case e.Op == syntax.EQ: // a keyword argument or a default
		return &syntax.BinaryExpr{X: name(e.OpPos, e.X.(*syntax.Ident).Name), OpPos: e.OpPos, Op: e.Op, Y: m.expr(e.Y)}
	case e.Op == syntax.AND, e.Op == syntax.OR, isNone:
		return &syntax.BinaryExpr{X: m.expr(e.X), OpPos: e.OpPos, Op: e.Op, Y: m.expr(e.Y)}
	}
	return operation(e.OpPos, Binary(e.Op), m.expr(e.X), m.expr(e.Y))
}

// scoped is comprehension, in a separate function if a closure captures a loop
// variable. Starlark would share that variable among all evaluations in one call.
func (m *meter) scoped(e *syntax.Comprehension) syntax.Expr {
	captured := func(id *syntax.Ident) bool {
		b, _ := id.Binding.(*resolve.Binding)
		return b != nil && b.Scope == resolve.Cell
	}
	for _, clause := range e.Clauses {
		if loop, ok := clause.(*syntax.ForClause); ok && slices.ContainsFunc(python.TargetNames(loop.Vars), captured) {
			lambda := &syntax.LambdaExpr{Lambda: loop.For}
			entry := m.function(e.Lbrack, 0, func() { lambda.Body = m.comprehension(e) })
			lambda.Body = and(e.Lbrack, entry, lambda.Body)
			return &syntax.CallExpr{Fn: lambda, Lparen: e.Lbrack, Rparen: e.Lbrack}
		}
	}
	return m.comprehension(e)
}

// comprehension returns a list comprehension with a step after each for clause,
// which pays for everything up to the next one.
func (m *meter) comprehension(e *syntax.Comprehension) syntax.Expr {
	m.units += displayUnits
	out := &syntax.Comprehension{Lbrack: e.Lbrack, Rbrack: e.Rbrack}
	var rewrite func(clauses []syntax.Node)
	rewrite = func(clauses []syntax.Node) {
		if len(clauses) == 0 {
			m.units++ // the new element
			out.Body = m.expr(e.Body)
			return
		}
		switch c := clauses[0].(type) {
		case *syntax.IfClause:
			out.Clauses = append(out.Clauses, &syntax.IfClause{If: c.If, Cond: m.expr(c.Cond)})
			rewrite(clauses[1:])
		case *syntax.ForClause:
			loop := &syntax.ForClause{For: c.For, In: c.In, X: operation(c.For, OpIterate, m.expr(c.X))}
			step := &syntax.IfClause{If: c.For}
			out.Clauses = append(out.Clauses, loop, step)
			step.Cond = m.step(c.For, Step{}, func() {
				loop.Vars = m.expr(c.Vars)
				rewrite(clauses[1:])
			})
		}
	}
	rewrite(e.Clauses)
	return out
}

func (m *meter) call(e *syntax.CallExpr) syntax.Expr {
	m.units += callUnits
	if args, ok := python.HelperArgs(e, python.HelperGenerator); ok {
		return m.lazy(args[0].(*syntax.Comprehension))
	}
	out := &syntax.CallExpr{Fn: m.expr(e.Fn), Lparen: e.Lparen, Rparen: e.Rparen}
	if fn, ok := e.Fn.(*syntax.Ident); ok && (fn.Name == python.HelperAssign || fn.Name == python.HelperUnbind) {
		out.Args = append([]syntax.Expr{name(e.Lparen, e.Args[0].(*syntax.Ident).Name)}, m.exprs(e.Args[1:])...)
	} else if generator := m.eager(e); generator != nil {
		out.Args = append([]syntax.Expr{generator}, m.exprs(e.Args[1:])...)
	} else {
		out.Args = m.exprs(e.Args)
	}
	return out
}
