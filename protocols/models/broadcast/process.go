package broadcast

import (
	"math/bits"
	"slices"
	"strconv"

	"quorumlab/protocols/engine"
)

const (
	// logMax is how many deliveries a process remembers in order.
	logMax = 32
	// deliveredKey is where a process records its deliveries. The record stands for their effect on the application, which a crash
	// does not undo.
	deliveredKey = "delivered"
)

type process struct {
	engine.Config[Params]
	stopped   bool // it has crashed, so it is not a correct process
	sent      int
	holdBack  []held // received and not delivered, oldest first
	delivered idSet
	count     int    // of deliveries
	log       []Data // the last logMax of them

	repeated []messageID // delivered more than once, for the audit
}

// held is a message in the hold-back queue.
type held struct {
	Data
	position int  // sequencer: in the total order
	acks     uint // uniform: a bit for each process that is known to have it
}

func (p *process) Step(in engine.Input, out *engine.Out) {
	if start, ok := in.Event.(engine.Start); ok && start.Restart {
		p.stopped = true
		start.Disk.Get(deliveredKey, &p.delivered)
		out.Note("% restarts but can't rejoin the group: these algorithms assume that a crash is permanent.", p.ID)
	}
	if p.stopped {
		if _, ok := in.Event.(Broadcast); ok {
			out.Note("% refuses to broadcast: it left the group when it crashed.", p.ID)
			out.Return(in.Op, Stopped{})
		}
		return
	}
	switch m := in.Event.(type) {
	case Broadcast:
		p.broadcast(m.Value, out)
		out.Return(in.Op, Sent{p.sent})
	case Data:
		p.receive(m, in.From, out)
	case Order:
		if !p.duplicate(m.Data, out) {
			out.Note("% receives % with position %.", p.ID, m.Data.Value, m.Position)
			p.enqueue(held{Data: m.Data, position: m.Position}, out)
		}
	}
}

func (p *process) sequencer() engine.NodeID { return p.Members[0] }

func (p *process) majority() int { return len(p.Members)/2 + 1 }

func (p *process) broadcast(value string, out *engine.Out) {
	deps := p.delivered.latest()
	deps[slot(p.ID)] = p.sent
	p.sent++
	if value == "" {
		value = messageID{p.ID, p.sent}.defaultValue()
	}
	m := Data{Sender: p.ID, Seq: p.sent, Value: value, Deps: deps}
	out.Remember(broadcasts, value, m.id().key())
	switch {
	case p.Params.Algorithm != sequencer:
		out.Note("% broadcasts %.", p.ID, value)
		out.Broadcast(p.Peers(), m)
		p.enqueue(held{Data: m, acks: 1 << slot(p.ID)}, out)
	case p.ID == p.sequencer():
		p.order(m, out)
	default:
		out.Note("% sends % to the sequencer, %.", p.ID, value, p.sequencer())
		out.Send(p.sequencer(), m)
	}
}

func (p *process) receive(m Data, from engine.NodeID, out *engine.Out) {
	algorithm := p.Params.Algorithm
	if i := p.find(m); i >= 0 && algorithm == uniform {
		p.holdBack[i].acks |= 1 << slot(from)
		out.Note("% learns that % also has %.", p.ID, from, m.Value)
		p.deliverReady(out)
		return
	}
	switch {
	case p.duplicate(m, out):
		return
	case algorithm == sequencer:
		p.order(m, out)
		return
	case algorithm == bestEffort:
		out.Note("% receives % from %.", p.ID, m.Value, from)
	default:
		out.Note("% receives % from %, and relays it.", p.ID, m.Value, from)
		if from != m.Sender {
			out.Remember(relays, from.String(), m.id().key())
		}
		for _, to := range p.Peers() {
			if algorithm == uniform || to != from && to != m.Sender { // in uniform broadcast, a relay is also an acknowledgment
				out.Send(to, m)
			}
		}
	}
	p.enqueue(held{Data: m, acks: 1<<slot(p.ID) | 1<<slot(from)}, out)
}

// order is the sequencer's step. It delivers each message at once, so its count of deliveries is the last position.
func (p *process) order(m Data, out *engine.Out) {
	position := p.count + 1
	out.Note("% assigns position % to %, and sends it to the group.", p.ID, position, m.Value)
	out.Broadcast(p.Peers(), Order{position, m})
	p.enqueue(held{Data: m, position: position}, out)
}

func (p *process) find(m Data) int {
	return slices.IndexFunc(p.holdBack, func(h held) bool { return h.id() == m.id() })
}

func (p *process) duplicate(m Data, out *engine.Out) bool {
	seen := p.delivered.has(m.id()) || p.find(m) >= 0
	if seen {
		out.Aside("% already has %, and ignores this copy.", p.ID, m.Value)
	}
	return seen
}

// enqueue adds a new message to the hold-back queue, and delivers all that it can.
func (p *process) enqueue(h held, out *engine.Out) {
	p.holdBack = append(p.holdBack, h)
	if p.ready(&h) {
		p.deliverReady(out)
	} else if out.Explains() {
		out.Note("% holds % back: it is waiting for %.", p.ID, h.Value, p.awaited(&h))
	}
}

// ready is the delivery rule.
func (p *process) ready(h *held) bool {
	switch p.Params.Algorithm {
	case uniform:
		return bits.OnesCount(h.acks) >= p.majority()
	case fifo:
		return p.delivered.Prefix[slot(h.Sender)] == h.Seq-1
	case causal:
		_, missing := p.delivered.lacks(&idSet{Prefix: h.Deps})
		return !missing
	case sequencer:
		return h.position == p.count+1
	}
	return true
}

// awaited says what a message that is not ready is waiting for.
func (p *process) awaited(h *held) string {
	switch p.Params.Algorithm {
	case uniform:
		return engine.Sprint("a majority, % processes, to have it", p.majority())
	case fifo:
		return messageID{h.Sender, p.delivered.Prefix[slot(h.Sender)] + 1}.String()
	case causal:
		id, _ := p.delivered.lacks(&idSet{Prefix: h.Deps})
		return id.String()
	}
	return engine.Sprint("position %", p.count+1)
}

func (p *process) deliverReady(out *engine.Out) {
	before := p.count
	for i := 0; i < len(p.holdBack); i++ {
		if !p.ready(&p.holdBack[i]) {
			continue
		}
		m := p.holdBack[i].Data
		p.holdBack = slices.Delete(p.holdBack, i, i+1)
		if p.delivered.has(m.id()) {
			p.repeated = append(p.repeated, m.id())
		}
		p.delivered.add(m.id())
		p.count++
		p.log = append(p.log[max(0, len(p.log)-logMax+1):], m)
		out.Note("% delivers %.", p.ID, m.Value)
		out.Observe(delivery{m})
		out.Remember(deliveries, m.Value, m.id().key())
		i = -1 // it may have unblocked an earlier one
	}
	if p.count > before {
		out.Persist(deliveredKey, &p.delivered)
	}
}

// defaultValue is the content of a message that was given none: "a1".
func (id messageID) defaultValue() string {
	return string(rune('a'+slot(id.Sender))) + strconv.Itoa(id.Seq)
}
