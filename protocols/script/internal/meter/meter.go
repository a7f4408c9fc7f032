// Package meter rewrites a lowered program so that all of its work is charged to
// a budget.
//
// Work of constant cost is counted here, in syntax nodes, and charged by a step:
// an expression $step[n] that runs before each statement, each iteration and each
// function body. Steps also serve as line hooks, so a program costs the same
// whether or not its lines are observed. (Starlark's instruction count would not
// do: it depends on the padding of jumps, and so on the size of the code.)
//
// Every operation whose cost depends on its operands goes to the evaluator, which
// charges for it first. Such an operation is written as an index, $+[x][y] rather
// than $add(x, y), because Starlark allocates for each call but not for an index.
//
// The helpers that package python calls charge for themselves.
package meter

import (
	"go.starlark.net/resolve"
	"go.starlark.net/syntax"

	"quorumlab/protocols/script/internal/python"
)

// The operations that a metered program uses, besides those of [Binary],
// [InPlace] and [Unary]. The evaluator provides them.
const (
	OpStep      = "$step"      // [n]: charges for step n, and is true
	OpAttribute = "$attribute" // [x].name: reads or assigns x.name
	OpItem      = "$item"      // [x][key]: reads or assigns x[key]
	OpIterate   = "$iterate"   // [x]: what a for loop over x iterates
	OpDict      = "$dict"      // [list of pairs]: a dict
	OpLazy      = "$lazy"      // [(iterator, functions...)]: a generator expression; see meter.lazy
	OpStop      = "$stop"      // [x]: is x, and ends all loops until OpResume
	OpResume    = "$resume"    // [x]: is x, and lets loops run again
)

// Binary names the operation [x][y] that computes x op y.
func Binary(op syntax.Token) string { return "$" + op.String() }

// InPlace names the operation [x][y] that computes the value assigned by x op= y.
func InPlace(op syntax.Token) string { return "$inplace" + op.String() }

// Unary names the operation [x] that computes op x.
func Unary(op syntax.Token) string { return "$unary" + op.String() }

// Step is a point at which a program pays for the code that follows.
type Step struct {
	Units int
	Line  int  // the line to report to a hook, or 0 for none
	Entry bool // a function starts here
	Block bool // it is a block of the function that calls it; see [python.BlockName]
}

// Extra units for the nodes that allocate.
const (
	callUnits     = 2
	displayUnits  = 2
	functionUnits = 4
	// A frame or a closure grows with the size of its function: one unit for this
	// many nodes.
	nodesPerFrameUnit = 16
)

type forLoop struct {
	pos     syntax.Position
	targets int // the units for assigning them
}

type meter struct {
	steps []Step
	units int      // counted since the current step began
	total int      // nodes so far
	loop  *forLoop // the innermost loop, if it is a for loop
	// boxed holds the first identifier of each variable that holds a box with the
	// attribute "value"; see [python.HelperVariable].
	boxed map[*syntax.Ident]bool

	catchesStop bool // see the function of that name
}

// Apply returns a metered copy of a file that [python.Module.Resolve] has
// accepted, and its steps after the earlier ones.
func Apply(file *syntax.File, earlier ...Step) (*syntax.File, []Step) {
	m := &meter{steps: earlier, boxed: map[*syntax.Ident]bool{}, catchesStop: catchesStop(file)}
	stmts := m.block(file.Stmts, 0)
	return &syntax.File{Path: file.Path, Options: file.Options, Stmts: stmts}, m.steps
}

// step returns a step that pays for the nodes that rewrite visits.
func (m *meter) step(pos syntax.Position, s Step, rewrite func()) syntax.Expr {
	n, outer := len(m.steps), m.units
	m.steps, m.units = append(m.steps, s), 1
	rewrite()
	m.steps[n].Units, m.units = m.units, outer
	return operation(pos, OpStep, &syntax.Literal{Token: syntax.INT, TokenPos: pos, Value: int64(n)})
}

// function returns the step at the start of a function whose body rewrite visits.
func (m *meter) function(pos syntax.Position, params int, rewrite func()) syntax.Expr {
	size := 0
	entry := m.step(pos, Step{Entry: true}, func() {
		before := m.total
		rewrite()
		size = (m.total - before) / nodesPerFrameUnit
		m.units += params + size
	})
	m.units += functionUnits + params + size
	return entry
}

// block rewrites statements. Those that continue the given line are not reported
// to the hook again.
func (m *meter) block(stmts []syntax.Stmt, line int32) (out []syntax.Stmt) {
	for _, stmt := range stmts {
		if e, ok := stmt.(*syntax.ExprStmt); ok {
			if _, docstring := e.X.(*syntax.Literal); docstring {
				continue
			}
			if args, ok := python.HelperArgs(e.X, python.HelperNonlocal); ok {
				for _, id := range args[0].(*syntax.ListExpr).List {
					m.box(id.(*syntax.Ident))
				}
				continue
			}
		}
		pos := start(stmt)
		var s Step
		if _, isWhile := stmt.(*syntax.WhileStmt); pos.Line != line && !isWhile {
			s.Line = int(pos.Line)
		}
		line = pos.Line
		var rewritten []syntax.Stmt
		step := m.step(pos, s, func() { rewritten = m.statement(stmt) })
		out = append(append(out, &syntax.ExprStmt{X: step}), rewritten...)
	}
	return out
}

// start is like syntax.Start, but does not descend into blocks.
func start(stmt syntax.Stmt) syntax.Position {
	switch s := stmt.(type) {
	case *syntax.AssignStmt:
		return s.OpPos
	case *syntax.DefStmt:
		return s.Def
	case *syntax.ForStmt:
		return s.For
	case *syntax.IfStmt:
		return s.If
	case *syntax.WhileStmt:
		return s.While
	}
	return syntax.Start(stmt)
}

func (m *meter) statement(stmt syntax.Stmt) []syntax.Stmt {
	switch s := stmt.(type) {
	case *syntax.ExprStmt:
		stmt = &syntax.ExprStmt{X: m.expr(s.X)}
	case *syntax.ReturnStmt:
		stmt = &syntax.ReturnStmt{Return: s.Return, Result: m.expr(s.Result)}
	case *syntax.AssignStmt:
		return m.assignment(s)
	case *syntax.BranchStmt:
		if s.Token == syntax.CONTINUE && m.loop != nil {
			return []syntax.Stmt{m.nextIteration(m.loop), s}
		}
	case *syntax.IfStmt:
		stmt = &syntax.IfStmt{If: s.If, Cond: m.expr(s.Cond), True: m.body(s.True, s.If), False: m.block(s.False, s.If.Line)}
	case *syntax.WhileStmt:
		var cond syntax.Expr
		step := m.step(s.While, Step{Line: int(s.While.Line)}, func() { cond = m.expr(s.Cond) })
		stmt = &syntax.WhileStmt{While: s.While, Cond: and(s.While, step, cond), Body: m.loopBody(s.Body, s.While, nil)}
	case *syntax.ForStmt:
		loop := &syntax.ForStmt{For: s.For, X: operation(s.For, OpIterate, m.expr(s.X))}
		before := m.units
		loop.Vars = m.expr(s.Vars)
		head := &forLoop{pos: s.For, targets: m.units - before}
		loop.Body = append(m.loopBody(s.Body, s.For, head), m.nextIteration(head))
		stmt = loop
	case *syntax.DefStmt:
		def := &syntax.DefStmt{Def: s.Def, Name: name(s.Name.NamePos, s.Name.Name), Params: m.exprs(s.Params)}
		n := len(m.steps)
		entry := m.function(s.Def, len(s.Params), func() { def.Body = m.block(s.Body, s.Def.Line) })
		m.steps[n].Block = s.Name.Name == python.BlockName
		def.Body = append([]syntax.Stmt{&syntax.ExprStmt{X: entry}}, def.Body...)
		if m.isBoxed(s.Name) {
			def.Name.Name += "$" // a name of its own, so that the box stays
			return []syntax.Stmt{def, assign(s.Def, m.expr(s.Name), name(s.Def, def.Name.Name))}
		}
		stmt = def
	}
	return []syntax.Stmt{stmt}
}

// body rewrites the block of the statement at pos. The result is never empty.
func (m *meter) body(stmts []syntax.Stmt, pos syntax.Position) []syntax.Stmt {
	return append(m.block(stmts, pos.Line), &syntax.BranchStmt{Token: syntax.PASS, TokenPos: pos})
}

func (m *meter) loopBody(stmts []syntax.Stmt, pos syntax.Position, loop *forLoop) []syntax.Stmt {
	outer := m.loop
	m.loop = loop
	body := m.body(stmts, pos)
	m.loop = outer
	return body
}

// nextIteration returns the step with which a for loop returns to its first line.
func (m *meter) nextIteration(loop *forLoop) syntax.Stmt {
	return &syntax.ExprStmt{X: m.step(loop.pos, Step{Line: int(loop.pos.Line)}, func() { m.units += loop.targets })}
}

func (m *meter) assignment(s *syntax.AssignStmt) (out []syntax.Stmt) {
	pos := s.OpPos
	if _, ok := python.HelperArgs(s.RHS, python.HelperVariable); ok {
		id := s.LHS.(*syntax.Ident)
		value := m.expr(s.RHS)
		m.box(id)
		return []syntax.Stmt{assign(pos, name(pos, id.Name), value)}
	}
	if s.Op == syntax.EQ {
		return []syntax.Stmt{assign(pos, m.expr(s.LHS), m.expr(s.RHS))}
	}
	// The target is both read and assigned, but its parts are evaluated once.
	once := func(temporary string, e syntax.Expr) syntax.Expr {
		if _, ok := e.(*syntax.Ident); ok {
			return e
		}
		out = append(out, assign(pos, name(pos, temporary), m.expr(e)))
		return name(pos, temporary)
	}
	target := s.LHS
	switch t := target.(type) {
	case *syntax.DotExpr:
		target = &syntax.DotExpr{X: once("$object", t.X), Dot: t.Dot, Name: t.Name}
	case *syntax.IndexExpr:
		target = &syntax.IndexExpr{X: once("$object", t.X), Lbrack: t.Lbrack, Y: once("$key", t.Y)}
	}
	op := s.Op
	if op != syntax.STARSTAR {
		op += syntax.PLUS - syntax.PLUS_EQ
	}
	return append(out, assign(pos, m.expr(target), operation(pos, InPlace(op), m.expr(target), m.expr(s.RHS))))
}

func (m *meter) box(id *syntax.Ident) { m.boxed[id.Binding.(*resolve.Binding).First] = true }

func (m *meter) isBoxed(id *syntax.Ident) bool {
	b, ok := id.Binding.(*resolve.Binding)
	return ok && m.boxed[b.First]
}

func name(pos syntax.Position, name string) *syntax.Ident {
	return &syntax.Ident{NamePos: pos, Name: name}
}

func assign(pos syntax.Position, target, value syntax.Expr) syntax.Stmt {
	return &syntax.AssignStmt{OpPos: pos, Op: syntax.EQ, LHS: target, RHS: value}
}

func and(pos syntax.Position, x, y syntax.Expr) syntax.Expr {
	return &syntax.BinaryExpr{X: x, OpPos: pos, Op: syntax.AND, Y: y}
}

// operation returns op[operand][operand]....
func operation(pos syntax.Position, op string, operands ...syntax.Expr) syntax.Expr {
	var e syntax.Expr = name(pos, op)
	for _, operand := range operands {
		e = &syntax.IndexExpr{X: e, Lbrack: pos, Y: operand, Rbrack: pos}
	}
	return e
}
