package broadcast

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
)

func auditor() engine.Audit {
	return engine.Audit{Lost: lostMessages, Duplicated: repeatedMessages, Keep: keepRepeated, Unmeasured: func(g *engine.Global) string {
		for _, p := range engine.Each[*process](g) {
			if !p.stopped {
				return ""
			}
		}
		return "not measured: every process has crashed"
	}}
}

// lostMessages finds the broadcasts that no correct process has delivered, or ever will. In uniform broadcast, the sender's
// own delivery is its acknowledgment.
func lostMessages(g *engine.Global, ops []engine.Op) []engine.Harm {
	group, delivered := finished(g), map[engine.NodeID]*idSet{}
	for i, id := range g.IDs {
		delivered[id] = &idSet{}
		if p, up := g.Nodes[i].(*process); up {
			delivered[id] = &p.delivered
		} else if disk := g.Disk(i); disk != nil {
			disk.Get(deliveredKey, delivered[id])
		}
	}
	return broadcastsWhere(ops, "can't be delivered by any correct process", func(id messageID) bool {
		if len(group) > 0 && group[0].Params.Algorithm == uniform && !delivered[id.Sender].has(id) {
			return false
		}
		return !slices.ContainsFunc(group, func(p *process) bool { return p.delivered.has(id) })
	})
}

func keepRepeated(n engine.Node) any {
	if p, ok := n.(*process); ok && len(p.repeated) > 0 {
		return p.repeated
	}
	return nil
}

// repeatedMessages finds the broadcasts that some process has delivered more than once.
func repeatedMessages(g *engine.Global, ops []engine.Op) []engine.Harm {
	var repeated []messageID
	for _, p := range g.Past {
		repeated = append(repeated, p.Kept.([]messageID)...)
	}
	for _, p := range engine.Each[*process](g) {
		repeated = append(repeated, p.repeated...)
	}
	return broadcastsWhere(ops, "was delivered twice by one process", func(id messageID) bool { return slices.Contains(repeated, id) })
}

func broadcastsWhere(ops []engine.Op, what string, harmed func(messageID) bool) (found []engine.Harm) {
	for i := range ops {
		if sent, ok := ops[i].Out.(Sent); ok {
			if id := (messageID{ops[i].Client, sent.Seq}); harmed(id) {
				found = append(found, engine.Harm{Op: ops[i].ID, Text: say.Sprintf("%s %s", id.String(), what)})
			}
		}
	}
	return found
}

// finished returns copies of the correct processes as they will be once all messages in flight, and their relays, have arrived.
func finished(g *engine.Global) (group []*process) {
	for _, p := range engine.Each[*process](g) {
		if !p.stopped {
			c := &process{Config: p.Config, holdBack: slices.Clone(p.holdBack), delivered: p.delivered, count: p.count}
			for i, seqs := range c.delivered.Beyond {
				c.delivered.Beyond[i] = slices.Clone(seqs)
			}
			group = append(group, c)
		}
	}
	for network := slices.Clone(g.InFlight()); len(network) > 0; network = network[1:] {
		if i := slices.IndexFunc(group, func(p *process) bool { return p.ID == network[0].To }); i >= 0 {
			network = append(network, group[i].foresee(network[0])...)
		}
	}
	return group
}

// foresee is the step that receives a message, without narration or persistence. It returns the messages that the step sends.
func (p *process) foresee(e engine.Envelope) (sent []engine.Envelope) {
	h := held{acks: 1<<slot(p.ID) | 1<<slot(e.From)}
	var relay any
	switch m := e.Body.(type) {
	case Order:
		h.Data, h.position = m.Data, m.Position
	case Data:
		if h.Data, h.position = m, p.count+1; p.Params.Algorithm == sequencer {
			relay = Order{h.position, m}
		} else if p.Params.Algorithm != bestEffort {
			relay = m
		}
	}
	if i := p.find(h.Data); i >= 0 {
		p.holdBack[i].acks |= h.acks
	} else if !p.delivered.has(h.id()) {
		p.holdBack = append(p.holdBack, h)
		for _, to := range p.Peers() {
			if relay != nil {
				sent = append(sent, engine.Envelope{From: p.ID, To: to, Body: relay})
			}
		}
	}
	for i := 0; i < len(p.holdBack); i++ {
		if p.ready(&p.holdBack[i]) {
			p.delivered.add(p.holdBack[i].id())
			p.holdBack, p.count, i = slices.Delete(p.holdBack, i, i+1), p.count+1, -1
		}
	}
	return sent
}
