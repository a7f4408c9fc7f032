package record

import (
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/script/internal/value"
)

// A Type says what a scenario line may give for a field. It follows from the field's default.
type Type string

// The types of fields. Any and Required accept a Python literal, or else a string.
const (
	Any      Type = ""
	Required Type = "required" // it has no default
	Bool     Type = "bool"
	Int      Type = "int"
	Float    Type = "float"
	String   Type = "string"
)

// TypeOf returns the type of a field with a default.
func TypeOf(literal any) Type {
	switch literal.(type) {
	case bool:
		return Bool
	case int64:
		return Int
	case float64:
		return Float
	case string:
		return String
	}
	return Any
}

// Word returns a Python name as scenario lines spell it: BUG_NO_REPLIES is bug-no-replies.
func Word(name string) string { return strings.ReplaceAll(strings.ToLower(name), "_", "-") }

func (b Body) field(i int) (name string, t Type) {
	name, typ, _ := strings.Cut(strings.Split(b.Schema, " ")[i+1], ":")
	return name, Type(typ)
}

func (b Body) form() []engine.Field {
	values := b.Values.Expand().Items()
	fields := make([]engine.Field, len(values))
	for i, spec := range strings.Split(b.Schema, " ")[1:] {
		name, typ, _ := strings.Cut(spec, ":")
		t := Type(typ)
		fields[i] = engine.Field{Name: Word(name), Type: string(String), Value: format(values[i], t), Required: t == Required}
		if t == Bool || t == Int {
			fields[i].Type = typ
		}
	}
	return fields
}

func (b Body) with(i int, text string) (Body, error) {
	_, t := b.field(i)
	v := parse(text, t)
	switch tag := v.Tag(); {
	case t == Bool && tag != value.True && tag != value.False:
		return b, say.Errorf("expected true or false, not %s", engine.Quote(text))
	case t == Int && tag != value.Int && tag != value.BigInt:
		return b, say.Errorf("expected an integer, not %s", engine.Quote(text))
	case t == Float && tag != value.Int && tag != value.Float:
		return b, say.Errorf("expected a number, not %s", engine.Quote(text))
	}
	values := b.Values.Expand().Items()
	values[i] = v
	return Body{b.Schema, value.Container(value.Tuple, values)}, nil
}

// parse reads the value of a field in a scenario line.
func parse(text string, t Type) value.Value {
	if t == String {
		return value.Of(text)
	}
	if text == "true" || text == "false" {
		return value.Of(text == "true")
	}
	if v, ok := value.Parse(text); ok {
		return v
	}
	return value.Of(text)
}

// format is the inverse of parse. A string is quoted only if it would be read as something else.
func format(v value.Value, t Type) string {
	if s, ok := v.Text(); ok && parse(s, t) == v {
		return s
	}
	if v.Tag() == value.True || v.Tag() == value.False {
		return strings.ToLower(v.Repr(value.Unlimited))
	}
	return v.Repr(value.Unlimited)
}

// Form implements [engine.Record].
func (t Timer) Form() []engine.Field { return t.form() }

// With implements [engine.Record].
func (t Timer) With(i int, text string) (engine.Record, error) {
	b, err := t.with(i, text)
	return Timer{b}, err
}

// Form implements [engine.Record].
func (c Command) Form() []engine.Field { return c.form() }

// With implements [engine.Record].
func (c Command) With(i int, text string) (engine.Record, error) {
	b, err := c.with(i, text)
	return Command{b}, err
}

// Form implements [engine.Record]. A bool whose name starts with BUG_ is an injectable bug.
func (p Params) Form() []engine.Field {
	fields := p.form()
	for i, name := range p.Names() {
		if f := &fields[i]; f.Type == string(Bool) && strings.HasPrefix(name, "BUG_") {
			f.Mistake = "sets " + name + " to True"
		}
	}
	return fields
}

// With implements [engine.Record].
func (p Params) With(i int, text string) (engine.Record, error) {
	b, err := p.with(i, text)
	return Params{b}, err
}
