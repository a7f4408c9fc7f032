package replication

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/lives"
)

const panelLog = "log"

func panels() []engine.Panel {
	return []engine.Panel{{Name: panelLog, Kind: engine.LogPanel,
		Legend: "filled: reads see it; what stands before the line has been answered for by the leader"}}
}

func statuses() []engine.Status {
	return []engine.Status{
		{Name: "leader", Shape: engine.Double, Means: "takes writes, and gives them to the others", AtOnce: true},
		{Name: "without a lease", Shape: engine.Dashed, Means: "leads, and may take no writes", AtOnce: true},
		{Name: "follower", Shape: engine.Circle, Means: "has replayed all that it has received", AtOnce: true},
		{Name: "catching up", Shape: engine.Dashed, Means: "has received more than reads see", AtOnce: true},
		{Name: "candidate", Shape: engine.Diamond, Means: "is to lead, and asks the others what they have", AtOnce: true},
		{Name: "deposed", Shape: engine.Octagon, Means: "has led, and waits for the next leader", AtOnce: true},
		{Name: "monitor", Shape: engine.Hexagon, Means: "has a server promoted when the leader is silent", AtOnce: true},
		{Name: "client", Shape: engine.Pill, Means: "writes and reads", AtOnce: true},
	}
}

func kinds() []engine.Kind {
	return []engine.Kind{
		{Name: "Put", Intent: engine.Data, Means: "a client writes", Bulk: true},
		{Name: "Done", Intent: engine.Yes, Means: "the write is kept", Bulk: true},
		{Name: "Get", Intent: engine.Ask, Means: "a client reads", Bulk: true},
		{Name: "Value", Intent: engine.Yes, Means: "what reads see at that server", Bulk: true},
		{Name: "Lost", Intent: engine.No, Means: "what this client had seen is gone"},
		{Name: "NotLeader", Intent: engine.No, Means: "another server takes writes"},
		{Name: "Connect", Intent: engine.Ask, Means: "a server wants to follow"},
		{Name: "Follow", Intent: engine.Order, Means: "an epoch has begun, and this is where"},
		{Name: "Append", Intent: engine.Data, Means: "records for a follower", Bulk: true},
		{Name: "Ack", Intent: engine.Ack, Means: "how many records a follower has received", Bulk: true},
		{Name: "Deposed", Intent: engine.No, Means: "a later epoch has begun, or is about to"},
		{Name: "Lease", Intent: engine.Beat, Means: "asks a server to follow nobody else for a while"},
		{Name: "Grant", Intent: engine.Ack, Means: "it does so"},
		{Name: "Position", Intent: engine.Ask, Means: "asks what a server has, and to take nothing from older epochs"},
		{Name: "Records", Intent: engine.Data, Means: "what the candidate lacks"},
		{Name: "Ping", Intent: engine.Beat, Means: "asks who is there"},
		{Name: "Pong", Intent: engine.Ack, Means: "I am, and this is how far I have got"},
		{Name: "Promote", Intent: engine.Order, Means: "lead"},
	}
}

func spans() []engine.Span {
	return []engine.Span{
		{Name: "leads", Means: "takes writes", Costs: engine.Leads,
			Holds: engine.SpanOf(func(n *server) (bool, engine.Time) { return n.writes(), 0 })},
		{Name: "lease", Means: "follows nobody but its leader", Holds: engine.SpanOf(func(n *server) (bool, engine.Time) { return n.lease.To != Epoch{}, 0 })},
	}
}

func (n *server) shown() string {
	switch {
	case n.leads() && !n.writes():
		return "without a lease"
	case n.leads():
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

// cellsMost is how many records a panel shows of a log: the last ones.
const cellsMost = 12

// View draws a server with the end of its log.
func (n *server) View(v *engine.View) {
	if !n.leads() {
		v.Tier(1)
	}
	v.Status(n.shown())
	v.Epoch(int64(n.epoch().Number))
	if behind := len(n.log) - n.applied; behind > 0 && !n.leads() {
		v.Tally("% behind", behind)
	}
	if v.Brief() {
		return
	}
	v.Field("records", len(n.log))
	v.Field("replayed", n.applied)
	v.Field("leader", n.promised.Leader)
	for i := range n.followers {
		v.Field("records of "+n.followers[i].ID.String(), n.followers[i].Has)
	}
	if len(n.waiting) > 0 {
		v.Field("reads that wait", len(n.waiting))
	}
	row := v.Row(panelLog)
	row.Bar = n.settled
	for at := max(0, len(n.log)-cellsMost); at < len(n.log); at++ {
		mark := engine.Unmarked
		if at < n.applied {
			mark = engine.Committed
		}
		row.Cell(n.log[at].Key+"="+n.log[at].Value, int64(n.history.epochAt(at).Number), mark)
		row.Cells[len(row.Cells)-1].At = at + 1
	}
}

// View draws the monitor.
func (n *watcher) View(v *engine.View) {
	v.Tier(2)
	v.Status("monitor")
	if n.missed > 0 {
		v.Tally("% missed", n.missed)
	}
	v.Field("leader", n.leader.Leader)
}

// View draws a client with what it has seen.
func (c *client) View(v *engine.View) {
	v.Tier(2)
	v.Status("client")
	if v.Brief() {
		return
	}
	v.Field("operations", lives.Count(c.count))
	v.Field("writes that were answered", len(c.acked))
	if c.wentBack > 0 {
		v.Field("saw something older than before", c.wentBack)
	}
	if c.missedOwn > 0 {
		v.Field("did not see its own write", c.missedOwn)
	}
}
