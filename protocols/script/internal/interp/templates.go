package interp

import (
	"strings"

	"go.starlark.net/starlark"
)

// interpolate evaluates template % operand.
func (i *Interpreter) interpolate(template string, operand value) string {
	i.chargeBytes(len(template))
	args, ok := operand.(starlark.Tuple)
	if !ok {
		args = starlark.Tuple{operand}
	}
	next := func() value {
		if len(args) == 0 {
			i.typeError("not enough arguments for format string")
		}
		v := args[0]
		args = args[1:]
		return v
	}
	var out strings.Builder
	for {
		literal, rest, found := strings.Cut(template, "%")
		if out.WriteString(literal); !found {
			break
		}
		i.charge(4)
		c := cursor(rest)
		if c.take("%") != 0 {
			out.WriteByte('%')
		} else {
			if c.take("(") != 0 {
				if !isDict(operand) {
					i.typeError("format requires a mapping")
				}
				key, rest, _ := strings.Cut(string(c), ")")
				args, c = starlark.Tuple{i.item(operand, starlark.String(key))}, cursor(rest)
			}
			s := i.percentSpec(&c, next)
			out.WriteString(i.percentField(next(), s))
		}
		template = string(c)
	}
	if len(args) > 0 && !isDict(operand) {
		i.typeError("not all arguments converted during string formatting")
	}
	return out.String()
}

// percentSpec reads what follows a %. next supplies the numbers written as *.
func (i *Interpreter) percentSpec(c *cursor, next func() value) spec {
	s := spec{precision: -1}
	for flag := c.take("-+ #0"); flag != 0; flag = c.take("-+ #0") {
		switch i.charge(1); {
		case flag == '-':
			s.align = '<'
		case flag == '#':
			s.alternate = true
		case flag == '0':
			s.zero = true
		case s.sign != '+':
			s.sign = flag
		}
	}
	number := func() int {
		if c.take("*") != 0 {
			return i.size(next())
		}
		return c.number()
	}
	if s.width = number(); s.width < 0 {
		s.width, s.align = -s.width, '<'
	}
	if c.take(".") != 0 {
		s.precision = max(0, number())
	}
	if s.kind = c.take("srac" + "diuoxX" + "eEfFgG"); s.kind == 0 {
		i.valueError("unsupported or incomplete %% format; write %%%% for a percent sign")
	}
	s.zero = s.zero && s.align == 0
	return s
}

func (i *Interpreter) percentField(v value, s spec) string {
	switch s.kind {
	case 'c':
		if !is[starlark.String](v) {
			v = starlark.String(i.character(v))
		}
	case 's', 'r', 'a':
		v = i.convert(v, string(rune(s.kind)))
	case 'd', 'i', 'u':
		if !isNumber(v) {
			i.typeError("%%%c format: a real number is required, not %s", s.kind, TypeName(v))
		}
		return i.formatInt(i.truncate(v), s, s.precision)
	case 'o', 'x', 'X':
		return i.formatInt(i.integer(v), s, s.precision)
	default:
		return i.formatFloat(i.float(v), s)
	}
	if s.kind, s.zero = 's', false; s.align == 0 {
		s.align = '>'
	}
	return i.formatSpec(v, s)
}

// A formatter evaluates str.format.
type formatter struct {
	i         *Interpreter
	args      starlark.Tuple
	keywords  *starlark.Dict
	automatic int // the index for the next {}
}

// expand replaces the fields of a template, or of a field's own spec.
func (f *formatter) expand(template string, inSpec bool) string {
	f.i.charge(len(template) / 2)
	var out strings.Builder
	for {
		n := strings.IndexAny(template, "{}")
		if n < 0 {
			return out.String() + template
		}
		out.WriteString(template[:n])
		brace, rest := template[n:n+1], template[n+1:]
		if strings.HasPrefix(rest, brace) && !inSpec {
			out.WriteString(brace)
			template = rest[1:]
			continue
		}
		end := closingBrace(rest)
		if brace == "}" || end < 0 {
			f.i.valueError("Single '%s' encountered in format string", brace)
		}
		field, spec, _ := strings.Cut(rest[:end], ":")
		field, conversion, _ := strings.Cut(field, "!")
		v := f.i.convert(f.field(field), conversion)
		if !inSpec {
			spec = f.expand(spec, true)
		}
		out.WriteString(f.i.format(v, spec))
		template = rest[end+1:]
	}
}

func closingBrace(s string) int {
	depth := 0
	for n := range len(s) {
		if s[n] == '{' {
			depth++
		} else if s[n] == '}' {
			if depth--; depth < 0 {
				return n
			}
		}
	}
	return -1
}

// field evaluates a field's name, such as 0, key[1] or node.id.
func (f *formatter) field(name string) (v value) {
	i := f.i
	word := func(ends string) (text string, key value) {
		i.charge(4)
		n := strings.IndexAny(name, ends)
		if n < 0 {
			n = len(name)
		}
		text, name = name[:n], name[n:]
		c := cursor(text)
		if number := c.number(); c == "" && text != "" {
			return text, starlark.MakeInt(number)
		}
		return text, starlark.String(text)
	}
	first, key := word(".[")
	if first == "" {
		key = starlark.MakeInt(f.automatic)
		f.automatic++
	}
	if is[starlark.String](key) {
		v = i.item(f.keywords, key)
	} else if n := i.size(key); n < len(f.args) {
		v = f.args[n]
	} else {
		i.fail("IndexError: Replacement index %d out of range for positional args tuple", n)
	}
	for name != "" {
		isAttribute := name[0] == '.'
		if name = name[1:]; isAttribute {
			attribute, _ := word(".[")
			v = i.attribute(v, attribute)
		} else {
			_, key := word("]")
			v, name = i.item(v, key), strings.TrimPrefix(name, "]")
		}
	}
	return v
}
