package python

import "go.starlark.net/syntax"

// The body of a generator function becomes a closure that is called once for each
// element. A yield records its number in the generator and returns. On the next
// call, every statement looks at that number to find the way back to the yield,
// which resets it to 0. So a suspended generator is plain data, with no goroutine.

const generatorName = "$g" // the closure's parameter

// yield parses a yield expression. Its call is completed by a resumption.
func (p *parser) yield() syntax.Expr {
	pos := p.next().pos
	if !p.scope.function || p.scope.lambda {
		fail(pos, "'yield' is not inside a def")
	}
	helper, value := HelperYield, syntax.Expr(ident(pos, "None"))
	if p.accept("from") {
		helper, value = HelperYieldFrom, p.expression()
	} else if p.startsExpression() {
		value = p.expressions()
	}
	y := call(pos, helper, value).(*syntax.CallExpr)
	p.scope.yields = append(p.scope.yields, y)
	return y
}

// generator returns the statements that create a generator with the given body.
func (p *parser) generator(def *syntax.DefStmt, body []syntax.Stmt) []syntax.Stmt {
	pos := def.Def
	resume := p.closure(pos, def.Name.Name+"$", body)
	resume.Params = []syntax.Expr{ident(pos, generatorName)}
	resume.Body = new(resumption).block(resume.Body)
	for _, y := range p.scope.yields {
		if !isName(y.Fn, HelperReceive) {
			p.refuse(y.Lparen, "yield is not supported inside an expression; give it a line of its own: value = yield x")
		}
	}
	return []syntax.Stmt{resume, &syntax.ReturnStmt{Return: pos, Result: call(pos, HelperResumable, ident(pos, resume.Name.Name))}}
}

// A resumption rewrites the body of one generator.
type resumption struct{ yields, loops int }

func generatorCall(pos syntax.Position, helper string, args ...syntax.Expr) syntax.Expr {
	return call(pos, helper, append([]syntax.Expr{ident(pos, generatorName)}, args...)...)
}

// suspendedAt returns the number of the yield to go back to, or 0 while running.
func suspendedAt() syntax.Expr { return generatorCall(unseen, HelperSuspended) }

func whenRunning(body ...syntax.Stmt) syntax.Stmt {
	return when(unary(unseen, syntax.NOT, suspendedAt()), body...)
}

// reached returns whether the generator is running, or suspended at one of the
// yields that have been rewritten so far.
func (r *resumption) reached() syntax.Expr {
	return binary(unseen, suspendedAt(), syntax.LE, intLiteral(unseen, r.yields))
}

func (r *resumption) block(stmts []syntax.Stmt) (out []syntax.Stmt) {
	var plain []syntax.Stmt // those since the last one with a yield
	for n := 0; n < len(stmts); n++ {
		before, own := r.yields, stmts[n:n+1]
		var rewritten []syntax.Stmt
		if def, ok := stmts[n].(*syntax.DefStmt); ok && def.Name.Name == BlockName {
			own, rewritten = stmts[n:n+2], r.protected(def, stmts[n+1].(*syntax.AssignStmt))
			n++
		} else {
			rewritten = r.statement(stmts[n])
		}
		if r.yields == before {
			plain = append(plain, own...)
			continue
		}
		if plain != nil {
			out, plain = append(out, whenRunning(plain...)), nil
		}
		out = append(out, when(r.reached(), rewritten...))
	}
	return append(out, plain...)
}

// protected rewrites the statements of protection.run. A yield in the block leaves the outcome as it is.
func (r *resumption) protected(def *syntax.DefStmt, run *syntax.AssignStmt) []syntax.Stmt {
	const result = "$result"
	def.Body = r.block(def.Body)
	return []syntax.Stmt{
		def, assignment(unseen, ident(unseen, result), run.RHS),
		when(suspendedAt(), &syntax.ReturnStmt{Return: unseen}), assignment(unseen, run.LHS, ident(unseen, result)),
	}
}

// statement rewrites a statement. If it has no yield, it is unchanged and the result means nothing.
func (r *resumption) statement(stmt syntax.Stmt) []syntax.Stmt {
	before := r.yields
	var value syntax.Expr
	switch s := stmt.(type) {
	case *syntax.IfStmt:
		s.True = r.block(s.True)
		inTrue := r.reached()
		if s.False = r.block(s.False); r.yields > before {
			s.Cond = &syntax.CondExpr{If: s.If, Cond: suspendedAt(), True: inTrue, False: s.Cond}
		}
	case *syntax.WhileStmt:
		if s.Body = r.block(s.Body); r.yields > before {
			s.Cond = binary(s.While, suspendedAt(), syntax.OR, s.Cond)
		}
	case *syntax.ForStmt:
		if s.Body = r.block(s.Body); r.yields > before {
			return r.loop(s)
		}
	case *syntax.ExprStmt:
		value = s.X
	case *syntax.ReturnStmt:
		value = s.Result
	case *syntax.AssignStmt:
		if s.Op == syntax.EQ {
			value = s.RHS
		}
		if args, ok := HelperArgs(value, HelperUnpack); ok {
			value = args[0]
		}
	}
	y, ok := value.(*syntax.CallExpr)
	if !ok || !isName(y.Fn, HelperYield) && !isName(y.Fn, HelperYieldFrom) {
		return []syntax.Stmt{stmt}
	}
	r.yields++
	pos := y.Lparen
	suspend := generatorCall(pos, y.Fn.(*syntax.Ident).Name, intLiteral(pos, r.yields), y.Args[0])
	*y = *generatorCall(pos, HelperReceive).(*syntax.CallExpr)
	return []syntax.Stmt{whenRunning(&syntax.ReturnStmt{Return: pos, Result: suspend}), stmt}
}

// loop turns a for loop into a while loop whose iterator the generator keeps.
func (r *resumption) loop(s *syntax.ForStmt) []syntax.Stmt {
	pos, n := s.For, r.loops
	r.loops++
	return []syntax.Stmt{
		whenRunning(&syntax.ExprStmt{X: generatorCall(pos, HelperLoop, intLiteral(pos, n), s.X)}),
		&syntax.WhileStmt{
			While: pos, Cond: binary(pos, suspendedAt(), syntax.OR, generatorCall(pos, HelperAdvance, intLiteral(pos, n))),
			Body: append([]syntax.Stmt{whenRunning(assignment(pos, s.Vars, generatorCall(pos, HelperReceive)))}, s.Body...),
		},
	}
}
