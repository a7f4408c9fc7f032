package meter

import (
	"slices"
	"strings"
	"testing"

	"go.starlark.net/syntax"

	"quorumlab/protocols/script/internal/python"
)

func apply(t *testing.T, source string) (*syntax.File, []Step) {
	t.Helper()
	m, err := python.Parse(source)
	if err == nil {
		err = m.Resolve(func(name string) bool { return name == "x" })
	}
	if err != nil {
		t.Fatal(err)
	}
	return Apply(m.File)
}

// root returns the name at the start of name[a][b]..., and the number of indexes.
func root(e syntax.Expr) (name string, indexes int) {
	for ; ; indexes++ {
		switch x := e.(type) {
		case *syntax.IndexExpr:
			e = x.X
		case *syntax.Ident:
			return x.Name, indexes
		default:
			return "", indexes
		}
	}
}

func TestNoOperationOfVariableCostIsLeftToStarlark(t *testing.T) {
	file, _ := apply(t, `
def f(a, b=x + 1, *c):
    a.b[x * 2] += -x ** 2
    a.c, a[1:] = {x: ~x}, {k: x % k for k in x if k in x}
    for a.d in x.y:
        while a < b < x[0] != None:
            return f(x // 2, *x.z, k=lambda y=x | x: y - 1) if not x > 1 else [x == x]
`)
	syntax.Walk(file, func(n syntax.Node) bool {
		ok := true
		switch n := n.(type) {
		case *syntax.BinaryExpr:
			name, _ := root(n.Y)
			ok = n.Op == syntax.AND || n.Op == syntax.OR || n.Op == syntax.EQ || name == "None"
		case *syntax.UnaryExpr:
			ok = n.Op == syntax.NOT || n.Op == syntax.STAR || n.Op == syntax.STARSTAR
		case *syntax.AssignStmt:
			ok = n.Op == syntax.EQ
		case *syntax.IndexExpr:
			name, indexes := root(n)
			ok = strings.HasPrefix(name, "$") && indexes <= 2
		case *syntax.DotExpr:
			name, _ := root(n.X)
			ok = name == OpAttribute
		case *syntax.ForStmt:
			name, _ := root(n.X)
			ok = name == OpIterate
		case *syntax.ForClause:
			name, _ := root(n.X)
			ok = name == OpIterate
		case *syntax.Comprehension:
			ok = !n.Curly
		case *syntax.DictExpr, *syntax.SliceExpr:
			ok = false
		}
		if !ok {
			t.Errorf("%T at %s is not metered", n, syntax.Start(n))
		}
		return true
	})
}

func TestStepsCountTheNodesThatFollowThem(t *testing.T) {
	for source, want := range map[string][]Step{
		"a = 1 + x; b = a":             {{Units: 5, Line: 1}, {Units: 3}},
		"'doc'\nwhile x:\n pass":       {{Units: 1}, {Units: 2, Line: 2}, {Units: 1, Line: 3}},
		"for a in x:\n continue":       {{Units: 3, Line: 1}, {Units: 1, Line: 2}, {Units: 2, Line: 1}, {Units: 2, Line: 1}},
		"[a + a for a in x]":           {{Units: 5, Line: 1}, {Units: 6}},
		"def f(a):\n return a":         {{Units: 7, Line: 1}, {Units: 2, Entry: true}, {Units: 2, Line: 2}},
		"if x:\n pass\nelif x:\n pass": {{Units: 2, Line: 1}, {Units: 1, Line: 2}, {Units: 2, Line: 3}, {Units: 1, Line: 4}},
	} {
		if _, steps := apply(t, source); !slices.Equal(steps, want) {
			t.Errorf("%s\n got %v\nwant %v", source, steps, want)
		}
	}
}
