package rabbitmq

import (
	"slices"

	"quorumlab/protocols/engine"
)

// A channel is a consumer's subscription to a queue.
type channel struct {
	No       int // assigned by the broker
	To       engine.NodeID
	Queue    string
	Prefetch int
	NoAck    bool
	Tag      int // the last delivery tag
	Unacked  int
	liveness
	Skipped bool // the last beat made no check
}

const (
	// quorumPrefetch replaces an unlimited prefetch on a quorum queue (rabbit_fifo_client.erl).
	quorumPrefetch = 2000

	// A broker checks a connection once per heartbeat timeout, and closes it at the second check without traffic: after 2 to 3 timeouts
	// (rabbit_heartbeat.erl). The Java client gives up after 2 timeouts; here it checks at each beat, twice per timeout.
	brokerMisses   = 2
	consumerMisses = 4
)

// A liveness tracks whether a connection has had recent traffic.
type liveness struct {
	Heard  bool // traffic has arrived since the last check
	Missed int  // consecutive checks without traffic
}

// alive makes a check, and reports whether fewer than limit checks in a row have found no traffic.
func (p *liveness) alive(limit int) bool {
	if p.Missed++; p.Heard {
		p.Missed = 0
	}
	p.Heard = false
	return p.Missed < limit
}

func (n *broker) channel(no int) *channel {
	for _, c := range n.channels {
		if c.No == no {
			return c
		}
	}
	return nil
}

// channelOf returns a consumer's channel, or nil. After a restart or a failover its old number may belong to another consumer.
func (n *broker) channelOf(consumer engine.NodeID, no int) *channel {
	if c := n.channel(no); c != nil && c.To == consumer {
		return c
	}
	return nil
}

// open opens a channel for a consumer.
func (n *broker) open(from engine.NodeID, e basicConsume, out *engine.Out) {
	switch {
	case n.raft != nil && n.applied == 0:
		n.pendingConsumes = append(n.pendingConsumes, pendingConsume{from, e})
		return
	case !n.serves:
		n.redirect(from, out)
		return
	}
	if n.raft != nil && e.Prefetch == 0 {
		e.Prefetch = quorumPrefetch
	}
	if !n.beating { // heartbeats were off when the broker started
		n.scheduleBeat(out)
	}
	n.opened++
	n.channels = append(n.channels, &channel{No: n.opened, To: from, Queue: e.Queue, Prefetch: e.Prefetch, NoAck: e.NoAck, liveness: liveness{Heard: true}})
	n.declare(e.Queue)
	out.SendUnsynced(from, basicConsumeOk{n.opened})
}

// next picks the queue's next consumer in round-robin order. It returns nil if none has spare prefetch capacity.
func (n *broker) next(q *queue) (next *channel) {
	for _, c := range n.channels {
		if c.Queue != q.Name || c.Prefetch > 0 && c.Unacked >= c.Prefetch && !c.NoAck {
			continue
		}
		if next == nil || next.No <= q.turn && c.No > q.turn {
			next = c
		}
	}
	if next != nil {
		q.turn = next.No
	}
	return next
}

// acked handles a consumer's basic.ack.
func (n *broker) acked(from engine.NodeID, e basicAck, out *engine.Out) {
	if c := n.channelOf(from, e.Channel); c != nil {
		for _, m := range n.queue(c.Queue).deliveries(e.Channel, e.Tag, n.Params.AcksAll) {
			out.NoteOne(n.narrates() && n.raft == nil, "% acks %, so % removes it from the queue.", from, m.Job, n.ID)
			m.Tag = 0
			n.settle(from, m, out)
		}
	}
}

// settle removes an acknowledged message.
func (n *broker) settle(by engine.NodeID, m *message, out *engine.Out) {
	out.Observe(Settled{m.Job, by})
	n.submit(&entry{Do: settle, No: m.No, Persistent: m.Persistent}, out)
}

// rejected handles a consumer's basic.reject.
func (n *broker) rejected(from engine.NodeID, e basicReject, out *engine.Out) {
	c := n.channelOf(from, e.Channel)
	if c == nil {
		return
	}
	q := n.queue(c.Queue)
	for _, m := range q.deliveries(e.Channel, e.Tag, false) {
		m.Tag = 0
		if e.Requeue {
			out.NoteOne(n.narrates() && n.redelivered <= 3, "% rejects % and asks % to requeue it.", from, m.Job, n.ID)
			n.requeue(q, m, out)
		} else {
			n.discard(q.Name, m, rejected, out)
		}
	}
}

// requeue returns a message to its queue, or discards it if it has reached a quorum queue's delivery limit.
func (n *broker) requeue(q *queue, m *message, out *engine.Out) {
	if most := n.policy(q.Name).DeliveryLimit; n.raft != nil && most > 0 && m.Returned >= most {
		n.discard(q.Name, m, deliveryLimit, out)
	} else {
		n.submit(&entry{Do: returnMessage, No: m.No, Last: n.raft != nil && most == 0}, out)
	}
}

// onDisconnect closes the channels of a consumer whose process has exited.
func (n *broker) onDisconnect(from engine.NodeID, out *engine.Out) {
	for _, c := range slices.Clone(n.channels) {
		if c.To == from {
			n.close(c.No, "", out)
		}
	}
}

// close closes a channel and requeues its unacked messages. If why is set, it notifies the consumer.
func (n *broker) close(no int, why string, out *engine.Out) {
	c := n.channel(no)
	if c == nil {
		return
	}
	q := n.queue(c.Queue)
	back := q.deliveries(no, c.Tag, true)
	if why != "" {
		out.Note("% closes %'s channel: %.", n.ID, c.To, why)
		out.Chapter("% closes %'s channel", n.ID, c.To)
		out.SendUnsynced(c.To, channelClose{no, why})
	}
	for _, m := range back {
		if n.Params.ForgetsUnacked {
			n.settle(c.To, m, out)
			continue
		}
		out.NoteOne(len(back) <= 3, "%'s channel closed with % unacked, so % requeues it.", c.To, m.Job, n.ID)
		n.requeue(q, m, out)
	}
	n.channels = slices.DeleteFunc(n.channels, func(x *channel) bool { return x == c })
}

// noteTraffic records traffic on a consumer's newest connection. It returns false if there is none.
func (n *broker) noteTraffic(from engine.NodeID) bool {
	for _, c := range slices.Backward(n.channels) {
		if c.To == from {
			c.Heard = true
			return true
		}
	}
	return false
}

// heartbeat handles a consumer's heartbeat. A broker that does not know the connection resets it, as TCP does after a reboot.
func (n *broker) heartbeat(from engine.NodeID, out *engine.Out) {
	if n.noteTraffic(from) {
		out.Aside("% receives a heartbeat from %.", n.ID, from)
	} else {
		out.Note("% has no record of %'s connection, so it resets it.", n.ID, from)
		out.SendUnsynced(from, channelClose{0, "connection reset"})
	}
	out.Stays()
}

func (n *broker) scheduleBeat(out *engine.Out) {
	if n.beating = n.Params.Heartbeat > 0; n.beating {
		out.SetTimer(beat{}, n.Params.Heartbeat/2)
	}
}

// beat sends heartbeats to consumers, and closes the channels of those that have gone silent.
func (n *broker) beat(out *engine.Out) {
	if n.Params.Heartbeat == 0 {
		n.beating = false
		return
	}
	for _, c := range slices.Clone(n.channels) {
		if c.Skipped = !c.Skipped; c.Skipped || c.alive(brokerMisses) {
			out.SendUnsynced(c.To, heartbeat{})
		} else {
			n.close(c.No, missedHeartbeats, out)
		}
	}
	n.scheduleBeat(out)
}

// checkAckTimeouts closes the channels of consumers that have held a delivery for longer than consumer-timeout.
func (n *broker) checkAckTimeouts(out *engine.Out) {
	n.ackChecks++
	n.ackCheckArmed = false
	for _, q := range n.queues {
		for _, m := range slices.Clone(q.Jobs) {
			if m.Channel > 0 && engine.Duration(n.ackChecks-m.Audits)*engine.Minute > n.Params.ConsumerTimeout {
				n.close(m.Channel, "delivery acknowledgement timed out", out)
			}
			n.ackCheckArmed = n.ackCheckArmed || m.Channel > 0
		}
	}
	if n.ackCheckArmed = n.ackCheckArmed && n.Params.ConsumerTimeout > 0; n.ackCheckArmed {
		out.SetTimer(audit{}, engine.Minute)
	}
}
