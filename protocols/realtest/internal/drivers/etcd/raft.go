package etcd

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"

	clientv3 "go.etcd.io/etcd/client/v3"

	"quorumlab/protocols/analysis/conformance"
	"quorumlab/protocols/engine"
	"quorumlab/protocols/raft"
	"quorumlab/protocols/realtest/internal/runner"
	"quorumlab/protocols/scenario"
	"quorumlab/protocols/sim"
)

// minHeartbeats is how many heartbeat intervals etcd requires in an election timeout.
const minHeartbeats = 5

// A raftDriver runs the raft engine's scenarios.
type raftDriver struct {
	*cluster
	params      raft.Params
	connections connections

	mu       sync.Mutex
	sessions map[*runner.Node]*session
	outside  map[*runner.Node]bool   // servers that are not members yet, and so have no process
	members  map[*runner.Node]uint64 // etcd's ID of each server that is or was a member
	started  int                     // how many sessions have begun
}

func newRaftDriver(r *runner.Run) runner.Driver {
	return &raftDriver{
		cluster: newCluster(r), params: r.Params().(raft.Params),
		sessions: map[*runner.Node]*session{}, outside: map[*runner.Node]bool{}, members: map[*runner.Node]uint64{},
	}
}

// refuseLibraryFeatures rejects a plan that uses what the library offers but etcd does not.
func refuseLibraryFeatures(plan *conformance.Plan) error {
	for _, given := range plan.Cluster.Given {
		if given.Name == "check-quorum" && !plan.Start.Params().(raft.Params).CheckQuorum {
			return errors.New("etcd always enables CheckQuorum")
		}
	}
	for _, step := range plan.Steps {
		act, _ := step.Do.(scenario.Act)
		command, _ := act.Action.(sim.Command)
		switch command.Event.(type) {
		case raft.Reconfigure, raft.LeaveJoint:
			return errors.New("etcd does not use joint consensus")
		case raft.Campaign:
			if step.Before.Now() > 0 {
				return errors.New("etcd has no command that starts an election")
			}
		}
	}
	return nil
}

func (d *raftDriver) flags() []string {
	p := d.params
	election, heartbeat := p.Tick*engine.Duration(p.Election), p.Tick*engine.Duration(p.Heartbeat)
	if p.ElectionTimeout > 0 {
		election = p.ElectionTimeout / p.Tick * p.Tick
	}
	if p.HeartbeatInterval > 0 {
		heartbeat = max(1, p.HeartbeatInterval/p.Tick) * p.Tick
	}
	// The last two flags turn off what etcd adds to the library. A new cluster still gets its early first election.
	return append(d.timing(min(heartbeat, election/minHeartbeats), election), fmt.Sprint("--pre-vote=", p.PreVote),
		"--strict-reconfig-check=false", fmt.Sprint("--initial-election-tick-advance=", d.firstTerm == 0))
}

func (d *raftDriver) Start(n *runner.Node) error {
	d.mu.Lock()
	defer d.mu.Unlock()
	switch {
	case n.ID().Letter() == runner.Client:
		d.started++
		d.sessions[n] = &session{driver: d, node: n, id: d.started}
	case !d.outside[n]:
		return d.startServer(n, d.run.Nodes(runner.Server), d.flags()...)
	}
	return nil
}

func (d *raftDriver) isOutside(n *runner.Node) bool {
	d.mu.Lock()
	defer d.mu.Unlock()
	return d.outside[n]
}

func (d *raftDriver) Up(n *runner.Node) error {
	if d.isOutside(n) {
		return nil
	}
	return d.cluster.Up(n)
}

// Settled connects the observer and every client to every server, because the engine's clients need no handshake.
func (d *raftDriver) Settled() error {
	for _, server := range d.run.Nodes(runner.Server) {
		for _, from := range append(d.run.Nodes(runner.Client), d.run.Observer) {
			client, err := d.connections.between(from, server)
			if err != nil {
				return err
			}
			ctx, cancel := context.WithTimeout(from.Context(), observeTimeout)
			got, err := client.Get(ctx, dataPrefix, clientv3.WithSerializable())
			cancel()
			if err != nil {
				return err
			}
			d.setMemberID(server, got.Header.MemberId)
		}
	}
	return nil
}

// Act accepts a new client or server. A real server can start only after it has been made a member.
func (d *raftDriver) Act(action sim.Action) error {
	add, ok := action.(sim.Add)
	if !ok {
		return fmt.Errorf("the driver does not support %q", sim.Line(action))
	}
	if servers := d.run.Nodes(runner.Server); add.Role == "server" {
		d.mu.Lock()
		defer d.mu.Unlock()
		d.outside[servers[len(servers)-1]] = true
	}
	return nil
}

func (d *raftDriver) Do(n *runner.Node, command any, done func(any)) {
	if n.ID().Letter() == runner.Server {
		go func() { done(d.administer(n, command)) }()
		return
	}
	d.mu.Lock()
	s := d.sessions[n]
	d.mu.Unlock()
	done(s.execute(command))
}

func (d *raftDriver) Observe(g runner.Goal) (int64, error) {
	switch g.Name {
	case "agree":
		all, err := d.statuses()
		return runner.Bool(d.agree(all)), err
	case "value":
		return d.hasValue(g)
	case "read":
		for _, op := range slices.Backward(d.run.History()) {
			if read, ok := op.Out.(raft.Value); ok && op.Client.String() == g.Arg(0) {
				return runner.Bool(read.Value == g.Key("is")), nil
			}
		}
		return 0, nil
	}
	return d.observeRoles(g)
}

// hasValue reads a key from the selected server with the highest revision.
func (d *raftDriver) hasValue(g runner.Goal) (has int64, err error) {
	all, err := d.statuses()
	if err != nil {
		return 0, err
	}
	var newest int64
	for n := range all {
		if !runner.Selects(g.Arg(0), n) {
			continue
		}
		err := d.observe(n, func(ctx context.Context, client *clientv3.Client) error {
			got, err := client.Get(ctx, dataPrefix+g.Key("key"), clientv3.WithSerializable())
			if err == nil && got.Header.Revision > newest {
				newest, has = got.Header.Revision, runner.Bool(valueOf(got.Kvs) == g.Key("is"))
			}
			return err
		})
		if err != nil {
			return 0, err
		}
	}
	return has, nil
}
