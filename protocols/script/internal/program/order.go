package program

import (
	"slices"
	"strings"

	"go.starlark.net/resolve"
	"go.starlark.net/syntax"

	"quorumlab/protocols/script/internal/python"
)

// Unordered reports whether the program can never see the order of the keys of a dict in the field with this name, unless it has
// another reference to the dict. Such a dict is stored sorted, which makes searches smaller.
func (p *Program) Unordered(field string) bool { return p.unordered[field] }

// ListsFields reports whether the program can see the order of a node's fields, which is otherwise not stored.
func (p *Program) ListsFields() bool { return p.listsFields }

// An orderScan finds the attributes that are only used by key: as in x.a[k], k in x.a, x.a.get(k), len(x.a) and x.a = {}.
type orderScan struct {
	byKey      map[syntax.Node]bool // expressions that are used so
	attributes map[string]bool      // for each name, whether all uses are
	texts      []string             // strings, which may name attributes
	reflects   bool                 // the program computes the name of an attribute
	lists      bool                 // it uses vars or __dict__
}

func (p *Program) scanOrder() error {
	s := orderScan{byKey: map[syntax.Node]bool{}, attributes: map[string]bool{}}
	for _, tree := range p.trees {
		syntax.Walk(tree.File, s.visit)
	}
	if p.listsFields = s.lists; s.reflects {
		return nil
	}
	for _, text := range s.texts {
		for i, part := range strings.Split(text, ".") { // as in "{0.votes}".format(self)
			if end := strings.IndexAny(part, "[!:}"); i > 0 && end >= 0 {
				delete(s.attributes, part[:end])
			}
		}
	}
	p.unordered = s.attributes
	return nil
}

// visit relies on seeing a node before its children.
func (s *orderScan) visit(n syntax.Node) bool {
	switch x := n.(type) {
	case *syntax.Literal:
		if text, ok := x.Value.(string); ok {
			s.texts, s.lists = append(s.texts, text), s.lists || strings.Contains(text, "__dict__")
		}
	case *syntax.Ident:
		s.reflects = s.reflects || reflective(x.Name) && !s.byKey[x]
		s.lists = s.lists || predeclared(x) == "vars"
	case *syntax.DotExpr:
		s.reflects = s.reflects || reflective(x.Name.Name)
		s.lists = s.lists || x.Name.Name == "__dict__"
		s.use(x.Name.Name, s.byKey[x])
	case *syntax.AssignStmt:
		if x.Op == syntax.EQ {
			s.target(x.LHS)
		}
	case *syntax.IndexExpr:
		s.allow(x.X)
	case *syntax.IfStmt:
		s.condition(x.Cond)
	case *syntax.WhileStmt:
		s.condition(x.Cond)
	case *syntax.CondExpr:
		s.condition(x.Cond)
	case *syntax.UnaryExpr:
		if x.Op == syntax.NOT {
			s.condition(x.X)
		}
	case *syntax.BinaryExpr:
		if x.Op == syntax.IN || x.Op == syntax.NOT_IN {
			s.allow(x.Y)
		}
	case *syntax.CallExpr:
		s.call(x)
	}
	return true
}

// reflective reports whether a name gives access to attributes without naming them.
func reflective(name string) bool {
	return slices.Contains([]string{"getattr", "vars", "attrgetter", "__dict__", "__getattribute__", "__match_args__", "asdict", "astuple"}, name)
}

func (s *orderScan) use(name string, byKey bool) {
	all, seen := s.attributes[name]
	s.attributes[name] = byKey && (all || !seen)
}

func (s *orderScan) allow(e syntax.Expr) {
	if _, ok := e.(*syntax.DotExpr); ok {
		s.byKey[e] = true
	}
}

func (s *orderScan) target(e syntax.Expr) {
	if tuple, ok := e.(*syntax.TupleExpr); ok {
		for _, part := range tuple.List {
			s.target(part)
		}
	}
	s.allow(e)
}

func (s *orderScan) condition(e syntax.Expr) {
	if b, ok := e.(*syntax.BinaryExpr); ok && (b.Op == syntax.AND || b.Op == syntax.OR) {
		s.condition(b.X)
		s.condition(b.Y)
	}
	s.allow(e)
}

func (s *orderScan) call(c *syntax.CallExpr) {
	if method, ok := c.Fn.(*syntax.DotExpr); ok && slices.Contains([]string{"get", "pop", "setdefault", "update", "clear"}, method.Name.Name) {
		s.allow(method.X)
	}
	switch name := predeclared(c.Fn); {
	case len(c.Args) == 0:
	case name == "len", name == python.HelperDelete:
		s.allow(c.Args[0])
	case name == "getattr" && len(c.Args) > 1:
		literal, _ := python.Literal(c.Args[1])
		if field, ok := literal.(string); ok {
			s.byKey[c.Fn] = true
			s.use(field, false)
		}
	}
}

// predeclared returns the name that e is, if the program has not defined that name itself.
func predeclared(e syntax.Expr) string {
	if id, ok := e.(*syntax.Ident); ok {
		if b, ok := id.Binding.(*resolve.Binding); !ok || b.Scope == resolve.Predeclared {
			return id.Name
		}
	}
	return ""
}
