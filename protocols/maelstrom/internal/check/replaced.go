package check

import (
	"fmt"
	"maps"
	"slices"

	"quorumlab/protocols/maelstrom/internal/trace"
)

// replaced finds that the final read is just the list in one of the last messages that its node received after the value.
func (p *spread) replaced(read *trace.Op) explanation {
	receipt := p.lastReceipt(read)
	if receipt == nil {
		return explanation{}
	}
	var received []*trace.Message
	for m := range internalMessages(p.run, 0) {
		inTime := m.Fate == trace.Delivered && receipt.Landed < m.Landed && m.Landed <= p.run.Message(read.Response).Sent
		if m.To == read.Node && inTime && !m.Clipped && namesNode(m.From) {
			received = append(received, m)
		}
	}
	for _, last := range slices.Backward(received[max(0, len(received)-recentMax):]) {
		if !hasList(trace.Decode(last.Body), p.values(read)) {
			continue
		}
		first := received[slices.IndexFunc(received, func(m *trace.Message) bool { return m.Type == last.Type })]
		if len(p.carriers) == 0 && mentions(first.Body, p.isValue) { // otherwise it would have been the last receipt
			continue
		}
		e := explanation{hint: fmt.Sprintf("%s's final read is exactly a list that a peer sent it, "+
			"without the %s that it had received. "+
			"Check that it merges a peer's set with its own, and does not replace it.", read.Node, p.text)}
		e.citations = append(e.citations, landed(first.ID, "%s receives %s from %s. That list lacks %s.",
			first.To, shorten(payload(first)), first.From, p.text))
		if receipt != p.request {
			e.citations = append(e.citations, p.citeReceipt(receipt))
		}
		return e
	}
	return explanation{}
}

func (p *spread) isValue(n int64) bool { return n == p.number }

// hasList reports whether a field of a body is a list of just these values, in any order.
func hasList(body trace.Object, values []any) bool {
	texts := func(list []any) map[string]bool {
		set := map[string]bool{}
		for _, value := range list {
			set[trace.JSON(value)] = true
		}
		return set
	}
	for _, field := range body {
		if list, isList := field.([]any); isList && maps.Equal(texts(list), texts(values)) {
			return true
		}
	}
	return false
}
