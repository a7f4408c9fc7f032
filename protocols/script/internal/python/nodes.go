package python

import (
	"slices"
	"strings"

	"go.starlark.net/syntax"
)

// BasesMax limits the classes that a class inherits from, directly or not.
const BasesMax = 32

// Linearize returns the order in which a class's ancestors are searched, given
// that order for each of its bases, starting with the base. It is Python's C3
// linearization, and reports false if the orders contradict each other. It stops
// once the order is longer than [BasesMax].
func Linearize[T comparable](bases [][]T) (order []T, ok bool) {
	var direct []T
	for _, base := range bases {
		direct = append(direct, base[0])
	}
	lists := append(slices.Clone(bases), direct)
	for {
		if lists = slices.DeleteFunc(lists, func(l []T) bool { return len(l) == 0 }); len(lists) == 0 || len(order) > BasesMax {
			return order, true
		}
		n := slices.IndexFunc(lists, func(candidate []T) bool {
			return !slices.ContainsFunc(lists, func(l []T) bool { return slices.Contains(l[1:], candidate[0]) })
		})
		if n < 0 {
			return nil, false
		}
		next := lists[n][0]
		order = append(order, next)
		for n, l := range lists {
			if l[0] == next {
				lists[n] = l[1:]
			}
		}
	}
}

// inherit adds to each class the methods and attributes of its ancestors. It
// leaves a hierarchy that is inconsistent or too large for the evaluator to refuse.
func (m *Module) inherit() {
	byName := map[string]*Class{}
	own := map[*Class]Class{}
	for _, c := range m.Classes {
		var orders [][]*Class
		for _, e := range c.bases[:min(len(c.bases), BasesMax)] {
			if index, ok := e.(*syntax.IndexExpr); ok { // Generic[T]
				e = index.X
			}
			if id, ok := e.(*syntax.Ident); ok && byName[id.Name] != nil {
				base := byName[id.Name]
				orders, c.data = append(orders, append([]*Class{base}, base.Ancestors...)), c.data || base.data
				base.inherited, c.dataclass = true, c.dataclass || base.dataclass
			} else if name := lastName(e); name == "Protocol" {
				c.inherited = true // it serves only as a base
			} else if name != "object" && name != "ABC" && name != "Generic" {
				c.data = true
			}
		}
		byName[c.Name], own[c] = c, *c
		if order, _ := Linearize(orders); len(order) <= BasesMax {
			c.Ancestors = order
		}
		defined := map[string]bool{}
		c.Methods, c.Attributes, c.Computed = nil, nil, nil
		for _, owner := range append([]*Class{c}, c.Ancestors...) {
			from := own[owner]
			for _, f := range from.Methods {
				if !defined[f.Name] {
					c.Methods = append(c.Methods, f)
				}
			}
			c.Attributes, c.Computed = appendNew(c.Attributes, from.Attributes, defined), appendNew(c.Computed, from.Computed, defined)
			for _, f := range from.functions {
				defined[f.Name] = true
			}
		}
	}
}

func appendNew(all, more []Constant, defined map[string]bool) []Constant {
	for _, a := range more {
		if !defined[a.Name] {
			all, defined[a.Name] = append(all, a), true
		}
	}
	return all
}

// lastName returns c for the expressions c, a.b.c and a.b.c(...), or else "".
func lastName(e syntax.Expr) string {
	switch e := e.(type) {
	case *syntax.Ident:
		return e.Name
	case *syntax.DotExpr:
		return e.Name.Name
	case *syntax.CallExpr:
		return lastName(e.Fn)
	}
	return ""
}

// DecideNodes sets [Class.Node] in the modules of one program, which see each other's classes.
//
// A class is a kind of node if it is an argument of nodes(). Otherwise it must
// look like one, and be neither instantiated nor a base of another class. Spec,
// Check, enums, named tuples and exceptions never are.
func DecideNodes(modules ...*Module) {
	uses := make([]classUses, len(modules))
	for n, m := range modules {
		uses[n] = m.classUses()
	}
	var candidates []*Class
	for n, m := range modules {
		for _, c := range m.Classes {
			if c.data || c.dataclass && !c.hasHandler() || c.Name == "Spec" || c.Name == "Check" {
				continue
			}
			use := uses[n][c.Name]
			for k, other := range modules {
				if !slices.ContainsFunc(other.Classes, func(d *Class) bool { return d.Name == c.Name }) {
					use |= uses[k][c.Name] &^ instantiated
				}
			}
			if c.instantiatesItself() {
				use |= instantiated
			}
			submitted := n == 0 && len(modules) > 1 // a lab has no use for a node without handlers
			c.Node = use&listed != 0 || !c.inherited && use&instantiated == 0 && c.looksLikeNode(use&mentioned != 0 || submitted)
			if !c.inherited && (c.hasHandler() || use&instantiated == 0 && !c.dataclass && c.hasPlainConstructor()) {
				candidates = append(candidates, c)
			}
		}
	}
	// A program needs nodes, so without any the nearest thing will do.
	if !slices.ContainsFunc(modules, func(m *Module) bool { return slices.ContainsFunc(m.Classes, func(c *Class) bool { return c.Node }) }) {
		for _, c := range candidates {
			c.Node = true
		}
	}
}

func (c *Class) hasHandler() bool {
	return slices.ContainsFunc(c.Methods, func(f *Function) bool {
		prefix, kind, _ := strings.Cut(f.Name, "_")
		return kind != "" && (prefix == "on" || prefix == "timer" || prefix == "do")
	})
}

// hasPlainConstructor reports whether the class can be instantiated without arguments.
func (c *Class) hasPlainConstructor() bool {
	return !slices.ContainsFunc(c.Methods, func(f *Function) bool {
		return f.Name == "__init__" && len(f.Params) > 1 && !f.Params[1].HasDefault
	})
}

// countsFromZero reports whether the class has count = 0, which is no number of nodes.
func (c *Class) countsFromZero() bool {
	return slices.ContainsFunc(c.Attributes, func(a Constant) bool { return a.Name == "count" && a.Value == int64(0) })
}

// instantiatesItself reports whether a class method calls its class, as in cls().
func (c *Class) instantiatesItself() (found bool) {
	for _, f := range c.functions {
		if slices.Contains(f.Decorators, "classmethod") && len(f.Params) > 0 {
			syntax.Walk(f.Def, func(n syntax.Node) bool {
				call, ok := n.(*syntax.CallExpr)
				found = found || ok && isName(call.Fn, f.Params[0].Name)
				return !found
			})
		}
	}
	return found
}

func (c *Class) looksLikeNode(mentioned bool) bool {
	has := func(name string) bool {
		same := func(a Constant) bool { return a.Name == name }
		return slices.ContainsFunc(c.Attributes, same) || slices.ContainsFunc(c.Computed, same)
	}
	switch {
	case c.dataclass:
		return c.hasHandler() && !mentioned
	case !c.hasPlainConstructor(): // a mistake, unless the class is passed on to be instantiated
		return (c.hasHandler() || has("durable")) && !mentioned
	case c.hasHandler(), has("durable"):
		return true
	case has("count") && !c.countsFromZero(), slices.ContainsFunc(c.Methods, func(f *Function) bool { return f.Name == "start" }):
		return true
	case strings.HasSuffix(c.Name, "Client"), strings.HasSuffix(c.Name, "Server"):
		return len(c.Methods) > 0 || len(c.Attributes)+len(c.Computed) == 0
	}
	// What remains is a node without handlers only if it has no other purpose.
	if mentioned || c.annotated || len(c.Methods) < len(c.functions) {
		return false
	}
	onlyInit := !slices.ContainsFunc(c.Methods, func(f *Function) bool { return f.Name != "__init__" })
	constants := len(c.Methods) == 0 && len(c.Attributes)+len(c.Computed) > 0
	return onlyInit && !constants
}

// classUses says how a module uses each name.
type classUses map[string]int

const (
	mentioned    = 1 << iota
	listed       // it is the argument of nodes()
	instantiated // by code that can run, which leaves out a test that only a main guard calls
)

func (m *Module) classUses() classUses {
	uses := classUses{}
	uncalled := map[string][]syntax.Stmt{}
	for _, f := range m.Functions {
		if prefix, _, _ := strings.Cut(f.Name, "_"); prefix != "always" && prefix != "goal" && f.Name != "after_step" {
			uncalled[f.Name] = append(uncalled[f.Name], f.Def)
		}
	}
	var reached []syntax.Stmt
	for _, stmt := range m.File.Stmts {
		if def, ok := stmt.(*syntax.DefStmt); !ok || uncalled[def.Name.Name] == nil {
			reached = append(reached, stmt)
		}
	}
	visit := func(stmt syntax.Stmt, possible int) {
		note := func(e syntax.Expr, use int) {
			if id, ok := e.(*syntax.Ident); ok {
				uses[id.Name] |= use & possible
			}
		}
		if a, ok := stmt.(*syntax.AssignStmt); ok {
			if name := lastName(a.RHS); name == HelperEndClass || strings.HasPrefix(name, decoratorPrefix) {
				return // it only defines a name
			}
		}
		syntax.Walk(stmt, func(n syntax.Node) bool {
			switch n := n.(type) {
			case *syntax.Ident:
				note(n, mentioned)
				reached = append(reached, uncalled[n.Name]...)
				delete(uncalled, n.Name)
			case *syntax.BinaryExpr:
				if n.Op == syntax.EQ && isName(n.X, "default_factory") {
					note(n.Y, instantiated)
				}
			case *syntax.CallExpr:
				note(n.Fn, instantiated)
				if len(n.Args) > 0 && isName(n.Fn, "nodes") {
					note(n.Args[0], listed)
				} else if len(n.Args) > 0 && lastName(n.Fn) == "defaultdict" {
					note(n.Args[0], instantiated)
				}
			}
			return true
		})
	}
	for n := 0; n < len(reached); n++ {
		visit(reached[n], mentioned|listed|instantiated)
	}
	unreached := uncalled
	uncalled = nil
	for _, defs := range unreached {
		for _, def := range defs {
			visit(def, mentioned|listed)
		}
	}
	return uses
}
