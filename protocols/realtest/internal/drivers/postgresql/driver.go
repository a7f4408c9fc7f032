package postgresql

import (
	"context"
	"fmt"
	"sync"
	"sync/atomic"
	"time"

	"quorumlab/protocols/models/replication"
	"quorumlab/protocols/realtest/internal/runner"
)

// lookTimeout limits a query of the observer, in wall-clock time.
const lookTimeout = 2 * time.Second

type driver struct {
	run      *runner.Run
	observer *pool
	requests atomic.Int64 // the last request ID

	mu      sync.Mutex
	clients map[*runner.Node]*client
	primary *runner.Node // the server that standbys are told to follow
}

func newDriver(r *runner.Run) runner.Driver {
	return &driver{run: r, clients: map[*runner.Node]*client{}}
}

func (d *driver) params() replication.Params { return d.run.Params().(replication.Params) }

func (d *driver) servers() []*runner.Node { return d.run.Nodes(runner.Server) }

// look runs a statement on a server from outside the scenario's network.
func (d *driver) look(server *runner.Node, sql string, args ...string) ([]row, error) {
	ctx, cancel := context.WithTimeout(d.run.Observer.Context(), lookTimeout)
	defer cancel()
	return d.observer.query(ctx, server, sql, args...)
}

func (d *driver) Start(n *runner.Node) error {
	if d.observer == nil {
		d.observer = newPool(d.run.Observer)
	}
	if n.ID().Letter() == runner.Server {
		return d.startServer(n)
	}
	d.mu.Lock()
	defer d.mu.Unlock()
	d.clients[n] = newClient(d, n)
	return nil
}

func (d *driver) client(n *runner.Node) *client {
	d.mu.Lock()
	defer d.mu.Unlock()
	return d.clients[n]
}

func (d *driver) Up(n *runner.Node) error {
	if n.ID().Letter() != runner.Server {
		return nil
	}
	_, err := d.look(n, "select 1")
	return err
}

func (d *driver) Ready() error {
	servers := d.servers()
	for _, n := range servers {
		if err := d.Up(n); err != nil {
			return err
		}
	}
	if d.currentPrimary() == nil {
		d.repointStandbys(servers[0])
	}
	standbys, err := d.look(servers[0], "select 1 from pg_stat_replication where state = 'streaming' and flush_lsn is not null")
	if err == nil && len(standbys) < len(servers)-1 {
		return fmt.Errorf("only %d standbys are streaming", len(standbys))
	}
	return err
}

// Settled connects each client to each server, because the engine's clients spend no time on connecting.
func (d *driver) Settled() error {
	for _, n := range d.run.Nodes(runner.Client) {
		for _, server := range d.servers() {
			if _, err := d.client(n).pool.query(n.Context(), server, warmUpSQL); err != nil {
				return err
			}
		}
	}
	return nil
}

func (d *driver) Do(n *runner.Node, command any, done func(any)) {
	switch c := command.(type) {
	case replication.Put:
		done(d.client(n).put(c))
	case replication.Get:
		done(d.client(n).get(c))
	case replication.Promote:
		done(d.promote(n))
	}
}
