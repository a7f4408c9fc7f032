package program

import (
	"slices"
	"strings"

	"go.starlark.net/syntax"

	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/script/internal/python"
	"quorumlab/protocols/script/internal/record"
	"quorumlab/protocols/script/internal/value"
)

// The prefixes of handlers.
const (
	OnMessage = "on_"
	OnTimer   = "timer_"
	OnCommand = "do_"
)

// ResultField is the parameter by which a method of Spec asks for the response, in order to check it.
const ResultField = "result"

// Computed stands for a default that is only known when the program runs, such as a named constant.
var Computed = value.Of("(default)")

// A Method is a method of a class. For a handler, Prefix and Kind make up its name, and the fields are its parameters after self and
// sender: first the positional ones, then any *args, the keyword-only ones, and any **kwargs.
type Method struct {
	Name, Prefix, Kind string
	Global             string // the name of its def among the module's globals
	Line               int
	Fields             []string
	Defaults           []value.Value // "" where a field has none; may be Computed
	Positional         int           // how many fields are
	Rest, Keywords     bool          // it has *args, and **kwargs
	Schema             string        // see record.Body

	doc     string
	problem string // why it can't be the handler that its name says
}

// body returns the handler's record, with the defaults as values.
func (m *Method) body() record.Body {
	values := slices.Clone(m.Defaults)
	for i := range values {
		if values[i] == "" {
			values[i] = value.Of(nil)
		}
	}
	return record.Body{Schema: m.Schema, Values: value.Container(value.Tuple, values)}
}

// demote makes a method an ordinary one, although its name is a handler's.
func (m *Method) demote() { *m = Method{Name: m.Name, Global: m.Global, Line: m.Line} }

// readMethod reads a def that a class has under a name.
func readMethod(name string, f *python.Function) (*Method, error) {
	m := &Method{Name: name, Global: f.Def.Name.Name, Line: f.Line, doc: f.Doc}
	if len(f.Def.Params) == 0 {
		return nil, ErrorAt(f.Line, "a method's first parameter is self: def %s(self)", name)
	}
	if (name == "__init__" || name == "start") && len(f.Params) > 1 && !f.Params[1].HasDefault {
		return nil, ErrorAt(f.Line, "%s takes only self; a node has self.id and self.peers", name)
	}
	for _, prefix := range []string{OnMessage, OnTimer, OnCommand} {
		if kind, ok := strings.CutPrefix(name, prefix); ok && kind != "" && !isProperty(f) {
			m.Prefix, m.Kind, m.Schema = prefix, kind, kind
			m.readFields(f.Def.Params)
		}
	}
	if f.Generator && (m.Prefix != "" || name == "__init__" || name == "start") {
		return nil, ErrorAt(f.Line, "%s has a yield, so it would never run. A handler never waits: send, return, and continue in the handler of the response", name)
	}
	return m, nil
}

func isProperty(f *python.Function) bool {
	return slices.Contains(f.Decorators, "property") || slices.Contains(f.Decorators, "cached_property")
}

func (m *Method) readFields(params []syntax.Expr) {
	given, starred := 1, false // self
	if m.Prefix == OnMessage {
		given = 2
	}
	for _, param := range params {
		name, def := nameOf(param), value.Value("")
		switch x := param.(type) {
		case *syntax.BinaryExpr:
			name, def = nameOf(x.X), defaultOf(x.Y)
		case *syntax.UnaryExpr:
			if starred = true; x.X != nil && x.Op == syntax.STAR {
				given = 0
			}
			if x.X == nil || m.Prefix == OnCommand { // a command has only the fields that it names
				continue
			}
			m.Rest, m.Keywords, name = m.Rest || x.Op == syntax.STAR, x.Op == syntax.STARSTAR, nameOf(x.X)
		}
		if !starred && given > 0 {
			given--
			continue
		} else if !starred {
			m.Positional++
		}
		m.Fields, m.Defaults = append(m.Fields, name), append(m.Defaults, def)
		if m.Schema += " " + name; m.Prefix == OnCommand {
			m.Schema += ":" + string(typeOf(param, def))
		}
	}
	if given > 0 && m.Prefix == OnMessage {
		m.problem = "a message handler receives the sender first: def " + m.Name + "(self, sender)"
	} else if len(m.Fields) > fieldsMax {
		m.problem = say.Sprintf("%s has too many parameters (limit %d)", m.Name, fieldsMax)
	}
}

// defaultOf returns the value of a scalar, or of a list or tuple of such values, and otherwise Computed.
func defaultOf(e syntax.Expr) value.Value {
	tag, elements := value.List, []syntax.Expr(nil)
	switch e := e.(type) {
	case *syntax.ListExpr:
		elements = e.List
	case *syntax.TupleExpr:
		tag, elements = value.Tuple, e.List
	default:
		literal, ok := python.Literal(e)
		if _, isSet := literal.([]any); !ok || isSet {
			return Computed
		}
		return value.Of(literal)
	}
	items := make([]value.Value, len(elements))
	for i, element := range elements {
		if items[i] = defaultOf(element); items[i] == Computed {
			return Computed
		}
	}
	return value.Container(tag, items)
}

func typeOf(param syntax.Expr, def value.Value) record.Type {
	if def == "" {
		return record.Required
	}
	literal, _ := python.Literal(param.(*syntax.BinaryExpr).Y)
	return record.TypeOf(literal)
}

// settleHandlers decides about the methods that can't be the handlers that their names say. One that the program calls itself is an
// ordinary method, such as a server's do_add(self, client, n) beside a client's do_add(self, n).
func (p *Program) settleHandlers() error {
	classes := slices.Clone(p.Roles)
	slices.SortStableFunc(classes, func(a, b *Class) int { return b.Side() - a.Side() }) // servers yield first
	if p.Spec != nil {
		classes = append(classes, p.Spec)
	}
	called := p.attributeNames()
	for _, c := range classes {
		for _, m := range c.Order {
			if problem := p.misfit(c, m); problem != "" && (c.mentions(m.Name) || m.problem != "" && called[m.Name]) {
				m.demote()
			}
		}
	}
	for _, c := range append(slices.Clip(p.Roles), classes[len(p.Roles):]...) {
		for _, m := range c.Order {
			first := p.firstHandler(m.Name)
			if problem := p.misfit(c, m); problem != "" && (m.problem != "" || p.specMisfit(m) != "" || m != first) {
				return ErrorAt(m.Line, "%s", problem)
			}
			if m.Prefix == OnTimer && c != p.Spec && first.body() != m.body() { // a scenario line tells timers apart by their kinds
				m.Schema = strings.ToLower(c.Name) + "_" + m.Schema
				c.Methods[OnTimer+m.body().Kind()] = m
			}
		}
	}
	return nil
}

func (c *Class) mentions(attribute string) bool {
	_, ok := c.uses[attribute]
	return ok
}

// attributeNames returns the names that follow a dot anywhere in the program.
func (p *Program) attributeNames() map[string]bool {
	names := map[string]bool{}
	for _, tree := range p.trees {
		syntax.Walk(tree.File, func(n syntax.Node) bool {
			if dot, ok := n.(*syntax.DotExpr); ok {
				names[dot.Name.Name] = true
			}
			return true
		})
	}
	return names
}

// misfit says why a method can't be a handler, or returns "".
func (p *Program) misfit(c *Class, m *Method) string {
	if m.problem != "" || m.Prefix != OnCommand || c == p.Spec {
		return m.problem
	}
	if problem := p.specMisfit(m); problem != "" {
		return problem
	}
	for _, other := range p.Roles {
		if o := other.Handler(m.Name); o != nil && o.body() != m.body() {
			return say.Sprintf("%s has other parameters on line %d; use the same ones, or another name", m.Name, o.Line)
		}
	}
	return ""
}

// specMisfit verifies that a command has the fields that its method of Spec asks for.
func (p *Program) specMisfit(m *Method) string {
	if p.Spec == nil || m.Prefix != OnCommand || p.Spec.Handler(m.Name) == nil {
		return ""
	}
	for _, field := range p.Spec.Handler(m.Name).Fields {
		if field != ResultField && !slices.Contains(m.Fields, field) {
			return m.Name + " needs a parameter named " + field + ", as in class Spec"
		}
	}
	return ""
}
