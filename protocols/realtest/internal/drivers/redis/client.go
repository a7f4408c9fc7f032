package redis

import (
	"context"
	"errors"
	"slices"
	"sync/atomic"
	"time"

	"github.com/redis/go-redis/v9"

	"quorumlab/protocols/models/sharding"
	"quorumlab/protocols/realtest/internal/runner"
)

// A client is one incarnation of a client node. It runs one operation at a time.
type client struct {
	run     *runner.Run
	ctx     context.Context
	cluster *redis.ClusterClient

	hops     atomic.Int64 // responses from shards to the current attempt
	mostHops atomic.Int64 // of any completed operation
}

func newClient(r *runner.Run, n *runner.Node) *client {
	options := &redis.ClusterOptions{Dialer: n.Dialer(), Protocol: 2, DisableIdentity: true, ContextTimeoutEnabled: true}
	for _, shard := range r.Nodes(runner.Server) {
		options.Addrs = append(options.Addrs, shard.Addr(port))
	}
	c := &client{run: r, ctx: n.Context(), cluster: redis.NewClusterClient(options)}
	c.cluster.OnNewNode(func(shard *redis.Client) { shard.AddHook(c) })
	context.AfterFunc(c.ctx, func() { _ = c.cluster.Close() }) // its sockets are closed already
	return c
}

// connect loads the slot map, and opens two connections to each shard: go-redis reloads the map on one while it follows a redirect.
func (c *client) connect() error {
	if err := c.cluster.Exists(c.ctx, "any key").Err(); err != nil {
		return err
	}
	return c.cluster.ForEachShard(c.ctx, func(ctx context.Context, shard *redis.Client) error {
		first, second := shard.Conn(), shard.Conn()
		return errors.Join(first.Ping(ctx).Err(), second.Ping(ctx).Err(), first.Close(), second.Close())
	})
}

func (c *client) put(p sharding.Put) any {
	return c.repeat(func(ctx context.Context) (any, error) {
		return sharding.Stored{}, c.cluster.Set(ctx, p.Key, p.Value, 0).Err()
	})
}

func (c *client) get(g sharding.Get) any {
	return c.repeat(func(ctx context.Context) (any, error) {
		value, err := c.cluster.Get(ctx, g.Key).Result()
		if errors.Is(err, redis.Nil) {
			err = nil
		}
		return sharding.Value{Value: value}, err
	})
}

// repeat starts an attempt every retry interval, and returns the result of the first that succeeds, or nil if the client crashes.
func (c *client) repeat(attempt func(context.Context) (any, error)) any {
	for {
		deadline := time.Now().Add(c.run.Wall(c.run.Params().(sharding.Params).Retry))
		ctx, cancel := context.WithDeadline(c.ctx, deadline)
		c.hops.Store(0)
		result, err := attempt(ctx)
		cancel()
		if err == nil {
			c.mostHops.Store(max(c.mostHops.Load(), c.hops.Load()))
			return result
		}
		c.run.Logf("go-redis: %v", err)
		if !runner.Sleep(c.ctx, time.Until(deadline)) {
			return nil
		}
	}
}

// count notes a hop if a shard has served or redirected a GET or a SET.
func (c *client) count(err error, commands ...redis.Cmder) error {
	_, moved := redis.IsMovedError(err)
	_, ask := redis.IsAskError(err)
	keyed := slices.ContainsFunc(commands, func(command redis.Cmder) bool { return command.Name() == "get" || command.Name() == "set" })
	if keyed && (err == nil || errors.Is(err, redis.Nil) || moved || ask) {
		c.hops.Add(1)
	}
	return err
}

// ProcessHook sees each command that go-redis sends to a shard.
func (c *client) ProcessHook(next redis.ProcessHook) redis.ProcessHook {
	return func(ctx context.Context, command redis.Cmder) error { return c.count(next(ctx, command), command) }
}

// ProcessPipelineHook sees the commands that follow an ASKING.
func (c *client) ProcessPipelineHook(next redis.ProcessPipelineHook) redis.ProcessPipelineHook {
	return func(ctx context.Context, commands []redis.Cmder) error {
		return c.count(next(ctx, commands), commands...)
	}
}

// DialHook completes the interface redis.Hook.
func (*client) DialHook(next redis.DialHook) redis.DialHook { return next }
