package consul

import (
	"cmp"
	"slices"
	"time"

	"quorumlab/protocols/kit/fleet"
	"quorumlab/protocols/realtest/internal/runner"
	"quorumlab/protocols/sim"
)

// inspect queries a node's agent from the observer, which no fault affects.
func (d *driver) inspect(n *runner.Node, path string, result any) error {
	d.mu.Lock()
	observer, ok := d.observers[n]
	if !ok {
		observer = agent{ctx: d.run.Observer.Context(), client: d.run.Observer.HTTP(time.Second), addr: n.Addr(httpPort)}
		d.observers[n] = observer
	}
	d.mu.Unlock()
	_, err := observer.get(path, result)
	return err
}

// leads reports whether a server names itself as the leader. A paused one can't be asked.
func (d *driver) leads(n *runner.Node) bool {
	var leader string
	return n.Running() && d.inspect(n, "status/leader", &leader) == nil && leader == n.Addr(raftPort)
}

func (d *driver) Leader() *runner.Node {
	if last := d.lastLeader.Load(); last != nil && d.leads(last) {
		return last
	}
	for _, n := range d.run.Nodes(fleet.Server) {
		if d.leads(n) {
			d.lastLeader.Store(n)
			return n
		}
	}
	return nil
}

func (d *driver) SimulatedLeader(n *runner.Node) bool { return d.run.SimulatedStatus(n) == "leads" }

func (d *driver) Observe(g runner.Goal) (v int64, err error) {
	switch g.Name {
	case "leader":
		return runner.Bool(slices.ContainsFunc(d.run.Nodes(fleet.Server), func(n *runner.Node) bool {
			return runner.Selects(g.Arg(0), n) && d.leads(n)
		})), nil
	case "health":
		status, err := d.health(g.Arg(0))
		return runner.Bool(status == g.Arg(1)), err
	case "holders":
		for _, n := range d.run.Nodes(fleet.Instance) {
			v += runner.Bool(n.Up() && d.instance(n).holds(cmp.Or(g.Arg(0), "leader")))
		}
		return v, nil
	case "missed", sim.StaleReads.String(): // Fleet assumes that a stopped instance takes its node down
		if slices.ContainsFunc(d.run.Nodes(fleet.Instance), func(n *runner.Node) bool { return n.Up() && d.instance(n).alive.Err() != nil }) {
			return 0, runner.ErrUnobserved
		}
	}
	return d.Fleet.Observe(g)
}

// health returns the worst status of an instance's checks in the leader's catalog: "unknown" if it is not registered, and "" if there
// is no leader.
func (d *driver) health(name string) (string, error) {
	leader := d.Leader()
	if leader == nil {
		return "", nil
	}
	var entries []serviceEntry
	if err := d.inspect(leader, "health/service/"+service+"?stale", &entries); err != nil {
		return "", err
	}
	statuses, worst := []string{"unknown", "passing", "warning", "critical"}, 0
	for _, entry := range entries {
		for _, check := range entry.Checks {
			if entry.Node.Node == name {
				worst = max(worst, slices.Index(statuses, check.Status))
			}
		}
	}
	return statuses[worst], nil
}
