package rabbitmq

import (
	"slices"

	"quorumlab/protocols/engine"
)

// A message is a job in a queue. No is unique within the broker, and determines the order in the queue.
type message struct {
	No          int
	First       int // its original number; requeueing at the back of a quorum queue changes No
	Job         string
	Persistent  bool
	Poison      bool
	Redelivered bool
	Returned    int // how many times it was requeued
	Expired     bool
	Expires     engine.Time // by the broker's clock; 0: never
	Death       string      // why it was dead-lettered, as in the x-death header

	Channel int // the channel that holds it unacked; 0 if it is ready
	Tag     int // the delivery tag; 0 before delivery, and while a quorum queue commits the ack or reject
	Audits  int // the broker's count of consumer timeout checks when it was assigned
}

// removing is the Channel of a message that is being removed from its queue.
const removing = -1

// A queue holds its ready and unacked messages, ordered by No.
type queue struct {
	Name  string
	Jobs  []*message
	Ready int // how many are ready
	first int // no message before this index is ready
	turn  int // the channel that got the last delivery

	overLimit bool // a quorum queue has exceeded max-length and not yet drained
}

// head returns the oldest ready message, or nil.
func (q *queue) head() *message {
	if q.Ready == 0 {
		return nil
	}
	for q.Jobs[q.first].Channel != 0 {
		q.first++
	}
	return q.Jobs[q.first]
}

// move assigns a ready message to channel to, or makes it ready again at its original position if to is 0.
func (q *queue) move(m *message, to int) {
	if m.Channel = to; to != 0 {
		q.Ready--
	} else {
		q.Ready++
		q.first = 0
	}
}

// remove deletes the message at an index.
func (q *queue) remove(at int) {
	if q.Jobs[at].Channel == 0 {
		q.Ready--
	}
	if at < q.first {
		q.first--
	}
	if at < len(q.Jobs)/2 { // most removals are near the head, so avoid shifting the backlog
		copy(q.Jobs[1:], q.Jobs[:at])
		q.Jobs = q.Jobs[1:]
	} else {
		q.Jobs = slices.Delete(q.Jobs, at, at+1)
	}
}

// deliveries returns the message delivered on a channel with this tag or, if all is set, every one up to that tag.
func (q *queue) deliveries(channel, tag int, all bool) (found []*message) {
	for _, m := range q.Jobs {
		if m.Channel != channel || m.Tag > tag || m.Tag < tag && !all {
			continue
		}
		if found = append(found, m); !all {
			break
		}
	}
	return found
}
