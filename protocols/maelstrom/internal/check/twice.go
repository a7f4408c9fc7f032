package check

import (
	"cmp"
	"slices"
	"sort"

	"quorumlab/protocols/internal/trace"
)

// countedTwice finds a read that counts more than all additions so far, and a repeated message before it.
func (c *wrongCounter) countedTwice() explanation {
	read, bound := c.firstExcess()
	if read == nil {
		return explanation{}
	}
	e := explanation{hint: "The count grows beyond what clients added, so something is counted more than once."}
	e.citations = append(e.citations, sent(read.Response,
		"%s's read returns %s, although the additions so far cannot go beyond %d.",
		read.Node, show(read.Out["value"]), bound))
	if first, second := c.repeatedMessage(read); second != nil {
		e.hint += " Make a repeated message harmless: give each addition an ID, or keep the highest total of each node."
		e.citations = append(e.citations,
			landed(first.ID, "%s receives %s from %s.", first.To, shorten(payload(first)), first.From),
			landed(second.ID, "%s receives the same from %s again, with no new addition behind it.", second.To, second.From))
		if response := lostResponses(c.run)[first.ID]; response != nil {
			e.citations = append(e.citations, landed(response.ID, "%s's response is lost %s.",
				first.To, whyLost(c.run, response)))
		}
	}
	return e
}

// firstExcess returns the first read that is above the sum of all increments requested by then, or below that of all
// decrements, and that sum. The read is nil if there is none.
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

// repeatedMessage returns two messages with the same count that a node received from one sender before a read, if that
// is more than the sender had additions of that delta. Otherwise it returns nil.
func (c *wrongCounter) repeatedMessage(read *trace.Op) (first, second *trace.Message) {
	received := map[[2]string][]*trace.Message{}
	arrivals := c.arrivalsByDelta()
	for m := range internalMessages(c.run, 0) {
		inTime := m.To == read.Node && deliveredBy(m, c.departure(read))
		readable := inTime && !m.Clipped && namesNode(m.From)
		if !readable || !mentions(m.Body, func(n int64) bool { return n != 0 }) {
			continue
		}
		key := [2]string{m.From, payload(m)}
		same := append(received[key], m)
		received[key] = same
		if len(same) < 2 {
			continue
		}
		reasons := 0
		for d, steps := range arrivals[m.From] {
			if mentions(m.Body, func(n int64) bool { return n == d }) {
				reasons += sort.SearchInts(steps, m.Sent+1)
			}
		}
		if len(same) <= reasons {
			continue
		}
		earlier, lost := same[:len(same)-1], lostResponses(c.run)
		if i := slices.IndexFunc(earlier, func(m *trace.Message) bool { return lost[m.ID] != nil }); i >= 0 {
			return earlier[i], m
		}
		return earlier[len(earlier)-1], m
	}
	return nil, nil
}

// arrivalsByDelta returns, for each node and delta, the steps in which such additions arrived, in order.
func (c *wrongCounter) arrivalsByDelta() map[string]map[int64][]int {
	arrivals := map[string]map[int64][]int{}
	for node, adds := range c.addsAt {
		arrivals[node] = map[int64][]int{}
		for _, add := range adds {
			arrivals[node][delta(add)] = append(arrivals[node][delta(add)], c.arrival(add))
		}
	}
	return arrivals
}

// lostResponses returns the responses that faults dropped, by the IDs of their requests.
func lostResponses(run *trace.Run) map[int]*trace.Message {
	lost := map[int]*trace.Message{}
	for m := range internalMessages(run, 0) {
		if m.Request != 0 && wasLost(m) {
			lost[m.Request] = m
		}
	}
	return lost
}

// contents returns a body without its message IDs, or nil if it was cut short.
func contents(m *trace.Message) trace.Object {
	body := trace.Decode(m.Body)
	delete(body, "msg_id")
	delete(body, "in_reply_to")
	return body
}

// payload is the same text for a message and its repetitions.
func payload(m *trace.Message) string { return trace.JSON(contents(m)) }
