package rabbitmq

import (
	"errors"
	"fmt"
	"regexp"
	"slices"
	"sync"

	amqp "github.com/rabbitmq/amqp091-go"

	"quorumlab/protocols/models/rabbitmq"
	"quorumlab/protocols/realtest/internal/runner"
)

// The names of exchanges and queues.
const (
	mainExchange       = "main"
	deadLetterExchange = "dlx"
	sharedQueue        = "jobs"
	deadLetterQueue    = "dead"
)

// A topology declares a run's exchanges, queues, bindings and policies, from the observer.
type topology struct {
	*driver

	mu        sync.Mutex
	admin     *session
	queues    []string        // all but the dead-letter queue
	ownPolicy map[string]bool // queues that a policy command has configured
}

// queueOf returns the queue that a consumer subscribes to.
func (d *driver) queueOf(consumer *runner.Node) string {
	if d.params().Queues == "own" {
		return consumer.ID().String()
	}
	return sharedQueue
}

func (d *driver) quorum() bool { return d.params().QueueType == "quorum" }

func (t *topology) workQueues() []string {
	t.mu.Lock()
	defer t.mu.Unlock()
	return slices.Clone(t.queues)
}

// create replaces the virtual hosts of earlier runs with this run's.
func (t *topology) create() (err error) {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.queues, t.ownPolicy = nil, map[string]bool{}
	home := t.brokers[t.home]
	if _, err := t.probes[home].ask(probeRequest{Do: "replace-vhosts", VHost: t.vhost}); err != nil {
		return err
	}
	if t.admin, err = t.connect(t.run.Observer.Dialer(), home, 0); err != nil {
		return err
	}
	err = errors.Join(
		t.admin.ExchangeDeclare(mainExchange, t.params().Exchange, true, false, false, false, nil),
		t.admin.ExchangeDeclare(deadLetterExchange, amqp.ExchangeFanout, true, false, false, false, nil),
		t.declareBound(deadLetterQueue, deadLetterExchange),
	)
	if t.params().Queues != "own" {
		return errors.Join(err, t.declare(sharedQueue))
	}
	for _, consumer := range t.run.Nodes(consumerLetter) {
		err = errors.Join(err, t.declare(t.queueOf(consumer)))
	}
	return err
}

// declare creates a work queue with the cluster's policy, unless it exists.
func (t *topology) declare(queue string) error {
	if queue == deadLetterQueue || slices.Contains(t.queues, queue) {
		return nil
	}
	t.queues = append(t.queues, queue)
	return errors.Join(t.setClusterPolicy(queue), t.declareBound(queue, mainExchange))
}

// declareBound creates a queue on the broker of the admin session, and binds it with its own name.
func (t *topology) declareBound(queue, exchange string) error {
	args := amqp.Table{amqp.QueueTypeArg: t.params().QueueType}
	if timeout := t.params().ConsumerTimeout; timeout > 0 {
		args[amqp.ConsumerTimeoutArg] = t.run.Wall(timeout).Milliseconds()
	}
	if _, err := t.admin.QueueDeclare(queue, true, false, false, false, args); err != nil {
		return err
	}
	return t.admin.QueueBind(queue, queue, exchange, false, nil)
}

func (t *topology) setClusterPolicy(queue string) error {
	if t.ownPolicy[queue] {
		return nil
	}
	p := t.params()
	return t.setPolicy(rabbitmq.Policy{
		Queue: queue, MessageTTL: p.MessageTTL, MaxLength: p.MaxLength, Overflow: p.Overflow, DeliveryLimit: p.DeliveryLimit, DeadLetterExchange: p.DeadLetterExchange,
	})
}

func (t *topology) setPolicy(p rabbitmq.Policy) error {
	definition := map[string]any{"overflow": p.Overflow}
	if p.MessageTTL > 0 {
		definition["message-ttl"] = t.run.Wall(p.MessageTTL).Milliseconds()
	}
	if p.MaxLength > 0 {
		definition["max-length"] = p.MaxLength
	}
	if p.DeadLetterExchange == deadLetterExchange {
		definition["dead-letter-exchange"] = deadLetterExchange
	}
	if t.quorum() { // a policy with this key does not match classic queues
		if definition["delivery-limit"] = p.DeliveryLimit; p.DeliveryLimit == 0 {
			definition["delivery-limit"] = -1
		}
	}
	broker, err := t.runningBroker()
	if err == nil {
		_, err = t.probes[broker].ask(probeRequest{Do: "set-policy", VHost: t.vhost, Queue: p.Queue, Pattern: "^" + regexp.QuoteMeta(p.Queue) + "$", Definition: definition})
	}
	return err
}

// updatePolicies applies the cluster's current parameters to the queues.
func (t *topology) updatePolicies() (err error) {
	t.mu.Lock()
	defer t.mu.Unlock()
	for _, queue := range t.queues {
		err = errors.Join(err, t.setClusterPolicy(queue))
	}
	return err
}

// configure carries out a broker's command.
func (t *topology) configure(broker *runner.Node, command any) error {
	t.mu.Lock()
	defer t.mu.Unlock()
	switch c := command.(type) {
	case rabbitmq.Policy:
		t.ownPolicy[c.Queue] = true
		return t.setPolicy(c)
	case rabbitmq.Bind:
		if t.admin.IsClosed() {
			admin, err := t.connect(t.run.Observer.Dialer(), broker, 0)
			if err != nil {
				return err
			}
			t.admin = admin
		}
		return errors.Join(t.declare(c.Queue), t.admin.QueueBind(c.Queue, c.Key, mainExchange, false, nil))
	}
	return fmt.Errorf("unknown command %T", command)
}

// placed returns nil once the home broker serves every queue, and the others follow it if they have replicas.
func (t *topology) placed() error {
	for _, queue := range append(t.workQueues(), deadLetterQueue) {
		for i, n := range t.brokers {
			state, err := t.probes[n].ask(probeRequest{Do: "queue", VHost: t.vhost, Queue: queue})
			if err != nil {
				return err
			}
			if i == t.home && !state.Serves || i != t.home && t.quorum() && !state.Follows {
				return fmt.Errorf("%v does not have its role for queue %s", n.ID(), queue)
			}
		}
	}
	return nil
}
