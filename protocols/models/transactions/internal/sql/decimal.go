package sql

import (
	"cmp"
	"strconv"
	"strings"
)

// A decimal is a value of type numeric: digits × 10^-scale. Results have the scales that PostgreSQL gives them.
type decimal struct {
	negative bool
	digits   natural
	scale    int
}

// A natural is a number in decimal digits, without leading zeros. Zero is empty.
type natural string

func naturalOf(digits string) natural { return natural(strings.TrimLeft(digits, "0")) }

// digit counts from the right.
func (a natural) digit(i int) int {
	if i >= len(a) {
		return 0
	}
	return int(a[len(a)-1-i] - '0')
}

func (a natural) compare(b natural) int {
	if len(a) != len(b) {
		return cmp.Compare(len(a), len(b))
	}
	return strings.Compare(string(a), string(b))
}

// shift multiplies by 10^n.
func (a natural) shift(n int) natural { return naturalOf(string(a) + strings.Repeat("0", n)) }

// plus returns a + factor × b, which must not be negative. The factor is from -1 to 9.
func (a natural) plus(factor int, b natural) natural {
	sum, carry := make([]byte, max(len(a), len(b))+1), 0
	for i := range sum {
		n := 10 + a.digit(i) + factor*b.digit(i) + carry
		sum[len(sum)-1-i], carry = byte('0'+n%10), n/10-1
	}
	return naturalOf(string(sum))
}

func (a natural) divide(b natural) (quotient, rest natural) {
	digits := make([]byte, len(a))
	for i := range digits {
		rest = naturalOf(string(rest + a[i:i+1]))
		for digits[i] = '0'; rest.compare(b) >= 0; digits[i]++ {
			rest = rest.plus(-1, b)
		}
	}
	return naturalOf(string(digits)), rest
}

// parseDecimal reads a number such as -1.50 or 2e3, in lower case.
func parseDecimal(s string) (d decimal, ok bool) {
	if d.negative = strings.HasPrefix(s, "-"); d.negative || strings.HasPrefix(s, "+") {
		s = s[1:]
	}
	if s == "" || numberSize(s) < len(s) {
		return d, false
	}
	s, exponent, _ := strings.Cut(s, "e")
	whole, fraction, _ := strings.Cut(s, ".")
	d.digits, d.scale = naturalOf(whole+fraction), len(fraction)
	if exponent != "" {
		n, _ := strconv.Atoi(exponent)
		d.scale -= max(-2*MaxLength, min(n, 2*MaxLength)) // beyond this, it has too many digits anyway
	}
	return d.round(max(d.scale, 0)), whole != "" || fraction != ""
}

// decimalOf converts an integer or a numeric value.
func decimalOf(v Datum) decimal {
	if v.Text == "" {
		v.Text = strconv.Itoa(v.N)
	}
	d, _ := parseDecimal(v.Text)
	return d
}

func (d decimal) String() string {
	s := strings.Repeat("0", max(0, d.scale+1-len(d.digits))) + string(d.digits)
	if point := len(s) - d.scale; d.scale > 0 {
		s = s[:point] + "." + s[point:]
	}
	if d.negative && d.digits != "" {
		return "-" + s
	}
	return s
}

func (d decimal) datum() (Datum, Error) {
	if max(len(d.digits), d.scale) > maxDigits {
		return Datum{}, overLimit("a number", maxDigits, "digits")
	}
	return Datum{Text: d.String()}, Error{}
}

// round changes the scale. It rounds half away from zero.
func (d decimal) round(scale int) decimal {
	if drop := d.scale - scale; drop <= 0 {
		d.digits = d.digits.shift(-drop)
	} else {
		d.digits = d.digits[:max(0, len(d.digits)-drop)].plus(d.digits.digit(drop-1)/5, "1")
	}
	d.scale = scale
	return d
}

func aligned(a, b decimal) (decimal, decimal) {
	scale := max(a.scale, b.scale)
	return a.round(scale), b.round(scale)
}

func (d decimal) negated() decimal {
	d.negative = !d.negative
	return d
}

func (d decimal) add(e decimal) decimal {
	if d, e = aligned(d, e); d.digits.compare(e.digits) < 0 {
		d, e = e, d
	}
	factor := 1
	if d.negative != e.negative {
		factor = -1
	}
	d.digits = d.digits.plus(factor, e.digits)
	return d
}

func (d decimal) compare(e decimal) int {
	switch difference := d.add(e.negated()); {
	case difference.digits == "":
		return 0
	case difference.negative:
		return -1
	}
	return 1
}

func (d decimal) multiply(e decimal) decimal {
	product := decimal{negative: d.negative != e.negative, scale: d.scale + e.scale}
	for _, digit := range e.digits {
		product.digits = product.digits.shift(1).plus(int(digit-'0'), d.digits)
	}
	return product
}

// leading returns the weight and value of the first digit in base 10000, the base in which PostgreSQL stores numbers.
func (d decimal) leading() (weight int, digit natural) {
	if d.digits == "" {
		return 0, ""
	}
	exponent := len(d.digits) - 1 - d.scale
	return exponent >> 2, d.digits.shift(3)[:exponent&3+1]
}

// divide gives at least 16 significant digits, as select_div_scale in PostgreSQL's numeric.c does.
func (d decimal) divide(e decimal) decimal {
	weight, first := d.leading()
	divisorWeight, divisorFirst := e.leading()
	if weight -= divisorWeight; first.compare(divisorFirst) <= 0 {
		weight--
	}
	scale := max(16-4*weight, d.scale, e.scale)
	quotient, _ := d.digits.shift(scale + 1 + e.scale - d.scale).divide(e.digits)
	return decimal{d.negative != e.negative, quotient, scale + 1}.round(scale)
}

func (d decimal) remainder(e decimal) decimal {
	d, e = aligned(d, e)
	_, d.digits = d.digits.divide(e.digits)
	return d
}
