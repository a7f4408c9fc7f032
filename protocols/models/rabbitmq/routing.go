package rabbitmq

import (
	"slices"
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/order"
)

// The default queues: the shared work queue, and the dead-letter queue bound to the exchange dlx.
const (
	jobs = "jobs"
	dead = "dead"
)

// definitions are the broker's persisted bindings and policies.
type definitions struct {
	Bindings []Bind
	Policies []Policy
}

const diskDefinitions = "definitions"

// declare returns the named queue, creating it if necessary.
func (n *broker) declare(name string) *queue {
	q := n.queue(name)
	if q == nil {
		q = &queue{Name: name}
		n.queues = append(n.queues, q)
	}
	return q
}

func (n *broker) queue(name string) *queue {
	for _, q := range n.queues {
		if q.Name == name {
			return q
		}
	}
	return nil
}

// define adds a binding, or sets a queue's policy, replacing any earlier one.
func (n *broker) define(what any, out *engine.Out) {
	d := &n.defined
	switch x := what.(type) {
	case Bind:
		if slices.Contains(d.Bindings, x) {
			return
		}
		d.Bindings = append(d.Bindings, x)
		n.declare(x.Queue)
		if x.Key == "" {
			out.Note("% binds queue “%” with an empty binding key.", n.ID, x.Queue)
		} else {
			out.Note("% binds queue “%” with binding key “%”.", n.ID, x.Queue, x.Key)
		}
	case Policy:
		d.Policies = append(slices.DeleteFunc(d.Policies, func(had Policy) bool { return had.Queue == x.Queue }), x)
		out.Note("% applies a new policy to queue “%”.", n.ID, x.Queue)
	}
}

// policy returns the effective settings of a queue.
func (n *broker) policy(queue string) Policy {
	for _, p := range n.defined.Policies {
		if p.Queue == queue {
			return p
		}
	}
	return n.Params.policy(queue)
}

// route returns the queues that match a routing key, in declaration order. Every queue except the dead-letter queue is also bound with its
// own name.
func (n *broker) route(key string) (to []string) {
	for _, q := range n.queues {
		name := q.Name
		wants := name != dead && (n.Params.Exchange == fanout || name == key)
		for _, b := range n.defined.Bindings {
			wants = wants || b.Queue == name && n.matches(b.Key, key)
		}
		if wants {
			to = append(to, name)
		}
	}
	return to
}

func (n *broker) matches(binding, key string) bool {
	return n.Params.Exchange == fanout || binding == key || n.Params.Exchange == topic && matches(strings.Split(binding, "."), strings.Split(key, "."))
}

// matches reports whether the words of a routing key match a topic pattern: * matches one word, and # zero or more.
func matches(pattern, words []string) bool {
	switch {
	case len(pattern) == 0:
		return len(words) == 0
	case pattern[0] == "#":
		return matches(pattern[1:], words) || len(words) > 0 && matches(pattern, words[1:])
	case len(words) == 0:
		return false
	}
	return (pattern[0] == "*" || pattern[0] == words[0]) && matches(pattern[1:], words[1:])
}

// queueNames returns the queues that a cluster starts with.
func (p *Params) queueNames(consumers []engine.NodeID) []string {
	if p.Queues == shared {
		return []string{jobs, dead}
	}
	all := make([]string, 0, len(consumers)+1)
	for _, id := range consumers {
		all = append(all, id.String())
	}
	order.Strings(all)
	return append(all, dead)
}
