package psql

import (
	"context"
	"sync"
	"sync/atomic"
	"time"

	"github.com/jackc/pgx/v5/pgconn"

	"quorumlab/protocols/models/transactions"
	"quorumlab/protocols/realtest/internal/runner"
)

// lookTimeout limits a query of the observer, in wall-clock time.
const lookTimeout = 5 * time.Second

type driver struct {
	run      *runner.Run
	observer *pgconn.PgConn // only the runner's own goroutine uses it
	// The transactions whose end the server has reported to a client.
	commits, aborts atomic.Int64

	mu      sync.Mutex
	clients map[*runner.Node]*client
}

func (d *driver) params() transactions.Params { return d.run.Params().(transactions.Params) }

func (d *driver) server() *runner.Node { return d.run.Nodes(runner.Server)[0] }

func (d *driver) client(n *runner.Node) *client {
	d.mu.Lock()
	defer d.mu.Unlock()
	return d.clients[n]
}

// connect opens a connection whose application_name is the node's name.
func (d *driver) connect(ctx context.Context, from *runner.Node, settings string) (*pgconn.PgConn, error) {
	config, err := pgconn.ParseConfig("dbname=postgres port=5432 sslmode=disable user=" + user + " host=" + d.server().Host.IP +
		" application_name=" + from.Host.Name + " " + settings)
	if err != nil {
		return nil, err
	}
	config.DialFunc = from.Dialer()
	return pgconn.ConnectConfig(ctx, config)
}

// look returns the last statement's rows, from outside the scenario's network. It runs at read committed, so SSI ignores it.
func (d *driver) look(sql string) (rows [][][]byte, err error) {
	ctx, cancel := context.WithTimeout(d.run.Observer.Context(), lookTimeout)
	defer cancel()
	if d.observer == nil || d.observer.IsClosed() {
		if d.observer, err = d.connect(ctx, d.run.Observer, "default_transaction_isolation='read committed'"); err != nil {
			return nil, err
		}
	}
	results, err := d.observer.Exec(ctx, sql).ReadAll()
	if err != nil {
		return nil, err
	}
	return results[len(results)-1].Rows, nil
}

func (d *driver) Start(n *runner.Node) error {
	if n == d.server() {
		return d.startServer(n)
	}
	d.mu.Lock()
	defer d.mu.Unlock()
	d.clients[n] = &client{driver: d, node: n, ctx: n.Context(), variables: map[string]int64{}}
	return nil
}

func (d *driver) Ready() error {
	_, err := d.look(d.loadSQL())
	return err
}

// Up connects a client ahead of its first statement, because the engine's clients spend no time on connecting.
func (d *driver) Up(n *runner.Node) error {
	if n == d.server() {
		_, err := d.look("SELECT 1")
		return err
	}
	if !d.server().Running() {
		return nil
	}
	return d.client(n).connect()
}

func (d *driver) Settled() error {
	for _, n := range d.run.Nodes(runner.Client) {
		if err := d.Up(n); err != nil {
			return err
		}
	}
	return nil
}

func (d *driver) Do(n *runner.Node, command any, done func(any)) {
	c := d.client(n)
	switch command := command.(type) {
	case transactions.SQL:
		done(c.run(split(command.Text)))
	case transactions.Script:
		c.script = split(command.Text)
		done(transactions.Done{})
	case transactions.Next:
		n := len(c.script)
		if !command.All {
			n = firstStep(c.script)
		}
		lines := c.script[:n]
		c.script = c.script[n:]
		done(c.run(lines))
	}
}
