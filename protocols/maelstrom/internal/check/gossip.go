package check

import (
	"cmp"
	"fmt"
	"slices"

	"quorumlab/protocols/maelstrom/internal/trace"
)

// The methods in this file find additions that did not travel between nodes exactly once.

// deltasLost finds that the read lacks exactly the additions whose only message to its node was lost.
func (c *wrongCounter) deltasLost() explanation {
	lost := map[*trace.Op]*trace.Message{}
	for m := range internalMessages(c.run, 0) {
		if m.To != c.read.Node || !wasLost(m) {
			continue
		}
		if add := c.forwardedAdd(m); add != nil && lost[add] == nil {
			lost[add] = m
		}
	}
	adds := slices.DeleteFunc(effective(c.adds), func(add *trace.Op) bool { return lost[add] == nil })
	if !c.lacksExactly(adds) {
		return explanation{}
	}
	add, m := adds[0], lost[adds[0]]
	return explanation{
		fmt.Sprintf("The read lacks exactly the %s whose messages to %s were lost. "+
			"Resend until the receiver acknowledges, or gossip each node's total regularly.", showCount(len(adds), "addition"), m.To),
		[]trace.Citation{
			citeAdd(add),
			landed(m.ID, "%s's message with the %d for %s is lost %s.", m.From, delta(add), m.To, whyLost(c.run, m)),
		},
	}
}

// forwardedAdd returns the addition whose delta a message passes on, or nil. Without a cause, that is the latest with such a delta.
func (c *wrongCounter) forwardedAdd(m *trace.Message) *trace.Op {
	adds := c.arrivedBy(m.From, m.Sent)
	for _, add := range slices.Backward(adds[max(0, len(adds)-recentMax):]) {
		possible := m.Cause == add.Request || !c.run.Virtual
		if possible && mentions(m.Body, func(n int64) bool { return n == delta(add) }) {
			return add
		}
	}
	return nil
}

// neverSent finds that the read lacks exactly the additions that other nodes received after their last word to its node.
func (c *wrongCounter) neverSent() explanation {
	heard := map[string]int{}               // the step in which a node sent the last numbers that arrived
	lastLost := map[string]*trace.Message{} // its last lost message to the node
	spoke := map[string]int{}               // the step in which it last sent numbers to any node or service
	for m := range internalMessages(c.run, 0) {
		if !mentions(m.Body, func(int64) bool { return true }) {
			continue
		}
		spoke[m.From] = m.Sent
		if m.To == c.read.Node && wasLost(m) {
			lastLost[m.From] = m
		} else if m.To == c.read.Node && m.Fate == trace.Delivered && m.Landed <= c.departure(c.read) {
			heard[m.From] = m.Sent
		}
	}
	var adds []*trace.Op
	for _, add := range effective(c.adds) {
		if add.Node != c.read.Node && c.arrival(add) > heard[add.Node] {
			adds = append(adds, add)
		}
	}
	if !c.lacksExactly(adds) {
		return explanation{}
	}
	add, reader := adds[0], c.read.Node
	lacks := fmt.Sprintf("The read lacks exactly the %s that other nodes never got across to %s. ", showCount(len(adds), "addition"), reader)
	if m := lastLost[add.Node]; m != nil && m.Sent >= c.arrival(add) {
		_, recovery := recoveryFrom(c.run, m)
		return explanation{lacks + "Resend until the receiver acknowledges, or gossip regularly.", []trace.Citation{
			citeAdd(add),
			landed(m.ID, "%s's last update for %s is lost %s. None is sent after %s.", m.From, m.To, whyLost(c.run, m), recovery),
		}}
	}
	silence := "never tells " + reader
	if spoke[add.Node] < c.arrival(add) {
		silence = "never tells another node or a service"
	}
	return explanation{lacks + "Every node must learn of every addition.", []trace.Citation{
		sent(add.Response, "%s acknowledges an addition of %d, and %s.", add.Node, delta(add), silence),
	}}
}

// countedTwice finds a read that counts more than all additions so far, and a repeated message before it.
func (c *wrongCounter) countedTwice() explanation {
	read, bound := c.firstExcess()
	if read == nil {
		return explanation{}
	}
	e := explanation{hint: "The count grows beyond what clients added, so something is counted more than once."}
	e.citations = append(e.citations, sent(read.Response, "%s's read returns %s, although the additions so far cannot go beyond %d.",
		read.Node, show(read.Out["value"]), bound))
	if first, second := c.repeatedMessage(read); second != nil {
		e.hint += " Make a repeated message harmless: give each addition an ID, or keep the highest total of each node."
		e.citations = append(e.citations,
			landed(first.ID, "%s receives %s from %s.", first.To, shorten(payload(first)), first.From),
			landed(second.ID, "%s receives the same from %s again, with no new addition behind it.", second.To, second.From))
		later := sentFrom(c.run, first.Landed)
		if i := slices.IndexFunc(later, func(m trace.Message) bool { return m.Request == first.ID }); i >= 0 && wasLost(&later[i]) {
			e.citations = append(e.citations, landed(later[i].ID, "%s's response is lost %s.", first.To, whyLost(c.run, &later[i])))
		}
	}
	return e
}

// firstExcess returns the first read that is above the sum of all increments requested by then, or below that of all decrements,
// and that sum. The read is nil if there is none.
func (c *wrongCounter) firstExcess() (*trace.Op, int64) {
	reads := succeeded(c.run, "read")
	slices.SortStableFunc(reads, func(a, b *trace.Op) int { return cmp.Compare(a.Return, b.Return) })
	var low, high int64
	adds := c.adds
	for _, read := range reads {
		for ; len(adds) > 0 && adds[0].Call <= read.Return; adds = adds[1:] {
			low += min(0, delta(adds[0]))
			high += max(0, delta(adds[0]))
		}
		if value, _ := trace.Int(read.Out["value"]); value > high {
			return read, high
		} else if low < 0 && value < low {
			return read, low
		}
	}
	return nil, 0
}

// repeatedMessage returns two messages with the same count that a node received from one sender before a read, if that is more
// than the sender had additions of that delta. Otherwise it returns nil.
func (c *wrongCounter) repeatedMessage(read *trace.Op) (first, second *trace.Message) {
	received := map[[2]string][]*trace.Message{}
	for m := range internalMessages(c.run, 0) {
		inTime := m.To == read.Node && m.Fate == trace.Delivered && m.Landed <= c.departure(read)
		if !inTime || m.Clipped || !slices.Contains(c.run.Nodes, m.From) || !mentions(m.Body, func(n int64) bool { return n != 0 }) {
			continue
		}
		key := [2]string{m.From, payload(m)}
		same := append(received[key], m)
		received[key] = same
		if len(same) < 2 {
			continue
		}
		reasons := 0
		for _, add := range c.arrivedBy(m.From, m.Sent) {
			if mentions(m.Body, func(n int64) bool { return n == delta(add) }) {
				reasons++
			}
		}
		if len(same) > reasons {
			return same[len(same)-2], m
		}
	}
	return nil, nil
}

// payload returns the JSON of a body without its message IDs.
func payload(m *trace.Message) string {
	body := trace.Decode(m.Body)
	delete(body, "msg_id")
	delete(body, "in_reply_to")
	return trace.JSON(body)
}
