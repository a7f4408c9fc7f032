package interp

import (
	"maps"
	"slices"
	"strconv"
	"strings"

	"go.starlark.net/starlark"

	"quorumlab/protocols/script/internal/python"
)

// arguments holds a value for each parameter of a built-in, or nil for an
// optional one that was not given. A method's receiver comes first.
type arguments [5]value

// A definition is a built-in function or method.
type definition struct {
	name     string
	module   string // of a function of the library
	method   bool   // of a [Class], whose first parameter is self
	params   []string
	required int
	rest     int // the index of the *parameter, or -1
	keywords int // the index of the **parameter, or -1
	run      func(i *Interpreter, a arguments) value
}

type definitions map[string]*definition

var (
	functions     = definitions{}
	stringMethods = definitions{}
	listMethods   = definitions{}
	tupleMethods  = definitions{}
	dictMethods   = definitions{}
	setMethods    = definitions{}
	intMethods    = definitions{}
	floatMethods  = definitions{}
)

// types has the methods of each built-in function that is also a type.
var types = map[string]definitions{
	"str": stringMethods, "list": listMethods, "tuple": tupleMethods, "dict": dictMethods, "set": setMethods,
	"int": intMethods, "bool": intMethods, "float": floatMethods, "range": tupleMethods, "type": nil, "property": nil, "slice": nil,
}

// define adds a built-in. Its signature is its name and its parameters, separated
// by spaces: "x?" is optional, "*x" receives a tuple and "**x" a list of pairs.
func (table definitions) define(signature string, run func(i *Interpreter, a arguments) value) {
	words := strings.Fields(signature)
	d := &definition{name: words[0], rest: -1, keywords: -1, run: run}
	for n, param := range words[1:] {
		switch {
		case strings.HasPrefix(param, "**"):
			d.keywords = n
		case strings.HasPrefix(param, "*"):
			d.rest = n
		case !strings.HasSuffix(param, "?"):
			d.required++
		}
		d.params = append(d.params, strings.TrimSuffix(param, "?"))
	}
	table[d.name] = d
}

// A builtin is a built-in function, or a method with its receiver.
type builtin struct {
	*definition
	i        *Interpreter
	receiver value
	owner    string // of a method without a receiver, as in key=str.lower
}

func (b *builtin) isType() bool {
	_, ok := types[b.name]
	return ok && b.definition == functions[b.name]
}

func (b *builtin) Name() string          { return b.name }
func (b *builtin) Truth() starlark.Bool  { return true }
func (b *builtin) Hash() (uint32, error) { return uint32(fnv(b.name)), nil }

func (b *builtin) String() string {
	if b.isType() {
		return "<class '" + b.name + "'>"
	}
	return "<built-in function " + b.name + ">"
}

func (b *builtin) Type() string {
	if b.isType() {
		return "type"
	}
	return "builtin_function_or_method"
}

func (b *builtin) Freeze() {
	if b.receiver != nil {
		b.receiver.Freeze()
	}
}

func (b *builtin) CallInternal(_ *starlark.Thread, args starlark.Tuple, kwargs []starlark.Tuple) (value, error) {
	var a arguments
	first, positional := 0, len(b.params)
	if b.receiver != nil {
		a[0], first = b.receiver, 1
	}
	if b.rest >= 0 {
		positional = b.rest
	} else if b.keywords >= 0 {
		positional = b.keywords
	}
	n := copy(a[first:positional], args)
	if b.rest >= 0 {
		a[b.rest] = args[n:]
	} else if n < len(args) {
		takes := plural(positional-first, "positional argument")
		if b.required < positional {
			takes = "at most " + takes
		}
		b.i.typeError("%s() %s", b.name, tooMany(takes, strconv.Itoa(len(args))))
	}
	if b.keywords >= 0 {
		pairs := make(starlark.Tuple, len(kwargs))
		for n, pair := range kwargs {
			pairs[n] = pair
		}
		a[b.keywords], kwargs = pairs, nil
	}
	for _, pair := range kwargs {
		name := b.i.text(pair[0])
		n := slices.Index(b.params, name)
		if n < 0 {
			b.i.abort("TypeError: %s() got an unexpected keyword argument %s", b.name, Repr(pair[0], quotedMax))
		} else if a[n] != nil {
			b.i.typeError("%s() got multiple values for argument '%s'", b.name, name)
		}
		a[n] = pair[1]
	}
	for n := range b.required {
		if a[n] == nil {
			b.i.typeError("%s() %s", b.name, missing(b.params[n:n+1]))
		}
	}
	if b.owner != "" {
		if a[0] = Plain(a[0]); !isInstance(a[0], b.owner) {
			b.i.typeError("%s.%s() does not apply to a '%s' object", b.owner, b.name, TypeName(a[0]))
		}
	}
	return b.run(b.i, a), nil
}

// A boundMethod is a method of the program with its self.
type boundMethod struct {
	opaque
	fn, self value
}

func (m *boundMethod) Type() string   { return "method" }
func (m *boundMethod) String() string { return "<bound method " + m.Name() + ">" }

func (m *boundMethod) Name() string {
	if fn, ok := m.fn.(starlark.Callable); ok {
		return fn.Name()
	}
	return m.fn.Type()
}

func (m *boundMethod) Freeze() {
	m.fn.Freeze()
	m.self.Freeze()
}

func (m *boundMethod) CallInternal(thread *starlark.Thread, args starlark.Tuple, kwargs []starlark.Tuple) (value, error) {
	all := make(starlark.Tuple, 1+len(args))
	all[0] = m.self
	copy(all[1:], args)
	return starlark.Call(thread, m.fn, all, kwargs)
}

// A namedType is the result of type(x) if no function or class stands for it.
type namedType struct {
	opaque
	name string
}

func (t namedType) Type() string   { return "type" }
func (t namedType) String() string { return "<class '" + t.name + "'>" }

// nameOfType returns the name of the built-in type that v stands for.
func nameOfType(v value) (name string, ok bool) {
	switch v := v.(type) {
	case *builtin:
		return v.name, v.isType()
	case namedType:
		return v.name, true
	}
	return "", false
}

func isInstance(v value, typeName string) bool {
	if x, ok := v.(*Instance); ok {
		return x.plain != nil && isInstance(x.plain, typeName)
	}
	return TypeName(v) == typeName || typeName == "int" && is[starlark.Bool](v) || typeName == "dict" && isDict(v)
}

// methodsOf returns the methods of a value of a built-in type.
func methodsOf(x value) definitions {
	if it, ok := x.(*iterator); ok && it.generator != nil {
		return generatorMethods
	}
	switch x := x.(type) {
	case native:
		return x.class().methods
	case starlark.String, *starlark.List, starlark.Tuple, *starlark.Dict, *starlark.Set,
		starlark.Int, starlark.Bool, starlark.Float, *integerRange:
		return types[TypeName(x)]
	}
	return nil
}

// lookUp returns x.name, or nil if there is no such attribute.
func (i *Interpreter) lookUp(x value, name string) value {
	if c := classOf(x); c != nil {
		return i.objectAttribute(x, c, name)
	}
	if x, ok := x.(attributed); ok {
		if v := x.attribute(i, name); v != nil {
			return v
		}
	}
	if methods := methodsOf(x); methods != nil {
		if d := methods[name]; d != nil {
			return &builtin{definition: d, i: i, receiver: x}
		}
		if m, ok := x.(*mapping); ok && dictMethods[name] != nil {
			return &builtin{definition: dictMethods[name], i: i, receiver: m}
		}
		return i.operatorMethod(x, name)
	}
	if v := i.operatorMethod(x, name); v != nil {
		return v
	}
	if host, ok := x.(starlark.HasAttrs); ok {
		v, err := host.Attr(name)
		if _, absent := err.(starlark.NoSuchAttrError); !absent {
			i.check(err)
		}
		if v != nil {
			return v
		}
	}
	if m := i.wrapperMethod(x, name); m != nil {
		return m
	}
	typeName, ok := nameOfType(x)
	switch {
	case !ok:
		return functionAttribute(x, name)
	case name == "__name__":
		return starlark.String(typeName)
	case typeName == "dict" && name == "fromkeys":
		return &builtin{definition: dictMethods[name], i: i, receiver: x}
	case types[typeName][name] != nil:
		return &builtin{definition: types[typeName][name], i: i, owner: typeName}
	}
	return nil
}

// missingMethods has advice for the methods of Python's types that the subset lacks.
var missingMethods = map[string]string{
	"encode":     "; there are no bytes, and send() and hash() take a string as it is",
	"to_bytes":   "; there are no bytes, so use the number as it is",
	"format_map": "; write format(**mapping)", "translate": "; use replace()", "expandtabs": "; use replace()",
}

func (i *Interpreter) attribute(x value, name string) value {
	v := i.lookUp(x, name)
	if v != nil {
		return v
	}
	if _, has := pythonHas(Plain(x), name); has {
		x = Plain(x)
	}
	i.missingAttribute(x, name)
	var names []string
	if methods := methodsOf(x); methods != nil {
		names = slices.Collect(maps.Keys(methods))
	} else if host, ok := x.(starlark.HasAttrs); ok {
		names = host.AttrNames()
	}
	quoted := Repr(starlark.String(name), quotedMax)
	hint := python.Suggestion(name, names)
	if d, ok := asDict(x); ok && i.get(d, starlark.String(name)) != nil {
		hint = "; did you mean [" + quoted + "]?"
	}
	if basic, has := pythonHas(x, name); has {
		i.abort("AttributeError: the attribute %s of a '%s' object is not supported%s", quoted, TypeName(x), missingMethods[name])
	} else if !basic { // Python may have it
		i.abort("AttributeError: '%s' object has no attribute %s%s", TypeName(x), quoted, hint)
	}
	i.fail("AttributeError: '%s' object has no attribute %s%s", TypeName(x), quoted, hint)
	return nil
}

func (i *Interpreter) setAttribute(x value, name string, v value) {
	if !i.setObjectAttribute(x, name, v) && !is[logger](x) { // a logger ignores its configuration
		const text = "AttributeError: cannot set attribute %s of a '%s' object"
		if basic, _ := pythonHas(x, name); !basic { // Python lets a function or a module have attributes
			i.abort(text, Repr(starlark.String(name), quotedMax), TypeName(x))
		}
		i.fail(text, Repr(starlark.String(name), quotedMax), TypeName(x))
	}
}

// given reports whether an optional argument was given and is not None.
func given(v value) bool { return v != nil && v != starlark.None }

// or returns v, or fallback if v is nil.
func or(v, fallback value) value {
	if v == nil {
		return fallback
	}
	return v
}

func truth(v value) bool { return v != nil && bool(v.Truth()) }

// text returns an argument that must be a string.
func (i *Interpreter) text(v value) string {
	s, ok := Plain(v).(starlark.String)
	if !ok {
		i.typeError("expected a str, not '%s'", TypeName(v))
	}
	return string(s)
}

// integer returns an argument that must be an int or a bool.
func (i *Interpreter) integer(v value) starlark.Int {
	n, ok := asInt(v)
	if !ok {
		i.typeError("'%s' object cannot be interpreted as an integer", TypeName(v))
	}
	return n
}

// size returns an integer argument, clamped to a range that is wider than any
// value's length and fits an int on every platform.
func (i *Interpreter) size(v value) int {
	const limit = 1 << 30
	n := i.integer(v)
	if small, ok := n.Int64(); ok {
		return int(max(-limit, min(small, limit)))
	}
	return n.Sign() * limit
}
