package engine

import (
	"strconv"
	"strings"
)

// Readable formats the duration for prose: "250 µs", "1.5 ms", "9.02 s", "2 min 5 s", "3 h 20 min". It rounds toward zero, so
// use String for text that is parsed or hashed.
func (d Duration) Readable() string {
	size, s := magnitude(int64(d)), sign(int64(d))
	switch {
	case size == 0:
		return "0 ms"
	case size < uint64(Millisecond):
		return s + strconv.FormatUint(size, 10) + " µs"
	case size < uint64(Second):
		return s + per1000(size) + " ms"
	case size < uint64(Minute):
		return s + per1000(size/1000) + " s"
	case size < uint64(Hour):
		return s + twoUnits(size/uint64(Second), " min", " s")
	}
	return s + twoUnits(size/uint64(Minute), " h", " min")
}

// Rounded truncates the duration to what prose needs: hundredths of a second from 1 s on, and milliseconds from 10 ms on.
func (d Duration) Rounded() Duration {
	switch size := max(d, -d); {
	case size >= Second:
		return d - d%(10*Millisecond)
	case size >= 10*Millisecond:
		return d - d%Millisecond
	}
	return d
}

// per1000 formats n/1000 without trailing zeros.
func per1000(n uint64) string { return strings.TrimSuffix(milliseconds(n), "ms") }

// twoUnits formats a count of the small unit, of which the large one has 60.
func twoUnits(n uint64, large, small string) string {
	s := strconv.FormatUint(n/60, 10) + large
	if n%60 > 0 {
		s += " " + strconv.FormatUint(n%60, 10) + small
	}
	return s
}
