package broadcast

import (
	"slices"

	"quorumlab/protocols/engine"
)

// only is the guarantee of a property that just these algorithms have.
func only(algorithms ...string) engine.Guarantee {
	return engine.Unless(func(p Params) string {
		if slices.Contains(algorithms, p.Algorithm) {
			return ""
		}
		return "algorithm=" + p.Algorithm
	})
}

func invariants() []engine.Invariant {
	return []engine.Invariant{
		{Name: "no creation", Title: "A process delivers only messages that were broadcast", Check: noCreation},
		{Name: "total order", Title: "All processes deliver messages in the same order", Check: totalOrder, Guaranteed: only(sequencer)},
	}
}

func monitors() []engine.Monitor {
	return []engine.Monitor{
		{Name: "no duplication", Title: "A process delivers each message at most once", New: func() engine.Observer { return &once{} },
			Counterpart: engine.Counterpart{Counter: "duplicate-writes"}},
		{Name: "FIFO order", Title: "Each sender's messages are delivered in the order it sent them",
			New: func() engine.Observer { return &ordered{} }, Guaranteed: only(fifo, causal)},
		{Name: "causal order", Title: "A message is delivered after every message that happened before it",
			New: func() engine.Observer { return &ordered{Causal: true} }, Guaranteed: only(causal)},
	}
}

func final() []engine.Invariant {
	return []engine.Invariant{
		{Name: "validity", Title: "Every correct process eventually delivers what a correct process broadcasts",
			Check: validity, Guaranteed: only(bestEffort, reliable, uniform, fifo, causal),
			Counterpart: engine.Counterpart{Counter: "lost-writes",
				OnlyCounter:   "This covers only correct senders, and is checked once no message is in flight. The counter has no such conditions.",
				OnlyInvariant: "A message counts as lost only if no correct process can deliver it and, under uniform broadcast, its sender has."}},
		{Name: "agreement", Title: "If one correct process delivers a message, all correct processes eventually do",
			Check: func(g *engine.Global) error { return agreement(g, false) }, Guaranteed: only(reliable, uniform, fifo, causal)},
		{Name: "uniform agreement", Title: "If any process delivers a message, all correct processes eventually do",
			Check: func(g *engine.Global) error { return agreement(g, true) }, Guaranteed: only(uniform)},
	}
}

func noCreation(g *engine.Global) error {
	for id, p := range engine.Changed[*process](g) {
		for i, seq := range p.delivered.latest() {
			if sender, ok := engine.Find[*process](g, engine.ID('n', i+1)); ok && !sender.stopped && seq > sender.sent {
				return engine.Violated("%v delivered %s, which was never broadcast", id, messageID{sender.ID, seq}.String())
			}
		}
	}
	return nil
}

func totalOrder(g *engine.Global) error {
	for _, p := range engine.Changed[*process](g) {
		for _, q := range engine.Each[*process](g) {
			last := -1 // in q's log, of the last message that both have delivered
			for i := 0; p != q && i < len(p.log); i++ {
				id := p.log[i].id()
				at := slices.IndexFunc(q.log, func(m Data) bool { return m.id() == id })
				if at >= 0 && at < last {
					return engine.Violated("%v delivered %s before %s, but %v delivered them in the opposite order", p.ID, q.log[last].Value, q.log[at].Value, q.ID)
				}
				last = max(last, at)
			}
		}
	}
	return nil
}

// delivery is the fact that a process has delivered a message.
type delivery struct{ Data Data }

type once struct{ Delivered [processesMax]idSet }

func (o *once) Observe(at engine.NodeID, fact any) error {
	m, set := fact.(delivery).Data, &o.Delivered[slot(at)]
	if set.has(m.id()) {
		return engine.Violated("%v delivered %s twice", at, m.Value)
	}
	set.add(m.id())
	return nil
}

// ordered checks FIFO order, or causal order.
type ordered struct {
	Causal    bool
	Delivered [processesMax]idSet
}

func (o *ordered) Observe(at engine.NodeID, fact any) error {
	m, set := fact.(delivery).Data, &o.Delivered[slot(at)]
	var earlier idSet
	if o.Causal {
		earlier.Prefix = m.Deps
	}
	earlier.Prefix[slot(m.Sender)] = m.Seq - 1
	id, missing := set.lacks(&earlier)
	set.add(m.id())
	if missing {
		return engine.Violated("%v delivered %s before %s, which precedes it", at, m.Value, id.String())
	}
	return nil
}

// correct returns the processes that have never crashed. Uniform broadcast assumes that they are a majority, and owes them nothing
// otherwise.
func correct(g *engine.Global) (all []*process) {
	for _, p := range engine.Each[*process](g) {
		if !p.stopped {
			all = append(all, p)
		}
	}
	if len(all) > 0 && all[0].Params.Algorithm == uniform && len(all) < all[0].majority() {
		return nil
	}
	return all
}

func validity(g *engine.Global) error {
	all := correct(g)
	var sent idSet
	for _, p := range all {
		sent.Prefix[slot(p.ID)] = p.sent
	}
	for _, p := range all {
		if id, missing := p.delivered.lacks(&sent); missing {
			return engine.Violated("%v never delivers %s, although no crash has stopped the sender or the receiver", p.ID, id.String())
		}
	}
	return nil
}

// agreement checks that the correct processes have delivered all that any of them has. With faulty, crashed processes' deliveries
// count too.
func agreement(g *engine.Global, faulty bool) error {
	all := correct(g)
	for i, node := range g.Nodes {
		var delivered idSet
		if q, up := node.(*process); up && (faulty || !q.stopped) {
			delivered = q.delivered
		} else if disk := g.Disk(i); disk != nil && faulty {
			disk.Get(deliveredKey, &delivered)
		}
		for _, p := range all {
			if id, missing := p.delivered.lacks(&delivered); missing {
				return engine.Violated("%v delivered %s, but %v never does", g.IDs[i], id.String(), p.ID)
			}
		}
	}
	return nil
}
