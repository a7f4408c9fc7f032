package interp

import (
	"math"
	"math/big"
)

// Go's math.Log and math.Exp differ between platforms in the last bit. These
// functions sum series in extra precision instead, so their results are the same
// everywhere, and correctly rounded in all but rare cases.

const (
	seriesBits  = 96
	seriesUnits = 300
)

func precise(f float64) *big.Float { return big.NewFloat(f).SetPrec(seriesBits) }

var ln2 = logNearOne(precise(2))

// logNearOne returns ln x as 2 atanh((x-1)/(x+1)), for x between 1/2 and 2.
func logNearOne(x *big.Float) *big.Float {
	power := precise(0).Sub(x, precise(1))
	power.Quo(power, precise(0).Add(x, precise(1)))
	square, sum, term := precise(0).Mul(power, power), precise(0), precise(0)
	for n := 1.0; power.Sign() != 0 && power.MantExp(nil) > sum.MantExp(nil)-seriesBits; n += 2 {
		sum.Add(sum, term.Quo(power, big.NewFloat(n)))
		power.Mul(power, square)
	}
	return sum.Add(sum, sum)
}

// naturalLog returns ln x for a finite x > 0.
func naturalLog(x *big.Float) *big.Float {
	fraction := new(big.Float)
	exponent := x.MantExp(fraction)
	if fraction.Cmp(big.NewFloat(0.75)) < 0 {
		fraction.SetMantExp(fraction, 1)
		exponent--
	}
	whole := precise(float64(exponent))
	return whole.Add(whole.Mul(whole, ln2), logNearOne(fraction))
}

// logarithm returns the logarithm of a finite x > 0. A base of 0 stands for e.
func (i *Interpreter) logarithm(x *big.Float, base float64) float64 {
	i.charge(seriesUnits)
	y := naturalLog(x)
	if base != 0 {
		i.charge(seriesUnits)
		y.Quo(y, naturalLog(precise(base)))
	}
	f, _ := y.Float64()
	return f
}

// exponential returns e**x for a finite x.
func (i *Interpreter) exponential(x float64) float64 {
	i.charge(seriesUnits)
	x = max(-1000, min(x, 1000)) // beyond the range of a float
	doublings := math.Round(x / math.Ln2)
	rest := precise(doublings)
	rest.Sub(precise(x), rest.Mul(rest, ln2))
	sum, term := precise(1), precise(1)
	for n := 1.0; term.Sign() != 0 && term.MantExp(nil) > -seriesBits; n++ {
		sum.Add(sum, term.Quo(term.Mul(term, rest), big.NewFloat(n)))
	}
	f, _ := sum.SetMantExp(sum, int(doublings)).Float64()
	return f
}
