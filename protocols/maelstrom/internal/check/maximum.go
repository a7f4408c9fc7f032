package check

import (
	"maps"

	"quorumlab/protocols/internal/recording"
	"quorumlab/protocols/internal/trace"
)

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

func mergedTotals(m *trace.Message, own, received, right int64) explanation {
	return explanation{
		"The read is exactly what results if each node keeps one total and merges with max, " +
			"which discards concurrent additions. Keep a separate count for each node.",
		[]trace.Citation{
			sent(m.ID, "%s sends its total, %d, to %s.", m.From, received, m.To),
			landed(m.ID, "%s's own total is %d. The two nodes' additions sum to %d, but the maximum of their totals is %d.",
				m.To, own, right, max(own, received)),
		},
	}
}
