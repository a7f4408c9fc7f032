package interp

import (
	"math"
	"math/big"

	"go.starlark.net/starlark"
	"go.starlark.net/syntax"
)

// Like numbers.go, this file uses only operations whose results are the same on
// every platform.

func (i *Interpreter) domainError() { i.valueError("math domain error") }

// log returns the logarithm of a number, which may be an int beyond the floats.
func (i *Interpreter) log(x value, base float64) float64 {
	if n, ok := asInt(x); ok && n.Sign() > 0 && !isExactFloat(n) {
		return i.logarithm(precise(0).SetInt(n.BigInt()), base)
	}
	f := i.float(x)
	if f <= 0 {
		i.domainError()
	} else if !isFinite(f) {
		return f
	}
	return i.logarithm(precise(f), base)
}

// exactSum adds numbers without rounding. Infinities and NaNs go to special.
func (i *Interpreter) exactSum(numbers []value) (sum *big.Float, special float64) {
	const floatSpan = 2200 // bits from the smallest float to beyond the largest
	sum = new(big.Float).SetPrec(floatSpan)
	for _, v := range numbers {
		i.charge(2 * bigUnits)
		if n, ok := asInt(v); ok {
			sum.Add(sum, new(big.Float).SetInt(n.BigInt()))
		} else if f := i.float(v); isFinite(f) {
			sum.Add(sum, big.NewFloat(f))
		} else {
			special += f
		}
	}
	return sum, special
}

func (i *Interpreter) floatSum(numbers []value) starlark.Float {
	sum, special := i.exactSum(numbers)
	if special != 0 {
		return starlark.Float(special)
	}
	f, _ := sum.Float64()
	return i.inRange(f)
}

func (i *Interpreter) inRange(f float64) starlark.Float {
	if math.IsInf(f, 0) {
		i.fail("OverflowError: math range error")
	}
	return starlark.Float(f)
}

// falling returns n (n-1) … (n-k+1), divided by k! if unordered.
func (i *Interpreter) falling(n, k starlark.Int, unordered bool) value {
	if n.Sign() < 0 || k.Sign() < 0 {
		i.valueError("the arguments must be non-negative integers")
	}
	rest := n.Sub(k)
	if rest.Sign() < 0 {
		return starlark.MakeInt(0)
	} else if unordered && rest.Sub(k).Sign() < 0 {
		k = rest
	}
	result := starlark.MakeInt(1)
	for m := range i.size(k) {
		i.charge(bigUnits)
		if result = result.Mul(n.Sub(starlark.MakeInt(m))); unordered {
			result = result.Div(starlark.MakeInt(m + 1))
		}
		i.bounded(result)
	}
	return result
}

func (i *Interpreter) gcd(x, y starlark.Int) starlark.Int {
	a, b := x.BigInt(), y.BigInt()
	i.charge(bigUnits + (a.BitLen()+b.BitLen())/8)
	return starlark.MakeBigInt(a.GCD(nil, nil, a, b))
}

// The functions of the module math on floats.
func init() {
	m := library("math")
	for name, f := range map[string]float64{"pi": math.Pi, "tau": 2 * math.Pi, "e": math.E, "inf": math.Inf(1), "nan": math.NaN()} {
		m.constant(name, starlark.Float(f))
	}
	for name, round := range map[string]func(float64) float64{"floor": math.Floor, "ceil": math.Ceil, "trunc": math.Trunc} {
		m.define(name+" x", func(i *Interpreter, a arguments) value {
			if n, ok := asInt(a[0]); ok {
				return n
			}
			return i.truncate(starlark.Float(round(i.float(a[0]))))
		})
	}
	for name, test := range map[string]func(float64) bool{
		"isfinite": isFinite, "isnan": math.IsNaN, "isinf": func(f float64) bool { return math.IsInf(f, 0) },
	} {
		m.define(name+" x", func(i *Interpreter, a arguments) value { return starlark.Bool(test(i.float(a[0]))) })
	}
	m.define("fabs x", func(i *Interpreter, a arguments) value { return starlark.Float(math.Abs(i.float(a[0]))) })
	m.define("copysign x y", func(i *Interpreter, a arguments) value {
		return starlark.Float(math.Copysign(i.float(a[0]), i.float(a[1])))
	})
	m.define("sqrt x", func(i *Interpreter, a arguments) value {
		if i.float(a[0]) < 0 {
			i.domainError()
		}
		return starlark.Float(math.Sqrt(i.float(a[0])))
	})
	m.define("pow x y", func(i *Interpreter, a arguments) value {
		x, y := i.float(a[0]), i.float(a[1])
		if isFinite(x) && isFinite(y) && (x == 0 && y < 0 || x < 0 && y != math.Trunc(y)) {
			i.domainError()
		}
		return i.floatPower(x, y)
	})
	m.define("fmod x y", func(i *Interpreter, a arguments) value {
		x, y := i.float(a[0]), i.float(a[1])
		if y == 0 || math.IsInf(x, 0) {
			i.domainError()
		}
		_, remainder := i.floatDivMod(math.Abs(x), math.Abs(y))
		return starlark.Float(math.Copysign(remainder, x))
	})
	m.define("exp x", func(i *Interpreter, a arguments) value {
		if x := i.float(a[0]); !isFinite(x) {
			return starlark.Float(max(x, 0))
		}
		return i.inRange(i.exponential(i.float(a[0])))
	})
	m.define("log x base?", func(i *Interpreter, a arguments) value {
		y := starlark.Float(i.log(a[0], 0))
		if a[1] == nil {
			return y
		}
		return i.binary(syntax.SLASH, y, starlark.Float(i.log(a[1], 0)))
	})
	m.define("log2 x", func(i *Interpreter, a arguments) value { return starlark.Float(i.log(a[0], 2)) })
	m.define("log10 x", func(i *Interpreter, a arguments) value { return starlark.Float(i.log(a[0], 10)) })
	m.define("fsum seq", func(i *Interpreter, a arguments) value { return i.floatSum(i.elements(a[0])) })
	m.define("isclose a b rel_tol? abs_tol?", func(i *Interpreter, a arguments) value {
		x, y := i.float(a[0]), i.float(a[1])
		relative, absolute := i.float(or(a[2], starlark.Float(1e-9))), i.float(or(a[3], starlark.False))
		if relative < 0 || absolute < 0 {
			i.valueError("tolerances must be non-negative")
		}
		tolerance := max(relative*max(math.Abs(x), math.Abs(y)), absolute)
		return starlark.Bool(x == y || isFinite(x) && isFinite(y) && math.Abs(x-y) <= tolerance)
	})
}

// The functions of the module math on integers.
func init() {
	m := library("math")
	m.define("prod iterable start?", func(i *Interpreter, a arguments) value {
		result := or(a[1], starlark.MakeInt(1))
		for _, v := range i.elements(a[0]) {
			result = i.binary(syntax.STAR, result, v)
		}
		return result
	})
	m.define("gcd *integers", func(i *Interpreter, a arguments) value {
		result := starlark.MakeInt(0)
		for _, v := range a[0].(starlark.Tuple) {
			result = i.gcd(result, i.integer(v))
		}
		return result
	})
	m.define("lcm *integers", func(i *Interpreter, a arguments) value {
		result := starlark.MakeInt(1)
		for _, v := range a[0].(starlark.Tuple) {
			if n := i.gcd(i.integer(v), starlark.MakeInt(0)); result.Sign() != 0 { // its absolute value
				result = i.bounded(result.Mul(n.Div(i.gcd(result, n))))
			}
		}
		return result
	})
	m.define("isqrt n", func(i *Interpreter, a arguments) value {
		z := i.integer(a[0]).BigInt()
		if i.charge(4*bigUnits + z.BitLen()/4); z.Sign() < 0 {
			i.valueError("isqrt() argument must be nonnegative")
		}
		return starlark.MakeBigInt(z.Sqrt(z))
	})
	m.define("factorial n", func(i *Interpreter, a arguments) value { return i.falling(i.integer(a[0]), i.integer(a[0]), false) })
	m.define("comb n k", func(i *Interpreter, a arguments) value { return i.falling(i.integer(a[0]), i.integer(a[1]), true) })
	m.define("perm n k?", func(i *Interpreter, a arguments) value {
		if !given(a[1]) {
			a[1] = a[0]
		}
		return i.falling(i.integer(a[0]), i.integer(a[1]), false)
	})
}

// The module statistics.
func init() {
	define := func(name string, run func(i *Interpreter, data []value) value) {
		library("statistics").define(name+" data weights?", func(i *Interpreter, a arguments) value {
			if given(a[1]) {
				i.fail("%s() takes only the data here; for a weighted mean, use sum()", name)
			}
			data := i.elements(a[0])
			if len(data) == 0 {
				i.fail("StatisticsError: %s requires at least one data point", name)
			}
			return run(i, data)
		})
	}
	define("fmean", func(i *Interpreter, data []value) value { return i.floatSum(data) / starlark.Float(len(data)) })
	define("mean", func(i *Interpreter, data []value) value {
		sum, special := i.exactSum(data)
		if special != 0 {
			return starlark.Float(special)
		}
		i.charge(seriesUnits)
		whole := sum.Quo(sum, big.NewFloat(float64(len(data)))).IsInt()
		for _, v := range data {
			whole = whole && !is[starlark.Float](v)
		}
		if n, _ := sum.Int(nil); whole {
			return starlark.MakeBigInt(n)
		}
		f, _ := sum.Float64()
		return i.inRange(f)
	})
	middle := func(i *Interpreter, data []value) (low, high value) {
		data = i.sorted(starlark.Tuple(data), nil, false)
		return data[(len(data)-1)/2], data[len(data)/2]
	}
	define("median_low", func(i *Interpreter, data []value) value { low, _ := middle(i, data); return low })
	define("median_high", func(i *Interpreter, data []value) value { _, high := middle(i, data); return high })
	define("median", func(i *Interpreter, data []value) value {
		low, high := middle(i, data)
		if len(data)%2 == 1 {
			return low
		}
		return i.binary(syntax.SLASH, i.binary(syntax.PLUS, low, high), starlark.MakeInt(2))
	})
	define("mode", func(i *Interpreter, data []value) value {
		counts := &mapping{kind: counterClass, dict: i.newDict()}
		i.addCounts(syntax.PLUS, counts, starlark.Tuple(data))
		return i.mostCommon(counts)[0].(starlark.Tuple)[0]
	})
}
