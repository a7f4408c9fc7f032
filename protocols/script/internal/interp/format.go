package interp

import (
	"math"
	"strconv"
	"strings"
	"unicode/utf8"

	"go.starlark.net/starlark"
)

// A spec is a format specification: [[fill]align][sign][#][0][width][grouping][.precision][kind].
type spec struct {
	fill                        string
	align, sign, grouping, kind byte // 0 if absent
	alternate, zero             bool
	width, precision            int // precision is -1 if absent
}

// A cursor is the unread part of a format.
type cursor string

// take consumes and returns the next byte if it is one of set, and otherwise returns 0.
func (c *cursor) take(set string) byte {
	if *c == "" || strings.IndexByte(set, (*c)[0]) < 0 {
		return 0
	}
	b := (*c)[0]
	*c = (*c)[1:]
	return b
}

// number consumes digits. A number too large for any budget is clamped.
func (c *cursor) number() (n int) {
	for d := c.take("0123456789"); d != 0; d = c.take("0123456789") {
		n = min(n*10+int(d-'0'), 100*StepBudget)
	}
	return n
}

// format evaluates format(v, text).
func (i *Interpreter) format(v value, text string) string {
	if classOf(v) != nil {
		if s, ok := i.objectText(v, "__format__", starlark.String(text)); ok {
			return s
		}
	}
	if text == "" {
		return i.str(v)
	}
	i.charge(4 + len(text))
	const alignments = "<>^="
	s := spec{precision: -1}
	_, n := utf8.DecodeRuneInString(text)
	c := cursor(text[n:])
	if s.align = c.take(alignments); s.align != 0 {
		s.fill = text[:n]
	} else {
		c = cursor(text)
		s.align = c.take(alignments)
	}
	s.sign, s.alternate, s.zero = c.take("+- "), c.take("#") != 0, c.take("0") != 0
	s.width, s.grouping = c.number(), c.take(",_")
	if c.take(".") != 0 {
		s.precision = c.number()
	}
	if s.kind = c.take("sbcdoxXneEfFgG%"); strings.HasPrefix(string(c), "z") {
		i.fail("the format option z is not supported; add 0.0 to the rounded number instead")
	} else if c != "" {
		i.valueError("invalid format specifier %s", Repr(starlark.String(text), quotedMax))
	}
	return i.formatSpec(v, s)
}

func (i *Interpreter) formatSpec(v value, s spec) string {
	kindIn := func(kinds string) bool { return s.kind == 0 || strings.IndexByte(kinds, s.kind) >= 0 }
	n, isInt := asInt(v)
	switch text, isText := v.(starlark.String); {
	case isText && kindIn("s"):
		if s.precision >= 0 {
			text = i.substring(text, &slice{stop: starlark.MakeInt(s.precision)}).(starlark.String)
		}
		return i.pad("", string(text), s, '<')
	case isInt && kindIn("bcdoxXn"):
		if s.precision >= 0 {
			i.valueError("precision not allowed in integer format specifier")
		}
		return i.formatInt(n, s, 0)
	case isNumber(v) && kindIn("eEfFgGn%"):
		return i.formatFloat(i.float(v), s)
	case isText, isNumber(v):
		i.valueError("Unknown format code '%c' for object of type '%s'", s.kind, TypeName(v))
	}
	i.typeError("unsupported format string passed to %s.__format__; convert it first with !s or str()", TypeName(v))
	return ""
}

// pad aligns prefix+body in the width of s.
func (i *Interpreter) pad(prefix, body string, s spec, defaultAlign byte) string {
	if s.fill == "" {
		if s.fill = " "; s.zero {
			s.fill = "0"
		}
	}
	if s.align == 0 {
		s.align = defaultAlign
	}
	n := max(0, s.width-len(prefix)-i.length(body))
	i.chargeBytes(len(body) + 2*product(n, len(s.fill)))
	switch s.align {
	case '<':
		return prefix + body + strings.Repeat(s.fill, n)
	case '^':
		return strings.Repeat(s.fill, n/2) + prefix + body + strings.Repeat(s.fill, n-n/2)
	case '=':
		return prefix + strings.Repeat(s.fill, n) + body
	}
	return strings.Repeat(s.fill, n) + prefix + body
}

// padNumber adds the sign, separators between groups of digits, and padding.
func (i *Interpreter) padNumber(negative bool, prefix, digits, rest string, s spec, group int) string {
	if negative {
		prefix = "-" + prefix
	} else if s.sign == '+' || s.sign == ' ' {
		prefix = string(rune(s.sign)) + prefix
	}
	if s.grouping != 0 && digits != "" {
		if room := s.width - len(prefix) - len(rest); s.zero && s.align == 0 {
			digits = i.pad("", digits, spec{fill: "0", width: room - (room-1)/(group+1)}, '>')
		}
		i.charge(len(digits))
		var grouped []byte
		for n := range len(digits) {
			if n > 0 && (len(digits)-n)%group == 0 {
				grouped = append(grouped, s.grouping)
			}
			grouped = append(grouped, digits[n])
		}
		digits = string(grouped)
	}
	if s.zero {
		return i.pad(prefix, digits+rest, s, '=')
	}
	return i.pad(prefix, digits+rest, s, '>')
}

func (i *Interpreter) formatInt(n starlark.Int, s spec, minDigits int) string {
	base, group, prefix := 10, 3, ""
	switch s.kind {
	case 'c':
		return i.pad("", i.character(n), s, '>')
	case 'b':
		base = 2
	case 'o':
		base = 8
	case 'x', 'X':
		base = 16
	}
	if base != 10 {
		if group = 4; s.alternate {
			prefix = "0" + string(rune(s.kind))
		}
	}
	z := n.BigInt()
	i.charge(bigUnits + z.BitLen()/4)
	digits := i.pad("", z.Abs(z).Text(base), spec{fill: "0", width: minDigits}, '>')
	if s.kind == 'X' {
		digits = strings.ToUpper(digits)
	}
	return i.padNumber(n.Sign() < 0, prefix, digits, "", s, group)
}

// decimal is strconv.FormatFloat, charged.
func (i *Interpreter) decimal(f float64, kind byte, precision int) string {
	i.charge(slowFloatUnits + precision)
	i.chargeMagnitude(f)
	return strconv.FormatFloat(f, kind, precision, 64)
}

func (i *Interpreter) formatFloat(f float64, s spec) string {
	size, precision, suffix := math.Abs(f), s.precision, ""
	if precision < 0 {
		precision = 6
	}
	if s.kind == '%' {
		size, suffix = size*100, "%"
	}
	var text string
	switch {
	case !isFinite(size), s.kind == 0 && s.precision < 0:
		text = floatRepr(size)
	case s.kind == 'f', s.kind == 'F', s.kind == '%':
		text = i.decimal(size, 'f', precision)
	case s.kind == 'e', s.kind == 'E':
		text = i.decimal(size, 'e', precision)
	default:
		text = i.general(size, max(precision, 1), s)
	}
	if 'A' <= s.kind && s.kind <= 'Z' {
		text = strings.ToUpper(text)
	}
	rest := strings.TrimLeft(text, "0123456789")
	return i.padNumber(math.Signbit(f) && !math.IsNaN(f), "", text[:len(text)-len(rest)], rest+suffix, s, 3)
}

// general formats a float to a number of significant digits, as the kind g does.
func (i *Interpreter) general(f float64, digits int, s spec) string {
	mantissa, power, _ := strings.Cut(i.decimal(f, 'e', digits-1), "e")
	exponent, _ := strconv.Atoi(power)
	power = "e" + power
	fixedBelow := digits
	if s.kind == 0 {
		fixedBelow-- // leaves room for a digit after the point
	}
	if -4 <= exponent && exponent < fixedBelow {
		mantissa, power = i.decimal(f, 'f', digits-1-exponent), ""
	}
	if !s.alternate && strings.Contains(mantissa, ".") {
		mantissa = strings.TrimSuffix(strings.TrimRight(mantissa, "0"), ".")
	}
	if s.kind == 0 && power == "" && !strings.Contains(mantissa, ".") {
		mantissa += ".0"
	}
	return mantissa + power
}
