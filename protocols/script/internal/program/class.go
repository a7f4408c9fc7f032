package program

import (
	"slices"
	"strings"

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

// A Class is a role, or Spec.
type Class struct {
	Name         string
	Index        int // in Program.Roles
	Module, Line int
	Methods      map[string]*Method
	Order        []*Method              // as in the source
	Constants    map[string]value.Value // class attributes, which are scalars
	Count        int                    // of its nodes; 0 if the scenario decides
	Durable      []string
	DurableLine  int
	Fields       []string // those that its methods assign, in order of appearance

	tree *python.Class
}

// A Method is a method of a class. For a handler, Prefix and Kind make up its name, and the fields are its parameters after self and
// sender.
type Method struct {
	Name, Prefix, Kind string
	Line               int
	Fields             []string
	Defaults           []value.Value // "" where a field has none
	Schema             string        // see record.Body

	doc string
}

// Client reports whether the class is outside the cluster. Its nodes are named c1, c2, ….
func (c *Class) Client() bool { return strings.HasSuffix(c.Name, "Client") }

// Kinds lists the kinds that the class handles with a prefix.
func (c *Class) Kinds(prefix string) (kinds []string) {
	for _, m := range c.Order {
		if m.Prefix == prefix {
			kinds = append(kinds, m.Kind)
		}
	}
	return kinds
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
			c, err := readClass(t, module)
			switch {
			case err != nil:
				return err
			case c.Name == "Spec":
				p.Spec = c
			case len(p.Roles) == classesMax:
				return ErrorAt(t.Line, "too many classes (limit %d)", classesMax)
			default:
				c.Index = len(p.Roles)
				p.Roles = append(p.Roles, c)
			}
		}
	}
	if len(p.Roles) == 0 {
		return ErrorAt(1, "the program needs a class for each kind of node, such as `class Server:`")
	}
	return nil
}

func readClass(t *python.Class, module int) (*Class, error) {
	c := &Class{Name: t.Name, Module: module, Line: t.Line, Methods: map[string]*Method{}, Constants: map[string]value.Value{}, tree: t}
	for _, a := range t.Attributes {
		if err := c.readAttribute(a); err != nil {
			return nil, err
		}
	}
	if len(t.Methods) > methodsMax {
		return nil, ErrorAt(t.Line, "class %s has too many methods (limit %d)", t.Name, methodsMax)
	}
	for _, f := range t.Methods {
		if first := c.Methods[f.Name]; first != nil {
			return nil, ErrorAt(f.Line, "%s is already defined on line %d", f.Name, first.Line)
		}
		m, err := readMethod(f)
		if err != nil {
			return nil, err
		}
		c.Methods[f.Name], c.Order = m, append(c.Order, m)
	}
	return c, nil
}

func (c *Class) readAttribute(a python.Constant) (err error) {
	_, isList := a.Value.([]any)
	switch {
	case a.Name == "durable":
		c.Durable, err = texts(a, `durable = ["term", "log"]`)
		c.DurableLine = a.Line
		return err
	case a.Name == "count":
		n, _ := a.Value.(int64)
		if n < 1 || n > nodesMax {
			return ErrorAt(a.Line, "count is the number of %s nodes, from 1 to %d; for a counter, set self.count in __init__", c.Name, nodesMax)
		}
		c.Count = int(n)
	case isList:
		return ErrorAt(a.Line, "nodes share no memory: set self.%s in __init__. The only list in a class body is durable", a.Name)
	}
	c.Constants[a.Name] = value.Of(a.Value)
	return nil
}

// texts returns the value of an attribute that must be a list of strings.
func texts(a python.Constant, example string) ([]string, error) {
	list, ok := a.Value.([]any)
	all := make([]string, len(list))
	for i := 0; ok && i < len(list); i++ {
		all[i], ok = list[i].(string)
	}
	if !ok || len(all) > methodsMax {
		return nil, ErrorAt(a.Line, "%s must be a list of up to %d strings: %s", a.Name, methodsMax, example)
	}
	return all, nil
}

func readMethod(f *python.Function) (*Method, error) {
	m := &Method{Name: f.Name, Line: f.Line, doc: f.Doc}
	if len(f.Params) == 0 {
		return nil, ErrorAt(f.Line, "a method's first parameter is self: def %s(self)", f.Name)
	}
	for _, prefix := range []string{OnMessage, OnTimer, OnCommand} {
		if kind, ok := strings.CutPrefix(f.Name, prefix); ok && kind != "" {
			m.Prefix, m.Kind, m.Schema = prefix, kind, kind
		}
	}
	params := f.Params[1:]
	switch {
	case f.Generator && (m.Prefix != "" || f.Name == "__init__" || f.Name == "start"):
		return nil, ErrorAt(f.Line, "%s has a yield, so it would never run. A handler never waits: send, return, and continue in the handler of the response", f.Name)
	case (f.Name == "__init__" || f.Name == "start") && len(params) > 0 && !params[0].HasDefault:
		return nil, ErrorAt(f.Line, "%s takes only self; a node has self.id and self.peers", f.Name)
	case m.Prefix == "":
		return m, nil
	case f.Variadic:
		return nil, ErrorAt(f.Line, "a handler must name each of its fields, without * or **")
	case len(params) > fieldsMax:
		return nil, ErrorAt(f.Line, "%s has too many parameters (limit %d)", f.Name, fieldsMax)
	case m.Prefix == OnMessage && len(params) == 0:
		return nil, ErrorAt(f.Line, "a message handler receives the sender first: def %s(self, sender)", f.Name)
	case m.Prefix == OnMessage:
		params = params[1:]
	}
	for _, param := range params {
		if param.HasDefault && !param.Literal {
			return nil, ErrorAt(f.Line, "the default of %s must be a literal, such as 1 or None", param.Name)
		}
		t, def := record.Required, value.Value("")
		if param.HasDefault {
			t, def = record.TypeOf(param.Default), value.Of(param.Default)
		}
		m.Fields, m.Defaults = append(m.Fields, param.Name), append(m.Defaults, def)
		if m.Schema += " " + param.Name; m.Prefix == OnCommand {
			m.Schema += ":" + string(t)
		}
	}
	return m, nil
}

// checkSpec verifies that the commands have the fields that the methods of Spec ask for.
func (p *Program) checkSpec() error {
	if p.Spec == nil {
		return nil
	}
	for _, spec := range p.Spec.Order {
		for _, c := range p.Roles {
			m := c.Methods[spec.Name]
			if m == nil || spec.Prefix != OnCommand {
				continue
			}
			for _, field := range spec.Fields {
				if field != ResultField && !slices.Contains(m.Fields, field) {
					return ErrorAt(m.Line, "%s needs a parameter named %s, as in class Spec", m.Name, field)
				}
			}
		}
	}
	return nil
}
