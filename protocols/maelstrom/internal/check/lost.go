package check

import (
	"fmt"
	"slices"

	"quorumlab/protocols/internal/trace"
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
	origin := s.citeAcknowledgement(e.write)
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
	return why.explain(s.run, trace.Finding{Kind: "lost value", Text: text})
}

func (s *set) citeAcknowledgement(write *trace.Op) trace.Citation {
	return sent(write.Response, "%s acknowledges %s's %s of %s.", write.Node, write.Client, s.write, show(write.In[s.value]))
}

// lackingNodes returns the nodes whose final reads lack a value, except one.
func lackingNodes(e *element, except string) []string {
	return slices.DeleteFunc(nodesOf(e.lacking), func(node string) bool { return node == except })
}

// whyLostValue returns a final read that lacks a value, and the reason. The read is nil if the messages show no reason.
func (s *set) whyLostValue(e *element, c carriers) (*trace.Op, explanation) {
	p := s.follow(e, c)
	if p == nil {
		return nil, explanation{}
	}
	causes := []func(*trace.Op) explanation{
		p.retyped, p.overwrittenInService, p.staleInService, p.killed, p.replaced, p.dropped, p.notStored,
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
	with := p.lastReadWith(read)
	if with == nil {
		return explanation{}
	}
	from := p.run.Message(with.Response).Sent
	without := p.nextReadWithout(read, from)
	citations := []trace.Citation{p.citeReadWith(with), p.citeReadWithout(without)}
	if kill := findFault(p.run, "crash", read.Node, from, p.run.Message(without.Response).Sent); kill != never {
		hint := fmt.Sprintf("%s had %s until it was killed, and did not recover it after its restart.", read.Node, p.text)
		return explanation{hint, append(citations, citeRestart(p.run, read.Node, kill))}
	}
	hint := fmt.Sprintf("%s had %s and then dropped it, without a restart. Look for code that replaces or clears its set.",
		read.Node, p.text)
	return explanation{hint, citations}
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

func (p *spread) citeReadWith(read *trace.Op) trace.Citation {
	return sent(read.Response, "%s's response to a read still includes %s.", read.Node, p.text)
}

func (p *spread) citeReadWithout(read *trace.Op) trace.Citation {
	return sent(read.Response, "%s's next read lacks %s.", read.Node, p.text)
}

func (p *spread) citeReceipt(m *trace.Message) trace.Citation {
	return landed(m.ID, "%s receives %s from %s, in %s.", m.To, p.text, m.From, showType(m))
}
