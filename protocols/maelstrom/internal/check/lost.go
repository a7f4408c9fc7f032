package check

import (
	"fmt"
	"slices"

	"quorumlab/protocols/maelstrom/internal/trace"
)

// followedMax is how many lost values are traced in search of one with a clear cause.
const followedMax = 4

// candidates returns the lost values to trace, the clearest first: one that vanished from a node's own reads, and then
// the earliest.
func candidates(lost []*element) []*element {
	earliest := lost[:min(len(lost), followedMax)]
	for _, e := range lost {
		if slices.ContainsFunc(e.lacking, func(read *trace.Op) bool { return e.readAt[read.Node] }) {
			return append([]*element{e}, earliest...)
		}
	}
	return earliest
}

// lostValue reports the first candidate whose cause the messages show, or else the earliest lost value.
func (s *set) lostValue(lost []*element) trace.Finding {
	e := lost[0]
	read, why := e.lacking[0], explanation{}
	c := s.findCarriers()
	for _, candidate := range candidates(lost) {
		if at, cause := s.whyLostValue(candidate, c); at != nil {
			e, read, why = candidate, at, cause
			break
		}
	}
	value := shorten(e.text)
	origin := sent(e.write.Response, "%s acknowledges %s's %s of %s.", e.write.Node, e.write.Client, s.write, value)
	text := fmt.Sprintf("%s acknowledged the value %s", e.write.Node, value)
	if e.write.Outcome != trace.OK {
		origin = sent(e.firstRead.Response, "%s's response to a read includes %s.", e.firstRead.Node, value)
		text = fmt.Sprintf("a read at %s returned the value %s", e.firstRead.Node, value)
	}
	text += fmt.Sprintf(", but %s's final read lacks it (%d of %s lost)",
		read.Node, len(lost), showCount(len(s.elements), "value"))
	final := sent(read.Response, "%s's final read lacks %s, %s later.", read.Node, value, showTime(read.Return-e.known))
	if others := lackingNodes(e, read.Node); len(others) > 0 {
		final.Text += " It is also missing from " + showList(others) + "."
	}
	why.citations = append([]trace.Citation{origin, final}, why.citations...)
	return explained(s.run, trace.Finding{Kind: "lost value", Text: text}, why)
}

// lackingNodes returns the nodes whose final reads lack a value, except one.
func lackingNodes(e *element, except string) []string {
	var nodes []string
	for _, read := range e.lacking {
		if read.Node != except && !slices.Contains(nodes, read.Node) {
			nodes = append(nodes, read.Node)
		}
	}
	return nodes
}

// whyLostValue returns a final read that lacks a value, and the reason. The read is nil if the messages show no reason.
func (s *set) whyLostValue(e *element, c carriers) (*trace.Op, explanation) {
	p := s.follow(e, c)
	if p == nil {
		return nil, explanation{}
	}
	causes := []func(*trace.Op) explanation{
		p.retyped, p.overwrittenInService, p.staleInService, p.killed, p.dropped, p.replaced, p.notStored,
	}
	complete := p.complete()
	if complete {
		causes = append(causes, p.late, p.notRetried, p.notForwarded)
	}
	if complete && len(p.keys) == 0 {
		causes = append(causes, p.neighborSilent, p.notRelayed)
	}
	reads := p.lackingByFirstLoss()
	for _, cause := range causes {
		for _, read := range reads {
			if why := cause(read); why.hint != "" {
				return read, why
			}
		}
	}
	return nil, explanation{}
}

// Each method below explains why a final read lacks the value, or returns nothing. It assumes that the earlier ones in
// whyLostValue found nothing. These are the causes within a host that had the value; undelivered.go has the others.

// retyped finds the value in the read as a string or a float.
func (p *spread) retyped(read *trace.Op) explanation {
	for _, text := range []string{`"` + p.text + `"`, p.text + ".0"} {
		if p.has(read, text) {
			return explanation{hint: fmt.Sprintf("%s returns %s where the client wrote %s. Keep each value's JSON type.",
				read.Node, text, p.text)}
		}
	}
	return explanation{}
}

// killed finds a kill after the node last received the value.
func (p *spread) killed(read *trace.Op) explanation {
	receipt := p.lastReceipt(read)
	if receipt == nil {
		return explanation{}
	}
	kill := findFault(p.run, "crash", read.Node, receipt.Landed, p.run.Message(read.Response).Sent)
	if kill == never {
		return explanation{}
	}
	e := explanation{
		hint: fmt.Sprintf("%s had received %s before it was killed, and lacks it after its restart. "+
			"A restarted node must recover its values, from storage or from other nodes.", read.Node, p.text),
		citations: []trace.Citation{citeRestart(p.run, read.Node, kill)},
	}
	if receipt != p.request {
		e.citations = append(e.citations, p.citeReceipt(receipt))
	}
	return e
}

// dropped finds an earlier read at the same node that had the value.
func (p *spread) dropped(read *trace.Op) explanation {
	if !p.readAt[read.Node] {
		return explanation{}
	}
	with, without := p.lastSighting(read)
	if with == nil {
		return explanation{}
	}
	from, to := p.run.Message(with.Response).Sent, p.run.Message(without.Response).Sent
	e := explanation{citations: []trace.Citation{
		sent(with.Response, "%s's response to a read still includes %s.", read.Node, p.text),
		sent(without.Response, "%s's next read lacks %s.", read.Node, p.text),
	}}
	if kill := findFault(p.run, "crash", read.Node, from, to); kill != never {
		e.hint = fmt.Sprintf("%s had %s until it was killed, and did not recover it after its restart.", read.Node, p.text)
		e.citations = append(e.citations, citeRestart(p.run, read.Node, kill))
		return e
	}
	e.hint = fmt.Sprintf("%s had %s and then dropped it, without a restart. Look for code that replaces or clears its set.",
		read.Node, p.text)
	for m := range internalMessages(p.run, 0) {
		between := m.To == read.Node && m.Fate == trace.Delivered && from < m.Landed && m.Landed <= to
		if between && !m.Clipped && p.carriers.usesType(m.Type) && !p.carriers.carries(m, p.number) {
			e.citations = append(e.citations, landed(m.ID, "%s receives %s from %s, without %s.",
				m.To, showType(m), m.From, p.text))
			break
		}
	}
	return e
}

// notStored finds that the node received the value, although no read there ever returned it.
func (p *spread) notStored(read *trace.Op) explanation {
	if p.lastReceipt(read) == nil {
		return explanation{}
	}
	hint := fmt.Sprintf("%s received %s, but none of its reads returns it. ", read.Node, p.text)
	receipt := p.first[read.Node]
	if receipt == p.request {
		hint += fmt.Sprintf("Check that the %s handler stores the value where read finds it, "+
			"and that nothing replaces the set.", p.set.write)
		return explanation{hint: hint}
	}
	hint += fmt.Sprintf("Check that the handler of %s adds every value to the set, and that nothing replaces the set.",
		showType(receipt))
	return explanation{hint, []trace.Citation{p.citeReceipt(receipt)}}
}

func (p *spread) citeReceipt(m *trace.Message) trace.Citation {
	return landed(m.ID, "%s receives %s from %s, in %s.", m.To, p.text, m.From, showType(m))
}
