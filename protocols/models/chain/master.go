package chain

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/order"
)

// A master detects failures and reconfigures the chain. It represents a replicated service, and never crashes.
type master struct {
	engine.Config[Params]
	chain     []link
	pinged    bool            // a health check is in progress
	responded []engine.NodeID // servers that have responded to it
	clients   []engine.NodeID // to notify of changes
	waiting   []engine.NodeID // added servers that join once the previous state transfer completes
}

// A link is one server in the chain. A joining server has no state yet, and is always last.
type link struct {
	ID    engine.NodeID
	Joins bool
}

// alive is the health check timer.
type alive struct{}

func (m *master) Step(in engine.Input, out *engine.Out) {
	switch e := in.Event.(type) {
	case engine.Start:
		m.clients = m.Of('c')
		for _, id := range m.Of('n') {
			m.chain = append(m.chain, link{ID: id})
		}
		out.SetTimer(alive{}, m.Params.Check)
	case alive:
		m.check(out)
	case Pong:
		if !slices.Contains(m.responded, in.From) {
			m.responded = append(m.responded, in.From)
			order.Numbers(m.responded)
		}
	case Received:
		if i := m.indexOf(in.From); i > 0 {
			out.Send(m.chain[i-1].ID, Successor{in.From, e.No, m.chain[i].Joins})
		}
	case Join:
		m.join(in.From, e.Ready, out)
	case Locate:
		m.locate(in.From, out)
	}
}

// locate registers a client, and tells it the head and the last server that has a full copy.
func (m *master) locate(client engine.NodeID, out *engine.Out) {
	if !slices.Contains(m.clients, client) {
		m.clients = append(m.clients, client)
	}
	for i := len(m.chain) - 1; i >= 0; i-- {
		if !m.chain[i].Joins {
			out.Send(client, Head{m.chain[0].ID})
			out.Send(client, Tail{m.chain[i].ID})
			return
		}
	}
}

func (m *master) indexOf(id engine.NodeID) int {
	return slices.IndexFunc(m.chain, func(l link) bool { return l.ID == id })
}

// check removes the servers that have not responded, and starts the next health check.
func (m *master) check(out *engine.Out) {
	if m.pinged {
		was := m.chain
		m.chain = nil
		for _, l := range was {
			if slices.Contains(m.responded, l.ID) {
				m.chain = append(m.chain, l)
			} else {
				out.Chapter("% removes %", m.ID, l.ID)
				out.Remember(removedTopic, "", int64(l.ID))
				out.Note("% removes % from the chain: it failed a health check.", m.ID, l.ID)
			}
		}
		m.reconfigure(was, out)
		m.admit(out)
	}
	m.pinged, m.responded = true, nil
	for _, l := range m.chain {
		out.Send(l.ID, Ping{})
	}
	out.SetTimer(alive{}, m.Params.Check)
}

// reconfigure notifies the servers whose neighbors changed, and tells clients about a new head or tail.
func (m *master) reconfigure(was []link, out *engine.Out) {
	if len(m.chain) == 0 || m.chain[0].Joins {
		return // no surviving server has the data
	}
	for i, l := range m.chain {
		old := slices.IndexFunc(was, func(w link) bool { return w.ID == l.ID })
		switch {
		case i == 0 && old > 0:
			m.announce(l.ID, Head{l.ID}, out)
		case i > 0 && was[old-1].ID != m.chain[i-1].ID:
			out.Send(l.ID, Predecessor{m.chain[i-1].ID})
		}
	}
	if last := m.chain[len(m.chain)-1].ID; last != was[len(was)-1].ID {
		m.announce(last, Tail{last}, out)
	}
}

// announce notifies a new head or tail, and all clients.
func (m *master) announce(id engine.NodeID, what any, out *engine.Out) {
	out.Send(id, what)
	out.Broadcast(m.clients, what)
}

// join queues a new server to be added after the tail. Clients are notified once its state transfer completes.
func (m *master) join(id engine.NodeID, ready bool, out *engine.Out) {
	i := m.indexOf(id)
	switch {
	case ready && i >= 0:
		m.chain[i].Joins = false
		out.Broadcast(m.clients, Tail{id})
	case !ready && i < 0:
		m.waiting = append(m.waiting, id)
	}
	m.admit(out)
}

// admit appends the next added server, unless the last one in the chain has no copy to give it yet.
func (m *master) admit(out *engine.Out) {
	if len(m.waiting) == 0 || len(m.chain) == 0 || m.chain[len(m.chain)-1].Joins {
		return
	}
	id, tail := m.waiting[0], m.chain[len(m.chain)-1].ID
	out.Note("% adds % to the chain, after %.", m.ID, id, tail)
	m.waiting, m.chain, m.responded = m.waiting[1:], append(m.chain, link{id, true}), append(m.responded, id)
	out.Send(id, Predecessor{tail})
}
