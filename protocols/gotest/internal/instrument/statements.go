package instrument

import (
	"go/ast"
	"go/token"
	"regexp"
	"slices"
	"strings"

	"quorumlab/protocols/gotest/internal/guest/inspect"
)

// How many turns without a wait make a loop busy. One that counts is expected to end.
const (
	pollingTurnsMax  = 20_000
	countingTurnsMax = 2_000_000
)

// hookStatements hooks a function's loops and locks, and in package raft also its sends and its assignments to Raft's state.
func (f *File) hookStatements(fn *ast.FuncDecl) {
	var lists [][]ast.Stmt
	jumpsTo, labels := map[string]bool{}, map[string]bool{}
	var jumpsBack []ast.Stmt
	for node := range ast.Preorder(fn.Body) {
		switch n := node.(type) {
		case *ast.BlockStmt:
			lists = append(lists, n.List)
		case *ast.CaseClause:
			lists = append(lists, n.Body)
		case *ast.CommClause:
			lists = append(lists, n.Body)
		case *ast.LabeledStmt:
			labels[n.Label.Name] = true
		case *ast.BranchStmt:
			if n.Tok != token.GOTO {
				continue
			}
			if jumpsTo[n.Label.Name] = true; labels[n.Label.Name] {
				jumpsBack = append(jumpsBack, n)
			}
		}
	}
	f.hookJumps(fn, jumpsBack)
	state := f.stateVariables(fn)
	name, _ := f.signature(fn)
	for _, s := range slices.Concat(lists...) {
		f.hookLoop(s, jumpsTo)
		f.hookLock(s)
		if f.syntax.Name.Name == "raft" && !strings.HasPrefix(name, "Persister.") { // its field raftstate is no role
			f.hookChange(s, state, f.isHelper(fn))
			f.hookApplier(s)
		}
	}
}

// hookLoop puts a for statement in a block with its counter. Its label goes with it, so a goto can't lead there.
func (f *File) hookLoop(s ast.Stmt, jumpsTo map[string]bool) {
	inner := s
	if labeled, ok := s.(*ast.LabeledStmt); ok && !jumpsTo[labeled.Label.Name] {
		inner = labeled.Stmt
	}
	loop, ok := inner.(*ast.ForStmt)
	if !ok {
		return
	}
	turnsMax := pollingTurnsMax
	if loop.Post != nil && loop.Cond != nil {
		turnsMax = countingTurnsMax
	}
	f.insert(s.Pos(), "{ var qlloop qlhooks.Loop; ")
	f.insert(loop.Body.Lbrace+1, "qlloop.Turn(%s, %d);", f.place(loop.Pos()), turnsMax)
	f.insert(s.End(), "}")
}

// hookApplier hooks the tester's `for m := range applyCh`.
func (f *File) hookApplier(s ast.Stmt) {
	if loop, ok := s.(*ast.RangeStmt); ok && f.source(loop.X) == "applyCh" && loop.Key != nil && f.source(loop.Key) != "_" {
		f.insert(s.Pos(), "qlhooks.Awaits(applyCh);")
		f.insert(loop.Body.Lbrace+1, "qlhooks.Applies(applyCh, %s);", f.source(loop.Key))
		f.insert(loop.Body.Rbrace, ";qlhooks.Awaits(applyCh)")
	}
}

// hookJumps counts the turns of a function's loops that are made with goto.
func (f *File) hookJumps(fn *ast.FuncDecl, jumps []ast.Stmt) {
	if len(jumps) > 0 {
		f.begin(fn, "var qljumps qlhooks.Loop")
	}
	for _, s := range jumps {
		f.insert(s.Pos(), "qljumps.Turn(%s, %d);", f.place(s.Pos()), pollingTurnsMax)
	}
}

// hookLock notes the place of a call such as rf.mu.Lock(). A condition variable's Wait locks too.
func (f *File) hookLock(s ast.Stmt) {
	statement, ok := s.(*ast.ExprStmt)
	if !ok {
		return
	}
	if call, ok := statement.X.(*ast.CallExpr); ok {
		if method, ok := call.Fun.(*ast.SelectorExpr); ok && (method.Sel.Name == "Lock" || method.Sel.Name == "Wait") {
			f.insert(s.Pos(), "qlhooks.Locks(%s);", f.place(s.Pos()))
		}
	}
}

// stateVariables returns the names by which a function may reach Raft's state: rf, its receiver, and pointers to their fields.
func (f *File) stateVariables(fn *ast.FuncDecl) map[string]bool {
	names := map[string]bool{"rf": true}
	for _, receiver := range f.variables(fn.Recv) {
		names[receiver.name] = receiver.named()
	}
	for node := range ast.Preorder(fn.Body) {
		if s, ok := node.(*ast.AssignStmt); ok && s.Tok == token.DEFINE {
			if address, ok := s.Rhs[0].(*ast.UnaryExpr); ok && address.Op == token.AND {
				root, _ := assigned(address.X)
				names[f.source(s.Lhs[0])] = names[root]
			}
		}
	}
	return names
}

// helperLinesMax is the length of a function such as becomeFollower, whose caller is likelier to be wrong than it is.
const helperLinesMax = 16

func (f *File) isHelper(fn *ast.FuncDecl) bool {
	return strings.Count(f.source(fn), "\n") < helperLinesMax && !isCalledByTests(fn.Name.Name)
}

func (f *File) hookChange(s ast.Stmt, state map[string]bool, inHelper bool) {
	var targets []ast.Expr
	switch s := s.(type) {
	case *ast.SendStmt:
		f.insert(s.Pos(), "qlhooks.Stall(%s);", f.place(s.Pos()))
	case *ast.AssignStmt:
		targets = s.Lhs
	case *ast.IncDecStmt:
		targets = []ast.Expr{s.X}
	case *ast.ExprStmt:
		targets = f.atomicTargets(s.X)
	}
	for _, target := range targets {
		root, field := assigned(target)
		if part, ok := inspect.PartOf(field); ok && state[root] {
			f.insert(s.Pos(), "qlhooks.Assigns(%d, %s, %t);", part, f.place(s.Pos()), inHelper)
		}
	}
}

// atomicTargets returns rf.term for rf.term.Store(1) and for atomic.AddInt32(&rf.term, 1).
func (f *File) atomicTargets(e ast.Expr) []ast.Expr {
	call, ok := e.(*ast.CallExpr)
	if !ok || len(call.Args) == 0 {
		return nil
	}
	method, ok := call.Fun.(*ast.SelectorExpr)
	if !ok || !atomicWrite.MatchString(method.Sel.Name) {
		return nil
	}
	if address, ok := call.Args[0].(*ast.UnaryExpr); ok && f.source(method.X) == "atomic" {
		return []ast.Expr{address.X}
	}
	return []ast.Expr{method.X}
}

var atomicWrite = regexp.MustCompile(`^(Store|Add|(CompareAnd)?Swap)((Int|Uint)(32|64))?$`)

// assigned returns the variable that an expression starts with, and the field that it changes: rf and log for rf.log[i].Term.
func assigned(target ast.Expr) (root, field string) {
	for {
		switch e := target.(type) {
		case *ast.Ident:
			return e.Name, field
		case *ast.IndexExpr:
			target, field = e.X, ""
		case *ast.SelectorExpr:
			if target = e.X; field == "" {
				field = e.Sel.Name
			}
		default:
			return "", ""
		}
	}
}
