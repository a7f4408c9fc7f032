package kafka

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/internal/serving"
)

// The topics that nodes remember.
const (
	leaderAppended  = "appended"  // the text is a record's value, and N its partition
	leaderElected   = "elected"   // the text names a partition, and N is its new leader's number, or 0
	brokerFenced    = "fenced"    // N is the broker's number
	recordProcessed = "processed" // the text is a record's value
)

const (
	sendPatience = 2 * engine.Second // how long a send may wait before its partition counts as unavailable
	lagPatience  = 5 * engine.Second // how long an acknowledged record may wait for the group
)

// answer says whether acknowledged records are safe, and whether producers and consumers make progress.
func answer(a *engine.Answer) {
	sends := a.Service(sendPatience, serving.Of[Send])
	var stuck, lagging engine.Op // the oldest send that is overdue, and the oldest record that is
	for op := range a.Recent(a.History.Count()) {
		if serving.Of[Send](op) && !op.Acknowledged() && !op.Failed() && a.Since(a.Past.Called(op.ID)) >= sendPatience {
			stuck = op
		}
	}
	if len(a.Waiting) > 0 && a.Since(a.Past.Returned(a.Waiting[0].Op)) >= lagPatience {
		lagging = a.History.Op(a.Waiting[0].Op)
	}
	a.Count("Acknowledged", "%", sends.Acknowledged).Noting("of % sent", sends.Sent)
	if c := a.Count("Waiting", "%", sends.Open).When(stuck.ID != 0 || sends.Failing, engine.Degraded); sends.Failed > 0 {
		c.Noting("and % failed", sends.Failed)
	}
	a.CountLost("Lost")
	a.CountDuplicated("Duplicated")
	if len(a.OfRole("consumer")) == 0 {
		a.Count("Consumer lag", "–").Noting("no consumers")
	} else {
		a.Count("Consumer lag", "%", len(a.Waiting)).When(lagging.ID != 0, engine.Degraded)
	}

	fault := serving.LastFault(&a.Snapshot, serving.Of[Stall], serving.Of[Shutdown])
	switch {
	case len(a.Lost) > 0:
		explainLoss(a)
	case len(a.Duplicated) > 0:
		explainDuplicate(a, fault)
	case stuck.ID != 0:
		explainWait(a, fault, stuck, sends.Open)
	case sends.Failing:
		a.Conclude(engine.Degraded, "Unavailable", "No acknowledged record is lost, but % failed", say.Count(sends.Failed, "write", "writes"))
		a.BecauseOf(fault)
		a.Because(sends.LastFailure, "", "% gives up on a record when its delivery timeout expires", sends.LastFailure.Node)
	case lagging.ID != 0:
		explainLag(a, fault, lagging)
	case sends.Acknowledged > 0:
		explainProgress(a, fault, &sends)
	}
	if a.Detail == "" {
		a.Explain("The producers have sent %, and have an acknowledgment for %.", say.Count(sends.Sent, "record", "records"), sends.Acknowledged)
	}
}

func brokerOf(m engine.Moment) engine.NodeID { return engine.ID('n', int(m.N)) }

func withText(text string) func(engine.Moment) bool {
	return func(m engine.Moment) bool { return m.Text == text }
}

// becauseElected adds a partition's latest change of leader since a fault.
func becauseElected(a *engine.Answer, fault engine.Moment, partition int) {
	switch m := a.Past.Remembered(leaderElected).From(fault).Last(withText(stripName(partition))); {
	case m.N > 0:
		a.Because(m, engine.At(brokerOf(m)), "% elects % leader of %", m.Node, brokerOf(m), m.Text)
	default:
		a.Because(m, "", "% takes % offline: no in-sync replica is left to lead it", m.Node, m.Text)
	}
}

// explainWait finds out from a producer's state why its oldest batch has no acknowledgment.
func explainWait(a *engine.Answer, fault engine.Moment, stuck engine.Op, open int) {
	a.Conclude(engine.Degraded, "Writes waiting", "No acknowledged record is lost, but % waiting", say.Count(open, "write is", "writes are"))
	a.BecauseOf(fault)
	n, up := engine.Find[*producer](a.Running, stuck.Client)
	partitions, p, now, value := metadataOf(a.Running).Partitions, a.Params.(Params), a.Past.Present(), stuck.In.(Send).Value
	for i := 0; up && i < min(len(n.queues), len(partitions)); i++ {
		q, part := &n.queues[i], &partitions[i]
		if len(q.Batch) == 0 || q.Batch[0].Op != stuck.ID {
			continue
		}
		held := a.Past.Remembered(leaderAppended).From(a.Past.Called(stuck.ID)).Last(withText(value))
		if held.Happened() && p.Acks == acksAll {
			a.Because(held, "", "% appends %, but may not acknowledge it until the in-sync replicas have it", held.Node, value)
		} else {
			a.Because(a.Past.Called(stuck.ID), "", "% sends % to %, and gets no acknowledgment", n.ID, value, stripName(i))
		}
		becauseElected(a, fault, i)
		switch leader := part.Leader.ID; {
		case leader == 0:
			a.Explain("% is offline until an in-sync replica returns. Another replica could lack acknowledged records.", stripName(i))
		case q.Leader.ID != 0 && q.Leader.ID != leader:
			a.Explain("% still waits for %, the old leader of %.", n.ID, q.Leader.ID, stripName(i))
			if p.RequestTimeout > 0 {
				a.Explain("It looks for the new one when its request times out, after %.", p.RequestTimeout)
			}
		case a.Member(leader).Down || a.Member(leader).Paused:
			a.Explain("The leader of %, %, is not responding, and has not been replaced yet.", stripName(i), leader)
		case p.Acks == acksAll && len(part.ISR) < p.minISR(part):
			a.Explain("% has % of the % in-sync replicas that a write needs.", stripName(i), len(part.ISR), p.minISR(part))
		}
		a.Because(now, engine.At(n.ID), "% keeps % and the records behind it, so it can send them again", n.ID, value)
		return
	}
}

// explainLag says why the group has not processed its oldest waiting record.
func explainLag(a *engine.Answer, fault engine.Moment, oldest engine.Op) {
	at, _ := oldest.Out.(Sent)
	partitions, p, now := metadataOf(a.Running).Partitions, a.Params.(Params), a.Past.Present()
	a.Conclude(engine.Degraded, "Lagging", "No record is lost, but % for the consumers", say.Count(len(a.Waiting), "is waiting", "are waiting"))
	a.BecauseOf(fault)
	a.Because(a.Past.Returned(oldest.ID), "", "% is written to %", oldest.In.(Send).Value, stripName(at.Partition))
	if at.Partition >= len(partitions) {
		return
	}
	part, name := &partitions[at.Partition], stripName(at.Partition)
	switch {
	case part.Leader.ID == 0:
		becauseElected(a, fault, at.Partition)
		a.Explain("% is offline, so it can't be read.", name)
		return
	case len(part.ISR) < p.minISR(part):
		a.Explain("% has % of the % in-sync replicas that it needs to commit a record.", name, len(part.ISR), p.minISR(part))
		a.Because(now, engine.At(part.Leader.ID), "The high watermark can't advance, and consumers read only up to it")
		return
	}
	for id, n := range engine.Each[*consumer](&a.Global) {
		if m := a.Member(id); n.claim(at.Partition) != nil && (n.stalls != 0 || m.Paused || m.Down) {
			a.Explain("Only a partition's owner reads it, and % has stopped processing %.", id, name)
			a.Because(now, engine.At(id), "The group has not rebalanced, so % still owns %", id, name)
			return
		}
	}
	a.Because(now, engine.AtName("Consumer group"), "The group has not processed it after %", a.Since(a.Past.Returned(oldest.ID)))
}

func explainProgress(a *engine.Answer, fault engine.Moment, sends *engine.Service) {
	a.Conclude(engine.Good, "Healthy", "No acknowledged record was lost")
	a.BecauseOf(fault)
	elected := a.Past.Remembered(leaderElected).From(fault).Last(func(m engine.Moment) bool { return m.N > 0 && m.Text != stripName(offsetsPartition) })
	fenced := a.Past.Remembered(brokerFenced).From(fault).First(nil)
	a.Because(fenced, "", "% has had no heartbeat from % for %, and fences it", fenced.Node, brokerOf(fenced), a.Params.(Params).BrokerSession)
	if fault.Happened() && elected.Happened() {
		a.Conclude(engine.Good, "Recovered", "% took over after %, and no acknowledged record was lost", brokerOf(elected), engine.Duration(elected.At-fault.At))
		a.Because(elected, engine.At(brokerOf(elected)), "% elects % leader of %", elected.Node, brokerOf(elected), elected.Text)
	} else {
		a.BecauseOf(serving.RepairOf(&a.Snapshot, fault))
	}
	a.Because(sends.LastSuccess, "", "%'s writes succeed", sends.LastSuccess.Node)
	if len(a.Why) < 3 {
		done := a.Past.Remembered(recordProcessed).Last(nil)
		a.Because(done, "", "% processes %", done.Node, done.Text)
	}
}
