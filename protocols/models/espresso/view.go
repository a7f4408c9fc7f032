package espresso

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/kit/lives"
)

const panelTimelines = "timelines"

func panels() []engine.Panel {
	return []engine.Panel{{Name: panelTimelines, Kind: engine.LogPanel, Legend: "each partition's changes in order; those to the left of the line are committed"}}
}

func statuses() []engine.Status {
	return []engine.Status{
		{Name: "master", Shape: engine.Double, Means: "accepts writes for at least one partition", AtOnce: true},
		{Name: "slave", Shape: engine.Circle, Means: "replicates its partitions from the relay", AtOnce: true},
		{Name: "catches up", Label: "catching up", Shape: engine.Diamond, Means: "is draining the relay before it becomes a master", AtOnce: true},
		{Name: "offline", Shape: engine.Dashed, Means: "has no session or no replicas", AtOnce: true},
		{Name: "relay", Shape: engine.Square, Means: "logs every change in order"},
		{Name: "Helix", Shape: engine.Hexagon, Means: "assigns each partition's master", AtOnce: true},
		{Name: "router", Shape: engine.Circle, Means: "forwards client requests", AtOnce: true},
		{Name: "client", Shape: engine.Pill, Means: "reads and writes documents", AtOnce: true},
	}
}

func kinds() []engine.Kind {
	return []engine.Kind{
		{Name: "Put", Intent: engine.Data, Means: "writes a document", Bulk: true},
		{Name: "Done", Intent: engine.Yes, Means: "acknowledges a write", Bulk: true},
		{Name: "Get", Intent: engine.Ask, Means: "reads a document", Bulk: true},
		{Name: "Value", Intent: engine.Yes, Means: "returns a document, possibly stale", Bulk: true},
		{Name: "NotMaster", Intent: engine.No, Means: "rejects a request that this node can't serve"},
		{Name: "Change", Intent: engine.Data, Means: "sends a master's new changes to the relay", Bulk: true},
		{Name: "Recorded", Intent: engine.Ack, Means: "acknowledges changes up to an SCN", Bulk: true},
		{Name: "Pull", Intent: engine.Ask, Means: "polls the relay for new changes", Bulk: true},
		{Name: "Changes", Intent: engine.Data, Means: "returns the changes that a slave is missing", Bulk: true},
		{Name: "Drain", Intent: engine.Ask, Means: "requests all remaining changes before a promotion"},
		{Name: "Drained", Intent: engine.Data, Means: "returns the remaining changes; earlier masters are fenced"},
		{Name: "CurrentState", Intent: engine.Beat, Means: "a heartbeat with the state of each of a node's replicas", Bulk: true},
		{Name: "Alive", Intent: engine.Ack, Means: "renews a session", Bulk: true},
		{Name: "Expired", Intent: engine.No, Means: "reports that a session has expired"},
		{Name: "StateTransition", Intent: engine.Order, Means: "tells a replica to become a master or a slave"},
		{Name: "Spectate", Intent: engine.Ask, Means: "requests the routing table from Helix"},
		{Name: "ExternalView", Intent: engine.Tell, Means: "the routing table: each partition's master and slaves"},
	}
}

func spans() []engine.Span {
	return []engine.Span{{Name: "leads", Label: "master", Means: "is the master of at least one partition", Costs: engine.Leads,
		Holds: engine.SpanOf(func(n *storage) (bool, engine.Time) {
			return n.any(func(r *replica) bool { return r.State == Master }), 0
		})}}
}

func (n *storage) any(is func(*replica) bool) bool {
	for i := range n.replicas {
		if is(&n.replicas[i]) {
			return true
		}
	}
	return false
}

func (n *storage) shown() string {
	switch {
	case n.any(func(r *replica) bool { return r.nextGeneration > 0 }):
		return "catches up"
	case n.any(func(r *replica) bool { return r.State == Master }):
		return "master"
	case n.any(func(r *replica) bool { return r.State == Slave }):
		return "slave"
	}
	return "offline"
}

// maxCells is the number of recent changes shown for a timeline.
const maxCells = 12

// View draws a storage node with its timelines.
func (n *storage) View(v *engine.View) {
	v.Tier(2)
	v.Status(n.shown())
	newest := 0
	for i := range n.replicas {
		if r := &n.replicas[i]; r.State == Master {
			newest = max(newest, r.Generation)
		}
	}
	if newest > 0 {
		v.Epoch(int64(newest))
	}
	if v.Brief() {
		return
	}
	for i := range n.replicas {
		if r := &n.replicas[i]; r.State != "" {
			v.Field(partitionText(i+1), string(r.State))
			r.log.view(v, n.ID, i+1, len(n.replicas), n.visible(r))
		}
	}
}

// view draws the timeline of one partition. An empty timeline is skipped unless there is only one partition.
func (t timeline) view(v *engine.View, id engine.NodeID, partition, of, committed int) {
	if of > 1 && len(t) == 0 {
		return
	}
	row := v.Row(panelTimelines)
	if row.Bar = committed; of > 1 {
		row.Name = id.String() + " " + partitionText(partition)
	}
	for at := max(0, len(t)-maxCells); at < len(t); at++ {
		mark := engine.Unmarked
		if at < committed {
			mark = engine.Committed
		}
		row.Cell(t[at].Key+"="+t[at].Value, int64(t[at].SCN.Generation), mark)
		row.Cells[len(row.Cells)-1].At = at + 1
	}
}

// View draws the relay with its timelines.
func (r *relay) View(v *engine.View) {
	v.Tier(3)
	v.Status("relay")
	if v.Brief() {
		return
	}
	for i, t := range r.timelines {
		v.Field("changes in "+partitionText(i+1), len(t))
		t.view(v, r.ID, i+1, len(r.timelines), len(t))
	}
}

// View draws Helix with each partition's master.
func (h *helix) View(v *engine.View) {
	v.Tier(3)
	v.Place(1)
	v.Status("Helix")
	if v.Brief() {
		return
	}
	for i := range h.Partitions {
		if p := &h.Partitions[i]; p.Master != 0 {
			v.Fieldf(partitionText(i+1), "% in generation %", p.Master, p.Generation)
		} else {
			v.Field(partitionText(i+1), "no master")
		}
	}
	for _, s := range h.Sessions {
		if !s.Up {
			v.Field(s.Node.String()+"'s session", "expired")
		}
	}
}

// View draws the router.
func (o *router) View(v *engine.View) {
	v.Tier(1)
	v.Status("router")
	if v.Brief() {
		return
	}
	for i, p := range o.view.Places {
		master := "none"
		if p.Master != 0 {
			master = p.Master.String()
		}
		v.Field("master of "+partitionText(i+1), master)
	}
}

// View draws a client.
func (c *client) View(v *engine.View) {
	v.Status("client")
	if v.Brief() {
		return
	}
	v.Field("operations", lives.Count(c.count))
	if c.nonMonotonic > 0 {
		v.Field("non-monotonic reads", c.nonMonotonic)
	}
}
