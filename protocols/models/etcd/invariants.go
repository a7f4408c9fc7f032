package etcd

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/order"
)

// Facts that nodes report to the monitors.
type (
	// Changed is an event in a server's store.
	Changed struct{ Event }
	// Knows is a caller's list as of a revision.
	Knows struct {
		Revision  int
		Instances []engine.NodeID
	}
)

// A watchChecker records every event and compares each caller's list with the keys that existed at its revision.
type watchChecker struct{ changes []Event }

// Observe checks one fact.
func (c *watchChecker) Observe(at engine.NodeID, fact any) error {
	switch f := fact.(type) {
	case Changed:
		if isInstanceKey(f.Key) && !slices.Contains(c.changes, f.Event) {
			c.changes = append(c.changes, f.Event)
		}
	case Knows:
		var there []engine.NodeID
		for _, e := range c.changes {
			if e.Revision <= f.Revision {
				id := instanceOf(e.Key)
				there = without(there, id)
				if !e.Deleted {
					there = append(there, id)
				}
			}
		}
		order.Numbers(there)
		if !slices.Equal(there, f.Instances) {
			return engine.Violated("%v's list at revision %d should contain %s, but contains %s", at, f.Revision, describeIDs(there), describeIDs(f.Instances))
		}
	}
	return nil
}

func describeIDs(ids []engine.NodeID) string {
	if len(ids) == 0 {
		return "no instances"
	}
	return string(engine.AppendIDs(nil, ids, ' '))
}

func monitors() []engine.Monitor {
	return []engine.Monitor{{Name: "no change missed", Title: "A watcher has received every event up to its revision",
		New: func() engine.Observer { return &watchChecker{} }}}
}

// oneHistory compares the stores of servers at the same applied index.
func oneHistory(g *engine.Global) error {
	for a, n := range engine.Changed[*server](g) {
		for b, m := range engine.Each[*server](g) {
			if n.applied != m.applied || n.revision == m.revision && slices.Equal(recent(n.history), recent(m.history)) {
				continue
			}
			return engine.Violated("%v and %v have both applied the log up to index %d, but their stores differ: %v is at revision %d and %v at revision %d",
				min(a, b), max(a, b), int(n.applied), a, n.revision, b, m.revision)
		}
	}
	return nil
}

// recent returns the end of a history. The check runs after each step, so it has seen the rest.
func recent(history []Event) []Event { return history[max(0, len(history)-64):] }

func invariants() []engine.Invariant {
	return []engine.Invariant{{Name: "one history", Title: "Servers at the same applied index have the same revision history", Check: oneHistory}}
}

type serverForm struct {
	Server engine.NodeID `arg:"true" optional:"true"`
}

func storeGoals() []engine.Goal {
	highest := func(name, help, label, says string, of func(n *server) int) engine.Goal {
		return engine.Measure(name, help+" (the maximum over all servers if none is named)", func(g *engine.Global, f serverForm) int64 {
			most := 0
			for id, n := range engine.Each[*server](g) {
				if f.Server == 0 || f.Server == id {
					most = max(most, of(n))
				}
			}
			return int64(most)
		}).Labeled(label).Said(says + "[ on {server}]").Now()
	}
	return []engine.Goal{
		highest("revision", "the current revision of a server's store", "store revision", "revision", func(n *server) int { return n.revision }),
		highest("leases", "how many leases a server stores", "active leases", "leases", func(n *server) int { return len(n.leases) }),
	}
}
