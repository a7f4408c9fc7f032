package kafka

import (
	"strconv"
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/internal/callers"
	"quorumlab/protocols/internal/cause"
	"quorumlab/protocols/internal/serving"
)

// The topics that nodes remember.
const (
	recordQueued    = "queued"    // the text names a record, and N is its send's operation
	leaderAppended  = "appended"  // the text names a record, and N is its partition
	recordProcessed = "processed" // the text names a record
	leaderElected   = "elected"   // the text names a partition, and N is its new leader's number, or 0
	brokerFenced    = "fenced"    // N is the broker's number
	brokerReleased  = "released"  // the same, for a controlled shutdown
)

// memoText names a record by its number as well as its value, since several sends can have the same value.
func memoText(number int, value string) string { return strconv.Itoa(number) + " " + value }

func remember(topic string, number int, value string, n int64, out *engine.Out) {
	if out.Explains() {
		out.Remember(topic, memoText(number, value), n)
	}
}

// valueIn returns the value of the record that a remembered fact names.
func valueIn(m engine.Moment) string {
	_, value, _ := strings.Cut(m.Text, " ")
	return value
}

// recordOf matches the remembered facts about the record of a send.
func recordOf(a *engine.Answer, send engine.OpID) func(engine.Moment) bool {
	return withText(a.Past.Remembered(recordQueued).From(a.Past.Called(send)).First(func(m engine.Moment) bool { return m.N == int64(send) }).Text)
}

const (
	sendPatience = 2 * engine.Second // how long a send may wait before its partition counts as unavailable
	lagPatience  = 5 * engine.Second // how long after its send an acknowledged record may wait for the group
)

// answer says whether acknowledged records are safe, and whether producers and consumers make progress.
func answer(a *engine.Answer) {
	sends := cause.Service(&a.Snapshot, sendPatience, serving.Of[Send])
	var stuck, lagging engine.Op // the oldest send that is overdue, and the oldest record that is
	for op := range a.Recent(a.History.Count()) {
		open := serving.Of[Send](op) && !op.Acknowledged() && !op.Failed()
		if open && a.Since(a.Past.Called(op.ID)) >= sendPatience && !cause.Abandoned(&a.Snapshot, op) {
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

	switch {
	case len(a.Lost) > 0:
		explainLoss(a)
	case len(a.Duplicated) > 0:
		explainDuplicate(a)
	case stuck.ID != 0:
		explainWait(a, stuck, sends.Open)
	case sends.Failing && sends.Failed > 0:
		a.Conclude(engine.Degraded, "Unavailable", "No acknowledged record is lost, but % failed", say.Count(sends.Failed, "write", "writes"))
		a.Because(sends.LastFailure, "", "% gives up on a record when its delivery timeout expires", sends.LastFailure.Node)
	case lagging.ID != 0:
		explainLag(a, lagging)
	case explainUnserved(a):
	case explainCoordinator(a):
		a.Conclude(engine.Degraded, "No commits", "No record is lost, but the consumers can't commit their offsets")
	case sends.Acknowledged > 0:
		explainProgress(a, &sends)
		explainOneCopy(a)
	}
	if a.Detail == "" && sends.Sent > 0 {
		a.Explain("Of % sent, % as written.", say.Count(sends.Sent, "record", "records"), say.Count(sends.Acknowledged, "counts", "count"))
	}
	if a.Verdict != engine.Broken {
		serving.ExplainStopped(a)
	}
}

func brokerOf(m engine.Moment) engine.NodeID { return engine.ID('n', int(m.N)) }

func withText(text string) func(engine.Moment) bool {
	return func(m engine.Moment) bool { return m.Text == text }
}

// explainWait finds out from a producer's state why its oldest batch has no acknowledgment.
func explainWait(a *engine.Answer, stuck engine.Op, open int) {
	a.Conclude(engine.Degraded, "Writes waiting", "No acknowledged record is lost, but % waiting", say.Count(open, "write is", "writes are"))
	n, _ := engine.Find[*producer](a.Running, stuck.Client)
	p, called, value := a.Params.(Params), a.Past.Called(stuck.ID), stuck.In.(Send).Value
	if held := a.Past.Remembered(leaderAppended).From(called).Last(recordOf(a, stuck.ID)); held.Happened() && p.Acks == acksAll {
		a.Because(held, "", "% appends %, but may not acknowledge it until the in-sync replicas have it", held.Node, value)
	} else {
		a.Because(called, "", "% is given % to send, and gets no acknowledgment for it", stuck.Client, value)
	}
	a.Because(a.Past.Present(), engine.At(stuck.Client), "% keeps % and the records behind it, so it can send them again", stuck.Client, value)
	for i := 0; n != nil && i < len(n.queues); i++ {
		q := &n.queues[i]
		if len(q.Batch) == 0 || q.Batch[0].Op != stuck.ID {
			continue
		}
		if explainPartition(a, i, n.ID, p.Acks == acksAll) || !explainOldLeader(a, i, n.ID, q.Leader.ID) {
			return
		}
		if p.RequestTimeout > 0 {
			a.Explain("It looks for the new one when its request times out, after %.", p.RequestTimeout)
		}
	}
}

// explainLag says why the group has not processed its oldest waiting record.
func explainLag(a *engine.Answer, oldest engine.Op) {
	at, _ := oldest.Out.(Sent)
	written := a.Past.Returned(oldest.ID)
	a.Conclude(engine.Degraded, "Lagging", "No record is lost, but % for the consumers", say.Count(len(a.Waiting), "is waiting", "are waiting"))
	a.Because(written, "", "% is written to %", oldest.In.(Send).Value, stripName(at.Partition))
	owner := ownerOf(a, at.Partition)
	reader := engine.NodeID(0)
	if owner != nil {
		reader = owner.ID
	}
	switch {
	case explainOwner(a, at.Partition, owner):
		return
	case explainPartition(a, at.Partition, reader, true):
	case owner != nil && at.Partition < len(owner.leaders) && explainOldLeader(a, at.Partition, reader, owner.leaders[at.Partition].ID):
	case explainCoordinator(a):
		a.Label = "No commits"
		return
	case awaitsMembers(a):
		a.Label = "Rebalancing"
		a.Explain("The group is rebalancing. That ends when every member has rejoined, or its session of % has expired.", a.Params.(Params).Session)
	}
	a.Because(a.Past.Present(), engine.AtName("Consumer group"), "The group has not processed it after %", a.Since(written))
}

// explainUnserved reports whether a partition can't be written or read, although no record is overdue, and if so concludes that.
func explainUnserved(a *engine.Answer) bool {
	needsISR := a.Params.(Params).Acks == acksAll || len(a.OfRole("consumer")) > 0
	for i := range metadataOf(a.Running).Partitions {
		switch {
		case explainPartition(a, i, engine.ID('c', 1), needsISR):
			a.Conclude(engine.Degraded, a.Label, "No record is lost, but % can't take new ones to the consumers", stripName(i))
			if len(a.OfRole("consumer")) == 0 {
				a.Title = engine.Sprint("No acknowledged record is lost, but % can't take new ones", stripName(i))
			}
			a.Because(a.Past.Present(), engine.At(engine.ID('c', 1)), "The next record for % will have to wait", stripName(i))
		case explainOwner(a, i, ownerOf(a, i)):
			a.Conclude(engine.Degraded, a.Label, "No record is lost, but no consumer is reading %", stripName(i))
		default:
			continue
		}
		return true
	}
	return false
}

func explainProgress(a *engine.Answer, sends *cause.Clients) {
	const safe = "no acknowledged record was lost"
	if serving.ConcludeStopped(a, sends.LastSuccess) {
		a.Explain("No acknowledged record was lost.")
		return
	}
	elections := a.Past.Remembered(leaderElected)
	elected := elections.Last(func(m engine.Moment) bool {
		for i := range metadataOf(a.Running).Partitions {
			if m.Text == stripName(i) {
				return m.Event == lastElection(a, i).Event
			}
		}
		return false
	})
	before := elections.Before(elected).Last(withText(elected.Text))
	fenced := a.Past.Remembered(brokerFenced).From(elected).First(nil)
	written, processed := slowestRecord(a)
	delay := callers.LastDelay(a, sendPatience, serving.Of[Send])
	switch {
	case before.Happened() && before.N == 0:
		a.Conclude(engine.Good, "Back online", "% has a leader again after %, and "+safe, elected.Text, cause.Between(before, elected))
		becauseElected(a, before)
		becauseElected(a, elected)
	case elected.Happened():
		a.Conclude(engine.Good, "Recovered", "% took over, and "+safe, brokerOf(elected))
		if fenced.Event == elected.Event {
			becauseFenced(a, fenced)
			if silent := silentSince(a, fenced); silent.Happened() {
				a.Conclude(engine.Good, "Recovered", "% took over after %, and "+safe, brokerOf(elected), cause.Between(silent, elected))
			}
		}
		if released := a.Past.Remembered(brokerReleased).From(elected).First(nil); released.Event == elected.Event {
			asked := a.Past.Handled(Shutdown{}).Before(released).Last(func(m engine.Moment) bool { return m.Node == brokerOf(released) })
			a.Because(asked, "", "% begins a controlled shutdown, and asks % to move its partitions first", asked.Node, released.Node)
			a.Explain("A controlled shutdown moves leadership at once, without waiting for a session to expire.")
		}
		becauseElected(a, elected)
	case delay.Took > 0:
		a.Conclude(engine.Good, "Caught up", "Writes waited for up to %, and "+safe, delay.Took)
		delay.Because(a)
	case cause.Between(written, processed) >= lagPatience:
		a.Conclude(engine.Good, "Caught up", "The consumers have caught up, and "+safe)
		a.Because(written, "", "% appends %", written.Node, valueIn(written))
		a.Because(processed, "", "% processes %, which has waited for %", processed.Node, valueIn(processed), cause.Between(written, processed))
	default:
		a.Conclude(engine.Good, "Healthy", "No acknowledged record was lost")
		done := a.Past.Remembered(recordProcessed).Last(nil)
		a.Because(done, "", "% processes %", done.Node, valueIn(done))
	}
	a.Because(sends.LastSuccess, "", "%'s writes succeed", sends.LastSuccess.Node)
	if lost := controllerLoss(a); lost != "" {
		a.Explain("The brokers serve without the controller, but no leader can be elected while %.", lost)
	}
}

// becauseFenced adds the end of a broker's session, and why a restart of the broker or the controller has not shortened it.
func becauseFenced(a *engine.Answer, fenced engine.Moment) {
	controller, broker, session := fenced.Node, brokerOf(fenced), a.Params.(Params).BrokerSession
	restarted := func(id engine.NodeID) bool {
		m := a.Past.Actions().Before(fenced).Last(func(m engine.Moment) bool { return m.Node == id && m.Name == "restart" })
		return m.Happened() && engine.Duration(fenced.At-m.At) <= session
	}
	if restarted(broker) {
		a.Because(fenced, "", "% fences %, whose old session has had no heartbeat for %", controller, broker, session)
		a.Explain("A restarted broker can't register until its old session has expired.")
	} else {
		a.Because(fenced, "", "% has had no heartbeat from % for %, and fences it", controller, broker, session)
	}
	if restarted(controller) {
		a.Explain("The session timeout began again when % restarted.", controller)
	}
}

// silentSince returns the action since which the controller has had no heartbeat from a fenced broker. Other messages don't count: a
// restarted broker can't register while its old session lasts.
func silentSince(a *engine.Answer, fenced engine.Moment) engine.Moment {
	id := brokerOf(fenced)
	last := a.Past.Handled(BrokerHeartbeat{}).Before(fenced).Last(func(m engine.Moment) bool { return m.Peer == id })
	last.Event++
	return cause.FirstUnheard(a.Past.Actions().Before(fenced), a.Past.Heard(fenced.Node, id, last).N, fenced.Node, id)
}

// slowestRecord returns when the record that waited longest for the group was appended, and when it was processed.
func slowestRecord(a *engine.Answer) (written, processed engine.Moment) {
	appends := map[string]engine.Moment{}
	for _, m := range a.Past.Remembered(leaderAppended) {
		appends[m.Text] = m
	}
	for _, m := range a.Past.Remembered(recordProcessed) {
		if cause.Between(appends[m.Text], m) > cause.Between(written, processed) {
			written, processed = appends[m.Text], m
		}
	}
	return written, processed
}
