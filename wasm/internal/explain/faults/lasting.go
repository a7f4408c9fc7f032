package faults

import (
	"slices"
	"strings"

	"quorumlab/protocols/engine"
)

// pair finds the faults that each repair ends.
func (r *Run) pair() {
	for i := range r.Changes {
		c := &r.Changes[i]
		if !c.Repair {
			c.open = slices.DeleteFunc(slices.Clone(WithoutInternalHolds(c.Lines)), func(line string) bool { return endingOf(line) == "" })
		}
		for j := range r.Changes[:i] {
			if r.Changes[j].endWith(c) && c.Repair {
				c.Ends = append(c.Ends, j)
			}
		}
	}
}

// endWith closes the lines of a fault that a later change ends, and reports whether there are any. A crash ends a pause too.
func (c *Change) endWith(later *Change) bool {
	before := len(c.open)
	c.open = slices.DeleteFunc(c.open, func(line string) bool {
		ends := func(other string) bool {
			crashes := verbOf(line) == "pause" && slices.Contains([]string{"crash", "lose"}, verbOf(other)) && subjectOf(other) == subjectOf(line)
			return crashes || later.Repair && strings.HasPrefix(other+" ", endingOf(line)+" ")
		}
		return !c.expired(line, later.At) && slices.ContainsFunc(later.Lines, ends)
	})
	ended := len(c.open) < before
	c.interrupted = c.interrupted || ended
	return ended
}

// expired reports whether one of a fault's lines is a pause that has ended by itself at a time.
func (c *Change) expired(line string, at engine.Time) bool {
	d, err := engine.ParseDuration(valueOf(line, "for"))
	return err == nil && verbOf(line) == "pause" && c.At+engine.Time(d) <= at
}

// Lasts reports whether the fault with an index is in effect at a time after it.
func (r *Run) Lasts(fault int, at engine.Time) bool {
	c := &r.Changes[fault]
	if slices.ContainsFunc(c.open, func(line string) bool { return !c.expired(line, at) }) {
		return true
	}
	return slices.ContainsFunc(r.Changes, func(later Change) bool { return later.At > at && slices.Contains(later.Ends, fault) })
}

// Renews reports whether the change with an index does everything again that an earlier one did.
func (r *Run) Renews(later, earlier int) bool {
	lacks := func(line string) bool { return !slices.Contains(r.Changes[later].Lines, line) }
	return !slices.ContainsFunc(r.Changes[earlier].Lines, lacks)
}

// HealsNothing reports whether a change only heals a network in which no link is cut. Message loss and latency stay.
// Other repairs may end what no fault's line shows: a node can halt by itself, and a command can break one.
func (c *Change) HealsNothing() bool {
	return len(c.Ends) == 0 && !slices.ContainsFunc(c.Lines, func(line string) bool { return verbOf(line) != "heal" })
}

// endingOf returns how the line begins that ends a fault. It returns "" if the fault has no duration.
func endingOf(line string) string {
	switch verb := verbOf(line); verb {
	case "crash", "lose", "remove":
		return "restart " + subjectOf(line)
	case "pause":
		return "resume " + subjectOf(line)
	case "cut", "isolate", "partition":
		return "heal"
	case "hold":
		return "release"
	case "slow", "skew", "link", "fail":
		return verb + " " + subjectOf(line)
	}
	return ""
}
