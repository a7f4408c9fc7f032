package program

import (
	"slices"
	"strings"

	"go.starlark.net/syntax"

	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/script/internal/python"
)

// checkListed verifies that each class in a call of nodes is a kind of node. A lab's checks name the classes that they need so.
func (p *Program) checkListed() (err error) {
	for module, tree := range p.trees {
		syntax.Walk(tree.File, func(n syntax.Node) bool {
			call, ok := n.(*syntax.CallExpr)
			if err != nil || !ok || nameOf(call.Fn) != "nodes" || len(call.Args) != 1 {
				return err == nil
			}
			name := nameOf(call.Args[0])
			if name == "" || p.role(name) != nil {
				return true
			}
			if i := slices.IndexFunc(p.trees[0].Classes, func(c *python.Class) bool { return c.Name == name }); i >= 0 {
				err = ErrorAt(p.trees[0].Classes[i].Line, "nodes(%[1]s) needs class %[1]s to be a kind of node, so it can't extend an enum, "+
					"a named tuple, an exception or a built-in type", name)
			} else if module > 0 && name[:1] == strings.ToUpper(name[:1]) && !assigns(tree, name) {
				text, line := p.describeRoles()
				err = ErrorAt(line, "the checks need a class named %s. %s", name, text)
			}
			return true
		})
	}
	return err
}

func assigns(tree *python.Module, name string) (found bool) {
	syntax.Walk(tree.File, func(n syntax.Node) bool {
		switch x := n.(type) {
		case *syntax.AssignStmt:
			found = found || nameOf(x.LHS) == name
		case *syntax.ForStmt:
			found = found || nameOf(x.Vars) == name
		case *syntax.ForClause:
			found = found || nameOf(x.Vars) == name
		case *syntax.DefStmt:
			found = found || slices.ContainsFunc(x.Params, func(e syntax.Expr) bool { return nameOf(e) == name })
		}
		return !found
	})
	return found
}

func (p *Program) role(name string) *Class {
	if i := slices.IndexFunc(p.Roles, func(c *Class) bool { return c.Name == name }); i >= 0 {
		return p.Roles[i]
	}
	return nil
}

// DescribeRoles says which classes of a program are kinds of node, to explain why a scenario does not fit it. line is the line of the class
// that is most likely at fault. The text is "" if the program has an error.
func DescribeRoles(source string) (text string, line int) {
	p := &Program{Modules: modules(source)}
	if p.parse() != nil || p.readClasses() != nil {
		return "", 0
	}
	return p.describeRoles()
}

func (p *Program) describeRoles() (text string, line int) {
	var all []string
	own := slices.DeleteFunc(slices.Clone(p.Roles), func(c *Class) bool { return c.Module > 0 })
	for _, c := range own {
		about := ""
		if c.Count > 0 {
			about += say.Sprintf(", count = %d", c.Count)
		}
		if c.idle() {
			about += ", no handlers"
		}
		all = append(all, say.Sprintf("%s (line %d%s)", c.Name, c.Line, about))
	}
	text = "Your kinds of node, in order: " + strings.Join(all, ", ") + "."
	if len(own) == 0 {
		text = "Your program has no kind of node."
	}
	hasClient := slices.ContainsFunc(p.Roles, (*Class).Client)
	if !hasClient && len(own) > 1 {
		text += " Only a class whose name ends in Client is a client."
	}
	hint, line := p.almostNode()
	for _, suspect := range []func(*Class) bool{
		(*Class).idle,
		func(c *Class) bool {
			return !hasClient && len(own) > 1 && c == own[len(own)-1] && c.Kinds(OnCommand) != nil
		},
		func(c *Class) bool { return !p.checksName(c.Name) && !c.Client() },
		func(*Class) bool { return true },
	} {
		if i := slices.IndexFunc(own, suspect); line == 0 && i >= 0 {
			line = own[i].Line
		}
	}
	return text + hint, max(line, 1)
}

// checksName reports whether a lab's checks mention a name.
func (p *Program) checksName(name string) (found bool) {
	for _, tree := range p.trees[1:] {
		syntax.Walk(tree.File, func(n syntax.Node) bool {
			id, ok := n.(*syntax.Ident)
			found = found || ok && id.Name == name
			return !found
		})
	}
	return found
}

func (c *Class) idle() bool {
	return !slices.ContainsFunc(c.Order, func(m *Method) bool { return m.Prefix != "" || m.Name == "start" })
}

// almostNode describes the first class that handles messages or commands but is not a kind of node. It returns "" if there is none.
func (p *Program) almostNode() (text string, line int) {
	classes := p.trees[0].Classes
	for _, c := range classes {
		handles := slices.ContainsFunc(c.Methods, func(f *python.Function) bool {
			return strings.HasPrefix(f.Name, OnMessage) || strings.HasPrefix(f.Name, OnCommand)
		})
		if handles && !c.Node && c.Name != "Spec" && !slices.ContainsFunc(classes, func(d *python.Class) bool { return slices.Contains(d.Ancestors, c) }) {
			return say.Sprintf(" Class %s (line %d) is not a kind of node, because the program calls %[1]s(…), or it extends a library class. "+
				"Only the simulator creates nodes.", c.Name, c.Line), c.Line
		}
	}
	return "", 0
}
