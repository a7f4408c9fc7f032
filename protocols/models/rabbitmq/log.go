package rabbitmq

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/kit/lives"
)

// Log commands, named as in RabbitMQ's quorum queues.
const (
	enqueue       = "enqueue"
	checkout      = "checkout" // only in quorum queues
	settle        = "settle"
	returnMessage = "return"
	discard       = "discard"
)

// Reasons for discarding a message, as in the x-death header.
const (
	rejected      = "rejected"
	expired       = "expired"
	maxLen        = "maxlen"
	deliveryLimit = "delivery_limit" // only in quorum queues
)

// An entry is one command in the queue log. Replaying the entries in order rebuilds the queues.
type entry struct {
	Do         string `arg:"true"`
	No         int    // the message number; a quorum queue assigns it when the enqueue is committed
	Persistent bool

	// For enqueue. From and Seq identify the confirm to send; Seq is 0 if none is wanted.
	Queue   string `arg:"true" optional:"true"`
	Job     string `arg:"true" optional:"true"`
	Poison  bool
	Expires engine.Time
	From    engine.NodeID
	Seq     int `id:"true"`

	// For discard: the reason, and the number of the dead-lettered copy, or 0 if there is none.
	Death  string
	Letter int

	// For return: requeue at the back of a quorum queue instead of at the original position.
	Last bool
}

const diskLog = "log"

// submit proposes an entry to Raft. For a classic queue it applies the entry immediately, and logs it if the message is persistent.
func (n *broker) submit(e *entry, out *engine.Out) {
	if n.raft != nil {
		if e.Do == enqueue {
			n.confirms = append(n.confirms, e.Seq)
			e.No, e.Seq = 0, lives.Count(e.Seq)
		}
		e.Persistent = false // quorum queues persist every message
		n.propose(string(engine.AppendForm(nil, *e)[1:]), out)
		return
	}
	if e.Persistent && e.Do != returnMessage {
		n.logged = true
		out.Append(diskLog, e)
	}
	n.apply(e, out)
	if n.logged && n.persistent == 0 {
		n.logged = false
		out.Truncate(diskLog, 0)
	}
}

// apply applies an entry to the queues.
func (n *broker) apply(e *entry, out *engine.Out) {
	if e.Do == enqueue {
		n.put(e.Queue, &message{No: e.No, Job: e.Job, Persistent: e.Persistent, Poison: e.Poison, Expires: e.Expires})
		if n.serves {
			if e.Expires > 0 {
				out.SetTimer(expire{n.last}, n.policy(e.Queue).MessageTTL)
			}
			if n.raft != nil {
				e.Seq, n.confirms = n.confirms[0], n.confirms[1:]
			}
			n.confirm(e, out)
		}
		return
	}
	q, at := n.find(e.No)
	if q == nil {
		return
	}
	m := q.Jobs[at]
	c := n.channel(m.Channel)
	if e.Do == checkout {
		if c != nil {
			n.send(m, c, out)
		}
		m.Redelivered = true
		return
	}
	if c != nil {
		c.Unacked--
	}
	if e.Do == returnMessage {
		m.Redelivered = true
		m.Returned++
		if m.Channel != 0 {
			q.move(m, 0)
		}
		if !e.Last {
			return
		}
	}
	q.remove(at)
	n.count(m, -1)
	if e.Last {
		n.put(q.Name, m)
		return
	}
	if m.Expires > 0 {
		out.CancelTimer(expire{m.First})
	}
	if e.Letter > 0 {
		n.put(dead, &message{No: e.Letter, Job: m.Job, Persistent: m.Persistent, Poison: m.Poison, Death: e.Death})
	}
}

// put appends a message to a queue.
func (n *broker) put(name string, m *message) {
	if n.raft != nil {
		m.No = n.last + 1
	}
	if n.last = m.No; m.First == 0 {
		m.First = m.No
	}
	q := n.declare(name)
	q.Jobs = append(q.Jobs, m)
	q.Ready++
	n.count(m, 1)
}

// count adjusts the totals of stored and persistent messages.
func (n *broker) count(m *message, by int) {
	n.stored += by
	if m.Persistent {
		n.persistent += by
	}
}

// find returns the queue and index of a message, or a nil queue if it is gone.
func (n *broker) find(no int) (*queue, int) {
	for _, q := range n.queues {
		from, to := 0, len(q.Jobs)
		for from < to {
			if middle := (from + to) / 2; q.Jobs[middle].No < no {
				from = middle + 1
			} else {
				to = middle
			}
		}
		if from < len(q.Jobs) && q.Jobs[from].No == no {
			return q, from
		}
	}
	return nil, 0
}

// confirm sends a publisher confirm. For a persistent message it waits for the disk.
func (n *broker) confirm(e *entry, out *engine.Out) {
	switch {
	case e.Seq == 0:
	case (e.Persistent || n.raft != nil) && !n.Params.ConfirmsEarly:
		out.Send(e.From, basicAck{Tag: e.Seq})
	default:
		out.SendUnsynced(e.From, basicAck{Tag: e.Seq})
	}
}
