package rabbitmq

import "quorumlab/protocols/internal/backlog"

// Job returns the delivery that one of the consumer's tasks is processing. It makes the consumer an [engine.Worker]. A poison message is
// no job: the consumer rejects it by itself.
func (w *consumer) Job(timer any) (key, value string, ok bool) {
	if t := w.taskOf(timer); t != nil && !t.Poison {
		return "", t.Job, true
	}
	return "", "", false
}

// Reject makes a task end with basic.reject instead of an ack. It makes the consumer a [backlog.Rejecter].
func (w *consumer) Reject(timer any) {
	if t := w.taskOf(timer); t != nil {
		t.Poison = true
	}
}

// taskOf returns the unfinished task that a timer stands for, or nil.
func (w *consumer) taskOf(timer any) *task {
	t, works := timer.(worked)
	for i := range w.working {
		if task := &w.working[i]; works && task.No == t.Task && !task.Done {
			return task
		}
	}
	return nil
}

// Backlog lists the deliveries that the consumer has not finished. It makes the consumer a [backlog.Holder].
func (w *consumer) Backlog() []backlog.Share {
	s := backlog.Share{First: -1, Early: w.noAck}
	for i := range w.waiting {
		s.Jobs = append(s.Jobs, w.waiting[i].Job)
	}
	for i := range w.working {
		s.Jobs = append(s.Jobs, w.working[i].Job)
	}
	return []backlog.Share{s}
}

// Backlog lists the ready and unacknowledged messages of each queue. It makes the broker a [backlog.Holder].
func (n *broker) Backlog() (shares []backlog.Share) {
	for _, q := range n.queues {
		s := backlog.Share{Name: "the queue " + q.Name, Serves: n.serves, Early: n.Params.Ack != ackLate, Parked: q.Name == dead}
		if s.Parked {
			s.Name = "the dead-letter queue"
		}
		if n.serves && n.raft != nil {
			s.Term = int(n.raft.Term)
		}
		for _, m := range q.Jobs {
			s.Jobs = append(s.Jobs, m.Job)
		}
		shares = append(shares, s)
	}
	return shares
}
