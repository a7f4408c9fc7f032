package consul

import (
	"cmp"
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/kit/locks"
)

// Health check statuses.
const (
	passing  = "passing"
	warning  = "warning"
	critical = "critical"
)

// A node's checks: serfHealth for the agent, set from gossip, and one for the service instance.
const (
	serfHealth   = "serfHealth"
	serviceCheck = "service:service-b"
)

// A machine is a node in the catalog. Serf and Service hold the statuses of its checks, or "" if the check is not registered.
type machine struct {
	ID      engine.NodeID
	Serf    string
	Service string // the instance is registered if this is not empty
}

// healthy reports whether a query for passing instances returns this one. A warning counts as not passing.
func (m *machine) healthy() bool {
	return m.Service == passing && (m.Serf == passing || m.Serf == "")
}

// A catalog is the replicated state machine. It is identical on all servers at the same applied index.
type catalog struct {
	Machines []machine // sorted by ID
	Index    int       // log index of the last change to Machines
	Locks    locks.Locks
	KeyIndex int // log index of the last change to a lock
}

func (c *catalog) find(id engine.NodeID) (int, bool) {
	return slices.BinarySearchFunc(c.Machines, id, func(m machine, id engine.NodeID) int { return cmp.Compare(m.ID, id) })
}

// machine returns a node's catalog entry, or a zero value if there is none.
func (c *catalog) machine(id engine.NodeID) machine {
	if at, has := c.find(id); has {
		return c.Machines[at]
	}
	return machine{}
}

// healthy returns the sorted IDs of the instances whose checks all pass.
func (c *catalog) healthy() []engine.NodeID {
	all := []engine.NodeID{}
	for i := range c.Machines {
		if c.Machines[i].healthy() {
			all = append(all, c.Machines[i].ID)
		}
	}
	return all
}

// apply applies a committed change. It reports whether the change succeeded, and returns the locks that enter their lock-delay because a
// session was invalidated.
func (c *catalog) apply(index int, e *change) (done bool, closed []locks.Lock) {
	at, has := c.find(e.Node)
	switch e.Do {
	case register:
		if !has {
			c.Machines = slices.Insert(c.Machines, at, machine{ID: e.Node})
		}
		m := &c.Machines[at]
		was := *m
		if e.Check == serfHealth {
			m.Serf = e.Status
		} else {
			m.Service = e.Status
		}
		if *m != was {
			c.Index = index
		}
		if m.Serf == critical {
			closed = c.endSession(index, e.Node)
		}
	case deregister:
		switch {
		case !has:
			return true, nil
		case e.Check == serviceCheck:
			c.Machines[at].Service = ""
		default:
			c.Machines = slices.Delete(c.Machines, at, at+1)
			closed = c.endSession(index, e.Node)
		}
		c.Index = index
	case createSession:
		if !has || c.Machines[at].Serf == critical {
			return false, nil
		}
		c.Locks.Begin(e.Node)
	case acquire:
		c.Locks.Open(e.Key) // the leader checked the lock-delay on its own clock before it proposed this
		if _, done = c.Locks.TryAcquire(e.Key, e.Node, e.Delay); done {
			c.KeyIndex = index
		}
		return done, nil
	}
	return true, closed
}

// endSession invalidates a node's session, if it has one, and releases its locks.
func (c *catalog) endSession(index int, of engine.NodeID) []locks.Lock {
	if !c.Locks.Lives(of) {
		return nil
	}
	c.KeyIndex = index
	return c.Locks.End(of).Closed
}
