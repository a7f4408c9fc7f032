package python

import (
	"strconv"

	"go.starlark.net/syntax"
)

// A block that must not be left unnoticed, such as the body of a try, becomes a
// function, which HelperTry calls. The result is the block's outcome: None if it
// ran to its end, (value,) for a return, one of these numbers, or an exception.
const (
	outcomeBreak    = 1
	outcomeContinue = 2
)

// BlockName is the name of every such function.
const BlockName = "$block"

// unseen is the position of statements that the line hook does not report.
var unseen = syntax.MakePosition(&filename, 0, 0)

// A protection lowers the blocks of one try or with statement.
type protection struct {
	p                          *parser
	pos                        syntax.Position
	variable                   string // holds the outcome
	breaks, continues, returns bool   // what the blocks contain
}

func (p *parser) protection(pos syntax.Position) *protection {
	return &protection{p: p, pos: pos, variable: p.temporary("$outcome")}
}

// temporary returns a new name for a variable.
func (p *parser) temporary(prefix string) string {
	p.temporaries++
	return prefix + strconv.Itoa(p.temporaries)
}

func (r *protection) outcome() syntax.Expr { return ident(unseen, r.variable) }

// run returns the two statements that run a block and set the outcome. handled
// is nil, or the outcome whose exception is the current one in the block.
func (r *protection) run(body []syntax.Stmt, handled syntax.Expr) []syntax.Stmt {
	r.leave(body, false)
	def := r.p.closure(unseen, BlockName, append(body, pass(unseen)))
	args := []syntax.Expr{ident(r.pos, BlockName)}
	if handled != nil {
		args = append(args, handled)
	}
	return []syntax.Stmt{def, assignment(unseen, r.outcome(), call(r.pos, HelperTry, args...))}
}

// leave turns the jumps out of a block into returns of their outcome.
func (r *protection) leave(body []syntax.Stmt, inLoop bool) {
	for n, stmt := range body {
		switch s := stmt.(type) {
		case *syntax.IfStmt:
			r.leave(s.True, inLoop)
			r.leave(s.False, inLoop)
		case *syntax.ForStmt:
			r.leave(s.Body, true)
		case *syntax.WhileStmt:
			r.leave(s.Body, true)
		case *syntax.ReturnStmt:
			if r.returns = true; s.Result == nil {
				s.Result = ident(s.Return, "None")
			}
			s.Result = tuple(s.Return, s.Result)
		case *syntax.BranchStmt:
			if s.Token == syntax.BREAK && !inLoop {
				r.breaks, body[n] = true, &syntax.ReturnStmt{Return: s.TokenPos, Result: intLiteral(s.TokenPos, outcomeBreak)}
			} else if s.Token == syntax.CONTINUE && !inLoop {
				r.continues, body[n] = true, &syntax.ReturnStmt{Return: s.TokenPos, Result: intLiteral(s.TokenPos, outcomeContinue)}
			}
		}
	}
}

// proceed returns the statement that carries out the jump or raises the exception
// which the outcome holds.
func (r *protection) proceed() syntax.Stmt {
	var stmts []syntax.Stmt
	jump := func(outcome int, token syntax.Token) {
		stmts = append(stmts, when(binary(unseen, r.outcome(), syntax.EQL, intLiteral(unseen, outcome)), &syntax.BranchStmt{Token: token, TokenPos: unseen}))
	}
	if r.breaks {
		jump(outcomeBreak, syntax.BREAK)
	}
	if r.continues {
		jump(outcomeContinue, syntax.CONTINUE)
	}
	if r.returns {
		return when(r.outcome(), append(stmts, &syntax.ReturnStmt{Return: unseen, Result: call(unseen, HelperProceed, r.outcome())})...)
	}
	return when(r.outcome(), append(stmts, effect(unseen, HelperProceed, r.outcome()))...)
}

func when(condition syntax.Expr, body ...syntax.Stmt) *syntax.IfStmt {
	return &syntax.IfStmt{If: unseen, Cond: condition, True: body}
}

func (p *parser) tryStatement() []syntax.Stmt {
	pos := p.next().pos
	stmts := p.block()
	if p.tok.is("except") {
		stmts = p.exceptClauses(pos, stmts)
	} else if !p.tok.is("finally") {
		p.refuse(pos, "this try needs an except or a finally block")
	}
	if p.tok.is("finally") {
		body, final := p.protection(pos), p.protection(p.next().pos)
		stmts = append(body.run(stmts, nil), final.run(p.block(), body.outcome())...)
		stmts = append(stmts, final.proceed(), body.proceed())
	}
	return append([]syntax.Stmt{pass(pos)}, stmts...)
}

func (p *parser) exceptClauses(pos syntax.Position, body []syntax.Stmt) []syntax.Stmt {
	r := p.protection(pos)
	stmts := r.run(body, nil)
	var clauses []syntax.Stmt
	rest := &clauses
	defer func(depth int) { p.chained = depth }(p.chained)
	for bare := false; p.tok.is("except"); {
		pos := p.next().pos
		if p.chain(); bare {
			p.refuse(pos, "an except without a type must be the last one")
		}
		if p.accept("*") {
			p.refuse(pos, "except* is not supported; use except")
		}
		clause := &syntax.IfStmt{If: pos, Cond: ident(pos, "True")}
		var id *syntax.Ident
		if bare = p.tok.is(":"); !bare {
			if clause.Cond = call(pos, HelperCatches, r.outcome(), p.expression()); p.tok.is(",") {
				fail(pos, "several exception types need parentheses: except (A, B)")
			}
			if p.accept("as") {
				id = p.name()
				clause.True = []syntax.Stmt{&syntax.ExprStmt{X: p.assignInExpression(id, call(pos, HelperCaught, r.outcome()))}}
			}
		}
		if clause.True = append(clause.True, r.run(p.block(), r.outcome())...); id != nil {
			clause.True = append(clause.True, effect(unseen, HelperUnbind, ident(pos, id.Name)))
		}
		*rest = []syntax.Stmt{clause}
		rest = &clause.False
	}
	dispatch := when(call(unseen, HelperFailed, r.outcome()), clauses...)
	if p.accept("else") {
		dispatch.False = []syntax.Stmt{when(unary(unseen, syntax.NOT, r.outcome()), p.block()...)}
	}
	return append(stmts, dispatch, r.proceed())
}

func (p *parser) raise(pos syntax.Position) syntax.Stmt {
	var args []syntax.Expr
	if p.startsExpression() {
		if args = append(args, p.expression()); p.accept("from") {
			args = append(args, p.expression())
		}
	}
	return effect(pos, HelperRaise, args...)
}

func (p *parser) withStatement() []syntax.Stmt {
	pos := p.next().pos
	return p.withItems(pos, p.enclosesItems() && p.accept("("))
}

// enclosesItems reports whether the current token opens parentheses that end at a colon.
func (p *parser) enclosesItems() bool {
	if !p.tok.is("(") {
		return false
	}
	depth := 1
	for n, t := range p.tokens {
		if t.is("(") {
			depth++
		} else if t.is(")") {
			if depth--; depth == 0 {
				return p.tokens[n+1].is(":")
			}
		}
	}
	return false
}

// withItems parses a context manager, and as its body the next one or the block.
func (p *parser) withItems(pos syntax.Position, enclosed bool) []syntax.Stmt {
	p.enter()
	defer p.leave()
	manager := p.temporary("$manager")
	stmts := []syntax.Stmt{assignment(pos, ident(pos, manager), p.expression())}
	enter := call(pos, HelperEnter, ident(pos, manager))
	if p.accept("as") {
		stmts = append(stmts, p.assign(pos, p.binary(0), enter))
	} else {
		stmts = append(stmts, &syntax.ExprStmt{X: enter})
	}
	var body []syntax.Stmt
	if p.accept(",") && !p.tok.is(")") {
		body = p.withItems(pos, enclosed)
	} else {
		if enclosed {
			p.close(")")
		}
		body = p.block()
	}
	r := p.protection(pos)
	stmts = append(stmts, r.run(body, nil)...)
	return append(stmts, assignment(pos, r.outcome(), call(pos, HelperExit, ident(pos, manager), r.outcome())), r.proceed())
}

// ExceptionBases maps each built-in exception to its base class.
var ExceptionBases = func() map[string]string {
	bases := map[string]string{"BaseException": ""}
	for base, names := range map[string]string{
		"BaseException": "Exception GeneratorExit KeyboardInterrupt SystemExit",
		"Exception": `ArithmeticError AssertionError AttributeError EOFError ImportError LookupError MemoryError NameError OSError
			RuntimeError StopIteration SyntaxError SystemError TypeError ValueError Warning`,
		"ArithmeticError": "FloatingPointError OverflowError ZeroDivisionError",
		"ConnectionError": "BrokenPipeError ConnectionAbortedError ConnectionRefusedError ConnectionResetError",
		"ImportError":     "ModuleNotFoundError",
		"LookupError":     "IndexError KeyError",
		"NameError":       "UnboundLocalError",
		"OSError":         "ConnectionError FileExistsError FileNotFoundError InterruptedError PermissionError TimeoutError",
		"RuntimeError":    "NotImplementedError RecursionError",
		"ValueError":      "UnicodeError",
		"Warning":         "DeprecationWarning RuntimeWarning UserWarning",
	} {
		for name := range wordSet(names) {
			bases[name] = base
		}
	}
	return bases
}()
