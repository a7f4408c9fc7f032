package check

import (
	"bytes"
	"fmt"
	"maps"
	"slices"

	"quorumlab/protocols/internal/trace"
)

// A sighting is a sign that a node had the value.
type sighting struct {
	verb     string // what the node did with the value: one of the constants below
	citation trace.Citation
}

const (
	returnedIt     = "returned"
	sentIt         = "sent"
	acknowledgedIt = "acknowledged"
	receivedIt     = "received"
)

// replaced finds that the node had the value, then received a message without it, and lacks it in its next read.
func (p *spread) replaced(read *trace.Op) explanation {
	sightings := p.sightings(read)
	if len(sightings) == 0 {
		return explanation{}
	}
	inbox := p.inbox(read)
	copied := p.copiedFrom(read, inbox)
	for _, seen := range sightings {
		from := p.run.Step(seen.citation)
		without := p.nextReadWithout(read, from)
		to := p.run.Message(without.Response).Sent
		i := slices.IndexFunc(inbox, func(m *trace.Message) bool {
			return from < m.Landed && m.Landed <= to && (copied == nil || m.Type == copied.Type) && p.omits(m)
		})
		// A node that only received the value may never have stored it, so that needs the final read's support.
		unsupported := seen.verb == receivedIt && copied == nil
		if i < 0 || unsupported || findFault(p.run, "crash", read.Node, from, to) != never {
			continue
		}
		m := inbox[i]
		arrival := landed(m.ID, "%s receives %s from %s, which lacks %s: %s.", m.To, showType(m), m.From, p.text, showFields(m))
		return because(p.replacedHint(seen, m, copied != nil), arrival, seen.citation, p.citeReadWithout(without))
	}
	return explanation{}
}

// replacedHint leaves open that the value was never stored, unless the run shows that it was.
func (p *spread) replacedHint(seen sighting, m *trace.Message, copied bool) string {
	hint := fmt.Sprintf("%s %s %s, then got %s without it from %s, and lacks it afterwards, with no restart",
		m.To, seen.verb, p.text, showType(m), m.From)
	if copied {
		hint += "; its final read is exactly a list that a peer sent it"
	}
	hint += ". Check that it merges what it receives instead of replacing its set"
	if stored := p.readAt[m.To] || seen.verb == sentIt && copied; stored {
		return hint + "."
	}
	return hint + ", and that it stores " + p.text + " in the first place."
}

// sightings returns the last sign of each kind before a final read, the latest first. A mere receipt comes last.
func (p *spread) sightings(read *trace.Op) (all []sighting) {
	if with := p.lastReadWith(read); with != nil {
		all = append(all, sighting{returnedIt, p.citeReadWith(with)})
	}
	if m := p.lastSent(read); m != nil {
		all = append(all, sighting{sentIt, sent(m.ID, "%s still has %s, and sends it to %s.", m.From, p.text, m.To)})
	}
	if write := p.element.write; write.Node == read.Node && write.Outcome == trace.OK {
		all = append(all, sighting{acknowledgedIt, p.citeAcknowledgement(write)})
	}
	slices.SortStableFunc(all, func(a, b sighting) int { return p.run.Step(b.citation) - p.run.Step(a.citation) })
	if receipt := p.lastReceipt(read); receipt != nil {
		all = append(all, sighting{receivedIt, p.citeReceipt(receipt)})
	}
	return all
}

// lastSent returns the last message with the value that a node sent before a read reached it, or nil.
func (p *spread) lastSent(read *trace.Op) (last *trace.Message) {
	if p.first[read.Node] == nil {
		return nil
	}
	for m := range internalMessages(p.run, p.first[read.Node].Landed) {
		if m.From == read.Node && m.Sent < p.run.Message(read.Request).Landed && p.carriers.carries(m, p.number) {
			last = m
		}
	}
	return last
}

// inbox returns the whole messages that nodes and services got through to a node between the write and the response to a
// read, in order of arrival.
func (p *spread) inbox(read *trace.Op) (inbox []*trace.Message) {
	for m := range internalMessages(p.run, 0) {
		if m.To != read.Node || m.Fate != trace.Delivered || m.Clipped {
			continue
		}
		if p.request.Landed < m.Landed && m.Landed <= p.run.Message(read.Response).Sent {
			inbox = append(inbox, m)
		}
	}
	slices.SortFunc(inbox, func(a, b *trace.Message) int { return a.Landed - b.Landed })
	return inbox
}

// copiedFrom returns one of the last messages from a peer that has a list of just what a read returned, or nil.
func (p *spread) copiedFrom(read *trace.Op, inbox []*trace.Message) *trace.Message {
	for _, m := range slices.Backward(inbox[max(0, len(inbox)-recentMax):]) {
		if namesNode(m.From) && hasList(trace.Decode(m.Body), p.values(read)) {
			return m
		}
	}
	return nil
}

// omits reports whether a message has a place for values, but not this one.
func (p *spread) omits(m *trace.Message) bool {
	if p.carriers.usesType(m.Type) {
		return !p.carriers.carries(m, p.number)
	}
	return namesNode(m.From) && bytes.Contains(m.Body, []byte("[")) && !mentions(m.Body, p.isValue)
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
