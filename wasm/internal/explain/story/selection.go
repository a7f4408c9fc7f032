package story

import "strings"

// A selection is a set of a run's changes. It has a byte for each up to the last that it contains, so equal sets are equal strings.
type selection string

const none selection = ""

func (s selection) has(i int) bool { return i < len(s) && s[i] != 0 }

// first returns the earliest change in a selection, or a number above all others.
func (s selection) first() int {
	if s == none {
		return 1 << 30
	}
	return strings.IndexByte(string(s), 1)
}

// last returns the latest change in a selection, or -1.
func (s selection) last() int { return len(s) - 1 }

// indexes returns the changes in a selection, in order.
func (s selection) indexes() (all []int) {
	for i := range len(s) {
		if s.has(i) {
			all = append(all, i)
		}
	}
	return all
}

func (s selection) with(i int) selection {
	return selectWhere(max(len(s), i+1), func(j int) bool { return j == i || s.has(j) })
}

func (s selection) without(i int) selection {
	return selectWhere(len(s), func(j int) bool { return j != i && s.has(j) })
}

// and returns the union of two selections.
func (s selection) and(other selection) selection {
	return selectWhere(max(len(s), len(other)), func(i int) bool { return s.has(i) || other.has(i) })
}

// but returns the changes that another selection lacks.
func (s selection) but(other selection) selection {
	return selectWhere(len(s), func(i int) bool { return s.has(i) && !other.has(i) })
}

// selectWhere returns those of the first n changes that match.
func selectWhere(n int, match func(i int) bool) selection {
	members := make([]byte, n)
	for i := range members {
		if match(i) {
			members[i] = 1
		}
	}
	return selection(strings.TrimRight(string(members), "\x00"))
}
