package host

import (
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

// body matches the arguments of send or set_timer to the parameters of the handler, so that a mismatch fails on the calling line.
func (m *machine) body(c *program.Class, prefix string, kind starlark.Value, fields call) (record.Body, error) {
	name, ok := interp.Plain(kind).(starlark.String)
	if !ok {
		return record.Body{}, say.Errorf("TypeError: the kind must be a string or a member of a (str, Enum), not %s", interp.TypeName(kind))
	}
	h := c.Handler(prefix + string(name))
	if h == nil {
		short := value.Shorten(string(name), printMax)
		if helper := c.Methods[prefix+short]; helper != nil {
			return record.Body{}, say.Errorf("%s.%s on line %d is not a handler; a message handler receives the sender first", c.Name, helper.Name, helper.Line)
		}
		return record.Body{}, say.Errorf("class %s has no method %s%s%s", c.Name, prefix, short, engine.DidYouMean(short, c.Kinds(prefix)))
	}
	values, problem := m.match(c, h, fields)
	if problem != "" {
		after := "self"
		if prefix == program.OnMessage {
			after = "self and the sender"
		}
		return record.Body{}, say.Errorf("TypeError: %s. After %s, %s.%s on line %d takes (%s)", problem, after, c.Name, h.Name, h.Line, strings.Join(h.Fields, ", "))
	}
	var self *object
	if prefix == program.OnTimer {
		self = m.step.self
	}
	data, err := m.encodeFields(values, self)
	if err != nil {
		return record.Body{}, say.Errorf("%s %v", h.Kind, err)
	}
	return record.Body{Schema: h.Schema, Values: data}, m.interp.Charge(effectCost + len(data)/keptBytesPerUnit)
}

// match returns a value for each field of a handler. *args gets a tuple, and **kwargs a dict.
func (m *machine) match(class *program.Class, h *program.Method, c call) (values starlark.Tuple, problem string) {
	values = make(starlark.Tuple, len(h.Fields))
	n := copy(values[:h.Positional], c.args)
	if h.Rest {
		values[h.Positional] = slices.Clone(c.args[n:])
	} else if n < len(c.args) {
		return nil, "too many fields for " + h.Kind
	}
	named := h.Fields
	var others *starlark.Dict
	if h.Keywords {
		others, named = starlark.NewDict(0), named[:len(named)-1]
		values[len(named)] = others
	}
	for _, pair := range c.keywords {
		name := string(pair[0].(starlark.String))
		i := slices.Index(named, name)
		switch unknown := i < 0 || h.Rest && i == h.Positional; {
		case unknown && others != nil:
			_ = others.SetKey(pair[0], pair[1]) // a string is hashable
		case unknown:
			return nil, h.Kind + " has no field " + value.Shorten(name, printMax)
		case values[i] != nil:
			return nil, "the field " + name + " is given twice"
		default:
			values[i] = pair[1]
		}
	}
	for i := range values {
		if values[i] == nil {
			if values[i] = m.defaultOf(class, h, i); values[i] == nil {
				return nil, "the field " + h.Fields[i] + " is missing"
			}
		}
	}
	return values, ""
}

// defaultOf returns the default of a handler's field, or nil if it has none.
func (m *machine) defaultOf(c *program.Class, h *program.Method, field int) starlark.Value {
	if data := h.Defaults[field]; data == "" {
		return nil
	} else if data != program.Computed {
		return literal(data)
	}
	if fn, ok := m.interp.GlobalsOf(c.Module)[h.Global].(*starlark.Function); ok {
		for n := range fn.NumParams() {
			if name, _ := fn.Param(n); name == h.Fields[field] {
				return fn.ParamDefault(n)
			}
		}
	}
	return nil
}

// fieldsOf decodes the fields of a message, timer or command that a handler of class c receives.
func (m *machine) fieldsOf(self *object, c *program.Class, h *program.Method, b record.Body) (starlark.Tuple, error) {
	m.interp.Reset()
	v, err := self.decode(b.Values)
	if err != nil {
		return nil, err
	}
	fields := v.(starlark.Tuple)
	if h.Prefix != program.OnCommand || !slices.Contains(h.Defaults, program.Computed) {
		return fields, nil
	}
	for i, data := range b.Values.Items() {
		if data == program.Computed && h.Defaults[i] == data {
			if fields[i] = m.defaultOf(c, h, i); fields[i] == nil {
				return nil, program.ErrorAt(h.Line, "the command %s needs a value for %s", h.Kind, h.Fields[i])
			}
		}
	}
	return fields, nil
}

// arguments is the inverse of match: it appends the fields of a handler to its first arguments.
func arguments(h *program.Method, args, fields starlark.Tuple) call {
	c := call{args: append(args, fields[:h.Positional]...)}
	for i := h.Positional; i < len(fields); i++ {
		switch rest, isTuple := fields[i].(starlark.Tuple); {
		case h.Rest && i == h.Positional:
			if isTuple { // a scenario line can give a timer any fields
				c.args = append(c.args, rest...)
			}
		case h.Keywords && i == len(fields)-1:
			if others, ok := fields[i].(*starlark.Dict); ok {
				c.keywords = append(c.keywords, slices.DeleteFunc(others.Items(), func(pair starlark.Tuple) bool { return pair[0].Type() != "string" })...)
			}
		default:
			c.keywords = append(c.keywords, starlark.Tuple{starlark.String(h.Fields[i]), fields[i]})
		}
	}
	return c
}

// call calls a method as [machine.call] does. The first argument must be o.
func (o *object) call(name string, reserved int, c call) (starlark.Value, error) {
	fn := o.Class().Member(name)
	if _, plain := fn.(*starlark.Function); plain && len(c.keywords) == 0 {
		return o.m.call(o.class.Module, reserved, fn, c.args...)
	}
	return o.m.call(o.class.Module, reserved, starlark.NewBuiltin(name,
		func(t *starlark.Thread, _ *starlark.Builtin, _ starlark.Tuple, _ []starlark.Tuple) (starlark.Value, error) {
			return starlark.Call(t, o.m.interp.Method(o, name), c.args[1:], c.keywords)
		}))
}
