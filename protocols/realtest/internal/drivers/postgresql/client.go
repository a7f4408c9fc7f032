package postgresql

import (
	"context"
	"slices"
	"strconv"
	"sync"
	"time"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/models/replication"
	"quorumlab/protocols/realtest/internal/runner"
)

// retryAfter is how long the engine's client waits before it tries the next server.
const retryAfter = engine.Second

const (
	// writeSQL updates the row of a repeated request, so that the retry also commits and waits for synchronous standbys.
	writeSQL = "insert into writes values ($1, $2, $3) on conflict (request) do update set value = excluded.value returning position"
	readSQL  = "select value, position from writes where key = $1 order by position desc limit 1"
	// warmUpSQL fills a backend's caches with a write that it rolls back, or that a standby rejects.
	warmUpSQL = "do $$ begin insert into writes values (0, '', '') on conflict (request) do update set value = ''; raise exception 'undo'; " +
		"exception when raise_exception or read_only_sql_transaction then perform from writes where key = '' order by position; end $$"
)

// A client is one incarnation of a client node. It has one operation in flight at a time.
type client struct {
	driver *driver
	node   *runner.Node
	ctx    context.Context
	pool   *pool
	leader *runner.Node // the server that acknowledged the last write
	// wrote and read hold the positions at which the client last wrote and read each key.
	wrote, read map[string]string

	mu   sync.Mutex
	seen session
}

// A session is what a client has been told.
type session struct {
	acknowledged []string // request IDs
	wentBack     int64    // reads that were older than the previous read of the key
	missedOwn    int64    // reads that were older than the client's own write
}

func newClient(d *driver, n *runner.Node) *client {
	return &client{driver: d, node: n, ctx: n.Context(), pool: newPool(n), leader: d.servers()[0], wrote: map[string]string{}, read: map[string]string{}}
}

func (c *client) session() session {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.seen
}

func (c *client) put(p replication.Put) any {
	request := strconv.FormatInt(c.driver.requests.Add(1), 10)
	r, ok := c.send(c.rotation(), writeSQL, request, p.Key, p.Value)
	if !ok {
		return c.failure()
	}
	c.leader, c.wrote[p.Key] = r.server, r.rows[0][0]
	c.mu.Lock()
	defer c.mu.Unlock()
	c.seen.acknowledged = append(c.seen.acknowledged, request)
	return replication.Done{}
}

func (c *client) get(g replication.Get) any {
	targets := c.rotation()
	if g.At != 0 {
		targets = slices.DeleteFunc(targets, func(n *runner.Node) bool { return n.ID() != g.At })
	}
	if len(targets) == 0 {
		return replication.NoServer{}
	}
	r, ok := c.send(targets, readSQL, g.Key)
	if !ok {
		return c.failure()
	}
	var value, position string
	if len(r.rows) > 0 {
		value, position = r.rows[0][0], r.rows[0][1]
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	c.seen.wentBack += runner.Bool(position < c.read[g.Key])
	c.seen.missedOwn += runner.Bool(position < c.wrote[g.Key])
	c.read[g.Key] = position
	return replication.Value{Value: value}
}

// failure returns the result of an operation that got no response. A client that has crashed has none.
func (c *client) failure() any {
	if c.ctx.Err() != nil {
		return nil
	}
	return replication.TimedOut{}
}

// rotation returns all servers, beginning with the leader.
func (c *client) rotation() []*runner.Node {
	servers := c.driver.servers()
	first := slices.Index(servers, c.leader)
	return slices.Concat(servers[first:], servers[:first])
}

// A response is a server's successful reply to a statement.
type response struct {
	server *runner.Node
	rows   []row
}

// send tries a statement on each target in turn, until any attempt succeeds or the operation times out. It then abandons the others.
func (c *client) send(targets []*runner.Node, sql string, args ...string) (response, bool) {
	run, first := c.driver.run, make(chan response, 1)
	ctx, abandon := context.WithCancel(c.ctx)
	defer abandon()
	var timeout <-chan time.Time
	if limit := c.driver.params().Timeout; limit > 0 {
		timeout = time.After(run.Wall(limit))
	}
	for attempt := 0; ; attempt++ {
		server := targets[attempt%len(targets)]
		go func() {
			rows, err := c.pool.query(ctx, server, sql, args...)
			if err != nil {
				run.Logf("%v: %v: %v", c.node.ID(), server.ID(), err)
				return
			}
			select {
			case first <- response{server, rows}:
			default:
			}
		}()
		select {
		case r := <-first:
			return r, true
		case <-time.After(run.Wall(retryAfter)):
		case <-timeout:
			return response{}, false
		case <-c.ctx.Done():
			return response{}, false
		}
	}
}
