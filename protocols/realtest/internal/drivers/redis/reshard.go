package redis

import (
	"errors"
	"fmt"
	"strconv"

	"github.com/redis/go-redis/v9"

	"quorumlab/protocols/models/sharding"
	"quorumlab/protocols/realtest/internal/runner"
)

// migrateBatch is how many keys one MIGRATE moves. It is redis-cli's default.
const migrateBatch = 10

// reshard runs a move or a rebalance. The result is nil if it was interrupted.
func (d *driver) reshard(change func() error) any {
	restored, err := d.restored()
	if err == nil {
		d.restoredBefore.Store(restored)
		err = change()
	}
	if refusal, ok := errors.AsType[redis.Error](err); ok {
		return sharding.Impossible{Why: refusal.Error()}
	}
	if err != nil {
		d.run.Logf("resharding: %v", err)
		return nil
	}
	return sharding.Done{}
}

// move follows "Redis Cluster live resharding explained" in the CLUSTER SETSLOT manual.
func (d *driver) move(operator *runner.Node, m sharding.Move) error {
	slot, err := strconv.Atoi(m.Slot)
	if err != nil {
		return err
	}
	from, err := d.owner(slot)
	if err != nil {
		return err
	}
	to := d.run.Node(m.To)
	if to == nil {
		return fmt.Errorf("there is no shard %v", m.To)
	}
	fromID, err := d.id(from)
	if err != nil {
		return err
	}
	toID, err := d.id(to)
	if err != nil {
		return err
	}
	ctx, source, destination := operator.Context(), d.connect(operator, from), d.connect(operator, to)
	setSlot := func(shard *redis.Client, state, id string) error {
		return shard.Do(ctx, "cluster", "setslot", slot, state, id).Err()
	}
	if err := setSlot(destination, "importing", fromID); err != nil {
		return err
	}
	if err := setSlot(source, "migrating", toID); err != nil {
		return err
	}
	for {
		keys, err := source.ClusterGetKeysInSlot(ctx, slot, migrateBatch).Result()
		if err != nil {
			return err
		}
		if len(keys) == 0 {
			break
		}
		migrate := []any{"migrate", to.Host.IP, port, "", 0, adminTimeout.Milliseconds(), "keys"}
		for _, key := range keys {
			migrate = append(migrate, key)
		}
		if err := source.Do(ctx, migrate...).Err(); err != nil {
			return err
		}
	}
	if err := setSlot(destination, "node", toID); err != nil {
		return err
	}
	return setSlot(source, "node", toID)
}

// id returns a shard's node ID in the cluster.
func (d *driver) id(n *runner.Node) (string, error) {
	c, ctx := d.ask(n)
	return c.ClusterMyID(ctx).Result()
}

// owner returns the running shard that claims a slot.
func (d *driver) owner(slot int) (*runner.Node, error) {
	for _, n := range d.shards() {
		if !n.Running() {
			continue
		}
		if owns, err := d.claims(n, slot); owns || err != nil {
			return n, err
		}
	}
	return nil, fmt.Errorf("no running shard owns slot %d", slot)
}

// claims reports whether a shard lists itself as the owner of a slot.
func (d *driver) claims(n *runner.Node, slot int) (bool, error) {
	c, ctx := d.ask(n)
	shards, err := c.ClusterShards(ctx).Result()
	for _, shard := range shards {
		for _, r := range shard.Slots {
			if r.Start <= int64(slot) && int64(slot) <= r.End {
				return shard.Nodes[0].IP == n.Host.IP, nil // no shard has replicas
			}
		}
	}
	return false, err
}
