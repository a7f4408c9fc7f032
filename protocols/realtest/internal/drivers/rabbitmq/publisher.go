package rabbitmq

import (
	"context"
	"fmt"
	"slices"
	"strconv"
	"sync"

	amqp "github.com/rabbitmq/amqp091-go"

	"quorumlab/protocols/models/rabbitmq"
	"quorumlab/protocols/realtest/internal/runner"
)

// backlogMax is how many publishes can wait for one connection, and how many returned messages for their confirms.
const backlogMax = 10_000

// A publisher is one incarnation of a publisher's process. Like the engine's, it republishes a message at the next broker if the
// connection closes or the confirm times out, and accepts a confirm for any attempt.
type publisher struct {
	*driver
	node *runner.Node
	ctx  context.Context
	dial dialFunc

	mu          sync.Mutex
	cursor      brokerCursor
	links       map[int]*link // by broker index
	count       int           // messages so far
	unconfirmed []*message
}

// A message is one publish command.
type message struct {
	amqp.Publishing
	key       string
	mandatory bool
	done      func(result any)

	attempts int
	broker   int // of the last attempt
	returned bool
}

// An attempt is one transmission of a message. They are numbered from 1.
type attempt struct {
	*message
	number int
}

// A link is a connection to one broker, which may still be opening.
type link struct {
	broker  int
	outbox  chan attempt
	returns chan amqp.Return
}

func newPublisher(d *driver, n *runner.Node) *publisher {
	return &publisher{driver: d, node: n, ctx: n.Context(), dial: n.Dialer(), cursor: brokerCursor{at: d.home}, links: map[int]*link{}}
}

// start connects the first incarnation to every broker. Later ones connect on demand.
func (p *publisher) start(first bool) error {
	if !first {
		return nil
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	for i := range p.brokers {
		l := p.newLink(i)
		s, err := p.open(l)
		if err != nil {
			return err
		}
		go p.transmit(l, s)
	}
	return nil
}

func (p *publisher) newLink(broker int) *link {
	l := &link{broker: broker, outbox: make(chan attempt, backlogMax), returns: make(chan amqp.Return, backlogMax)}
	p.links[broker] = l
	return l
}

func (p *publisher) open(l *link) (*session, error) {
	s, err := p.connect(p.dial, p.brokers[l.broker], 0)
	if err != nil || !p.params().Confirms {
		return s, err
	}
	s.NotifyReturn(l.returns)
	if err := s.Confirm(false); err != nil {
		s.abandon()
		return nil, err
	}
	return s, nil
}

func (p *publisher) publish(command rabbitmq.Publish, done func(any)) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.count++
	job, params := command.Job, p.params()
	if job == "" {
		if job = fmt.Sprint("j", p.count); p.node.ID().Index() > 1 {
			job = fmt.Sprint(p.node.ID(), "-", job)
		}
	}
	m := &message{Publishing: amqp.Publishing{MessageId: strconv.Itoa(p.count), Body: []byte(job)}, key: command.Key, mandatory: params.Mandatory, done: done}
	if params.Persistent {
		m.DeliveryMode = amqp.Persistent
	}
	if command.Poison {
		m.Type = poisonType
	}
	p.tally(p.published, job)
	if p.send(m); params.Confirms {
		p.unconfirmed = append(p.unconfirmed, m)
	} else {
		done(rabbitmq.Sent{})
	}
}

// send queues a new attempt for the current broker. The caller holds p.mu.
func (p *publisher) send(m *message) {
	l := p.links[p.cursor.at]
	if l == nil {
		l = p.newLink(p.cursor.at)
		go func() {
			if s, err := p.open(l); err != nil {
				p.closed(l, err)
			} else {
				p.transmit(l, s)
			}
		}()
	}
	m.attempts, m.broker = m.attempts+1, l.broker
	a := attempt{m, m.attempts}
	select {
	case l.outbox <- a:
	default: // the confirm timeout covers it
	}
	if p.params().Confirms {
		go p.retry(a)
	}
}

// retry republishes a message if an attempt is still its latest after the confirm timeout.
func (p *publisher) retry(a attempt) {
	if !p.sleep(p.ctx, p.params().ConfirmTimeout) {
		return
	}
	p.node.AwaitResume()
	p.mu.Lock()
	defer p.mu.Unlock()
	if a.number != a.attempts || !slices.Contains(p.unconfirmed, a.message) {
		return
	}
	if a.broker == p.cursor.at {
		p.cursor.next(len(p.brokers))
	}
	p.run.Logf("%v republishes %s at %v", p.node.ID(), a.Body, p.brokers[p.cursor.at].ID())
	p.send(a.message)
}

// transmit publishes a link's attempts in order, until its session closes.
func (p *publisher) transmit(l *link, s *session) {
	defer s.abandon()
	closed := s.NotifyClose(make(chan *amqp.Error, 1))
	for {
		select {
		case reason := <-closed:
			p.closed(l, reason)
			return
		case a := <-l.outbox:
			confirmation, err := s.PublishWithDeferredConfirm(mainExchange, a.key, a.mandatory, false, a.Publishing)
			if err != nil {
				p.closed(l, err)
				return
			}
			if confirmation != nil {
				go func() {
					if acked := confirmation.Wait(); acked || !s.IsClosed() { // the library reports a closed channel as a nack
						p.settle(l, a.message, acked)
					}
				}()
			}
		}
	}
}

// closed forgets a link. If it was the current one, the unconfirmed messages go to the next broker, unless all have been tried.
func (p *publisher) closed(l *link, reason any) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.run.Logf("%v has no connection to %v: %v", p.node.ID(), p.brokers[l.broker].ID(), reason)
	delete(p.links, l.broker)
	if p.ctx.Err() == nil && l.broker == p.cursor.at && !p.cursor.next(len(p.brokers)) {
		for _, m := range p.unconfirmed {
			p.send(m)
		}
	}
}

// settle completes a message's command with the broker's first ack or nack.
func (p *publisher) settle(l *link, m *message, acked bool) {
	p.mu.Lock()
	defer p.mu.Unlock()
	for len(l.returns) > 0 { // a basic.return precedes its message's confirm
		id := (<-l.returns).MessageId
		for _, other := range p.unconfirmed {
			other.returned = other.returned || other.MessageId == id
		}
	}
	if acked {
		p.cursor.failures = 0
	}
	at := slices.Index(p.unconfirmed, m)
	if at < 0 {
		return
	}
	p.unconfirmed = slices.Delete(p.unconfirmed, at, at+1)
	switch {
	case !acked:
		m.done(rabbitmq.Nacked{})
	case m.returned:
		m.done(rabbitmq.Returned{})
	default:
		p.tally(p.confirmed, string(m.Body))
		m.done(rabbitmq.Confirmed{})
	}
}
