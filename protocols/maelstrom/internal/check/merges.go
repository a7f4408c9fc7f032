package check

import (
	"slices"

	"quorumlab/protocols/internal/trace"
)

// The methods in this file compute what a common wrong way of counting would give, and explain the read if it gives
// just that.

// decrementsIgnored finds that all final reads are the sum of the increments alone. If they differ, some node may have
// counted its own decrements.
func (c *wrongCounter) decrementsIgnored() explanation {
	decrements := slices.DeleteFunc(effective(c.adds), func(add *trace.Op) bool { return delta(add) > 0 })
	if c.dissenter() != nil || !c.lacksExactly(decrements) {
		return explanation{}
	}
	return explanation{
		"Every final read is exactly the sum of the positive additions, so the negative ones are not counted.",
		[]trace.Citation{citeAdd(decrements[0])},
	}
}

// A sentTotal follows the sum of a node's own additions through its messages.
type sentTotal struct {
	sum     int64
	pending []*trace.Op // the additions that are not in sum yet

	peak    int64          // the highest sum that it sent, and at least 0
	highest *trace.Message // the first that had the peak, or nil
	last    *trace.Message // the first that brought the final sum to the node of the read, or nil
}

// peaksKept finds that the read adds up the highest total that each other node ever sent, and not its last.
func (c *wrongCounter) peaksKept() explanation {
	if !slices.ContainsFunc(c.adds, func(add *trace.Op) bool { return delta(add) < 0 }) {
		return explanation{}
	}
	var excess, ownExcess int64
	var e explanation
	totals := c.sentTotals()
	for _, node := range c.run.Nodes {
		t, final := totals[node], total(c.addsAt[node])
		if node == c.read.Node {
			ownExcess = t.peak - final
			continue
		}
		excess += t.peak - final
		if t.peak > final && t.last != nil && (e.hint == "" || c.rightRead(node) != nil) {
			e = c.fallenTotal(node, t)
		}
	}
	if !c.sums.has(c.value-excess) && !c.sums.has(c.value-excess-ownExcess) {
		return explanation{}
	}
	return e
}

func (c *wrongCounter) fallenTotal(node string, t *sentTotal) explanation {
	e := explanation{hint: "The read adds up each node's highest total, not its latest: " +
		"merging with max discards decrements. " +
		"Count increments and decrements separately."}
	e.citations = append(e.citations, landed(t.last.ID,
		"%s receives %s's latest total, %d, but its read still counts %d for %[2]s.",
		t.last.To, node, t.sum, t.peak))
	if right := c.rightRead(node); right != nil {
		e.citations = append(e.citations, c.citeOther(right))
	}
	if t.highest != nil {
		e.citations = append(e.citations, sent(t.highest.ID, "%s sends its total, %d, to %s.", node, t.peak, t.highest.To))
	}
	for _, add := range slices.Backward(effective(c.addsAt[node])) {
		if delta(add) < 0 {
			e.citations = append(e.citations, citeAdd(add))
			break
		}
	}
	return e
}

func (c *wrongCounter) sentTotals() map[string]*sentTotal {
	totals := map[string]*sentTotal{}
	for _, node := range c.run.Nodes {
		totals[node] = &sentTotal{pending: c.addsAt[node]}
	}
	for m := range internalMessages(c.run, 0) {
		t := totals[m.From]
		if t == nil || m.Fate != trace.Delivered {
			continue
		}
		for len(t.pending) > 0 && c.arrival(t.pending[0]) <= m.Sent {
			t.sum += delta(t.pending[0])
			t.pending = t.pending[1:]
		}
		isLast := len(t.pending) == 0 && t.last == nil && m.To == c.read.Node
		isPeak := t.sum > t.peak
		if !isPeak && !isLast || !mentions(m.Body, func(n int64) bool { return n == t.sum }) {
			continue
		}
		if isLast {
			t.last = m
		}
		if isPeak {
			t.peak, t.highest = t.sum, m
		}
	}
	return totals
}
