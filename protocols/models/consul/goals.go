package consul

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
)

// Facts that agents report to the monitors.
type (
	// Checked is the result of a health check.
	Checked struct{ Status string }
	// Says is the status that an agent syncs to the catalog.
	Says struct{ Status string }
)

// staleRead is observed by a server that answers a stale query, with the number of log entries that it has applied and stored.
type staleRead struct{ Applied, Logged int }

// catalogLoaded checks stale reads. It has no state.
type catalogLoaded struct{}

func (*catalogLoaded) Observe(at engine.NodeID, fact any) error {
	if f, is := fact.(staleRead); is && f.Applied == 0 && f.Logged > 0 {
		return engine.Violated("%v served a stale read from an empty catalog, with %s unapplied", at, say.Count(f.Logged, "log entry", "log entries"))
	}
	return nil
}

// oneHolder checks what instances believe. The catalog itself never has two holders.
func oneHolder(g *engine.Global) error {
	for id, a := range engine.Changed[*agent](g) {
		for _, lock := range a.holds {
			for other, b := range engine.Each[*agent](g) {
				if other != id && slices.Contains(b.holds, lock) {
					return engine.Violated("%v and %v both believe that they hold the lock named %s", min(id, other), max(id, other), engine.Quote(lock))
				}
			}
		}
	}
	return nil
}

func monitors() []engine.Monitor {
	return []engine.Monitor{{Name: "agent is right", Title: "An agent reports the latest result of its own health check",
		New: func() engine.Observer { return &checks{Last: map[engine.NodeID]string{}} }},
		{Name: "catalog loaded", Title: "A server serves stale reads only after it has loaded its catalog",
			New: func() engine.Observer { return &catalogLoaded{} }}}
}

// checks verifies that each agent syncs the latest result of its check.
type checks struct{ Last map[engine.NodeID]string }

func (c *checks) Observe(at engine.NodeID, fact any) error {
	switch f := fact.(type) {
	case Checked:
		c.Last[at] = f.Status
	case Says:
		if last := c.Last[at]; last != "" && last != f.Status {
			return engine.Violated("%v's agent reported the status %s, but its latest check was %s", at, f.Status, last)
		}
	}
	return nil
}

func invariants() []engine.Invariant {
	return []engine.Invariant{
		{Name: "one catalog", Title: "Servers at the same applied index have the same catalog", Check: func(g *engine.Global) error {
			for id, n := range engine.Changed[*server](g) {
				for other, m := range engine.Each[*server](g) {
					if id != other && n.applied == m.applied && (n.Index != m.Index || !slices.Equal(n.Machines, m.Machines)) {
						return engine.Violated("%v and %v have both applied the log up to index %d, but their catalogs differ", id, other, n.applied)
					}
				}
			}
			return nil
		}, Says: func(g *engine.Global) string {
			most := 0
			for _, n := range engine.Each[*server](g) {
				most = max(most, n.applied)
			}
			return say.Sprintf("applied up to index %d", most)
		}},
		{Name: "sessions", Title: "A lock is held only by a valid session", Check: func(g *engine.Global) error {
			for id, n := range engine.Changed[*server](g) {
				for i := range n.Locks.Locks {
					if k := &n.Locks.Locks[i]; k.Holder != 0 && !n.Locks.Lives(k.Holder) {
						return engine.Violated("in %v's catalog, %v holds the lock named %s without a valid session", id, k.Holder, engine.Quote(k.Name))
					}
				}
			}
			return nil
		}},
		// No lock-delay is long enough: a holder can be paused or partitioned for longer.
		{Name: "one holder", Title: "At most one instance believes that it holds a lock", Check: oneHolder,
			Guaranteed: engine.Unless(func(p Params) string { return "lock-delay=" + p.LockDelay.String() })},
	}
}

type (
	leaderForm struct {
		Server engine.NodeID `arg:"true" optional:"true" help:"the server; if omitted, any server"`
	}
	healthForm struct {
		Instance engine.NodeID `arg:"true"`
		Is       string        `arg:"true" oneof:"passing warning critical unknown"`
	}
	lockForm struct {
		Key string `arg:"true" optional:"true" help:"the lock's key (default: leader)"`
	}
)

func goals() []engine.Goal {
	return []engine.Goal{
		engine.When("leader", "whether a server is the leader and is in contact with a quorum", func(g *engine.Global, f leaderForm) bool {
			for id, n := range engine.Each[*server](g) {
				if n.leads() && n.ready && (f.Server == 0 || f.Server == id) {
					return true
				}
			}
			return false
		}).Labeled("a leader is elected").Said("{server|a server} is the leader / the leader is not {server|elected}").Now(),
		engine.When("health", "whether an instance has a given status in the leader's catalog, taking the worst of its checks", func(g *engine.Global, f healthForm) bool {
			for _, n := range engine.Each[*server](g) {
				if n.leads() && n.ready {
					m := n.machine(f.Instance)
					return m.worst() == f.Is
				}
			}
			return false
		}).Labeled("an instance has a health status").Said("{instance}'s status in the catalog is {is} / {instance}'s status in the catalog is not {is}"),
		engine.Measure("holders", "how many instances believe that they hold a lock (default key: leader)", func(g *engine.Global, f lockForm) (sum int64) {
			key := f.Key
			if key == "" {
				key = "leader"
			}
			for _, a := range engine.Each[*agent](g) {
				if slices.Contains(a.holds, key) {
					sum++
				}
			}
			return sum
		}).Labeled("lock holders").Said("instances that believe they hold the lock[ {key}]").Now(),
	}
}

func spans() []engine.Span {
	return []engine.Span{
		{Name: "leads", Label: "leader", Means: "is the Raft leader", Costs: engine.Leads,
			Holds: engine.SpanOf(func(n *server) (bool, engine.Time) { return n.leads(), 0 })},
		{Name: "lock", Means: "believes that it holds a lock", Costs: engine.Locks,
			Holds: engine.SpanOf(func(a *agent) (bool, engine.Time) { return len(a.holds) > 0, 0 })},
	}
}
