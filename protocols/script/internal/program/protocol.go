package program

import (
	"cmp"
	"slices"
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/script/internal/python"
	"quorumlab/protocols/script/internal/record"
	"quorumlab/protocols/script/internal/value"
	"quorumlab/protocols/sim"
)

const defaultTitle = "Your protocol"

// reserved reports whether a cluster line already has a key of this name.
func reserved(word string) bool {
	settings, _ := engine.Describe(sim.Settings{})
	return word == "seed" || word == "trace" || word == "nodes" || engine.FieldIndex(settings, word) >= 0
}

// RoleName returns the word for the class in a scenario.
func (c *Class) RoleName() string {
	word := record.Word(engine.Hyphens(c.Name))
	if reserved(word) {
		return word + "-node"
	}
	return word
}

// readParams makes parameters of the first module's upper-case constants. One whose name is taken on a cluster line stays a constant,
// and so does one that the declaration depends on.
func (p *Program) readParams() error {
	var values []value.Value
	schema := "params"
	for _, c := range p.trees[0].Constants {
		t, word := record.TypeOf(c.Value), record.Word(c.Name)
		if t == record.Any || c.Name != strings.ToUpper(c.Name) || c.Name[0] == '_' || reserved(word) || slices.Contains(p.fixed, c.Name) ||
			slices.ContainsFunc(p.Roles, func(r *Class) bool { return r.RoleName() == word }) {
			continue
		}
		if len(values) == paramsMax {
			return ErrorAt(c.Line, "too many parameters (limit %d); a constant in lower case is not a parameter", paramsMax)
		}
		schema, values = schema+" "+c.Name+":"+string(t), append(values, value.Of(c.Value))
	}
	p.Params.Schema, p.Params.Values = schema, value.Container(value.Tuple, values)
	return nil
}

// declare fills in the protocol.
func (p *Program) declare(r Runtime) error {
	d := p.Protocol
	title, about, _ := strings.Cut(strings.TrimSpace(p.trees[0].Doc), "\n")
	d.Title, d.About = cmp.Or(phrase(title), defaultTitle), phrase(about)
	d.Params, d.Layout, d.Epoch, d.Stage = p.Params, engine.Ring, "term", r.Stage
	d.Messages, d.Results, d.Facts = []any{record.Message{}}, []any{record.Result{}, record.Refusal{}}, []any{record.Agreed{}, record.Failed{}}
	d.Assumes.WholeBatches = true
	if p.Spec != nil {
		d.Model = r.Model()
	}
	for _, c := range p.Roles {
		if err := p.declareRole(c, r); err != nil {
			return err
		}
	}
	for module, tree := range p.trees {
		for _, f := range tree.Functions {
			if err := p.declareFunction(f, module, r); err != nil {
				return err
			}
		}
	}
	return nil
}

// phrase returns a docstring as one short line.
func phrase(doc string) string {
	return engine.Plain(value.Shorten(strings.TrimSuffix(strings.Join(strings.Fields(doc), " "), "."), 300))
}

func (p *Program) declareRole(c *Class, r Runtime) error {
	const fixed = "the nodes of a program are fixed at the start"
	role := engine.Role{Name: c.RoleName(), Help: phrase(c.tree.Doc), Letter: 'n', Min: 1, Default: 3, Max: nodesMax, Sequential: true,
		NoAdd: fixed, NoRemove: fixed, New: func(b engine.Birth) engine.Node { return r.Node(c, b) }}
	if c.Client() {
		role.Letter, role.Default, role.Outside = 'c', 1, true
	}
	if c.Count > 0 {
		role.Default = c.Count
	}
	if c.Count > 0 || slices.ContainsFunc(p.Roles[c.Index+1:], func(later *Class) bool { return later.Client() == c.Client() }) {
		role.Min, role.Max = role.Default, role.Default // only the last role of a letter can vary
	}
	d := p.Protocol
	for _, m := range c.Order {
		first := p.firstHandler(m.Name)
		switch {
		case m.Prefix == OnCommand:
			role.Commands = append(role.Commands, record.Command{Body: m.body()})
		case m.Prefix == OnTimer && (m == first || m.Schema != first.Schema):
			d.Timers = append(d.Timers, record.Timer{Body: m.body()})
		case m.Prefix == OnMessage && m == first:
			d.Kinds = append(d.Kinds, engine.Kind{Name: m.Kind, Intent: intentOf(m.Kind), Means: phrase(m.doc)})
		}
	}
	d.Roles = append(d.Roles, role)
	return nil
}

// firstHandler returns the first handler of that name in any role, or nil.
func (p *Program) firstHandler(name string) *Method {
	for _, c := range p.Roles {
		if m := c.Handler(name); m != nil {
			return m
		}
	}
	return nil
}

// intentOf picks the arrow style for a message from the words in its name. The first match wins.
func intentOf(kind string) engine.Intent {
	words := strings.Split(strings.ToLower(kind), "_")
	for _, rule := range []struct {
		intent engine.Intent
		words  string
	}{
		{engine.No, "no nack reject rejected refused abort"},
		{engine.Ack, "ack acked ok reply response result done stored appended pong"},
		{engine.Ask, "request query ask inquire prepare get read"},
		{engine.Yes, "yes vote grant granted promise accepted"},
		{engine.Beat, "heartbeat ping"},
		{engine.Data, "append put write store replicate gossip"},
	} {
		if slices.ContainsFunc(strings.Fields(rule.words), func(w string) bool { return slices.Contains(words, w) }) {
			return rule.intent
		}
	}
	return engine.Tell
}

// declareFunction declares a top-level function if it is an invariant, a goal or a hook.
func (p *Program) declareFunction(t *python.Function, module int, r Runtime) error {
	d, f := p.Protocol, Function{Name: t.Name, Module: module, Line: t.Line}
	prefix, name, _ := strings.Cut(t.Name, "_")
	word := record.Word(name)
	switch {
	case p.replaced(module) && (prefix != "goal" || !p.keepsGoal(t, word)):
		return nil
	case t.Generator && (t.Name == "after_step" || (prefix == "always" || prefix == "goal") && name != ""):
		return ErrorAt(t.Line, "%s has a yield, so it would never run; use assert or return", t.Name)
	case t.Name == "after_step":
		if len(t.Params) != 1 {
			return ErrorAt(t.Line, "after_step takes the node that stepped: def after_step(node)")
		}
		if p.Hooks = append(p.Hooks, f); len(p.Hooks) == 1 {
			d.Monitors = append(d.Monitors, engine.Monitor{Name: "valid state", Title: "Each node's state is valid after every step",
				New: func() engine.Observer { return &record.Assertions{} }})
		}
		return nil
	case prefix != "always" && prefix != "goal" || name == "":
		return nil
	case len(t.Params) > 0:
		return ErrorAt(t.Line, "%s takes no parameters; it reads the cluster with nodes(%s)", t.Name, p.Roles[0].Name)
	case len(d.Invariants)+len(d.Goals) == checksMax:
		return ErrorAt(t.Line, "too many invariants and goals (limit %d)", checksMax)
	case reservedCheck(word):
		return ErrorAt(t.Line, "the name %s is reserved; rename %s", word, t.Name)
	}
	if prefix == "always" {
		d.Invariants = append(d.Invariants, engine.Invariant{Name: strings.ReplaceAll(word, "-", " "), Title: phrase(t.Doc), Check: r.Invariant(f)})
		return nil
	}
	says := strings.ReplaceAll(word, "-", " ")
	d.Goals = append(d.Goals, engine.Goal{Name: word, Help: cmp.Or(phrase(t.Doc), says), Says: says, Form: struct{}{}, AtOnce: true, Value: r.Goal(f)})
	return nil
}

func reservedCheck(word string) bool {
	return slices.Contains([]string{"not", "violated", "ended", "same-view", "engine", "agreement", "valid-state", sim.Linearizable}, word)
}

// keepsGoal reports whether a submission's goal is declared beside a lab's checks, whose scenarios may name it. It must not hide one of
// the lab's goals or a goal that every protocol has, and it must leave room for the lab's.
func (p *Program) keepsGoal(t *python.Function, word string) bool {
	d, checks := p.Protocol, 0
	for _, f := range p.trees[1].Functions {
		if prefix, name, _ := strings.Cut(f.Name, "_"); prefix == "always" || prefix == "goal" {
			if checks++; record.Word(name) == word {
				return false
			}
		}
	}
	return len(t.Params) == 0 && !reservedCheck(word) && len(d.Goals)+checks < checksMax &&
		!slices.ContainsFunc(d.Goals, func(g engine.Goal) bool { return g.Name == word }) &&
		!slices.ContainsFunc(sim.Goals(&engine.Protocol{Model: d.Model}), func(g sim.GoalHelp) bool {
			return engine.Match(word, append(strings.Fields(g.Alias), g.Name)) >= 0
		})
}
