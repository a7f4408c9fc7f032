package check

import (
	"fmt"
	"slices"

	"quorumlab/protocols/internal/trace"
)

// The methods in this file explain why a lost value never reached the node of a final read. They need a complete spread.

// lossesCitedMax is the most lost copies that an explanation cites.
const lossesCitedMax = 3

// late finds a copy that had not arrived when the node responded.
func (p *spread) late(read *trace.Op) explanation {
	for _, m := range p.copiesTo(read.Node) {
		if wasLost(m) {
			continue
		}
		age := showTime(sentAt(p.run, m) - p.run.Steps[p.request.Landed].At)
		e := explanation{hint: fmt.Sprintf("The value was still on its way to %s at the final read: it spreads too slowly. "+
			"Send it sooner, or over fewer hops.", read.Node)}
		e.citations = append(e.citations,
			sent(m.ID, "%s sends %s to %s, %s after the %s. It does not arrive before the final read.",
				m.From, p.text, m.To, age, p.set.write))
		if receipt := p.first[m.From]; receipt != p.request {
			e.citations = append(e.citations, p.citeReceipt(receipt))
		}
		return e
	}
	return explanation{}
}

// notRetried finds that faults dropped every copy for the node.
func (p *spread) notRetried(read *trace.Op) explanation {
	losses := p.copiesTo(read.Node)
	if len(losses) == 0 {
		return explanation{}
	}
	last := losses[len(losses)-1]
	recovered, recovery := recoveryFrom(p.run, last)
	which := "The only copy of " + p.text
	if len(losses) > 1 {
		which = fmt.Sprintf("The last of %d copies of %s", len(losses), p.text)
	}
	e := explanation{hint: p.retryHint(losses, recovered)}
	e.citations = append(e.citations, landed(last.ID, "%s for %s, from %s, is lost %s. None is sent after %s.",
		which, last.To, last.From, whyLost(p.run, last), recovery))
	for i, m := range losses[:min(len(losses), lossesCitedMax)-1] {
		loss := landed(m.ID, "%s's copy of %s for %s is lost %s.", m.From, p.text, m.To, whyLost(p.run, m))
		if i > 0 && m.From == losses[0].From {
			loss.Text = fmt.Sprintf("%s sends %s again, and that copy is lost too.", m.From, p.text)
		}
		e.citations = append(e.citations, loss)
	}
	for _, m := range p.lossesElsewhere(read.Node, lossesCitedMax-len(losses)) {
		e.citations = append(e.citations, landed(m.ID, "%s's copy of %s for %s is lost %s.",
			m.From, p.text, m.To, whyLost(p.run, m)))
	}
	e.citations = append(e.citations, p.citeReceipt(p.first[last.From]))
	return e
}

// lossesElsewhere returns the first lost copies, up to a limit, for other hosts that never got the value. They could
// have passed it on.
func (p *spread) lossesElsewhere(except string, limit int) (losses []*trace.Message) {
	for _, m := range p.copies {
		if len(losses) < limit && wasLost(m) && m.To != except && p.first[m.To] == nil {
			losses = append(losses, m)
		}
	}
	return losses
}

// retryHint says how the sender of the last lost copy stopped. The fault ended in the step recovered, which can be never.
func (p *spread) retryHint(losses []*trace.Message, recovered int) string {
	last := losses[len(losses)-1]
	attempts := slices.DeleteFunc(slices.Clone(losses), func(m *trace.Message) bool { return m.From != last.From })
	if kill := findFault(p.run, "crash", last.From, last.Sent, recovered); kill != never {
		return fmt.Sprintf("%s could not reach %s, was killed at %s, and did not send %s again after its restart.",
			last.From, last.To, stepTime(p.run, kill), p.text)
	}
	if len(attempts) == 1 {
		return fmt.Sprintf("%s sent %s to %s once, and never retried after that message was lost. "+
			"Resend each value until its receiver acknowledges it.", last.From, p.text, last.To)
	}
	return fmt.Sprintf("%s sent %s to %s %d times in %s, and stopped before the fault ended. "+
		"Keep retrying until the receiver acknowledges it.",
		last.From, p.text, last.To, len(attempts), showTime(sentAt(p.run, last)-sentAt(p.run, attempts[0])))
}

// notForwarded finds that the value never left its first node.
func (p *spread) notForwarded(*trace.Op) explanation {
	if len(p.copies) > 0 {
		return explanation{}
	}
	origin, others := p.request.To, 0
	for m := range internalMessages(p.run, p.request.Landed) {
		if m.From == origin {
			others++
		}
	}
	if others > 0 && len(p.carriers) == 0 {
		return explanation{} // the messages may hold values in a form that hides them
	}
	e := explanation{hint: fmt.Sprintf("%s never forwarded %s: it sent nothing to any other node afterwards. "+
		"Each value must reach every node.", origin, p.text)}
	if others > 0 {
		e.hint = fmt.Sprintf("%s never forwarded %s: "+
			"it is not in the %s that %[1]s sent afterwards. Check how it picks the values to send.",
			origin, p.text, showCount(others, "message"))
	}
	e.citations = append(e.citations, landed(p.request.ID, "%s receives %s from %s, and never sends it to another node.",
		origin, p.text, p.request.From))
	return e
}

// neighborSilent finds a neighbor in the topology that received the value from another node, and kept it.
func (p *spread) neighborSilent(read *trace.Op) explanation {
	for _, neighbor := range neighbors(p.run, read.Node) {
		name, _ := neighbor.(string)
		if receipt := p.first[name]; receipt != nil && receipt != p.request {
			return p.notPassedOn(receipt, "its neighbor "+read.Node)
		}
	}
	return explanation{}
}

// notRelayed finds that the value left its first node, but that no host sent it to this one.
func (p *spread) notRelayed(read *trace.Op) explanation {
	for _, m := range p.copies {
		if p.first[m.To] == m && slices.Contains(p.run.Nodes, m.To) {
			return p.notPassedOn(m, read.Node)
		}
	}
	return explanation{}
}

func (p *spread) notPassedOn(receipt *trace.Message, target string) explanation {
	hint := fmt.Sprintf("The nodes that had %s never sent it to the rest. Check which nodes each value is forwarded to.",
		p.text)
	if !slices.ContainsFunc(p.copies, func(m *trace.Message) bool { return m.From != p.request.To }) {
		hint = fmt.Sprintf("%s sent %s to only some nodes, and they did not pass it on. "+
			"A node must also forward the new values that it gets from other nodes.", p.request.To, p.text)
	}
	return explanation{hint, []trace.Citation{
		landed(receipt.ID, "%s receives %s from %s, but never sends it to %s.", receipt.To, p.text, receipt.From, target),
	}}
}
