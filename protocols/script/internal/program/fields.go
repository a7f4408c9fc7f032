package program

import (
	"slices"
	"strings"

	"go.starlark.net/syntax"

	"quorumlab/protocols/script/internal/python"
)

// shownFieldsMax is how many fields of a class are collected for its card.
const shownFieldsMax = 32

// eachMethod calls f for the methods of a class and its ancestors, including those that it overrides, with the name of self.
func (c *Class) eachMethod(f func(m *python.Function, self string)) {
	seen := map[*python.Function]bool{}
	owners := append([]*python.Class{c.tree}, c.tree.Ancestors...)
	for _, constructors := range []bool{len(owners) > 1, false} { // a base's fields come first
		for _, owner := range slices.Backward(owners) {
			for _, m := range owner.Methods {
				if !seen[m] && len(m.Params) > 0 && (!constructors || m.Name == "__init__") {
					seen[m] = true
					f(m, m.Params[0].Name)
				}
			}
		}
	}
}

// scanFields finds the attributes of self that a class uses.
func (p *Program) scanFields(c *Class) {
	c.uses = map[string]bool{}
	assign := func(name string) {
		isProperty := slices.ContainsFunc(c.tree.Methods, func(f *python.Function) bool { return f.Name == name && isProperty(f) })
		if c.uses[name] = true; len(c.Fields) < shownFieldsMax && !isProperty && !slices.Contains(c.Fields, name) {
			c.Fields = append(c.Fields, name)
		}
	}
	for _, name := range c.tree.DataFields {
		assign(name)
	}
	c.eachMethod(func(m *python.Function, self string) {
		syntax.Walk(m.Def, func(n syntax.Node) bool {
			switch x := n.(type) {
			case *syntax.AssignStmt:
				eachField(x.LHS, self, assign)
			case *syntax.DotExpr:
				if nameOf(x.X) == self && !c.uses[x.Name.Name] {
					c.uses[x.Name.Name] = false
				}
			case *syntax.Ident:
				if x.Name == "nodes" && isProperty(m) {
					p.inProperties = append(p.inProperties, int(x.NamePos.Line))
				}
			}
			return true
		})
	})
}

func eachField(target syntax.Expr, self string, f func(name string)) {
	syntax.Walk(target, func(n syntax.Node) bool {
		dot, ok := n.(*syntax.DotExpr)
		if ok = ok && nameOf(dot.X) == self; ok {
			f(dot.Name.Name)
		}
		return !ok
	})
}

// ListsIDs reports whether a call of nodes on a line returns IDs even while a check of the given module runs. It does in the code that
// the check runs by reading a node.
func (p *Program) ListsIDs(module, line int) bool {
	return module > 0 && !p.InChecks(line) || slices.Contains(p.inProperties, line)
}

// scanStatuses declares the statuses that a class assigns to self.status.
func (p *Program) scanStatuses(c *Class) {
	c.eachMethod(func(m *python.Function, self string) {
		syntax.Walk(m.Def, func(n syntax.Node) bool {
			a, ok := n.(*syntax.AssignStmt)
			if !ok || qualifiedName(a.LHS) != self+".status" {
				return true
			}
			syntax.Walk(a.RHS, func(n syntax.Node) bool {
				if l, ok := n.(*syntax.Literal); ok && l.Token == syntax.STRING {
					p.addStatus(l.Value.(string))
				} else if dot, ok := n.(*syntax.DotExpr); ok {
					p.addMember(p.trees[c.Module], nameOf(dot.X), dot.Name.Name)
				}
				return true
			})
			return true
		})
	})
}

// addMember declares the status that an attribute of a class stands for, such as a member of an enum: its string, or else its name in
// lower case.
func (p *Program) addMember(tree *python.Module, class, member string) {
	for _, t := range tree.Classes {
		if t.Name != class {
			continue
		}
		for _, a := range slices.Concat(t.Attributes, t.Computed) {
			if text, ok := a.Value.(string); a.Name == member && ok {
				p.addStatus(text)
			} else if a.Name == member {
				p.addStatus(strings.ToLower(member))
			}
		}
	}
}
