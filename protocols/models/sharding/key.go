package sharding

import (
	"cmp"
	"strings"

	"quorumlab/protocols/engine/order"
)

// before reports whether key a sorts before b. Numbers come first, in numeric order, then other keys, ignoring case.
func before(a, b string) bool { return compare(a, b) < 0 }

func compare(a, b string) int {
	x, y := isNumber(a), isNumber(b)
	switch {
	case x != y && x:
		return -1
	case x != y:
		return 1
	case x:
		return cmp.Or(cmp.Compare(len(a), len(b)), cmp.Compare(a, b))
	}
	return cmp.Or(cmp.Compare(strings.ToLower(a), strings.ToLower(b)), cmp.Compare(a, b))
}

// isNumber reports whether a key is a decimal number without leading zeros. "" counts as one, so that it sorts first.
func isNumber(key string) bool {
	return strings.Trim(key, "0123456789") == "" && (len(key) < 2 || key[0] != '0')
}

// sorted returns the non-empty keys, sorted and deduplicated.
func sorted(keys []string) []string {
	s := append([]string(nil), keys...)
	order.Sort(len(s), func(i, j int) bool { return before(s[i], s[j]) }, func(i, j int) { s[i], s[j] = s[j], s[i] })
	n := 0
	for _, key := range s {
		if key != "" && (n == 0 || key != s[n-1]) {
			s[n] = key
			n++
		}
	}
	return s[:n]
}
