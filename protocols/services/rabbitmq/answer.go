package rabbitmq

import (
	"cmp"
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/internal/cause"
	"quorumlab/protocols/internal/serving"
)

// The topics that nodes remember. The text of each is a job.
const (
	jobPublished   = "published" // N is the operation
	jobEnqueued    = "enqueued"
	jobUnroutable  = "unroutable"
	jobDropped     = "dropped"     // N is an index into deaths
	jobRedelivered = "redelivered" // N is the consumer's number
	jobAckedEarly  = "ackedEarly"
	jobProcessed   = "processed"
	jobFailed      = "failed" // a consumer fails to process it
)

var deaths = [...]string{maxLen, expired, rejected, deliveryLimit}

// answer says what became of the confirmed messages.
func answer(a *engine.Answer) {
	published := a.Service(serving.Window, func(op engine.Op) bool { return serving.Of[Publish](op) && !op.Unsure })
	server, ready, unacked := &broker{}, 0, 0
	for _, n := range engine.Each[*broker](a.Running) {
		if n.serves && (!server.serves || n.applied > server.applied) {
			server = n
		}
	}
	var trouble *queue // the first that holds a poison message, or whose consumers don't keep up
	for _, q := range server.queues {
		if q.Name == dead {
			continue
		}
		ready, unacked = ready+q.Ready, unacked+len(q.Jobs)-q.Ready
		if _, healthy := consumersOf(a, server, q); trouble == nil && (poisonIn(q) != nil || len(q.Jobs) > 0 && !healthy) {
			trouble = q
		}
	}
	confirmed := a.Count("Confirmed", "%", published.Acknowledged).Noting("of % published", len(a.Past.Remembered(jobPublished)))
	confirmed.When(published.Failing, engine.Degraded)
	if server.serves {
		a.Count("Ready", "%", ready).Noting("and % unacked", unacked).When(trouble != nil, engine.Degraded)
	} else {
		a.Count("Ready", "–")
	}
	a.CountLost("Lost")
	a.CountDuplicated("Duplicated")
	a.Count("Redelivered", "%", len(a.Past.Remembered(jobRedelivered)))

	fault := serving.LastFault(&a.Snapshot)
	absence, absent := serving.AllAbsent(&a.Snapshot, "broker")
	switch {
	case len(a.Lost) > 0:
		explainLoss(a)
	case len(a.Duplicated) > 0:
		explainDuplicate(a)
	case trouble != nil && (absent == "" || !published.Failing):
		explainBacklog(a, server, trouble, fault)
	case published.Failing:
		explainRefusals(a, server, absence, &published)
	case server.serves && published.Acknowledged > 0:
		explainProgress(a, fault, &published)
	}
	if a.Detail == "" && server.serves {
		a.Explain("The broker has confirmed %, and holds %.", say.Count(published.Acknowledged, "message", "messages"), server.stored)
	}
}

// consumersOf returns the consumer that a queue's trouble is due to, if any, and whether one of its consumers runs at full speed.
func consumersOf(a *engine.Answer, n *broker, q *queue) (faulty engine.NodeID, healthy bool) {
	for _, id := range a.OfRole("consumer") {
		switch m := a.Member(id); {
		case n.Params.Queues == own && q.Name != id.String(), n.Params.Queues == shared && q.Name != jobs:
		case m.Down || m.Paused || m.Slow || a.Impaired && cutOff(a, id).Happened():
			faulty = id
		default:
			healthy = true
		}
	}
	return faulty, healthy || faulty == 0
}

// cutOff returns the fault that keeps a consumer from the brokers, if there is one.
func cutOff(a *engine.Answer, id engine.NodeID) engine.Moment {
	return cause.Standing(a.Past.Actions(), id).First(engine.Is("isolate", "cut"))
}

func poisonIn(q *queue) *message {
	if i := slices.IndexFunc(q.Jobs, func(m *message) bool { return m.Poison && m.Returned > 0 }); i >= 0 {
		return q.Jobs[i]
	}
	return nil
}

func about(job string) func(engine.Moment) bool {
	return func(m engine.Moment) bool { return m.Text == job }
}

// jobOf returns the event at which an operation's job was published.
func jobOf(a *engine.Answer, op engine.OpID) engine.Moment {
	return a.Past.Remembered(jobPublished).First(func(m engine.Moment) bool { return m.N == int64(op) })
}

func explainDuplicate(a *engine.Answer) {
	sent := jobOf(a, a.Duplicated[0].Op)
	job, done := sent.Text, a.Past.Remembered(jobProcessed).From(sent)
	first, last, again := done.First(about(job)), done.Last(about(job)), a.Past.Remembered(jobRedelivered).From(sent).First(about(job))
	a.Conclude(engine.Broken, "Duplicated", "% processed twice", say.Count(len(a.Duplicated), "message was", "messages were"))
	path := append(a.OfRole("broker"), sent.Node, first.Node)
	a.BecauseOf(a.Past.Actions().Before(cmp.Or(again, last)).Last(func(m engine.Moment) bool {
		return engine.IsFault(m) && (m.Node == 0 || m.Name == "partition" || slices.Contains(path, m.Node))
	}))
	a.Because(first, "", "% processes %", first.Node, job)
	if enqueues := a.Past.Remembered(jobEnqueued).From(sent); again.Happened() {
		a.Explain("The broker had no ack for %, so it could not tell that the work was done.", job)
		a.Because(again, "", "% has no ack for %, and redelivers it", again.Node, job)
	} else if copied := enqueues.Last(about(job)); copied.Event != enqueues.First(about(job)).Event {
		a.Explain("The publisher had no confirm for %, so it published it again.", job)
		a.Because(copied, "", "% enqueues a second copy of %", copied.Node, job)
	}
	a.Because(last, "", "% processes % again", last.Node, job)
}

func explainBacklog(a *engine.Answer, n *broker, q *queue, fault engine.Moment) {
	now := a.Past.Present()
	w, healthy := consumersOf(a, n, q)
	_, absent := cause.Absence(a.Past.Actions(), w)
	if m := poisonIn(q); m != nil && (healthy || absent == "") {
		again, first := a.Past.Remembered(jobRedelivered).Last(about(m.Job)), a.Past.Remembered(jobEnqueued).Last(about(m.Job))
		a.Conclude(engine.Degraded, "Poison loop", "The message % has failed %, and is requeued every time", m.Job, say.Count(m.Returned, "time", "times"))
		a.Explain("It is never lost, but each attempt takes a consumer's time.")
		a.Because(first, "", "% enqueues %", first.Node, m.Job)
		a.Because(a.Past.Handled(basicReject{}).From(first).First(nil), "", "A consumer rejects it, and the broker puts it back in the queue")
		a.Because(again, engine.At(engine.ID('w', int(again.N))), "The broker delivers % again", m.Job)
		return
	}
	waiting := say.Count(len(q.Jobs), "message waits", "messages wait")
	fault = cmp.Or(cause.OfSymptom(a.Past.Actions(), engine.Moment{}, w), fault)
	a.BecauseOf(fault)
	if a.Member(w).Down || cutOff(a, w).Happened() {
		a.Conclude(engine.Degraded, "No consumer", "Nothing is lost: % in the queue until % is back", waiting, w)
		closed := a.Past.Handled(engine.Closed{}).From(fault).First(func(m engine.Moment) bool { return m.Peer == w })
		if a.Because(closed, "", "% sees the connection close, and requeues what % had not acked", closed.Node, w); !closed.Happened() {
			a.Because(now, engine.At(w), "No ack arrives from %", w)
		}
	} else {
		a.Conclude(engine.Degraded, "Backlog", "Nothing is lost, but % for % to catch up", waiting, w)
		a.Because(now, engine.At(w), "% holds % without an ack", w, say.Count(len(q.Jobs)-q.Ready, "delivery", "deliveries"))
	}
	if q.Ready == 0 {
		a.Because(now, engine.At(n.ID), "The queue has delivered every message, and keeps each until it is acked")
	} else {
		a.Because(now, engine.At(n.ID), "The queue keeps the other messages: % ready", say.Count(q.Ready, "is", "are"))
	}
}

func explainRefusals(a *engine.Answer, n *broker, absence engine.Moment, published *engine.Service) {
	a.Conclude(engine.Degraded, "Not confirming", "No confirmed message is lost, but new ones get no confirm")
	if !absence.Happened() && slices.ContainsFunc(n.queues, n.full) {
		a.Conclude(engine.Degraded, "Queue full", "The full queue rejects new messages, and loses no confirmed one")
	}
	a.Explain("The publisher is still responsible for %.", say.Count(published.Failed+published.Open, "message", "messages"))
	if absence.Happened() {
		a.BecauseOf(absence)
		next := a.Past.Remembered(jobPublished).From(absence).First(nil)
		a.Because(next, "", "% publishes %, and no broker confirms it", next.Node, next.Text)
	} else {
		a.BecauseOf(serving.Outset(&a.Snapshot))
		a.Because(published.FirstFailure, "", "The broker refuses a message, and tells %", published.FirstFailure.Node)
	}
	a.Because(a.Past.Present(), engine.At(a.OfRole("broker")[0]), "Messages still go unconfirmed")
}

func explainProgress(a *engine.Answer, fault engine.Moment, published *engine.Service) {
	a.Conclude(engine.Good, "Nothing lost", "Every confirmed message has been processed or is still held")
	if published.Failed > 0 {
		a.Explain("The broker refused %, and told the publisher.", say.Count(published.Failed, "message", "messages"))
	}
	a.BecauseOf(fault)
	again, done := a.Past.Remembered(jobRedelivered).From(fault).First(nil), a.Past.Remembered(jobProcessed).Last(nil)
	if a.Because(again, "", "% still has %, which was never acked, and redelivers it", again.Node, again.Text); !again.Happened() {
		kept := a.Past.Remembered(jobEnqueued).From(fault).First(nil)
		a.Because(kept, "", "% enqueues %, and keeps it until it is acked", kept.Node, kept.Text)
	}
	if published.LastFailure.Event > fault.Event {
		a.Because(published.LastFailure, "", "The broker refuses a message, and tells %", published.LastFailure.Node)
	}
	a.Because(done, "", "% processes %", done.Node, done.Text)
}
