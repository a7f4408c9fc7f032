package rabbitmq

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/models/rabbitmq"
	"quorumlab/protocols/realtest/internal/runner"
	"quorumlab/protocols/sim"
)

type driver struct {
	run      *runner.Run
	vhost    string
	brokers  []*runner.Node
	home     int // the index of the broker on which the queues are declared
	probes   map[*runner.Node]*probe
	topology *topology
	created  bool // the topology exists
	machines map[*runner.Node]*machine

	mu         sync.Mutex
	publishers map[*runner.Node]*publisher // the latest incarnations
	consumers  map[*runner.Node]*consumer
	published  map[string]int // by job
	confirmed  map[string]int
}

func newDriver(r *runner.Run) runner.Driver {
	d := &driver{
		run: r, vhost: fmt.Sprint("run-", r.Serial), brokers: r.Nodes(runner.Server),
		probes: map[*runner.Node]*probe{}, machines: map[*runner.Node]*machine{},
		publishers: map[*runner.Node]*publisher{}, consumers: map[*runner.Node]*consumer{},
		published: map[string]int{}, confirmed: map[string]int{},
	}
	d.topology, d.home = &topology{driver: d}, d.firstSimulatedLeader()
	for _, n := range d.brokers {
		d.probes[n] = &probe{observer: r.Observer, broker: n}
	}
	for _, n := range r.Nodes(consumerLetter) {
		d.machines[n] = newMachine()
	}
	return d
}

// firstSimulatedLeader returns the index of the broker that wins the simulator's first election, or 0. A real quorum queue's first
// leader is the broker on which it is declared.
func (d *driver) firstSimulatedLeader() int {
	for _, step := range d.run.Plan.Steps {
		snapshot := step.After.Snapshot(nil)
		if i := slices.IndexFunc(d.brokers, func(n *runner.Node) bool { return snapshot.Member(n.ID()).Status.Name == "leads" }); i >= 0 {
			return i
		}
	}
	return 0
}

func (d *driver) params() rabbitmq.Params { return d.run.Params().(rabbitmq.Params) }

// ReuseKey lets clusters of the same size share brokers: all other settings belong to a virtual host or a client.
func (d *driver) ReuseKey() string { return fmt.Sprint("rabbitmq ", len(d.brokers)) }

func (d *driver) Start(n *runner.Node) error {
	switch n.ID().Letter() {
	case runner.Server:
		return d.startBroker(n)
	case consumerLetter:
		c := newConsumer(d, n)
		return c.start(replace(d, d.consumers, n, c))
	}
	p := newPublisher(d, n)
	return p.start(replace(d, d.publishers, n, p))
}

// replace registers a client's new incarnation, and reports whether it is the first.
func replace[T any](d *driver, clients map[*runner.Node]*T, n *runner.Node, client *T) (first bool) {
	d.mu.Lock()
	defer d.mu.Unlock()
	first, clients[n] = clients[n] == nil, client
	return first
}

func (d *driver) Ready() error {
	if !d.created {
		if err := d.clustered(); err != nil {
			return err
		}
		if err := d.topology.create(); err != nil {
			return err
		}
		d.created = true
	}
	return d.topology.placed()
}

func (d *driver) Up(n *runner.Node) (err error) {
	if probe := d.probes[n]; probe != nil {
		_, err = probe.ask(probeRequest{Do: "status"})
	}
	return err
}

func (d *driver) Do(n *runner.Node, command any, done func(any)) {
	if publish, ok := command.(rabbitmq.Publish); ok {
		d.mu.Lock()
		p := d.publishers[n]
		d.mu.Unlock()
		p.publish(publish, done)
		return
	}
	if err := d.topology.configure(n, command); err != nil {
		d.run.Logf("%v: %v", n.ID(), err)
		done(nil)
		return
	}
	done(rabbitmq.Told{})
}

func (d *driver) Act(action sim.Action) error {
	switch a := action.(type) {
	case sim.Slow:
		d.machines[d.run.Node(a.Node)].setSpeed(float64(a.Speed) / 1e6)
	case sim.Set:
		if slices.Contains(policySettings, a.Name) { // clients read their settings as they use them
			return d.topology.updatePolicies()
		}
	default:
		return errors.New("the driver does not support this action")
	}
	return nil
}

func (d *driver) runningBroker() (*runner.Node, error) {
	if i := slices.IndexFunc(d.brokers, (*runner.Node).Running); i >= 0 {
		return d.brokers[i], nil
	}
	return nil, errors.New("no broker is running")
}

// sleep waits on the run's clock, which stops while a broker restarts. It reports false if the context ends first.
func (d *driver) sleep(ctx context.Context, duration engine.Duration) bool {
	for end := d.run.Now() + engine.Time(duration); d.run.Now() < end; {
		if !runner.Sleep(ctx, d.run.Wall(max(engine.Millisecond, engine.Duration(end-d.run.Now())))) {
			return false
		}
	}
	return ctx.Err() == nil
}

// draw returns a random duration in simulated time.
func (d *driver) draw(dist engine.Dist) engine.Duration {
	return engine.Duration(d.run.Draw(dist) / d.run.Wall(1))
}
