package redis

import (
	"context"
	"fmt"
	"path/filepath"
	"strconv"
	"sync"
	"sync/atomic"
	"time"

	"github.com/redis/go-redis/v9"
	"github.com/redis/go-redis/v9/logging"

	"quorumlab/protocols/models/sharding"
	"quorumlab/protocols/realtest/internal/runner"
	"quorumlab/protocols/sim"
)

// adminTimeout is how long the observer and the operator wait for a response.
const adminTimeout = 5 * time.Second

type driver struct {
	run     *runner.Run
	created bool
	// restoredBefore is how many keys had migrated when the last move or rebalance began.
	restoredBefore atomic.Int64

	mu      sync.Mutex
	clients map[*runner.Node]*client
	direct  map[route]*redis.Client
}

// A route leads from one incarnation of a node to a shard.
type route struct {
	from context.Context
	to   *runner.Node
}

func newDriver(r *runner.Run) runner.Driver {
	logging.Disable()
	return &driver{run: r, clients: map[*runner.Node]*client{}, direct: map[route]*redis.Client{}}
}

// connect returns a client of one shard, which follows no redirects.
func (d *driver) connect(from, to *runner.Node) *redis.Client {
	d.mu.Lock()
	defer d.mu.Unlock()
	key := route{from.Context(), to}
	if d.direct[key] == nil {
		c := redis.NewClient(&redis.Options{
			Addr: to.Addr(port), Dialer: from.Dialer(), Protocol: 2, DisableIdentity: true, ReadTimeout: adminTimeout, MaxRetries: -1, DialerRetries: 1,
		})
		context.AfterFunc(key.from, func() { _ = c.Close() }) // its sockets are closed already
		d.direct[key] = c
	}
	return d.direct[key]
}

// ask returns the observer's client of a shard, and the context for its commands.
func (d *driver) ask(n *runner.Node) (*redis.Client, context.Context) {
	return d.connect(d.run.Observer, n), d.run.Observer.Context()
}

func (d *driver) shards() []*runner.Node { return d.run.Nodes(runner.Server) }

// cli runs redis-cli --cluster on a node.
func (d *driver) cli(n *runner.Node, args ...string) error {
	return n.Exec([]string{"REDISCLI_CLUSTER_YES=1"}, filepath.Join(d.run.Installation.Path, "redis-cli"), append([]string{"--cluster"}, args...)...)
}

func (d *driver) Start(n *runner.Node) error {
	switch n.ID().Letter() {
	case runner.Server:
		return n.Start(nil, filepath.Join(d.run.Installation.Path, "redis-server"), "--bind", n.Host.IP, "--port", strconv.Itoa(port),
			"--protected-mode", "no", "--cluster-enabled", "yes", "--appendonly", "yes", "--appendfsync", "always", "--save", "")
	case runner.Client:
		c := newClient(d.run, n)
		d.mu.Lock()
		defer d.mu.Unlock()
		d.clients[n] = c
	}
	return nil
}

func (d *driver) client(n *runner.Node) *client {
	d.mu.Lock()
	defer d.mu.Unlock()
	return d.clients[n]
}

func (d *driver) Ready() error {
	if !d.created {
		create := []string{"create"}
		for _, n := range d.shards() {
			if c, ctx := d.ask(n); c.Ping(ctx).Err() != nil {
				return fmt.Errorf("%v is not listening", n.ID())
			}
			create = append(create, n.Addr(port))
		}
		if err := d.cli(d.run.Observer, create...); err != nil {
			d.run.Fail(err)
			return err
		}
		d.created = true
	}
	return d.joined()
}

// joined returns nil once every running shard knows all the others, and considers the cluster healthy.
func (d *driver) joined() error {
	for _, n := range d.shards() {
		if !n.Running() {
			continue
		}
		c, ctx := d.ask(n)
		info, err := fields(c.ClusterInfo(ctx))
		if err != nil {
			return err
		}
		if info["cluster_state"] != "ok" || info["cluster_known_nodes"] != strconv.Itoa(len(d.shards())) {
			return fmt.Errorf("%v knows %s nodes, and its state is %s", n.ID(), info["cluster_known_nodes"], info["cluster_state"])
		}
	}
	return nil
}

// Settled opens connections in advance, because the simulator's need no handshake.
func (d *driver) Settled() error {
	for _, n := range d.run.Nodes(runner.Client) {
		if err := d.client(n).connect(); err != nil {
			return err
		}
	}
	operator := d.run.Nodes('r')[0]
	for _, n := range d.shards() {
		if err := d.connect(operator, n).Ping(operator.Context()).Err(); err != nil {
			return err
		}
	}
	return nil
}

// Up introduces a new shard to the cluster. It waits for any shard to accept requests, which a restarted master refuses for 2 s.
func (d *driver) Up(n *runner.Node) error {
	if n.ID().Letter() != runner.Server {
		return nil
	}
	c, ctx := d.ask(n)
	info, err := fields(c.ClusterInfo(ctx))
	if err != nil {
		return err
	}
	if info["cluster_known_nodes"] == "1" {
		for _, other := range d.shards()[:len(d.shards())-1] {
			if err := c.ClusterMeet(ctx, other.Host.IP, strconv.Itoa(port)).Err(); err != nil {
				return err
			}
		}
	}
	return d.joined()
}

// Act has nothing to do: Up completes an add, and a client reads the retry interval for each operation.
func (d *driver) Act(sim.Action) error { return nil }

func (d *driver) Do(n *runner.Node, command any, done func(any)) {
	switch command := command.(type) {
	case sharding.Put:
		done(d.client(n).put(command))
	case sharding.Get:
		done(d.client(n).get(command))
	case sharding.Move:
		done(d.reshard(func() error { return d.move(n, command) }))
	case sharding.Rebalance:
		done(d.reshard(func() error { return d.cli(n, "rebalance", d.shards()[0].Addr(port), "--cluster-use-empty-masters") }))
	}
}
