package export

import (
	"strconv"
	"strings"
)

func decimal(n int64) string { return strconv.FormatInt(n, 10) }

// thousandths formats n/1000 with three decimals. n must not be negative.
func thousandths(n int64) string { return decimal(n/1000) + "." + decimal(1000 + n%1000)[1:] }

// hex64 formats n as 16 hexadecimal digits.
func hex64(n uint64) string {
	s := strconv.FormatUint(n, 16)
	return "0000000000000000"[len(s):] + s
}

// quoted returns a JSON string. s must be printable UTF-8, as run.text returns it.
func quoted(s string) string {
	return `"` + strings.ReplaceAll(strings.ReplaceAll(s, `\`, `\\`), `"`, `\"`) + `"`
}

// jsLength counts UTF-16 code units, as JavaScript and Excel do.
func jsLength(s string) (n int) {
	for _, c := range s {
		if n++; c > 0xffff {
			n++
		}
	}
	return n
}
