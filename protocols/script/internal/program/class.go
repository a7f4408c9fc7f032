package program

import (
	"cmp"
	"slices"
	"strings"

	"go.starlark.net/syntax"

	"quorumlab/protocols/script/internal/python"
	"quorumlab/protocols/script/internal/value"
)

// A Class is a role, or Spec.
type Class struct {
	Name          string
	Index         int // in Program.Roles
	Module, Line  int
	Methods       map[string]*Method
	Order         []*Method              // as in the source, and then those that it inherits
	Constants     map[string]value.Value // the class attributes that are scalar literals
	Count         int                    // of its nodes; 0 if the scenario decides
	Durable       []string
	DurableLine   int
	GeneratedInit bool     // it is a dataclass
	Fields        []string // those that its methods assign, in order of appearance

	tree *python.Class
	uses map[string]bool // the attributes of self that its methods mention, and whether they assign them
}

// Client reports whether the class is outside the cluster. Its nodes are named c1, c2, ….
func (c *Class) Client() bool { return strings.HasSuffix(c.Name, "Client") }

// Side is 0 for a client and 1 for a server.
func (c *Class) Side() int {
	if c.Client() {
		return 0
	}
	return 1
}

// Handler returns the handler of that name, or nil.
func (c *Class) Handler(name string) *Method {
	if m := c.Methods[name]; m != nil && m.Prefix != "" {
		return m
	}
	return nil
}

// Kinds lists the kinds that the class handles with a prefix.
func (c *Class) Kinds(prefix string) (kinds []string) {
	for _, m := range c.Order {
		if m.Prefix == prefix {
			kinds = append(kinds, m.Kind)
		}
	}
	return kinds
}

func (p *Program) readClasses() error {
	python.DecideNodes(p.trees...)
	lines := map[string]int{}
	for module, tree := range p.trees {
		for _, t := range tree.Classes {
			if !t.Node && (p.replaced(module) || t.Name != "Spec" && t.Name != "Check") {
				continue
			}
			if slices.Contains(python.Builtins(), t.Name) {
				return ErrorAt(t.Line, "'%s' is built in and cannot name a kind of node; choose another name", t.Name)
			}
			if first, ok := lines[t.Name]; ok && module > 0 {
				return ErrorAt(first, "the checks already define class %s; remove or rename this one", t.Name)
			} else if ok {
				return ErrorAt(t.Line, "class %s is already defined on line %d", t.Name, first)
			}
			if lines[t.Name] = t.Line; t.Name == "Check" {
				p.check = t
				continue
			}
			c, err := p.readClass(t, module)
			switch {
			case err != nil:
				return err
			case c.Name == "Spec":
				p.Spec = c
			case len(p.Roles) == classesMax:
				return ErrorAt(t.Line, "too many kinds of node (limit %d)", classesMax)
			default:
				c.Index = len(p.Roles)
				p.Roles = append(p.Roles, c)
			}
		}
	}
	if len(p.Roles) == 0 {
		hint, line := p.almostNode()
		return ErrorAt(max(line, 1), "the program needs a class for each kind of node, such as `class Server:`.%s", hint)
	}
	return nil
}

func (p *Program) readClass(t *python.Class, module int) (*Class, error) {
	c := &Class{Name: t.Name, Module: module, Line: t.Line, Methods: map[string]*Method{}, Constants: map[string]value.Value{}, tree: t}
	c.GeneratedInit = slices.ContainsFunc(append([]*python.Class{t}, t.Ancestors...), func(t *python.Class) bool { return t.DataFields != nil })
	if len(t.Methods) > methodsMax {
		return nil, ErrorAt(t.Line, "class %s has too many methods (limit %d)", t.Name, methodsMax)
	}
	for _, f := range t.Methods {
		if err := c.addMethod(f.Name, f); err != nil {
			return nil, err
		}
	}
	p.scanFields(c)
	for _, a := range slices.Concat(t.Attributes, t.Computed) {
		if err := p.readAttribute(c, a); err != nil {
			return nil, err
		}
	}
	return c, nil
}

func (c *Class) addMethod(name string, f *python.Function) error {
	m, err := readMethod(name, f)
	if err == nil {
		c.Methods[name], c.Order = m, append(c.Order, m)
	}
	return err
}

func (p *Program) readAttribute(c *Class, a python.Constant) (err error) {
	list, isList := a.Value.([]any)
	alias := slices.IndexFunc(c.tree.Methods, func(f *python.Function) bool { return f.Def.Name.Name == qualifiedName(a.Expr) })
	switch {
	case alias >= 0 && len(c.Order) < methodsMax: // on_b = on_a
		return c.addMethod(a.Name, c.tree.Methods[alias])
	case a.Name == "durable" && c.Name != "Spec":
		c.Durable, err = p.texts(c.Module, a, `durable = ["term", "log"]`)
		c.DurableLine = a.Line
		return err
	case a.Name == "count" && c.Name != "Spec":
		v, _ := p.attribute(c.Module, a)
		n, known := v.(int64)
		if !known && a.Expr != nil {
			return ErrorAt(a.Line, "count, the number of %s nodes, must be known before the program runs; write a number, as in count = 3", c.Name)
		} else if n < 1 || n > nodesMax {
			return ErrorAt(a.Line, "count is the number of %s nodes, from 1 to %d; for a counter, set self.count in __init__", c.Name, nodesMax)
		}
		c.Count, c.Constants[a.Name] = int(n), value.Of(n)
	case isList && len(list) == 0 && a.Name == strings.ToLower(a.Name) && !python.IsSpecial(a.Name) && !c.uses[a.Name]:
		return ErrorAt(a.Line, "nodes share no memory: set self.%s in __init__", a.Name)
	case !isList && slices.ContainsFunc(c.tree.Attributes, func(b python.Constant) bool { return b.Name == a.Name }):
		c.Constants[a.Name] = value.Of(a.Value)
	}
	return nil
}

// qualifiedName returns "A.f" for the expression A.f, and for f in the body of class A.
func qualifiedName(e syntax.Expr) string {
	if dot, ok := e.(*syntax.DotExpr); ok {
		return cmp.Or(nameOf(dot.X), "?") + "." + dot.Name.Name
	}
	return nameOf(e)
}

// texts returns the value of an attribute that must be a list, tuple or set of strings.
func (p *Program) texts(module int, a python.Constant, example string) (all []string, err error) {
	v, ok := p.attribute(module, a)
	list, isList := v.([]any)
	ok = ok && isList && len(list) <= methodsMax
	for i := 0; ok && i < len(list); i++ {
		var text string
		if text, ok = list[i].(string); a.Name != "durable" || !slices.Contains(all, text) {
			all = append(all, text)
		}
	}
	if !ok {
		return nil, ErrorAt(a.Line, "%s must be a list of up to %d strings: %s", a.Name, methodsMax, example)
	}
	return all, nil
}
