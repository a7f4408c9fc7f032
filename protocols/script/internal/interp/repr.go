package interp

import (
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"
	"unicode/utf8"

	"go.starlark.net/starlark"
)

// Repr returns Python's repr(v), cut with "…" if it is longer than limit bytes.
// Its time is bounded by the limit, and v may contain itself.
func Repr(v starlark.Value, limit int) string {
	p := printer{limit: max(limit, 0)}
	p.print(v, 0)
	return cut(string(p.out), p.limit)
}

func cut(s string, limit int) string {
	if len(s) <= limit {
		return s
	}
	for limit > 0 && !utf8.RuneStart(s[limit]) {
		limit--
	}
	return s[:limit] + "…"
}

func (i *Interpreter) repr(v value) string {
	p := printer{i: i, limit: math.MaxInt32}
	p.print(v, 0)
	return string(p.out)
}

func (i *Interpreter) str(v value) string {
	if s, ok := v.(starlark.String); ok {
		i.chargeBytes(len(s))
		return string(s)
	}
	if s, ok := i.objectText(v, "__str__"); ok {
		return s
	}
	return i.repr(v)
}

// convert applies an f-string's conversion: "r", "s", "a" or "" for none.
func (i *Interpreter) convert(v value, conversion string) value {
	switch conversion {
	case "":
		return v
	case "s":
		return starlark.String(i.str(v))
	case "r":
		return starlark.String(i.repr(v))
	case "a":
		p := printer{i: i, limit: math.MaxInt32, ascii: true}
		p.print(v, 0)
		return starlark.String(p.out)
	}
	i.valueError("unknown conversion specifier %s", cut(conversion, quotedMax))
	return nil
}

// A printer stops at its limit, or when its interpreter's budget runs out.
type printer struct {
	i     *Interpreter // nil if nothing is charged
	out   []byte
	limit int
	ascii bool
	open  []value // the lists and dicts being printed
}

func (p *printer) full() bool { return len(p.out) > p.limit }

func (p *printer) charge(units int) {
	if p.i != nil {
		p.i.charge(units)
	}
}

func (p *printer) write(s string) { p.out = append(p.out, s...) }

func (p *printer) print(v value, depth int) {
	p.charge(5)
	if p.i != nil {
		p.i.checkDepth(depth)
	} else if depth > depthMax {
		p.write("…")
		return
	}
	if c := classOf(v); c != nil {
		p.object(v, c, depth)
		return
	}
	switch x := v.(type) {
	case starlark.String:
		p.quote(string(x))
	case starlark.Float:
		p.charge(bigUnits)
		p.write(floatRepr(float64(x)))
	case starlark.Tuple:
		if len(x) == 1 {
			p.container(x, "(", ",)", depth)
		} else {
			p.container(x, "(", ")", depth)
		}
	case *starlark.List:
		p.container(x, "[", "]", depth)
	case *starlark.Dict:
		p.container(x, "{", "}", depth)
	case *starlark.Set:
		if x.Len() == 0 {
			p.write("set()")
		} else {
			p.container(x, "{", "}", depth)
		}
	case printable:
		x.print(p, depth)
	default:
		s := v.String()
		p.charge(len(s) / 2)
		p.write(s)
	}
}

func (p *printer) container(v starlark.Iterable, open, end string, depth int) {
	p.write(open)
	defer p.write(end)
	if !is[starlark.Tuple](v) {
		if slices.Contains(p.open, value(v)) {
			p.write("...")
			return
		}
		p.open = append(p.open, v)
		defer func() { p.open = p.open[:len(p.open)-1] }()
	}
	separator := ""
	next := func(element value) bool {
		if p.write(separator); !p.full() {
			p.print(element, depth+1)
		}
		separator = ", "
		return !p.full()
	}
	if d, ok := v.(*starlark.Dict); ok {
		d.Entries()(func(key, element value) bool {
			next(key)
			separator = ": "
			return next(element)
		})
	} else {
		starlark.Elements(v)(next)
	}
}

func (p *printer) quote(s string) {
	p.charge(len(s) / 2)
	if len(s) > p.limit {
		s = s[:min(len(s), p.limit+utf8.UTFMax)]
	}
	quote := '\''
	if strings.Contains(s, "'") && !strings.Contains(s, `"`) {
		quote = '"'
	}
	p.out = append(p.out, byte(quote))
	for _, r := range s {
		switch {
		case p.full():
			return
		case r == quote, r == '\\':
			p.out = append(p.out, '\\', byte(r))
		case r == '\n', r == '\r', r == '\t':
			p.out = append(p.out, '\\', "nrt"[strings.IndexRune("\n\r\t", r)])
		case strconv.IsPrint(r) && (r < utf8.RuneSelf || !p.ascii):
			p.out = utf8.AppendRune(p.out, r)
		default:
			p.charge(4)
			format := `\U%08x`
			if r <= 0xff {
				format = `\x%02x`
			} else if r <= 0xffff {
				format = `\u%04x`
			}
			p.out = fmt.Appendf(p.out, format, r)
		}
	}
	p.out = append(p.out, byte(quote))
}

func floatRepr(f float64) string {
	switch size := math.Abs(f); {
	case math.IsNaN(f):
		return "nan"
	case math.IsInf(f, 1):
		return "inf"
	case math.IsInf(f, -1):
		return "-inf"
	case size != 0 && (size < 1e-4 || size >= 1e16):
		return strconv.FormatFloat(f, 'e', -1, 64)
	case f == math.Trunc(f):
		return strconv.FormatFloat(f, 'f', -1, 64) + ".0"
	}
	return strconv.FormatFloat(f, 'f', -1, 64)
}
