package meter

import (
	"slices"
	"strings"

	"go.starlark.net/resolve"
	"go.starlark.net/syntax"

	"quorumlab/protocols/script/internal/python"
)

// lazy rewrites a generator expression. Each for clause becomes a function from an
// element to a list, which is empty if a condition rejects the element, and
// otherwise holds the next clause's iterable or the result. The loop variables
// are boxes, which the functions share.
func (m *meter) lazy(e *syntax.Comprehension) syntax.Expr {
	const first, element = "$first", "$element"
	pos := e.Lbrack
	scope := &syntax.LambdaExpr{Lambda: e.Clauses[0].(*syntax.ForClause).For, Params: []syntax.Expr{name(pos, first)}}
	call := &syntax.CallExpr{Fn: scope, Lparen: pos, Rparen: pos}
	var levels []*syntax.Comprehension
	var targets []syntax.Expr
	for _, clause := range e.Clauses {
		loop, ok := clause.(*syntax.ForClause)
		if !ok {
			level := levels[len(levels)-1]
			level.Clauses = append(level.Clauses, clause)
			continue
		}
		if levels == nil {
			call.Args = append(call.Args, operation(loop.For, OpIterate, m.expr(loop.X)))
		} else {
			levels[len(levels)-1].Body = loop.X
		}
		levels, targets = append(levels, &syntax.Comprehension{Lbrack: loop.For, Body: e.Body}), append(targets, loop.Vars)
		for _, id := range python.TargetNames(loop.Vars) {
			if !m.isBoxed(id) {
				m.box(id)
				m.units += functionUnits
				label := &syntax.Literal{Token: syntax.STRING, TokenPos: pos, Value: id.Name}
				scope.Params = append(scope.Params, name(pos, id.Name))
				call.Args = append(call.Args, &syntax.CallExpr{Fn: name(pos, python.HelperVariable), Lparen: pos, Args: []syntax.Expr{label}, Rparen: pos})
			}
		}
	}
	parts := &syntax.TupleExpr{Lparen: pos, List: []syntax.Expr{name(pos, first)}, Rparen: pos}
	for n, level := range levels {
		pos := level.Lbrack
		out := &syntax.Comprehension{Lbrack: pos, Rbrack: pos}
		entry := m.function(pos, 1, func() {
			m.units += displayUnits
			one := &syntax.TupleExpr{Lparen: pos, List: []syntax.Expr{name(pos, element)}, Rparen: pos}
			out.Clauses = []syntax.Node{&syntax.ForClause{For: pos, Vars: m.expr(targets[n]), In: pos, X: one}}
			for _, clause := range level.Clauses {
				c := clause.(*syntax.IfClause)
				out.Clauses = append(out.Clauses, &syntax.IfClause{If: c.If, Cond: m.expr(c.Cond)})
			}
			out.Body = m.expr(level.Body)
		})
		parts.List = append(parts.List, &syntax.LambdaExpr{Lambda: pos, Params: []syntax.Expr{name(pos, element)}, Body: and(pos, entry, out)})
	}
	m.units += functionUnits
	scope.Body = operation(pos, OpLazy, parts)
	return call
}

// eager rewrites a generator expression that a built-in consumes at once to a list
// comprehension, which is faster. For any, all and next, it stops at the element
// that decides the result. For any other call, eager returns nil.
func (m *meter) eager(e *syntax.CallExpr) syntax.Expr {
	if len(e.Args) == 0 {
		return nil
	}
	args, ok := python.HelperArgs(e.Args[0], python.HelperGenerator)
	if !ok || m.catchesStop || raisesStop(args[0]) {
		return nil
	}
	c, pos := *args[0].(*syntax.Comprehension), e.Lparen
	decide := func(cond syntax.Expr, result string) {
		c.Clauses = append(slices.Clip(c.Clauses), &syntax.IfClause{If: pos, Cond: cond})
		c.Body = name(pos, result)
	}
	// Other arguments are evaluated before the elements, so they must not care.
	for _, arg := range e.Args[1:] {
		keyword, ok := arg.(*syntax.BinaryExpr)
		if ok = ok && keyword.Op == syntax.EQ; ok {
			arg = keyword.Y
		}
		_, isLambda := arg.(*syntax.LambdaExpr)
		if _, isLiteral := python.Literal(arg); !isLiteral && !(isLambda && builtin(e.Fn) == "sorted") {
			return nil
		}
	}
	switch builtin(e.Fn) {
	case "list", "tuple", "set", "frozenset", "dict", "sorted", "sum", "min", "max", "join":
		return m.scoped(&c)
	case "any":
		decide(c.Body, "True")
	case "all":
		decide(&syntax.UnaryExpr{OpPos: pos, Op: syntax.NOT, X: c.Body}, "False")
	case "next":
	default:
		return nil
	}
	first := m.comprehension(&c).(*syntax.Comprehension)
	first.Body = operation(pos, OpStop, first.Body)
	return operation(pos, OpIterate, operation(pos, OpResume, first))
}

// raisesStop reports whether code may raise StopIteration, which only a real generator turns into RuntimeError.
func raisesStop(code syntax.Node) (found bool) {
	withDefault := map[syntax.Expr]bool{}
	syntax.Walk(code, func(n syntax.Node) bool {
		switch n := n.(type) {
		case *syntax.CallExpr:
			if len(n.Args) == 2 {
				withDefault[n.Fn] = true
			}
		case *syntax.DotExpr:
			found = found || n.Name.Name == "__next__" || n.Name.Name == "send"
		case *syntax.Ident:
			found = found || builtin(n) == "StopIteration" || builtin(n) == "next" && !withDefault[n]
		}
		return !found
	})
	return found
}

// catchesStop reports whether a program may both raise and catch StopIteration. It could then
// tell a list comprehension from a generator expression, through any function that this calls.
func catchesStop(file *syntax.File) bool {
	catches := false
	syntax.Walk(file, func(n syntax.Node) bool {
		def, ok := n.(*syntax.DefStmt)
		catches = catches || ok && (def.Name.Name == python.BlockName || strings.HasSuffix(def.Name.Name, "__next__"))
		return !catches
	})
	return catches && raisesStop(file)
}

// builtin returns the name of the built-in function or string method that fn is, or "".
func builtin(fn syntax.Expr) string {
	switch fn := fn.(type) {
	case *syntax.Ident:
		if b, _ := fn.Binding.(*resolve.Binding); b != nil && b.Scope == resolve.Predeclared {
			return fn.Name
		}
	case *syntax.DotExpr:
		if _, ok := fn.X.(*syntax.Literal); ok && fn.Name.Name == "join" {
			return "join"
		}
	}
	return ""
}
