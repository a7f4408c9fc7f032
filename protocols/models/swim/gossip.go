package swim

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/order"
)

// A broadcast is a queued update and the number of times that it has been sent.
type broadcast struct {
	News news
	Sent int
}

// maxPiggyback is how many updates of about 70 bytes fit in a 1,400-byte packet.
const maxPiggyback = 20

// enqueue queues an update for gossip, replacing any older update about the same member.
func (m *Member) enqueue(n news, out *engine.Out) {
	queue := make([]broadcast, 1, len(m.queue)+1)
	queue[0].News = n
	for _, b := range m.queue {
		if b.News.About != n.About {
			queue = append(queue, b)
		}
	}
	m.queue = queue
	if !m.gossips && m.Params.GossipNodes > 0 {
		m.gossips = true
		out.SetTimerIn(gossipInterval{}, engine.Between(0, m.Params.GossipInterval))
	}
}

// take returns the updates for the next packet, preferring those sent least often and then the newest.
func (m *Member) take() []news {
	q := m.queue
	if len(q) == 0 {
		return nil
	}
	if len(q) > maxPiggyback {
		order.Sort(len(q), func(i, j int) bool { return q[i].Sent < q[j].Sent }, func(i, j int) { q[i], q[j] = q[j], q[i] })
	}
	packet, most := make([]news, min(len(q), maxPiggyback)), m.retransmits()
	left := q[:0]
	for i, b := range q {
		if i < len(packet) {
			packet[i] = b.News
			b.Sent++
		}
		if b.Sent < most {
			left = append(left, b)
		}
	}
	m.queue = left
	return packet
}

// retransmits returns how many times each update is sent: RetransmitMult per digit of the group size.
func (m *Member) retransmits() int {
	digits := 0
	for n := 1; n < len(m.list)+1; n *= 10 {
		digits++
	}
	return m.Params.RetransmitMult * digits
}

// gossip sends queued updates to random members. Recently dead members are included so that they can refute.
func (m *Member) gossip(out *engine.Out) {
	for _, id := range sample(m.others(func(*entry) bool { return true }), m.Params.GossipNodes, out) {
		if packet := m.take(); packet != nil {
			out.Send(id, compound{packet})
		}
	}
	if m.gossips = len(m.queue) > 0; m.gossips {
		out.SetTimer(gossipInterval{}, m.Params.GossipInterval)
	}
}
