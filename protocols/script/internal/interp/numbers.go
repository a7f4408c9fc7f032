package interp

import (
	"math"
	"math/big"

	"go.starlark.net/starlark"
	"go.starlark.net/syntax"

	"quorumlab/protocols/script/internal/python"
)

// This file uses only floating-point operations that IEEE 754 defines exactly.
// It avoids math.Pow, whose last bit depends on the platform, and x*y + z, which
// some platforms fuse.

// bigUnits is the cost of an operation on an integer beyond 32 bits, which
// Starlark keeps in a big.Int.
const bigUnits = 8

// asInt returns an int or a bool as an integer.
func asInt(v value) (starlark.Int, bool) {
	switch v := v.(type) {
	case starlark.Int:
		return v, true
	case *Instance:
		return asInt(v.plain)
	case starlark.Bool:
		if v {
			return starlark.MakeInt(1), true
		}
	default:
		return starlark.MakeInt(0), false
	}
	return starlark.MakeInt(0), true
}

func isNumber(v value) bool {
	_, ok := asInt(v)
	return ok || is[starlark.Float](v)
}

func isExactFloat(n starlark.Int) bool {
	small, ok := n.Int64()
	return ok && -1<<53 <= small && small <= 1<<53
}

func isFinite(f float64) bool { return !math.IsInf(f, 0) && !math.IsNaN(f) }

// float returns an argument that must be a number.
func (i *Interpreter) float(v value) float64 {
	if f, ok := v.(starlark.Float); ok {
		return float64(f)
	}
	n, ok := asInt(v)
	if !ok {
		i.typeError("must be real number, not %s", TypeName(v))
	}
	f := float64(i.bounded(n).Float())
	if !isFinite(f) {
		i.fail("OverflowError: int too large to convert to float")
	}
	return f
}

// bounded charges for a large integer, and fails if it is too large.
func (i *Interpreter) bounded(n starlark.Int) starlark.Int {
	if small, ok := n.Int64(); !ok {
		bits := n.BigInt().BitLen()
		i.checkBits(bits)
		i.charge(bigUnits + bits/64)
	} else if small != int64(int32(small)) {
		i.charge(bigUnits / 2)
	}
	return n
}

func (i *Interpreter) checkBits(bits int) {
	if bits > python.IntBitsMax {
		i.abort("OverflowError: an integer may have at most %d bits; reduce it with %%", python.IntBitsMax)
	}
}

// arithmetic returns x op y, or nil if that is not an operation on numbers.
func (i *Interpreter) arithmetic(op syntax.Token, x, y value) value {
	a, xIsInt := asInt(x)
	b, yIsInt := asInt(y)
	switch {
	case xIsInt && yIsInt:
		result := i.integerArithmetic(op, a, b)
		if (op == syntax.AMP || op == syntax.PIPE || op == syntax.CIRCUMFLEX) && is[starlark.Bool](x) && is[starlark.Bool](y) {
			return result.Truth()
		}
		return result
	case isNumber(x) && isNumber(y):
		return i.floatArithmetic(op, i.float(x), i.float(y))
	}
	return nil
}

// byZero has the errors of the operators that divide, for integers and for floats.
var byZero = [syntax.STARSTAR + 1][2]string{
	syntax.SLASH:      {"division by zero", "float division by zero"},
	syntax.SLASHSLASH: {"integer division or modulo by zero", "float floor division by zero"},
	syntax.PERCENT:    {"integer modulo by zero", "float modulo"},
}

func (i *Interpreter) integerArithmetic(op syntax.Token, x, y starlark.Int) value {
	x, y = i.bounded(x), i.bounded(y)
	if y.Sign() == 0 && byZero[op][0] != "" {
		i.fail("ZeroDivisionError: %s", byZero[op][0])
	}
	var z starlark.Int
	switch op {
	case syntax.PLUS:
		z = x.Add(y)
	case syntax.MINUS:
		z = x.Sub(y)
	case syntax.STAR:
		z = x.Mul(y)
	case syntax.SLASHSLASH:
		z = x.Div(y)
	case syntax.PERCENT:
		z = x.Mod(y)
	case syntax.AMP:
		z = x.And(y)
	case syntax.PIPE:
		z = x.Or(y)
	case syntax.CIRCUMFLEX:
		z = x.Xor(y)
	case syntax.SLASH:
		return i.divide(x, y)
	case syntax.STARSTAR:
		if y.Sign() < 0 {
			return i.floatPower(i.float(x), i.float(y))
		}
		return i.integerPower(x, y)
	default:
		if y.Sign() < 0 {
			i.valueError("negative shift count")
		}
		i.charge(bigUnits)
		if by := uint(min(i.size(y), python.IntBitsMax+1)); op == syntax.LTLT {
			z = x.Lsh(by)
		} else {
			z = x.Rsh(by)
		}
	}
	return i.bounded(z)
}

func (i *Interpreter) divide(x, y starlark.Int) value {
	if isExactFloat(x) && isExactFloat(y) {
		return x.Float() / y.Float()
	}
	i.charge(4 * bigUnits)
	f, _ := new(big.Float).SetPrec(53).Quo(new(big.Float).SetInt(x.BigInt()), new(big.Float).SetInt(y.BigInt())).Float64()
	if !isFinite(f) {
		i.fail("OverflowError: integer division result too large for a float")
	}
	return starlark.Float(f)
}

func (i *Interpreter) integerPower(x, y starlark.Int) value {
	exponent, result := y.BigInt(), starlark.MakeInt(1)
	i.charge(bigUnits + exponent.BitLen())
	for bit := exponent.BitLen() - 1; bit >= 0; bit-- {
		if result = i.bounded(result.Mul(result)); exponent.Bit(bit) == 1 {
			result = i.bounded(result.Mul(x))
		}
	}
	return result
}

// modularPower evaluates pow(x, y, modulus).
func (i *Interpreter) modularPower(x, y, modulus starlark.Int) value {
	if modulus.Sign() == 0 {
		i.valueError("pow() 3rd argument cannot be 0")
	}
	m, exponent := modulus.BigInt(), y.BigInt()
	words := 1 + m.BitLen()/64
	i.charge((bigUnits + exponent.BitLen()) * (4 + words*words/2))
	z := new(big.Int).Exp(x.Mod(starlark.MakeBigInt(m.Abs(m))).BigInt(), exponent, m)
	if z == nil {
		i.valueError("base is not invertible for the given modulus")
	}
	return starlark.MakeBigInt(z).Mod(modulus)
}

func (i *Interpreter) floatArithmetic(op syntax.Token, x, y float64) value {
	if y == 0 && byZero[op][1] != "" {
		i.fail("ZeroDivisionError: %s", byZero[op][1])
	}
	switch op {
	case syntax.PLUS:
		return starlark.Float(x + y)
	case syntax.MINUS:
		return starlark.Float(x - y)
	case syntax.STAR:
		return starlark.Float(x * y)
	case syntax.SLASH:
		return starlark.Float(x / y)
	case syntax.SLASHSLASH:
		quotient, _ := i.floatDivMod(x, y)
		return starlark.Float(quotient)
	case syntax.PERCENT:
		_, remainder := i.floatDivMod(x, y)
		return starlark.Float(remainder)
	case syntax.STARSTAR:
		return i.floatPower(x, y)
	}
	return nil
}

func (i *Interpreter) floatDivMod(x, y float64) (quotient, remainder float64) {
	_, high := math.Frexp(x)
	_, low := math.Frexp(y)
	i.charge(max(0, high-low)) // math.Mod takes a step for each bit of the quotient
	remainder = math.Mod(x, y)
	exact := (x - remainder) / y
	if remainder == 0 {
		remainder = math.Copysign(0, y)
	} else if (y < 0) != (remainder < 0) {
		remainder, exact = remainder+y, exact-1
	}
	if exact == 0 {
		return math.Copysign(0, x/y), remainder
	}
	if quotient = math.Floor(exact); exact-quotient > 0.5 {
		quotient++
	}
	return quotient, remainder
}

func (i *Interpreter) floatPower(x, y float64) value {
	whole, fraction := math.Modf(math.Abs(y))
	switch {
	case x == 0 && y < 0 && isFinite(y):
		i.fail("ZeroDivisionError: 0.0 cannot be raised to a negative power")
	case x == 0, !isFinite(x), !isFinite(y):
		return starlark.Float(math.Pow(x, y)) // only special cases, which are exact
	case x < 0 && fraction != 0:
		i.abort("ValueError: a negative number cannot be raised to a fractional power; there are no complex numbers")
	}
	// Each bit of the exponent contributes a repeated square or square root. The
	// extra precision leaves the result correctly rounded in all but rare cases.
	const precision, squareUnits, rootUnits = 128, 10, 150
	result := big.NewFloat(1).SetPrec(precision)
	for square := big.NewFloat(x).SetPrec(precision); whole > 0; square.Mul(square, square) {
		i.charge(squareUnits)
		var half float64
		if whole, half = math.Modf(whole / 2); half != 0 {
			result.Mul(result, square)
		}
	}
	root := big.NewFloat(x).SetPrec(precision)
	for n := 0; fraction != 0 && n < precision && !result.IsInf(); n++ {
		i.charge(rootUnits)
		root.Sqrt(root)
		var bit float64
		if bit, fraction = math.Modf(fraction * 2); bit != 0 {
			result.Mul(result, root)
		}
	}
	if y < 0 {
		result.Quo(big.NewFloat(1), result)
	}
	f, _ := result.Float64()
	if !isFinite(f) {
		i.fail("OverflowError: the result is too large for a float")
	}
	return starlark.Float(f)
}
