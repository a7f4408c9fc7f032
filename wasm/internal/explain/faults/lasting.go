package faults

import (
	"slices"
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/sim"
)

// pair finds the faults that each repair ends.
func (r *Run) pair() {
	for i := range r.Changes {
		c := &r.Changes[i]
		if !c.Repair {
			c.open = leftOpen(c.Lines)
		}
		for j := range r.Changes[:i] {
			if r.Changes[j].endWith(c) && c.Repair {
				c.Ends = append(c.Ends, j)
			}
		}
	}
}

// leftOpen returns the lines of one change whose faults outlast it. An incident can crash a node and restart it at once.
func leftOpen(lines []string) (open []string) {
	for i, line := range lines {
		if lasts(line) && !endedBy(line, lines[i+1:], false) {
			open = append(open, line)
		}
	}
	return open
}

// endWith closes the lines of a fault that a later change ends, and reports whether it ends any, wholly or in part.
func (c *Change) endWith(later *Change) (ended bool) {
	c.open = slices.DeleteFunc(c.open, func(line string) bool {
		if c.expired(line, later.At) {
			return false
		}
		whole := endedBy(line, later.Lines, later.Repair)
		inPart := later.Repair && verbOf(later.Lines[0]) == "heal" && (verbOf(line) == "isolate" || verbOf(line) == "partition")
		ended = ended || whole || inPart
		return whole
	})
	if ended {
		c.repairedAt = later.At
	}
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
	return c.repairedAt > at || slices.ContainsFunc(c.open, func(line string) bool { return !c.expired(line, at) })
}

// Over reports whether the fault with an index has ended by a time. A single command has, once it was given. Nothing is known to end a
// setting, a new node or a load without a limit.
func (r *Run) Over(fault int, at engine.Time) bool {
	c := &r.Changes[fault]
	if load, repeats := c.Command.(sim.Load); repeats {
		return 0 < load.Until && load.Until < at
	}
	canEnd := slices.ContainsFunc(c.Lines, lasts) || slices.ContainsFunc(c.Lines, isBrief)
	return canEnd && c.At < at && !r.Lasts(fault, at)
}

// Renews reports whether the change with an index does everything again that an earlier one did.
func (r *Run) Renews(later, earlier int) bool {
	lacks := func(line string) bool {
		line, _, _ = strings.Cut(line, " disk=") // how a node crashes makes no difference here
		return !slices.Contains(r.Changes[later].Lines, line)
	}
	return !slices.ContainsFunc(r.Changes[earlier].Lines, lacks)
}

// HealsNothing reports whether a change only heals a network in which no link is cut. Message loss and latency stay.
// Other repairs may end what no fault's line shows: a node can halt by itself, and a command can break one.
func (c *Change) HealsNothing() bool {
	return len(c.Ends) == 0 && !slices.ContainsFunc(c.Lines, func(line string) bool { return verbOf(line) != "heal" })
}

// lasts reports whether a line's fault is in effect until something ends it.
func lasts(line string) bool {
	return slices.Contains([]string{"crash", "lose", "remove", "pause", "cut", "isolate", "partition", "hold", "slow", "skew", "link", "fail", "manual"}, verbOf(line))
}

// isBrief reports whether a line concerns one command, message, timer or decision, or only chance.
func isBrief(line string) bool {
	return slices.Contains([]string{"command", "drop", "duplicate", "delay", "deliver", "fire", "decide", "choose", "reseed"}, verbOf(line))
}

// endedBy reports whether one of some later lines ends a fault. isRepair says that they all restore something.
func endedBy(fault string, later []string, isRepair bool) bool {
	return slices.ContainsFunc(later, func(line string) bool {
		return ends(line, fault, isRepair || engine.IsRepair(engine.Moment{Name: verbOf(line)}))
	})
}

// ends reports whether a later line ends the whole fault of another. A crash ends a pause too.
func ends(later, fault string, isRepair bool) bool {
	verb, sameNode := verbOf(later), subjectOf(later) == subjectOf(fault)
	if !isRepair {
		return verbOf(fault) == "pause" && sameNode && (verb == "crash" || verb == "lose")
	}
	switch verbOf(fault) {
	case "crash", "lose":
		return verb == "restart" && sameNode
	case "pause":
		return verb == "resume" && sameNode
	case "cut", "isolate", "partition":
		return later == "heal" || verb == "heal" && verbOf(fault) == "cut" && hasArguments(fault, later)
	case "hold":
		return verb == "release" && hasArguments(fault, later)
	case "link":
		return verb == "link" && hasArguments(fault, strings.TrimSuffix(normalLink(later), " both=true"))
	}
	return verb == verbOf(fault) && sameNode
}

// hasArguments reports whether a line has all arguments of another, in any order.
func hasArguments(line, other string) bool {
	words := strings.Fields(line)
	return !slices.ContainsFunc(strings.Fields(other)[1:], func(word string) bool { return !slices.Contains(words, word) })
}
