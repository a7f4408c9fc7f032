package zookeeper

import (
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/kit/fleet"
)

const panelLog = "log"

func panels() []engine.Panel {
	all := fleet.Panels()
	for i := range all {
		if all[i].Name == fleet.Registry {
			all[i].Legend = "the instances that have an ephemeral znode on each server"
		}
	}
	return append([]engine.Panel{{Name: panelLog, Kind: engine.LogPanel, Legend: "each server's transaction log; entries before the line are committed"}}, all...)
}

func statuses() []engine.Status {
	return []engine.Status{
		{Name: looking, Label: "looking", Shape: engine.Diamond, Means: "a server that is electing a leader and serves no clients", AtOnce: true},
		{Name: leading, Label: "leader", Shape: engine.Double, Means: "the leader, or a prospective leader that is still synchronizing its followers", AtOnce: true},
		{Name: following, Label: "follower", Shape: engine.Circle, Means: "a server that follows the leader", AtOnce: true},
	}
}

func kinds() []engine.Kind {
	return []engine.Kind{
		{Name: "Notification", Intent: engine.Tell, Means: "a vote in a leader election"},
		{Name: "FOLLOWERINFO", Intent: engine.Ask, Means: "a follower connects and reports its accepted epoch"},
		{Name: "LEADERINFO", Intent: engine.Ask, Means: "the leader proposes a new epoch"},
		{Name: "ACKEPOCH", Intent: engine.Yes, Means: "a follower accepts the epoch and reports its current epoch and last zxid"},
		{Name: "DIFF", Intent: engine.Data, Means: "the transactions that a follower is missing"},
		{Name: "TRUNC", Intent: engine.Order, Means: "tells a follower to truncate its log, and sends what it is missing"},
		{Name: "SNAP", Intent: engine.Data, Means: "the leader's full state, for a follower that is too far behind"},
		{Name: "NEWLEADER", Intent: engine.Order, Means: "tells a follower to persist the leader's history and the new epoch"},
		{Name: "UPTODATE", Intent: engine.Tell, Means: "a quorum has synchronized, so the follower can serve clients"},
		{Name: "PROPOSAL", Intent: engine.Data, Means: "the leader proposes a transaction"},
		{Name: "ACK", Intent: engine.Ack, Means: "a follower has logged a proposal or NEWLEADER"},
		{Name: "COMMIT", Intent: engine.Tell, Means: "a quorum has logged the transaction, so followers can apply it"},
		{Name: "PING", Intent: engine.Beat, Means: "a heartbeat between leader and follower; a follower's lists its active sessions"},
		{Name: "REQUEST", Intent: engine.Ask, Means: "a follower forwards a client's write to the leader"},
		{Name: "REVALIDATE", Intent: engine.Ask, Means: "asks the leader whether a session is still valid, or returns the result"},
		{Name: "SYNC", Intent: engine.Ask, Means: "a round trip to the leader that brings a follower up to date"},
		{Name: "Closed", Intent: engine.Tell, Means: "the connection has closed"},
		{Name: "ConnectRequest", Intent: engine.Ask, Means: "a client opens a new session or resumes an existing one"},
		{Name: "ConnectResponse", Intent: engine.Yes, Means: "returns the session, or reports that it has expired"},
		{Name: "create", Intent: engine.Ask, Means: "creates an ephemeral znode"},
		{Name: "closeSession", Intent: engine.Tell, Means: "closes the session and deletes its ephemeral znodes"},
		{Name: "getChildren", Intent: engine.Ask, Means: "lists a znode's children and optionally sets a watch"},
		{Name: "exists", Intent: engine.Ask, Means: "sets a watch without reading the children"},
		{Name: "sync", Intent: engine.Ask, Means: "waits until the server has caught up with the leader"},
		{Name: "ping", Intent: engine.Beat, Means: "a client heartbeat that keeps its session alive"},
		{Name: "reply", Intent: engine.Ack, Means: "the response to a create, closeSession, sync or ping"},
		{Name: "children", Intent: engine.Tell, Means: "the response to getChildren"},
		{Name: "WatchedEvent", Intent: engine.Tell, Means: "a one-time notification that a znode's children have changed"},
	}
}

// holdsSession reports whether a client believes that it has a session.
func holdsSession(n engine.Node) (bool, engine.Time) {
	switch c := n.(type) {
	case *instance:
		return c.session != Zxid{} && !c.Ended(), 0
	case *caller:
		return c.session != Zxid{}, 0
	}
	return false, 0
}

// View draws a server with its log and the instances in its tree.
func (n *server) View(v *engine.View) {
	v.Tier(1)
	v.Status(n.state)
	v.Epoch(int64(n.current))
	if v.Brief() {
		return
	}
	v.Field("accepted epoch", n.accepted)
	v.Field("clients", len(n.clients))
	v.Field("sessions", len(n.tree.sessions))
	row := v.Row(panelLog)
	row.Bar = n.committed
	const most = 24
	from := max(0, len(n.history)-most)
	for i, t := range n.history[from:] {
		mark := engine.Unmarked
		if from+i < n.committed {
			mark = engine.Committed
		}
		row.Cells = append(row.Cells, engine.Cell{Text: short(t), Epoch: int64(t.Zxid.Epoch), Mark: mark, At: from + i + 1})
	}
	if all := n.Of(fleet.Instance); len(all) > 0 {
		fleet.Show(v, fleet.Registry, all, func(id engine.NodeID) (engine.Mark, bool) {
			_, is := n.tree.find(instances + "/" + fleet.Address(id))
			return engine.Committed, is
		})
	}
}

// short returns a transaction's text for a log cell, using only the last component of a path.
func short(t Txn) string {
	if t.Type == txnCreate {
		return "+" + t.Path[strings.LastIndexByte(t.Path, '/')+1:]
	}
	if t.Type == txnCreateSession {
		return "session " + t.Client.String()
	}
	return "close " + t.Client.String()
}

// view adds the client's session state.
func (h *handle) view(v *engine.View) {
	if v.Brief() {
		return
	}
	if h.session != (Zxid{}) {
		v.Field("session", h.session.String())
	}
	if h.connected {
		v.Field("server", h.server.String())
	}
}
