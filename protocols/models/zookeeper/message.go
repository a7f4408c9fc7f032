package zookeeper

import (
	"strconv"

	"quorumlab/protocols/engine"
)

// A Vote names a candidate leader, with its epoch and last zxid.
type Vote struct {
	Epoch  int
	Zxid   Zxid
	Leader engine.NodeID
}

// before reports whether o wins over v, comparing the epoch, then the zxid, then the server ID.
func (v Vote) before(o Vote) bool {
	if v.Epoch != o.Epoch {
		return v.Epoch < o.Epoch
	}
	if v.Zxid != o.Zxid {
		return v.Zxid.before(o.Zxid)
	}
	return v.Leader < o.Leader
}

// Messages between servers, named as in ZooKeeper's source.
type (
	// Notification is a vote in an election round. State is the sender's state.
	Notification struct {
		Round int
		Vote  Vote
		State string
	}
	// FOLLOWERINFO connects a follower to a leader and reports its accepted epoch.
	FOLLOWERINFO struct{ Accepted int }
	// LEADERINFO proposes the new epoch.
	LEADERINFO struct{ NewEpoch int }
	// ACKEPOCH accepts the new epoch and reports the follower's current epoch and last zxid. CurrentEpoch is −1 if the follower had already
	// accepted the epoch, in which case it does not count toward the quorum.
	ACKEPOCH struct {
		NewEpoch, CurrentEpoch int
		Zxid                   Zxid
	}
	// DIFF carries the transactions that a follower is missing.
	DIFF struct{ Txns []Txn }
	// TRUNC tells a follower to truncate its log after Zxid and then append Txns.
	TRUNC struct {
		Zxid Zxid
		Txns []Txn
	}
	// SNAP carries the whole history, for a follower that is too far behind.
	SNAP struct{ Txns []Txn }
	// NEWLEADER ends synchronization: the follower persists the history and the new epoch.
	NEWLEADER struct{ NewEpoch int }
	// UPTODATE tells a follower that everything up to Zxid is committed and that it can serve clients.
	UPTODATE struct{ Zxid Zxid }
	PROPOSAL struct{ Txn Txn }
	// ACK confirms that a follower has logged a transaction. A Count of 0 acknowledges NEWLEADER.
	ACK struct{ Zxid Zxid }
	// COMMIT reports that a quorum has logged everything up to Zxid.
	COMMIT struct{ Zxid Zxid }
	// PING is a heartbeat in both directions. The leader's carries its last proposed and last committed zxids. A follower's carries its last
	// logged zxid and the sessions that it has heard from.
	PING struct {
		Zxid, Committed Zxid
		Sessions        []Zxid
	}
	// REQUEST forwards a client's write to the leader.
	REQUEST struct{ Txn Txn }
	// REVALIDATE asks the leader whether a session is valid, and is returned with Valid set.
	REVALIDATE struct {
		Session Zxid
		Client  engine.NodeID
		Valid   bool
	}
	// SYNC makes a round trip to the leader, and so arrives after all commits that the leader has sent.
	SYNC struct {
		Client engine.NodeID
		Xid    int `id:"true"`
	}
)

// Messages between clients and servers.
type (
	// ConnectRequest opens a session or resumes Session. Seen is the latest zxid that the client has seen.
	ConnectRequest struct{ Session, Seen Zxid }
	// ConnectResponse returns the session, or zero if it has expired.
	ConnectResponse struct{ Session Zxid }
	create          struct {
		Xid  int `id:"true"`
		Path string
	}
	closeSession struct{}
	getChildren  struct {
		Xid   int `id:"true"`
		Path  string
		Watch bool
	}
	// exists only sets a watch. Read is the zxid at which the client read the children.
	exists struct {
		Path string
		Read Zxid
	}
	sync struct {
		Xid int `id:"true"`
	}
	ping struct{}
	// reply is the response to a create, closeSession, sync or ping. Seen is the server's last committed zxid, and Events counts the watch events
	// that it has sent. Exists means that the znode to create belongs to another session.
	reply struct {
		Xid    int `id:"true"`
		Seen   Zxid
		Events int
		Exists bool
	}
	children struct {
		Xid     int `id:"true"`
		Names   []string
		Changed Zxid // the last change to the children
		Seen    Zxid
		Events  int
	}
	// WatchedEvent reports that a path's children have changed, and consumes the watch.
	WatchedEvent struct{ Path string }
)

// Label returns the text shown next to the message's name.
func (m Notification) Label() string { return "for " + m.Vote.Leader.String() }
func (m LEADERINFO) Label() string   { return strconv.Itoa(m.NewEpoch) }
func (m NEWLEADER) Label() string    { return strconv.Itoa(m.NewEpoch) }
func (m PROPOSAL) Label() string     { return m.Txn.Text() }
func (m REQUEST) Label() string      { return m.Txn.Text() }
func (m ACK) Label() string          { return m.Zxid.String() }
func (m COMMIT) Label() string       { return m.Zxid.String() }
func (m TRUNC) Label() string        { return "to " + m.Zxid.String() }

// Intent is No if the znode could not be created.
func (m reply) Intent() engine.Intent {
	if m.Exists {
		return engine.No
	}
	return engine.Ack
}

// Text describes the message and its transactions.
func (m DIFF) Text() string     { return "DIFF " + list(m.Txns) }
func (m SNAP) Text() string     { return "SNAP " + list(m.Txns) }
func (m TRUNC) Text() string    { return "TRUNC to " + m.Zxid.String() + ", then " + list(m.Txns) }
func (m PROPOSAL) Text() string { return "PROPOSAL " + m.Txn.Zxid.String() + ": " + m.Txn.Text() }
func (m REQUEST) Text() string  { return "REQUEST " + m.Txn.Text() }

// Epoch returns the epoch that the message belongs to.
func (m LEADERINFO) Epoch() int64 { return int64(m.NewEpoch) }
func (m ACKEPOCH) Epoch() int64   { return int64(m.NewEpoch) }
func (m NEWLEADER) Epoch() int64  { return int64(m.NewEpoch) }
func (m UPTODATE) Epoch() int64   { return int64(m.Zxid.Epoch) }
func (m PROPOSAL) Epoch() int64   { return int64(m.Txn.Zxid.Epoch) }
func (m ACK) Epoch() int64        { return int64(m.Zxid.Epoch) }
func (m COMMIT) Epoch() int64     { return int64(m.Zxid.Epoch) }

// Create creates a persistent znode, as zkCli.sh would when connected to this server.
type Create struct {
	Path string `arg:"true" help:"the znode's absolute path, such as /a; its parent must exist" min:"1" max:"64"`
}

// Results of Create.
type (
	Created struct{}
	// NodeExists means that the znode already exists.
	NodeExists struct{}
	// NoNode means that the parent does not exist.
	NoNode struct{}
	// BadArguments means that the path is invalid, such as a, /a/, /a//b or /a/../b.
	BadArguments struct{}
	// ConnectionLoss means that the server has no quorum. The create may or may not have been applied.
	ConnectionLoss struct{}
)

// Refuses marks the result as a definite failure.
func (NodeExists) Refuses() {}

// Refuses marks the result as a definite failure.
func (NoNode) Refuses() {}

// Refuses marks the result as a definite failure.
func (BadArguments) Refuses() {}

// Unsure marks the result as an unknown outcome.
func (ConnectionLoss) Unsure() {}

// Timers of servers.
type (
	// lost is the timeout for contact with the leader or with a quorum of followers.
	lost struct{}
	// notify resends the vote. finalize ends an election.
	notify   struct{}
	finalize struct{}
	// tick fires on the leader every half tick.
	tick struct{}
)

// Timers of clients.
type (
	// connect tries the next server.
	connect struct{}
	// idle sends a ping. silence is the read timeout, after which the client switches servers.
	idle    struct{}
	silence struct{}
)
