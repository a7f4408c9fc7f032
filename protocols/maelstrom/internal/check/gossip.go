package check

import (
	"fmt"
	"slices"

	"quorumlab/protocols/internal/trace"
)

// The methods in this file find additions that did not reach the node of the read.

// deltasLost finds that the read lacks exactly the additions whose only message to its node was lost.
func (c *wrongCounter) deltasLost() explanation {
	lost := map[*trace.Op]*trace.Message{}
	for m := range internalMessages(c.run, 0) {
		if m.To != c.read.Node {
			continue
		}
		if wasLost(m) {
			if add := c.forwardedAdd(m, c.run.Virtual); add != nil && lost[add] == nil {
				lost[add] = m
			}
		} else if len(lost) > 0 && c.reachesRead(m) {
			if add := c.forwardedAdd(m, false); lost[add] != nil && payload(lost[add]) == payload(m) {
				delete(lost, add) // it was sent again
			}
		}
	}
	adds := slices.DeleteFunc(effective(c.adds), func(add *trace.Op) bool { return lost[add] == nil })
	if !c.lacksExactly(adds) {
		return explanation{}
	}
	add, m := adds[0], lost[adds[0]]
	return explanation{
		fmt.Sprintf("The read lacks exactly the additions whose messages to %s were lost (%d in all). "+
			"Resend until the receiver acknowledges, or gossip each node's total regularly.", m.To, len(adds)),
		[]trace.Citation{
			citeAdd(add),
			landed(m.ID, "%s's message with the %d for %s is lost %s.", m.From, delta(add), m.To, whyLost(c.run, m)),
		},
	}
}

// forwardedAdd returns the addition whose delta a message passes on, or nil. Unless it must have caused the
// message, that is the latest with such a delta.
func (c *wrongCounter) forwardedAdd(m *trace.Message, byCause bool) *trace.Op {
	adds := c.arrivedBy(m.From, m.Sent)
	for _, add := range slices.Backward(adds[max(0, len(adds)-recentMax):]) {
		possible := m.Cause == add.Request || !byCause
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
		if !hasNumbers(m) {
			continue
		}
		spoke[m.From] = m.Sent
		if m.To == c.read.Node && wasLost(m) {
			lastLost[m.From] = m
		} else if c.reachesRead(m) {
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
	lacks := fmt.Sprintf("The read lacks exactly the additions that never reached %s (%d in all). ", reader, len(adds))
	if m := lastLost[add.Node]; m != nil && m.Sent >= c.arrival(add) {
		_, recovery := recoveryFrom(c.run, m)
		return explanation{lacks + "Resend until the receiver acknowledges, or gossip regularly.", []trace.Citation{
			citeAdd(add),
			landed(m.ID, "%s's last update for %s is lost %s. None is sent after %s.",
				m.From, m.To, whyLost(c.run, m), recovery),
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
