package tickets

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/kit/lives"
)

// sales returns the office's log, reading it from disk if the office is down.
func sales(g *engine.Global) []sale {
	if o, ok := g.Nodes[0].(*office); ok {
		return o.log
	}
	if disk := g.Disk(0); disk != nil {
		return engine.Records[sale](disk, diskLog)
	}
	return nil
}

// lostSales finds tickets that a client holds but the log does not attribute to it. If a ticket was issued twice, the earlier sale is the lost one.
func lostSales(g *engine.Global, ops []engine.Op) (lost []engine.Harm) {
	log := slices.Clone(sales(g))
	for i := len(ops) - 1; i >= 0; i-- {
		b, ok := ops[i].Out.(Bought)
		switch {
		case !ok:
		case b.Ticket <= len(log) && log[b.Ticket-1].Client == ops[i].Client:
			log[b.Ticket-1] = sale{}
		default:
			lost = append(lost, engine.Harm{Op: ops[i].ID, Text: say.Sprintf("%v bought ticket %d, but the office has no record of it", ops[i].Client, b.Ticket)})
		}
	}
	return lost
}

// requestOf returns the operation for which a sale was made: the one that got a ticket of the same request, or else the client's
// operation at the request's position.
func requestOf(s sale, log []sale, ops []engine.Op) *engine.Op {
	var own []*engine.Op
	for i := range ops {
		if ops[i].Client == s.Client {
			own = append(own, &ops[i])
		}
	}
	for _, o := range slices.Backward(own) {
		if b, ok := o.Out.(Bought); ok && b.Ticket <= len(log) && log[b.Ticket-1] == s {
			return o
		}
	}
	if len(own) == 0 {
		return &engine.Op{}
	}
	return own[min(lives.Count(s.Number), len(own))-1]
}

// duplicatedSales finds requests for which several tickets were sold.
func duplicatedSales(g *engine.Global, ops []engine.Op) (duplicated []engine.Harm) {
	log := sales(g)
	for i, s := range log {
		if slices.Index(log, s) == i && slices.Contains(log[i+1:], s) {
			text := say.Sprintf("%v was sold more than one ticket for request %d", s.Client, lives.Count(s.Number))
			duplicated = append(duplicated, engine.Harm{Op: requestOf(s, log, ops).ID, Text: text})
		}
	}
	return duplicated
}

// refusedSales finds requests that bought a ticket, although their retry was told that none is left.
func refusedSales(g *engine.Global, ops []engine.Op) (applied []engine.Harm) {
	log := sales(g)
	for i, s := range log {
		if o := requestOf(s, log, ops); slices.Index(log, s) == i && o.Failed() {
			applied = append(applied, engine.Harm{Op: o.ID, Text: say.Sprintf("%v was told that the tickets are sold out, but has bought ticket %d", s.Client, i+1)})
		}
	}
	return applied
}
