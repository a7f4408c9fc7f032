package interp

import (
	"math"
	"math/big"
	"math/bits"
	"strconv"
	"strings"
	"unicode"
	"unicode/utf16"
	"unicode/utf8"

	"go.starlark.net/starlark"
	"go.starlark.net/syntax"

	"quorumlab/protocols/script/internal/python"
)

// The built-in functions and methods that compute or convert numbers.
func init() {
	functions.define("abs x", func(i *Interpreter, a arguments) value {
		if result := i.callSpecial(a[0], "__abs__"); result != nil {
			return result
		}
		if f, ok := a[0].(starlark.Float); ok {
			return starlark.Float(math.Abs(float64(f)))
		}
		n, ok := asInt(a[0])
		if !ok {
			i.typeError("bad operand type for abs(): '%s'", TypeName(a[0]))
		} else if n.Sign() < 0 {
			return i.unary(syntax.MINUS, n)
		}
		return n
	})
	functions.define("divmod x y", func(i *Interpreter, a arguments) value {
		return starlark.Tuple{i.binary(syntax.SLASHSLASH, a[0], a[1]), i.binary(syntax.PERCENT, a[0], a[1])}
	})
	functions.define("pow base exp mod?", func(i *Interpreter, a arguments) value {
		if given(a[2]) {
			return i.modularPower(i.integer(a[0]), i.integer(a[1]), i.integer(a[2]))
		}
		return i.binary(syntax.STARSTAR, a[0], a[1])
	})
	functions.define("round number ndigits?", func(i *Interpreter, a arguments) value { return i.round(a[0], a[1]) })
	functions.define("bool x?", func(i *Interpreter, a arguments) value { return starlark.Bool(truth(a[0])) })
	functions.define("int x? base?", func(i *Interpreter, a arguments) value {
		x := or(i.callSpecial(a[0], "__int__"), or(Plain(a[0]), starlark.False))
		if a[1] != nil || is[starlark.String](x) {
			return i.parseInt(i.text(x), i.size(or(a[1], starlark.MakeInt(10))))
		}
		if !isNumber(x) {
			i.typeError("int() argument must be a string or a number, not '%s'", TypeName(x))
		}
		return i.truncate(x)
	})
	functions.define("float x?", func(i *Interpreter, a arguments) value {
		x := or(i.callSpecial(a[0], "__float__"), or(Plain(a[0]), starlark.False))
		if s, ok := x.(starlark.String); ok {
			return i.parseFloat(string(s))
		}
		if !isNumber(x) {
			i.typeError("float() argument must be a string or a number, not '%s'", TypeName(x))
		}
		return starlark.Float(i.float(x))
	})
	for name, spec := range map[string]string{"bin": "#b", "oct": "#o", "hex": "#x"} {
		functions.define(name+" x", func(i *Interpreter, a arguments) value {
			return starlark.String(i.format(i.integer(a[0]), spec))
		})
	}
	functions.define("chr i", func(i *Interpreter, a arguments) value { return starlark.String(i.character(a[0])) })
	functions.define("ord c", func(i *Interpreter, a arguments) value {
		s := i.text(a[0])
		if n := i.length(s); n != 1 {
			i.typeError("ord() expected a character, but string of length %d found", n)
		}
		r, _ := utf8.DecodeRuneInString(s)
		return starlark.MakeInt(int(r))
	})
	intMethods.define("bit_length self", func(i *Interpreter, a arguments) value {
		return starlark.MakeInt(i.bounded(i.integer(a[0])).BigInt().BitLen())
	})
	intMethods.define("bit_count self", func(i *Interpreter, a arguments) value {
		ones := 0
		for _, word := range i.bounded(i.integer(a[0])).BigInt().Bits() {
			ones += bits.OnesCount(uint(word))
		}
		return starlark.MakeInt(ones)
	})
	floatMethods.define("is_integer self", func(i *Interpreter, a arguments) value {
		f := i.float(a[0])
		return starlark.Bool(isFinite(f) && f == math.Trunc(f))
	})
}

func (i *Interpreter) character(code value) string {
	r := rune(i.size(code))
	if utf16.IsSurrogate(r) {
		i.fail("%s is the code of a surrogate, which strings cannot hold", Repr(code, quotedMax))
	} else if !utf8.ValidRune(r) {
		i.valueError("%s is not the code of a character", Repr(code, quotedMax))
	}
	return string(r)
}

// truncate converts a number to an integer, rounding toward zero.
func (i *Interpreter) truncate(x value) starlark.Int {
	if n, ok := asInt(x); ok {
		return n
	}
	switch f := i.float(x); {
	case math.IsNaN(f):
		i.valueError("cannot convert float NaN to integer")
	case math.IsInf(f, 0):
		i.fail("OverflowError: cannot convert float infinity to integer")
	case math.Abs(f) < 1<<62:
		return i.bounded(starlark.MakeInt64(int64(f)))
	}
	z, _ := big.NewFloat(i.float(x)).Int(nil)
	return i.bounded(starlark.MakeBigInt(z))
}

// withoutUnderscores removes the underscores that separate digits.
func withoutUnderscores(s string) string {
	if strings.HasPrefix(s, "_") || strings.HasSuffix(s, "_") || strings.Contains(s, "__") {
		return s
	}
	return strings.ReplaceAll(s, "_", "")
}

func (i *Interpreter) parseInt(s string, base int) value {
	if base != 0 && (base < 2 || base > 36) {
		i.valueError("int() base must be >= 2 and <= 36, or 0")
	}
	i.charge(bigUnits + len(s))
	digits := withoutUnderscores(strings.ToLower(strings.TrimSpace(s)))
	i.checkBits(len(digits) - len("-0b"))
	unsigned := strings.TrimLeft(digits, "+-")
	radix := base
	if len(unsigned) > 2 && unsigned[0] == '0' {
		if c := unsigned[1]; base == 16 && c == 'x' || base == 8 && c == 'o' || base == 2 && c == 'b' {
			radix = 0 // SetString reads the prefix
		}
	}
	z, ok := new(big.Int).SetString(digits, radix)
	if !ok {
		i.refuseOtherDigits(s)
		i.valueError("invalid literal for int() with base %d: %s", base, Repr(starlark.String(s), quotedMax))
	}
	return i.bounded(starlark.MakeBigInt(z))
}

// refuseOtherDigits is for a string that did not parse as a number, but might in Python.
func (i *Interpreter) refuseOtherDigits(s string) {
	if strings.ContainsFunc(s, func(r rune) bool { return r > unicode.MaxASCII && unicode.IsDigit(r) }) {
		i.fail("digits other than 0 to 9 are not supported in a number")
	}
}

// slowFloatUnits is the cost of a decimal conversion for which strconv may need
// its slow path.
const slowFloatUnits = 50

func (i *Interpreter) parseFloat(s string) value {
	i.charge(slowFloatUnits + len(s))
	f, err := strconv.ParseFloat(withoutUnderscores(strings.TrimSpace(s)), 64)
	if err != nil && f == 0 || strings.ContainsAny(s, "xX") {
		i.refuseOtherDigits(s)
		i.valueError("could not convert string to float: %s", Repr(starlark.String(s), quotedMax))
	}
	i.chargeMagnitude(f)
	return starlark.Float(f)
}

// chargeMagnitude charges for converting a very large or small float to or from decimal.
func (i *Interpreter) chargeMagnitude(f float64) {
	_, exponent := math.Frexp(f)
	i.charge(max(exponent, -exponent))
}

// round rounds half to even, on the exact value of a float.
func (i *Interpreter) round(x, ndigits value) value {
	if !isNumber(x) {
		i.typeError("round() needs a number, not '%s'", TypeName(x))
	}
	n, isInt := asInt(x)
	if !given(ndigits) {
		if isInt {
			return n
		}
		return i.truncate(starlark.Float(math.RoundToEven(i.float(x))))
	}
	digits := i.size(ndigits)
	switch {
	case isInt && digits >= 0:
		return n
	case isInt:
		return i.bounded(i.roundInteger(n, -digits, false))
	}
	f := i.float(x)
	const digitsMax = 330 // more than any float has after the point
	switch {
	case !isFinite(f), digits > digitsMax:
		return x
	case digits < 0:
		rounded := i.roundInteger(i.truncate(starlark.Float(math.Abs(f))), -digits, f != math.Trunc(f))
		return starlark.Float(math.Copysign(i.float(rounded), f))
	}
	return i.parseFloat(i.decimal(f, 'f', digits))
}

// roundInteger rounds n, or a little more than n, to a multiple of 10**zeros.
func (i *Interpreter) roundInteger(n starlark.Int, zeros int, more bool) starlark.Int {
	zeros = min(zeros, python.IntBitsMax/3)
	i.charge(4*bigUnits + zeros)
	one, unit := starlark.MakeInt(1), starlark.MakeBigInt(new(big.Int).Exp(big.NewInt(10), big.NewInt(int64(zeros)), nil))
	quotient, remainder := n.Div(unit), n.Mod(unit)
	if above := remainder.Add(remainder).Sub(unit).Sign(); above > 0 || above == 0 && (more || quotient.And(one).Sign() != 0) {
		quotient = quotient.Add(one)
	}
	return quotient.Mul(unit)
}
