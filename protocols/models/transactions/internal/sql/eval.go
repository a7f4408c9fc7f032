package sql

import (
	"math"
	"strings"
	"unicode/utf8"
)

// An evaluator computes expressions. After an error, every result is NULL.
type evaluator struct {
	row, excluded Row
	group         []Row // what aggregates range over
	session       Session
	err           Error // the first
}

func (v *evaluator) fail(err Error) {
	if !v.err.Failed() {
		v.err = err
	}
}

func (v *evaluator) checked(d Datum, err Error) Datum {
	if v.fail(err); v.err.Failed() {
		return null()
	}
	return d
}

func (v *evaluator) eval(e *Expr) Datum {
	switch e.op {
	case opConstant:
		return e.value
	case opColumn:
		if e.excluded {
			return e.read(&v.excluded)
		}
		return e.read(&v.row)
	case opAnd, opOr:
		decisive := truth(e.op == opOr)
		result := truth(e.op == opAnd)
		for _, arg := range e.args {
			if d := v.eval(arg); d == decisive {
				return d
			} else if d.Null {
				result = d
			}
		}
		return result
	case opIn:
		return v.member(e)
	case opDistinct:
		a, b := v.eval(e.args[0]), v.eval(e.args[1])
		return truth(a.Null != b.Null || !a.Null && e.args[0].Type.compare(a, b) != 0)
	case opIs:
		d := v.eval(e.args[0])
		return truth(e.name == "true" && d.isTrue() || e.name == "false" && d.isFalse() || d.Null && (e.name == "null" || e.name == "unknown"))
	case opCase:
		args := e.args
		for ; len(args) > 1; args = args[2:] {
			if v.eval(args[0]).isTrue() {
				return v.eval(args[1])
			}
		}
		return v.eval(args[0])
	case opChoice:
		return v.choose(e)
	case opAggregate:
		return v.aggregate(e)
	}
	var args [2]Datum
	for i, arg := range e.args {
		args[i] = v.eval(arg)
	}
	if args[0].Null || args[1].Null || v.err.Failed() {
		return null()
	}
	return v.checked(v.apply(e, args[0], args[1]))
}

// apply computes a strict operator or function on arguments that aren't NULL.
func (v *evaluator) apply(e *Expr, a, b Datum) (Datum, Error) {
	switch e.op {
	case opCast:
		return e.cast(a)
	case opNot:
		return truth(a.isFalse()), Error{}
	case opCompare:
		return truth(strings.IndexByte(e.name, "<=>"[1+e.args[0].Type.compare(a, b)]) >= 0), Error{}
	case opArithmetic:
		return arithmetic(e.Type, e.name, a, b)
	}
	switch e.name {
	case "||":
		a.Text += b.Text
	case "~~", "!~~", "~~*", "!~~*":
		if strings.HasSuffix(e.name, "*") {
			a.Text, b.Text = lower(a.Text), lower(b.Text)
		}
		if (len(b.Text)-len(strings.TrimRight(b.Text, `\`)))%2 == 1 {
			return a, Unsupported("a LIKE pattern that ends with a backslash")
		}
		a = truth(like([]rune(a.Text), []rune(b.Text)) != (e.name[0] == '!'))
	case "-", "abs":
		if e.name == "-" || e.Type.compare(a, Datum{}) < 0 {
			return arithmetic(e.Type, "-", Datum{}, a)
		}
	case "round":
		if b.N < -maxDigits || b.N > maxDigits {
			return a, overLimit("a number", maxDigits, "digits")
		}
		return decimalOf(a).round(b.N).round(max(b.N, 0)).datum()
	case "length":
		a = Datum{N: utf8.RuneCountInString(a.Text)}
	case "lower":
		a.Text = lower(a.Text)
	case "upper":
		a.Text = upper(a.Text)
	case "current_setting":
		text, err := v.session.Setting(lower(a.Text))
		return Datum{Text: text}, err
	case "txid_current", "pg_current_xact_id":
		a.N = v.session.TransactionID()
	case "nextval":
		a.N = v.session.NextValue(e.column)
	}
	return a, Error{}
}

func (v *evaluator) member(e *Expr) (result Datum) {
	left := v.eval(e.args[0])
	for _, arg := range e.args[1:] {
		if d := v.eval(arg); d.Null || left.Null {
			result = null()
		} else if e.args[0].Type.compare(left, d) == 0 {
			return truth(true)
		}
	}
	return result
}

func (v *evaluator) choose(e *Expr) Datum {
	result := v.eval(e.args[0])
	for _, arg := range e.args[1:] {
		if e.name == "coalesce" && !result.Null {
			break
		}
		switch d := v.eval(arg); {
		case d.Null:
		case e.name == "nullif":
			if !result.Null && e.Type.compare(result, d) == 0 {
				result = null()
			}
		case result.Null || e.name == "greatest" && e.Type.compare(d, result) > 0 || e.name == "least" && e.Type.compare(d, result) < 0:
			result = d
		}
	}
	return result
}

func arithmetic(t Type, operator string, a, b Datum) (Datum, Error) {
	if (operator == "/" || operator == "%") && t.compare(b, Datum{}) == 0 {
		return a, Error{Code: "22012", Message: "division by zero"}
	}
	if t == Numeric {
		x, y := decimalOf(a), decimalOf(b)
		switch operator {
		case "+":
			return x.add(y).datum()
		case "-":
			return x.add(y.negated()).datum()
		case "*":
			return x.multiply(y).datum()
		case "/":
			return x.divide(y).datum()
		}
		return x.remainder(y).datum()
	}
	x, y := a.N, b.N
	n, overflow := 0, false
	switch operator {
	case "+":
		n = x + y
		overflow = n < x != (y < 0)
	case "-":
		n = x - y
		overflow = n > x != (y < 0)
	case "*":
		n = x * y
		overflow = x != 0 && (n/x != y || x == -1 && y == math.MinInt)
	case "/":
		n, overflow = x/y, x == math.MinInt && y == -1
	default:
		n = x % y
	}
	if overflow || !t.holds(n) {
		return a, outOfRange(t)
	}
	return Datum{N: n}, Error{}
}

// like matches text against a pattern. After a mismatch, it lets the last % take one more character.
func like(text, pattern []rune) bool {
	retryText, retryPattern := -1, 0
	for i, j := 0, 0; i < len(text) || j < len(pattern); {
		if j < len(pattern) && pattern[j] == '%' {
			j++
			retryText, retryPattern = i, j
			continue
		}
		if i < len(text) && j < len(pattern) {
			wildcard := pattern[j] == '_'
			if pattern[j] == '\\' {
				j++
			}
			if wildcard || pattern[j] == text[i] {
				i, j = i+1, j+1
				continue
			}
		}
		if retryText < 0 || retryText == len(text) {
			return false
		}
		retryText++
		i, j = retryText, retryPattern
	}
	return true
}
