package value

import (
	"math"
	"strconv"
	"strings"
	"unicode/utf8"
)

// Unlimited is a limit that no value reaches.
const Unlimited = math.MaxInt32

// Repr formats the value as Python does, but without calling a __repr__. If that takes more than limit bytes, it is cut and ends in "…".
func (v Value) Repr(limit int) string {
	if v == "" {
		return "None"
	}
	p := printer{Reader: Reader{Rest: v.Expand()}, limit: limit}
	p.value()
	return Shorten(string(p.b), limit)
}

// Str is Repr, but a string is not quoted.
func (v Value) Str(limit int) string {
	if s, ok := v.Text(); ok {
		return Shorten(s, limit)
	}
	return v.Repr(limit)
}

// Shorten cuts a text that has more than limit bytes between two characters, and adds "…".
func Shorten(s string, limit int) string {
	if len(s) <= limit {
		return s
	}
	for limit > 0 && !utf8.RuneStart(s[limit]) {
		limit--
	}
	return s[:limit] + "…"
}

type printer struct {
	Reader
	b     []byte
	limit int
}

func (p *printer) write(s string) { p.b = append(p.b, s...) }

func (p *printer) value() {
	switch t := p.Next(); t.Tag {
	case None:
		p.write("None")
	case False:
		p.write("False")
	case True:
		p.write("True")
	case Int:
		p.b = strconv.AppendInt(p.b, t.Int, 10)
	case Float:
		s := strings.ToLower(strings.TrimPrefix(strconv.FormatFloat(t.Float, 'g', -1, 64), "+"))
		if p.write(s); !strings.ContainsAny(s, ".en") {
			p.write(".0")
		}
	case BigInt:
		p.write(t.Text)
	case String:
		p.quote(t.Text)
	case Object:
		p.object(t)
	default:
		p.container(t)
	}
}

func (p *printer) container(t Token) {
	if t.Tag == Set && t.Int == 0 {
		p.write("set()")
		return
	}
	brackets := "()[]{}{}"[2*(t.Tag-Tuple):]
	p.write(brackets[:1])
	for i := 0; i < t.Items() && len(p.b) <= p.limit; i++ {
		if t.Tag == Dict && i%2 == 1 {
			p.write(": ")
		} else if i > 0 {
			p.write(", ")
		}
		p.value()
	}
	if t.Tag == Tuple && t.Int == 1 {
		p.write(",")
	}
	p.write(brackets[1:2])
}

func (p *printer) object(t Token) {
	h, n := Head(t.Text), t.parts()
	_, name, fields := h.Names()
	if h.Shape() != Wrapper {
		p.write(name)
	}
	switch shape := h.Shape(); {
	case shape == Wrapper:
		p.value()
		n = 0
	case shape == Named:
	case shape == Member || shape == MixedMember:
		p.write("." + fields[0])
	case n == 0 && shape == FrozenSet:
		p.write("()")
	case shape >= Sequence:
		tag := shape.container()
		if tag == Dict {
			n /= 2
		}
		p.write("(")
		p.container(Token{Tag: tag, Int: int64(n)})
		p.write(")")
		n = 0
	default:
		p.write("(")
		for i := 0; n > 0 && len(p.b) <= p.limit; i, n = i+1, n-1 {
			if i > 0 {
				p.write(", ")
			}
			if i < len(fields) {
				p.write(fields[i] + "=")
			}
			p.value()
		}
		p.write(")")
	}
	for n += t.Items() - t.parts(); n > 0 && len(p.b) <= p.limit; n-- { // what is not shown
		p.Value()
	}
}

func (p *printer) quote(s string) {
	const hex = "0123456789abcdef"
	p.write("'")
	for i := 0; i < len(s) && len(p.b) <= p.limit; i++ {
		switch c := s[i]; {
		case c == '\'' || c == '\\':
			p.b = append(p.b, '\\', c)
		case c == '\n':
			p.write(`\n`)
		case c < ' ' || c == 0x7f:
			p.b = append(p.b, '\\', 'x', hex[c>>4], hex[c&15])
		default:
			p.b = append(p.b, c)
		}
	}
	p.write("'")
}
