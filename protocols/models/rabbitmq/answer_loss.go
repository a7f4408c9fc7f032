package rabbitmq

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
)

// A loss is how a message was lost. Messages that were lost in the same way have equal losses.
type loss struct {
	way  int
	node engine.NodeID // that crashed with it
}

// The ways to lose a message.
const (
	lostSomehow = iota
	lostToOverflow
	lostAsDropped
	lostAsUnroutable
	lostAsPoison
	lostWithConsumer
	lostWithResults
	lostInTransit
	lostWithBroker
)

// A trail is the last event of each kind for one message.
type trail struct {
	loss
	sent, enqueued, delivered, dropped, early, unroutable, done, crash engine.Moment
}

func trailOf(a *engine.Answer, op engine.OpID) (t trail) {
	t.sent = jobOf(a, op)
	find := func(topic string) engine.Moment {
		return a.Past.Remembered(topic).From(t.sent).Last(about(t.sent.Text))
	}
	t.enqueued, t.dropped, t.early, t.unroutable = find(jobEnqueued), find(jobDropped), find(jobAckedEarly), find(jobUnroutable)
	t.done = find(jobProcessed)
	t.delivered = a.Past.Sent(basicDeliver{}).From(t.sent).Last(func(m engine.Moment) bool { return m.Value.(basicDeliver).Job == t.sent.Text })
	p := a.Params.(Params)
	wiped := func(m engine.Moment) bool { return t.struck(a, m, "lose", "remove") }
	crashed := func(m engine.Moment) bool { return t.struck(a, m, "crash", "lose", "remove") }
	switch {
	case wiped(t.done):
		t.loss = loss{lostWithResults, t.done.Node}
	case t.dropped.Happened() && t.dropped.N >= 0 && deaths[t.dropped.N] == maxLen:
		t.way = lostToOverflow
	case t.dropped.Happened() && t.dropped.N >= 0:
		t.way = lostAsDropped
	case t.unroutable.Happened():
		t.way = lostAsUnroutable
	case find(jobFailed).Event > t.early.Event && t.early.Happened():
		t.way = lostAsPoison
	case crashed(t.early):
		t.loss = loss{lostWithConsumer, t.early.Node}
	case p.Ack == ackAuto && t.delivered.Happened() && !t.early.Happened():
		t.loss = loss{lostInTransit, t.delivered.Peer}
	case p.Persistent && wiped(t.enqueued), crashed(t.enqueued):
		t.loss = loss{lostWithBroker, t.enqueued.Node}
	}
	return t
}

// struck sets crash to the first of some actions that hits a moment's node after it, and reports whether there is one.
func (t *trail) struck(a *engine.Answer, m engine.Moment, verbs ...string) bool {
	t.crash = a.Past.Actions().From(m).First(func(c engine.Moment) bool { return engine.Is(verbs...)(c) && c.Node == m.Node })
	return m.Happened() && t.crash.Happened()
}

// lossesCompared is how many lost messages are traced. If there are more, the title names no cause for them.
const lossesCompared = 50

// explainLoss follows the first lost message. The title names its cause only if the others share it.
func explainLoss(a *engine.Answer) {
	t, alike := trailOf(a, a.Lost[0].Op), true
	for i := 1; alike && i < min(len(a.Lost), lossesCompared); i++ {
		alike = trailOf(a, a.Lost[i].Op).loss == t.loss
	}
	job, messages := t.sent.Text, say.Count(len(a.Lost), "message was", "messages were")
	if !a.History.Op(a.Lost[0].Op).Unsure {
		messages = say.Count(len(a.Lost), "confirmed message was", "confirmed messages were")
		a.Because(t.enqueued, "", "% enqueues %, and confirms it", t.enqueued.Node, job)
	} else {
		a.Because(t.sent, "", "% publishes %, and asks for no confirm", t.sent.Node, job)
	}
	label, how := "Data lost", ""
	switch t.way {
	case lostToOverflow, lostAsDropped:
		if t.way == lostToOverflow {
			label, how = "Overflow", " when the queue overflowed"
			a.Explain("A full queue dropped its oldest ready message, %, to make room. The publisher is not told.", job)
		} else {
			a.Explain("% dropped %, because %.", t.dropped.Node, job, reasonText(deaths[t.dropped.N]))
		}
		a.Because(t.dropped, "", "% drops %: %", t.dropped.Node, job, reasonText(deaths[t.dropped.N]))
	case lostAsUnroutable:
		label = "Unroutable"
		a.Explain("A confirm says that the broker has handled a message, even if no queue got it.")
		a.Why = nil
		a.Because(t.sent, "", "% publishes %", t.sent.Node, job)
		a.Because(t.unroutable, "", "No binding matches %'s routing key, so % drops it", job, t.unroutable.Node)
	case lostAsPoison:
		label = "Poison lost"
		a.Explain("The message % was acked before it was processed, so it can't be requeued.", job)
		a.Because(t.early, "", "The message % is acked as soon as it is delivered to %", job, t.early.Node)
		a.Because(a.Past.Remembered(jobFailed).From(t.early).First(about(job)), "", "% fails to process it, and the broker has already deleted it",
			t.early.Node)
	case lostWithConsumer:
		label, how = "Lost by consumer", " with "+t.node.String()
		a.Explain("The message % was acked before it was processed, so the broker had already deleted it.", job)
		a.Because(t.early, "", "The message % is acked as soon as it is delivered to %", job, t.node)
		a.Because(t.crash, "", "% % before it has processed %", t.node, t.verb(), job)
	case lostWithResults:
		label = "Results lost"
		a.Explain("% had processed and acked %, so the broker had deleted it. The result was only on %'s disk.", t.node, job, t.node)
		a.Because(t.done, "", "% processes %", t.node, job)
		a.Because(t.crash, "", "% %, and the result of % is gone", t.node, t.verb(), job)
	case lostInTransit:
		label, how = "Lost in transit", " on the way to "+t.node.String()
		a.Explain("With automatic acks, the broker deletes a message as soon as it sends it.")
		a.Because(t.delivered, "", "% sends % to %, and deletes it", t.delivered.Node, job, t.node)
		a.Because(a.Past.Present(), engine.At(t.node), "% has never received %", t.node, job)
	case lostWithBroker:
		if t.crash.Name == "crash" {
			how = " when " + t.node.String() + " crashed"
			a.Explain("% had % only in memory.", t.node, job)
			a.Because(t.crash, "", "% crashes, and % is not on its disk", t.node, job)
		} else {
			how = " with " + t.node.String()
			a.Explain("No other broker had a copy of %.", job)
			a.Because(t.crash, "", "% % while % is in its queue", t.node, t.verb(), job)
		}
		back := a.Past.Actions().From(t.crash).First(func(m engine.Moment) bool { return m.Name == "restart" && m.Node == t.node })
		if a.Because(back, "", "% restarts without %, and the publisher will not send it again", back.Node, job); !back.Happened() {
			a.Because(a.Past.Present(), engine.At(t.sent.Node), "The publisher will not send % again", job)
		}
	default:
		a.Because(a.Past.Present(), engine.At(t.sent.Node), "No queue or consumer has % any more", job)
	}
	if !alike {
		label, how = "Several losses", ""
		a.Explain("Other messages were lost in another way.")
	}
	if len(a.Lost) > lossesCompared {
		how = ""
	}
	a.Conclude(engine.Broken, label, "% lost%", messages, how)
	if label == "Results lost" {
		a.Title = engine.Sprint("% has lost the results of %", t.node, say.Count(len(a.Lost), "message", "messages"))
	}
}

// verb describes the trail's crash.
func (t *trail) verb() string {
	switch t.crash.Name {
	case "lose":
		return "loses its disk"
	case "remove":
		return "is removed"
	}
	return "crashes"
}
