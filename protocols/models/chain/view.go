package chain

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/kit/lives"
)

const panelLog = "updates"

func statuses() []engine.Status {
	return []engine.Status{
		{Name: "head", Shape: engine.Double, Means: "accepts updates from clients", AtOnce: true},
		{Name: "middle", Shape: engine.Circle, Means: "forwards updates to its successor", AtOnce: true},
		{Name: "tail", Shape: engine.Square, Means: "commits updates and serves queries", AtOnce: true},
		{Name: "alone", Label: "sole server", Shape: engine.Double, Means: "is both the head and the tail", AtOnce: true},
		{Name: "joining", Shape: engine.Dashed, Means: "is waiting for the state transfer to complete", AtOnce: true},
		{Name: "master", Shape: engine.Pill, Means: "detects failures and reconfigures the chain", AtOnce: true},
		{Name: "client", Shape: engine.Pill, Means: "sends updates to the head and queries to the tail", AtOnce: true},
	}
}

func kinds() []engine.Kind {
	return []engine.Kind{
		{Name: "Update", Intent: engine.Data, Means: "an update, forwarded from the head to the tail", Bulk: true},
		{Name: "Ack", Intent: engine.Ack, Means: "travels back up the chain once the tail has committed an update", Bulk: true},
		{Name: "Query", Intent: engine.Ask, Means: "a client’s read request", Bulk: true},
		{Name: "Reply", Intent: engine.Yes, Means: "the tail’s response to a client", Bulk: true},
		{Name: "Ping", Intent: engine.Beat, Means: "a health check"},
		{Name: "Pong", Intent: engine.Ack, Means: "a health check response"},
		{Name: "Head", Intent: engine.Order, Means: "announces the head"},
		{Name: "Tail", Intent: engine.Order, Means: "announces the tail"},
		{Name: "Predecessor", Intent: engine.Order, Means: "tells a server its new predecessor"},
		{Name: "Received", Intent: engine.Ack, Means: "the sequence number of the last update that a server received"},
		{Name: "Successor", Intent: engine.Order, Means: "tells a server its new successor, and that successor’s last sequence number"},
		{Name: "Join", Intent: engine.Ask, Means: "a new server asks to join, or reports that it has caught up"},
		{Name: "Locate", Intent: engine.Ask, Means: "a client asks for the head and the tail"},
		{Name: "Copied", Intent: engine.Tell, Means: "marks the end of the state transfer"},
	}
}

func (s *server) status() string {
	switch {
	case s.joining:
		return "joining"
	case s.prev == 0 && s.next == 0:
		return "alone"
	case s.prev == 0:
		return "head"
	case s.next == 0:
		return "tail"
	}
	return "middle"
}

// maxCells is how many updates the panel shows, counting from the end.
const maxCells = 12

// View shows a server and the end of its history.
func (s *server) View(v *engine.View) {
	v.Status(s.status())
	if v.Brief() {
		return
	}
	v.Field("updates", len(s.hist))
	v.Field("sent but unacknowledged", len(s.hist)-min(s.committed, len(s.hist)))
	row := v.Row(panelLog)
	row.Bar = s.committed
	for at := max(0, len(s.hist)-maxCells); at < len(s.hist); at++ {
		mark := engine.Unmarked
		if at < s.committed {
			mark = engine.Committed
		}
		row.Cell(s.hist[at].Key+"="+s.hist[at].Value, 0, mark)
		row.Cells[len(row.Cells)-1].At = at + 1
	}
}

// View shows the master and its chain configuration.
func (m *master) View(v *engine.View) {
	v.Status("master")
	var ids []engine.NodeID
	for _, l := range m.chain {
		ids = append(ids, l.ID)
	}
	v.Field("chain", ids)
}

// View shows a client and the head and tail that it uses.
func (c *client) View(v *engine.View) {
	v.Status("client")
	v.Field("head", c.head)
	v.Field("tail", c.tail)
	v.Field("operations", lives.Count(c.lastID))
}
