// Package zookeeper runs the scenarios of the zookeeper engine on Apache ZooKeeper, from Debian's libzookeeper-java.
//
// The engine models Apache's Java client, but instances and callers here use go-zookeeper/zk. A [session] gives that library the Java
// client's policy for reconnecting and for failing requests. Three differences remain: the library pings at a fixed rate, not only when
// idle; it gives up closing a session after one second; and it does not reveal the negotiated session timeout, so the timeout of a
// connection attempt follows from the requested one.
//
// The create command and the goal has use a [shell], a session from the observer to one server, which stands for zkCli.sh. The goal
// sessions leaves those sessions out. A server without a quorum accepts no session, so has is unobserved there, and a scenario must
// not time it during a wait in which the server loses its quorum.
package zookeeper

import (
	"fmt"
	"slices"
	"sync"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/kit/fleet"
	model "quorumlab/protocols/models/zookeeper"
	"quorumlab/protocols/realtest/internal/drivers/registry"
	"quorumlab/protocols/realtest/internal/runner"
	"quorumlab/protocols/sim"
)

// System returns the description of the program.
func System() *runner.System {
	return &runner.System{
		Name: "zookeeper", Protocol: "zookeeper", Scale: 1,
		Settings: []string{"tick", "init-limit", "sync-limit", "session", "sync"},
		Install:  install,
		New: func(r *runner.Run) runner.Driver {
			return &driver{Fleet: registry.New(r), run: r, sessions: map[*runner.Node]*session{}, shells: map[*runner.Node]*shell{}}
		},
	}
}

type driver struct {
	*registry.Fleet
	run     *runner.Run
	earlier []int64 // sessions from before the run

	mu       sync.Mutex
	sessions map[*runner.Node]*session // of each instance and caller
	shells   map[*runner.Node]*shell   // to each server
}

func (d *driver) params() model.Params { return d.run.Params().(model.Params) }

func (d *driver) Start(n *runner.Node) error {
	if n.ID().Letter() == fleet.Server {
		return d.startServer(n)
	}
	s, err := openSession(d.run, n, d.simulatedServer(n), d.run.Wall(d.params().Session))
	if err != nil {
		return err
	}
	d.mu.Lock()
	d.sessions[n] = s
	d.mu.Unlock()
	if n.ID().Letter() == fleet.Client {
		go d.watchInstances(n, s)
		return nil
	}
	go d.stayRegistered(n, s)
	return d.Serve(n)
}

// upcoming returns the simulated cluster after the next wait, when the nodes that are starting now have connected.
func (d *driver) upcoming() *sim.World {
	now := d.run.Simulated()
	for _, step := range d.run.Plan.Steps {
		if step.After.Now() > now.Now() {
			return step.After
		}
	}
	return now
}

// simulatedServer returns the server that a starting client picks at random in the simulator, or else the first one.
func (d *driver) simulatedServer(client *runner.Node) *runner.Node {
	w := d.upcoming()
	for _, field := range w.Picture(slices.Index(w.Global().IDs, client.ID())).Fields {
		if id, err := engine.ParseID(field.Value); field.Name == "server" && err == nil {
			return d.run.Node(id)
		}
	}
	return d.run.Nodes(fleet.Server)[0]
}

// SimulatedLeader looks ahead at time 0, so that the servers have their final names before the clients connect.
func (d *driver) SimulatedLeader(n *runner.Node) bool {
	w := d.run.Simulated()
	if w.Now() == 0 {
		w = d.upcoming()
	}
	member := w.Snapshot(nil).Member(n.ID())
	return !member.Down && member.Status.Name == "LEADING"
}

func (d *driver) Do(n *runner.Node, command any, done func(any)) {
	d.mu.Lock()
	s := d.sessions[n]
	d.mu.Unlock()
	switch c := command.(type) {
	case model.Create:
		go func() { done(d.create(n, c.Path)) }()
	case fleet.Call:
		d.Call(n, done)
	case fleet.Lookup:
		go func() { done(d.lookup(s)) }()
	case fleet.Stop:
		s.conn.Close()
		n.Exit()
		done(fleet.Stopped{})
	default:
		d.run.Fail(fmt.Errorf("the driver does not support the command %s", engine.Print(command)))
	}
}

func (d *driver) Observe(g runner.Goal) (int64, error) {
	switch g.Name {
	case "leader":
		return d.anyServer(g.Arg(0), func(mode string) bool { return mode == leaderMode })
	case "serves":
		return d.anyServer(g.Arg(0), func(mode string) bool { return mode != "" })
	case "has":
		id, err := engine.ParseID(g.Arg(0))
		if err != nil {
			return 0, err
		}
		return d.has(d.run.Node(id), g.Arg(1))
	case "sessions":
		return d.countSessions()
	}
	return d.Fleet.Observe(g)
}
