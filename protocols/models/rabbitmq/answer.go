package rabbitmq

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/internal/callers"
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
	published := cause.Service(&a.Snapshot, serving.Window, func(op engine.Op) bool { return serving.Of[Publish](op) && !op.Unsure })
	server, ready, unacked := &broker{}, 0, 0
	for _, n := range engine.Each[*broker](a.Running) {
		if n.serves && (!server.serves || n.applied > server.applied) {
			server = n
		}
	}
	var stuck []*queue // those that hold a poison message, or whose consumers don't keep up
	for _, q := range server.queues {
		if q.Name == dead {
			continue
		}
		ready, unacked = ready+q.Ready, unacked+len(q.Jobs)-q.Ready
		if laggard(a, server, q) != 0 || poisonIn(a, q) != nil {
			stuck = append(stuck, q)
		}
	}
	confirmed := a.Count("Confirmed", "%", published.Acknowledged).Noting("of % published", len(a.Past.Remembered(jobPublished)))
	confirmed.When(published.Failing, engine.Degraded)
	if server.serves {
		a.Count("Ready", "%", ready).Noting("and % unacked", unacked).When(len(stuck) > 0, engine.Degraded)
	} else {
		a.Count("Ready", "–")
	}
	a.CountLost("Lost")
	a.CountDuplicated("Duplicated")
	a.Count("Redelivered", "%", len(a.Past.Remembered(jobRedelivered)))

	switch barrier := serving.Barrier(&a.Snapshot, a.OfRole("publisher"), hosts(a)); {
	case len(a.Lost) > 0:
		explainLoss(a)
		serving.ExplainBarrier(a, barrier)
	case len(a.Duplicated) > 0:
		explainDuplicate(a)
		serving.ExplainBarrier(a, barrier)
	case barrier == "" && explainHostOutage(a, server, &published):
	case len(stuck) > 0 && barrier == "":
		explainBacklog(a, server, stuck)
	case barrier != "" || published.Failing:
		explainRefusals(a, barrier, &published)
	case server.serves && published.Acknowledged > 0:
		explainProgress(a, &published)
		explainFailover(a, server)
	case server.serves && !a.Params.(Params).Confirms && len(a.Past.Remembered(jobPublished)) > 0:
		explainUnconfirmed(a)
	}
	if a.Detail == "" && server.serves {
		a.Explain("The broker has confirmed %, and holds %.", say.Count(published.Acknowledged, "message", "messages"), server.stored)
		if n := len(a.Waiting); n > server.stored {
			a.Explain("The consumers have yet to process %, and the broker keeps none that is already acked.", n)
		}
	}
	if a.Verdict != engine.Broken {
		serving.ExplainStopped(a)
	}
}

// laggard returns a queue's first consumer if none of them keeps up: each is stopped, cut off, or slow and behind. Otherwise it returns 0.
func laggard(a *engine.Answer, n *broker, q *queue) (first engine.NodeID) {
	for id, w := range engine.Each[*consumer](&a.Global) {
		subscribes := n.Params.Queues == own && q.Name == id.String() || n.Params.Queues == shared && q.Name == jobs
		switch behind := a.Member(id).Slow && len(q.Jobs)+len(w.waiting) > 1; {
		case !subscribes:
		case !behind && serving.Obstacle(&a.Snapshot, n.ID, id) == "":
			return 0
		case first == 0:
			first = id
		}
	}
	return first
}

// poisonIn returns a queue's first message that a consumer has failed to process.
func poisonIn(a *engine.Answer, q *queue) *message {
	i := slices.IndexFunc(q.Jobs, func(m *message) bool {
		return m.Poison && m.Returned > 0 && a.Past.Remembered(jobFailed).First(about(m.Job)).Happened()
	})
	if i < 0 {
		return nil
	}
	return q.Jobs[i]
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
	a.Conclude(engine.Broken, "Duplicated", "% processed more than once", say.Count(len(a.Duplicated), "message was", "messages were"))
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

// explainBacklog follows the first queue that is stuck. The label counts them, since each may have a fault to be named.
func explainBacklog(a *engine.Answer, n *broker, stuck []*queue) {
	q := stuck[0]
	w := laggard(a, n, q)
	if m := poisonIn(a, q); m != nil && (w == 0 || serving.Obstacle(&a.Snapshot, n.ID, w) == "") {
		explainPoison(a, m.Job)
	} else {
		explainLaggard(a, n, q, w)
	}
	for _, other := range stuck[1:] {
		a.Label = engine.Sprint("% queues stuck", len(stuck))
		a.Explain("The queue “%” is not draining either.", other.Name)
	}
}

func explainPoison(a *engine.Answer, job string) {
	again, first := a.Past.Remembered(jobRedelivered).Last(about(job)), a.Past.Remembered(jobEnqueued).First(about(job))
	failures := slices.DeleteFunc(slices.Clone(a.Past.Remembered(jobFailed)), func(m engine.Moment) bool { return m.Text != job })
	a.Conclude(engine.Degraded, "Poison loop", "The message % has failed %, and is requeued every time", job, say.Count(len(failures), "time", "times"))
	a.Explain("It is never lost, but each attempt takes a consumer's time.")
	a.Because(first, "", "% enqueues %", first.Node, job)
	a.Because(failures[0], "", "% fails to process it, so it goes back to the queue", failures[0].Node)
	a.Because(again, engine.At(engine.ID('w', int(again.N))), "The broker delivers % again", job)
}

func explainLaggard(a *engine.Answer, n *broker, q *queue, w engine.NodeID) {
	now, obstacle := a.Past.Present(), serving.Obstacle(&a.Snapshot, n.ID, w)
	waiting, unacked := say.Count(len(q.Jobs), "message waits", "messages wait"), len(q.Jobs)-q.Ready
	switch {
	case obstacle == "" && len(q.Jobs) > 0:
		a.Conclude(engine.Degraded, "Backlog", "Nothing is lost, but % in the queue for % to catch up", waiting, w)
	case obstacle == "":
		a.Conclude(engine.Degraded, "Backlog", "Nothing is lost so far, but % is falling behind", w)
	case len(q.Jobs) > 0:
		a.Conclude(engine.Degraded, "No consumer", "Nothing is lost: % in the queue until % is back", waiting, w)
	default:
		a.Conclude(engine.Degraded, "No consumer", "Nothing is lost so far, but %, so its messages are not processed", obstacle)
	}
	switch subscribed := slices.ContainsFunc(n.channels, func(c *channel) bool { return c.To == w }); {
	case !subscribed:
		a.Because(now, engine.At(w), "% has no channel, so the queue delivers nothing to it", w)
	case unacked > 0:
		a.Because(now, engine.At(w), "The broker has no ack from % for %", w, say.Count(unacked, "delivery", "deliveries"))
	default:
		done := a.Past.Remembered(jobProcessed).Last(func(m engine.Moment) bool { return m.Node == w })
		a.Because(done, "", "% processes %, its last message so far", w, done.Text)
	}
	switch {
	case q.Ready > 0:
		a.Because(now, engine.At(n.ID), "The queue keeps the messages that it has not delivered: % ready", say.Count(q.Ready, "is", "are"))
	case unacked > 0:
		a.Because(now, engine.At(n.ID), "The queue has delivered every message, and keeps each until it is acked")
	default:
		a.Because(now, engine.At(n.ID), "The queue is empty: it keeps no message that is acked, processed or not")
	}
}

// explainRefusals covers publishes that get no confirm. barrier says why they can't get to a broker, if that is so.
func explainRefusals(a *engine.Answer, barrier string, published *cause.Clients) {
	p, stuck, broker := a.Params.(Params), published.Stuck, engine.At(engine.ID('n', 1))
	a.Conclude(engine.Degraded, "Not confirming", "No confirmed message is lost, but new ones get no confirm")
	if barrier != "" {
		a.Conclude(engine.Degraded, "Unavailable", "%, so new messages get no confirm", barrier)
		a.Explain("No confirmed message is lost.")
	}
	if n := published.Failed + published.Open; n > 0 {
		a.Explain("The publisher is still responsible for %.", say.Count(n, "message", "messages"))
	}
	sent := jobOf(a, stuck.ID)
	if barrier != "" || !stuck.Failed() {
		a.Because(published.LastSuccess, "", "% gets its last confirm so far", published.LastSuccess.Node)
		a.Because(sent, "", "% publishes %, and gets no confirm", sent.Node, sent.Text)
		a.Because(a.Past.Present(), broker, "Until a broker confirms a message, only its publisher can keep it safe")
		return
	}
	if _, nacked := stuck.Out.(Nacked); nacked && p.MaxLength > 0 && p.Overflow == rejectPublish {
		a.Conclude(engine.Degraded, "Queue full", "The full queue rejects new messages, and loses no confirmed one")
	}
	a.Because(sent, "", "% publishes %", sent.Node, sent.Text)
	a.Because(a.Past.Returned(stuck.ID), broker, "The broker refuses it, and tells %", sent.Node)
}

// explainUnconfirmed covers a run without harm in which the publisher asks for no confirms.
func explainUnconfirmed(a *engine.Answer) {
	const safe = "Every published message has been processed, or is still held or in flight"
	sent, done := a.Past.Remembered(jobPublished).Last(nil), a.Past.Remembered(jobProcessed).Last(nil)
	if serving.ConcludeStopped(a, engine.Moment{}) {
		a.Explain(safe + ".")
		return
	}
	a.Conclude(engine.Good, "Nothing lost", safe)
	a.Explain("The publisher asks for no confirms, so it would not learn of a loss.")
	a.Because(done, "", "% processes %", done.Node, done.Text)
	a.Because(sent, "", "% publishes %, and does not wait for a confirm", sent.Node, sent.Text)
}

func explainProgress(a *engine.Answer, published *cause.Clients) {
	const safe = "Every confirmed message has been processed or is still held"
	again, done := a.Past.Remembered(jobRedelivered).Last(nil), a.Past.Remembered(jobProcessed).Last(nil)
	if published.Failed > 0 {
		a.Explain("The broker refused %, and told the publisher.", say.Count(published.Failed, "message", "messages"))
	}
	switch {
	case serving.ConcludeStopped(a, published.LastSuccess):
		a.Explain(safe + ".")
		return
	case again.Happened():
		a.Conclude(engine.Good, "Redelivered", safe)
		a.Because(again, "", "% still has %, which was never acked, and redelivers it", again.Node, again.Text)
	case published.Failed > 0:
		a.Conclude(engine.Good, "Some refused", safe)
		a.Because(published.LastFailure, "", "The broker refuses a message, and tells %", published.LastFailure.Node)
	case published.Slowest >= serving.Window:
		a.Conclude(engine.Good, "Confirming again", safe)
		a.Explain("The publisher had to wait up to % for a confirm.", published.Slowest)
		callers.LastDelay(a, published.Slowest-1, nil).Because(a)
		a.Because(published.LastSuccess, "", "% gets its latest confirm", published.LastSuccess.Node)
	default:
		a.Conclude(engine.Good, "Nothing lost", safe)
		kept := a.Past.Remembered(jobEnqueued).Before(done).Last(about(done.Text))
		a.Because(kept, "", "% enqueues %", kept.Node, kept.Text)
	}
	a.Because(done, "", "% processes %", done.Node, done.Text)
}
