package check

import (
	"maps"
	"slices"
	"strings"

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

// A maxCounter is a node that keeps one number, and merges it with another node's by taking the maximum.
type maxCounter struct {
	count int64
	known map[string]int64 // the sum of each node's additions that a correct node would know of; copied before it changes
}

func (m maxCounter) add(node string, delta int64) maxCounter {
	known := map[string]int64{}
	maps.Copy(known, m.known)
	known[node] += delta
	return maxCounter{m.count + delta, known}
}

// merge also returns the count that a correct node would have.
func (m maxCounter) merge(other maxCounter) (merged maxCounter, right int64) {
	merged = maxCounter{max(m.count, other.count), map[string]int64{}}
	maps.Copy(merged.known, m.known)
	for node, sum := range other.known {
		merged.known[node] = max(merged.known[node], sum)
	}
	for _, sum := range merged.known {
		right += sum
	}
	return merged, right
}

// totalsMerged replays the run with a maxCounter for each node, and finds that this gives the read.
func (c *wrongCounter) totalsMerged() explanation {
	deltas := map[int]int64{}
	for _, add := range c.adds {
		deltas[add.Request] = delta(add)
	}
	var e explanation
	nodes := map[string]maxCounter{}
	inFlight := map[int]maxCounter{}
	messages := c.run.Messages
	for i, step := range c.run.Steps[:c.departure(c.read)+1] {
		own := nodes[step.Host]
		if received, ok := inFlight[step.Message]; ok && e.hint != "" {
			nodes[step.Host] = maxCounter{count: max(own.count, received.count)}
		} else if ok {
			merged, right := own.merge(received)
			if merged.count < right {
				e = mergedTotals(c.run.Message(step.Message), own.count, received.count, right)
			}
			nodes[step.Host] = merged
		} else if d := deltas[step.Message]; d != 0 && step.Kind == recording.Receive {
			nodes[step.Host] = own.add(step.Host, d)
		}
		delete(inFlight, step.Message)
		for ; len(messages) > 0 && messages[0].Sent == i; messages = messages[1:] {
			m, sender := &messages[0], nodes[messages[0].From]
			arrives := m.Fate == trace.Delivered && namesNode(m.From) && namesNode(m.To)
			if arrives && mentions(m.Body, func(n int64) bool { return n == sender.count }) {
				inFlight[m.ID] = sender
			}
		}
	}
	if nodes[c.read.Node].count != c.value {
		return explanation{}
	}
	return e
}

func namesNode(host string) bool { return strings.HasPrefix(host, "n") }

func mergedTotals(m *trace.Message, own, received, right int64) explanation {
	return explanation{
		"The read is exactly what results if each node keeps one total and merges with max, which discards concurrent additions. " +
			"Keep a separate count for each node.",
		[]trace.Citation{
			sent(m.ID, "%s sends its total, %d, to %s.", m.From, received, m.To),
			landed(m.ID, "%s's own total is %d. The two nodes' additions sum to %d, but the maximum of their totals is %d.",
				m.To, own, right, max(own, received)),
		},
	}
}
