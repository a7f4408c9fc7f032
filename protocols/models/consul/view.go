package consul

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/kit/fleet"
)

// The statuses of servers, and of instances whose checks are not passing.
const (
	statusLeads   = "leads"
	statusFollows = "follows"
	statusAlone   = "no leader"
	statusWarning = "warning"
	statusFails   = "critical"
)

func statuses() []engine.Status {
	return []engine.Status{
		{Name: statusLeads, Label: "leader", Shape: engine.Double, Means: "the Raft leader, which handles all writes", AtOnce: true},
		{Name: statusFollows, Label: "follower", Shape: engine.Circle, Means: "a server that forwards requests to the leader", AtOnce: true},
		{Name: statusAlone, Shape: engine.Diamond, Means: "a server with no known leader", AtOnce: true},
		{Name: statusWarning, Shape: engine.Diamond, Means: "an instance whose health check is in the warning state", AtOnce: true},
		{Name: statusFails, Shape: engine.Octagon, Means: "an instance whose health check is failing", AtOnce: true},
	}
}

// panels returns the shared panels, with a legend for Consul, where an instance is in doubt if a check is not passing.
func panels() []engine.Panel {
	all := fleet.Panels()
	for i := range all {
		if all[i].Name == fleet.Registry {
			all[i].Legend = "the instances in each server's catalog; an entry is in doubt if any of its checks is not passing"
		}
	}
	return all
}

// worst returns the worst status among a node's checks, or "unknown" if no instance is registered.
func (m *machine) worst() string {
	switch {
	case m.Service == "":
		return "unknown"
	case m.Serf == critical || m.Service == critical:
		return critical
	}
	return m.Service
}

// View draws a server with its catalog.
func (n *server) View(v *engine.View) {
	v.Tier(1)
	v.Epoch(int64(n.raft.Term))
	switch n.leader() {
	case n.ID:
		v.Status(statusLeads)
	case 0:
		v.Status(statusAlone)
	default:
		v.Status(statusFollows)
	}
	healthy := 0
	for i := range n.Machines {
		if n.Machines[i].healthy() {
			healthy++
		}
	}
	v.Tally("% passing", healthy)
	if v.Brief() {
		return
	}
	v.Field("applied index", n.applied)
	v.Field("catalog index", n.Index)
	v.Field("blocking queries", len(n.blocked))
	for i := range n.Machines {
		m := &n.Machines[i]
		v.Fieldf(m.ID.String(), "serfHealth %, service %", orNone(m.Serf), orNone(m.Service))
	}
	for i := range n.Locks.Locks {
		switch k := &n.Locks.Locks[i]; {
		case k.Holder != 0:
			v.Fieldf("lock "+engine.Plain(k.Name), "%", k.Holder)
		case k.Closed:
			v.Fieldf("lock "+engine.Plain(k.Name), "in lock-delay")
		}
	}
	fleet.Show(v, fleet.Registry, n.Of('i'), func(id engine.NodeID) (engine.Mark, bool) {
		m := n.machine(id)
		if m.healthy() {
			return engine.Committed, true
		}
		return engine.Doubtful, m.Service != ""
	})
}

func orNone(status string) string {
	if status == "" {
		return "none"
	}
	return status
}

// View draws a node's instance as its agent sees it.
func (a *agent) View(v *engine.View) {
	status := fleet.Listed
	switch {
	case a.gone:
		status = fleet.Expired
	case a.status == critical:
		status = statusFails
	case a.status == warning:
		status = statusWarning
	case !a.synced:
		status = fleet.Doubted
	}
	a.Service.View(v, status)
	if len(a.holds) > 0 {
		v.Locked()
		v.Tally("holds %", a.holds[0])
	}
	v.Field("check", a.status)
	v.Field("in sync with catalog", a.synced)
	v.Field("server", a.server(&a.Birth))
}

// View draws a caller with its list.
func (c *caller) View(v *engine.View) {
	c.Caller.View(v, c.Of('i'))
	v.Field("server", c.server(&c.Birth))
}
