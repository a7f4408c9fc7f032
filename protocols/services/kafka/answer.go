package kafka

import (
	"cmp"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/internal/cause"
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
	lagPatience  = 5 * engine.Second // how long after its send an acknowledged record may wait for the group
)

// lagSamples is how many of the oldest waiting records are checked for a consumer that is absent.
const lagSamples = 8

// absentOwner returns the consumer that owned a partition when it crashed, paused or was isolated, unless another has taken it over.
func absentOwner(a *engine.Answer, partition int) (owner engine.NodeID) {
	for id, n := range engine.Each[*consumer](&a.Global) {
		if n.claim(partition) == nil {
			continue
		}
		if _, how := cause.Absence(a.Past.Actions(), id); how == "" {
			return 0
		}
		owner = id
	}
	return owner
}

// answer says whether acknowledged records are safe, and whether producers and consumers make progress.
func answer(a *engine.Answer) {
	sends := a.Service(sendPatience, serving.Of[Send])
	var stuck, lagging engine.Op // the oldest send that is overdue, and the oldest record that is
	for op := range a.Recent(a.History.Count()) {
		if serving.Of[Send](op) && !op.Acknowledged() && !op.Failed() && a.Since(a.Past.Called(op.ID)) >= sendPatience {
			stuck = op
		}
	}
	for i, h := range a.Waiting[:min(len(a.Waiting), lagSamples)] {
		op := a.History.Op(h.Op)
		if at, _ := op.Out.(Sent); i == 0 && a.Since(a.Past.Called(h.Op)) >= lagPatience || absentOwner(a, at.Partition) != 0 {
			lagging = op
			break
		}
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
		explainDuplicate(a)
	case stuck.ID != 0:
		explainWait(a, fault, stuck, sends.Open)
	case sends.Failing:
		a.Conclude(engine.Degraded, "Unavailable", "No acknowledged record is lost, but % failed", say.Count(sends.Failed, "write", "writes"))
		a.BecauseOf(fault)
		a.Because(sends.LastFailure, "", "% gives up on a record when its delivery timeout expires", sends.LastFailure.Node)
	case lagging.ID != 0:
		explainLag(a, fault, lagging)
	case explainCoordinator(a):
		a.Conclude(engine.Degraded, "No commits", "No record is lost, but the consumers can't commit their offsets")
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

// faultBehind returns the standing fault, among some actions, that explains a symptom on a partition: one on its replicas or on
// another node that is involved, or else on the controller.
func faultBehind(a *engine.Answer, actions engine.Moments, symptom engine.Moment, partition int, others ...engine.NodeID) engine.Moment {
	if partitions := metadataOf(a.Running).Partitions; partition >= 0 && partition < len(partitions) {
		others = append(others, partitions[partition].Replicas...)
	}
	return cmp.Or(cause.OfSymptom(actions, symptom, others...), cause.OfSymptom(actions, symptom, a.OfRole("controller")...))
}

// faultOf returns the fault that has kept a broker's heartbeats from the controller before a moment.
func faultOf(a *engine.Answer, broker engine.NodeID, m engine.Moment) engine.Moment {
	actions := a.Past.Actions().Before(m)
	return cmp.Or(cause.Apart(actions, engine.ID('k', 1), broker), actions.Last(func(f engine.Moment) bool {
		return cause.IsFault(f) && f.Node == broker
	}))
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
	n, up := engine.Find[*producer](a.Running, stuck.Client)
	partitions, p, now, value := metadataOf(a.Running).Partitions, a.Params.(Params), a.Past.Present(), stuck.In.(Send).Value
	for i := 0; up && i < min(len(n.queues), len(partitions)); i++ {
		q, part := &n.queues[i], &partitions[i]
		if len(q.Batch) == 0 || q.Batch[0].Op != stuck.ID {
			continue
		}
		called := a.Past.Called(stuck.ID)
		if old := q.Leader.ID; old != 0 && old != part.Leader.ID {
			fault = cmp.Or(faultOf(a, old, now), fault)
		} else {
			fault = cmp.Or(faultBehind(a, a.Past.Actions(), called, i, n.ID), fault)
		}
		a.BecauseOf(fault)
		held := a.Past.Remembered(leaderAppended).From(called).Last(withText(value))
		if held.Happened() && p.Acks == acksAll {
			a.Because(held, "", "% appends %, but may not acknowledge it until the in-sync replicas have it", held.Node, value)
		} else {
			a.Because(called, "", "% sends % to %, and gets no acknowledgment", n.ID, value, stripName(i))
		}
		becauseElected(a, fault, i)
		switch leader := part.Leader.ID; {
		case leader == 0 && p.Unclean:
			a.Explain("% is offline until one of its replicas returns.", stripName(i))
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
	a.BecauseOf(fault)
}

// explainLag says why the group has not processed its oldest waiting record.
func explainLag(a *engine.Answer, fault engine.Moment, oldest engine.Op) {
	at, _ := oldest.Out.(Sent)
	partitions, p, now := metadataOf(a.Running).Partitions, a.Params.(Params), a.Past.Present()
	a.Conclude(engine.Degraded, "Lagging", "No record is lost, but % for the consumers", say.Count(len(a.Waiting), "is waiting", "are waiting"))
	actions, written := a.Past.Actions(), a.Past.Returned(oldest.ID)
	a.Because(written, "", "% is written to %", oldest.In.(Send).Value, stripName(at.Partition))
	if at.Partition >= len(partitions) {
		return
	}
	part, name := &partitions[at.Partition], stripName(at.Partition)
	ofReplicas := cmp.Or(faultBehind(a, actions, written, at.Partition), fault)
	switch {
	case part.Leader.ID == 0:
		a.BecauseOf(ofReplicas)
		becauseElected(a, ofReplicas, at.Partition)
		a.Explain("% is offline, so it can't be read.", name)
		return
	case len(part.ISR) < p.minISR(part):
		a.Explain("% has % of the % in-sync replicas that it needs to commit a record.", name, len(part.ISR), p.minISR(part))
		a.BecauseOf(ofReplicas)
		a.Because(now, engine.At(part.Leader.ID), "The high watermark can't advance, and consumers read only up to it")
		return
	}
	for id, n := range engine.Each[*consumer](&a.Global) {
		if absence, _ := cause.Absence(actions, id); n.claim(at.Partition) != nil &&
			(n.stalls != 0 && !absence.Happened() || id == absentOwner(a, at.Partition)) {
			a.BecauseOf(cmp.Or(absence, serving.LastCall(&a.Snapshot, id, serving.Of[Stall])))
			a.Explain("Only a partition's owner reads it, and % has stopped processing %.", id, name)
			a.Because(now, engine.At(id), "The group has not rebalanced, so % still owns %", id, name)
			return
		}
	}
	if explainCoordinator(a) {
		return
	}
	ofGroup := actions.Last(func(m engine.Moment) bool { return engine.IsFault(m) && a.Member(m.Node).Role == "consumer" })
	a.BecauseOf(cmp.Or(faultBehind(a, actions, written, at.Partition, a.OfRole("consumer")...), ofGroup, fault))
	a.Because(now, engine.AtName("Consumer group"), "The group has not processed it after %", a.Since(written))
}

func explainProgress(a *engine.Answer, fault engine.Moment, sends *engine.Service) {
	a.Conclude(engine.Good, "Healthy", "No acknowledged record was lost")
	elected := a.Past.Remembered(leaderElected).From(fault).Last(func(m engine.Moment) bool { return m.N > 0 && m.Text != stripName(offsetsPartition) })
	fenced := a.Past.Remembered(brokerFenced).From(fault).First(nil)
	if fenced.Happened() && fenced.Event <= elected.Event {
		fault = cmp.Or(faultOf(a, brokerOf(fenced), fenced), fault)
	}
	a.BecauseOf(fault)
	a.Because(fenced, "", "% has had no heartbeat from % for %, and fences it", fenced.Node, brokerOf(fenced), a.Params.(Params).BrokerSession)
	if fault.Happened() && elected.Happened() {
		a.Conclude(engine.Good, "Recovered", "% took over after %, and no acknowledged record was lost", brokerOf(elected), engine.Duration(elected.At-fault.At))
		if brokerOf(elected) == fault.Node {
			a.Conclude(engine.Good, "Recovered", "% leads again after %, and no acknowledged record was lost",
				fault.Node, cause.Between(fault, elected))
		}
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
