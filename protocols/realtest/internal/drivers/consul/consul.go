// Package consul runs the scenarios of the consul engine on real Consul agents, through their HTTP API.
//
// Every node runs an agent, as in production. That includes callers, whose agents the engine leaves out: they join the gossip pool and
// choose their own server. Instances and callers are goroutines that talk only to their local agent. They retry as consul watch and the
// lock of Consul's Go client do.
//
// conda-forge has only Consul 1.7.3, from 2020, while the engine follows current source. Before changing the engine for a difference,
// check that current Consul still behaves that way.
package consul

import (
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"quorumlab/protocols/analysis/conformance"
	"quorumlab/protocols/kit/fleet"
	"quorumlab/protocols/models/consul"
	"quorumlab/protocols/realtest/internal/drivers/registry"
	"quorumlab/protocols/realtest/internal/runner"
	"quorumlab/protocols/realtest/internal/tools"
	"quorumlab/protocols/scenario"
	"quorumlab/protocols/sim"
)

// The settings that agents read when they start, and those that clients send with each request.
var (
	agentSettings   = []string{"check", "interval", "timeout", "ttl", "status", "deregister-critical-service-after", "raft-multiplier"}
	requestSettings = []string{"consistency", "wait", "lock-delay"}
)

// timerSlack saves about a third of an idle agent's CPU time. The shortest timer that matters, Raft's commit timeout, is 50 ms.
const timerSlack = 4 * time.Millisecond

// System returns the description of the program.
func System() *runner.System {
	return &runner.System{
		Name: "consul", Protocol: "consul", Scale: 1,
		Settings: slices.Concat(agentSettings, requestSettings),
		Refuse:   refuse,
		Install:  install,
		New: func(r *runner.Run) runner.Driver {
			return &driver{Fleet: registry.New(r), run: r, observers: map[*runner.Node]agent{}, instances: map[*runner.Node]*instance{}}
		},
	}
}

func refuse(plan *conformance.Plan) error {
	for _, step := range plan.Steps {
		act, _ := step.Do.(scenario.Act)
		if set, ok := act.Action.(sim.Set); ok && step.Before != step.After && slices.Contains(agentSettings, set.Name) {
			return fmt.Errorf("%s: agents read this setting only when they start", step.Line)
		}
	}
	return nil
}

func install(dir tools.Dir) (runner.Installation, error) {
	prefix, err := dir.Conda("consul", "consul=1.7.3")
	if err != nil {
		return runner.Installation{}, err
	}
	path := filepath.Join(prefix, "bin", "consul")
	version, err := tools.Output("", path, "version")
	if err != nil {
		return runner.Installation{}, err
	}
	version, _, _ = strings.Cut(strings.TrimPrefix(version, "Consul v"), "\n")
	return runner.Installation{Program: "Consul " + version, Client: "Go's net/http", Path: path}, nil
}

type driver struct {
	*registry.Fleet
	run        *runner.Run
	lastLeader atomic.Pointer[runner.Node]

	mu        sync.Mutex
	observers map[*runner.Node]agent
	instances map[*runner.Node]*instance // the latest incarnation of each
}

func (d *driver) params() consul.Params { return d.run.Params().(consul.Params) }

func (d *driver) Start(n *runner.Node) error {
	if err := d.startAgent(n); err != nil {
		return err
	}
	switch n.ID().Letter() {
	case fleet.Instance:
		return d.startInstance(n)
	case fleet.Client:
		go d.watch(n, localAgent(n))
	}
	return nil
}

func (d *driver) startAgent(n *runner.Node) error {
	var seeds []string
	for _, server := range d.run.Nodes(fleet.Server) {
		seeds = append(seeds, server.Host.IP)
	}
	config := map[string]any{
		"node_name": n.Host.Name, "bind_addr": n.Host.IP, "client_addr": n.Host.IP, "data_dir": n.Dir("data"),
		"retry_join": seeds, "retry_interval": "500ms",
		"disable_update_check": true, "disable_host_node_id": true, "disable_coordinates": true,
		"ports":       map[string]int{"dns": -1, "serf_wan": -1},
		"performance": map[string]int{"raft_multiplier": d.params().RaftMultiplier},
	}
	switch n.ID().Letter() {
	case fleet.Server:
		config["server"], config["bootstrap_expect"] = true, len(seeds)
	case fleet.Instance:
		config["service"] = d.serviceDefinition(n)
	}
	data, err := json.Marshal(config)
	if err != nil {
		return err
	}
	if err := os.WriteFile(n.Dir("agent.json"), data, 0o600); err != nil {
		return err
	}
	n.TimerSlack = timerSlack
	return n.Start([]string{"GOMAXPROCS=1"}, d.run.Installation.Path, "agent", "-config-file", n.Dir("agent.json"))
}

// Up returns nil once a node's agent serves its API.
func (d *driver) Up(n *runner.Node) error { return d.inspect(n, "agent/members", nil) }

// Ready returns nil once the servers have formed a Raft configuration. It leaves the first election to Settled, because that is up to
// 10 s of idle time in which the next cluster can start.
func (d *driver) Ready() error {
	servers := d.run.Nodes(fleet.Server)
	for _, n := range servers {
		var peers []string
		if err := d.inspect(n, "status/peers", &peers); err != nil {
			return err
		}
		if len(peers) == len(servers) {
			return nil
		}
	}
	return errors.New("the servers have not found each other")
}

// Settled returns nil once there is a leader, every agent knows all the others, and every caller lists every instance.
func (d *driver) Settled() error {
	if err := d.Fleet.Settled(); err != nil {
		return err
	}
	if d.Leader() == nil {
		return errors.New("there is no leader")
	}
	nodes := slices.Concat(d.run.Nodes(fleet.Server), d.run.Nodes(fleet.Instance), d.run.Nodes(fleet.Client))
	for _, n := range nodes {
		var members []struct{}
		if err := d.inspect(n, "agent/members", &members); err != nil {
			return err
		}
		if len(members) < len(nodes) {
			return fmt.Errorf("%v knows only %d members", n.ID(), len(members))
		}
	}
	return d.allVote()
}

// allVote returns nil once every server is a voter. Autopilot adds one that missed the bootstrap as a non-voter first.
func (d *driver) allVote() error {
	servers := d.run.Nodes(fleet.Server)
	var raft struct{ Servers []struct{ Voter bool } }
	if err := d.inspect(servers[0], "operator/raft/configuration", &raft); err != nil {
		return err
	}
	var voters int64
	for _, server := range raft.Servers {
		voters += runner.Bool(server.Voter)
	}
	if int(voters) < len(servers) {
		return fmt.Errorf("only %d servers are voters", voters)
	}
	return nil
}

func (d *driver) Act(action sim.Action) error {
	if set, ok := action.(sim.Set); ok && slices.Contains(requestSettings, set.Name) {
		return nil
	}
	return d.Fleet.Act(action)
}

func (d *driver) Do(n *runner.Node, command any, done func(any)) {
	switch c := command.(type) {
	case fleet.Call:
		d.Call(n, done)
	case fleet.Lookup:
		go lookup(localAgent(n), d.params().Consistency, done)
	case fleet.Stop:
		go d.instance(n).stop(done)
	case consul.Health:
		d.instance(n).setHealth(c.Answer)
		done(consul.Told{})
	case consul.Lock:
		go d.lock(d.instance(n), c.Key, done)
	default:
		d.run.Fail(fmt.Errorf("the driver does not support the command %T", command))
	}
}
