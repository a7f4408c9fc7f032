package check

import (
	"slices"

	"quorumlab/protocols/internal/recording"
	"quorumlab/protocols/maelstrom/internal/trace"
)

// The methods in this file compute what a common wrong way of counting would give, and explain the read if it gives just that.

// decrementsIgnored finds that the read is the sum of the increments alone.
func (c *wrongCounter) decrementsIgnored() explanation {
	decrements := slices.DeleteFunc(effective(c.adds), func(add *trace.Op) bool { return delta(add) > 0 })
	if !c.lacksExactly(decrements) {
		return explanation{}
	}
	return explanation{
		"The read is exactly the sum of the positive additions, so the negative ones are not counted.",
		[]trace.Citation{citeAdd(decrements[0])},
	}
}

// peaksKept finds that the read adds up the highest total that each other node ever sent, and not its last.
func (c *wrongCounter) peaksKept() explanation {
	var excess, ownExcess int64
	var e explanation
	for _, node := range c.run.Nodes {
		peak, highest, last := c.peakTotal(node)
		final := total(c.addsAt[node])
		if node == c.read.Node {
			ownExcess = peak - final
			continue
		}
		excess += peak - final
		if peak <= final || last == nil || e.hint != "" {
			continue
		}
		e.hint = "The read adds up each node's highest total, not its latest: merging with max discards decrements. " +
			"Count increments and decrements separately."
		e.citations = append(e.citations, landed(last.ID, "%s's total has fallen to %d, and it tells %s.", node, final, last.To))
		if highest != nil {
			e.citations = append(e.citations, sent(highest.ID, "%s sends its total, %d, to %s.", node, peak, highest.To))
		}
	}
	if !c.sums.has(c.value-excess) && !c.sums.has(c.value-excess-ownExcess) {
		return explanation{}
	}
	return e
}

// peakTotal returns the highest sum of its own additions that a node sent, at least 0, with the first message that had it. It also
// returns the first message that brought the node's final sum to the node of the read. Both messages can be nil.
func (c *wrongCounter) peakTotal(node string) (peak int64, highest, last *trace.Message) {
	var sum int64
	adds := c.addsAt[node]
	for m := range internalMessages(c.run, 0) {
		if m.From != node || m.Fate != trace.Delivered {
			continue
		}
		for ; len(adds) > 0 && c.arrival(adds[0]) <= m.Sent; adds = adds[1:] {
			sum += delta(adds[0])
		}
		isLast := len(adds) == 0 && last == nil && m.To == c.read.Node
		if sum <= peak && !isLast || !mentions(m.Body, func(n int64) bool { return n == sum }) {
			continue
		}
		if isLast {
			last = m
		}
		if sum > peak {
			peak, highest = sum, m
		}
	}
	return peak, highest, last
}

// totalsMerged finds that the read is what results if each node keeps one number, and takes the maximum with those it receives.
func (c *wrongCounter) totalsMerged() explanation {
	deltas := map[int]int64{}
	for _, add := range c.adds {
		deltas[add.Request] = delta(add)
	}
	var e explanation
	counts := map[string]int64{}
	unshared := map[string]int64{} // what a node has added since it last sent its count
	carried := map[int]int64{}     // the counts in messages that are in flight
	messages := c.run.Messages
	for i, step := range c.run.Steps[:c.departure(c.read)+1] {
		count, isCount := carried[step.Message]
		delete(carried, step.Message)
		if own := counts[step.Host]; step.Kind == recording.Receive && isCount {
			if unshared[step.Host] != 0 && count >= own && e.hint == "" {
				e = mergedTotals(c.run.Message(step.Message), own, count, unshared[step.Host])
			}
			counts[step.Host] = max(own, count)
		} else if step.Kind == recording.Receive {
			counts[step.Host] += deltas[step.Message]
			unshared[step.Host] += deltas[step.Message]
		}
		for ; len(messages) > 0 && messages[0].Sent == i; messages = messages[1:] {
			m := &messages[0]
			if slices.Contains(c.run.Nodes, m.To) && slices.Contains(c.run.Nodes, m.From) &&
				mentions(m.Body, func(n int64) bool { return n == counts[m.From] }) {
				carried[m.ID] = counts[m.From]
				unshared[m.From] = 0
			}
		}
	}
	if counts[c.read.Node] != c.value {
		return explanation{}
	}
	return e
}

func mergedTotals(m *trace.Message, own, received, unshared int64) explanation {
	return explanation{
		"The read is exactly what results if each node keeps one total and merges with max, which discards concurrent additions. " +
			"Keep a separate count for each node.",
		[]trace.Citation{
			sent(m.ID, "%s sends its total, %d, to %s.", m.From, received, m.To),
			landed(m.ID, "%s's total is %d, with %d that %s has not seen. The maximum, %d, drops that.", m.To, own, unshared, m.From, received),
		},
	}
}
