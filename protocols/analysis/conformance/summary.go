package conformance

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"
)

// A Tally counts comparisons by verdict.
type Tally struct{ Agree, Differ, Unobserved int }

// Observed returns the number of comparisons that have a value on both sides.
func (t Tally) Observed() int { return t.Agree + t.Differ }

// Tally counts the record's comparisons of some kinds.
func (r *Record) Tally(kinds ...Kind) (t Tally) {
	for _, b := range r.Branches {
		for _, line := range b.Lines {
			for _, c := range line.Comparisons {
				switch {
				case !slices.Contains(kinds, c.Kind):
				case c.Verdict == Agrees:
					t.Agree++
				case c.Verdict == Differs:
					t.Differ++
				default:
					t.Unobserved++
				}
			}
		}
	}
	return t
}

// Label names what is compared: "the latency", "the time until listed c1 i1 becomes no".
func (c Comparison) Label() string {
	switch {
	case c.Subject != "":
		return "the time until " + c.Subject
	case c.Kind == Expectation:
		return "the value"
	}
	return "the " + string(c.Kind)
}

// Range summarizes the real values: "yes", "29.8s to 31.2s", or "yes (4 runs), no (1 run)". It is empty if there are none.
func (c Comparison) Range() string {
	values := slices.Clone(c.Real)
	if !slices.ContainsFunc(values, func(v string) bool { _, ok := magnitude(v); return !ok }) && len(values) > 0 {
		slices.SortFunc(values, func(a, b string) int {
			x, _ := magnitude(a)
			y, _ := magnitude(b)
			return cmp.Compare(x, y)
		})
		return strings.Join(slices.Compact([]string{values[0], values[len(values)-1]}), " to ")
	}
	var parts []string
	for len(values) > 0 {
		value, before := values[0], len(values)
		values = slices.DeleteFunc(values, func(v string) bool { return v == value })
		switch n := before - len(values); n {
		case len(c.Real):
			return value
		case 1:
			parts = append(parts, value+" (1 run)")
		default:
			parts = append(parts, fmt.Sprintf("%s (%d runs)", value, n))
		}
	}
	return strings.Join(parts, ", ")
}

// magnitude reads a duration, a count or a percentage.
func magnitude(value string) (float64, bool) {
	if d, ok := ParseDuration(value); ok {
		return float64(d), true
	}
	v, err := strconv.ParseFloat(strings.TrimSuffix(value, "%"), 64)
	return v, err == nil
}
