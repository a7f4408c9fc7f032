package runner

import (
	"context"
	"fmt"
	"os"
	"slices"
	"syscall"
	"time"

	"quorumlab/protocols/analysis/conformance"
	"quorumlab/protocols/engine"
	"quorumlab/protocols/realtest/internal/netns"
	"quorumlab/protocols/realtest/internal/tools"
)

// The letters of servers and clients.
const (
	Server = 'n'
	Client = 'c'
)

// startTimeout is how long a cluster or a server may take to start. On a busy machine, RabbitMQ needs several minutes.
const startTimeout = 10 * time.Minute

// A Bench executes runs one after another, on one network.
type Bench struct {
	Tools tools.Dir
	Data  string // a directory for the nodes' data
	Logs  string // a directory for their output

	network  netns.Network
	serial   int
	reuseKey string
}

// A Job is a request for one run.
type Job struct {
	System       *System
	Installation Installation
	Plan         *conformance.Plan
	Scale        int
	Verbose      bool
}

// Run starts a cluster and executes a plan that Check has accepted.
func (b *Bench) Run(job Job) (*Report, error) {
	b.serial++
	r := &Run{clock: clock{scale: job.Scale}, Plan: job.Plan, Installation: job.Installation, Serial: b.serial, bench: b, verbose: job.Verbose}
	r.ctx, r.fail = context.WithCancelCause(context.Background())
	r.simulated.Store(job.Plan.Start)
	defer r.close()
	var err error
	if r.Observer, err = r.newNode("observer", 0); err != nil {
		return nil, err
	}
	for _, id := range job.Plan.Start.Global().IDs {
		if _, err := r.addNode(id); err != nil {
			return nil, err
		}
	}
	r.driver = job.System.New(r)
	key := ""
	if reuser, ok := r.driver.(Reuser); ok {
		key = reuser.ReuseKey()
	}
	reuse := key != "" && key == b.reuseKey
	b.reuseKey = ""
	if err := r.boot(job.System.Name, reuse); err != nil {
		return nil, fmt.Errorf("the cluster did not start: %w", err)
	}
	report, err := r.play()
	if err == nil {
		b.reuseKey = key
	}
	return report, err
}

// newNode returns a node that is down.
func (r *Run) newNode(name string, id engine.NodeID) (*Node, error) {
	host, err := r.bench.network.Host(name)
	if err != nil {
		return nil, err
	}
	n := &Node{Host: host, run: r, id: id}
	n.ctx, n.cancel = context.WithCancel(r.ctx)
	n.cancel()
	return n, nil
}

func (r *Run) addNode(id engine.NodeID) (*Node, error) {
	n, err := r.newNode(id.String(), id)
	if err == nil {
		r.mu.Lock()
		r.nodes = append(r.nodes, n)
		r.mu.Unlock()
	}
	return n, err
}

// close disconnects the run's clients, and leaves a healthy network for the next run.
func (r *Run) close() {
	for _, n := range append(r.all(), r.Observer) {
		if n != nil {
			n.setPaused(false)
			n.disconnect()
		}
	}
	r.fail(context.Canceled)
	hosts := r.bench.network.Hosts()
	for _, from := range hosts {
		if from.Name[0] != Server || r.bench.reuseKey == "" {
			from.Kill()
		}
		from.Unplug(false)
		for _, to := range hosts {
			r.bench.network.Change(from, to, func(c *netns.Conditions) { *c = netns.Conditions{} })
		}
	}
}

func (r *Run) boot(system string, reuse bool) error {
	for _, host := range r.bench.network.Hosts() {
		if !reuse || host.Name[0] != Server {
			host.Kill()
			if err := os.RemoveAll(r.bench.Data + "/" + host.Name); err != nil {
				return err
			}
		}
	}
	if err := r.Observer.revive(); err != nil {
		return err
	}
	if err := r.bootServers(system); err != nil {
		return err
	}
	r.matchLeader()
	others := slices.DeleteFunc(r.all(), func(n *Node) bool { return n.ID().Letter() == Server || n.ID().Letter() == Client })
	for _, n := range append(others, r.Nodes(Client)...) {
		if err := r.startNode(n); err != nil {
			return err
		}
	}
	if settler, ok := r.driver.(Settler); ok {
		if err := r.await(settler.Settled); err != nil {
			return err
		}
	}
	r.shapeLinks()
	return nil
}

// bootServers starts the servers that are not left over from the previous run. Starting is the only part of a run that needs much CPU
// time, so one cluster of a system starts at a time, and disturbs the other runs' timings less.
func (r *Run) bootServers(system string) error {
	var down []*Node
	for _, n := range r.Nodes(Server) {
		if n.Host.Signal(syscall.SIGCONT) == 0 {
			down = append(down, n)
		} else if err := n.revive(); err != nil {
			return err
		}
	}
	if len(down) > 0 {
		unlock, err := r.bench.Tools.Lock("start-" + system)
		if err != nil {
			return err
		}
		defer unlock()
	}
	for _, n := range down {
		if err := r.startNode(n); err != nil {
			return err
		}
	}
	return r.await(r.driver.Ready)
}

func (r *Run) startNode(n *Node) error {
	if err := n.revive(); err != nil {
		return err
	}
	if err := r.driver.Start(n); err != nil {
		return fmt.Errorf("starting %v: %w", n.ID(), err)
	}
	return nil
}

// await polls a condition until it returns nil, and returns its last error after startTimeout.
func (r *Run) await(condition func() error) error {
	for deadline := time.Now().Add(startTimeout); ; {
		err := condition()
		if err == nil || time.Now().After(deadline) {
			return err
		}
		if !Sleep(r.ctx, 100*time.Millisecond) {
			return context.Cause(r.ctx)
		}
	}
}
