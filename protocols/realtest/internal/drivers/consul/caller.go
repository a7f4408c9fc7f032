package consul

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"time"

	"quorumlab/protocols/kit/fleet"
	raftsmall "quorumlab/protocols/models/raft-small"
	"quorumlab/protocols/realtest/internal/drivers/registry"
	"quorumlab/protocols/realtest/internal/runner"
)

const (
	// lookupTimeout stands in for rpc_client_timeout, which Consul 1.7.3 does not have yet.
	lookupTimeout = time.Minute
	// After an error, consul watch waits for watchRetry times the square of its consecutive failures, up to watchRetryMax.
	watchRetry    = 5 * time.Second
	watchRetryMax = 3 * time.Minute
)

// passing returns the nodes whose instance passes all checks. options are further query parameters, each beginning with &.
func (a agent) passing(consistency, options string) (names []string, index uint64, err error) {
	if consistency != "default" {
		options += "&" + consistency
	}
	var entries []serviceEntry
	index, err = a.get("health/service/"+service+"?passing"+options, &entries)
	for _, entry := range entries {
		names = append(names, entry.Node.Node)
	}
	return names, index, err
}

// watch keeps a caller's list current with blocking queries, until the caller crashes.
func (d *driver) watch(n *runner.Node, local agent) {
	for local.joined() != nil {
		if !runner.Sleep(local.ctx, 100*time.Millisecond) {
			return
		}
	}
	var index uint64
	for failures := 0; local.ctx.Err() == nil; {
		p := d.params()
		names, next, err := local.passing(p.Consistency, fmt.Sprintf("&index=%d&wait=%v", index, d.run.Wall(p.Wait)))
		if err != nil {
			index, failures = 0, failures+1
			d.run.Logf("%v's blocking query failed: %v", n.ID(), err)
			runner.Sleep(local.ctx, min(watchRetry*time.Duration(failures*failures), watchRetryMax))
			continue
		}
		index, failures = next, 0
		d.Learn(n, names)
	}
}

// joined returns nil once a starting agent can reach a server.
func (a agent) joined() error {
	_, err := a.get("status/leader", nil)
	return err
}

// lookup executes a fleet.Lookup. Timeouts, whether the agent's or the client's, are NoAnswer, and other errors are refusals.
func lookup(local agent, consistency string, done func(any)) {
	incarnation := local.ctx
	ctx, cancel := context.WithTimeout(incarnation, lookupTimeout)
	defer cancel()
	local.ctx = ctx
	names, _, err := local.passing(consistency, "")
	var status *statusError
	switch {
	case incarnation.Err() != nil:
		done(nil)
	case err == nil:
		done(registry.Found(names))
	case errors.As(err, &status) && !strings.Contains(status.text, "i/o timeout") && !strings.Contains(status.text, "i/o deadline reached"):
		done(raftsmall.Refused{Why: status.text})
	default:
		done(fleet.NoAnswer{})
	}
}
