package check

import (
	"cmp"
	"slices"

	"quorumlab/protocols/internal/trace"
)

// A spread is how one lost value travelled from the node that a client gave it to.
type spread struct {
	*set
	*element
	carriers carriers
	number   int64

	request *trace.Message            // the client's, which was delivered
	first   map[string]*trace.Message // for each host that received the value, the earliest message that brought it

	// copies has the messages with the value, in order of sending, but not those to a host that had it and does not
	// lack it in the end.
	copies []*trace.Message
	// clipped says that a message which could have been among the copies was cut short.
	clipped bool

	keys []*serviceKey // of all services, if the value reached one
}

// follow traces a value through the messages. It returns nil if that is impossible, as in a history without messages.
func (s *set) follow(e *element, c carriers) *spread {
	number, isInt := trace.Int(e.write.In[s.value])
	if !isInt || e.write.Request == 0 || s.run.Message(e.write.Request).Fate != trace.Delivered {
		return nil
	}
	p := &spread{set: s, element: e, carriers: c, number: number, request: s.run.Message(e.write.Request)}
	p.first = map[string]*trace.Message{p.request.To: p.request}
	lacks := map[string]bool{}
	for _, read := range e.lacking {
		lacks[read.Node] = true
	}
	for m := range internalMessages(s.run, p.request.Landed) {
		redundant := p.had(m.To, m.Sent) && !lacks[m.To]
		if redundant || !p.had(m.From, m.Sent) {
			continue
		}
		if !c.carries(m, number) {
			p.clipped = p.clipped || m.Clipped && c.usesType(m.Type)
			continue
		}
		p.copies = append(p.copies, m)
		if m.Fate == trace.Delivered && !p.had(m.To, m.Landed) {
			p.first[m.To] = m
		}
	}
	if slices.ContainsFunc(s.run.Services, func(service string) bool { return p.first[service] != nil }) {
		p.keys = serviceKeys(s.run)
	}
	return p
}

// had reports whether a host had received the value by a step.
func (p *spread) had(host string, step int) bool {
	return p.first[host] != nil && p.first[host].Landed <= step
}

// complete reports whether the copies account for every final read that has the value. If not, the nodes also send
// values in a form that hides them, such as ranges, and a missing copy proves nothing.
func (p *spread) complete() bool {
	return !p.clipped && !slices.ContainsFunc(p.reads, func(read *trace.Op) bool {
		return read.Final && p.first[read.Node] == nil && p.has(read, p.text)
	})
}

// lackingByFirstLoss returns the final reads that lack the value, in the order in which copies for their nodes were
// first lost.
func (p *spread) lackingByFirstLoss() []*trace.Op {
	firstLoss := map[string]int{}
	for _, m := range slices.Backward(p.copies) {
		if wasLost(m) {
			firstLoss[m.To] = m.Landed
		}
	}
	step := func(read *trace.Op) int { return cmp.Or(firstLoss[read.Node], len(p.run.Steps)) }
	return slices.SortedStableFunc(slices.Values(p.lacking), func(a, b *trace.Op) int { return step(a) - step(b) })
}

// copiesTo returns the copies that were sent to a host.
func (p *spread) copiesTo(host string) []*trace.Message {
	return slices.DeleteFunc(slices.Clone(p.copies), func(m *trace.Message) bool { return m.To != host })
}

// lastReceipt returns the last message that brought the value to a node before it responded to a read, or nil.
func (p *spread) lastReceipt(read *trace.Op) *trace.Message {
	var last *trace.Message
	for _, m := range append(p.copiesTo(read.Node), p.request) {
		inTime := m.To == read.Node && deliveredBy(m, p.run.Message(read.Response).Sent)
		if inTime && (last == nil || m.Landed > last.Landed) {
			last = m
		}
	}
	return last
}

// lastReadWith returns the last read that returned the value at the node of a final read, before that began, or nil.
func (p *spread) lastReadWith(final *trace.Op) *trace.Op {
	if !p.readAt[final.Node] {
		return nil
	}
	for _, read := range slices.Backward(p.reads) {
		if read.Node == final.Node && read.Return < final.Call && p.has(read, p.text) {
			return read
		}
	}
	return nil
}

// nextReadWithout returns the first read that reached the node of a final read after a step, and lacks the value. If
// there is none, it returns the final read.
func (p *spread) nextReadWithout(final *trace.Op, step int) *trace.Op {
	for _, read := range p.reads {
		if read.Node == final.Node && p.run.Message(read.Request).Landed > step && !p.has(read, p.text) {
			return read
		}
	}
	return final
}

// neighbors returns a node's neighbors in the topology that it was sent, if any.
func neighbors(run *trace.Run, node string) []any {
	for i := range run.Messages {
		if m := &run.Messages[i]; m.Type == "topology" && m.To == node {
			topology, _ := trace.Decode(m.Body)["topology"].(trace.Object)
			list, _ := topology[node].([]any)
			return list
		}
	}
	return nil
}
