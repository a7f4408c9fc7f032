// Package registry has what the drivers of service registries share: instances that answer calls, and callers that keep a list of them.
// It is the real counterpart of package fleet.
package registry

import (
	"context"
	"fmt"
	"io"
	"slices"
	"sync"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/history"
	"quorumlab/protocols/kit/fleet"
	"quorumlab/protocols/realtest/internal/runner"
	"quorumlab/protocols/sim"
)

// Port is where an instance answers calls.
const Port = 8080

// A Fleet holds the state of a run's callers. A driver embeds it.
type Fleet struct {
	run *runner.Run

	mu      sync.Mutex
	callers map[context.Context]*caller // by incarnation, so that a restart forgets the list
}

type caller struct {
	list         []engine.NodeID
	turn, failed int
}

// New returns the fleet of a run.
func New(r *runner.Run) *Fleet { return &Fleet{run: r, callers: map[context.Context]*caller{}} }

// with calls f with a caller's state.
func (f *Fleet) with(n *runner.Node, use func(c *caller)) {
	f.mu.Lock()
	defer f.mu.Unlock()
	incarnation := n.Context()
	if f.callers[incarnation] == nil {
		f.callers[incarnation] = &caller{}
	}
	use(f.callers[incarnation])
}

// Serve makes an instance answer calls until it exits.
func (f *Fleet) Serve(instance *runner.Node) error {
	listener, err := instance.Listen(Port)
	if err != nil {
		return err
	}
	go func() {
		for {
			conn, err := listener.Accept()
			if err != nil {
				return
			}
			instance.AwaitResume()
			_, _ = conn.Write([]byte{0}) // the caller counts a failure
			_ = conn.Close()
		}
	}()
	return nil
}

// IDs converts instance names, such as "i2", to sorted IDs. It ignores other names.
func IDs(names []string) (ids []engine.NodeID) {
	for _, name := range names {
		if id, err := engine.ParseID(name); err == nil {
			ids = append(ids, id)
		}
	}
	slices.Sort(ids)
	return slices.Compact(ids)
}

// Found returns the result of a lookup that listed some instances.
func Found(names []string) (found fleet.Found) {
	for _, id := range IDs(names) {
		found.At = append(found.At, fleet.Address(id))
	}
	return found
}

// Learn replaces a caller's list with the instances that the registry named.
func (f *Fleet) Learn(n *runner.Node, names []string) {
	f.with(n, func(c *caller) {
		if list := IDs(names); !slices.Equal(list, c.list) {
			c.list = list
			f.run.Logf("%v lists %v", n.ID(), list)
		}
	})
}

// Call executes a fleet.Call: it connects to the next instance in a caller's list. It does not block.
func (f *Fleet) Call(n *runner.Node, done func(result any)) {
	var to engine.NodeID
	f.with(n, func(c *caller) {
		if len(c.list) > 0 {
			to = c.list[c.turn%len(c.list)]
			c.turn++
		}
	})
	if to == 0 {
		done(fleet.NoInstance{})
		return
	}
	go func() {
		if err := f.call(n, f.run.Node(to)); err != nil {
			f.with(n, func(c *caller) { c.failed++ })
			done(fleet.NoAnswer{})
			return
		}
		done(fleet.Answer{From: to})
	}()
}

func (f *Fleet) call(from, to *runner.Node) error {
	ctx, cancel := context.WithTimeout(from.Context(), f.run.Wall(fleet.Patience))
	defer cancel()
	conn, err := from.Dialer()(ctx, "tcp", to.Addr(Port))
	if err != nil {
		return err
	}
	context.AfterFunc(ctx, func() { _ = conn.Close() })
	_, err = io.ReadFull(conn, make([]byte, 1))
	return err
}

// Settled returns nil once every caller lists every instance.
func (f *Fleet) Settled() error {
	for _, n := range f.run.Nodes(fleet.Client) {
		if missed := f.missed(n); missed > 0 {
			return fmt.Errorf("%v misses %d instances", n.ID(), missed)
		}
	}
	return nil
}

// Act accepts the addition of an instance or a caller, which only needs to be started.
func (f *Fleet) Act(action sim.Action) error {
	if add, ok := action.(sim.Add); ok && (add.Role == "instance" || add.Role == "caller") {
		return nil
	}
	return fmt.Errorf("the driver does not support %q", sim.Line(action))
}

func (f *Fleet) missed(n *runner.Node) (missed int64) {
	instances := f.run.Nodes(fleet.Instance)
	f.with(n, func(c *caller) {
		for _, instance := range instances {
			missed += runner.Bool(instance.Up() && !slices.Contains(c.list, instance.ID()))
		}
	})
	return missed
}

// Observe returns the value of a goal that all registries share, or runner.ErrUnobserved.
func (f *Fleet) Observe(g runner.Goal) (v int64, err error) {
	if g.Name == sim.StaleReads.String() {
		return f.staleLookups(), nil
	}
	if !slices.ContainsFunc(fleet.Goals(), func(shared engine.Goal) bool { return shared.Name == g.Name }) {
		return 0, runner.ErrUnobserved
	}
	for _, n := range f.run.Nodes(fleet.Client) {
		if !n.Up() || !runner.Selects(g.Arg(0), n) {
			continue
		}
		switch g.Name {
		case "listed":
			f.with(n, func(c *caller) {
				v = runner.Bool(slices.ContainsFunc(c.list, func(id engine.NodeID) bool { return id.String() == g.Arg(1) }))
			})
		case "dead-calls":
			f.with(n, func(c *caller) { v += int64(c.failed) })
		case "missed":
			v = max(v, f.missed(n))
		}
	}
	return v, nil
}

// staleLookups counts the lookups that returned an instance whose stop had completed before they began.
func (f *Fleet) staleLookups() (stale int64) {
	ops := f.run.History()
	for _, lookup := range ops {
		found, _ := lookup.Out.(fleet.Found)
		stale += runner.Bool(slices.ContainsFunc(ops, func(stop history.Op) bool {
			_, stopped := stop.Out.(fleet.Stopped)
			return stopped && stop.Return < lookup.Call && !f.run.Node(stop.Client).Up() && slices.Contains(found.At, fleet.Address(stop.Client))
		}))
	}
	return stale
}
