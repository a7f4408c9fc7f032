package replication

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/kit/lives"
)

const panelLog = "log"

func panels() []engine.Panel {
	return []engine.Panel{{Name: panelLog, Kind: engine.LogPanel, Widget: engine.LogWidget, OnStage: true,
		Legend: "filled: applied and visible to reads; left of the line: acknowledged by the leader"}}
}

func statuses() []engine.Status {
	return []engine.Status{
		{Name: "leader", Shape: engine.Double, Means: "accepts writes and replicates them to followers", AtOnce: true},
		{Name: "without a lease", Shape: engine.Dashed, Means: "is the leader, but can’t accept writes until it holds the lease", AtOnce: true},
		{Name: "follower", Shape: engine.Circle, Means: "has applied every record it has received", AtOnce: true},
		{Name: "catching up", Shape: engine.Dashed, Means: "has received records that it has not applied yet", AtOnce: true},
		{Name: "candidate", Shape: engine.Diamond, Means: "is being promoted, and is collecting log positions", AtOnce: true},
		{Name: "deposed", Shape: engine.Octagon, Means: "has stepped down and is waiting for the new leader", AtOnce: true},
		{Name: "monitor", Shape: engine.Hexagon, Means: "checks the leader’s health and triggers failover", AtOnce: true},
		{Name: "client", Shape: engine.Pill, Means: "sends reads and writes", AtOnce: true},
	}
}

func kinds() []engine.Kind {
	return []engine.Kind{
		{Name: "Put", Intent: engine.Data, Means: "a client’s write request", Bulk: true},
		{Name: "Done", Intent: engine.Yes, Means: "acknowledges a write", Bulk: true},
		{Name: "Get", Intent: engine.Ask, Means: "a client’s read request", Bulk: true},
		{Name: "Value", Intent: engine.Yes, Means: "the latest value that the server has applied", Bulk: true},
		{Name: "Lost", Intent: engine.No, Means: "a failover lost data that the session had seen"},
		{Name: "NotLeader", Intent: engine.No, Means: "redirects the client to the leader"},
		{Name: "Connect", Intent: engine.Ask, Means: "a server asks to replicate from the leader"},
		{Name: "Follow", Intent: engine.Order, Means: "announces a new epoch, with the epoch history"},
		{Name: "Append", Intent: engine.Data, Means: "log records for a follower", Bulk: true},
		{Name: "Ack", Intent: engine.Ack, Means: "the number of records that a follower has received", Bulk: true},
		{Name: "Deposed", Intent: engine.No, Means: "rejects a stale epoch and names the newer one"},
		{Name: "Lease", Intent: engine.Beat, Means: "requests or renews the leader lease"},
		{Name: "Grant", Intent: engine.Ack, Means: "grants the lease"},
		{Name: "Position", Intent: engine.Ask, Means: "requests a server’s log position and a promise to reject older epochs"},
		{Name: "Records", Intent: engine.Data, Means: "the records that the candidate is missing"},
		{Name: "Ping", Intent: engine.Beat, Means: "a health check"},
		{Name: "Pong", Intent: engine.Ack, Means: "a health check response, with the server’s epoch and log position"},
		{Name: "Promote", Intent: engine.Order, Means: "the monitor tells a server to become the leader"},
	}
}

func spans() []engine.Span {
	return []engine.Span{
		{Name: "leads", Label: "leader", Means: "accepts writes", Costs: engine.Leads,
			Holds: engine.SpanOf(func(n *server) (bool, engine.Time) { return n.acceptsWrites(), 0 })},
		{Name: "lease", Label: "lease granted", Means: "has granted a lease and can’t grant one to another leader",
			Holds: engine.SpanOf(func(n *server) (bool, engine.Time) { return n.lease.To != Epoch{}, 0 })},
	}
}

func (n *server) status() string {
	switch {
	case n.isLeader() && !n.acceptsWrites():
		return "without a lease"
	case n.isLeader():
		return "leader"
	case n.candidacy.Epoch != Epoch{}:
		return "candidate"
	case n.epoch().Leader == n.ID:
		return "deposed"
	case n.applied < len(n.log):
		return "catching up"
	}
	return "follower"
}

// maxCells is how many records the log panel shows, counting from the end.
const maxCells = 12

// View shows a server and the end of its log.
func (n *server) View(v *engine.View) {
	if !n.isLeader() {
		v.Tier(1)
	}
	v.Status(n.status())
	v.Epoch(int64(n.epoch().Number))
	if behind := len(n.log) - n.applied; behind > 0 && !n.isLeader() {
		v.Tally("% behind", behind)
	}
	if v.Brief() {
		return
	}
	v.Field("records", len(n.log))
	v.Field("applied", n.applied)
	v.Field("leader", n.promised.Leader)
	for i := range n.followers {
		v.Field("received by "+n.followers[i].ID.String(), n.followers[i].Has)
	}
	if len(n.waiting) > 0 {
		v.Field("waiting reads", len(n.waiting))
	}
	v.Widget(n.drawLog(new(engine.Card), n.log, nil))
}

// View shows the monitor.
func (n *monitor) View(v *engine.View) {
	v.Tier(2)
	v.Status("monitor")
	if n.missed > 0 {
		v.Tally("% missed", n.missed)
	}
	v.Field("leader", n.leader.Leader)
}

// View shows a client and its anomaly counts.
func (c *client) View(v *engine.View) {
	v.Tier(2)
	v.Status("client")
	if v.Brief() {
		return
	}
	v.Field("operations", lives.Count(c.lastID))
	v.Field("acknowledged writes", len(c.acked))
	if c.nonMonotonic > 0 {
		v.Field("non-monotonic reads", c.nonMonotonic)
	}
	if c.missedOwn > 0 {
		v.Field("reads that missed its own write", c.missedOwn)
	}
}
