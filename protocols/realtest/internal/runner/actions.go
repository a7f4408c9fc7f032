package runner

import (
	"errors"
	"fmt"
	"os"
	"slices"
	"time"

	"quorumlab/protocols/analysis/conformance"
	"quorumlab/protocols/engine"
	"quorumlab/protocols/sim"
)

// act carries out an action line. For a command it returns the operation.
func (r *Run) act(action sim.Action, step conformance.Step) (op *operation, err error) {
	if !isAction(step) { // part of the configuration that the cluster started with
		return nil, nil
	}
	actions, err := expand(action, step.Before)
	if err != nil {
		return nil, err
	}
	if command, ok := action.(sim.Command); !ok || command.To.Letter() == Server {
		r.matchLeader()
	}
	r.simulated.Store(step.After)
	for _, action := range actions {
		if command, ok := action.(sim.Command); ok {
			r.markNamedServers(command)
			op = r.issue(command.To, command.Event, nil)
		} else if err := r.apply(action); err != nil {
			return nil, err
		}
	}
	r.actedAt = r.Now()
	return op, nil
}

func (r *Run) apply(action sim.Action) error {
	switch a := action.(type) {
	case sim.Load:
		r.load(a)
	case sim.Crash:
		n := r.mark(a.Node, "crash")
		n.Host.Unplug(a.Silent)
		n.Exit()
	case sim.Lose:
		n := r.mark(a.Node, "lose")
		n.Exit()
		return os.RemoveAll(n.Dir())
	case sim.Restart:
		return r.restart(r.Node(a.Node))
	case sim.Pause:
		r.pause(r.mark(a.Node, "pause"), a.For)
	case sim.Resume:
		r.Node(a.Node).setPaused(false)
	case sim.Partition, sim.Cut, sim.Isolate, sim.Heal, sim.Link:
		r.changeNetwork(a)
	case sim.Add:
		return r.add(a)
	case sim.Set:
		if slices.Contains(networkSettings, a.Name) {
			r.shapeLinks()
			return nil
		}
		return r.delegate(a)
	default:
		return r.delegate(a)
	}
	return nil
}

// mark notes that a fault has set a node apart from the others, and returns the node.
func (r *Run) mark(id engine.NodeID, fault string) *Node {
	n := r.Node(id)
	n.faults += fault + ";"
	return n
}

// markNamedServers sets apart the servers that a command to a server is about, such as the target of a leadership transfer.
func (r *Run) markNamedServers(command sim.Command) {
	for _, n := range r.Nodes(Server) {
		if command.To.Letter() == Server && engine.Has(command.Event, n.ID().String()) {
			r.mark(n.ID(), engine.KindOf(command.Event))
		}
	}
}

func (r *Run) delegate(action sim.Action) error {
	actor, ok := r.driver.(Actor)
	if !ok {
		return errors.New("the driver does not support this action")
	}
	return actor.Act(action)
}

func (r *Run) restart(n *Node) error {
	r.stop()
	defer r.start()
	if err := r.startNode(n); err != nil {
		return err
	}
	if restarter, ok := r.driver.(Restarter); ok {
		if err := r.await(func() error { return restarter.Up(n) }); err != nil {
			return fmt.Errorf("%v did not restart: %w", n.ID(), err)
		}
	}
	return nil
}

// pause stops a node, and resumes it after d unless that is 0.
func (r *Run) pause(n *Node, d engine.Duration) {
	n.setPaused(true)
	if this := n.pause(); d > 0 {
		time.AfterFunc(r.Wall(d), func() {
			if n.pause() == this {
				n.setPaused(false)
			}
		})
	}
}

func (r *Run) add(a sim.Add) error {
	for _, id := range r.Simulated().Global().IDs {
		if r.Node(id) != nil {
			continue
		}
		n, err := r.addNode(id)
		if err != nil {
			return err
		}
		r.mark(id, "add")
		r.shapeLinks()
		if err := r.delegate(a); err != nil {
			return err
		}
		return r.restart(n)
	}
	return nil
}
