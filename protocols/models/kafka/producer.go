package kafka

import (
	"cmp"
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/kit/backoff"
	"quorumlab/protocols/kit/pick"
)

// A producer batches records by partition, and has one batch per partition in flight.
type producer struct {
	client
	id     int // producer ID, different in each incarnation
	queues []partitionQueue
	turn   int   // the partition for records without a key
	sent   int   // Send commands received
	acked  []ack `canon:"append-only"` // acknowledged records
}

// A partitionQueue is a producer's state for one partition.
type partitionQueue struct {
	Leader   Leader // without an ID while it is unknown; the epoch stays, to recognize stale metadata
	Gone     int    // the latest epoch whose leader closed its connection
	Sequence int    // of the next record
	Waiting  []item
	Batch    []item // the batch being sent, if any
	Last     ack    // the last acknowledged record
	Pauses   backoff.Pauses
	Asked    bool // a request is in flight
	Unsure   bool // a broker may have appended the batch without acknowledging it
	Timed    bool // deliveryTimeout is armed
}

type item struct {
	Op         engine.OpID
	Key, Value string
	Number     int
	At         engine.Time // of the send
}

// An ack is the location of an acknowledged record.
type ack struct {
	Partition, Offset int
	Value             string
}

func (n *producer) Step(in engine.Input, out *engine.Out) {
	switch e := in.Event.(type) {
	case engine.Start:
		n.id = n.ID.Index()
		if e.Restart { // in Kafka a broker issues each incarnation a new ID; here it is random
			n.id += 10 * (1 + out.Choose(1<<20))
		}
		for _, l := range n.bootstrap(e, out) {
			n.queues = append(n.queues, partitionQueue{Leader: l})
		}
	case Send:
		n.sent++
		remember(recordQueued, n.sent, e.Value, int64(in.Op), out)
		n.enqueue(item{in.Op, e.Key, e.Value, n.sent, in.Now}, out)
	case linger:
		n.batch(e.Partition, in.Now, out)
	case ProduceResponse:
		n.onProduceResponse(in.From, e, in.Now, out)
	case answerTimeout:
		out.Note("%'s request times out after %. It refreshes its metadata and retries.", n.ID, n.Params.RequestTimeout)
		l := &n.queues[e.Partition]
		l.Leader.ID, l.Asked, l.Unsure = 0, false, true
		n.send(e.Partition, in.Now, out)
	case retry:
		n.send(e.Partition, in.Now, out)
	case freshen:
		n.refreshMetadata(true, out)
	case deliveryTimeout:
		n.giveUp(e.Partition, in.Now, out)
	case MetadataResponse:
		n.applyMetadata(in.From, e.Leaders, in.Now, out)
	case engine.Closed:
		n.closed(in.From, out)
	}
}

// incarnation distinguishes this process from earlier ones, whose responses can still arrive after a silent crash.
func (n *producer) incarnation() int { return n.id - n.ID.Index() }

// enqueue picks a record's partition and queues it for the next batch.
func (n *producer) enqueue(x item, out *engine.Out) {
	i := n.turn
	if x.Key != "" {
		i = pick.Partition(x.Key, len(n.queues))
	}
	l := &n.queues[i]
	l.Waiting = append(l.Waiting, x)
	if len(l.Waiting) > 1 || len(l.Batch) > 0 {
		return
	}
	if n.Params.Linger == 0 {
		n.batch(i, x.At, out)
	} else {
		out.SetTimer(linger{i}, n.Params.Linger)
	}
}

// batch sends a partition's queued records, unless a batch is already in flight.
func (n *producer) batch(i int, now engine.Time, out *engine.Out) {
	l := &n.queues[i]
	if len(l.Batch) > 0 || len(l.Waiting) == 0 {
		return
	}
	l.Batch, l.Waiting, l.Pauses, l.Asked, l.Unsure = l.Waiting, nil, backoff.Pauses{}, false, false
	if i == n.turn && len(n.queues) > 1 {
		n.turn = out.Choose(len(n.queues))
	}
	if n.Params.DeliveryTimeout > 0 && n.Params.Acks != acksNone {
		l.Timed = true
		out.SetTimer(deliveryTimeout{i}, n.Params.DeliveryTimeout) // an upper bound, which enforceDeadline tightens
	}
	n.send(i, now, out)
}

// send sends a partition's batch to its leader, or requests metadata if the leader is unknown.
func (n *producer) send(i int, now engine.Time, out *engine.Out) {
	l := &n.queues[i]
	if len(l.Batch) == 0 {
		return
	}
	n.enforceDeadline(i, now, out)
	if l.Leader.ID == 0 {
		n.sendToAnyBroker(Metadata{}, out)
		n.backOff(i, out)
		return
	}
	m := Produce{Partition: i, Acks: n.Params.Acks, Sequence: l.Sequence, Life: n.incarnation()}
	if n.Params.EnableIdempotence && n.Params.Acks == acksAll {
		m.Producer = n.id
	}
	for _, x := range l.Batch {
		m.Records = append(m.Records, Record{Key: x.Key, Value: x.Value, Number: x.Number})
	}
	out.Send(l.Leader.ID, m)
	if n.Params.Acks == acksNone {
		n.completeBatch(i, -1, now, out)
		return
	}
	l.Asked = true
	if n.Params.RequestTimeout > 0 {
		out.SetTimer(answerTimeout{i}, n.Params.RequestTimeout)
	}
}

// enforceDeadline sets the delivery timer to the batch's deadline, which counts from the send of its oldest record, unless another
// attempt is certain to come before then.
func (n *producer) enforceDeadline(i int, now engine.Time, out *engine.Out) {
	l, p := &n.queues[i], &n.Params
	left := p.DeliveryTimeout - max(0, engine.Duration(now-l.Batch[0].At))
	if p.DeliveryTimeout > 0 && (p.RequestTimeout == 0 || left <= p.RequestTimeout+2*retryBackoff().Cap) {
		l.Timed = true
		out.SetTimer(deliveryTimeout{i}, max(0, left))
	}
}

// backOff schedules the next attempt.
func (n *producer) backOff(i int, out *engine.Out) {
	out.SetTimerIn(retry{i}, n.queues[i].Pauses.Next(retryBackoff(), out))
}

func (n *producer) onProduceResponse(from engine.NodeID, e ProduceResponse, now engine.Time, out *engine.Out) {
	if e.Life == n.incarnation() && e.Error == notLeader && n.Params.Acks == acksNone && n.queues[e.Partition].Leader.ID == from {
		n.queues[e.Partition].Leader.ID = 0
	}
	if e.Life != n.incarnation() || len(n.queues[e.Partition].Batch) == 0 || e.Sequence != n.queues[e.Partition].Sequence {
		out.Aside("% ignores the response: it matches no pending batch.", n.ID)
		return
	}
	l := &n.queues[e.Partition]
	out.CancelTimer(answerTimeout{e.Partition})
	if e.Error == "" {
		n.completeBatch(e.Partition, e.Offset, now, out)
		return
	}
	l.Asked = false
	if e.Error == notLeader { // it may have appended the batch while it was the leader
		l.Leader.ID, l.Unsure = 0, true
		if e.Leader.LeaderEpoch > l.Gone && e.Leader.LeaderEpoch >= l.Leader.LeaderEpoch {
			l.Leader = e.Leader
		}
	}
	n.backOff(e.Partition, out)
}

// completeBatch returns a result for each record in the batch, and starts the next batch.
func (n *producer) completeBatch(i, offset int, now engine.Time, out *engine.Out) {
	l := &n.queues[i]
	for k, x := range l.Batch {
		at := offset
		if offset >= 0 {
			at += k
			l.Last = ack{i, at, x.Value}
			n.acked = append(n.acked, l.Last)
		}
		out.Return(x.Op, Sent{i, at})
	}
	n.nextBatch(i, now, out)
}

func (n *producer) nextBatch(i int, now engine.Time, out *engine.Out) {
	l := &n.queues[i]
	l.Sequence += len(l.Batch)
	l.Batch = nil
	if l.Timed {
		l.Timed = false
		out.CancelTimer(deliveryTimeout{i})
	}
	n.batch(i, now, out)
}

// giveUp fails a batch whose delivery timeout has expired.
func (n *producer) giveUp(i int, now engine.Time, out *engine.Out) {
	l := &n.queues[i]
	out.Note("% gives up on the batch: the delivery timeout of % has expired.", n.ID, n.Params.DeliveryTimeout)
	out.CancelTimer(answerTimeout{i})
	out.CancelTimer(retry{i})
	for _, x := range l.Batch {
		if l.Unsure || l.Asked {
			out.Return(x.Op, GaveUp{})
		} else {
			out.Return(x.Op, Failed{"TimeoutException"})
		}
	}
	n.nextBatch(i, now, out)
}

// applyMetadata updates the known leaders. After a leader closes its connection, it is ignored until it names itself as the leader or a new
// epoch begins.
func (n *producer) applyMetadata(from engine.NodeID, leaders []Leader, now engine.Time, out *engine.Out) {
	for i, leader := range leaders {
		if i == len(n.queues) {
			n.queues = append(n.queues, partitionQueue{})
		}
		l := &n.queues[i]
		if leader.ID == 0 || leader.LeaderEpoch <= l.Gone && leader.ID != from || leader.LeaderEpoch < l.Leader.LeaderEpoch {
			continue
		}
		missing := l.Leader.ID == 0
		l.Leader = leader
		if missing && len(l.Batch) > 0 {
			out.CancelTimer(retry{i})
			n.send(i, now, out)
		}
	}
}

// TCPOptions implements engine.Dialer. The producer disconnects from a broker when a request times out, and Kafka allows no request
// timeout that is longer than the delivery timeout. With acks=0 no response is due, so only the socket can time out.
func (n *producer) TCPOptions(engine.NodeID) engine.TCPOptions {
	p := &n.Params
	request := min(cmp.Or(p.RequestTimeout, p.DeliveryTimeout), cmp.Or(p.DeliveryTimeout, p.RequestTimeout))
	if p.Acks == acksNone {
		return engine.TCPOptions{ConnectTimeout: request, UserTimeout: request}
	}
	return engine.TCPOptions{GiveUpAfter: request, Abandoned: func(message any) bool {
		m, is := message.(Produce)
		return is && m.Acks != acksNone && m.Life == n.incarnation() && m.Sequence != n.queues[m.Partition].Sequence
	}}
}

// closed handles the end of a connection to a broker.
func (n *producer) closed(broker engine.NodeID, out *engine.Out) {
	for i := range n.queues {
		l := &n.queues[i]
		if l.Leader.ID != broker {
			continue
		}
		l.Gone, l.Leader.ID = l.Leader.LeaderEpoch, 0
		if len(l.Batch) > 0 {
			out.CancelTimer(answerTimeout{i})
			l.Asked, l.Unsure = false, true
			n.backOff(i, out)
		}
	}
}

// findAck returns the first acknowledgment of a record with this value.
func (n *producer) findAck(value string) (last ack, ok bool) {
	i := slices.IndexFunc(n.acked, func(a ack) bool { return a.Value == value })
	if i < 0 {
		return ack{}, false
	}
	return n.acked[i], true
}
