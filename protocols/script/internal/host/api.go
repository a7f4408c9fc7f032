package host

import (
	"errors"
	"math"
	"slices"
	"strings"

	"go.starlark.net/starlark"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/script/internal/interp"
	"quorumlab/protocols/script/internal/program"
	"quorumlab/protocols/script/internal/record"
	"quorumlab/protocols/script/internal/value"
)

// printMax is how many bytes of a printed line are kept.
const printMax = 300

// A call holds the arguments of a host function.
type call struct {
	args     starlark.Tuple
	keywords []starlark.Tuple
}

// A function is a host function. usage is shown if it is called with the wrong arguments.
type function struct {
	name, usage string
	least, most int  // positional arguments; most is -1 if fields follow, which may be given by name
	handlerOnly bool // it acts for a node
	run         func(c call) (starlark.Value, error)
}

// functions returns the functions that [program.HostFunctions] names.
func (m *machine) functions() starlark.StringDict {
	all := starlark.StringDict{}
	for _, f := range []function{
		{"send", `send(to, "kind", fields…)`, 2, -1, true, m.send},
		{"set_timer", `set_timer("kind", milliseconds, fields…)`, 2, -1, true, m.setTimer},
		{"cancel_timer", `cancel_timer("kind", fields…)`, 1, -1, true, m.cancelTimer},
		{"done", "done(result)", 0, 1, true, m.done},
		{"refuse", `refuse("why")`, 1, 1, true, m.refuse},
		{"choose", "choose(options)", 1, 1, true, m.choose},
		{"now", "now()", 0, 0, true, m.now},
		{"print", "print(values…)", 0, -1, false, m.print},
		{"nodes", "nodes(Class)", 1, 1, false, m.nodes},
		{"agree", "agree(key, value)", 2, 2, false, m.agree},
	} {
		all[f.name] = starlark.NewBuiltin(f.name, func(_ *starlark.Thread, _ *starlark.Builtin, args starlark.Tuple, keywords []starlark.Tuple) (starlark.Value, error) {
			switch {
			case len(args) < f.least || f.most >= 0 && (len(args) > f.most || len(keywords) > 0):
				return nil, say.Errorf("TypeError: expected %s", f.usage)
			case f.handlerOnly && (m.step == nil || m.step.self.readOnly):
				return nil, say.Errorf("%s can only be called while a node runs a handler", f.name)
			}
			return f.run(call{args, keywords})
		})
	}
	return all
}

func (m *machine) send(c call) (_ starlark.Value, err error) {
	targets := []starlark.Value{c.args[0]}
	if isCollection(c.args[0]) {
		if targets, err = m.interp.Elements(c.args[0]); err != nil {
			return nil, err
		}
	}
	for _, target := range targets {
		id, class, err := m.recipient(target)
		if err != nil {
			return nil, err
		}
		body, err := m.body(class, program.OnMessage, c.args[1], call{c.args[2:], c.keywords})
		if err != nil {
			return nil, err
		}
		m.step.out.Send(id, record.Message{Body: body})
		if m.tracer != nil {
			m.tracer.effect(m.interp.Line(), body.Call()+" to "+id.String())
		}
	}
	return starlark.None, nil
}

// isCollection reports whether the first argument of send stands for several recipients.
func isCollection(v starlark.Value) bool {
	switch v := interp.Plain(v).(type) {
	case *interp.Instance:
		return v.Class().Member("__iter__") != nil
	case starlark.Iterable:
		return true
	}
	return false
}

func (m *machine) recipient(v starlark.Value) (engine.NodeID, *program.Class, error) {
	name, _ := interp.Plain(v).(starlark.String)
	id, err := engine.ParseID(string(name))
	members := m.step.self.node.members
	for i := 0; err == nil && i < len(members); i++ {
		if slices.Contains(members[i], id) {
			return id, m.Roles[i], nil
		}
	}
	return 0, nil, say.Errorf("send: %s is not a node ID; the cluster has %s", interp.Repr(v, 60), string(engine.AppendIDs(nil, slices.Concat(members...), ' ')))
}

// delayMax is the longest delay of a timer, in milliseconds: a year.
const delayMax = 365 * 24 * 3600 * 1000

func delay(v starlark.Value) (engine.Duration, bool) {
	ms, ok := starlark.AsFloat(interp.Plain(v))
	if !ok || !(ms >= 0 && ms <= delayMax) {
		return 0, false
	}
	return engine.Duration(ms * float64(engine.Millisecond)), true
}

func (m *machine) setTimer(c call) (starlark.Value, error) {
	least, ok := delay(c.args[1])
	most := least
	if pair, isPair := c.args[1].(starlark.Indexable); isPair && pair.Len() == 2 {
		if least, ok = delay(pair.Index(0)); ok {
			most, ok = delay(pair.Index(1))
		}
	}
	if !ok || most < least {
		return nil, say.Errorf("set_timer: the delay must be milliseconds, such as 100, or a range, such as (150, 300), not %s", interp.Repr(c.args[1], 60))
	}
	body, err := m.body(m.step.self.class, program.OnTimer, c.args[0], call{c.args[2:], c.keywords})
	if err == nil {
		if was := m.replaceTimer(body, true); was != body {
			m.step.out.CancelTimer(record.Timer{Body: was})
		}
		m.step.out.SetTimerIn(record.Timer{Body: body}, engine.Between(least, most))
	}
	return starlark.None, err
}

func (m *machine) cancelTimer(c call) (starlark.Value, error) {
	body, err := m.body(m.step.self.class, program.OnTimer, c.args[0], call{c.args[1:], c.keywords})
	if err == nil {
		m.step.out.CancelTimer(record.Timer{Body: m.replaceTimer(body, false)})
	}
	return starlark.None, err
}

// kept encodes a value that the run keeps, and charges for it.
func (m *machine) kept(what string, v starlark.Value) (value.Value, error) {
	data, err := m.encode(v)
	if err != nil {
		return "", say.Errorf("%s %v", what, err)
	}
	return data, m.interp.Charge(effectCost + len(data)/keptBytesPerUnit)
}

func (m *machine) done(c call) (starlark.Value, error) {
	result, err := m.kept("the result", append(c.args[:len(c.args):len(c.args)], starlark.None)[0])
	if err == nil {
		m.respond(record.Result{Value: result}, "returns "+result.Repr(changeMax))
	}
	return starlark.None, err
}

func (m *machine) refuse(c call) (starlark.Value, error) {
	why, err := m.kept("the reason", c.args[0])
	if err == nil {
		m.respond(record.Refusal{Why: why.Str(printMax)}, "refuses: "+why.Str(changeMax))
	}
	return starlark.None, err
}

func (m *machine) respond(result any, text string) {
	m.step.out.Return(0, result)
	m.step.result = text
	m.tracer.effect(m.interp.Line(), text)
}

func (m *machine) choose(c call) (starlark.Value, error) {
	if len(m.Modules) > 1 { // a lab's searches must stay short
		return m.pick(c.args[0], m.sample)
	}
	return m.pick(c.args[0], m.step.out.Choose)
}

// optionsMax is the most values of a random number that a search tries one by one.
const optionsMax = 25

// sample returns a random number below n.
func (m *machine) sample(n int) int {
	if n > optionsMax {
		return m.step.out.ChooseExtreme(n)
	}
	return m.step.out.Choose(n)
}

// pick returns the element of a collection whose index draw gives.
func (m *machine) pick(from starlark.Value, draw func(n int) int) (starlark.Value, error) {
	if r, ok := from.(starlark.Indexable); ok && r.Type() == "range" && r.Len() > 0 { // it may be too long to list
		return r.Index(draw(r.Len())), nil
	}
	options, err := m.interp.Elements(from)
	if err != nil {
		return nil, err
	}
	if len(options) == 0 {
		return nil, errors.New("IndexError: cannot choose from an empty sequence")
	}
	return options[draw(len(options))], nil
}

// draw gives the module random its numbers, from the same stream as choose.
func (m *machine) draw(n uint64) (uint64, error) {
	if m.step == nil || m.step.self.readOnly {
		return 0, errors.New("random numbers can only be drawn while a node runs a handler; draw this one in __init__ or where it is used")
	}
	return uint64(m.sample(int(min(n, math.MaxInt)))), nil
}

func (m *machine) now(call) (starlark.Value, error) {
	return starlark.MakeInt64(int64(m.step.in.Now) / int64(engine.Millisecond)), nil
}

// print adds a line to the narration. Outside a handler it does nothing. It ignores file and flush.
func (m *machine) print(c call) (starlark.Value, error) {
	if m.step == nil {
		return starlark.None, nil
	}
	separator, end := " ", ""
	for _, pair := range c.keywords {
		text, ok := starlark.AsString(pair[1])
		switch name := pair[0].(starlark.String); {
		case name == "sep" && ok:
			separator = value.Shorten(text, printMax)
		case name == "end":
			end = strings.TrimRight(value.Shorten(text, printMax), " \n")
		}
	}
	words := make([]string, len(c.args))
	for i, arg := range c.args {
		word, err := m.interp.Str(arg)
		if err != nil {
			return nil, err
		}
		words[i] = value.Shorten(word, printMax)
	}
	m.step.printed = true
	m.step.out.Note("%: %", m.step.self.node.id, value.Shorten(strings.Join(words[:min(len(words), printMax)], separator)+end, printMax))
	return starlark.None, m.interp.Charge(effectCost)
}

// nodes returns IDs to a handler, and the running nodes themselves to an invariant or a goal. A submission's property that a lab's
// checks read gets IDs, as it does in a handler.
func (m *machine) nodes(c call) (starlark.Value, error) {
	index := slices.IndexFunc(m.classes, func(class *interp.Class) bool { return c.args[0] == starlark.Value(class) })
	switch {
	case index < 0:
		return nil, say.Errorf("TypeError: nodes takes a class, as in nodes(%s), not %s", m.Roles[0].Name, interp.Repr(c.args[0], 60))
	case m.step != nil || m.global != nil && m.ListsIDs(m.module, m.interp.Line()):
		members := m.membership()
		return members.list(m.Roles[index], 0), m.interp.Charge(len(members[index]))
	case m.global == nil:
		return nil, errors.New("nodes can only be called in a handler, an invariant or a goal")
	}
	var running []starlark.Value
	for _, n := range engine.Each[*node](m.global) {
		if n.class == m.Roles[index] {
			running = append(running, m.view(n))
		}
	}
	return starlark.NewList(running), m.interp.Charge(callCost * len(running))
}

// membership returns the IDs that the stepping node knows, or else any running node's.
func (m *machine) membership() membership {
	if m.step != nil {
		return m.step.self.node.members
	}
	for _, n := range engine.Each[*node](m.global) {
		return n.members
	}
	return make(membership, len(m.Roles))
}

func (m *machine) agree(c call) (starlark.Value, error) {
	if m.step == nil {
		return nil, errors.New("agree can only be called in a handler or in after_step")
	}
	key, err := m.kept("the key", c.args[0])
	if err != nil {
		return nil, err
	}
	v, err := m.kept("the value", c.args[1])
	if err == nil {
		m.step.out.Observe(record.Agreed{Key: key, Value: v, Line: m.shownLine(m.interp.Line())})
	}
	return starlark.None, err
}
