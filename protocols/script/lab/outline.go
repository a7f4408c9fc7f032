package lab

import (
	"regexp"
	"slices"
	"strings"

	"go.starlark.net/syntax"

	"quorumlab/protocols/script/internal/python"
)

// An outline is what the syntax tree says about a submission.
type outline struct {
	lines      []string  // from index 1
	methods    []*method // and functions, in the order of their lines
	methodAt   []*method // by line; nil before the first
	conditions []condition
	assigned   map[int][]string // by line, the attributes that it assigns or calls a method of
}

// A method is a method or a top-level function, with the functions inside it.
type method struct {
	name   string // without the class
	line   int
	unused []string // parameters
}

// A condition is an if or elif whose body starts on a later line.
type condition struct {
	line, body int
	guard      bool // the body is only a return, break or continue
	skips      bool // some code is skipped if it is true
}

var (
	methodStart    = regexp.MustCompile(`^\s*def\b`)
	conditionStart = regexp.MustCompile(`^\s*(el)?if\b`)
)

func outlineOf(source string) *outline {
	o := &outline{lines: strings.Split("\n"+source, "\n"), assigned: map[int][]string{}}
	o.methodAt = make([]*method, len(o.lines))
	tree, err := python.Parse(source)
	if err != nil {
		return o
	}
	syntax.Walk(tree.File, func(n syntax.Node) bool {
		def, ok := n.(*syntax.DefStmt)
		if !ok || int(def.Def.Line) >= len(o.lines) || !methodStart.MatchString(o.lines[def.Def.Line]) { // the parser also generates some
			return true
		}
		o.addMethod(def)
		return false
	})
	slices.SortStableFunc(o.methods, func(a, b *method) int { return a.line - b.line })
	for _, m := range o.methods {
		for line := m.line; line < len(o.methodAt); line++ {
			o.methodAt[line] = m
		}
	}
	return o
}

func (o *outline) addMethod(def *syntax.DefStmt) {
	m := &method{name: def.Name.Name[strings.LastIndex(def.Name.Name, ".")+1:], line: int(def.Def.Line)}
	used := map[string]bool{}
	var visit func(n syntax.Node) bool
	visit = func(n syntax.Node) bool {
		switch x := n.(type) {
		case *syntax.Ident:
			used[x.Name] = true
		case *syntax.DotExpr:
			syntax.Walk(x.X, visit)
			return false
		case *syntax.IfStmt:
			o.addCondition(x)
		case *syntax.AssignStmt:
			o.addAssigned(lineOf(x), x.LHS)
		case *syntax.ExprStmt:
			if call, ok := x.X.(*syntax.CallExpr); ok {
				if dot, ok := call.Fn.(*syntax.DotExpr); ok {
					o.addAssigned(lineOf(x), dot.X)
				}
			}
		}
		return true
	}
	for _, s := range def.Body {
		syntax.Walk(s, visit)
	}
	for i, p := range def.Params {
		if id, ok := p.(*syntax.Ident); ok && i > 0 && !used[id.Name] && !strings.HasPrefix(id.Name, "_") && (i > 1 || !strings.HasPrefix(m.name, "on_")) {
			m.unused = append(m.unused, id.Name)
		}
	}
	o.methods = append(o.methods, m)
}

func (o *outline) addCondition(s *syntax.IfStmt) {
	line := int(s.If.Line)
	if len(s.True) == 0 || lineOf(s.True[0]) <= line || !conditionStart.MatchString(o.lines[line]) { // the parser also generates some
		return
	}
	leaves := false
	switch last := s.True[len(s.True)-1].(type) {
	case *syntax.ReturnStmt:
		leaves = true
	case *syntax.BranchStmt:
		leaves = last.Token != syntax.PASS
	}
	o.conditions = append(o.conditions, condition{line, lineOf(s.True[0]), leaves && len(s.True) == 1, leaves || len(s.False) > 0})
}

func (o *outline) addAssigned(line int, target syntax.Expr) {
	syntax.Walk(target, func(n syntax.Node) bool {
		switch x := n.(type) {
		case *syntax.DotExpr:
			o.assigned[line] = append(o.assigned[line], x.Name.Name)
		case *syntax.IndexExpr:
			o.addAssigned(line, x.X)
			return false
		}
		return true
	})
}

// lineOf returns the line that the interpreter reports for a statement.
func lineOf(s syntax.Stmt) int {
	switch x := s.(type) {
	case *syntax.AssignStmt:
		return int(x.OpPos.Line)
	case *syntax.DefStmt:
		return int(x.Def.Line)
	case *syntax.ForStmt:
		return int(x.For.Line)
	case *syntax.IfStmt:
		return int(x.If.Line)
	case *syntax.WhileStmt:
		return int(x.While.Line)
	}
	return int(syntax.Start(s).Line)
}
