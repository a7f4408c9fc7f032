package sql

import (
	"errors"
	"strconv"
	"strings"
)

// input reads a value from text, as the type's input function does.
func (t Type) input(text string) (Datum, Error) {
	s := lower(strings.Trim(text, " \t\n\r\v\f"))
	switch {
	case t.isText():
		return Datum{Text: text}, Error{}
	case t == Boolean:
		for i, spelling := range [...]string{"false", "true", "no", "yes", "off", "on", "0", "1"} {
			if s != "" && s != "o" && strings.HasPrefix(spelling, s) {
				return Datum{N: i % 2}, Error{}
			}
		}
	case t == Numeric:
		if listed("nan inf infinity", strings.TrimLeft(s, "+-")) {
			return Datum{}, Unsupported("the numeric value " + text)
		}
		if d, ok := parseDecimal(s); ok {
			return d.datum()
		}
	default:
		n, err := strconv.Atoi(s)
		if t >= XID && (err != nil || n < 0 || !InRange(n) || s[0] == '0') {
			return Datum{}, Unsupported("the transaction ID " + named(text))
		}
		if err == nil && t.holds(n) {
			return Datum{N: n}, Error{}
		}
		sign := min(1, span(s, func(c byte) bool { return c == '-' || c == '+' }))
		if n, err = strconv.Atoi(s[:sign+span(s[sign:], isDigit)]); errors.Is(err, strconv.ErrRange) || !t.holds(n) { // found before any junk
			return Datum{}, Error{Code: "22003", Message: "value " + named(text) + " is out of range for type " + t.String()}
		}
	}
	return Datum{}, Error{Code: "22P02", Message: "invalid input syntax for type " + t.String() + ": " + named(text)}
}

// cast applies the cast e to a value that isn't NULL.
func (e *Expr) cast(d Datum) (_ Datum, err Error) {
	switch from, to := e.args[0].Type, e.Type; {
	case from.isText():
		d, err = to.input(d.Text)
	case to.isText() && from == Boolean:
		d = Datum{Text: strconv.FormatBool(d.isTrue())}
	case to.isText() || to == Numeric:
		d = Datum{Text: from.print(d)}
	case to == Boolean:
		d = truth(d.isTrue())
	case from == Numeric:
		n, overflow := strconv.Atoi(decimalOf(d).round(0).String())
		if d = (Datum{N: n}); overflow != nil {
			err = outOfRange(to)
		}
	}
	switch {
	case err.Failed():
	case e.Type.isInteger() && !e.Type.holds(d.N):
		err = outOfRange(e.Type)
	case e.size > 0 && e.Type == Numeric:
		return e.fitNumber(decimalOf(d))
	case e.size > 0:
		if runes := []rune(d.Text); len(runes) > e.size {
			if d.Text = string(runes[:e.size]); !e.explicit && strings.Trim(string(runes[e.size:]), " ") != "" {
				err = Error{Code: "22001", Message: "value too long for type character varying(" + strconv.Itoa(e.size) + ")"}
			}
		}
	}
	return d, err
}

func (m modifier) fitNumber(d decimal) (Datum, Error) {
	if d = d.round(m.scale); len(d.digits) <= m.size {
		return d.datum()
	}
	bound := "1"
	if m.size > m.scale {
		bound = "10^" + strconv.Itoa(m.size-m.scale)
	}
	return Datum{}, Error{Code: "22003", Message: "numeric field overflow", Detail: "A field with precision " + strconv.Itoa(m.size) +
		", scale " + strconv.Itoa(m.scale) + " must round to an absolute value less than " + bound + "."}
}
