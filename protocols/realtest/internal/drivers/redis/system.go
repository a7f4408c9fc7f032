// Package redis runs the scenarios of the sharding engine on Redis Cluster, with go-redis as the client.
//
// Only by=slots with 16384 slots and via=client describes Redis Cluster, so the other modes are refused, as are sums and transfers. Each
// shard is a master without replicas, with Redis's default settings and an append-only file. redis-cli creates and rebalances the cluster.
// The router r1 is only the host from which an operator does that. redis-cli can't move a chosen slot, so for a move the driver sends
// the commands that the CLUSTER SETSLOT manual lists. Unlike the engine's router, it does not resume a move after a restart.
//
// Redirects and the slot cache are go-redis's own. The driver mirrors one policy of the engine's client: it repeats a failed operation
// every retry interval, indefinitely.
package redis

import (
	"errors"
	"fmt"
	"path/filepath"
	"regexp"

	"github.com/redis/go-redis/v9"

	"quorumlab/protocols/analysis/conformance"
	"quorumlab/protocols/models/sharding"
	"quorumlab/protocols/realtest/internal/runner"
	"quorumlab/protocols/realtest/internal/tools"
	"quorumlab/protocols/scenario"
	"quorumlab/protocols/sim"
)

// Constants of Redis Cluster.
const (
	port      = 6379
	slots     = 16384
	minShards = 3 // redis-cli creates no smaller cluster
)

// System returns the description of the program.
func System() *runner.System {
	return &runner.System{
		Name: "redis", Protocol: "sharding", Scale: 1,
		Settings: []string{"by", "slots", "via", "retry"},
		Refuse:   refuse,
		Install:  install,
		New:      newDriver,
	}
}

func install(dir tools.Dir) (runner.Installation, error) {
	prefix, err := dir.Conda("redis", "redis-server=8.8.0")
	if err != nil {
		return runner.Installation{}, err
	}
	bin := filepath.Join(prefix, "bin")
	banner, err := tools.Output("", filepath.Join(bin, "redis-server"), "--version")
	if err != nil {
		return runner.Installation{}, err
	}
	version := regexp.MustCompile(`v=(\S+)`).FindStringSubmatch(banner)
	if version == nil {
		return runner.Installation{}, fmt.Errorf("redis-server printed no version: %q", banner)
	}
	return runner.Installation{Program: "Redis " + version[1], Client: "go-redis " + redis.Version(), Path: bin}, nil
}

func refuse(plan *conformance.Plan) error {
	shards := 0
	for _, id := range plan.Start.Global().IDs {
		shards += int(runner.Bool(id.Letter() == runner.Server))
	}
	if shards < minShards {
		return fmt.Errorf("redis-cli needs at least %d shards to create a cluster", minShards)
	}
	for _, step := range plan.Steps {
		if p := step.After.Params().(sharding.Params); p.By != "slots" || p.Slots != slots || p.Via != "client" {
			return fmt.Errorf("only by=slots slots=%d via=client describes Redis Cluster", slots)
		}
		act, _ := step.Do.(scenario.Act)
		var command any
		switch a := act.Action.(type) {
		case sim.Command:
			command = a.Event
		case sim.Load:
			command = a.Event
		case sim.Slow, sim.Lose, sim.Remove:
			return fmt.Errorf("%s: the driver does not support this action", step.Line)
		}
		switch command.(type) {
		case sharding.Sum, sharding.Transfer, sharding.Split:
			return errors.New("a Redis cluster has no key ranges, and no commands across shards")
		}
	}
	return nil
}
