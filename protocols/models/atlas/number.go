package atlas

import (
	"math/bits"
	"strconv"
	"strings"
)

// A Number is a fixed-point value in millionths, or noData, which Atlas represents as NaN.
type Number int64

const (
	one       Number = 1_000_000
	noData    Number = -1 << 63
	maxNumber Number = 1<<63 - 1
)

// String formats the number without trailing zeros.
func (n Number) String() string {
	if n == noData {
		return "nothing"
	}
	sign, u := "", uint64(n)
	if n < 0 {
		sign, u = "-", uint64(-n)
	}
	text := sign + strconv.FormatUint(u/uint64(one), 10)
	if part := u % uint64(one); part > 0 {
		text += "." + strings.TrimRight(strconv.FormatUint(part+uint64(one), 10)[1:], "0")
	}
	return text
}

// short formats the number with at most two decimal places.
func (n Number) short() string {
	if n == noData {
		return "–"
	}
	return (Number(scaled(int64(n), 1, 10_000)) * 10_000).String()
}

// parseNumber parses a decimal number as String formats it.
func parseNumber(s string) (Number, bool) {
	digits, minus := strings.CutPrefix(s, "-")
	whole, part, point := strings.Cut(digits, ".")
	if whole == "" || len(whole) > 12 || len(part) > 6 || point && part == "" {
		return 0, false
	}
	all := whole + part + "000000"[len(part):]
	n := int64(0)
	for i := range len(all) {
		if all[i] < '0' || all[i] > '9' {
			return 0, false
		}
		n = n*10 + int64(all[i]-'0')
	}
	if minus {
		n = -n
	}
	return Number(n), true
}

// scaled returns a·b÷c, rounded to the nearest integer and saturating on overflow. c must not be 0.
func scaled(a, b, c int64) int64 {
	minus := a < 0 != (b < 0) != (c < 0)
	x, y, z := abs(a), abs(b), abs(c)
	hi, lo := bits.Mul64(x, y)
	lo, carry := bits.Add64(lo, z/2, 0)
	if hi += carry; hi >= z {
		return signed(uint64(maxNumber), minus)
	}
	q, _ := bits.Div64(hi, lo, z)
	return signed(min(q, uint64(maxNumber)), minus)
}

func abs(x int64) uint64 {
	if x < 0 {
		return uint64(-x)
	}
	return uint64(x)
}

func signed(x uint64, minus bool) int64 {
	if minus {
		return -int64(x)
	}
	return int64(x)
}
