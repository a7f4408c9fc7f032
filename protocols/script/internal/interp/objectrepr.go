package interp

import (
	"slices"
	"strings"

	"go.starlark.net/starlark"
)

// objectText calls __repr__, __str__ or __format__.
func (i *Interpreter) objectText(x value, name string, args ...value) (text string, ok bool) {
	result := i.callSpecial(x, name, args...)
	if result == nil {
		return "", false
	}
	s, ok := Plain(result).(starlark.String)
	if !ok {
		i.typeError("%s returned non-string (type %s)", name, TypeName(result))
	}
	i.chargeBytes(len(s))
	return string(s), true
}

// object prints a value that has a class. Without an interpreter, it calls no methods.
func (p *printer) object(x value, c *Class, depth int) {
	if i := p.i; i != nil {
		i.nesting += depth
		text, ok := i.objectText(x, "__repr__")
		if i.nesting -= depth; ok {
			p.text(text)
			return
		}
	}
	instance, _ := x.(*Instance)
	switch {
	case is[Object](x):
		p.write(x.String())
	case c.record.isTuple():
		p.fields(c.name, c.record.names, x.(starlark.Tuple), depth)
	case instance.member != nil:
		p.write("<" + c.name + "." + instance.member.name + ": ")
		p.print(instance.member.value, depth+1)
		p.write(">")
	case instance.plain != nil:
		p.print(instance.plain, depth+1)
	case c.record != nil && p.i == nil && instance.fields.Len() <= p.limit:
		r := instance.Reduce()
		p.fields(c.qualified, r.Fields, r.Parts, depth)
	default:
		p.write("<" + c.fullName() + " object>")
	}
}

// text writes the result of a __repr__.
func (p *printer) text(s string) {
	p.charge(len(s) / 2)
	if !p.ascii {
		p.write(s)
		return
	}
	for _, r := range s {
		if r < 0x80 {
			p.write(string(r))
		} else {
			escaped := printer{limit: p.limit, ascii: true}
			escaped.quote(string(r))
			p.write(strings.Trim(string(escaped.out), "'"))
		}
	}
}

// fields prints Name(a=1, b=2).
func (p *printer) fields(class string, names []string, values []value, depth int) {
	p.charge(len(class) / 2)
	p.write(class + "(")
	for n := 0; n < len(names) && !p.full(); n++ {
		if n > 0 {
			p.write(", ")
		}
		p.charge(len(names[n]) / 2)
		p.write(names[n] + "=")
		p.print(values[n], depth+1)
	}
	p.write(")")
}

// fieldsRepr returns Name(a=1, b=2), or "..." if x is being printed already.
func (i *Interpreter) fieldsRepr(x value, class string, names []string, values []value) value {
	if instance, ok := x.(*Instance); ok {
		if slices.Contains(i.printing, instance) {
			return starlark.String("...")
		}
		i.printing = append(i.printing, instance)
		defer func() { i.printing = i.printing[:len(i.printing)-1] }()
	}
	p := printer{i: i, limit: StepBudget * bytesPerUnit}
	p.fields(class, names, values, 0)
	return starlark.String(p.out)
}
