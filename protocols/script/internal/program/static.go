package program

import (
	"slices"

	"go.starlark.net/syntax"

	"quorumlab/protocols/script/internal/python"
)

// staticSteps limits the work of evaluating one expression statically.
const staticSteps = 2000

// A folder evaluates the expressions that a declaration depends on, such as count = 2 * F + 1 and durable = Base.durable + ["log"].
// Values have the types that [python.Literal] returns.
type folder struct {
	tree  *python.Module
	steps int
	used  []string // the top-level constants that it has read
}

// attribute returns the value of a class attribute. The constants that it depends on can't be parameters, because it would not follow
// them.
func (p *Program) attribute(module int, a python.Constant) (any, bool) {
	if a.Expr == nil {
		return a.Value, a.Value != nil
	}
	f := folder{tree: p.trees[module]}
	v, ok := f.fold(a.Expr)
	if module == 0 {
		p.fixed = append(p.fixed, f.used...)
	}
	return v, ok
}

func (f *folder) fold(e syntax.Expr) (any, bool) {
	if f.steps++; f.steps > staticSteps {
		return nil, false
	}
	switch e := e.(type) {
	case *syntax.ListExpr:
		return f.list(e.List)
	case *syntax.TupleExpr:
		return f.list(e.List)
	case *syntax.Ident:
		if v, ok := python.Literal(e); ok {
			return v, true
		}
		return f.global(e.Name)
	case *syntax.DotExpr:
		return f.member(nameOf(e.X), e.Name.Name)
	case *syntax.BinaryExpr:
		x, okX := f.fold(e.X)
		y, okY := f.fold(e.Y)
		if okX && okY {
			return f.binary(e.Op, x, y)
		}
		return nil, false
	case *syntax.CallExpr:
		return f.call(e)
	}
	return python.Literal(e)
}

func (f *folder) list(elements []syntax.Expr) (any, bool) {
	values := make([]any, len(elements))
	for i, e := range elements {
		var ok bool
		if values[i], ok = f.fold(e); !ok {
			return nil, false
		}
	}
	return values, true
}

// global evaluates a name that exactly one statement of the top level or of a class body assigns.
func (f *folder) global(name string) (any, bool) {
	var found []syntax.Expr
	for _, stmt := range f.tree.File.Stmts {
		if _, isDef := stmt.(*syntax.DefStmt); isDef {
			continue
		}
		syntax.Walk(stmt, func(n syntax.Node) bool {
			if a, ok := n.(*syntax.AssignStmt); ok && nameOf(a.LHS) == name {
				if found = append(found, a.RHS); a.Op != syntax.EQ || n != syntax.Node(stmt) {
					found = append(found, nil)
				}
			}
			_, isExpr := n.(syntax.Expr)
			return !isExpr
		})
	}
	if f.steps += 20; len(found) != 1 {
		return nil, false
	}
	f.used = append(f.used, name)
	return f.fold(found[0])
}

func (f *folder) member(class, name string) (any, bool) {
	for _, c := range f.tree.Classes {
		if c.Name != class {
			continue
		}
		for _, a := range slices.Concat(c.Attributes, c.Computed) {
			if a.Name == name && a.Expr != nil {
				return f.fold(a.Expr)
			} else if a.Name == name {
				return a.Value, a.Value != nil
			}
		}
	}
	return nil, false
}

func (f *folder) binary(op syntax.Token, x, y any) (any, bool) {
	const small = 1 << 30
	if a, ok := x.([]any); ok {
		b, ok := y.([]any)
		f.steps += len(a) + len(b)
		return slices.Concat(a, b), ok && (op == syntax.PLUS || op == syntax.PIPE)
	}
	a, okA := x.(int64)
	b, okB := y.(int64)
	if !okA || !okB || min(a, b) < 0 || max(a, b) > small {
		return nil, false
	}
	switch op {
	case syntax.PLUS:
		return a + b, true
	case syntax.MINUS:
		return a - b, true
	case syntax.STAR:
		return a * b, true
	case syntax.SLASHSLASH:
		return a / max(b, 1), b > 0
	}
	return nil, false
}

func (f *folder) call(c *syntax.CallExpr) (any, bool) {
	if len(c.Args) != 1 {
		return nil, false
	}
	v, _ := f.fold(c.Args[0])
	list, ok := v.([]any)
	switch nameOf(c.Fn) {
	case "list", "tuple", "set", "frozenset", python.HelperSet, python.HelperTuple:
		return list, ok
	case "len":
		return int64(len(list)), ok
	case python.HelperConcat:
		var all any = []any{}
		for i := 0; ok && i < len(list); i++ {
			all, ok = f.binary(syntax.PLUS, all, list[i])
		}
		return all, ok
	}
	return nil, false
}
